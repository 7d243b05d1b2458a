/** The REST operations that ship many orders at once: from a list, or from a file. */
import { z } from 'zod'
import { orderLimits, shipmentFileLimits } from '../../common/orders/orders.ts'
import { alreadySent } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import { orderUnits } from '../../roles/api/order-fields.ts'
import { pathWithQuery } from '../../roles/api/request.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { FileSender } from '../../roles/server/accounts/file-sender.ts'
import { sessionOf } from '../../roles/server/writes.ts'
import { ordersFileName } from '../api/orders-file.ts'
import { shipmentResult } from '../api/shipment-result.ts'
import { tracking } from '../api/shipping-fields.ts'
import type { SellerServer } from '../server/options.ts'
import { doubtsAbout, pastedProblem } from '../server/shipments/cells.ts'
import { refused } from '../server/shipments/plan.ts'
import { readShipmentFile } from '../server/shipments/read-file.ts'
import { shipAll } from '../server/shipments/ship.ts'
import { ordersFile } from '../server/shipments/write-file.ts'

const define = operationsOf<SellerServer>('Orders')

const text = (example: string) => z.string().meta({ examples: [example] })

const results = z.array(shipmentResult)

const dryRun = z
  .enum(['true', 'false'], { error: 'must be true or false' })
  .optional()
  .meta({ description: 'True: changes nothing, and only says what would happen.' })

const shipment = z.strictObject({
  orderId: field.integer(1, Number.MAX_SAFE_INTEGER).meta({ examples: [12] }),
  number: field
    .integer(1, Number.MAX_SAFE_INTEGER)
    .optional()
    .meta({ description: 'One more than the shipments that the order had. Without it: 1.' }),
  lines: orderUnits.meta({ description: 'Without it: all that is left for you to pack.' }),
  ...tracking,
})

export const shipOrders = define({
  route: 'POST /v1/shipments',
  summary: 'Ship several orders',
  description:
    'Each is shipped or refused on its own. A repeat needs no key: an order is shipped only if you ' +
    'have not made its shipment `number` yet. Pickups and the units of stores are left alone.',
  session: true,
  query: z.strictObject({ dryRun }),
  body: z.strictObject({
    shipments: z
      .array(shipment, { error: 'must be a list' })
      .min(1, { error: 'must not be empty' })
      .max(orderLimits.atOnce, { error: `must have at most ${orderLimits.atOnce} entries` })
      .refine((all) => new Set(all.map(({ orderId }) => orderId)).size === all.length, {
        error: 'must name each order once',
      }),
  }),
  replies: { 200: { description: 'A result for each', schema: z.object({ results }) } },
  async run({ request, query, body, deadline }, { groups, sessions }) {
    const { account } = await sessionOf({ request, deadline }, sessions)
    const job = { groups, sellerId: account.id, deadline, isDryRun: query.dryRun === 'true' }
    const rows = body.shipments.map((wanted) => {
      const problem = pastedProblem(wanted.trackingNumber)
      const warnings = doubtsAbout({ text: wanted.trackingNumber, isNumber: false })
      return { ...wanted, warnings, ...(problem && { verdict: refused(problem) }) }
    })
    return { body: { results: await shipAll(rows, rows, job) } }
  },
})

export const downloadShipments = define.perServer(({ groups, sessions }) => {
  const sender = new FileSender(sessions, 'The file of your orders')
  return define({
    route: 'GET /v1/shipments/file',
    summary: 'Download the orders that you have to ship as CSV, with their addresses',
    description:
      'Oldest first, without pickups. If reading fails midway, the connection is closed.',
    session: true,
    query: z.strictObject({
      plain: z
        .enum(['true', 'false'], { error: 'must be true or false' })
        .optional()
        .meta({
          description:
            'For a label program: postcodes and phone numbers have no apostrophe, and the file has no ' +
            'byte order mark. A spreadsheet would drop their zeros. Formulas still get an apostrophe.',
        }),
    }),
    replies: {
      200: {
        description:
          'A CSV file in UTF-8. Unless `plain`, an apostrophe keeps a cell from becoming a number',
        otherType: 'text/csv',
        headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
      },
    },
    async run(call) {
      const isPlain = call.query.plain === 'true'
      await sender.send(call, ({ account, withDeadline }) => ({
        name: ordersFileName(isPlain),
        text: ordersFile({ sellerId: account.id, isPlain }, groups, withDeadline),
      }))
      return alreadySent
    },
  })
})

export const uploadShipments = define({
  route: 'POST /v1/shipments/file',
  summary: 'Ship the orders for which a file has tracking numbers',
  description:
    'The file is CSV or .xlsx, with the columns `Order` and `Tracking number`, and perhaps ' +
    '`Carrier`, `Parcel` and `Units`. You can also send the file itself, as `text/csv` or ' +
    `\`application/octet-stream\`. It may have ${shipmentFileLimits.bytes / 1_000} kB and ` +
    `${shipmentFileLimits.rows} rows. A request handles ${orderLimits.atOnce} of them. A repeat ` +
    'ships nothing twice, and another number for a parcel that is shipped corrects it. But a ' +
    'number that a spreadsheet has spoilt never replaces the whole one.',
  session: true,
  query: z.strictObject({
    dryRun,
    skip: field
      .integerText(0, shipmentFileLimits.rows)
      .default(0)
      .meta({ description: 'Leaves out the first so many rows. Part of `next`.' }),
  }),
  body: z.strictObject({
    base64: z
      .base64({ error: 'must be a file in base64' })
      .meta({ examples: [btoa('Order,Carrier,Tracking number\n12,UPS,1Z999AA10123456784\n')] }),
  }),
  replies: {
    200: {
      description: 'A result for each row that it has handled',
      schema: z.object({
        results,
        ignoredColumns: z
          .array(text('Label status'))
          .optional()
          .meta({ description: 'The columns of the file that were not read, if there are any.' }),
        next: text('/v1/shipments/file?skip=100')
          .nullable()
          .meta({ description: 'Send the same file there for the next rows. Null: that was all.' }),
      }),
    },
  },
  async run({ request, query, body, deadline }, { groups, sessions }) {
    const { account } = await sessionOf({ request, deadline }, sessions)
    const job = { groups, sellerId: account.id, deadline, isDryRun: query.dryRun === 'true' }
    const { rows, ignoredColumns } = await readShipmentFile(Buffer.from(body.base64, 'base64'))
    const end = query.skip + orderLimits.atOnce
    const results = await shipAll(rows.slice(query.skip, end), rows, job)
    const next = end < rows.length ? pathWithQuery(request.path, { ...query, skip: end }) : null
    return { body: { results, ...(ignoredColumns.length > 0 && { ignoredColumns }), next } }
  },
})
