/** The office's response bodies about accounts, items, purchases and orders. */
import { z } from 'zod'
import { tiers } from '../../common/fair-queue.ts'
import { standings } from '../../common/office/standing.ts'
import { type PurchaseState, purchaseTransitions } from '../../common/purchase-states.ts'
import * as shared from '../../roles/api/bodies.ts'
import { fromOne, fromZero, itemId, money, orNull, time } from '../../roles/api/bodies.ts'
import * as orders from '../../roles/api/orders.ts'
import { wholeShop } from '../../roles/api/shops.ts'

export const accountName = z
  .object({
    role: z.enum(['seller', 'buyer']),
    id: fromOne,
    username: z.string().meta({ description: '`deleted-7` once account 7 is erased.' }),
    name: z.string().meta({ description: 'Of a buyer who has given none, her email address.' }),
  })
  .meta({ id: 'AccountName' })

const seller = orNull(accountName).meta({
  description: 'Null: the marketplace itself, or the partner in `soldBy`.',
})

export const missing = z.array(z.string()).meta({
  description: 'What this answer lacks because a group has not answered, as sentences.',
})

export const action = z
  .object({
    serial: fromOne,
    at: time,
    operator: z.string().nullable().meta({ description: 'Null: the command line.' }),
    action: z.string().meta({ examples: ['hide item'] }),
    subject: z.string().meta({
      description: 'Such as `item 3-1042`, `purchase pJ8s0mYV0mLr1nqXv6bTzQg` or `seller 7`.',
    }),
    note: z.string(),
    account: orNull(accountName).meta({ description: 'Whom it concerns.' }),
    isDone: z.boolean().meta({
      description: 'False: it was begun, and may or may not have taken effect.',
    }),
  })
  .meta({ id: 'Action' })

export const account = accountName
  .extend({
    createdAt: time,
    standing: z.enum(standings),
    reason: z.string().meta({ description: 'Of the standing. It may be empty.' }),
    isUntold: z.boolean().meta({
      description: "The seller's items do not follow the standing yet. An office will see to it.",
    }),
    deletion: z.enum(['waiting', 'erasing', 'done']).nullable(),
    email: z.string().nullable().meta({ description: 'Confirmed.' }),
    pendingEmail: z.string().nullable(),
    formerEmails: z
      .array(z.string())
      .meta({ description: 'Replaced or removed lately, oldest first.' }),
    tier: z.enum(tiers).nullable().meta({ description: 'Null for a seller.' }),
    looksLike: z
      .object({
        marketplace: z.string().nullable(),
        shop: z.object({ sellerId: fromOne, name: z.string() }).nullable(),
      })
      .optional()
      .meta({
        description:
          'When you read or search for a seller who waits for approval: the names that this one ' +
          'could be taken for.',
      }),
  })
  .meta({ id: 'ManagedAccount' })

const namedShop = z
  .object({
    account,
    namedAt: time.meta({ description: 'Since when it has its present name.' }),
    isRenamed: z.boolean().meta({ description: 'False: it has signed up with that name.' }),
    mixedScripts: z.array(z.string()).meta({
      description: 'Empty unless the name mixes scripts whose letters look alike.',
      examples: [['Latin', 'Cyrillic']],
    }),
  })
  .meta({ id: 'NamedShop' })

export const lookAlike = z
  .object({
    shop: namedShop,
    marketplace: z.string().nullable().meta({
      description: "The marketplace's name, if that of the shop looks like it.",
    }),
    other: orNull(namedShop).meta({
      description: 'Of the shops with such a name, the one that has had its present name longest.',
    }),
    isOtherFirst: z.boolean().meta({
      description: 'False: it is not known which of the two shops had such a name first.',
    }),
  })
  .meta({ id: 'LookAlike' })

export const item = z
  .object({
    ...shared.item.shape,
    seller,
    isRemoved: z.literal(true).optional().meta({ description: 'Its seller has removed it.' }),
  })
  .meta({ id: 'ManagedItem' })

export const report = z
  .object({
    itemId,
    item: orNull(item).meta({ description: 'Null: it is gone, or its group has not answered.' }),
    buyer: orNull(accountName),
    guest: z.object({ name: z.string(), email: z.string() }).optional().meta({
      description: 'Instead of `buyer`: what somebody without an account has typed, if anything.',
    }),
    reason: z.string(),
    reportedAt: time,
  })
  .meta({ id: 'ItemReport' })

const purchaseState = z.enum(Object.keys(purchaseTransitions) as PurchaseState[])

const purchaseLine = z.object({
  itemId,
  name: z.string().nullable().meta({ description: 'Null until its units are reserved.' }),
  seller,
  soldBy: shared.soldBy,
  price: money.meta({ description: 'Per unit.' }),
  quantity: fromOne,
  refunded: fromZero.meta({ description: 'Units in refunds that have not failed.' }),
})

