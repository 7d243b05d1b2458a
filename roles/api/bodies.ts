/**
 * The response bodies that sellers and buyers have in common, as schemas for the OpenAPI document
 * and as types for servers and clients.
 */
import { z } from 'zod'
import { forEachDetail } from '../../common/item-details.ts'
import { refundKinds } from '../../common/orders/refunds.ts'
import { picturePath, thumbnailSides } from '../../common/pictures.ts'
import { refundStates } from '../../common/purchase-states.ts'
import { doubtFields } from '../../common/listings.ts'

export const time = z.iso.datetime().meta({ examples: ['2026-03-01T12:00:00.000Z'] })
export const itemId = z.string().meta({ examples: ['3-1042'] })
export const purchaseId = z.string().meta({ examples: ['pJ8s0mYV0mLr1nqXv6bTzQg'] })
export const fromZero = z.int().min(0)
export const fromOne = z.int().min(1)
const count = fromZero.meta({ examples: [3] })

const currency = z
  .string()
  .regex(/^[A-Z]{3}$/)
  .meta({ examples: ['USD'] })

/** For a schema with an id. With `nullable()`, the document would allow null everywhere or nowhere. */
export const orNull = <Schema extends z.ZodType>(schema: Schema) => z.union([schema, z.null()])

export const money = z
  .object({
    amount: fromZero.meta({
      description: 'In minor units: with 2 decimals (see Currency-Decimals), 1999 is 19.99.',
      examples: [1999],
    }),
    currency,
  })
  .meta({ id: 'Money' })

/** The fields of every account. Each role adds its own. */
export const accountFields = {
  id: fromOne.meta({ examples: [42] }),
  username: z.string().meta({ examples: ['ada'] }),
  name: z.string().meta({ examples: ['Ada Lovelace'] }),
  createdAt: time,
  standing: z
    .object({
      state: z.enum(['unapproved', 'suspended', 'refused']),
      reason: z.string().meta({ description: "The operator's words. It may be empty." }),
    })
    .optional()
    .meta({ description: 'Only if the operator keeps this account from trading.' }),
  isBeingDeleted: z
    .literal(true)
    .optional()
    .meta({ description: 'The account is erased as soon as its open orders have ended.' }),
}

export const account = z.object(accountFields).meta({ id: 'Account' })

/** `holder` is the schema of the account, which depends on the role. */
export function session<Holder extends z.ZodType>(holder: Holder) {
  return z
    .object({
      token: z
        .string()
        .regex(/^[A-Za-z0-9_-]{43}$/)
        .meta({ description: 'Send it as Authorization: Bearer. No other response contains it.' }),
      account: holder,
      idleTimeoutSeconds: fromOne.meta({
        description: 'The session ends after this many seconds without a request.',
        examples: [300],
      }),
      currency: currency.meta({ description: 'All prices are in this currency.' }),
      currencyDecimals: fromZero.meta({
        description: 'With 2, the amount 1999 is 19.99.',
        examples: [2],
      }),
    })
    .meta({ id: 'Session' })
}

export const listedSession = z
  .object({
    id: z.string().meta({
      description: 'Names the session. Nobody can use it as a token.',
      examples: ['5f2b9c0de1a47386'],
    }),
    current: z.boolean().meta({ description: 'Whether this request belongs to it.' }),
    startedAt: time.nullable().meta({ description: 'Null, like address and program: not known.' }),
    lastActiveAt: time.meta({ description: 'Up to half a minute before the last request.' }),
    address: z
      .string()
      .nullable()
      .meta({
        description: 'Where the login came from; of IPv6, the network.',
        examples: ['203.0.113.7'],
      }),
    program: z
      .string()
      .nullable()
      .meta({ description: 'The User-Agent of the login.', examples: ['Mozilla/5.0 …'] }),
  })
  .meta({ id: 'ListedSession' })

