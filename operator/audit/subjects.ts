/** What the audit goes through, where it reads each thing, and which checks it then runs. */
import { itemId } from '../../common/ids.ts'
import type { CustomersRecords } from '../../db-customers/api.ts'
import type { ProductsRecords } from '../../db-products/api.ts'
import { pageKeysMax } from '../../replication/audit/service.ts'
import { type GroupBooks, ordersIn, type PurchaseBooks } from './checks/books.ts'
import { checkHolds, checkItem, checkStore } from './checks/items.ts'
import { checkBuyer, checkSeller } from './checks/people.ts'
import { checkPurchase } from './checks/purchase.ts'
import { neededAddresses } from './checks/seller-orders.ts'
import { onlyIn, unequalValues, type Version, versionsIn } from './copies.ts'
import { type Difference, type Differences, identityOf } from './difference.ts'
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
    numbered(customers, 'buyers', { noun: 'buyer', check: checkBuyer }),
    ...products.flatMap((group) => [
      numbered(group, 'items', { noun: 'item', check: checkItem, idOf: ofItem }),
      numbered(group, 'holds', { noun: 'item', check: checkHolds, idOf: ofItem, isCounted: false }),
      numbered(group, 'stores', { noun: 'store', check: checkStore }),
      numbered(group, 'sellers', { noun: 'seller', check: checkSeller }),
    ]),
  ]
}

type Records = CustomersRecords & ProductsRecords

type Numbered<Found> = {
  readonly noun: string
  readonly check: (key: number, record: Found) => Differences
  readonly idOf?: (key: number, record: Found) => string | undefined
  readonly isCounted?: false
}

/** For a view whose records are checked by themselves. */
function numbered<View extends keyof Records>(
  group: GroupViews,
  view: View,
  { noun, check, idOf, isCounted }: Numbered<Records[View]>,
): Subject {
  const lookAt = (key: string, copies: Copies): Look => {
    const versions = versionsIn<Records[View]>(copies)
    const subject = idOf?.(Number(key), versions[0].record) ?? key
    const checked = ([record]: readonly unknown[]) => [
      ...check(Number(key), record as Records[View]),
    ]
    const counts = isCounted === false ? {} : { [view]: 1 }
    return { key, counts, differences: differencesIn([versions], checked, { noun, subject }) }
  }
  return {
    pages: () => keysOf([[group, view]], (a, b) => Number(a) - Number(b)),
    async look(keys) {
      const records = await group.read(view, keys)
      return keys.map((key, place) => lookAt(key, records[place] as Copies))
    },
  }
}

export function purchases(sources: Sources): Subject {
  const { customers, products, ledger, currency, decimals } = sources
  const views = [
    [customers, 'purchases'] as const,
    ...products.map((group) => [group, 'reservations'] as const),
  ]
  return {
    async *pages() {
      yield* keysOf(views, (a, b) => (a < b ? -1 : 1))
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
        return { key: id, differences, books, ...covered(books) }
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

/**
 * `sources`: the versions of each record that `check` needs. It checks those of most replicas, and
 * then each other version in their place.
 */
function differencesIn(
  sources: readonly (readonly Version<unknown>[])[],
  check: (records: readonly unknown[]) => Difference[],
  about: { readonly noun: string; readonly subject: string },
): Difference[] {
  const usual = sources.map(([first]) => first?.record)
  const found = checkSafely(() => check(usual), about)
  for (const [place, versions] of sources.entries()) {
    for (const version of versions.slice(1)) {
      const known = new Set(found.map(identityOf))
      const own = checkSafely(() => check(usual.with(place, version.record)), about)
      found.push(...own.flatMap((one) => (known.has(identityOf(one)) ? [] : onlyIn(version, one))))
    }
    found.push(...unequalValues(versions, about))
  }
  return found
}

/** A row that no command could have written must not hide the differences in all others. */
function checkSafely(
  check: () => Difference[],
  { noun, subject }: { readonly noun: string; readonly subject: string },
): Difference[] {
  try {
    return check()
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof RangeError)) throw error
    const sentence = `The rows of ${noun} ${subject} are malformed, and cannot be checked.`
    return [{ kind: 'malformed', subject, part: noun, facts: { error: error.message }, sentence }]
  }
}