const postage = z.object({
  sender: z.string().meta({ description: 'Names it in a refund.', examples: ['7', 'nord/3'] }),
  seller,
  soldBy: shared.soldBy,
  amount: money,
  isRefunded: z.boolean(),
  refunded: money.optional().meta({ description: 'Only if a part of it is refunded.' }),
})

const screening = z.object({
  rule: z.string(),
  why: z.string().meta({ description: 'What the rule has found, in sentences.' }),
  verdict: z.enum(['allow', 'decline', 'review']),
  lackedFacts: z.boolean().meta({ description: 'It has fired because its facts were unknown.' }),
  limit: z
    .object({ at: time, approves: z.boolean() })
    .nullable()
    .meta({ description: 'Only under review: what happens if nobody decides.' }),
  decidedBy: z.string().nullable().meta({ description: '`operator` or `time limit`.' }),
  note: z.string(),
})

const offSale = z.object({
  itemId,
  by: z
    .enum(['item', 'seller'])
    .meta({ description: 'It is about this item, or all of its seller.' }),
  text: z.string().meta({ examples: ['Trail Shoe is hidden: Counterfeit'] }),
})

const hold = z.object({
  address: orNull(orders.address).meta({ description: 'Null: nothing is to be shipped.' }),
  pickup: z.array(orders.pickupPlace).meta({ description: 'Where the buyer wants to collect.' }),
  offSale: z.array(offSale).meta({ description: 'Its items that nobody can buy any more.' }),
  missing,
})

export const purchase = z
  .object({
    id: shared.purchaseId,
    state: purchaseState,
    buyer: orNull(accountName),
    lines: z.array(purchaseLine),
    postage: z.array(postage),
    total: money,
    refundable: money.meta({ description: 'What is left to refund. 0 unless it is completed.' }),
    cardLast4: z.string().meta({ description: "Empty until it is paid on the provider's page." }),
    paysAtPickup: z.literal(true).optional().meta({ description: 'The buyer pays the sellers.' }),
    payBy: time.nullable().meta({ description: 'Only while it is unpaid: its time limit.' }),
    failure: z.object({ code: z.string(), message: z.string() }).nullable(),
    screening: screening.nullable().meta({ description: 'Null: no rule has fired.' }),
    hold: hold.optional().meta({ description: 'Only under review: what to know before deciding.' }),
    refunds: z.array(shared.refund).meta({ description: 'The latest 20, oldest first.' }),
    reversals: shared.reversals,
    steps: z.array(z.object({ state: purchaseState, at: time })),
    createdAt: time,
  })
  .meta({ id: 'ManagedPurchase' })

export const order = z
  .object({
    ...orders.order.shape,
    seller,
    buyer: orNull(accountName).meta({ description: 'Null: a buyer of the partner in `boughtAt`.' }),
  })
  .meta({ id: 'ManagedOrder' })

export const accountDetail = z.object({
  account,
  shop: wholeShop.optional().meta({ description: 'What a seller has published.' }),
  purchases: shared.page(purchase).meta({ description: 'The latest ones of a buyer.' }),
  items: shared.page(item).meta({ description: 'The latest ones of a seller.' }),
  orders: shared.page(order),
  actions: shared.page(action).meta({ description: 'What operators have done about it.' }),
  missing,
})

export const itemDetail = z.object({
  item,
  seller: orNull(account),
  variants: z.array(item).meta({ description: 'All items of its listing, if it has several.' }),
  reports: shared.page(report),
})

export const purchaseDetail = z.object({
  purchase,
  orders: z.array(order),
  facts: z
    .array(z.object({ name: z.string(), value: z.string() }))
    .meta({ description: 'What screening rules can ask about it. Values are JSON.' }),
  missing,
})

export const found = z.object({
  accounts: z.array(
    account.extend({
      foundBy: z.string().optional().meta({
        description: 'The name or email address that has matched, if the account shows another.',
      }),
    }),
  ),
  items: z.array(item),
  purchases: z.array(purchase),
  orders: z.array(order),
  hasMore: z.literal(true).optional().meta({ description: 'More accounts or orders match.' }),
  missing,
})

export const itemsChanged = z.object({
  items: z.array(item),
  reportsClosed: fromZero,
})

export type AccountNameBody = z.infer<typeof accountName>
export type ActionBody = z.infer<typeof action>
export type ManagedAccountBody = z.infer<typeof account>
export type LookAlikeBody = z.infer<typeof lookAlike>
export type ManagedItemBody = z.infer<typeof item>
export type ReportBody = z.infer<typeof report>
export type ManagedPurchaseBody = z.infer<typeof purchase>
export type HoldBody = z.infer<typeof hold>
export type ManagedOrderBody = z.infer<typeof order>
export type AccountDetailBody = z.infer<typeof accountDetail>
export type ItemDetailBody = z.infer<typeof itemDetail>
export type PurchaseDetailBody = z.infer<typeof purchaseDetail>
export type FoundBody = z.infer<typeof found>
export type ItemsChangedBody = z.infer<typeof itemsChanged>
