/** What has become of one order of several that a seller ships at once. */
import { z } from 'zod'
import { fromOne } from '../../roles/api/bodies.ts'

const text = (example: string) => z.string().meta({ examples: [example] })

export const shipmentResult = z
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

export type ShipmentResult = z.infer<typeof shipmentResult>
