/**
 * The lines of a cart by seller. Each such *parcel* becomes one order. With a delivery, its owner
 * says what the postage is now, and the cart records what the buyer has seen.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Deadline } from '../../../common/deadline.ts'
import type { Recipient } from '../../../common/orders/address.ts'
import { type Obstacle, senderOf } from '../../../common/orders/shipping.ts'
import type { CartReply__Output, SeenPostage__Output } from '../../../db-customers/api.ts'
import type { DeliveryQuotes__Output, Item__Output, ZoneMatch } from '../../../db-products/api.ts'
import type { PickupPlaceBody } from '../../../roles/api/orders.ts'
import { readRecipients } from '../../../roles/server/order-bodies.ts'
import { placeBody } from '../../../roles/server/shipping-body.ts'
import { MATCHES_MAX, matchPostcode, withMatches } from '../../../purchases/groups/postcodes.ts'
import type { BuyerOptions } from '../options.ts'

export type Items = ReadonlyMap<string, Item__Output>

export type Quote = {
  readonly postage: number
  readonly freeFrom?: number | undefined
  readonly pickup?: PickupPlaceBody | undefined
  readonly obstacle?: Obstacle | undefined
}

export type Parcel = {
  readonly sender: string
  readonly sellerId: number
  readonly soldBy?: string
  readonly name: string
  readonly lines: SeenPostage__Output['lines']
  /** Missing without a delivery, and while its owner does not answer. */
  readonly quote?: Quote | undefined
}

/** What is known about a cart besides its lines. It lacks the items of a group that is down. */
export type CartFacts = {
  readonly items: Items
  readonly parcels: readonly Parcel[]
  readonly recipient: Recipient | undefined
}

type Cart = Pick<CartReply__Output, 'lines' | 'delivery'>

/** It reads only the items that are not in `known`. */
export async function readFacts(
  cart: Cart,
  options: BuyerOptions,
  deadline: Deadline,
  known: Items = new Map(),
): Promise<CartFacts> {
  const { addressId = '', country = '', pickup = [] } = cart.delivery ?? {}
  const [items, recipients] = await Promise.all([
    readItems(cart, options, deadline, known),
    readRecipients(options.groups.customers, [addressId], deadline),
  ])
  const recipient = recipients.get(addressId)
  const parcels = await parcelsOf(cart, items, options, deadline)
  if (cart.delivery === null) return { items, parcels, recipient }
  const seen = cart.delivery.postage
  const to = { country: recipient ? country : '', recipient, pickup, seen, items }
  return { items, parcels: await withQuotes(parcels, to, options, deadline), recipient }
}

async function readItems(
  { lines }: Cart,
  { groups }: BuyerOptions,
  deadline: Deadline,
  known: Items,
): Promise<Items> {
  const ids = lines.map(({ itemId }) => itemId).filter((itemId) => !known.has(itemId))
  if (ids.length === 0) return known
  const request = { context: {}, ids, mayLack: true }
  const { items } = await groups.products.getItems(request, { deadline })
  return new Map([...known, ...items.map((item) => [item.id, item] as const)])
}

function parcelsOf(
  { lines }: Cart,
  items: Items,
  { sellerName }: BuyerOptions,
  deadline: Deadline,
): Promise<Parcel[]> {
  const found = lines.flatMap(({ itemId, quantity }) => {
    const item = items.get(itemId)
    return item ? { item, quantity } : []
  })
  const bySender = Map.groupBy(found, ({ item }) => senderOf(item.sellerId, item.soldBy))
  return Promise.all(
    [...bySender].map(async ([sender, own]) => {
      const [{ item }] = own
      return {
        sender,
        sellerId: item.sellerId,
        ...(item.soldBy && { soldBy: item.soldBy }),
        name: await sellerName(item, deadline),
        lines: own.map((line) => ({ itemId: line.item.id, quantity: line.quantity })),
      }
    }),
  )
}

type Destination = {
  readonly country: string
  readonly recipient: Recipient | undefined
  readonly pickup: number[]
  readonly seen: readonly SeenPostage__Output[]
  readonly items: Items
}

/** It asks again with the zones of the postcode, if some of the sellers have local ones. */
async function readQuotes(
  lines: Parcel['lines'],
  { country, pickup, recipient: address }: Destination,
  { products }: BuyerOptions['groups'],
  deadline: Deadline,
): Promise<DeliveryQuotes__Output> {
  let sellers: ZoneMatch[] = []
  for (let round = 0; ; round += 1) {
    const request = { context: {}, lines, country, pickup, matches: { sellers } }
    const reply = await products.quoteDelivery(request, { deadline })
    const sellerIds = reply.quotes.flatMap((one) => (one.lacksMatch ? one.sellerId : []))
    if (sellerIds.length === 0 || round === MATCHES_MAX) return reply
    sellers = withMatches(sellers, await matchPostcode(products, { sellerIds, address }, deadline))
  }
}

