/**
 * What sellers send about an item, to put it up or to edit it. The desk checks with these schemas,
 * too, before it sends anything.
 */
import { z } from 'zod'
import { skuPattern } from '../../common/ids.ts'
import { detailProblem, forEachDetail, tidyDetail } from '../../common/item-details.ts'
import {
  doubtFields,
  HANDLE_LENGTH_MAX,
  IMPORTED_QUANTITIES_MAX,
  type ItemLimits,
  OPTION_LENGTH_MAX,
  OPTIONS_MAX,
  PICTURES_MAX,
  variantName,
} from '../../common/listings.ts'
import { AMOUNT_MAX, type Money } from '../../common/money.ts'
import { isPictureHash, pictureHashIn, picturePath } from '../../common/pictures.ts'
import { changedBy, isPercent, percentRule } from '../../common/price-change.ts'
import { codePointLength } from '../../common/unicode.ts'
import * as field from '../../roles/api/fields.ts'

export type ItemRules = { readonly currency: string; readonly itemLimits: ItemLimits }

const listOf = <Entry extends z.ZodType>(entry: Entry, max: number, entries: string) =>
  z.preprocess(
    // Anybody can send a long list, and checking each entry takes time.
    (given) => (Array.isArray(given) ? given.slice(0, max + 1) : given),
    z
      .array(entry, { error: 'must be a list' })
      .max(max, { error: `must have at most ${max} ${entries}` }),
  )

const details = forEachDetail((name, { about, example, lengthMax }) =>
  z
    .string({ error: 'must be a string' })
    .max(4 * lengthMax, { error: `must be at most ${lengthMax} characters`, abort: true })
    .overwrite((text) => tidyDetail(name, text))
    .refine(...field.without((text) => detailProblem(name, text)))
    .meta({ description: `${about}.`, maxLength: lengthMax, examples: [example] })
    .optional(),
)

const ascii = (pattern: RegExp) =>
  z
    .string({ error: 'must be a string' })
    .regex(pattern, { error: 'must be 1 to 64 ASCII characters' })

const sku = ascii(new RegExp(`${skuPattern.source}|^$`)).meta({
  description: 'Your own name for the item. No two of your items have the same.',
  examples: ['SHOE-42'],
})

const countId = ascii(skuPattern).meta({
  description: 'Names this count of the warehouse. The same count a second time has no effect.',
  examples: ['2026-03-01'],
})

export const imported = z
  .strictObject({
    file: ascii(skuPattern)
      .optional()
      .meta({
        description: 'The fingerprint of the file with the latest count.',
        examples: ['5d41402abc4b2a76'],
      }),
    quantities: listOf(field.unitsForSale, IMPORTED_QUANTITIES_MAX, 'quantities').meta({
      description:
        'Those that files have given it, or that it was put up with. The latest is last.',
      examples: [[12, 10]],
    }),
    exportVersion: z
      .int()
      .min(0)
      .optional()
      .meta({
        description: 'Its version in the latest export whose quantity was edited and imported.',
        examples: [3],
      }),
    needed: field.unitsForSale.optional().meta({
      description: 'The units that open orders needed at the latest count.',
    }),
    isSubtracted: z
      .boolean({ error: 'must be true or false' })
      .optional()
      .meta({
        description: "The seller's answer about `needed`. Until there is one, they are subtracted.",
        examples: [true],
      }),
    lowered: field.unitsForSale.optional().meta({
      description: 'The units that the latest count has taken away, although it may be an old one.',
    }),
    doubts: listOf(z.enum(doubtFields), doubtFields.length, 'fields').meta({
      description: 'The values that a draft waits for. Publishing it empties this list.',
      examples: [[]],
    }),
  })
  .meta({
    description:
      'What the item remembers for `seller import` and the desk. Each count replaces it. Other ' +
      'programs can leave it out.',
  })

const handle = field.text(0, HANDLE_LENGTH_MAX).meta({
  description:
    'Your items with the same handle form a listing. An item that joins one takes its name, ' +
    'category, keywords, description and pictures.',
  examples: ['red-shoe'],
})

const optionText = field.text(1, OPTION_LENGTH_MAX)
const options = listOf(
  z.strictObject({ name: optionText, value: optionText }),
  OPTIONS_MAX,
  'options',
)
  .refine((given) => new Set(given.map(({ name }) => name)).size === given.length, {
    error: 'must name each option once',
  })
  .meta({
    description: 'What tells it from the other items of its listing. It needs a handle.',
    examples: [[{ name: 'Size', value: '42' }]],
  })

const picture = z
  .string({ error: 'must be a string' })
  .refine(
    (path) => path === picturePath(pictureHashIn(path)) && isPictureHash(pictureHashIn(path)),
    {
      error: 'must be the path of a picture, as an item shows it',
    },
  )

