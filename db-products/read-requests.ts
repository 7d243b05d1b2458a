/** The shapes of read requests. Those of writes are in commands/. */
import { z } from 'zod'
import { HOUSE_SELLER, parseItemId } from '../common/ids.ts'
import { AMOUNT_MAX } from '../common/money.ts'
import { isPictureHash } from '../common/pictures.ts'
import { integer, pageLimit } from '../replication/replica/requests.ts'
import * as field from './fields.ts'
import { decodeCursor } from './cursor.ts'
import type { Rank } from './search/ranking.ts'
import { termsAskedFor } from './search/terms.ts'
import { weighingFromText } from './search/weighing.ts'

const IDS_MAX = 1000

const safeInteger = z.number().int()
const serialPosition = z.tuple([safeInteger])

/** Where the next page begins, in a list that is ordered by serial, newest first. */
function serialBefore(cursor: string, filters: object): number {
  const [serial] = decodeCursor(cursor, filters, serialPosition) ?? []
  return serial ?? Number.MAX_SAFE_INTEGER
}

/** Invalid ids are left out, as unknown ones are later. sellerId 0 means any seller. */
export const getItems = z
  .object({
    ids: z.array(z.string()).max(IDS_MAX, { error: `must have at most ${IDS_MAX} entries` }),
    sellerId: integer(0, Number.MAX_SAFE_INTEGER),
    inFull: z.boolean().optional(),
  })
  .refine(({ ids, inFull }) => !inFull || ids.length === 1, {
    path: ['inFull'],
    error: 'is for a single item',
  })
  .transform(({ ids, ...rest }) => ({
    items: ids.map(parseItemId).filter((id) => id !== undefined),
    ...rest,
  }))
export type GetItems = z.output<typeof getItems>

export const listSellerItems = z
  .object({
    sellerId: field.accountId,
    availability: z.enum(['ALL', 'ON_SALE', 'SOLD_OUT'], {
      error: 'must be ALL, ON_SALE or SOLD_OUT',
    }),
    cursor: z.string(),
    limit: pageLimit,
  })
  .transform(({ cursor, limit, ...filters }) => {
    return { filters, before: serialBefore(cursor, filters), limit }
  })
export type ListSellerItems = z.output<typeof listSellerItems>

export const listCatalogue = z
  .object({ sellerId: field.accountId, cursor: z.string() })
  .transform(({ sellerId, cursor }) => {
    const filters = { catalogueOf: sellerId }
    const [after = 0] = decodeCursor(cursor, filters, serialPosition) ?? []
    return { filters, after }
  })
export type ListCatalogue = z.output<typeof listCatalogue>

export const listSales = z
  .object({ sellerId: field.accountId, cursor: z.string(), limit: pageLimit })
  .transform(({ cursor, limit, sellerId }) => {
    const filters = { salesOf: sellerId }
    return { filters, before: serialBefore(cursor, filters), limit }
  })
export type ListSales = z.output<typeof listSales>

export const getSellerRating = z.object({
  sellerId: integer(HOUSE_SELLER, Number.MAX_SAFE_INTEGER),
})

export const listBestsellers = z.object({ limit: pageLimit })

export const getSale = z.object({
  id: integer(1, Number.MAX_SAFE_INTEGER),
  sellerId: field.accountId,
})
export type GetSale = z.output<typeof getSale>

export const listBoughtTogether = z
  .object({ ids: z.array(field.itemReference).min(1).max(100) })
  .transform(({ ids }) => ({ items: ids }))
export type BoughtTogether = z.output<typeof listBoughtTogether>

export const getPicture = z.object({ hash: z.string().refine(isPictureHash, 'must be a hash') })

export const getVote = z.object({ buyerId: field.accountId, itemId: field.itemReference })
export type GetVote = z.output<typeof getVote>

const priceLimit = integer(0, AMOUNT_MAX).optional()

/** See Rank in search/ranking.ts. In a search for words, the weighing may follow. */
const position = z.tuple([safeInteger, safeInteger, safeInteger, weighingFromText.optional()])

const sorts = {
  BEST: undefined,
  NEWEST: 'newest',
  OLDEST: 'oldest',
  PRICE_ASC: 'priceAsc',
  PRICE_DESC: 'priceDesc',
} as const

export const search = z
  .object({
    category: field.category.optional(),
    keywords: z.array(z.string()),
    condition: field.conditionIfSet,
    minPrice: priceLimit,
    maxPrice: priceLimit,
    sellerId: integer(HOUSE_SELLER, Number.MAX_SAFE_INTEGER).optional(),
    sort: z.enum(['BEST', 'NEWEST', 'OLDEST', 'PRICE_ASC', 'PRICE_DESC']).default('BEST'),
    grouped: z.boolean().default(false),
    withRanks: z.boolean().default(false),
    speltRight: z.number().default(0),
    weighing: weighingFromText.optional(),
    cursor: z.string(),
    limit: pageLimit,
  })
  .refine(({ minPrice, maxPrice }) => (minPrice ?? 0) <= (maxPrice ?? AMOUNT_MAX), {
    path: ['minPrice'],
    error: 'must not be above maxPrice',
  })
  .transform((asked) => {
    const { category, keywords, condition, minPrice, maxPrice, sellerId } = asked
    // An empty box asks for nothing. The terms are sorted, so that their order does not matter to
    // the cursor.
    const isEmpty = keywords.every((text) => text.trim() === '')
    const words = isEmpty ? undefined : termsAskedFor(keywords).sort()
    // Defaults are undefined, so that a list has the same cursors as at replicas of version 9. Those
    // say `terms` for `words`, so each side refuses a cursor with the scores of the other.
    const order = { sort: sorts[asked.sort], isGrouped: asked.grouped || undefined }
    const filters = { category, condition, minPrice, maxPrice, sellerId, words, ...order }
    const at = decodeCursor(asked.cursor, filters, position)
    const after: Rank | undefined = at && [at[0], at[1], at[2]]
    const { limit, withRanks, speltRight } = asked
    return { filters, after, weighing: at?.[3] ?? asked.weighing, limit, withRanks, speltRight }
  })
export type Search = z.output<typeof search>
