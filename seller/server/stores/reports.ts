/** Takes the reports of a till, and answers with the news of its store. */
import { randomUUID } from 'node:crypto'
import type { Deadline } from '../../../common/deadline.ts'
import type { TillAnswer, TillRequest, TillUpdate } from '../../../common/stores.ts'
import { getWholeUpdate } from '../../../db-products/api.ts'
import type { Products } from '../../../roles/server/groups.ts'

/** `tillId`: empty, or left out, if the till has not named itself. */
type Caller = { readonly storeId: number; readonly keyHash: string; readonly tillId?: string }

export async function answerTill(
  products: Products,
  request: TillRequest & Caller,
  deadline: Deadline,
): Promise<TillAnswer> {
  const { storeId, keyHash, tillId = '', epoch, position } = request
  const till = { storeId, keyHash, tillId }
  const read = () => getWholeUpdate(products, { ...till, epoch, position }, deadline)
  // First, so that nobody without the key causes a write.
  let reply = await read()
  const before: TillUpdate | null = JSON.parse(reply.json)
  if (before !== null && skipsForgotten(request, before)) return { taken: [], news: before }
  if (request.reports.length > 0 || reply.needsTouch) {
    const reports = request.reports.map(
      ({ lines, order, receipt, paid, position = 0, ...report }) => ({
        ...report,
        ...(paid !== undefined && { paid }),
        lines: lines.map(({ price = 0, isCounted, ...line }) => ({
          ...line,
          price,
          ...(isCounted && { isCounted }),
        })),
        receipt: receipt ?? null,
        order: order ?? null,
        position,
      }),
    )
    let left = reports.length
    do {
      const context = { requestId: randomUUID() }
      const rest = reports.slice(reports.length - left)
      const step = { context, ...till, reports: rest, inSteps: true }
      left = JSON.parse((await products.takeReports(step, { deadline })).json).left ?? 0
    } while (left > 0)
    reply = await read()
  }
  return { taken: request.reports.map(({ number }) => number), news: JSON.parse(reply.json) }
}

/**
 * Whether the till does not know yet that the marketplace was restored without its latest reports.
 * It must send those first: a count that came after later sales would undo them.
 */
function skipsForgotten(
  { epoch, position, reports: [first] }: TillRequest,
  update: TillUpdate,
): boolean {
  const isUnaware = epoch !== 0 && (epoch !== update.epoch || position > update.position)
  return isUnaware && first !== undefined && first.number > update.lastReport + 1
}
