/** Fields that the calls about partners share. */
import { z } from 'zod'
import { parseItemId } from '../../common/ids.ts'
import { itemLimits, variantName } from '../../common/listings.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { isPictureHash } from '../../common/pictures.ts'
import { integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'
import { olderLimits } from '../items/older-offer.ts'
import { month } from '../trades/trades.ts'
const itemId = z.string().refine((id) => parseItemId(id) !== undefined, 'must be the id of an item')
const price = integer(1, AMOUNT_MAX)
export const count = integer(0, Number.MAX_SAFE_INTEGER)

export const ascii = (lengthMax: number) =>
  z
    .string()
    .max(lengthMax)
    .regex(/^[\x20-\x7e]*$/)

/** JSON. It has escapes for all that PostgreSQL cannot store. */
export const evidence = z.string().refine((text) => !/[\0\p{Surrogate}]/u.test(text))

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

const postage = integer(0, AMOUNT_MAX)

/** A purchase has at most one seller for each line. */
const bySeller = <Entry extends { sellerId: number }>(entry: z.ZodType<Entry>) =>
  z
    .array(entry)
    .max(100)
    .refine((all) => new Set(all.map((one) => one.sellerId)).size === all.length, {
      error: 'must name each seller once',
    })

const parcel = z.object({
  sellerId: field.sellerId,
  itemIds: z.array(itemId).min(1).max(100),
  postage,
})

/** Empty: the buyer has no address, and collects all else. */
const country = z.string().regex(/^([A-Z]{2})?$/)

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
      (lines) => lines.reduce((sum, one) => sum + one.quantity * one.ceiling, 0) <= AMOUNT_MAX,
      'have a total that is too large',
    ),
  held: linesOf(z.object({ itemId, quantity: field.lineQuantity, price })),
  delivered: linesOf(z.object({ itemId, quantity: integer(0, QUANTITY_MAX) })),
  units: linesOf(z.object({ itemId, quantity: field.lineQuantity })),
  country,
  /** `postage`: the most that the buyer pays. A seller who is not named may charge nothing. */
  delivery: z.object({
    country,
    postage: bySeller(z.object({ sellerId: field.sellerId, ceiling: postage })),
  }),
  parcels: bySeller(parcel),
  quotes: bySeller(
    parcel.extend({ freeFrom: postage.optional(), isUndeliverable: z.boolean().optional() }),
  ),
  /** The sellers whose postage is paid, and not refunded. */
  postageOf: z.array(field.sellerId).max(100),
  item: offeredItem,
  /** Instead of `item`, in log entries about partners of 0.2.0. Those of 0.5.0 have both. */
  offer: z.object({
    ...terms,
    keywords: z.array(field.text(olderLimits.keywordLengthMax)).max(olderLimits.keywordsMax),
    picture: z.string().refine(isPictureHash).optional(),
  }),
}

/** With neither an item nor an offer, it is not for sale. */
export const offerChange = z.object({
  itemId,
  item: tradeShapes.item.optional(),
  offer: tradeShapes.offer.optional(),
})

export type OfferChange = z.output<typeof offerChange>
export type OfferedItem = z.output<typeof tradeShapes.item>
export type Offer = z.output<typeof tradeShapes.offer>
