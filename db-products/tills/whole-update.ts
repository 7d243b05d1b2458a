/**
 * A till needs its whole update in one answer, and 5,000 shelves may not fit into one gRPC message.
 */
import type { Deadline } from '../../common/deadline.ts'
import type { TillUpdate, TillShelf } from '../../common/stores.ts'
import type { GetTillNewsRequest, TillNewsReply__Output } from '../gen/index.ts'
import type { ProductGroup } from '../route.ts'

/**
 * Like getTillNews, but it asks for one part after the other. A shelf that changes meanwhile comes
 * again, so the update is exactly that at the moment of the last part.
 */
export async function getWholeUpdate(
  products: Pick<ProductGroup, 'getTillNews'>,
  request: GetTillNewsRequest,
  deadline: Deadline,
): Promise<TillNewsReply__Output> {
  let reply = await products.getTillNews({ ...request, inParts: true }, { deadline })
  if (!reply.hasMore) return reply
  const shelves = new Map<string, TillShelf>()
  let isWhole = false
  for (;;) {
    // A part ends before the position of its store, so the next one is not empty.
    const part: TillUpdate = JSON.parse(reply.json)
    if (part.isWhole) shelves.clear()
    isWhole ||= part.isWhole
    for (const shelf of part.shelves) shelves.set(shelf.itemId, shelf)
    if (!reply.hasMore) {
      return {
        ...reply,
        json: JSON.stringify({ ...part, isWhole, shelves: [...shelves.values()] }),
      }
    }
    const { epoch, position } = part
    reply = await products.getTillNews({ ...request, epoch, position, inParts: true }, { deadline })
  }
}
