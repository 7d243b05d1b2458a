/** Reads from a plain backup what `--until` compares between two moments. */
import { assert } from '../../../common/assert.ts'
import { itemId } from '../../../common/ids.ts'
import { isAtPickup } from '../../../common/ledger/modes.ts'
import { type PayoutState, payoutIdOf } from '../../../common/ledger/payouts.ts'
import type { SoldLine, UndonePurchase } from '../../../common/lost-payments.ts'
import type { Money } from '../../../common/money.ts'
import { postageLeftIn, senderOf } from '../../../common/orders/shipping.ts'
import { idCounters as ofCustomers } from '../../../db-customers/api.ts'
import { entryCounter, idCounters as ofProducts } from '../../../db-products/api.ts'
import type { AccountKey } from '../../../office/api/requests.ts'
import { subjectOf } from '../../../office/work/names.ts'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import type { Header } from '../../backup/file.ts'
import { readBackup } from '../../backup/read.ts'

export type Account = AccountKey & {
  readonly username: string
  readonly deletion: 'none' | 'asked' | 'erased'
}

/** Without a buyer, it is that of a partner's buyer. */
export type Address = { readonly id: string; readonly buyerId: number | undefined }

export type Shipment = {
  readonly lines: { readonly itemId: string; readonly quantity: number }[]
  readonly carrier: string
  readonly trackingNumber: string
  /** A store has handed it over, and its till will report that again. */
  readonly isOfStore: boolean
}

export type Order = {
  readonly id: number
  readonly sellerId: number
  readonly buyerId: number | undefined
  readonly addressId: string | undefined
  readonly shipments: readonly Shipment[]
}

export type Payout = {
  readonly id: string
  readonly amount: number
  readonly state: PayoutState
  /** The bank's reference, and why it has bounced or was cancelled. Empty: none. */
  readonly reference: string
  readonly reason: string
}

/** An entry of the operators' record. */
export type Action = {
  readonly serial: number
  readonly atMs: number
  /** Empty: the command line. */
  readonly operator: string
  readonly action: string
  readonly subject: string
  /** Empty if it concerns an account, because it would have to be erased with that. */
  readonly note: string
}

export type Facts = Found & { readonly header: Header }

type Found = ReturnType<typeof nothing>

const nothing = () => ({
  /** By their subject, as in `buyer 7`. */
  accounts: new Map<string, Account>(),
  addresses: new Map<string, Address>(),
  /** The ids that purchases name, and those of partners' addresses that were erased. */
  usedAddresses: new Set<string>(),
  /** Filled only for the moment to which the restore goes back. */
  purchaseIds: new Set<string>(),
  /** Filled only for a later state: the purchases that the moment lacks. */
  laterPurchases: new Map<string, UndonePurchase>(),
  /** Those of them that were completed, and are paid to their sellers. */
  laterPickupIds: new Set<string>(),
  orders: new Map<number, Order>(),
  payouts: new Map<string, Payout>(),
  actions: [] as Action[],
  /** The last id of each kind, as in `products2.item_serial`. */
  lastIds: new Map<string, number>(),
  payments: new Map<string, ListedPayment>(),
})

/** A row by its columns. Null, and a column that an older backup lacks, are undefined. */
type Fields = Readonly<Record<string, string | undefined>>

/**
 * Of the orders, it reads the open ones. With `earlier`, it reads those that were open then instead.
 * Throws like readBackup().
 */
export async function readFacts(path: string, earlier?: Facts): Promise<Facts> {
  const found = nothing()
  let header: Header | undefined
  for await (const line of readBackup(path)) {
    if ('format' in line) header = line
    else if ('payments' in line) {
      for (const payment of line.payments) found.payments.set(payment.reference, payment)
    } else if ('rows' in line) {
      const { group, table, rows } = line
      const read = readers[table]
      if (read === undefined) continue
      const { columns = [] } = header?.tables[group]?.find(({ name }) => name === table) ?? {}
      for (const row of rows) {
        const fields = columns.map(({ name }, place) => [name, row[place] ?? undefined])
        read(Object.fromEntries(fields), found, { group, earlier })
      }
    }
  }
  assert(header !== undefined, 'a backup begins with its header')
  return { ...found, header }
}

type Context = { readonly group: string; readonly earlier: Facts | undefined }

const numberIn = (text: string | undefined): number | undefined =>
  text === undefined ? undefined : Number(text)

