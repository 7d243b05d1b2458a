/** The shapes of read requests. Those of writes are in commands/. */
import { z } from 'zod'
import { HOUSE_SELLER, parseItemId } from '../common/ids.ts'
import { AMOUNT_MAX } from '../common/money.ts'
import { isPictureHash } from '../common/pictures.ts'
import { integer, pageLimit } from '../replication/replica/requests.ts'
import * as field from './commands/fields.ts'
import { decodeCursor } from './cursor.ts'
import { termsAskedFor } from './search/terms.ts'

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

/** See Rank in search/search-index.ts. */
const rank = z.tuple([safeInteger, safeInteger, safeInteger])

export const search = z
  .object({
    category: field.category.optional(),
    keywords: z.array(z.string()),
    condition: field.conditionIfSet,
    minPrice: priceLimit,
    maxPrice: priceLimit,
    withRanks: z.boolean().default(false),
    speltRight: z.number().default(0),
    cursor: z.string(),
    limit: pageLimit,
  })
  .refine(({ minPrice, maxPrice }) => (minPrice ?? 0) <= (maxPrice ?? AMOUNT_MAX), {
    path: ['minPrice'],
    error: 'must not be above maxPrice',
  })
  .transform(({ category, keywords, condition, minPrice, maxPrice, cursor, limit, ...merging }) => {
    // An empty box asks for nothing. One that holds only question marks finds nothing. The terms
    // are sorted, so that their order does not matter to the cursor.
    const isEmpty = keywords.every((text) => text.trim() === '')
    const terms = isEmpty ? undefined : termsAskedFor(keywords).sort()
    const filters = { category, condition, minPrice, maxPrice, terms }
    return { filters, after: decodeCursor(cursor, filters, rank), limit, ...merging }
  })
export type Search = z.output<typeof search>
