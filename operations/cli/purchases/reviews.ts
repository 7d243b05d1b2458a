/** `./agora screening list`, `show`, `approve` and `refuse`. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Purchase } from '../../../buyer/purchase/ports.ts'
import { factTypes, gatherFacts, type Subject } from '../../../buyer/screening/facts.ts'
import { formatMoney } from '../../../common/money.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { decideReview, readPurchase } from '../../../office/work/purchases.ts'
import { finishing } from '../../../office/work/audit-log.ts'
import { terminalWidth } from '../../../platform/terminal/style.ts'
import { formatTable } from '../../../platform/terminal/table.ts'
import {
  describeFields,
  moneyColumn,
  printResult,
  say,
  type ShownColumn,
  shownTime,
  withDecimals,
} from '../../../roles/cli/output.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import { withDeadline } from '../../cluster/office/calls.ts'
import { browse, type Connection } from '../connection.ts'

/** A buyer server finds a decided review within 2.5 s. */
const patienceMs = 15_000
const pollMs = 200

const timeText = (unixMs = 0): string => shownTime(timeOf(unixMs))

export const purchaseColumns: readonly ShownColumn<Purchase>[] = [
  { title: 'purchase', value: ({ id }) => id },
  { title: 'when', value: ({ transitions }) => timeText(transitions[0]?.atMs), mayDrop: true },
  { title: 'buyer id', value: ({ buyerId }) => String(buyerId), align: 'right', mayDrop: true },
  moneyColumn('total', ({ total }) => total),
]

function ruleText({ screening }: Purchase): string {
  if (screening === undefined) return 'none has fired'
  return screening.lackedFacts ? `${screening.rule} (its facts were unknown)` : screening.rule
}

function outcomeText({ state, screening, claimExpiresAtMs }: Purchase): string {
  if (screening === undefined) return state
  const { verdict, decidedBy, approvesAtLimit } = screening
  if (state === 'review') {
    return `will be ${approvesAtLimit ? 'approved' : 'refused'} at ${timeText(claimExpiresAtMs)}`
  }
  if (verdict === 'decline') return 'declined'
  return decidedBy === '' ? state : `${state}, by the ${decidedBy}`
}

export async function list(
  connection: Connection,
  { all = false, limit }: { readonly all?: boolean; readonly limit: number },
): Promise<void> {
  const found: Purchase[] = []
  for await (const one of browse(connection, all ? 'SCREENED' : 'UNDER_REVIEW', limit))
    found.push(one)
  if (found.length === 0 && !connection.json) {
    return say(all ? 'No rule has fired yet.' : 'No purchase is under review. For others: --all')
  }
  const columns = [
    ...withDecimals(purchaseColumns, connection.currencyDecimals),
    { title: 'rule', value: ruleText, mayCut: true },
    { title: all ? 'outcome' : 'if nobody decides', value: outcomeText },
  ]
  printResult(connection, found, formatTable(found, columns, { width: terminalWidth() }))
  if (found.length === limit) say('There may be more: --limit')
}

export async function show(connection: Connection, purchaseId: string): Promise<void> {
  const purchase = await readPurchase(connection.call(), purchaseId)
  const { state, screening, failure, buyerId: id } = purchase
  const { account } = await connection.customers.getAccount(
    { context: {}, role: 'BUYER', id },
    withDeadline(),
  )
  const subjects = Object.keys(factTypes) as Subject[]
  const facts = await gatherFacts(subjects, {
    purchase,
    products: connection.products,
    ...withDeadline(),
  })
  const text = describeFields({
    purchase: purchase.id,
    buyer: `${account?.username} (id ${id})`,
    state: failure ? `${state}: ${failure.code}` : state,
    ...(failure?.message && { failure: failure.message }),
    rule: ruleText(purchase),
    ...(screening && {
      [state === 'review' ? 'if nobody decides' : 'outcome']: outcomeText(purchase),
    }),
    ...(screening?.note && { note: screening.note }),
    lines: purchase.lines.map(({ quantity, itemId, reserved, refunded }) =>
      [`${quantity} ×`, itemId, reserved?.name, refunded > 0 && `(${refunded} refunded)`]
        .filter(Boolean)
        .join(' '),
    ),
    total: formatMoney(purchase.total, connection.currencyDecimals),
    ...(state === 'unpaid' && { 'to be paid by': timeText(purchase.claimExpiresAtMs) }),
    card: purchase.cardLast4 ? `…${purchase.cardLast4}` : 'none',
    facts: Object.entries(facts).flatMap(([subject, about]) =>
      Object.entries(about).map(([name, value]) => `${subject}.${name} = ${JSON.stringify(value)}`),
    ),
  })
  printResult(connection, { ...purchase, facts }, text)
}

export async function decide(
  connection: Connection,
  decision: { readonly purchaseId: string; readonly approve: boolean; readonly note: string },
): Promise<void> {
  const { purchaseId, ...verdict } = decision
  await decideReview(connection.call(), purchaseId, verdict)
  let purchase = await finishing('The review is decided.', () =>
    readPurchase(connection.call(), purchaseId),
  )
  const untilMs = Date.now() + patienceMs
  while (isOpen(purchase.state) && Date.now() < untilMs) {
    await sleep(pollMs)
    purchase = await readPurchase(connection.call(), purchaseId).catch(() => purchase)
  }
  const decided = `Purchase ${purchase.id} is ${decision.approve ? 'approved' : 'refused'}.`
  printResult(connection, purchase, `${decided} ${consequence(purchase, connection)}`)
}

function consequence(
  { state, total, failure }: Purchase,
  { currencyDecimals }: Connection,
): string {
  if (state === 'completed') return `The buyer has paid ${formatMoney(total, currencyDecimals)}.`
  if (state !== 'failed')
    return 'A buyer server will finish it. Check that one runs: ./agora status'
  if (failure?.code !== 'PURCHASE_REFUSED') return `But it has failed: ${failure?.message}`
  return 'Nothing was charged, and its units are for sale again.'
}
