/** Works out who gets what of a lost payment that is kept. It is pure. */
import {
  costOf,
  type Credit,
  creditedIn,
  type Goods,
  noGoods,
} from '../../../../common/lost-payments.ts'
import { sumOfPostage } from '../../../../common/orders/shipping.ts'

/** `amount` includes `shipping`, on which no commission is due. */
export type Share = {
  readonly sellerId: number
  readonly amount: number
  readonly shipping: number
}

type Known = {
  readonly amountLeft: number
  /** The sales that have orders, whose sellers have their money already. */
  readonly booked: Goods
  /** What the provider says was bought. */
  readonly goods: Goods | undefined
}

export type Plan = {
  /** What no seller has yet, without what is known to be a partner's. Shares must add up to it. */
  readonly toCredit: number
  /** Undefined: only the operator can tell. */
  readonly shares: readonly Share[] | undefined
  /** What was bought, and has no order. */
  readonly unbooked: Goods
}

export const nothingToCredit: Plan = { toCredit: 0, shares: [], unbooked: noGoods }

/** Undefined for the seller of a partner. */
export const sellerIdIn = (sender: string): number | undefined =>
  sender.includes('/') ? undefined : Number(sender)

/** What was bought, as the provider or else the store of backups knows it. */
export function goodsOf(
  { undone }: { readonly undone: Goods | null },
  { goods }: { readonly goods: Goods | undefined },
): Goods {
  return goods ?? undone ?? noGoods
}

function unbookedOf({ lines, postage }: Goods, booked: Goods): Goods {
  const hasNoOrder = ({ sender }: { readonly sender: string }): boolean =>
    !booked.lines.some((line) => line.sender === sender)
  return { lines: lines.filter(hasNoOrder), postage: postage.filter(hasNoOrder) }
}

export function planOf({ amountLeft, booked, goods = noGoods }: Known): Plan {
  const left = Math.max(0, amountLeft - costOf(booked))
  if (left === 0) return nothingToCredit
  const unbooked = unbookedOf(goods, booked)
  const shares = [...Map.groupBy(unbooked.lines, ({ sender }) => sender)].flatMap(
    ([sender, lines]) => {
      const postage = unbooked.postage.filter((one) => one.sender === sender)
      const sellerId = sellerIdIn(sender)
      if (sellerId === undefined) return []
      return { sellerId, amount: costOf({ lines, postage }), shipping: sumOfPostage(postage) }
    },
  )
  // The marketplace keeps the price of a partner's goods, because it owes that to the partner.
  const hasPartners = unbooked.lines.some(({ sender }) => sellerIdIn(sender) === undefined)
  const toCredit = hasPartners ? Math.min(left, sumOfShares(shares)) : left
  // Otherwise the goods are not known, or a part was refunded and nobody knows which.
  const isKnown = costOf(unbooked) === left || toCredit === 0
  return { toCredit, shares: isKnown ? shares : undefined, unbooked }
}

const amountsOf = ({ amount, shipping }: Share) => ({ goods: amount - shipping, postage: shipping })

export const sumOfShares = (shares: readonly Share[]): number => creditedIn(shares.map(amountsOf))

/** The units leave the stock of those who sold them, whoever gets the money. */
export function creditsOf(shares: readonly Share[], { lines }: Goods): Credit[] {
  const sellers = lines.flatMap(({ sender }) => sellerIdIn(sender) ?? [])
  return [...new Set([...shares.map(({ sellerId }) => sellerId), ...sellers])].map((sellerId) => {
    const share = shares.find((one) => one.sellerId === sellerId)
    const own = lines.filter(({ sender }) => sellerIdIn(sender) === sellerId)
    return {
      sellerId,
      ...(share ? amountsOf(share) : { goods: 0, postage: 0 }),
      lines: own.map(({ itemId, quantity }) => ({ itemId, quantity })),
    }
  })
}

/** Whether `credits` give each seller the money of these shares, and no more. */
export function areCreditsOf(shares: readonly Share[], credits: readonly Credit[]): boolean {
  const isCredited = ({ sellerId, amount, shipping }: Share): boolean =>
    credits.some(
      (one) =>
        one.sellerId === sellerId && one.postage === shipping && one.goods === amount - shipping,
    )
  return shares.every(isCredited) && sumOfShares(shares) === creditedIn(credits)
}