const isDraft = z.boolean({ error: 'must be true or false' }).meta({
  description:
    'Buyers can neither see nor buy a draft, but tills sell it. `false` publishes it, unless the ' +
    'operator has hidden it. Each variant has its own.',
  examples: [false],
})

function itemFields({ currency, itemLimits }: ItemRules) {
  const { itemNameMax, keywordsMax, keywordLengthMax } = itemLimits
  return {
    name: field.text(1, itemNameMax).meta({
      description: 'For a variant: the name of its listing, without the options.',
      examples: ['Red shoe'],
    }),
    category: field.category,
    keywords: listOf(field.text(1, keywordLengthMax), keywordsMax, 'keywords').meta({
      examples: [['red', 'shoe']],
    }),
    condition: field.condition,
    price: field.price(currency),
    ...details,
    sku: sku.optional(),
    handle: handle.optional(),
    options: options.optional(),
    isDraft: isDraft.optional(),
  }
}

export function itemRequest(rules: ItemRules) {
  const { itemNameMax } = rules.itemLimits
  return z
    .strictObject({
      ...itemFields(rules),
      quantity: field.unitsForSale,
      countId: countId.optional(),
      imported: imported.optional(),
    })
    .refine(({ handle, options = [] }) => options.length === 0 || Boolean(handle), {
      path: ['options'],
      error: 'need a handle',
    })
    .refine(
      ({ name, options = [] }) =>
        options.length === 0 || codePointLength(variantName(name, options)) <= itemNameMax,
      { path: ['name'], error: `must be at most ${itemNameMax} characters with its options` },
    )
}

/** What is left out stays as it is. An empty text removes a detail, the SKU or the handle. */
export function itemEdit(rules: ItemRules) {
  const pictures = listOf(picture, PICTURES_MAX, 'pictures').meta({
    description: 'Removes pictures, changes their order, or takes those of another item.',
    examples: [[]],
  })
  const count = z.strictObject({ id: countId, units: field.unitsForSale.optional() }).meta({
    description:
      'Sets the units in the warehouse, unless its latest count had this id. Without `units`, ' +
      'the item only remembers the id.',
  })
  return z.strictObject({ ...itemFields(rules), pictures, count }).partial()
}

const pricePercent = z
  .number({ error: 'must be a number' })
  .refine(isPercent, { error: percentRule })

const countOrChange = z
  .strictObject({
    id: countId,
    units: field.unitsForSale.optional(),
    change: field.unitsChange.optional(),
    mayOwe: z.literal(true, { error: 'must be true' }).optional(),
    ifId: countId.optional(),
    imported: imported.optional(),
  })
  .refine(({ units, change }) => units === undefined || change === undefined, {
    path: ['change'],
    error: 'must not be given with units',
  })
  .refine(({ change, mayOwe }) => mayOwe === undefined || change !== undefined, {
    path: ['mayOwe'],
    error: 'needs a change',
  })

/** In its output, `price` is what `pricePercent` makes of `ifPrice`. */
export function batchEdit(rules: ItemRules) {
  return itemEdit(rules)
    .extend({
      id: field.itemId,
      count: countOrChange.optional(),
      ifPrice: field.price(rules.currency).optional(),
      pricePercent: pricePercent.optional(),
    })
    .transform(({ pricePercent, ...edit }, context) => {
      const refuse = (path: string, message: string) => {
        context.addIssue({ code: 'custom', path: [path], message })
        return z.NEVER
      }
      if (pricePercent === undefined) return edit
      // Of the item's present price, a repeat would take the percentage a second time.
      if (edit.ifPrice === undefined) return refuse('ifPrice', 'must be given with pricePercent')
      if (edit.price !== undefined) return refuse('pricePercent', 'must not be given with price')
      const amount = changedBy(edit.ifPrice.amount, pricePercent)
      if (amount > AMOUNT_MAX) return refuse('pricePercent', 'makes the price too high')
      return { ...edit, price: { ...edit.ifPrice, amount } }
    })
}

type Given<Fields> = {
  readonly [Name in keyof Fields]: Fields[Name] extends (infer Entry)[] | undefined
    ? readonly Entry[] | Extract<Fields[Name], undefined>
    : Fields[Name]
}

export type ItemRequest = Given<z.output<ReturnType<typeof itemRequest>>>
export type ItemEdit = Given<z.output<ReturnType<typeof itemEdit>>>
/** An edit in a batch. */
export type BatchEdit = ItemEdit & {
  readonly id: string
  /** `change`: adds units, or takes away at most those for sale. `mayOwe`: the rest follows. */
  readonly count?: z.output<typeof countOrChange> | undefined
  /** The edit is refused if the item has another price. */
  readonly ifPrice?: Money | undefined
  /** Instead of `price`: changes `ifPrice` by so many percent. */
  readonly pricePercent?: number | undefined
}

const onePixel =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

export const pictureUpload = z.strictObject({
  base64: z.base64({ error: 'must be a file in base64' }).meta({ examples: [onePixel] }),
})
