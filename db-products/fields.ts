/**
 * Fields that several commands and queries share. Values that are never valid are refused here,
 * before the command is ordered. What depends on the state is decided when it is applied.
 */
import { z } from 'zod'
import {
  CATEGORY_MAX,
  HOUSE_SELLER,
  parseItemId,
  parsePurchaseId,
  skuPattern,
} from '../common/ids.ts'
import { detailProblem, forEachDetail, tidyDetail } from '../common/item-details.ts'
import {
  doubtFields,
  HANDLE_LENGTH_MAX,
  IMPORTED_QUANTITIES_MAX,
  itemLimits,
  OPTION_LENGTH_MAX,
  OPTIONS_MAX,
  PICTURES_MAX,
} from '../common/listings.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../common/money.ts'
import { isPictureHash } from '../common/pictures.ts'
import { foldCase, nfc, textProblem } from '../common/unicode.ts'
import { integer, problem, unlessEmpty } from '../replication/replica/requests.ts'

/**
 * Text that others will see, normalised to NFC, not blank. What PostgreSQL cannot store (U+0000,
 * half a surrogate pair) must be refused here: once it is ordered, it would stop every replica.
 */
export function text(lengthMax: number) {
  return z
    .string()
    .transform(nfc)
    .refine((value) => textProblem(value, 1, lengthMax) === undefined, {
      error: ({ input }) => textProblem(String(input), 1, lengthMax),
      abort: true,
    })
    .refine((value) => foldWord(value) !== '', { error: 'must not be blank' })
}

/** The same, or empty. */
export const textOrNone = (lengthMax: number) => z.union([z.literal(''), text(lengthMax)])

/** Empty for text that nobody can see. */
export function foldWord(word: string): string {
  return foldCase(word).trim()
}

/** Assigned by the customers group. */
export const accountId = integer(1, Number.MAX_SAFE_INTEGER)
/** Also the marketplace itself. */
export const sellerId = integer(HOUSE_SELLER, Number.MAX_SAFE_INTEGER)
export const category = integer(0, CATEGORY_MAX)
export const itemName = text(itemLimits.itemNameMax)

const atMost = (count: number) => [count, { error: `must have at most ${count} entries` }] as const

export const keywords = z
  .array(text(itemLimits.keywordLengthMax))
  .max(...atMost(itemLimits.keywordsMax))

export const detailFields = forEachDetail((name) =>
  z
    .string()
    .overwrite((value) => tidyDetail(name, value))
    .refine((value) => detailProblem(name, value) === undefined, {
      error: ({ input }) => detailProblem(name, String(input)),
    })
    .optional(),
)

/** A detail of a later version is refused, not dropped. */
export const details = z.strictObject(detailFields)

/** Empty: none. */
export const sku = z
  .string()
  .refine((value) => value === '' || skuPattern.test(value), 'must be an SKU')

export const handle = textOrNone(HANDLE_LENGTH_MAX)
export const countId = z.string().regex(skuPattern)

export const imported = z.object({
  file: countId.optional(),
  quantities: z.array(integer(0, QUANTITY_MAX)).max(IMPORTED_QUANTITIES_MAX),
  exportVersion: integer(0, Number.MAX_SAFE_INTEGER).optional(),
  needed: integer(0, QUANTITY_MAX).optional(),
  isSubtracted: z.boolean().optional(),
  lowered: integer(0, QUANTITY_MAX).optional(),
  doubts: z.array(z.enum(doubtFields)).max(doubtFields.length),
})

export const options = z
  .array(z.object({ name: text(OPTION_LENGTH_MAX), value: text(OPTION_LENGTH_MAX) }))
  .max(...atMost(OPTIONS_MAX))
  .refine((given) => new Set(given.map(({ name }) => name)).size === given.length, {
    error: 'must name each option once',
  })

export const pictureHash = z.string().refine(isPictureHash, 'must be a hash')
export const pictureHashes = z
  .array(pictureHash)
  .max(...atMost(PICTURES_MAX))
  .transform((hashes) => [...new Set(hashes)])

export const condition = z
  .enum(['NEW', 'USED'], { error: 'must be NEW or USED' })
  .transform((wire): 'new' | 'used' => (wire === 'NEW' ? 'new' : 'used'))

export const conditionIfSet = z.union([
  condition,
  z.literal('CONDITION_UNSPECIFIED').transform(() => undefined),
])

/** Units in one line of a purchase. */
export const lineQuantity = integer(1, QUANTITY_MAX)

/** A Money message in the deployment's currency. Only the amount is kept. */
export const price = (currency: string) =>
  z
    .object(
      {
        amount: integer(1, AMOUNT_MAX),
        currency: z
          .string()
          .refine(
            (value) => value === currency,
            problem('CURRENCY_MISMATCH', `must be ${currency}`),
          ),
      },
      { error: 'is missing' },
    )
    .transform(({ amount }) => amount)

/**
 * The parts of an item id. The serial alone is unique, but an id with a wrong category names no
 * item. An id that no item can have is refused with ITEM_NOT_FOUND here, before it is ordered.
 */
export const itemReference = z
  .string()
  .refine((value) => parseItemId(value) !== undefined, {
    ...problem('ITEM_NOT_FOUND', 'is not the id of an item'),
    abort: true,
  })
  .transform((value) => {
    const { category, serial } = parseItemId(value) ?? { category: 0, serial: 0 }
    return { category, serial }
  })

export type ItemReference = z.output<typeof itemReference>

export const purchaseId = z
  .string()
  .refine((value) => parsePurchaseId(value) !== undefined, { error: 'must be a purchase id' })

/** The version of the item that the seller has seen; 0: any. */
export const ifVersion = integer(0, Number.MAX_SAFE_INTEGER)

/** How a seller names an item to change it. */
export const ownItem = { sellerId: accountId, itemId: itemReference, ifVersion }

/** For transform(). Most commands store the `itemId` of a request as `item`, and first. */
export function withItem<Fields extends { readonly itemId: ItemReference }>({
  itemId,
  ...others
}: Fields): { item: ItemReference } & Omit<Fields, 'itemId'> {
  return { item: itemId, ...others }
}

/** The longest name of a variant, with its options. Undefined: as long as the group allows. */
export const nameMax = unlessEmpty(integer(1, itemLimits.itemNameMax))
/** For all pictures of the seller. 0: no limit. */
export const picturesMaxBytes = integer(0, Number.MAX_SAFE_INTEGER)

/** More lines than a cart holds. It bounds what one command can change. */
export const LINES_MAX = 1000

/** For `costlyFor`. Each line rewrites an item, and its change in the feed has all its texts. */
export const areManyLines = (lines: readonly unknown[]): boolean => lines.length > 10
