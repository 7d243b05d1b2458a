/** The commands about the units of a purchase: reserve them, then confirm or release them. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { type ItemId, itemId } from '../../common/ids.ts'
import { modes } from '../../common/ledger/modes.ts'
import { type Money, totalOf } from '../../common/money.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { command, type Context } from '../declare.ts'
import * as field from '../fields.ts'
import type { ReservationReply__Output } from '../gen/index.ts'
import { asOffered } from '../items/hidden.ts'
import { findItem, itemNotFound, prefetchItem } from '../items/rows.ts'
import { items } from '../items/tables.ts'
import { estimateItems } from '../items/weights.ts'
import { liveSince } from '../ledger/live.ts'
import { balances } from '../ledger/tables.ts'
import { refuseTooManyUnpaid } from '../orders/at-pickup.ts'
import { payees, sellers, shipping } from '../sellers/tables.ts'
import { wantedDelivery } from '../shipping/fields.ts'
import { beforeRestore } from '../stores/tables.ts'
import { bought } from '../votes/tables.ts'
import {
  type DeliveryRule,
  reserveDelivery,
  reserveNoDelivery,
  withDeliveryRule,
} from './delivery.ts'
import {
  anyLostSale,
  counterOf,
  hasLostSales,
  putBack,
  releaseUnlessLost,
  withOwnUnits,
} from './lost-units.ts'
import {
  confirm,
  hold,
  makingOrders,
  reservedLine,
  shortfallOf,
  viewOf,
  type Wanted,
} from './holds.ts'
import { bookSale } from './lost-sales.ts'
import { type ReservationRow, reservations, type ReservationView } from './tables.ts'
import { openTrades } from './trades.ts'

const line = (currency: string) =>
  z
    .object({
      itemId: field.itemReference,
      quantity: field.lineQuantity,
      /** The highest price per unit that the buyer has agreed to. */
      ceiling: field.price(currency),
      /** How often the item had been renamed when the buyer agreed. Undefined: never. */
      renames: unlessEmpty(integer(1, Number.MAX_SAFE_INTEGER)),
    })
    .transform(field.withItem)

const mode = z.enum(modes).optional()

/**
 * Lines are sorted by serial, so that the same purchase is the same command whichever server sends
 * it. `currency` is that of all prices. Refusals need it, because they contain prices.
 */
const purchase = ({ currency }: Context) =>
  z
    .object({
      purchaseId: field.purchaseId,
      buyerId: field.accountId,
      lines: z
        .array(line(currency))
        .min(1, { error: 'must not be empty' })
        .max(field.LINES_MAX, { error: `must have at most ${field.LINES_MAX} entries` })
        // A transform runs only if all lines are valid by themselves.
        .transform((lines) => [...lines].sort((a, b) => a.item.serial - b.item.serial))
        .refine(namesEachItemOnce, { error: 'must name each item once' })
        // Nobody pays more than the ceilings, so no later total can be too large.
        .refine((lines) => hasTotal(lines, currency), { error: 'have a total that is too large' }),
      delivery: unlessEmpty(wantedDelivery),
      /** Only for `bookSale`. */
      mode,
    })
    .transform((fields) => ({ currency, ...fields }))

const byPurchaseId = z.object({ purchaseId: field.purchaseId })

const reserving = command('reserve', {
  callers: ['sellers', 'buyers'],
  route: 'chosen',
  refusals: [
    'ITEM_NOT_FOUND',
    'OUT_OF_STOCK',
    'PRICE_CHANGED',
    'PARTNER_UNAVAILABLE',
    'UNDELIVERABLE',
    'QUANTITY_LIMIT',
    'PURCHASE_ABANDONED',
  ],
  shape: (context) => purchase(context).transform(withDeliveryRule(context)),
  costlyFor: ({ lines, buyerId }) => (field.areManyLines(lines) ? `buyer ${buyerId}` : undefined),
  weigh: ({ lines }, source) =>
    estimateItems(
      lines.map(({ item }) => item),
      source,
    ),
  prefetch({ purchaseId, buyerId, lines }, keys) {
    keys.addNew(reservations, { purchase_id: purchaseId })
    keys.add(counters, anyLostSale)
    for (const one of lines) prefetchItem(one, keys)
    // For confirm. If that is in the same batch, it finds no reservation when it looks ahead.
    for (const { item } of lines) keys.add(bought, { buyer_id: buyerId, serial: item.serial })
  },
  async prefetchFound({ purchaseId, lines, delivery, checksNoDelivery }, keys, tables) {
    if (await hasLostSales(tables)) {
      keys.add(counters, ...lines.map(({ item }) => counterOf(purchaseId, item)))
    }
    for (const { item } of delivery || checksNoDelivery ? lines : []) {
      const found = await findItem(item, tables)
      if (found !== undefined) keys.add(shipping, { seller_id: found.seller_id })
    }
  },
  apply: reserve,
  reply: reservationReply,
})

