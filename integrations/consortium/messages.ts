/**
 * All that marketplaces say to each other. docs/reference/consortium.md explains it. Prices are minor units.
 */
import { z } from 'zod'
import { parsePurchaseId } from '../../common/ids.ts'
import { itemLimits } from '../../common/listings.ts'
import { modes, testModes } from '../../common/ledger/modes.ts'
import { CREDIT_NOTES_SHOWN_MAX, CREDIT_NOTES_SKIPPED_MAX } from '../../common/ledger/payouts.ts'
import type { Currency } from '../../common/money.ts'
import { holdRefusals } from '../../common/trades.ts'
import { textProblem } from '../../common/unicode.ts'
import { legalDetails, sharedOrderShapes, tradeShapes as shape } from '../../db-products/api.ts'

export const basePath = '/consortium/v1'

/** A message about one purchase has at most this size. It is kept as evidence. */
export const MESSAGE_MAX_BYTES = 16_384
/** One about an order is not kept, because it has an address or people's words. */
export const ORDER_MAX_BYTES = 131_072
export const PAGE_MAX_BYTES = 4_194_304
/** How long an owner waits for a change before it answers with an empty page. */
export const CATALOGUE_WAIT_MS = 2_000

/** For a message that is not understood. Earlier releases leave out fields that are required here. */
export const releaseAdvice = 'Partners need Agora 0.6.0 or later'

export const purchaseId = z.string().refine((id) => parsePurchaseId(id) !== undefined)
const currency = z.string().regex(/^[A-Z]{3}$/)
const currencyDecimals = z.int(`is not valid. ${releaseAdvice}`).min(0).max(9)
const outcome = z.enum(['sold', 'released'])

/** Why the amounts of a partner may mean other prices than ours. Undefined: they do not. */
export function currencyProblem(
  { currency, currencyDecimals }: Currency,
  ours: Currency,
): string | undefined {
  if (currency !== ours.currency) return `its prices are in ${currency}, not ${ours.currency}`
  if (currencyDecimals === ours.currencyDecimals) return undefined
  return `its ${currency} has ${currencyDecimals} decimals, not ${ours.currencyDecimals}`
}

/** `GET /catalogue?cursor=`: the first load and going on after a break are the same call. */
export const cataloguePage = z.object({
  currency,
  currencyDecimals,
  /** It begins with all items, because there was no cursor, or it is too old. */
  startsOver: z.boolean(),
  /** Each item is checked by itself, so that one bad item does not stop the others. */
  changes: z.array(z.object({ itemId: shape.itemId, item: z.unknown().optional() })).max(1_000),
  cursor: shape.cursor,
  phase: z.enum(['STATE', 'BEHIND', 'CAUGHT_UP']),
})

/** `POST /quotes`: what the owner's sellers would charge for shipping these lines to a country. */
export const quoteRequest = z.object({ country: shape.country, lines: shape.units })
export const quoteAnswer = z.object({ parcels: shape.quotes })

/** `PUT /holds/{purchase}`: the buyer's marketplace asks the owner to hold these lines. */
export const holdRequest = z.object({
  month: shape.month,
  currency,
  currencyDecimals,
  lines: shape.wanted,
  followsOrders: z.literal(true),
  delivery: shape.delivery.optional(),
  /** Whether its buyer pays with real money. Missing if its marketplace takes no payments online. */
  mode: z.enum(modes).optional(),
})
export const holdAnswer = z.union([
  z.object({
    held: shape.held,
    currencyDecimals,
    parcels: shape.parcels.optional(),
    mode: z.enum(modes).optional(),
  }),
  z.object({
    refused: z.object({
      code: z.enum(holdRefusals),
      lines: z
        .array(z.object({ itemId: shape.itemId, available: z.int().min(0), price: shape.price }))
        .readonly(),
    }),
  }),
  /** The owner takes no orders, and has recorded nothing. */
  z.object({ isClosed: z.literal(true) }),
  /** Only one of the two takes real money. The owner has recorded nothing. */
  z.object({ hasOtherMode: z.literal(true) }),
])

/**
 * `PUT /holds/{purchase}/outcome`: the buyer's marketplace tells the outcome. The owner answers
 * with what it delivers of these items, and whose postage it asks for.
 */
export const outcomeRequest = z.object({
  outcome,
  itemIds: z.array(shape.itemId).min(1).max(100),
  /** After a refund that the owner has not caused: all units for which the buyer is repaid. */
  refunded: shape.units.optional(),
  postageOf: shape.postageOf.optional(),
})
export const outcomeAnswer = z.object({
  delivers: shape.delivered,
  postageOf: shape.postageOf.optional(),
})

/** `POST /purchases/{purchase}`: the owner asks for the outcome, or says that it delivers less. */
export const inquiry = z.object({ delivers: shape.delivered })
export const inquiryAnswer = z.object({ outcome: z.enum([...outcome.options, 'open']) })

/** `PUT /orders/{purchase}/wishes`. The answer has no update if the owner has no such order. */
export const orderRequests = z.object({
  wishes: sharedOrderShapes.wishes,
  /** The customers group checks its fields. */
  recipient: z.record(z.string(), z.string()).optional(),
})
export const orderRequestsAnswer = z.object({ news: sharedOrderShapes.news.nullable() })

/** `PUT /orders/{purchase}/news` */
export const { news: orderUpdate, receipt: orderUpdateAnswer } = sharedOrderShapes

const amount = z.int().min(0)
const itemName = z.string().refine((name) => !textProblem(name, 1, itemLimits.itemNameMax))
const { taxPpm } = legalDetails.shape
const document = z.object({
  number: z.string().regex(/^[\w-]{1,64}$/),
  issuedAtMs: z.int().min(0).max(Date.UTC(9999, 0)),
  lines: z
    .array(
      z.object({
        name: itemName,
        quantity: z.int().min(1),
        price: shape.price,
        taxPpm: taxPpm.exactOptional(),
      }),
    )
    .max(100),
  postage: amount,
  total: amount,
  tax: amount,
  /** Empty unless the order has several rates. */
  taxes: z.array(z.object({ taxPpm, total: z.int(), tax: z.int() })).max(100),
})

/** `POST /receipts/{purchase}`: that of the order with this item. Null: it has none. */
export const receiptRequest = z.object({
  itemId: shape.itemId,
  skipNotes: z.int().min(0).max(CREDIT_NOTES_SKIPPED_MAX).default(0),
})
export const receiptAnswer = z.object({
  issued: z
    .object({
      issuer: legalDetails.omit({ isTrader: true }).nullable(),
      receipt: document,
      creditNotes: z.array(document).max(CREDIT_NOTES_SHOWN_MAX),
      hasMoreNotes: z.boolean().default(false),
    })
    .nullable(),
})

/**
 * `GET /statements/{month}?cursor=`. A purchase may be in several entries, each with some lines.
 */
export const statementPage = z.object({
  entries: z.array(
    z.object({
      purchaseId,
      /** As the marketplace that answers sees it. */
      side: z.enum(['buying', 'selling']),
      /** Its outcome is not known yet. */
      isOpen: z.boolean(),
      lines: shape.held,
      postage: z.int().min(0).optional(),
      /** Only if it is known to be a test. `set_aside`: this side no longer counts it. */
      test: z.enum(testModes).optional(),
    }),
  ),
  next: shape.cursor.nullable(),
})

export type StatementPage = z.output<typeof statementPage>
export type StatementEntry = StatementPage['entries'][number]
