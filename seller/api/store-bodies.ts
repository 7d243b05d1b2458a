/** The bodies about stores, for the OpenAPI document. Their types are in common/stores.ts. */
import { z } from 'zod'
import { AMOUNT_MAX } from '../../common/money.ts'
import {
  type ReceiptBody,
  reportIdPattern,
  reportKinds,
  type StockBody,
  type StoreBody,
  type StoreOrderBody,
  storeLimits,
  storeOrderStates,
  takesBack,
  type TillAddress,
  type TillAnswer,
  type TillNote,
  type TillRequest,
} from '../../common/stores.ts'
import { fromZero, item, itemId, money, purchaseId, time } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { address, order } from '../../roles/api/orders.ts'

const count = (description: string) => fromZero.meta({ description, examples: [3] })
const flag = (description: string) => z.boolean().meta({ description })
const storeId = count('The number of the store.')
const storeName = z.string().meta({ examples: ['Main Street'] })
const named = { itemId, name: item.shape.name }
const ifTrue = (description: string) => z.literal(true).meta({ description }).optional()
const isRestored = ifTrue(
  'It is from a backup, and may be delivered already. No time limit ends it.',
)
const partId = count('The number of this part of an order.')
const orderId = count(
  'The number of the order, as seller and buyer know it. Sales at the portals have none.',
).optional()
const offer = count('An answer must name it.')
const orderLine = z.object({ ...named, quantity: count('Units.') })

const seconds = (limits: { min: number; usual: number; max: number }, description: string) =>
  field.integer(limits.min, limits.max).meta({ description, examples: [limits.usual] })

export const storeSettings = z.strictObject({
  name: field.name.meta({ examples: ['Main Street'] }),
  answerWithinSeconds: seconds(
    storeLimits.answerWithinSeconds,
    'After this time, an offer goes to the next store.',
  ).optional(),
  waitSeconds: seconds(
    storeLimits.waitSeconds,
    'How long an order waits for this store while it is offline, if nobody else has the units.',
  ).optional(),
})

export type StoreSettings = z.input<typeof storeSettings>

export const storeKey = z
  .object({
    id: storeId,
    key: z.string().meta({ description: 'For the till. No other response contains it.' }),
  })
  .meta({ id: 'StoreKey' })

export type StoreKeyBody = z.infer<typeof storeKey>

export const store = z
  .object({
    id: storeId,
    name: storeName,
    answerWithinSeconds: count('After this time, an offer goes to the next store.'),
    waitSeconds: count('How long an order waits for it while it is offline.'),
    isOnline: flag('Its till was heard from within 30 s. Only then does it get orders.'),
    heardAt: time.nullable(),
    lastReport: count('The highest number of a report of its till.'),
    openOrders: count('Those that it is offered or has accepted.'),
    mustCount: flag('Sales may have been lost, so the store is asked to count its stock.'),
  })
  .meta({ id: 'Store' }) satisfies z.ZodType<StoreBody>

const shelfUnits = {
  own: count('The till sells these without asking anybody.'),
  online: count('The marketplace sells these.'),
  promised: count('Sold online, and set aside for an order.'),
  recall: count('The part of `own` that the till has yet to give back.'),
}

export const stock = z
  .object({
    ...named,
    forSale: count('What buyers can get, from the warehouse and from all stores.'),
    held: count('Reserved for purchases that are under way.'),
    warehouse: count('Units that lie in no store. You deliver them yourself.'),
    short: count('Promised to buyers, but sold at a counter or missing.'),
    shelves: z.array(
      z.object({
        storeId,
        ...shelfUnits,
        sold: count('At the counter, less voids and returns.'),
        corrected: z.int().meta({ description: 'Found, less missing, so far.', examples: [0] }),
      }),
    ),
  })
  .meta({ id: 'Stock' }) satisfies z.ZodType<StockBody>

export const storeOrder = z
  .object({
    id: partId,
    orderId,
    purchaseId,
    state: z.enum(storeOrderStates).meta({
      description:
        '`waiting`: for a store that is offline, or as `reason` says. `warehouse`: you deliver it yourself. ' +
        '`refunding`, then `cancelled`: nobody can deliver it, or you have cancelled it.',
      examples: ['offered'],
    }),
    storeId: storeId.nullable(),
    lines: z.array(orderLine),
    passedBy: z.array(storeId).meta({ description: 'They have refused it, or not answered.' }),
    reason: z.string().nullable().meta({ description: 'Why it is cancelled, or held up.' }),
    placedAt: time,
    isRestored,
  })
  .meta({ id: 'StoreOrder' }) satisfies z.ZodType<StoreOrderBody>

const reportId = z
  .string({ error: 'must be a string' })
  .regex(reportIdPattern, { error: 'must be 8 to 32 digits and small letters' })
  .meta({ description: 'Random.', examples: ['5f2b9c0de1a47386'] })

