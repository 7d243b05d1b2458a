/** The postage of a partner's sellers, for a cart. The hold checks it again, so it decides nothing. */
import type { z } from 'zod'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { groupOfItem } from '../../../common/product-groups.ts'
import type { Link, Shop } from '../link.ts'
import { quoteAnswer, type quoteRequest } from '../messages.ts'

/** A buyer is waiting for the cart. That leaves time for a second server, if the first hangs. */
const limits = { patienceMs: 1_500, attemptMs: 1_000 }

export type QuoteRequest = z.output<typeof quoteRequest>
type Parcels = z.output<typeof quoteAnswer>['parcels']

/** Undefined: it gives no usable answer. */
export type PartnerQuote = Parcels | undefined

export async function quoteAt(link: Link, body: QuoteRequest): Promise<PartnerQuote> {
  const { reply } = await link
    .call({ method: 'POST', path: '/quotes', body, reply: quoteAnswer, ...limits })
    .catch((error: unknown) => {
      if (error instanceof AppError) return { reply: undefined }
      throw error
    })
  return reply && divides(reply.parcels, body.lines) ? reply.parcels : undefined
}

/** Whether the parcels have only items of these lines, and none twice. */
export function divides(
  parcels: readonly { readonly itemIds: readonly string[] }[],
  lines: readonly { readonly itemId: string }[],
): boolean {
  const left = new Set(lines.map(({ itemId }) => itemId))
  return parcels.every(({ itemIds }) => itemIds.every((itemId) => left.delete(itemId)))
}

/** It leaves out the items that are not ours, or are hidden. */
export async function answerQuote(
  { groups }: Shop,
  { country, lines }: QuoteRequest,
  deadline: Deadline,
): Promise<z.output<typeof quoteAnswer>> {
  const replies = await Promise.all(
    groups.flatMap((group, place) => {
      const own = lines.filter(({ itemId }) => groupOfItem(itemId) === place + 1)
      if (own.length === 0) return []
      return group.quoteDelivery(
        { context: {}, country, lines: own, withoutHidden: true },
        { deadline },
      )
    }),
  )
  const parcels = replies
    .flatMap(({ quotes }) => quotes)
    .map(({ sellerId, itemIds, postage, freeFrom, obstacle }) => ({
      sellerId,
      itemIds,
      postage,
      freeFrom,
      ...(obstacle && { isUndeliverable: true }),
    }))
  return { parcels }
}
