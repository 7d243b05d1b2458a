/**
 * Handles the operation that tills call all the time. It needs no session, and so no customers
 * group.
 */
import { randomUUID } from 'node:crypto'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import {
  reportIdPattern,
  TILL_HEADER,
  type TillAnswer,
  type TillRequest,
  type TillUpdate,
} from '../../../common/stores.ts'
import { getWholeUpdate } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import type { Products } from '../../../roles/server/groups.ts'
import { bearerToken, tokenHash } from '../../../roles/server/sessions.ts'
import * as operations from '../../operations/tills.ts'
import type { SellerOptions } from '../options.ts'

export function addReports(api: Api, { groups }: SellerOptions): void {
  api.operation(operations.sendReports, async ({ request, params, body, deadline }) => {
    const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
    const tillId = tillIdIn(request.get(TILL_HEADER))
    return { body: await answerTill(groups.products, { ...till, tillId, ...body }, deadline) }
  })
}

function tillIdIn(header: string | undefined): string {
  if (header === undefined || reportIdPattern.test(header)) return header ?? ''
  const message = 'must be 8 to 32 digits and small letters'
  throw new AppError('INVALID_ARGUMENT', { fields: [{ path: TILL_HEADER, message }] })
}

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