export const receipt = z
  .object({
    number: count('The number of its report.'),
    id: reportId,
    soldAt: time.meta({ description: 'By the clock of the till.' }),
    lines: z.array(
      orderLine.extend({
        price: money,
        isUnbooked: ifTrue('No stock counts it: it is only money, or a restore has lost its item.'),
        returned: count('The part of `quantity` that was returned or voided.').optional(),
      }),
    ),
    isVoid: ifTrue('The till has taken it back as a mistake.'),
  })
  .meta({ id: 'Receipt' }) satisfies z.ZodType<ReceiptBody>

const number = (min: number) => field.integer(min, Number.MAX_SAFE_INTEGER).meta({ examples: [1] })

const report = z
  .strictObject({
    number: number(1),
    id: reportId,
    atMs: field.integer(0, Number.MAX_SAFE_INTEGER).meta({ examples: [1_772_366_400_000] }),
    kind: z.enum(reportKinds).meta({ examples: ['sale'] }),
    lines: z
      .array(
        z.strictObject({
          itemId: field.itemId,
          quantity: field.unitsForSale,
          price: field
            .integer(1, AMOUNT_MAX)
            .meta({ description: 'In a sale: for one unit.', examples: [1999] })
            .optional(),
          isCounted: flag('In a void: a count after the sale has these units already.').optional(),
        }),
      )
      .max(storeLimits.linesEach),
    position: number(0).meta({ description: 'In a count: that of the last news.' }).optional(),
    order: z.strictObject({ id: number(1), offer: number(1) }).optional(),
    paid: field
      .integer(0, AMOUNT_MAX)
      .meta({ description: 'In a hand-over: what the buyer has paid at it.', examples: [1999] })
      .optional(),
    receipt: z
      .strictObject({ number: number(1), id: reportId })
      .meta({ description: 'In a void or a return: the report of the sale.' })
      .optional(),
  })
  .refine((one) => !takesBack(one) || one.receipt !== undefined, {
    error: 'must name the sale that is taken back',
    path: ['receipt'],
  })
  .refine((one) => one.kind !== 'hand-over' || !one.paid || (one.order && one.lines[0]), {
    error: 'needs the order and its lines',
    path: ['paid'],
  })

export const tillRequest = z.strictObject({
  epoch: number(0).meta({ description: 'That of the last news, or 0.' }),
  position: number(0).meta({ description: 'That of the last news, or 0.' }),
  reports: z
    .array(report, { error: 'must be a list' })
    .max(storeLimits.reports, { error: `must be at most ${storeLimits.reports}` }),
}) satisfies z.ZodType<TillRequest>

const code = (example: string) =>
  z
    .string()
    .meta({ examples: [example] })
    .nullable()
    .optional()

const countRound = z
  .int()
  .meta({ description: 'A shelf must be counted if its round is below that of the store.' })

export const tillAnswer = z.object({
  taken: z.array(count('The number of a report that need not be sent again.')),
  news: z
    .object({
      name: storeName,
      openedAt: time,
      epoch: count('Changes when the marketplace is restored.'),
      position: count('Counts the changes of the store.'),
      lastReport: count('The highest number that was taken so far.'),
      countRound,
      isWhole: flag('False: it has only the shelves that have changed.'),
      shelves: z.array(
        z.object({
          ...named,
          ...shelfUnits,
          price: money,
          isRemoved: z.boolean(),
          sku: code('LAMP-1'),
          barcode: code('4006381333931'),
          countRound,
        }),
      ),
      orders: z.array(
        z.object({
          id: partId,
          orderId,
          offer,
          state: z.enum(['offered', 'accepted']),
          purchaseId,
          lines: z.array(
            orderLine.extend({
              writtenOff: count('So many of them leave the stock after `give-up`.').optional(),
            }),
          ),
          answerBy: time.nullable(),
          isRestored,
          delivery: order.shape.delivery
            .meta({ description: 'For `pickup`, the buyer names `orderId`. Missing: `none`.' })
            .optional(),
          cancelRequest: z
            .enum(['all', 'some'])
            .meta({ description: 'Somebody wants to cancel its units. `give-up` agrees.' })
            .optional(),
          cancelledBy: z
            .enum(['seller', 'marketplace'])
            .meta({ description: 'Who that is, if not the buyer.' })
            .optional(),
          fromSeller: z
            .array(orderLine)
            .meta({ description: 'Of a pickup: what its buyer still gets from the seller.' })
            .optional(),
          toPay: money
            .meta({ description: 'Take this at the hand-over. It is for the whole order.' })
            .optional(),
          isTest: z
            .literal(true)
            .meta({ description: 'A test order: take no money, and let no goods leave.' })
            .optional(),
        }),
      ),
    })
    .nullable()
    .meta({ description: 'The store after these reports. Null if nothing has changed.' }),
}) satisfies z.ZodType<TillAnswer>

export const tillNote = z
  .object({ id: partId, offer })
  .extend(order.pick({ collector: true, note: true }).shape)
  .meta({ id: 'TillNote' }) satisfies z.ZodType<TillNote>

export const tillAddress = z
  .object({ id: partId, offer, address })
  .extend(order.pick({ contact: true, shippingMethod: true }).shape)
  .meta({ id: 'TillAddress' }) satisfies z.ZodType<TillAddress>
