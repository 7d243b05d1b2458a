/** The operation that tills call all the time. It needs no session, and so no customers group. */
import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import type { Deadline } from '../../../common/deadline.ts'
import {
  storeLimits,
  type TillAnswer,
  type TillUpdate,
  type TillRequest,
} from '../../../common/stores.ts'
import { getWholeUpdate } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import * as field from '../../../roles/api/fields.ts'
import type { Products } from '../../../roles/server/groups.ts'
import { bearerToken, tokenHash } from '../../../roles/server/sessions.ts'
import type { SellerOptions } from '../options.ts'
import { tillAnswer, tillRequest } from '../../api/store-bodies.ts'

const description = `Send the key of the store as \`Authorization: Bearer …\`.

- Send the oldest reports that are not taken yet, and repeat them until they are. Each counts once.
- Keep them afterwards. If \`lastReport\` falls, the marketplace was restored: send those after it again.
- A \`void\` or a \`return\` names its \`receipt\`, and takes back no more than is left on it. During an upgrade it may get 400 or 503: send it again later.
- If an order has a \`cancelRequest\` and has not left, report \`give-up\` and have its units put back. What the buyer still wants is offered again. A \`hand-over\` declines the request.
- For a pickup, tell the buyer of the units in \`fromSeller\`, which this store does not hand over.
- Units that vanish from \`orders\` were cancelled, shipped by the seller or passed on. Tell the cashier.
- A request has at most ${storeLimits.lines} lines and 256 KiB.
- Call every few seconds, also without reports. Otherwise the store goes offline.`

export function addReports(api: Api, { groups }: SellerOptions): void {
  api.operation(
    {
      method: 'post',
      path: '/v1/stores/{id}/reports',
      id: 'sendReports',
      tag: 'Tills',
      summary: 'Report what has happened at a till, and get the news of its store',
      description,
      params: z.strictObject({ id: field.storeId }),
      body: tillRequest,
      replies: {
        200: { description: 'All reports are taken, or none after a restore', schema: tillAnswer },
      },
      problems: ['UNAUTHENTICATED'],
    },
    async ({ request, params, body, deadline }) => {
      const till = { storeId: params.id, keyHash: tokenHash(bearerToken(request)).toString('hex') }
      return { body: await answerTill(groups.products, { ...till, ...body }, deadline) }
    },
  )
}

export async function answerTill(
  products: Products,
  request: TillRequest & { readonly storeId: number; readonly keyHash: string },
  deadline: Deadline,
): Promise<TillAnswer> {
  const { storeId, keyHash, epoch, position } = request
  const read = () => getWholeUpdate(products, { storeId, keyHash, epoch, position }, deadline)
  // First, so that nobody without the key causes a write.
  let reply = await read()
  const before: TillUpdate | null = JSON.parse(reply.json)
  if (before !== null && skipsForgotten(request, before)) return { taken: [], news: before }
  if (request.reports.length > 0 || reply.needsTouch) {
    const reports = request.reports.map(({ lines, order, receipt, position = 0, ...report }) => ({
      ...report,
      lines: lines.map(({ price = 0, isCounted, ...line }) => ({
        ...line,
        price,
        ...(isCounted && { isCounted }),
      })),
      receipt: receipt ?? null,
      order: order ?? null,
      position,
    }))
    let left = reports.length
    do {
      const context = { requestId: randomUUID() }
      const rest = reports.slice(reports.length - left)
      const step = { context, storeId, keyHash, reports: rest, inSteps: true }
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
