/** The bodies of orders, addresses and shipping terms, which sellers and buyers have in common. */
import { z } from 'zod'
import { recipientLimits } from '../../common/orders/address.ts'
import {
  cancellationStates,
  cancellers,
  disputeBearers,
  disputeStates,
  orderStates,
  repaymentOutcomes,
  returnStages,
  returnStates,
} from '../../common/orders/orders.ts'
import { waitStages } from '../../common/orders/pickups.ts'
import { fromOne, fromZero, itemId, money, orNull, purchaseId, soldBy, time } from './bodies.ts'

const text = (example: string) => z.string().meta({ examples: [example] })
const number = fromOne.meta({ examples: [12] })
const storeId = fromOne.meta({ examples: [3] })

export const address = z
  .object({
    name: text('Ada Lovelace'),
    line1: text('12 Main Street'),
    line2: text('Flat 3').optional(),
    city: text('Boulder'),
    region: text('CO').optional(),
    postalCode: text('80302').optional(),
    country: text('US'),
  })
  .meta({ id: 'Address' })

export const contact = text('+1 303 555 0100').meta({
  description: 'A phone number or an email address, for the carrier.',
  maxLength: recipientLimits.contact,
})

export const pickupPlace = z
  .object({
    storeId,
    name: text('Main Street').meta({ description: 'Of the store. Without one, the address.' }),
    where: text('12 Main Street, 9 to 5'),
    cancelsByRequest: z.boolean().optional().meta({
      description: 'Once an order is ready here, its buyer can only ask the seller to cancel it.',
    }),
    takesPayment: z.boolean().optional().meta({
      description:
        'Buyers can pay the seller here. Where there are no cards, they can at any place.',
    }),
  })
  .meta({ id: 'PickupPlace' })

const rates = { first: money, further: money, freeFrom: money.optional() }
const ofPlainPlace = { description: 'Only for a place that is no store.' }

export const shippingTerms = z
  .object({
    zones: z.array(
      z.object({
        countries: z.array(text('US')).meta({ description: '`*` stands for all others.' }),
        ...rates,
      }),
    ),
    localZones: z
      .array(z.object({ country: text('US'), postcodes: z.array(text('803*')), ...rates }))
      .optional()
      .meta({ description: 'Only if there are any. Each wins over the zone of its country.' }),
    pickup: z.array(
      pickupPlace.extend({
        address: text('12 Main Street').optional().meta(ofPlainPlace),
        hours: text('Monday to Saturday, 7 to 12').optional().meta(ofPlainPlace),
      }),
    ),
  })
  .meta({ id: 'ShippingTerms' })

const units = z.array(z.object({ itemId, quantity: fromOne }))

const orderLine = z
  .object({
    itemId,
    name: text('Red shoe'),
    sku: text('SHOE-42').optional().meta({ description: 'Only its seller sees it.' }),
    price: money.meta({ description: 'Per unit, as paid.' }),
    quantity: fromOne.meta({ description: 'The sum of `open`, `shipped` and `cancelled`.' }),
    open: fromZero,
    shipped: fromZero,
    cancelled: fromZero,
    returned: fromZero.meta({ description: 'Shipped units that are refunded.' }),
    refundable: money.meta({ description: 'What no refund has yet of this line.' }),
    returnable: money.optional().meta({
      description: 'Only if earlier returns have left less than that for its shipped units.',
    }),
    exemption: text('perishable').optional().meta({ description: "The item's, at the sale." }),
  })
  .meta({ id: 'OrderLine' })

const atStore = { storeId: storeId.nullable(), storeName: text('Main Street').nullable() }

const orderPart = z
  .object({
    id: number.meta({ description: 'As in the list of store orders, and at the till.' }),
    state: z.enum(['waiting', 'offered', 'accepted']),
    ...atStore,
    lines: units,
  })
  .meta({ id: 'OrderPart' })

const tracking = z.object({
  carrier: text('USPS').nullable(),
  trackingNumber: text('9400 1000 0000 0000 0000 00').nullable(),
})

const shipment = z
  .object({
    lines: units,
    ...tracking.shape,
    former: z
      .array(tracking)
      .optional()
      .meta({ description: 'What the seller has corrected, oldest first.' }),
    ...atStore,
    shippedAt: time,
    isUncollected: z.literal(true).optional().meta({
      description: 'Perishable units that nobody has collected. They are not refunded.',
    }),
  })
  .meta({ id: 'Shipment', description: 'With a store: that store has handed it over.' })

