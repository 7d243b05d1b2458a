/**
 * The JSON that businesses send and get. They write prices as decimals (2.50), and numbers as
 * numbers or as text. Fields that Agora does not know are stored, and come back.
 */
import { z } from 'zod'
import { AppError, messageOf } from '../common/errors.ts'
import { CATEGORY_MAX, ITEM_PREFIX } from '../common/ids.ts'
import {
  type Currency,
  formatAmount,
  isAmount,
  type Money,
  parseAmount,
  QUANTITY_MAX,
} from '../common/money.ts'
import { tidyName } from '../common/unicode.ts'
import type { ShownClient, ShownItem, ShownOrder } from '../db-products/api.ts'

/** As text, without rounding noise or zeros at the end: 0.1 + 0.2 and "0.300" are "0.3". */
const decimal = z
  .union([z.number().transform((value) => value.toPrecision(15)), z.string().trim()], {
    error: ({ input }) => (input === undefined ? 'is missing' : 'must be a number'),
  })
  .transform((text) => text.replace(/^(\d+)(?:\.0*|(\.\d*[1-9])0*)$/, '$1$2'))

const units = decimal
  .refine((text) => /^\d+$/.test(text) && Number(text) <= QUANTITY_MAX, {
    error: `must be a whole number from 0 to ${QUANTITY_MAX}`,
  })
  .transform(Number)

const price = ({ currency, currencyDecimals }: Currency) =>
  decimal
    .transform((text) => parseAmount(text, currencyDecimals) ?? 0)
    .refine(isAmount, { error: `must be above 0, with no more decimals than ${currency} has` })

const name = z
  .string({ error: ({ input }) => (input === undefined ? 'is missing' : 'must be text') })
  .refine((text) => text.trim() !== '', { error: 'must not be blank' })

const object = { error: 'must be a JSON object' }

/** All readers throw INVALID_ARGUMENT. `fields` is the rest of the document, as JSON. */
export function readClient(data: string) {
  const given = jsonIn(data)
  check(z.looseObject({ name }, object), given)
  return { fields: fieldsOf(given, []) }
}

/** An update may leave out `quantity`. */
export function readProduct(data: string, { categoryNames, isNew, ...currency }: ProductOptions) {
  const given = jsonIn(data)
  const shape = { name, price: price(currency), quantity: isNew ? units : units.optional() }
  const product = check(z.looseObject(shape, object), given)
  const typed = typeof product.category === 'string' ? tidyName(product.category).toLowerCase() : ''
  const [named = 0] =
    Object.entries(categoryNames).find(([, one]) => one.toLowerCase() === typed) ?? []
  const category = units.safeParse(product.category).data ?? Number(named)
  return {
    name: tidyName(product.name),
    price: product.price,
    ...(product.quantity !== undefined && { quantity: product.quantity }),
    category: category <= CATEGORY_MAX ? category : 0,
    fields: fieldsOf(given, ['PID', 'name', 'price', 'quantity', 'held', 'itemId']),
  }
}

type ProductOptions = Currency & {
  readonly categoryNames: Readonly<Record<number, string>>
  readonly isNew: boolean
}

const productId = z.union([z.string(), z.int().transform(String)], { error: 'must be text' })

const line = z
  .looseObject({ PID: productId.optional(), id: productId.optional(), quantity: units }, object)
  .refine(({ PID, id }) => (PID ?? id) !== undefined, { error: 'needs a PID' })
  .transform(({ PID, id, quantity }) => ({ productId: PID ?? id ?? '', quantity }))

const order = z
  .looseObject(
    {
      products: z.array(line, { error: 'must be a list' }).optional(),
      state: z
        .enum(['open', 'delivered'], {
          error: 'must be open or delivered. DeleteOrder cancels an order',
        })
        .optional(),
    },
    { error: 'must be a list of products, or an object with one' },
  )
  .refine(({ products, state }) => (products ?? state) !== undefined, {
    path: ['products'],
    error: 'is missing',
  })

export function readOrder(data: string) {
  const json = jsonIn(data)
  const given = Array.isArray(json) ? { products: json } : json
  const { products = [], state } = check(order, given)
  const fields = fieldsOf(given, ['OID', 'CID', 'state', 'products', 'total', 'currency'])
  return { lines: products, deliver: state === 'delivered', ...(fields !== '{}' && { fields }) }
}

function jsonIn(data: string): unknown {
  try {
    return JSON.parse(data)
  } catch (error) {
    const message = `data is not JSON: ${messageOf(error)}`
    throw new AppError('INVALID_ARGUMENT', { message })
  }
}

/** A long list can have thousands of problems. */
const problemsNamedMax = 5

function check<Parsed>(shape: z.ZodType<Parsed>, given: unknown): Parsed {
  const parsed = shape.safeParse(given)
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues
    .slice(0, problemsNamedMax)
    .map(({ path, message }) => `${path.join('.') || 'data'} ${message}`)
  throw new AppError('INVALID_ARGUMENT', { message: problems.join('; ') })
}

/** `known` has also the fields that Agora adds, so that what was retrieved can be sent back. */
function fieldsOf(given: unknown, known: readonly string[]): string {
  const others = Object.entries(given as object).filter(([field]) => !known.includes(field))
  try {
    return JSON.stringify(Object.fromEntries(others))
  } catch {
    throw new AppError('INVALID_ARGUMENT', { message: 'data is nested too deeply' })
  }
}

export function clientDocument({ fields }: ShownClient) {
  return fields
}

export function productDocument(
  { id, name, price, quantity, held, product }: ShownItem,
  decimals: number,
) {
  const PID = product?.id ?? `${ITEM_PREFIX}${id}`
  return {
    PID,
    name,
    price: decimalOf(price, decimals),
    quantity,
    held,
    itemId: id,
    ...product?.fields,
  }
}

export function orderDocument(
  { id, clientId, state, lines, total, fields }: ShownOrder,
  decimals: number,
) {
  const products = lines.map(({ productId: PID, name, price, quantity }) => {
    return { PID, name, price: decimalOf(price, decimals), quantity }
  })
  const { currency } = total
  return {
    OID: id,
    CID: clientId,
    state,
    products,
    total: decimalOf(total, decimals),
    currency,
    ...fields,
  }
}

function decimalOf({ amount }: Money, decimals: number): number {
  return Number(formatAmount(amount, decimals))
}