/** By table. Only `counters` is in both kinds of group. */
const readers: Readonly<Record<string, (row: Fields, found: Found, context: Context) => void>> = {
  accounts({ role, id, username = '', deletion }, { accounts }) {
    const key = { role: role === 'seller' ? 'seller' : 'buyer', id: Number(id) } as const
    const step = deletion === undefined ? 'none' : deletion === 'waiting' ? 'asked' : 'erased'
    accounts.set(subjectOf(key), { ...key, username, deletion: step })
  },
  addresses({ id = '', buyer_id }, { addresses }) {
    addresses.set(id, { id, buyerId: numberIn(buyer_id) })
  },
  dropped_addresses({ id = '' }, { usedAddresses }) {
    usedAddresses.add(id)
  },
  purchases({ id = '', delivery, ...row }, found, { earlier }) {
    const addressId = delivery && JSON.parse(delivery)?.addressId
    if (addressId) found.usedAddresses.add(addressId)
    if (earlier === undefined) found.purchaseIds.add(id)
    else if (!earlier.purchaseIds.has(id)) {
      found.laterPurchases.set(id, undoneIn(row))
      const checkout = JSON.parse(row.checkout ?? 'null')
      if (row.state === 'completed' && isAtPickup(checkout)) found.laterPickupIds.add(id)
    }
  },
  actions({ serial, at_ms, operator = '', action = '', subject = '', ...row }, { actions }) {
    const note = row.account_id === undefined ? (row.note ?? '') : ''
    actions.push({ serial: Number(serial), atMs: Number(at_ms), operator, action, subject, note })
  },
  counters({ name = '', value }, { lastIds }, { group }) {
    const ids = group === 'customers' ? ofCustomers : [...ofProducts, entryCounter]
    if (ids.includes(name)) lastIds.set(`${group}.${name}`, Number(value))
  },
  seller_orders(row, { orders }, { earlier }) {
    const id = Number(row.id)
    const isWanted = earlier ? earlier.orders.has(id) : row.state === 'open'
    // The copy of a partner's order has no seller, and the partner tells what has become of it.
    if (!isWanted || row.seller_id === undefined) return
    const [sellerId, buyerId] = [Number(row.seller_id), numberIn(row.buyer_id)]
    orders.set(id, {
      id,
      sellerId,
      buyerId,
      addressId: row.address_id,
      shipments: shipmentsIn(row),
    })
  },
  payouts({ run_id: runId = '', reference = '', reason = '', ...row }, { payouts }) {
    const id = payoutIdOf({ runId, sellerId: Number(row.seller_id) })
    const state = row.state as PayoutState
    payouts.set(id, { id, amount: Number(row.amount), state, reference, reason })
  },
}

type StoredLine = Pick<SoldLine, 'itemId' | 'quantity'> & {
  readonly sellerId: number | null
  readonly price: Money | null
  readonly soldBy?: string
  readonly refunded?: number
}

/** A line has no seller and no price until it is reserved. */
function undoneIn({ buyer_id = '0', lines = '[]', postage = 'null' }: Fields): UndonePurchase {
  const sold = (JSON.parse(lines) as StoredLine[]).flatMap((line) => {
    const { itemId, sellerId, soldBy, price, refunded = 0 } = line
    const quantity = line.quantity - refunded
    if (sellerId === null || price === null || quantity === 0) return []
    return { itemId, sender: senderOf(sellerId, soldBy), quantity, price: price.amount }
  })
  const left = postageLeftIn({ postage: JSON.parse(postage) })
  return { buyerId: Number(buyer_id), lines: sold, postage: left }
}

type StoredShipment = Pick<Shipment, 'carrier' | 'trackingNumber'> & {
  readonly lines: readonly { readonly serial: number; readonly quantity: number }[]
  readonly store: object | null
}

function shipmentsIn({ lines = '[]', shipments = '[]' }: Fields): Shipment[] {
  const ordered: { serial: number; category: number }[] = JSON.parse(lines)
  const ids = new Map(ordered.map(({ serial, category }) => [serial, itemId(category, serial)]))
  return (JSON.parse(shipments) as StoredShipment[]).map((one) => ({
    lines: one.lines.map(({ serial, quantity }) => ({ itemId: ids.get(serial) ?? '', quantity })),
    carrier: one.carrier,
    trackingNumber: one.trackingNumber,
    isOfStore: one.store !== null,
  }))
}