async function withQuotes(
  parcels: readonly Parcel[],
  to: Destination,
  { groups, quoteAt }: BuyerOptions,
  deadline: Deadline,
): Promise<Parcel[]> {
  const lines = parcels.flatMap((parcel) => parcel.lines)
  const { country, seen, items } = to
  const { quotes = [], unquoted = [] } =
    lines.length > 0 ? await readQuotes(lines, to, groups, deadline) : {}
  const idsAtPartner = new Map(unquoted.map((one) => [one.itemId, one.idAtPartner]))
  const quoted = parcels.map(async (parcel): Promise<Parcel[]> => {
    if (parcel.soldBy) {
      const isDown = parcel.lines.some(({ itemId }) => items.get(itemId)?.isUnreachable)
      const asking = { country, idsAtPartner, seen, quoteAt: isDown ? undefined : quoteAt }
      return await bySellersOfPartner(parcel, parcel.soldBy, asking)
    }
    const found = quotes.find(({ sellerId }) => sellerId === parcel.sellerId)
    if (found === undefined) return [parcel]
    const { postage, freeFrom, pickup, obstacle } = found
    const terms = {
      pickup: pickup ? placeBody(pickup) : undefined,
      obstacle: (obstacle as Obstacle) || undefined,
    }
    return [{ ...parcel, quote: { postage, freeFrom, ...terms } }]
  })
  return (await Promise.all(quoted)).flat()
}

type Asking = Pick<Destination, 'country' | 'seen'> & {
  readonly idsAtPartner: ReadonlyMap<string, string>
  readonly quoteAt: BuyerOptions['quoteAt']
}

/** Only the partner knows its sellers. While it is silent, they are those that the buyer has seen. */
async function bySellersOfPartner(
  whole: Parcel,
  partner: string,
  { country, seen, idsAtPartner, quoteAt }: Asking,
): Promise<Parcel[]> {
  const lines = whole.lines.flatMap((line) => {
    const itemId = idsAtPartner.get(line.itemId)
    return itemId ? { ...line, itemId } : []
  })
  const quote = lines.length > 0 ? await quoteAt?.(partner, { country, lines }) : undefined
  const toldOf = (itemId: string) =>
    quote?.find(({ itemIds }) => itemIds.includes(idsAtPartner.get(itemId) ?? ''))
  const bySender = Map.groupBy(whole.lines, ({ itemId }) => {
    const found = toldOf(itemId)
    if (found) return senderOf(found.sellerId, partner)
    return (
      seen.find((one) => one.lines.some((line) => line.itemId === itemId))?.sender ?? whole.sender
    )
  })
  return [...bySender].map(([sender, own], place) => {
    const found = own.every(({ itemId }) => toldOf(itemId)) ? toldOf(own[0].itemId) : undefined
    const hindered: Obstacle = country ? 'country' : 'address'
    const obstacle = found?.isUndeliverable ? hindered : undefined
    return {
      ...whole,
      sender,
      name: bySender.size > 1 ? `${partner}, seller ${place + 1}` : partner,
      lines: own,
      quote: found && { postage: obstacle ? 0 : found.postage, freeFrom: found.freeFrom, obstacle },
    }
  })
}

/**
 * The postage that a cart should record. `all`: the current one, because the buyer accepts it.
 * `changed`: that only for parcels with other lines than the buyer has last seen postage for.
 */
export function postageToRecord(
  { delivery }: Cart,
  parcels: readonly Parcel[],
  which: 'all' | 'changed',
): SeenPostage__Output[] {
  const seen = delivery?.postage ?? []
  const quoted = parcels.flatMap(({ sender, lines, quote }) => {
    if (quote === undefined) return []
    const same = seen.find((one) => one.sender === sender && isDeepStrictEqual(one.lines, lines))
    return which === 'changed' && same ? same : { sender, lines, amount: quote.postage }
  })
  const itemIds = new Set(quoted.flatMap(({ lines }) => lines.map(({ itemId }) => itemId)))
  const unquoted = seen.filter(
    ({ sender, lines }) =>
      !lines.some(({ itemId }) => itemIds.has(itemId)) &&
      !quoted.some((one) => one.sender === sender),
  )
  return [...quoted, ...unquoted].sort((a, b) => (a.sender < b.sender ? -1 : 1))
}
