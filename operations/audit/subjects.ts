/** What the audit goes through, where it reads each thing, and which checks it then runs. */
import { itemId } from '../../common/ids.ts'
import type { CustomersRecords } from '../../db-customers/api.ts'
import type { ProductsRecords } from '../../db-products/api.ts'
import { pageKeysMax } from '../../replication/audit/service.ts'
import type { Denomination } from './checks/books.ts'
import { checkHolds, checkItem, checkStore } from './checks/items.ts'
import { isOverdrawn, testMoneyPaid } from './checks/modes.ts'
import { checkEntry, checkLedger } from './checks/money.ts'
import { differencesIn, versionsIn } from './copies.ts'
import { type Differences, units } from './difference.ts'
import { type Terms, termsOfPartnerPayment, termsOfSeller } from './equation.ts'
import type { Copies, GroupViews } from './group.ts'
import { purchases, unrecordedCheckouts } from './purchases.ts'
import {
  asNumbers,
  asTexts,
  isMalformed,
  keysOf,
  type Look,
  type Sources,
  type Subject,
} from './sources.ts'

export function subjectsOf(sources: Sources): Subject[] {
  const { customers, products } = sources
  const ofItem = (serial: number, { item }: { readonly item: { category: number } | null }) =>
    item === null ? undefined : itemId(item.category, serial)
  return [
    purchases(sources),
    unrecordedCheckouts(sources),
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

/** A buyer's count of units bought against the purchases: P15 and R4. */
function* checkBuyer(id: number, books: CustomersRecords['buyers']): Differences {
  const { counted } = books
  const found = books.bought - books.refunded
  if (counted === found) return
  const account = counted === null ? 'has no account' : `counts ${units(counted)} as bought`
  const sentence = `Buyer ${id} ${account}, but the purchases, less their refunds, have ${found}.`
  yield { kind: 'buyer-count', subject: String(id), facts: { counted, found }, sentence }
}

/** A seller's counts against the items and sales: I7, P15 and R4. */
function* checkSeller(id: number, books: ProductsRecords['sellers']): Differences {
  const counts = [
    ['items_sold', 'units sold', 'the sales, less their refunds, have'],
    ['items', 'items', 'there are'],
  ] as const
  for (const [part, words, where] of counts) {
    const [counted, found] = [books.counted?.[part] ?? 0, books.found[part]]
    if (counted === found) continue
    const sentence = `The count of ${words} of seller ${id} is ${counted}, but ${where} ${found}.`
    yield { kind: 'seller-count', subject: String(id), part, facts: { counted, found }, sentence }
  }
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
      *check(seller, record) {
        yield* checkLedger(seller, record, money)
        if (isOverdrawn(record)) yield* testMoneyPaid(seller, record, money)
      },
      *note(seller, record) {
        if (!isOverdrawn(record)) yield* testMoneyPaid(seller, record, money)
      },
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

type Records = CustomersRecords & ProductsRecords

type Checking<Found> = {
  readonly noun: string
  readonly check?: (key: number, record: Found) => Differences
  /** Finds what was wrong once, and needs nothing now. */
  readonly note?: (key: number, record: Found) => Differences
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
    note,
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
    if (isMalformed(differences)) return { key, counts, differences }
    const usual = [Number(key), versions[0].record] as const
    const notes = [...(note?.(...usual) ?? [])]
    return { key, counts, differences, notes, terms: termsOf?.(...usual) }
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
