/** The cart as a buyer sees it: its lines, and how the items have changed since. */
import { type Currency, formatMoney, type Money } from '../../../common/money.ts'
import type { Address } from '../../../common/orders/address.ts'
import { countryName } from '../../../common/orders/countries.ts'
import {
  ceilingFor,
  type Obstacle,
  type PickupRules,
  sumOfPostage,
  takesPayment,
} from '../../../common/orders/shipping.ts'
import type { CartReply__Output } from '../../../db-customers/api.ts'
import type { Item__Output } from '../../../db-products/api.ts'
import { shortageText, UNKNOWN_ITEM_NAME } from '../../../purchases/groups/refused-lines.ts'
import { versionOf } from '../../../purchases/request/same-cart.ts'
import { recipientFields } from '../../../roles/server/order-bodies.ts'
import { moneyOf } from '../../../roles/server/wire.ts'
import type { CartBody, CartLineBody, CartProblemCode } from '../../api/bodies.ts'
import type { CartSellerBody } from '../../api/delivery-bodies.ts'
import type { BuyerConfig } from '../../config.ts'
import { type CartFacts, type Parcel, postageToRecord } from './parcels.ts'

type CartLine = CartReply__Output['lines'][number]
type CartProblem = CartBody['problems'][number]

/** What a buyer agrees to, by adding the item to the cart or by accepting it there. */
export function termsOf({ id, price, renames }: Item__Output) {
  return { itemId: id, price: moneyOf(price), renames }
}

export function cartBody(
  cart: CartReply__Output,
  facts: CartFacts,
  config: Currency & Pick<BuyerConfig, 'paymentProvider' | 'pickupRules'>,
): CartBody {
  const { items, parcels, recipient } = facts
  const { currency, currencyDecimals, paymentProvider, pickupRules } = config
  const { delivery } = cart
  const postage = sumOfPostage(delivery?.postage ?? [])
  const lines = cart.lines.map((line) => lineBody(line, items))
  const amount = lines.reduce((sum, { price, quantity }) => sum + price.amount * quantity, 0)
  const accepted = (line: CartLine): CartLine => {
    const item = items.get(line.itemId)
    return item ? { ...line, ...termsOf(item) } : line
  }
  const lineProblems = (line: CartLine): CartProblem[] => {
    const item = items.get(line.itemId)
    if (item?.isRemoved) {
      // It has the code of a sold-out item, because clients deal with both alike.
      const message = shortageText(item, 0)
      return [{ itemId: line.itemId, code: 'SOLD_OUT', withdrawn: true, message }]
    }
    if (item?.hidden?.by === 'holiday') {
      const message = shortageText(item, 0)
      return [{ itemId: line.itemId, code: 'SOLD_OUT', onHoliday: true, message }]
    }
    const isUnreachable = item?.isUnreachable ?? true
    return [
      ...problemsOf(lineBody(line, items), isUnreachable, currencyDecimals),
      ...renamingOf(line, item),
    ]
  }
  const locked = cart.lockedByPurchase
  const canPayAtPickup =
    parcels.length > 0 &&
    lines.every(({ itemId }) => items.has(itemId)) &&
    parcels.every(({ quote }) => takesPayment(quote?.pickup, pickupRules))
  return {
    version: versionOf(cart),
    pricesVersion: versionOf({
      lines: cart.lines.map(accepted),
      delivery: delivery && { ...delivery, postage: postageToRecord(cart, parcels, 'all') },
    }),
    lines,
    sellers: sellersBody(cart, facts, currency),
    delivery: delivery && {
      addressId: recipient ? delivery.addressId : null,
      ...(recipient ? recipientFields(recipient) : { address: null }),
      pickup: delivery.pickup,
    },
    postage: { amount: postage, currency },
    total: { amount: amount + postage, currency },
    saved: cart.saved,
    problems: [...cart.lines.flatMap(lineProblems), ...deliveryProblems(cart, facts, config)],
    ...((paymentProvider === 'stripe' || paymentProvider === 'pickup') && { paymentProvider }),
    ...(canPayAtPickup && { canPayAtPickup }),
    purchaseId: locked === '' ? null : locked,
    ...(cart.otherPurchases.length > 0 && { otherPurchases: cart.otherPurchases }),
  }
}

function lineBody(
  { itemId, quantity, price }: CartLine,
  items: ReadonlyMap<string, Item__Output>,
): CartLineBody {
  const item = items.get(itemId)
  return {
    itemId,
    name: item?.name ?? UNKNOWN_ITEM_NAME,
    sellerId: item?.sellerId ?? null,
    ...(item?.soldBy && { soldBy: item.soldBy }),
    quantity,
    price: moneyOf(price),
    available: item?.quantity ?? 0,
    currentPrice: moneyOf(item ? item.price : price),
  }
}

/** What prevents buying the line, or has changed about its price. */
function problemsOf(line: CartLineBody, isUnreachable: boolean, decimals: number): CartProblem[] {
  const { itemId, quantity, available, price, currentPrice } = line
  const problem = (code: CartProblemCode, message: string): CartProblem[] => [
    { itemId, code, message },
  ]
  if (isUnreachable) return problem('UNREACHABLE', unreachableMessage(line))
  return [
    ...(available < quantity
      ? problem(available === 0 ? 'SOLD_OUT' : 'TOO_FEW', shortageText(line, available))
      : []),
    ...(currentPrice.amount > price.amount
      ? problem('PRICE_ROSE', priceMessage(line, 'more', decimals))
      : []),
    ...(currentPrice.amount < price.amount
      ? problem('PRICE_FELL', priceMessage(line, 'less', decimals))
      : []),
  ]
}