const cancellation = z
  .object({
    state: z.enum(cancellationStates).meta({
      description:
        '`requested`: a till, a partner or the seller has yet to agree. `declined`: the units had ' +
        'left already, or, `by` the seller, the order is ready and stays.',
    }),
    by: z.enum(cancellers),
    isUncollected: z.literal(true).optional().meta({ description: 'Nobody came for the pickup.' }),
    reason: text('I have ordered the wrong size.').nullable(),
    lines: units.optional().meta({ description: 'Only while it is requested.' }),
  })
  .meta({ id: 'Cancellation' })

const orderReturn = z
  .object({
    number: fromOne,
    state: z.enum(returnStates).meta({ description: 'It is `requested` as long as it is open.' }),
    stage: z
      .enum(returnStages)
      .optional()
      .meta({
        description:
          'Only where it says more than `state`. `accepted`: the seller waits for the goods. ' +
          '`appealed`: the seller has declined it or paid only a part, and the operator is asked. ' +
          '`withdrawn`: by the buyer.',
      }),
    lines: units,
    answered: units
      .optional()
      .meta({ description: 'Those of them that another refund or return has.' }),
    reason: text('It is too small.'),
    answer: text('Thank you, it has arrived.').nullable(),
    instructions: text('Send it to 12 Main Street.').optional(),
    appeal: text('It was cracked when it came.').optional().meta({ description: "The buyer's." }),
    verdict: text('The photo shows the crack.').optional().meta({ description: "The operator's." }),
    byOperator: z.literal(true).optional().meta({ description: 'The operator has ended it.' }),
    amount: money.optional().meta({ description: 'The buyer has got this, and kept the units.' }),
    refundable: money.meta({ description: 'What it can still get, without shipping.' }),
    postage: money.optional().meta({
      description: 'Only if nothing of the order has come: the shipping that it has yet to get.',
    }),
    mayAppeal: z.boolean().meta({ description: 'Whether the buyer can appeal it now.' }),
    isWithdrawal: z.literal(true).optional().meta({
      description: 'It has no reason. The seller cannot decline it, unless its items are sealed.',
    }),
    requestedAt: time,
  })
  .meta({ id: 'Return' })

const withdrawal = z
  .object({
    endsAt: time.optional().meta({ description: 'The end of the period, once all has left.' }),
    made: z.array(z.object({ lines: units, at: time })).meta({ description: 'Oldest first.' }),
  })
  .meta({ description: "Only for a trader's sale, from which the buyer can withdraw." })

const remark = z
  .object({ by: z.enum(['seller', 'operator']), text: text('For the scratch.'), at: time })
  .meta({ id: 'Remark' })

const repayment = z
  .object({
    outcome: z.enum(repaymentOutcomes).meta({
      description:
        '`failed`: the payment service has declined a refund. `bounced`: it has accepted one, ' +
        'which has then come back. `repeated`: that was sent again. `recorded`: the operator has ' +
        'paid in another way.',
    }),
    amount: money,
    reason: text('The payment service has no record of the payment.')
      .optional()
      .meta({ description: 'Only if it has `failed` or `bounced`.' }),
    reference: text('Bank transfer 2027-0142')
      .optional()
      .meta({ description: 'Only if it is `recorded`.' }),
    at: time,
  })
  .meta({ id: 'Repayment' })

const dispute = z
  .object({
    state: z.enum(disputeStates).meta({
      description: 'While it is `open` or `lost`, the money of the order is not paid out.',
    }),
    amount: money.optional().meta({ description: 'What the bank has taken back of this order.' }),
    unsettled: money.optional().meta({ description: 'So much of that has paid for no refund.' }),
    borneBy: z.enum(disputeBearers).optional().meta({ description: 'Once it is `settled`.' }),
    isRefund: z
      .literal(true)
      .optional()
      .meta({
        description:
          "The operator has refunded this in Stripe's Dashboard. It begins as `lost`, and is `won` " +
          'if that refund fails.',
      }),
    isGuess: z
      .literal(true)
      .optional()
      .meta({
        description:
          'That refund may be for another order of the purchase. While it is `lost`, what its ' +
          '`amount` does not cover is owed, and not sent to Stripe.',
      }),
  })
  .meta({ id: 'Dispute', description: 'The buyer has disputed the payment at their bank.' })

