/** Money that a provider has moved, and whose record a restore has lost (decision 0083). */
import { formatMoney, type Money } from './money.ts'
import { type Postage, sumOfPostage } from './orders/shipping.ts'
import { plural } from './plural.ts'

/**
 * `payment`: its purchase is lost, or has failed. `second_payment`: its purchase has another one.
 * `refund`: the buyer has got it, and its amount does not tell for what.
 */
export const lostKinds = ['payment', 'second_payment', 'refund'] as const
export type LostKind = (typeof lostKinds)[number]

/** `refunding` and `keeping` are decided, but not carried out yet. */
export const waitingStates = ['open', 'refunding', 'keeping'] as const
export const lostStates = [...waitingStates, 'disputed', 'refunded', 'kept', 'written_off'] as const
export type LostState = (typeof lostStates)[number]

export const isWaitingState = (state: string): boolean => waitingStates.some((one) => one === state)

/** `sender`: a seller's id, or a partner's seller as in `nord/3`. `price` is for one unit. */
export type SoldLine = {
  readonly itemId: string
  readonly sender: string
  readonly quantity: number
  readonly price: number
}

/** What a payment was for, in minor units. */
export type Goods<Line extends SoldLine = SoldLine> = {
  readonly lines: readonly Line[]
  readonly postage: readonly Postage[]
}

export const noGoods: Goods<never> = { lines: [], postage: [] }

/** A purchase that `restore --until` has undone, without what was refunded of it. */
export type UndonePurchase = Goods & { readonly buyerId: number }

/** With lists that a gRPC message accepts. */
export const goodsMessage = <Known extends Goods>(goods: Known) => ({
  ...goods,
  lines: [...goods.lines],
  postage: [...goods.postage],
})

export const costOf = ({ lines, postage }: Goods): number =>
  lines.reduce((sum, { price, quantity }) => sum + price * quantity, sumOfPostage(postage))

/** What a seller gets of a payment that is kept, and which units leave the stock. */
export type Credit = {
  readonly sellerId: number
  /** Before commission. */
  readonly goods: number
  readonly postage: number
  readonly lines: readonly Pick<SoldLine, 'itemId' | 'quantity'>[]
}

export const creditedIn = (credits: readonly Pick<Credit, 'goods' | 'postage'>[]): number =>
  credits.reduce((sum, { goods, postage }) => sum + goods + postage, 0)

/** Of those that wait for the operator. */
export type LostTotal = { readonly count: number; readonly amount: Money }

/** `3 lost payments of 238.30 EUR wait for your decision` */
export function lostTotalText({ count, amount }: LostTotal, decimals: number | undefined): string {
  const all = `${count} lost ${plural(count, 'payment')} of ${formatMoney(amount, decimals)}`
  return `${all} ${count === 1 ? 'waits' : 'wait'} for your decision`
}

export const aboutLostPayments = (total: LostTotal, decimals: number | undefined): string =>
  `${lostTotalText(total, decimals)}: ./agora lost-payments`
