/** What the confirmation of a purchase says about its sellers, and the right of withdrawal. */
import { unlessOutage } from '../../../common/deadline.ts'
import { isOutage } from '../../../common/errors.ts'
import {
  exemptionIn,
  exemptionTexts,
  isWithdrawable,
  privateSellerText,
  rightText,
} from '../../../common/orders/withdrawal.ts'
import type { Order__Output, SellerRating__Output } from '../../../db-products/api.ts'
import { type Block, isolated, type Occasion, says } from './content.ts'

export async function aboutSellers(
  orders: readonly Order__Output[],
  occasion: Occasion,
): Promise<Block[]> {
  const own = orders.filter(({ soldBy }) => !soldBy)
  const blocks = await Promise.all(own.map((order) => aboutSeller(order, occasion)))
  const hasRight = own.some(({ withdrawals, lines }) => withdrawals && lines.some(isWithdrawable))
  return [...blocks.flat(), ...(hasRight ? [says(rightText)] : [])]
}

async function aboutSeller(order: Order__Output, occasion: Occasion): Promise<Block[]> {
  const { isTrader, trader } = await declarationOf(order.sellerId, occasion)
  if (!order.withdrawals) {
    return isTrader === false ? [says(`Order ${order.id}: ${privateSellerText}`)] : []
  }
  const identity = trader && [trader.name, ...trader.addressLines].map(isolated).join(', ')
  const who = identity ? `: ${identity}` : ', whom your order page names'
  return [
    says(`Order ${order.id} is sold by a trader${who}.`),
    ...order.lines.flatMap(({ name, exemption: text }) => {
      const exemption = exemptionIn(text)
      return exemption ? says(`${isolated(name)}: ${exemptionTexts[exemption]}`) : []
    }),
  ]
}

/** As for the orders, the confirmation does not wait for a products group without a majority. */
async function declarationOf(
  sellerId: number,
  { groups, deadline }: Occasion,
): Promise<Pick<SellerRating__Output, 'isTrader' | 'trader'>> {
  try {
    const options = { deadline: unlessOutage(deadline) }
    return await groups.products.getSellerRating({ context: {}, sellerId }, options)
  } catch (error) {
    if (!isOutage(error)) throw error
    return {}
  }
}
