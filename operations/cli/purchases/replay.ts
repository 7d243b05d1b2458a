/** `./agora screening test`: what a file of rules would have said about past purchases. */
import { gatherFacts } from '../../../buyer/screening/facts.ts'
import { type Rules, RulesError } from '../../../buyer/screening/rules.ts'
import { readRules } from '../../../buyer/screening/screen.ts'
import type { Currency } from '../../../common/money.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { terminalWidth } from '../../../platform/terminal/style.ts'
import { formatTable } from '../../../platform/terminal/table.ts'
import type { Purchase, Screening } from '../../../purchases/ports.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import {
  moneyColumn,
  printResult,
  type ShownColumn,
  shownTime,
  withDecimals,
} from '../../../roles/cli/output.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import { browse } from '../connection.ts'

export const timeText = (unixMs = 0): string => shownTime(timeOf(unixMs))

export const purchaseColumns: readonly ShownColumn<Purchase>[] = [
  { title: 'purchase', value: ({ id }) => id },
  { title: 'when', value: ({ transitions }) => timeText(transitions[0]?.atMs), mayDrop: true },
  { title: 'buyer id', value: ({ buyerId }) => String(buyerId), align: 'right', mayDrop: true },
  moneyColumn('total', ({ total }) => total),
]

type Verdict = Screening['verdict']
type Changed = Purchase & { readonly before: Verdict; readonly now: Verdict; readonly rule: string }
/** `completed`: those of them that went through at the time. */
type Fired = { readonly rule: string; purchases: number; completed: number }

const changesShownMax = 20

/** It changes nothing. Throws UsageError if the file is not valid. */
export async function replay(connection: Connection, file: string, limit: number): Promise<void> {
  const rules = rulesIn(file, connection)
  const fired = rules.names.map((rule): Fired => ({ rule, purchases: 0, completed: 0 }))
  const changed: Changed[] = []
  let replayed = 0
  const done = progress.begin(() => `Replaying purchases: ${replayed}`)
  try {
    for await (const purchase of browse(connection, 'ALL', limit)) {
      if (!wasScreened(purchase)) continue
      replayed += 1
      const request = { purchase, products: connection.products, ...withDeadline() }
      const { screening } = rules.judge(await gatherFacts(rules.subjects, request)) ?? {}
      const counts = fired.find(({ rule }) => rule === screening?.rule)
      if (counts) counts.purchases += 1
      if (counts && purchase.state === 'completed') counts.completed += 1
      const [before, now] = [purchase.screening?.verdict ?? 'allow', screening?.verdict ?? 'allow']
      if (before !== now) changed.push({ ...purchase, before, now, rule: screening?.rule ?? '' })
    }
  } finally {
    done()
  }
  const changes = changed.map(({ id, before, now, rule }) => ({ id, before, now, rule }))
  printResult(
    connection,
    { replayed, fired, changes },
    report(replayed, fired, changed, connection),
  )
}

/** Not one that was sold out or given up before it came to that. */
function wasScreened({ screening, transitions, failure }: Purchase): boolean {
  if (screening !== undefined || failure?.code === 'PAYMENT_DECLINED') return true
  return transitions.some(({ state }) => state === 'paid')
}

function rulesIn(file: string, currency: Currency): Rules {
  try {
    return readRules(file, currency)
  } catch (error) {
    throw error instanceof RulesError ? new UsageError(error.message) : error
  }
}

function report(
  replayed: number,
  fired: readonly Fired[],
  changed: readonly Changed[],
  connection: Connection,
): string {
  if (replayed === 0) return 'The rules are valid. There are no purchases to replay yet.'
  const width = terminalWidth()
  const byRule = formatTable(fired, [
    { title: 'rule', value: ({ rule }) => rule },
    { title: 'fires for', value: ({ purchases }) => String(purchases), align: 'right' },
    { title: 'of which were bought', value: ({ completed }) => String(completed), align: 'right' },
  ])
  const summary = `Purchases replayed: ${replayed}. With another verdict than before: ${changed.length}.`
  if (changed.length === 0) return `${byRule}\n\n${summary}`
  const changes = formatTable<Changed>(
    changed.slice(0, changesShownMax),
    [
      ...withDecimals(purchaseColumns, connection.currencyDecimals),
      { title: 'before', value: ({ before }) => before },
      { title: 'now', value: ({ now }) => now },
      { title: 'rule', value: ({ rule }) => rule, mayCut: true },
    ],
    { width },
  )
  const more = changed.length > changesShownMax ? '\nFor all of them: --json' : ''
  return `${byRule}\n\n${summary}\n\n${changes}${more}`
}
