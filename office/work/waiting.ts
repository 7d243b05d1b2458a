/**
 * Names each thing that the overview counts, for the operator's mail. A count cannot tell that one
 * appeal was closed and another opened. Nothing here says who has bought, or quotes a buyer.
 */
import { AppError } from '../../common/errors.ts'
import { isWaitingState, lostTotalText } from '../../common/lost-payments.ts'
import { formatMoney } from '../../common/money.ts'
import { type OrderTrouble, patienceMs } from '../../common/orders/orders.ts'
import { pagesOf } from '../../common/pages.ts'
import { HOUR_MS } from '../../common/time.ts'
import type { NamedShop__Output } from '../../db-customers/api.ts'
import type { Order__Output } from '../../db-products/api.ts'
import { isolated } from '../../integrations/mail/letters/content.ts'
import { PAGE_LIMIT_MAX } from '../../roles/api/fields.ts'
import { readLookAlikes } from './look-alikes.ts'
import { isStuck, readDueMails } from './mails.ts'
import { followAll } from './money/lost/provider.ts'
import { countLost, readLostPage } from './money/lost/records.ts'
import { listPaymentProblems } from './money/problems.ts'
import { moneyAt, readSums } from './money/sums.ts'
import { type OfficeCall, Parts } from './office.ts'

export type WaitingKind =
  | 'seller'
  | 'name'
  | 'review'
  | 'report'
  | 'appeal'
  | 'return'
  | 'late'
  | 'refund'
  | 'dispute'
  | 'stripe'
  | 'lost'
  | 'payouts'
  | 'run'
  | 'partner'
  | 'mail'
  | 'outbox'

type Waiting = {
  readonly kind: WaitingKind
  /** Among those of its kind. It stays the same for as long as the thing waits. */
  readonly key: string
  readonly text: string
  /** About all of its kind. */
  readonly summary?: string
}

type WaitingList = {
  readonly things: readonly Waiting[]
  /** The kinds that were not read in full just now. What is missing of them may still wait. */
  readonly unread: readonly WaitingKind[]
}

type Reading = { readonly things: Waiting[]; readonly isPartial?: boolean }

type Source = {
  readonly kinds: readonly WaitingKind[]
  readonly read: (call: OfficeCall) => Promise<Reading>
  /** For a source that is expensive. Its last answer is used meanwhile. */
  readonly everyMs?: number
}

/** Of one list. What lies beyond these pages is named once it has moved up. */
const PAGES_MAX = 5
const NEWEST_RUNS = 10
/** As long as the overview counts such a mail. */
const GIVEN_UP_SHOWN_MS = 72 * HOUR_MS

const sources: readonly Source[] = [
  { kinds: ['seller'], read: readSellers },
  { kinds: ['name'], read: readNames },
  { kinds: ['review'], read: readReviews },
  { kinds: ['report'], read: readReports },
  { kinds: ['appeal', 'return'], read: ordersWith('claim', returnsOf) },
  { kinds: ['late'], read: ordersWith('late', lateOf) },
  { kinds: ['refund'], read: ordersWith('refund', debtOf) },
  { kinds: ['dispute'], read: ordersWith('dispute', lostDisputesOf) },
  { kinds: ['lost'], read: readLostPayments },
  { kinds: ['run'], read: readRuns },
  { kinds: ['partner'], read: readPartners },
  { kinds: ['mail'], read: readStuckMails },
  { kinds: ['outbox'], read: readGivenUpMails },
  // It adds up the balances of all sellers.
  { kinds: ['payouts'], read: readPayable, everyMs: HOUR_MS / 4 },
  // Stripe allows a small account 10,000 reads a month. This takes 720 on each machine.
  { kinds: ['stripe'], read: readStripe, everyMs: HOUR_MS },
]

/** Returns a reader of all that waits for the operator. A group that hangs holds up no other. */
export function watchWaiting(
  newCall: () => OfficeCall,
  steadyMs: () => number = () => performance.now(),
): () => Promise<WaitingList> {
  const kept = new Map<Source, { readonly things: Waiting[]; readonly untilMs: number }>()
  async function ask(source: Source): Promise<WaitingList> {
    const { kinds, read, everyMs } = source
    const last = kept.get(source)
    if (last && steadyMs() < last.untilMs) return { things: last.things, unread: kinds }
    const { things, isPartial = false } = await read(newCall()).catch(nothingKnown)
    if (everyMs !== undefined) {
      kept.set(source, { things, untilMs: steadyMs() + (isPartial ? everyMs / 4 : everyMs) })
    }
    return { things, unread: isPartial ? kinds : [] }
  }
  return async () => {
    const lists = await Promise.all(sources.map(ask))
    return {
      things: lists.flatMap(({ things }) => things),
      unread: lists.flatMap(({ unread }) => unread),
    }
  }
}

