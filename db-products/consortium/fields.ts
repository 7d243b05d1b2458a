/** The commands about partners. Each can be repeated for ever, under any request id. */
import { z } from 'zod'
import { parseItemId } from '../../common/ids.ts'
import { itemLimits, variantName } from '../../common/listings.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { isPictureHash } from '../../common/pictures.ts'
import { marketplaceNamePattern, monthPattern } from '../../common/trades.ts'
import { command, integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'
import { olderLimits } from './older-offer.ts'

export const partner = z.string().regex(marketplaceNamePattern)
export const month = z.string().regex(monthPattern)
const itemId = z.string().refine((id) => parseItemId(id) !== undefined, 'must be the id of an item')
const price = integer(1, AMOUNT_MAX)
const count = integer(0, Number.MAX_SAFE_INTEGER)
const ascii = (lengthMax: number) =>
  z
    .string()
    .max(lengthMax)
    .regex(/^[\x20-\x7e]*$/)
/** JSON. It has escapes for all that PostgreSQL cannot store. */
const evidence = z.string().refine((text) => !/[\0\p{Surrogate}]/u.test(text))

/** As many as a cart has. */
const linesOf = <Line extends { itemId: string }>(line: z.ZodType<Line>) =>
  z
    .array(line)
    .max(100)
    .refine(
      (lines) => new Set(lines.map((one) => parseItemId(one.itemId)?.serial)).size === lines.length,
      {
        error: 'must name each item once',
      },
    )

const terms = {
  name: field.itemName,
  condition: z.enum(['new', 'used']),
  price,
  quantity: integer(1, QUANTITY_MAX),
}

/** The name is that of the listing, if there is one. A detail that we do not know is left out. */
const offeredItem = z
  .object({
    ...terms,
    category: field.category,
    keywords: field.keywords,
    details: z.object(field.detailFields),
    pictures: field.pictureHashes,
    listing: z.object({ id: z.string().regex(/^\d{1,16}$/), options: field.options }).optional(),
  })
  .refine(
    ({ name, listing }) =>
      [...variantName(name, listing?.options ?? [])].length <= itemLimits.itemNameMax,
  )

/** What marketplaces send each other has these shapes, too. */
export const tradeShapes = {
  itemId,
  price,
  month,
  cursor: ascii(1_000),
  wanted: linesOf(
    z.object({
      itemId,
      quantity: field.lineQuantity,
      ceiling: price,
      wordsHash: ascii(16).optional(),
    }),
  )
    .refine((lines) => lines.length > 0, 'must not be empty')
    .refine(
      (lines) =>
        Number.isSafeInteger(lines.reduce((sum, one) => sum + one.quantity * one.ceiling, 0)),
      'have a total that is too large',
    ),
  held: linesOf(z.object({ itemId, quantity: field.lineQuantity, price })),
  delivered: linesOf(z.object({ itemId, quantity: integer(0, QUANTITY_MAX) })),
  item: offeredItem,
  /** All that partners of data version 9 send and read (older-offer.ts). */
  offer: z.object({
    ...terms,
    keywords: z.array(field.text(olderLimits.keywordLengthMax)).max(olderLimits.keywordsMax),
    picture: z.string().refine(isPictureHash).optional(),
  }),
}

/** With neither an item nor an offer, it is not for sale. */
const offerChange = z.object({
  itemId,
  item: tradeShapes.item.optional(),
  offer: tradeShapes.offer.optional(),
})

export type OfferChange = z.output<typeof offerChange>
export type OfferedItem = z.output<typeof tradeShapes.item>
export type Offer = z.output<typeof tradeShapes.offer>

const ofTrade = { partner, purchaseId: field.purchaseId }

export const consortiumCommands = {
  takeOffers: command(
    'takeOffers',
    z.object({
      partner,
      follower: ascii(64),
      step: count,
      /** Further items are left out. */
      copiesMax: count,
      /** The whole catalogue begins with these. */
      startsOver: z.boolean().optional(),
      changes: z.array(offerChange).max(1_000),
      /** Missing before version 10. Then only offers count, and other words make another copy. */
      editsCopies: z.literal(true).optional(),
      /** With the last changes of a page. */
      reached: z
        .object({ cursor: tradeShapes.cursor, phase: z.enum(['STATE', 'BEHIND', 'CAUGHT_UP']) })
        .optional(),
      problem: ascii(300).optional(),
    }),
  ),

  // At the buyer's marketplace.
  noteHold: command(
    'noteHold',
    z.object({ ...ofTrade, evidence, held: tradeShapes.held.optional() }),
  ),
  noteDelivery: command(
    'noteDelivery',
    /** `isAnswer`: to the outcome. Then it names all that the owner delivers. */
    z.object({ ...ofTrade, evidence, delivers: tradeShapes.delivered, isAnswer: z.boolean() }),
  ),
  noteRefund: command('noteRefund', z.object({ ...ofTrade, refundId: field.purchaseId })),

  // At the owner.
  holdUnits: command(
    'holdUnits',
    z.object({ ...ofTrade, evidence, month, lines: tradeShapes.wanted, unitsMax: count }),
  ),
  settleHold: command(
    'settleHold',
    z.object({
      ...ofTrade,
      evidence,
      outcome: z.enum(['sold', 'released']),
      /** How many cancelled units the partner knows of. */
      toldUnits: count.optional(),
    }),
  ),
  /** `withdraws`: its items, too. */
  revoke: command('revoke', z.object({ partner, withdraws: z.boolean() })),
}

export type CommandName = keyof typeof consortiumCommands
export type CommandOf<Name extends CommandName> = z.output<(typeof consortiumCommands)[Name]>
export type ConsortiumCommand = CommandOf<CommandName>