/**
 * It has the code of a price that rose, because the buyer must accept it in the same way.
 */
function renamingOf({ itemId, renames }: CartLine, item: Item__Output | undefined): CartProblem[] {
  if (item === undefined || item.isUnreachable || item.renames <= renames) return []
  const { name, formerName } = item
  const condition = item.condition.toLowerCase()
  const message =
    item.renames > renames + 1
      ? `The seller has changed this item. It is now ${name}, ${condition}.`
      : formerName === name
        ? `${name} is now sold as ${condition}.`
        : `${formerName} is now called ${name}.`
  return [{ itemId, code: 'PRICE_ROSE', renamed: true, message }]
}

export function unreachableMessage({
  name,
  soldBy,
}: Pick<CartLineBody, 'name' | 'soldBy'>): string {
  if (!soldBy) return `${name} cannot be reached at the moment.`
  return `${name} is sold by ${soldBy}, which cannot be reached at the moment.`
}

function priceMessage(line: CartLineBody, change: 'more' | 'less', decimals: number): string {
  const text = (money: Money): string => formatMoney(money, decimals)
  return `${line.name} now costs ${change}: ${text(line.currentPrice)} instead of ${text(line.price)}.`
}

// The sellers of a cart as a buyer sees them: their lines, their postage, and what is in its way.

/** Lines whose items cannot be read at the moment come last, without a seller. */
function sellersBody(
  { lines, delivery }: CartReply__Output,
  { parcels, items }: CartFacts,
  currency: string,
): CartSellerBody[] {
  const money = (amount: number): Money => ({ amount, currency })
  const linesOf = (itemIds: string[]) => {
    const own = lines.filter(({ itemId }) => itemIds.includes(itemId))
    const amount = own.reduce((sum, line) => sum + moneyOf(line.price).amount * line.quantity, 0)
    return { itemIds, subtotal: money(amount) }
  }
  const postageOf = (sender: string, quote: Parcel['quote']) => {
    if (!delivery || quote?.obstacle) return { postage: null }
    const seen = ceilingFor(sender, delivery.postage)
    const now = quote?.postage ?? seen
    return { postage: money(seen), ...(now !== seen && { currentPostage: money(now) }) }
  }
  const sellers = parcels.map(({ sender, lines: own, quote, ...seller }) => ({
    ...seller,
    ...linesOf(own.map(({ itemId }) => itemId)),
    ...postageOf(sender, quote),
    ...(quote?.freeFrom !== undefined && { freeFrom: money(quote.freeFrom) }),
    ...(quote?.pickup && { pickup: quote.pickup }),
  }))
  const unknown = lines.flatMap(({ itemId }) => (items.has(itemId) ? [] : itemId))
  if (unknown.length === 0) return sellers
  return [...sellers, { sellerId: null, name: 'Other sellers', ...linesOf(unknown), postage: null }]
}

/** Each names the first item of its seller. */
function deliveryProblems(
  { delivery }: CartReply__Output,
  { parcels, recipient }: CartFacts,
  { currency, currencyDecimals, pickupRules }: Currency & { readonly pickupRules: PickupRules },
): CartProblem[] {
  if (delivery === null) return []
  const text = (amount: number): string => formatMoney({ amount, currency }, currencyDecimals)
  return parcels.flatMap((parcel): CartProblem | [] => {
    const { sender, name, quote } = parcel
    const about = { itemId: parcel.lines[0]?.itemId ?? '', delivery: true } as const
    if (quote === undefined) {
      const message = `The shipping cost of ${name} is not available right now.`
      return { ...about, code: 'UNREACHABLE', message }
    }
    if (pickupRules.isOnlyWay && !quote.pickup && quote.obstacle !== 'store') {
      const message = `Orders are collected and paid at the shop. Choose a place of pickup for ${name}.`
      return { ...about, code: 'UNDELIVERABLE', message }
    }
    if (quote.obstacle) {
      const message = obstacleMessage(quote.obstacle, parcel, {
        ...recipient,
        country: delivery.country,
      })
      return { ...about, code: 'UNDELIVERABLE', message }
    }
    const seen = ceilingFor(sender, delivery.postage)
    if (quote.postage === seen) return []
    const message = `The shipping cost of ${name} is now ${text(quote.postage)} instead of ${text(seen)}.`
    return { ...about, code: quote.postage > seen ? 'PRICE_ROSE' : 'PRICE_FELL', message }
  })
}

function obstacleMessage(
  obstacle: Obstacle,
  { name }: Parcel,
  { country, postalCode }: Pick<Address, 'country' | 'postalCode'>,
): string {
  switch (obstacle) {
    case 'country':
      return `${name} does not ship to ${countryName(country)}.`
    // Not the postcode itself: a bookstore's checkout and a log may keep the message.
    case 'postcode':
      return postalCode
        ? `${name} does not deliver to your postcode.`
        : `${name} delivers only to some postcodes. Add yours to the address.`
    case 'pickupOnly':
      return `${name} does not ship, and offers pickup only.`
    case 'address':
      return `${name} needs an address to ship to.`
    case 'store':
      return `${name} cannot have all of this ready at the chosen place.`
  }
}
