/** Handles the operations that ship many orders at once. */
import { orderLimits } from '../../../common/orders/orders.ts'
import type { Api } from '../../../platform/http/api.ts'
import { alreadySent } from '../../../platform/http/operation.ts'
import { pathWithQuery } from '../../../roles/api/request.ts'
import { FileSender } from '../../../roles/server/accounts/file-sender.ts'
import { sessionOf } from '../../../roles/server/writes.ts'
import * as operations from '../../operations/shipments.ts'
import { ordersFileName } from '../../api/shipments.ts'
import type { SellerOptions } from '../options.ts'
import { doubtsAbout, pastedProblem } from './cells.ts'
import { refused } from './plan.ts'
import { readShipmentFile } from './read-file.ts'
import { shipAll } from './ship.ts'
import { ordersFile } from './write-file.ts'

export function addShipments(api: Api, { groups, sessions }: SellerOptions): void {
  api.operation(operations.shipOrders, async ({ request, query, body, deadline }) => {
    const { account } = await sessionOf({ request, deadline }, sessions)
    const job = { groups, sellerId: account.id, deadline, isDryRun: query.dryRun === 'true' }
    const rows = body.shipments.map((wanted) => {
      const problem = pastedProblem(wanted.trackingNumber)
      const warnings = doubtsAbout({ text: wanted.trackingNumber, isNumber: false })
      return { ...wanted, warnings, ...(problem && { verdict: refused(problem) }) }
    })
    return { body: { results: await shipAll(rows, rows, job) } }
  })

  const sender = new FileSender(sessions, 'The file of your orders')
  api.operation(operations.downloadShipments, async (call) => {
    const isPlain = call.query.plain === 'true'
    await sender.send(call, ({ account, withDeadline }) => ({
      name: ordersFileName(isPlain),
      text: ordersFile({ sellerId: account.id, isPlain }, groups, withDeadline),
    }))
    return alreadySent
  })

  api.operation(operations.uploadShipments, async ({ request, query, body, deadline }) => {
    const { account } = await sessionOf({ request, deadline }, sessions)
    const job = { groups, sellerId: account.id, deadline, isDryRun: query.dryRun === 'true' }
    const { rows, ignoredColumns } = await readShipmentFile(Buffer.from(body.base64, 'base64'))
    const end = query.skip + orderLimits.atOnce
    const results = await shipAll(rows.slice(query.skip, end), rows, job)
    const next = end < rows.length ? pathWithQuery(request.path, { ...query, skip: end }) : null
    return { body: { results, ...(ignoredColumns.length > 0 && { ignoredColumns }), next } }
  })
}
