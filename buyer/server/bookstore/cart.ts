/** Fills the cart of a guest of POST /checkout: the items of these names, and their delivery. */
import { UNKNOWN_COUNTRY } from '../../../common/orders/countries.ts'
import { senderOf } from '../../../common/orders/shipping.ts'
import { foldCase } from '../../../common/unicode.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import type { Item__Output } from '../../../db-products/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { writeContext } from '../../../roles/server/groups.ts'
import { given, moneyOf } from '../../../roles/server/wire.ts'
import { UNKNOWN_ITEM_NAME, withItemName } from '../../../purchases/groups/refused-lines.ts'
import { recordPostage } from '../cart/change.ts'
import { newAddressId } from '../addresses.ts'
import { readFacts } from '../cart/parcels.ts'
import { termsOf } from '../cart/view.ts'
import type { BookOrder } from './bodies.ts'
import { type Call, destinationOf, openSession } from './guest.ts'

/** Nothing is bought. The message is for the buyer. */
export class Rejection extends Error {}

/** `offers`: the cheapest item of each seller, the cheapest first. */
type Wanted = BookOrder['items'][number] & {
  readonly offers: readonly [Item__Output, ...Item__Output[]]
}

type Delivery = CartReply__Output['delivery']

/** Resolves with the session whose cart it is. Throws Rejection, and what a cart refuses. */
export async function fillCart(call: Call): Promise<Buffer> {
  const { groups, body, idempotency, deadline } = call
  if (body.termsAccepted === false || body.termsAndConditionsAccepted === false) {
    throw new Rejection('The terms were not accepted.')
  }
  const wanted = await Promise.all(body.items.map((line) => findOffers(line, call)))
  const tokenHash = await openSession(call)
  const write = (step: string) => ({ context: writeContext(idempotency, step), tokenHash })
  const lines = await chooseLines(wanted, tokenHash, call)
  let cart: CartReply__Output | undefined
  for (const [place, line] of lines.entries()) {
    const name = wanted[place]?.name ?? UNKNOWN_ITEM_NAME
    cart = await groups.customers
      .addToCart({ ...line, ...write(`line ${place}`) }, { deadline })
      .catch((error: unknown) => Promise.reject(withItemName(error, { name })))
  }
  if (cart?.delivery) {
    const { parcels } = await readFacts(cart, call, deadline)
    await recordPostage(groups.customers, { cart, parcels, write: write('postage') }, deadline)
  }
  return tokenHash
}

/** The items of exactly this name that have enough units. Case does not matter. */
async function findOffers(line: BookOrder['items'][number], call: Call): Promise<Wanted> {
  const { name, quantity } = line
  const context = { address: clientAddressOf(call.request) }
  const request = { context, keywords: [name], limit: 100 }
  const { items } = await call.groups.products.search(request, { deadline: call.deadline })
  const fitting = items
    .filter((one) => foldCase(one.name) === foldCase(name) && one.quantity >= quantity)
    .sort((a, b) => moneyOf(a.price).amount - moneyOf(b.price).amount)
  const bySender = Map.groupBy(fitting, ({ sellerId, soldBy }) => senderOf(sellerId, soldBy))
  const [first, ...others] = [...bySender.values()].map(([cheapest]) => cheapest)
  if (first !== undefined) return { ...line, offers: [first, ...others] }
  throw new Rejection(
    quantity > 1 ? `Nobody has ${quantity} of "${name}" for sale.` : `"${name}" is not for sale.`,
  )
}

function lineOf(item: Item__Output, quantity: number) {
  return { ...termsOf(item), quantity, available: item.quantity }
}

/** It also gives the cart its delivery. */
async function chooseLines(wanted: readonly Wanted[], tokenHash: Buffer, call: Call) {
  const { groups, body, idempotency, deadline } = call
  const recipient = given(destinationOf(body).recipient)
  const context = writeContext(idempotency, 'delivery')
  const request = { context, tokenHash, addressId: newAddressId(), recipient }
  const { delivery } = await groups.customers.setDelivery(request, { deadline })
  return await Promise.all(wanted.map((one) => bestLine(one, delivery, call)))
}

/** The cheapest offer with its postage, among those of sellers who ship there. */
async function bestLine({ name, quantity, offers }: Wanted, delivery: Delivery, call: Call) {
  const lines = offers.map((item) => lineOf(item, quantity))
  const known = new Map(offers.map((item) => [item.id, item]))
  const { parcels } = await readFacts({ lines, delivery }, call, call.deadline, known)
  const possible = lines.flatMap((line) => {
    const { quote } = parcels.find((one) => one.lines[0]?.itemId === line.itemId) ?? {}
    // An owner who does not answer comes last. The purchase asks it again.
    const postage = quote?.postage ?? Number.MAX_SAFE_INTEGER
    return quote?.obstacle ? [] : { line, cost: line.price.amount * quantity + postage }
  })
  const [best] = possible.sort((a, b) => a.cost - b.cost)
  if (best !== undefined) return best.line
  if (parcels.some(({ quote }) => quote?.obstacle === 'postcode')) {
    throw new Rejection(`No seller of "${name}" delivers to this postal code.`)
  }
  const { recipient, country } = destinationOf(call.body)
  throw new Rejection(
    recipient.country === UNKNOWN_COUNTRY
      ? `We do not know the country "${country}", and the seller of "${name}" needs it for the postage. Give its English name or its two-letter code.`
      : `No seller of "${name}" ships to ${country}.`,
  )
}
