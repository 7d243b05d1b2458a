/** Reads all that the groups and the payment providers have under the id of a purchase. */
import { parsePurchaseId } from '../../common/ids.ts'
import { isAtPickup, modeOfPayment } from '../../common/ledger/modes.ts'
import type { CustomersRecords } from '../../db-customers/api.ts'
import { pageKeysMax } from '../../replication/audit/service.ts'
import { type GroupBooks, leftOf, ordersIn, type PurchaseBooks, shown } from './checks/books.ts'
import { overpaidByEarlierReleases } from './checks/lines.ts'
import { endedAt } from './checks/lost.ts'
import { paymentAsRecorded } from './checks/modes.ts'
import { checkPurchase } from './checks/purchase.ts'
import { neededAddresses } from './checks/seller-orders.ts'
import { differencesIn, type Version, versionsIn } from './copies.ts'
import type { Differences } from './difference.ts'
import { isFinished, termsOfPurchase } from './equation.ts'
import type { Copies, GroupViews } from './group.ts'
import {
  asTexts,
  isMalformed,
  keysOf,
  type Listed,
  type Look,
  type Sources,
  type Subject,
} from './sources.ts'

type Recorded = CustomersRecords['purchases']
type Paid = Pick<PurchaseBooks, 'payment' | 'checkoutId' | 'otherCheckouts'>

export function purchases(sources: Sources): Subject {
  const { customers, products, ledger, currency, decimals } = sources
  const views = [
    [customers, 'purchases'] as const,
    ...products.map((group) => [group, 'reservations'] as const),
  ]
  return {
    pages: () => purchaseIds(sources, views),
    async look(ids) {
      const [payments, ...found] = await Promise.all([
        ledger.payments(ids),
        ...views.map(([group, view]) => group.read(view, ids)),
      ])
      const all = ids.map((_, place) => found.map((copies) => versionsIn(copies[place] as Copies)))
      const inGroups = all.flatMap(([, ...groups]) => groups.map(([usual]) => usual.record))
      const lostAddresses = await lostAmong(neededAddresses(inGroups as GroupBooks[]), customers)
      const shared = { lostAddresses, nowMs: customers.nowMs, currency, decimals }
      const looks: Look[] = []
      for (const [place, id] of ids.entries()) {
        const versions = all[place] ?? []
        const [[usual], ...groups] = versions as [[Version<Recorded>], ...[Version<GroupBooks>][]]
        const wonDisputes = await wonAmong(
          groups.map(([one]) => one.record),
          sources,
        )
        const payment =
          payments[place] ??
          ofSetAside(
            usual.record,
            groups.map(([one]) => one.record),
          )
        const paid = await paymentOf({ id, ...usual.record, payment }, sources)
        if (paid === undefined) looks.push({ key: id, differences: [], counts: { unread: 1 } })
        else {
          const given = { id, ...shared, ...paid, wonDisputes }
          const look = lookAt(given, versions)
          const lost = mayHaveLost(look) ? await sources.lostOf(id) : []
          looks.push(lost.length > 0 ? lookAt({ ...given, lost }, versions) : look)
        }
      }
      return looks
    },
  }
}

function mayHaveLost({ key, differences, books }: Look): boolean {
  const isPaidTwice = books?.otherCheckouts?.some(({ payment }) => payment?.status === 'APPROVED')
  return parsePurchaseId(key) !== undefined && (differences.length > 0 || isPaidTwice === true)
}

/** The backup of a live marketplace can lack the mock's payments, on which no money depends. */
function ofSetAside(
  { purchase, refunds }: Recorded,
  groups: readonly GroupBooks[],
): Paid['payment'] {
  const isSetAside = ordersIn({ groups }).some(({ mode }) => mode === 'set_aside')
  return purchase && !purchase.checkout && isSetAside ? paymentAsRecorded(purchase, refunds) : null
}

/** `payment`: what the mock has. Undefined: it may be paid at Stripe, which cannot be read. */
async function paymentOf(
  { id, purchase, refunds, payment }: Recorded & Pick<PurchaseBooks, 'id' | 'payment'>,
  { stripe, stripeMode }: Sources,
): Promise<Paid | undefined> {
  const checkout = isAtPickup(purchase?.checkout) ? undefined : purchase?.checkout
  const paidIn = checkout ? modeOfPayment(checkout) : undefined
  if (purchase && checkout && paidIn && stripeMode && paidIn !== stripeMode) {
    if (paidIn === 'live') return undefined
    return { payment: paymentAsRecorded(purchase, refunds), checkoutId: checkout.id }
  }
  if (checkout) return await stripe?.paymentOf(id, checkout.id)
  if (stripe === undefined || parsePurchaseId(id) === undefined) return { payment }
  if (purchase === null && payment === null) return await stripe.paymentOf(id, undefined)
  return { payment, otherCheckouts: await stripe.othersOf(id) }
}

/** Stripe is asked only if a dispute has paid for a refund, which few ever do. */
async function wonAmong(groups: readonly GroupBooks[], { stripe }: Sources): Promise<string[]> {
  const used = ordersIn({ groups }).flatMap(({ disputes }) => disputes ?? [])
  const ids = used.flatMap(({ id, setOff }) => (setOff > 0 ? id : []))
  const won = ids.length > 0 ? await stripe?.wonDisputes() : undefined
  return ids.filter((id) => won?.has(id))
}

