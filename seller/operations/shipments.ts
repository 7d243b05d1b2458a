/** The REST operations that ship many orders at once: from a list, or from a file. */
import { z } from 'zod'
import { orderLimits, shipmentFileLimits } from '../../common/orders/orders.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import { fromOne } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { orderUnits } from '../../roles/api/order-fields.ts'
import { tracking } from './orders.ts'

const ofOrders = { tag: 'Orders', session: true } as const
const text = (example: string) => z.string().meta({ examples: [example] })

const result = z
  .object({
    line: fromOne.optional().meta({ description: 'Only for a file: where its row is.' }),
    orderId: fromOne.nullable().meta({ description: 'Null: the row has no valid number.' }),
    recipient: text('Ada Lovelace').optional(),
    carrier: text('USPS').nullable(),
    trackingNumber: text('9400 1000 0000 0000 0000 00').nullable(),
    outcome: z.enum(['shipped', 'corrected', 'unchanged', 'skipped', 'refused']).meta({
      description:
        '`unchanged`: the order has this shipment already. `skipped`: the row of a file has no ' +
        'tracking number, or repeats another row.',
    }),
    detail: text('It was cancelled. Do not ship it.').optional(),
    warnings: z.array(text('Order 11 has the same tracking number, but another recipient.')),
  })
  .meta({ id: 'ShipmentResult' })

export type ShipmentResult = z.infer<typeof result>

const results = z.array(result)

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

export const shipOrders = defineOperation({
  ...ofOrders,
  method: 'post',
  path: '/v1/shipments',
  id: 'shipOrders',
  summary: 'Ship several orders',
  description:
    'Each is shipped or refused on its own. A repeat needs no key: an order is shipped only if you ' +
    'have not made its shipment `number` yet. Pickups and the units of stores are left alone.',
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
})

export const downloadShipments = defineOperation({
  ...ofOrders,
  method: 'get',
  path: '/v1/shipments/file',
  id: 'downloadShipments',
  summary: 'Download the orders that you have to ship as CSV, with their addresses',
  description: 'Oldest first, without pickups. If reading fails midway, the connection is closed.',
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
})

export const uploadShipments = defineOperation({
  ...ofOrders,
  method: 'post',
  path: '/v1/shipments/file',
  id: 'uploadShipments',
  summary: 'Ship the orders for which a file has tracking numbers',
  description:
    'The file is CSV or .xlsx, with the columns `Order` and `Tracking number`, and perhaps ' +
    '`Carrier`, `Parcel` and `Units`. You can also send the file itself, as `text/csv` or ' +
    `\`application/octet-stream\`. It may have ${shipmentFileLimits.bytes / 1_000} kB and ` +
    `${shipmentFileLimits.rows} rows. A request handles ${orderLimits.atOnce} of them. A repeat ` +
    'ships nothing twice, and another number for a parcel that is shipped corrects it. But a ' +
    'number that a spreadsheet has spoilt never replaces the whole one.',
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
})