export const sessionsEnded = z
  .object({ sessionsEnded: count.meta({ description: 'How many other sessions were ended.' }) })
  .meta({ id: 'SessionsEnded' })

const sellerId = fromZero.meta({
  description: '0: the marketplace itself, or the partner in `soldBy`.',
  examples: [7],
})

export const soldBy = z
  .string()
  .optional()
  .meta({
    description: 'Only for the item of a partner: the name of that marketplace.',
    examples: ['nord'],
  })

const picture = z.string().meta({ examples: [picturePath('5f2b9c0de1a47386'.repeat(4))] })
const thumbnailQueries = thumbnailSides.map((side) => `\`?w${side}\``).join(', ')
const options = z
  .array(z.object({ name: z.string(), value: z.string() }))
  .meta({ examples: [[{ name: 'Size', value: 'M' }]] })

const forSeller = 'Only its seller sees it.'
const details = forEachDetail((_, { about, example, isLong, isPrivate }) => {
  const notes = [`${about}.`, isLong ? 'Lists leave it out.' : [], isPrivate ? forSeller : []]
  return z
    .string()
    .optional()
    .meta({ description: notes.flat().join(' '), examples: [example] })
})

const hidden = z
  .object({
    by: z.enum(['item', 'seller']).meta({
      description: '`item`: the operator has hidden this item. `seller`: all of its seller.',
    }),
    reason: z.string().meta({
      description:
        "The operator's words. Empty for `seller`, in changes, and in the answer to a write.",
    }),
  })
  .optional()
  .meta({ description: `Only if the operator keeps it from buyers. ${forSeller}` })

const isDraft = z
  .literal(true)
  .optional()
  .meta({ description: `Only if its seller keeps it from buyers. ${forSeller}` })

const doubts = z
  .array(z.enum(doubtFields))
  .optional()
  .meta({ description: 'Only for a draft that an import has made: what it was unsure about.' })

export const item = z
  .object({
    id: itemId,
    sellerId,
    soldBy,
    unreachable: z.literal(true).optional().meta({
      description: 'The partner cannot be reached. Until it is back, nobody can buy the item here.',
    }),
    onHoliday: z.literal(true).optional().meta({
      description: 'Its seller is on holiday. Buyers see it without units, and cannot buy it.',
    }),
    name: z
      .string()
      .meta({ description: 'That of a variant ends with its options.', examples: ['Red shoe'] }),
    category: fromZero.max(99).meta({ examples: [3] }),
    keywords: z.array(z.string()).meta({ examples: [['red', 'shoe']] }),
    condition: z.enum(['new', 'used']),
    price: money,
    quantity: count.meta({ description: 'Units that are for sale now.' }),
    feedback: z.object({ up: count, down: count }),
    createdAt: time,
    picture: picture.optional().meta({
      description:
        'The first picture: a path at any server. It never changes, and needs a session only if ' +
        `the operator has hidden it. For a thumbnail that fits a square of so many pixels, ` +
        `add one of ${thumbnailQueries}.`,
    }),
    pictures: z.array(picture).optional().meta({ description: 'All of them, if it has any.' }),
    ...details,
    sku: z
      .string()
      .optional()
      .meta({ description: forSeller, examples: ['SHOE-42'] }),
    handle: z
      .string()
      .optional()
      .meta({ description: forSeller, examples: ['red-shoe'] }),
    hidden,
    isDraft,
    doubts,
    listing: z
      .object({
        id: z.string().meta({ examples: ['17'] }),
        name: z.string().meta({ description: 'Without options.', examples: ['Red shoe'] }),
      })
      .optional()
      .meta({ description: 'Only for a variant, and so are `options` and `variants`.' }),
    options: options.optional(),
    variants: z
      .array(
        z.object({ id: itemId, options, price: money, quantity: count, hidden, isDraft, doubts }),
      )
      .optional()
      .meta({ description: 'All items of its listing. Only from GET /v1/items/{id}.' }),
  })
  .meta({ id: 'Item' })