function lookAt(
  given: Omit<PurchaseBooks, keyof Recorded | 'groups'>,
  versions: readonly (readonly [Version<unknown>, ...Version<unknown>[]])[],
): Look {
  const booksOf = ([recorded, ...groups]: readonly unknown[]): PurchaseBooks => ({
    ...given,
    ...(recorded as Recorded),
    groups: groups as GroupBooks[],
  })
  const check = (records: readonly unknown[]) => checkPurchase(booksOf(records))
  const differences = differencesIn(versions, check, { noun: 'purchase', subject: given.id })
  const books = booksOf(versions.map(([one]) => one.record))
  const terms = !isMalformed(differences) && isFinished(books) ? termsOfPurchase(books) : undefined
  const notes = isMalformed(differences) ? [] : [...overpaidByEarlierReleases(books)]
  return { key: given.id, differences, notes, terms, books, ...covered(books) }
}

/** Each once. Stripe's list comes first, because it cannot be asked for many ids at once. */
async function* purchaseIds(sources: Sources, views: Listed): AsyncGenerator<string[]> {
  const { ledger, stripe } = sources
  const listed = new Set<string>()
  for await (const ids of listAtStripe(sources)) {
    for (const id of ids) listed.add(id)
    yield ids
  }
  for await (const ids of keysOf(views, asTexts)) yield ids.filter((id) => !listed.has(id))
  for (let from = 0, isLast = false; !isLast; from += pageKeysMax) {
    const references = await ledger.references(from)
    isLast = references.length < pageKeysMax
    yield await withoutRows(references, views)
  }
  for (const ids of inPages(stripe?.withUnrecorded ?? [])) yield await withoutRows(ids, views)
}

/** Afterwards, a look also finds the payments whose checkouts are not on record. */
export async function* listAtStripe({ customers, stripe }: Sources): AsyncGenerator<string[]> {
  const recordedOf = async (ids: readonly string[]) =>
    (await customers.read('purchases', ids)).map(
      (copies) => versionsIn<Recorded>(copies)[0].record.purchase?.checkout?.id,
    )
  if (stripe !== undefined) yield* stripe.pages(recordedOf)
}

/** After purchases(), because the checkouts of one purchase may lie anywhere in Stripe's list. */
export function unrecordedCheckouts(sources: Sources): Subject {
  return {
    async *pages() {
      yield* inPages(sources.stripe?.withUnrecorded ?? [])
    },
    look: async (ids) =>
      (await purchases(sources).look(ids)).map(({ key, books }) => {
        return { key, counts: {}, differences: books ? [...checkoutsAreRecorded(books)] : [] }
      }),
  }
}

function* inPages(ids: readonly string[]): Generator<string[]> {
  for (let from = 0; from < ids.length; from += pageKeysMax)
    yield ids.slice(from, from + pageKeysMax)
}

/**
 * A purchase is paid on one of Stripe's pages, and has that one on record: Y13 and Y14. Another
 * checkout that nobody has paid is no difference, because a server may have died before it gave it
 * out.
 */
function* checkoutsAreRecorded(books: PurchaseBooks): Differences {
  const { id, otherCheckouts = [] } = books
  for (const { checkoutId, payment } of otherCheckouts) {
    if (payment === null || payment.status === 'VOIDED' || leftOf(payment) === 0) continue
    if (endedAt(checkoutId, books) !== undefined) continue
    const { status } = payment
    const amount = leftOf(payment)
    const did = status === 'APPROVED' ? 'has charged' : 'holds'
    yield {
      kind: 'stripe-checkout',
      subject: id,
      part: checkoutId,
      facts: { status, amount },
      sentence: `Stripe ${did} ${shown(amount, books)} for ${id} in the checkout ${checkoutId}, which that purchase does not have.`,
    }
  }
}

/** Those of which no group has a row. */
async function withoutRows(ids: string[], views: Listed): Promise<string[]> {
  let unknown = ids
  for (const [group, view] of views) {
    const records = await group.read(view, unknown)
    unknown = unknown.filter((_, place) => isBlank(records[place] as Copies))
  }
  return unknown
}

function isBlank(copies: Copies): boolean {
  const fields = versionsIn<object>(copies).flatMap(({ record }) => Object.values(record))
  return fields.flat().every((field) => field === null)
}

/** Those that any replica lacks. It reads only whether they exist. */
async function lostAmong(addressIds: readonly string[], customers: GroupViews): Promise<string[]> {
  const lost: string[] = []
  for (const left = [...new Set(addressIds)]; left.length > 0;) {
    const ids = left.splice(0, pageKeysMax)
    const records = await customers.read('addresses', ids)
    const versionsAt = (place: number) =>
      versionsIn<CustomersRecords['addresses']>(records[place] as Copies)
    lost.push(...ids.filter((_, place) => versionsAt(place).some(({ record }) => !record.isThere)))
  }
  return lost
}

function covered({ purchase, refunds, payment, groups }: PurchaseBooks) {
  const trades = groups.flatMap((group) => group.trades)
  const counts = {
    purchases: Number(purchase !== null),
    payments: Number(payment !== null),
    refunds: refunds.length,
    sales: groups.flatMap(({ sales }) => sales).length,
    orders: ordersIn({ groups }).length,
    storeOrders: groups.flatMap(({ storeOrders }) => storeOrders).length,
    portalOrders: groups.filter(({ order }) => order !== null).length,
    trades: trades.length,
  }
  return { counts, statements: trades.map(({ partner, month }) => `${partner} ${month}`) }
}
