/** The part of refunds that concerns our products groups: they make some due, and count them all. */
import { AppError, isRetryable } from '../../common/errors.ts'
import { parseOrderRefundId } from '../../common/orders/refunds.ts'
import { groupNumbers, groupOfItem, groupOfNumber } from '../../common/product-groups.ts'
import { refundIdOf, type StoreOrderBody } from '../../common/stores.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'
import type { ListedRefund, Refund, Reservations } from '../ports.ts'
import { contextOf } from '../services.ts'
import type { Silence } from '../silence.ts'

type Owners = {
  readonly groups: readonly ProductGroup[]
  /** By its number. Throws UNAVAILABLE if this server does not know it. */
  at(number: number): ProductGroup
  readonly silence: Silence
}

export function refundsAt({
  groups,
  at,
  silence,
}: Owners): Pick<Reservations, 'countRefund' | 'listDueRefunds' | 'closeDueRefund'> {
  return {
    async countRefund(refund, deadline) {
      const { id: refundId, purchaseId, restock, decision } = refund
      const context = contextOf('count refund', refundId)
      const postageOf = refund.postage.map(({ sender }) => sender)
      const isReturn = refund.kind === 'return'
      const countAt = async (number: number): Promise<void> => {
        const lines = refund.lines.filter(({ itemId }) => groupOfItem(itemId) === number)
        const request = {
          context,
          refundId,
          purchaseId,
          restock,
          lines,
          postageOf,
          isReturn,
          decision,
        }
        await at(number)
          .countRefund(request, { deadline })
          .catch((error: unknown) => {
            // A restore has lost the sale. The buyer has the money, so the refund must end.
            if (!(error instanceof AppError && error.code === 'NOT_REFUNDABLE')) throw error
          })
      }
      await Promise.all(groupsOf(refund, groups.length).map(countAt))
    },
    async listDueRefunds(limit, deadline) {
      const listIn = async (group: ProductGroup): Promise<ListedRefund[]> => {
        // A local read does not wake an idle group, but cannot show that a silent one is back.
        const request = { context: { local: !silence.has(group) }, limit }
        const list = group.listOrdersToRefund(request, { deadline })
        try {
          const { json, refunds } = await (silence.has(group) ? silence.watch(group, list) : list)
          return [...json.map((order) => ofStoreOrder(JSON.parse(order))), ...refunds]
        } catch (error) {
          // A group that is down must not hold up the refunds of the others.
          if (error instanceof AppError && isRetryable(error)) return []
          throw error
        }
      }
      return (await Promise.all(groups.map(listIn))).flat()
    },
    async closeDueRefund({ id: refundId, storeOrder: id, decision, failure = '' }, deadline) {
      if (id === undefined) {
        const context = contextOf('close refund', refundId)
        const { orderId = 0 } = decision ?? parseOrderRefundId(refundId) ?? {}
        await at(groupOfNumber(orderId)).closeOrderRefund(
          { context, refundId, orderId, failure },
          { deadline },
        )
      } else {
        const context = contextOf('close order', String(id))
        await at(groupOfNumber(id)).closeStoreOrder({ context, id }, { deadline })
      }
    },
  }
}

/** Postage does not say which group has its order, unless that order has made the refund. */
function groupsOf({ id, lines, postage, decision }: Refund, count: number): number[] {
  const { orderId } = decision ?? parseOrderRefundId(id) ?? {}
  if (orderId !== undefined) return [groupOfNumber(orderId)]
  const all = postage.length > 0 ? groupNumbers(count) : []
  return [...new Set([...lines.map(({ itemId }) => groupOfItem(itemId)), ...all])]
}

function ofStoreOrder({ id, purchaseId, lines, reason }: StoreOrderBody): ListedRefund {
  return { id: refundIdOf(id), purchaseId, lines, reason: reason ?? '', storeOrder: id }
}
