/** What the audit goes through, where it reads each thing, and which checks it then runs. */
import { itemId } from '../../common/ids.ts'
import type { CustomersRecords } from '../../db-customers/api.ts'
import type { ProductsRecords } from '../../db-products/api.ts'
import { pageKeysMax } from '../../replication/audit/service.ts'
import { type Denomination, type GroupBooks, ordersIn, type PurchaseBooks } from './checks/books.ts'
import { checkHolds, checkItem, checkStore } from './checks/items.ts'
import { checkEntry, checkLedger } from './checks/money.ts'
import { checkBuyer, checkSeller } from './checks/people.ts'
import { checkPurchase } from './checks/purchase.ts'
import { neededAddresses } from './checks/seller-orders.ts'
import { differencesIn, versionsIn } from './copies.ts'
import type { Difference, Differences } from './difference.ts'
import {
  isSettled,
  type Terms,
  termsOfPartnerPayment,
  termsOfPurchase,
  termsOfSeller,
} from './equation.ts'
import type { Copies, GroupViews } from './group.ts'
import type { AuditedLedger } from './ledger.ts'

export type Sources = {
  readonly customers: GroupViews
  readonly products: readonly GroupViews[]
  readonly ledger: Pick<AuditedLedger, 'references' | 'payments'>
  readonly currency: string
  readonly decimals: number | undefined
}

/** What one look at a key has shown. `counts` go into the report of what was covered. */
export type Look = {
  readonly key: string
  readonly differences: readonly Difference[]
  readonly counts: Readonly<Record<string, number>>
  /** Each as the name of the partner and the month, with a space between them. */
  readonly statements?: readonly string[]
  /** Its piece of the money equation. */
  readonly terms?: Terms | undefined
  /** Of a purchase, as most replicas have them. */
  readonly books?: PurchaseBooks
}

export type Subject = {
  /** All keys, page by page. */
  pages(): AsyncGenerator<string[]>
  /** Reads and checks at most a page of keys. */
  look(keys: readonly string[]): Promise<Look[]>
}

export function subjectsOf(sources: Sources): Subject[] {
  const { customers, products } = sources
  const ofItem = (serial: number, { item }: { readonly item: { category: number } | null }) =>
    item === null ? undefined : itemId(item.category, serial)
  return [
    purchases(sources),
    byKey(customers, 'buyers', { noun: 'buyer', check: checkBuyer }),
    ...products.flatMap((group) => [
      byKey(group, 'items', { noun: 'item', check: checkItem, idOf: ofItem }),
      byKey(group, 'holds', { noun: 'item', check: checkHolds, idOf: ofItem, isCounted: false }),
      byKey(group, 'stores', { noun: 'store', check: checkStore }),
      byKey(group, 'sellers', { noun: 'seller', check: checkSeller }),
      ...ledgersOf(group, sources),
    ]),
  ]
}

/** The record of a seller adds up all orders and payouts. */
const ledgersAtOnce = 20

function ledgersOf(group: GroupViews, money: Denomination): Subject[] {
  return [
    byKey(group, 'entries', {
      noun: 'entry',
      check: (id, record) => checkEntry(id, record, money),
      isCounted: false,
    }),
    byKey(group, 'ledgers', {
      noun: 'ledger',
      check: (seller, record) => checkLedger(seller, record, money),
      termsOf: (seller_id, { balance }) => termsOfSeller({ seller_id, totals: balance ?? {} }),
      atOnce: ledgersAtOnce,
    }),
    byKey(group, 'partnerPayments', {
      noun: 'payment for a statement',
      termsOf: (_, { payment }) => termsOfPartnerPayment(payment ?? { amount: 0 }),
      order: asTexts,
    }),
  ]
}

export const asNumbers = (a: string, b: string): number => Number(a) - Number(b)
const asTexts = (a: string, b: string): number => (a < b ? -1 : 1)

type Records = CustomersRecords & ProductsRecords

type Checking<Found> = {
  readonly noun: string
  readonly check?: (key: number, record: Found) => Differences
  readonly idOf?: (key: number, record: Found) => string | undefined
  readonly termsOf?: (key: number, record: Found) => Terms
  readonly isCounted?: false
  /** Of the keys. Default: they are numbers. */
  readonly order?: (a: string, b: string) => number
  /** How many records one statement reads. Default: a page. */
  readonly atOnce?: number
}