export const reservationCalls = {
  reserve: reserving,

  confirm: command('confirm', {
    mustApply: true,
    callers: ['sellers', 'buyers'],
    route: 'chosen',
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: (context) => byPurchaseId.extend({ mode }).transform(makingOrders(context)),
    prefetch({ purchaseId }, keys) {
      keys.add(reservations, { purchase_id: purchaseId })
      keys.add(counters, { name: 'sale_serial' }, { name: 'store_order' })
      keys.add(counters, { name: beforeRestore.holds }, { name: liveSince })
    },
    async prefetchFound({ purchaseId }, keys, tables) {
      const held = await tables.get(reservations, { purchase_id: purchaseId })
      if (held?.state !== 'held') return
      for (const { serial, sellerId } of held.lines) {
        keys.add(items, { serial })
        if (held.buyer_id === null) continue
        keys.add(sellers, { seller_id: sellerId })
        keys.add(balances, { seller_id: sellerId })
        keys.add(payees, { seller_id: sellerId })
        keys.add(bought, { buyer_id: held.buyer_id, serial })
      }
    },
    apply: confirm,
    reply: reservationReply,
  }),

  bookSale: command('bookSale', {
    mustApply: true,
    // Only the operator.
    callers: [],
    route: 'chosen',
    refusals: ['ITEM_NOT_FOUND', 'OUT_OF_STOCK', 'PARTNER_UNAVAILABLE', 'ILLEGAL_TRANSITION'],
    shape: (context) => purchase(context).transform(makingOrders(context)),
    apply: bookSale,
    reply: reservationReply,
  }),

  release: command('release', {
    mustApply: true,
    callers: ['sellers', 'buyers'],
    route: 'chosen',
    refusals: ['ILLEGAL_TRANSITION'],
    shape: byPurchaseId,
    prefetch({ purchaseId }, keys) {
      keys.add(reservations, { purchase_id: purchaseId })
      keys.add(counters, anyLostSale)
    },
    async prefetchFound({ purchaseId }, keys, tables) {
      const held = await tables.get(reservations, { purchase_id: purchaseId })
      if (held?.state !== 'held') return
      keys.add(items, ...held.lines.map(({ serial }) => ({ serial })))
      if (await hasLostSales(tables)) {
        keys.add(counters, ...held.lines.map((one) => counterOf(purchaseId, one)))
      }
    },
    apply: releaseUnlessLost,
    reply: reservationReply,
  }),
}

type Lines = readonly z.output<ReturnType<typeof line>>[]

function namesEachItemOnce(lines: Lines): boolean {
  return new Set(lines.map(({ item }) => item.serial)).size === lines.length
}

function hasTotal(lines: Lines, currency: string): boolean {
  const costs = lines.map(({ ceiling, quantity }) => ({
    price: { amount: ceiling, currency },
    quantity,
  }))
  return totalOf(costs, currency) !== undefined
}

/**
 * Reserves all lines or none. A repeat returns the reservation that the first request made, as it
 * is now, or PURCHASE_ABANDONED after a release.
 */
async function reserve(
  command: z.output<ReturnType<typeof purchase>> & DeliveryRule,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ReservationView>> {
  const earlier = await tables.get(reservations, { purchase_id: command.purchaseId })
  if (earlier?.state === 'released') return refuse('PURCHASE_ABANDONED')
  if (earlier?.state === 'held' && command.delivery && earlier.delivery === null) {
    const message = 'A server of an older version has left out the delivery. Please try again.'
    return refuse('UNDELIVERABLE', { message })
  }
  if (earlier !== undefined) return succeed(viewOf(earlier))

  const wanted: Wanted[] = []
  for (const line of command.lines) {
    const found = await findItem(line.item, tables)
    if (found === undefined) return itemNotFound(line.item)
    const item = await asOffered(await withOwnUnits(found, command.purchaseId, tables), tables)
    wanted.push({ line, item, isRenamed: (item.renamed?.count ?? 0) > (line.renames ?? 0) })
  }
  const refusal = refusalOf(wanted, command.currency)
  if (refusal !== undefined) return refusal

  const goods = wanted.map(({ line, item }) => ({ item, quantity: line.quantity }))
  const delivery = command.delivery
    ? await reserveDelivery(goods, command.delivery, tables)
    : await reserveNoDelivery(goods, command, tables)
  if (!delivery.ok) return delivery

  const lines = goods.map(({ item, quantity }) => reservedLine(item, quantity))
  const reservation = { purchase_id: command.purchaseId, buyer_id: command.buyerId, lines }
  const rules = command.delivery?.atPickup
  const tooMany = rules && (await refuseTooManyUnpaid(reservation, rules, tables))
  if (tooMany) return tooMany
  const unreachable = await openTrades(reservation, tables, groupTimeMs)
  if (unreachable !== undefined) return unreachable
  await putBack(command, tables)
  return succeed(await hold({ ...reservation, delivery: delivery.value }, tables, groupTimeMs))
}

function refusalOf(wanted: readonly Wanted[], currency: string): Outcome<never> | undefined {
  const shortfall = shortfallOf(wanted)
  const lines = shortfall?.lines.map((one) => currentOffer(one, currency))
  return shortfall && refuse(shortfall.code, { details: { lines } })
}

type CurrentOffer = {
  readonly itemId: ItemId
  readonly available: number
  readonly price: Money
  readonly renamed?: true
}

function currentOffer({ item, isRenamed }: Wanted, currency: string): CurrentOffer {
  return {
    itemId: itemId(item.category, item.serial),
    available: item.quantity,
    price: { amount: item.price, currency },
    ...(isRenamed && { renamed: true }),
  }
}

function reservationReply(
  { state, lines, month = '', delivery }: ReservationView,
  replayed: boolean,
  { currency }: Context,
): ReservationReply__Output {
  return {
    state: state.toUpperCase() as Uppercase<ReservationRow['state']>,
    lines: lines.map(
      ({ category, serial, sellerId, name, quantity, price, origin, wordsHash }) => ({
        itemId: itemId(category, serial),
        sellerId,
        name,
        quantity,
        price: { amount: price, currency },
        soldBy: origin?.partner ?? '',
        idAtPartner: origin?.itemId ?? '',
        wordsHash: wordsHash ?? '',
      }),
    ),
    month,
    postage: (delivery?.sellers ?? []).map(({ sellerId, postage }) => {
      return { sender: senderOf(sellerId), amount: postage }
    }),
    replayed,
  }
}