function nothingKnown(error: unknown): Reading {
  if (!(error instanceof AppError)) throw error
  return { things: [], isPartial: true }
}

type PageRequest = { readonly context: object; readonly cursor: string; readonly limit: number }

async function firstPages<Page extends { readonly nextCursor: string }>(
  readPage: (request: PageRequest) => Promise<Page>,
): Promise<Page[]> {
  const pages: Page[] = []
  const all = pagesOf((cursor) => readPage({ context: {}, cursor, limit: PAGE_LIMIT_MAX }))
  for await (const page of all) {
    pages.push(page)
    if (pages.length === PAGES_MAX) break
  }
  return pages
}

const thing = (kind: WaitingKind, key: string | number, text: string): Waiting => ({
  kind,
  key: String(key),
  text,
})

const amountText = (call: OfficeCall, amount: number): string =>
  formatMoney(moneyAt(call)(amount), call.office.config.currencyDecimals)

async function readSellers({ office, withDeadline }: OfficeCall): Promise<Reading> {
  const pages = await firstPages((page) =>
    office.customers.findAccounts({ ...page, role: 'SELLER', which: 'UNAPPROVED' }, withDeadline()),
  )
  const sellers = pages.flatMap(({ accounts }) => accounts.flatMap(({ account }) => account ?? []))
  const things = sellers.map(({ id, name, username }) =>
    thing('seller', id, `${isolated(name)} (${isolated(username)})`),
  )
  return { things }
}

/** With the number of the name in its key, a shop that takes another such name is new. */
async function readNames(call: OfficeCall): Promise<Reading> {
  const pages = await firstPages((page) => readLookAlikes(call, page))
  const shopText = ({ name, sellerId }: NamedShop__Output): string =>
    `${isolated(name)} (seller ${sellerId})`
  const things = pages
    .flatMap(({ lookAlikes }) => lookAlikes)
    .flatMap(({ shop, other, isLikeMarketplace }) => {
      if (shop === null) return []
      const original = other === null || isLikeMarketplace ? 'the marketplace' : shopText(other)
      const text = `${shopText(shop)} looks like ${original}`
      return thing('name', `${shop.sellerId}.${shop.nameNumber}`, text)
    })
  return { things }
}

async function readReviews({ office, withDeadline }: OfficeCall): Promise<Reading> {
  const pages = await firstPages((page) =>
    office.customers.browsePurchases({ ...page, which: 'UNDER_REVIEW' }, withDeadline()),
  )
  const purchases = pages.flatMap((page) => page.purchases)
  return { things: purchases.map(({ id }) => thing('review', id, `Purchase ${id}`)) }
}

async function readReports({ office, withDeadline }: OfficeCall): Promise<Reading> {
  const pages = await firstPages((page) => office.customers.listItemReports(page, withDeadline()))
  const reports = pages.flatMap((page) => page.reports)
  return { things: reports.map(({ serial, itemId }) => thing('report', serial, `Item ${itemId}`)) }
}

function ordersWith(
  trouble: OrderTrouble,
  thingsOf: (order: Order__Output, call: OfficeCall) => Waiting[],
): Source['read'] {
  return async (call) => {
    const pages = await firstPages((page) =>
      call.office.products.listWaitingOrders({ ...page, trouble }, call.withDeadline()),
    )
    return { things: pages.flatMap(({ orders }) => orders.flatMap((one) => thingsOf(one, call))) }
  }
}

/** The group says that the order has a return for the operator, but not which of its open ones. */
function returnsOf({ id, returns }: Order__Output): Waiting[] {
  const open = returns
    .map((orderReturn, place) => ({ ...orderReturn, number: place + 1 }))
    .filter(({ state }) => state === 'requested')
  const due = open.filter(({ stage, atMs }) => {
    const waitMs = stage === 'accepted' ? patienceMs.wayBack : patienceMs.operator
    return stage === 'appealed' || atMs + waitMs <= Date.now()
  })
  return (due.length > 0 ? due : open.slice(0, 1)).map(({ stage, number }) => {
    const kind = stage === 'appealed' ? 'appeal' : 'return'
    return thing(kind, `${id}.${number}`, `Order ${id}, return ${number}`)
  })
}

function lateOf({ id }: Order__Output): Waiting[] {
  return [thing('late', id, `Order ${id}`)]
}

/** With the amount in its key, a second refund that fails at the same order is new. */
function debtOf({ id, owed }: Order__Output, call: OfficeCall): Waiting[] {
  return [thing('refund', `${id}.${owed}`, `Order ${id} owes ${amountText(call, owed)}`)]
}