export const etagHeader = {
  ETag: 'The version of the item, for If-Match. Sales do not change it',
}

export const category = z
  .object({ id: item.shape.category, name: z.string().meta({ examples: ['Kitchen'] }) })
  .meta({ id: 'Category' })

export const holiday = z
  .object({
    note: z.string().meta({
      description: "The seller's words for buyers. It may be empty.",
      examples: ['We are back on 14 August.'],
    }),
  })
  .meta({ id: 'Holiday' })

export const rating = z
  .object({
    sellerId,
    up: count,
    down: count,
    itemsSold: count,
  })
  .meta({ id: 'Rating' })

export const adjustment = z.object({ amount: z.int(), currency: money.shape.currency }).meta({
  description:
    'An amount without units. Negative: so much of their price has gone back in such an amount.',
})

export const refund = z
  .object({
    id: z.string().meta({ examples: ['rQ2mZ7c0aLw9TbVn4xYk1Ds'] }),
    purchaseId,
    state: z.enum(refundStates).meta({
      description:
        'From `repaid` on, the buyer has the money. When it is `completed`, the units and the ' +
        'counts have followed. `failed`: the payment service has declined it.',
      examples: ['completed'],
    }),
    lines: z.array(z.object({ itemId, quantity: count })),
    postage: money.optional().meta({ description: 'Only if the total includes shipping.' }),
    adjustment: adjustment.optional(),
    amounts: z
      .array(z.object({ itemId, amount: money }))
      .optional()
      .meta({
        description:
          'What it takes from each line. With the shipping, that is the total. Some refunds were ' +
          'recorded without it.',
      }),
    total: money,
    orderId: fromOne.optional().meta({ description: 'The order that has decided it.' }),
    kind: z
      .enum(refundKinds)
      .optional()
      .meta({
        description:
          '`cancellation`: units that had not left. `return`: shipped units. `units`: both, or ' +
          'those of a refund that has failed. `amount`: no units. `reversal`: see `reversals`. ' +
          '`unpaid`: units that were cancelled before they were paid at a pickup. No money moves.',
      }),
    isPaidElsewhere: z.literal(true).optional().meta({
      description: 'The buyer has got the money in another way, such as from a dispute.',
    }),
    restock: z.boolean().meta({ description: 'Whether the units go back on sale.' }),
    reason: z
      .string()
      .optional()
      .meta({
        description: 'Only if an order was cancelled or returned: what has become of these units.',
        examples: ['No store that has these units has answered in time.'],
      }),
    failure: z
      .string()
      .optional()
      .meta({
        description: 'Only if it has failed: why.',
        examples: ['The payment service has no record of the payment.'],
      }),
    createdAt: time,
  })
  .meta({ id: 'Refund' })

export const reversals = z
  .array(refund)
  .optional()
  .meta({
    description:
      "Only if the buyer's bank has taken back money with which a lost dispute had paid refunds. " +
      'Subtract these from the `refunds`.',
  })

export function page<Entry extends z.ZodType>(entry: Entry) {
  return z.object({
    items: z.array(entry),
    next: z
      .string()
      .nullable()
      .meta({
        description: 'Path and query of the next page. Null on the last page.',
        examples: ['/v1/items?limit=20&cursor=eyJ…'],
      }),
  })
}

export type PageQuery = { readonly limit?: number | undefined }

export type AccountBody = z.infer<typeof account>
export type SessionBody = z.infer<ReturnType<typeof session<typeof account>>>
export type ListedSessionBody = z.infer<typeof listedSession>
export type SessionsEndedBody = z.infer<typeof sessionsEnded>
export type ItemBody = z.infer<typeof item>
export type CategoryBody = z.infer<typeof category>
export type HolidayBody = z.infer<typeof holiday>
export type RatingBody = z.infer<typeof rating>
export type RefundBody = z.infer<typeof refund>
export type PageBody<Entry> = { readonly items: readonly Entry[]; readonly next: string | null }