/** For a view whose records are checked by themselves. */
function byKey<View extends keyof Records>(
  group: GroupViews,
  view: View,
  checking: Checking<Records[View]>,
): Subject {
  const {
    noun,
    check,
    idOf,
    termsOf,
    isCounted,
    order = asNumbers,
    atOnce = pageKeysMax,
  } = checking
  const lookAt = (key: string, copies: Copies): Look => {
    const versions = versionsIn<Records[View]>(copies)
    const subject = idOf?.(Number(key), versions[0].record) ?? key
    const checked = ([record]: readonly unknown[]) => [
      ...(check?.(Number(key), record as Records[View]) ?? []),
    ]
    const counts = isCounted === false ? {} : { [view]: 1 }
    const differences = differencesIn([versions], checked, { noun, subject })
    const terms = isMalformed(differences) ? undefined : termsOf?.(Number(key), versions[0].record)
    return { key, counts, differences, terms }
  }
  return {
    pages: () => keysOf([[group, view]], order),
    async look(keys) {
      const records: Copies[] = []
      while (records.length < keys.length) {
        records.push(...(await group.read(view, keys.slice(records.length).slice(0, atOnce))))
      }
      return keys.map((key, place) => lookAt(key, records[place] as Copies))
    },
  }
}

const isMalformed = (differences: readonly Difference[]): boolean =>
  differences.some(({ kind }) => kind === 'malformed')

export function purchases(sources: Sources): Subject {
  const { customers, products, ledger, currency, decimals } = sources
  const views = [
    [customers, 'purchases'] as const,
    ...products.map((group) => [group, 'reservations'] as const),
  ]
  return {
    async *pages() {
      yield* keysOf(views, asTexts)
      yield* paymentsOnly(sources, views)
    },
    async look(ids) {
      const [payments, ...found] = await Promise.all([
        ledger.payments(ids),
        ...views.map(([group, view]) => group.read(view, ids)),
      ])
      const all = ids.map((_, place) => found.map((copies) => versionsIn(copies[place] as Copies)))
      const inGroups = all.flatMap(([, ...groups]) => groups.map(([usual]) => usual.record))
      const lostAddresses = await lostAmong(neededAddresses(inGroups as GroupBooks[]), customers)
      return ids.map((id, place) => {
        const given = {
          id,
          lostAddresses,
          payment: payments[place] ?? null,
          nowMs: customers.nowMs,
          currency,
          decimals,
        }
        const booksOf = ([recorded, ...groups]: readonly unknown[]): PurchaseBooks => ({
          ...given,
          ...(recorded as CustomersRecords['purchases']),
          groups: groups as GroupBooks[],
        })
        const versions = all[place] ?? []
        const check = (records: readonly unknown[]) => checkPurchase(booksOf(records))
        const differences = differencesIn(versions, check, { noun: 'purchase', subject: id })
        const books = booksOf(versions.map(([one]) => one.record))
        const terms =
          !isMalformed(differences) && isSettled(books) ? termsOfPurchase(books) : undefined
        return { key: id, differences, terms, books, ...covered(books) }
      })
    },
  }
}

/** Those that any replica lacks. It reads only whether they exist. */
async function lostAmong(addressIds: readonly string[], customers: GroupViews): Promise<string[]> {
  const lost: string[] = []
  for (const left = [...new Set(addressIds)]; left.length > 0; ) {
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

type Listed = readonly (readonly [group: GroupViews, view: string])[]

/** Every key that any replica has in any of these views. */
export async function* keysOf(views: Listed, order: (a: string, b: string) => number) {
  for (let after: string | undefined = ''; after !== undefined; ) {
    const last: string = after
    const lists = await Promise.all(views.map(([group, view]) => group.keys(view, last)))
    const keys = [...new Set(lists.flat())].sort(order).slice(0, pageKeysMax)
    if (keys.length > 0) yield keys
    after = keys.length === pageKeysMax ? keys.at(-1) : undefined
  }
}

/** The references of which no group has a row. The ledger has an order of its own. */
async function* paymentsOnly({ ledger }: Sources, views: Listed) {
  for (let from = 0, isLast = false; !isLast; from += pageKeysMax) {
    let unknown = await ledger.references(from)
    isLast = unknown.length < pageKeysMax
    for (const [group, view] of views) {
      const records = await group.read(view, unknown)
      unknown = unknown.filter((_, place) => isBlank(records[place] as Copies))
    }
    if (unknown.length > 0) yield unknown
  }
}

function isBlank(copies: Copies): boolean {
  const fields = versionsIn<object>(copies).flatMap(({ record }) => Object.values(record))
  return fields.flat().every((field) => field === null)
}