function lostDisputesOf({ id, disputes }: Order__Output, call: OfficeCall): Waiting[] {
  return disputes.flatMap(({ state, amount }, place) =>
    state === 'lost'
      ? thing('dispute', `${id}.${place + 1}`, `Order ${id}: ${amountText(call, amount)}`)
      : [],
  )
}

async function readLostPayments(call: OfficeCall): Promise<Reading> {
  const { count, amount } = await countLost(call)
  if (count === 0) return { things: [] }
  const total = { count, amount: moneyAt(call)(amount) }
  const summary = `${lostTotalText(total, call.office.config.currencyDecimals)}.`
  const pages = await firstPages(({ cursor }) => readLostPage(call, { cursor }))
  const things = pages
    .flatMap(({ payments }) => payments)
    .filter(({ state }) => isWaitingState(state))
    .map(({ id, amountLeft }) => thing('lost', id, `${id}: ${amountText(call, amountLeft)}`))
  return { things: things.map((one) => ({ ...one, summary })) }
}

async function readRuns({ office: { products }, withDeadline }: OfficeCall): Promise<Reading> {
  const [{ runs }, { payouts }] = await Promise.all([
    products.listRuns({ context: {}, limit: NEWEST_RUNS }, withDeadline()),
    products.listPayouts({ context: {}, state: 'open', limit: PAGE_LIMIT_MAX }, withDeadline()),
  ])
  const interrupted = runs.filter((run) => !run.isComplete && !run.isBeforeRestore)
  const open = [...new Set(payouts.map(({ runId }) => runId))]
  const things = [
    ...interrupted.map(({ id }) => thing('run', `${id} interrupted`, `Run ${id} was interrupted`)),
    ...open.map((id) => thing('run', `${id} open`, `Run ${id} has open payouts`)),
  ]
  return { things }
}

async function readPayable(call: OfficeCall): Promise<Reading> {
  const { isLocked, payable } = await readSums(call)
  if (isLocked) return { things: [thing('payouts', 'locked', 'They are locked since a restore')] }
  const text = `${amountText(call, payable)} can be paid out`
  return { things: payable > 0 ? [thing('payouts', 'payable', text)] : [] }
}

async function readPartners({ office, withDeadline }: OfficeCall): Promise<Reading> {
  const { paused = [] } = await office.home(withDeadline().deadline)
  return { things: paused.map(({ name }) => thing('partner', name, name)) }
}

/** Without the mail server's words, which may quote the recipient's address. */
async function readStuckMails(call: OfficeCall): Promise<Reading> {
  const parts = new Parts(call)
  const { mails } = await readDueMails(call, parts)
  const things = mails
    .filter(isStuck)
    .map(({ id, causedAtMs, kind, role }) =>
      thing('mail', `${id}.${causedAtMs}`, `To a ${role}: ${kind}`),
    )
  return { things, isPartial: parts.missing.length > 0 }
}

async function readGivenUpMails({ office, withDeadline }: OfficeCall): Promise<Reading> {
  const { customers } = office
  // The outbox has whole mails, so it is read only if there is something to find.
  const counts = await customers.getOverview({ context: {}, startsMs: [] }, withDeadline())
  if (counts.mailsGivenUp === 0) return { things: [] }
  const pages = await firstPages((page) => customers.listOutbox(page, withDeadline()))
  const things = pages
    .flatMap(({ mails }) => mails)
    .filter(({ isGivenUp, keptAtMs }) => isGivenUp && keptAtMs > Date.now() - GIVEN_UP_SHOWN_MS)
    .map(({ serial, messageId }) => thing('outbox', serial, `Mail ${messageId.slice(1, 9)}`))
  return { things }
}

async function readStripe(call: OfficeCall): Promise<Reading> {
  const { items, refundsMissing = false } = await listPaymentProblems.perform(call)
  // A refund or a dispute at Stripe ends the wait of a lost payment.
  const hasProblem = new Set(items.map(({ purchaseId }) => purchaseId))
  if (call.office.stripe) await followAll(call, (lost) => hasProblem.has(lost.purchaseId))
  const things = items.map(({ id, kind, amount, dueAt }) => {
    const sum = formatMoney(amount, call.office.config.currencyDecimals)
    const due = dueAt === null ? '' : `, to answer by ${dueAt.slice(0, 10)}`
    return thing('stripe', `${id} ${kind}`, `${id}: ${kind.replace('_', ' ')}, ${sum}${due}`)
  })
  return { things, isPartial: refundsMissing }
}
