/** `sell --file`: sells the orders of a file, and says how far it has come. */
import { realpathSync } from 'node:fs'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { counted, plural } from '../../../common/plural.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import { caution, type FilePlan, type PlanOptions, type Remark } from '../file-runs.ts'
import { planSales, refusalText, requireClear, sellPlanned, unclearLines } from '../file-sales.ts'
import type { Refusal } from '../file-units.ts'
import { readOrders, type UnreadColumn } from '../order-file.ts'
import type { Receipt } from '../view.ts'
import { type Context, refresh, sayNeeds, withFreshUpdate } from './context.ts'
import { questionContext } from '../../../platform/terminal/questions.ts'

type Options = {
  readonly anyway: boolean
  readonly again: boolean
  readonly keepGoing: boolean
  readonly ifUnclear: PlanOptions['ifUnclear']
  readonly print: (receipt: Receipt) => void
}

export async function sellFile(file: string, options: Options, context: Context): Promise<void> {
  const { anyway, again, keepGoing, ifUnclear, print } = options
  const { orders, unread } = readOrders(file)
  if (orders.length === 0) throw new UsageError(`${file} has no orders.`)
  await refresh(context)
  const { till } = context.open()
  // A pipe has no real path.
  const path = file.startsWith('/dev/') ? file : realpathSync(file)
  const plan = await clearPlan({ path, orders, again, keepGoing, ifUnclear }, context)
  if (plan === undefined) return say('Nothing was sold.')
  const { before, afterLine, left } = plan
  if (afterLine !== undefined) {
    const reprint = context.typed(`receipts ${before.receipt}`)
    say(`${before.path} is sold up to line ${afterLine}. To print that receipt again: ${reprint}`)
  }
  const remarks = [...plan.remarks, ...(left.length > 0 ? remarksAbout(unread, plan) : [])]
  for (const { text } of remarks) say(oneLine(text))
  const asks = left.length > 0 && mayAsk(context) && remarks.some(({ isCaution }) => isCaution)
  if (asks && !(await isConfirmed(left.length))) return say('Nothing was sold.')
  if (left.length === 0) {
    if (plan.learned) till.learnOrders(plan.learned, plan.after)
    return say('Nothing is left. If these are new orders, add --again.')
  }
  const refused: Refusal[] = []
  // At once, because a crash would lose the list.
  const skip = (refusal: Refusal): void => {
    refused.push(refusal)
    say(refusalText(refusal))
  }
  try {
    let [sold, lastLine] = [0, 0]
    for (const receipt of sellPlanned(till, plan, anyway, keepGoing ? skip : undefined)) {
      print(receipt)
      sold += 1
      lastLine = receipt.line
      // Lets the receipt reach a pipe before the next sale, and the prompt stay in touch.
      await nextTurn()
    }
    say(`Sold ${counted(sold, 'order')}.`)
    const [first] = refused
    if (first !== undefined) {
      throw new AppError(first.code, {
        message: summaryOf(refused, lastLine),
        details: { refused },
      })
    }
  } finally {
    await refresh(context).catch(() => undefined)
    if (!context.inPrompt) sayNeeds(context)
  }
}

const mayAsk = ({ json }: Context): boolean =>
  !json && process.stdin.isTTY === true && process.stderr.isTTY === true

/** A plan without unclear orders. Undefined: the cashier was asked about them, and has stopped. */
async function clearPlan(options: PlanOptions, context: Context): Promise<FilePlan | undefined> {
  const { till } = context.open()
  // No order is skipped before an update has had the chance to bring its item.
  const strictly = (): FilePlan => planSales(till, { ...options, keepGoing: false })
  const plan = await withFreshUpdate(context, strictly).catch((error: unknown) => {
    if (!(options.keepGoing && error instanceof AppError)) throw error
    return planSales(till, options)
  })
  if (!mayAsk(context)) requireClear(plan)
  if (plan.unclear.length === 0) return plan
  for (const line of unclearLines(plan.unclear)) say(oneLine(line))
  const { select } = await import('@inquirer/prompts')
  const choices: { name: string; value: Partial<PlanOptions> | undefined }[] = [
    { name: 'Sell nothing', value: undefined },
    { name: 'Skip these: they are sold (--if-unclear skip)', value: { ifUnclear: 'skip' } },
    { name: 'Sell these in full: they are new (--if-unclear sell)', value: { ifUnclear: 'sell' } },
    { name: 'Sell the whole file: its numbers have begun anew (--again)', value: { again: true } },
  ]
  const question = { message: 'What shall the till do?', choices }
  const answer = await select(question, questionContext())
  return answer && (await clearPlan({ ...options, ...answer }, context))
}

async function isConfirmed(orders: number): Promise<boolean> {
  return await confirm(`Sell ${counted(orders, 'order')}?`)
}

/** The till cannot know what a column means, so each one with a value may matter. */
function remarksAbout(unread: readonly UnreadColumn[], { left }: FilePlan): Remark[] {
  if (unread.length === 0) return []
  const names = unread.map(({ name, samples }) => {
    const shown = samples.map((sample) => (sample.length > 20 ? `${sample.slice(0, 20)}…` : sample))
    return `${name} (${shown.join(', ') || 'empty'})`
  })
  const text =
    `The till does not read these columns: ${names.join('; ')}. ` +
    'It sells at its own prices, whatever they say.' +
    (left[0]?.order ? '' : ' If one has order numbers, name it order, and each is sold only once.')
  return [unread.some(({ samples }) => samples.length > 0) ? caution(text) : { text }]
}

/** The journal has only the last sale of a file. So the orders after it are still open. */
function summaryOf(refused: readonly Refusal[], lastSoldLine: number): string {
  const lines = refused.map(({ line }) => line)
  const skipped = lines.filter((line) => line < lastSoldLine)
  const open = lines.filter((line) => line > lastSoldLine)
  const about = (some: readonly number[], advice: string): string[] =>
    some.length === 0 ? [] : [`${plural(some.length, 'Line')} ${some.join(', ')}: ${advice}`]
  return [
    'Some orders were refused.',
    ...about(skipped, 'skipped for good. To sell them, put them into a new file.'),
    ...about(open, 'still open, because nothing after them is sold. This command tries again.'),
  ].join('\n')
}
