/** What the operator is told and asked about the time that `--until` undoes. */
import { join } from 'node:path'
import { type Currency, formatAmount, formatMoney } from '../../../common/money.ts'
import { counted } from '../../../common/plural.ts'
import { subjectOf } from '../../../office/work/names.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { shellWord } from '../../../platform/postgres/processes.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say, shownTime } from '../../../roles/cli/output.ts'
import type { ClusterDirectory } from '../../cluster/directory.ts'
import type { Unchecked } from './ends.ts'
import type { Action } from './facts.ts'
import type { Deleted, Later, LaterPayout } from './later.ts'
import { timeWithZone } from './time.ts'

/** Of a list on the terminal. */
export const SHOWN_MAX = 20

const when = ({ atMs }: Action): string => shownTime(new Date(atMs).toISOString())
const who = ({ operator }: Action): string => operator || 'the command line'

/**
 * Whether the accounts that operators have deleted come back. A vandal may have had an operator's
 * password, and only a person knows. Throws UsageError at Ctrl-C.
 */
export async function askToUndelete(
  deleted: readonly Deleted[],
  { undelete, canAsk }: { readonly undelete: boolean; readonly canAsk: boolean },
): Promise<boolean> {
  const lines = deleted.flatMap(({ by, ...account }) =>
    by ? `  ${when(by)}  ${subjectOf(account)} (${account.username}), by ${who(by)}` : [],
  )
  if (lines.length === 0) return undelete
  say(`Operators have deleted ${counted(lines.length, 'account')} since then:`)
  for (const line of lines.slice(0, SHOWN_MAX)) say(oneLine(line))
  if (lines.length > SHOWN_MAX) say(`  and ${lines.length - SHOWN_MAX} more`)
  if (undelete || !canAsk) {
    say(undelete ? 'They come back.' : 'They stay deleted. With --undelete, they would come back.')
    return undelete
  }
  return await confirm('Was that a vandal or a mistake, so that they come back?').catch(() => {
    throw new UsageError('Nothing was changed.')
  })
}

/**
 * The payout, and the commands that bring the books to its state. None is run for the operator,
 * because a vandal may have marked it, and only the bank knows.
 */
export function payoutLines(payout: LaterPayout, { currency, currencyDecimals }: Currency) {
  const { id, amount, state, stateBefore } = payout
  const word = (text: string): string => shellWord(oneLine(text) || 'Before the restore')
  const sum = formatAmount(amount, currencyDecimals)
  const enter = `enter ${id} ${sum} --reference ${word(payout.reference)}`
  const isNew = stateBefore === undefined
  const commands = {
    open: [enter],
    paid: [enter],
    bounced: [...(isNew ? [enter] : []), `bounced ${id} --reason ${word(payout.reason)}`],
    cancelled: isNew ? [] : [`cancel ${id} --unsent --reason ${word(payout.reason)}`],
  }[state]
  const marked = state === 'open' ? 'not marked yet' : `marked as ${state}`
  return [
    `# ${id}: ${formatMoney({ amount, currency }, currencyDecimals)}, ${marked}`,
    ...commands.map((command) => `./agora payouts ${command}`),
  ]
}

export function uncheckedLines(unchecked: Unchecked | undefined): string[] {
  if (unchecked === undefined) return []
  const time = timeWithZone(unchecked.afterMs)
  return [
    ...unchecked.problems,
    `So payments, payouts and erasures after ${time} cannot be checked in full.`,
    'Look for later payouts in the statements of your bank, and ask the sellers for later orders.',
  ]
}

type Undone = Pick<Later, 'payouts' | 'actions' | 'pickups'> & {
  readonly unchecked: Unchecked | undefined
}

/** Keeps the lists, which the operator needs after the terminal is closed. Returns the path. */
export function saveUndone(
  directory: ClusterDirectory,
  { payouts, actions, pickups, unchecked }: Undone,
  { momentMs, ...currency }: Currency & { readonly momentMs: number },
): string {
  const actionLine = (one: Action): string =>
    oneLine([when(one), who(one), one.action, one.subject, one.note].filter(Boolean).join(' | '))
  const pickupLines = pickups.flatMap(({ buyerId, lines }) =>
    lines.map(({ sender, quantity, itemId, price }) => {
      const each = formatMoney(
        { amount: price, currency: currency.currency },
        currency.currencyDecimals,
      )
      return `seller ${sender} | buyer ${buyerId} | ${quantity} of item ${itemId} at ${each}`
    }),
  )
  const lines = [
    `The marketplace has gone back to ${timeWithZone(momentMs)}.`,
    ...uncheckedLines(unchecked),
    '',
    `Payouts that were made or marked afterwards: ${payouts.length}`,
    'Run the commands of each one that your bank confirms.',
    ...payouts.flatMap((payout) => payoutLines(payout, currency)),
    '',
    `Actions of operators that were taken afterwards: ${actions.length}`,
    'Repeat those that were right, also payments to partners.',
    ...actions.map(actionLine),
    '',
    `Purchases to be paid at pickup that were made afterwards: ${pickups.length}`,
    'Their units are on sale again. Tell the sellers, who may have handed them over.',
    ...pickupLines,
  ]
  const path = join(directory.path, 'undone.txt')
  writeFileAtomically(path, `${lines.join('\n')}\n`)
  return path
}