const isUntracked = z
  .literal(true)
  .optional()
  .meta({
    description:
      'The partner in `soldBy` has recorded the sale without an order. So it ' +
      'has no address, tells nothing of shipments, and takes no cancellations or returns.',
  })

export const order = z
  .object({
    id: number,
    purchaseId,
    sellerId: fromZero.meta({ description: '0: the marketplace, or the partner in `soldBy`.' }),
    sellerName: text('Sole Traders').optional().meta({ description: 'Only for the buyer.' }),
    soldBy,
    isUntracked,
    boughtAt: text('sud').optional().meta({
      description: 'Only for the buyer of a partner: the name of that marketplace.',
    }),
    state: z.enum(orderStates).meta({
      description: 'It is `open` while a unit is neither shipped nor cancelled.',
    }),
    lines: z.array(orderLine),
    postage: money,
    total: money.meta({ description: 'What was paid for the lines and the shipping.' }),
    refunded: money.meta({ description: 'What the buyer has got back so far.' }),
    refundable: z.object({ total: money, postage: money }).meta({
      description: 'What no refund has yet, and the shipping in that.',
    }),
    owed: money.optional().meta({ description: 'Only if refunds have failed: their total.' }),
    refunding: money
      .optional()
      .meta({ description: 'Only if refunds are under way: their total.' }),
    bounced: money.optional().meta({
      description:
        'Only if refunds have come back from the card: what the operator has yet to pay.',
    }),
    repayments: z.array(repayment).optional().meta({
      description: 'What has become of refunds that have gone wrong. The latest 10, oldest first.',
    }),
    postageRate: z.object({ first: money, further: money }).optional().meta({
      description: 'Only if the shipping cost falls when some of the units are cancelled.',
    }),
    remarks: z.array(remark).optional().meta({ description: 'What was said with refunds.' }),
    disputes: z.array(dispute).optional(),
    note: text('Please ring twice.').optional().meta({
      description: "The buyer's, until it is erased with the address.",
    }),
    buyerEmail: text('ada@example.com').optional().meta({
      description: 'The `email` of the purchase, until it is erased. Nobody has confirmed it.',
    }),
    collector: text('Ada Lovelace').optional().meta({
      description: 'Only for `pickup`: who collects it, if the purchase says so.',
    }),
    atPickup: z
      .object({ paidAt: time.nullable().meta({ description: 'Null until the first hand-over.' }) })
      .optional()
      .meta({
        description:
          'Only if the buyer pays the seller. `total` is then what is to be paid, or was: it ' +
          'lacks what was cancelled before. `owed` is what the seller has yet to hand back.',
      }),
    readyAt: time.optional().meta({ description: 'The seller has brought it to the `pickup`.' }),
    pickupWait: z
      .object({ stage: z.enum(waitStages), until: time })
      .optional()
      .meta({
        description:
          'Only while all of it is ready. It is kept at least `until` then. Within the next hour it ' +
          'becomes `overdue`, and the seller may end it.',
      }),
    delivery: z.enum(['shipping', 'pickup', 'none']).meta({
      description: '`none`: the buyer has given no address, so the seller may want to cancel it.',
    }),
    address: orNull(address).meta({
      description: 'Only for `shipping`, and until the address is erased.',
    }),
    contact: contact.optional(),
    shippingMethod: text('Express').optional().meta({ description: 'A wish of the buyer.' }),
    pickup: orNull(pickupPlace),
    pickupCode: text('K7QF').optional().meta({
      description: 'Only for `pickup`. The buyer says it when collecting. It is no secret.',
    }),
    parts: z.array(orderPart).meta({
      description: 'Open units that a store delivers. The seller ships all other open units.',
    }),
    shipments: z.array(shipment),
    cancellation: orNull(cancellation).meta({ description: 'The latest one.' }),
    returns: z.array(orderReturn),
    withdrawal: withdrawal.optional(),
    isRestored: z.literal(true).optional().meta({
      description:
        'It is from a backup, and may have been shipped since. Only the seller can tell.',
    }),
    isTest: z.literal(true).optional().meta({ description: 'It was paid with test money.' }),
    placedAt: time,
  })
  .meta({ id: 'Order' })

export type AddressBody = z.infer<typeof address>
export type PickupPlaceBody = z.infer<typeof pickupPlace>
export type ShippingTermsBody = z.infer<typeof shippingTerms>
export type OrderBody = z.infer<typeof order>
export type OrderUnits = readonly { readonly itemId: string; readonly quantity: number }[]
