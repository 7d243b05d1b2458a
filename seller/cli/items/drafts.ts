/** The commands that take items or the whole shop off sale, and bring them back. */
import type { Command } from 'commander'
import { oneLine } from '../../../platform/terminal/style.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { batchLimits } from '../../../roles/api/batch-limits.ts'
import type { HolidayBody, ItemBody } from '../../../roles/api/bodies.ts'
import { asTyped, type CliContext } from '../../../roles/cli/context.ts'
import { hiddenText } from '../../../roles/cli/items.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import type { EditResult } from '../../api/bodies.ts'
import type { Context } from './flags.ts'

type Flags = { readonly wholeListing?: boolean }
type Named = Pick<ItemBody, 'id' | 'hidden' | 'doubts'>

export function addDraftCommands(program: Command, context: () => Context): void {
  const add = (name: string, description: string, isDraft: boolean): Command =>
    program
      .command(`${name} <item...>`)
      .description(description)
      .option('--whole-listing', 'with all their variants')
      .addHelpText('after', examples(`${name} 2-1 2-7`, `${name} 2-1 --whole-listing`))
      .action((ids: string[], flags: Flags) => setDrafts(ids, { ...flags, isDraft }, context()))
  add('unpublish', 'take items off sale, and keep them as drafts', true)
  add('publish', 'put drafts on sale', false)
}

/** It looks all items up first, so a wrong id changes nothing. */
async function setDrafts(
  ids: readonly string[],
  { wholeListing, isDraft }: Flags & { readonly isDraft: boolean },
  context: Context,
): Promise<void> {
  const { client } = context
  const named = new Map<string, Named>()
  for (const id of ids) {
    const { item } = await client.getItem(id)
    for (const one of (wholeListing && item.variants) || [item]) named.set(one.id, one)
  }
  const items = [...named.values()]
  for (let from = 0; from < items.length; from += batchLimits.items) {
    const batch = items.slice(from, from + batchLimits.items)
    const results = await client.editItems(batch.map(({ id }) => ({ id, isDraft })))
    requireEdited(results, batch)
  }
  const subject = `${[...named.keys()].join(', ')} ${items.length === 1 ? 'is' : 'are'}`
  const done = isDraft
    ? [`${subject} off sale. To undo that: ${asTyped(context, 'publish ITEM')}`]
    : [`${subject} published.`, ...(await obstacles(items, context))]
  printResult(context, { ids: [...named.keys()], isDraft }, done.join('\n'))
}

function requireEdited(results: readonly EditResult[], batch: readonly Named[]): void {
  const lines = results.flatMap((result, at) =>
    result.status === 'invalid'
      ? result.errors.map(({ message }) => oneLine(`${batch[at]?.id} is not changed: ${message}`))
      : [],
  )
  if (lines.length === 0) return
  throw new ApiProblem(400, { code: 'INVALID_ARGUMENT', detail: lines.join('\n') })
}

/** What still keeps published items from buyers, or may be wrong with them. */
async function obstacles(items: readonly Named[], context: Context): Promise<string[]> {
  const lines = items.flatMap(({ id, hidden }) =>
    hidden ? `! ${id} is still hidden ${oneLine(hiddenText(hidden))}` : [],
  )
  for (const { id, doubts } of items) {
    if (doubts) lines.push(`! Its import was unsure about the ${doubts.join(' and ')} of ${id}`)
  }
  const isAway = (await context.client.holiday()) !== null
  return isAway ? [...lines, `! ${awayText(context)}`] : lines
}

export const awayText = (context: CliContext): string =>
  `Your shop is on holiday, so nobody can order. To reopen it: ${asTyped(context, 'holiday end')}`

export function addHolidayCommand(program: Command, context: () => Context): void {
  const holiday = program
    .command('holiday')
    .description('take your whole shop off sale for a while; open orders and tills go on')
    .addHelpText('after', examples("holiday start 'We are back on 14 August.'", 'holiday end'))
  holiday
    .command('show', { isDefault: true })
    .description('show whether you are on holiday (the default)')
    .action(async () => printHoliday(await context().client.holiday(), context()))
  holiday
    .command('start [note]')
    .description('start it, or change the note to buyers')
    .action(async (note = '') => printHoliday(await context().client.startHoliday(note), context()))
  holiday
    .command('end')
    .description('open your shop again; drafts stay drafts')
    .action(async () => {
      await context().client.endHoliday()
      printHoliday(null, context())
    })
}

function printHoliday(holiday: HolidayBody | null, context: Context): void {
  const note = holiday?.note ? `\nBuyers read: ${oneLine(holiday.note)}` : ''
  printResult(context, { holiday }, holiday ? awayText(context) + note : 'Your shop is open.')
}
