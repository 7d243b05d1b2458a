/** Fields that the calls of the portals share. */
import { z } from 'zod'
import { businessPattern, businessRule, idOfKey } from '../../common/businesses.ts'
import { portalIdProblem } from '../../common/ids.ts'
import { jsonIn } from '../../common/json.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { SLOTS } from '../../common/product-groups.ts'
import { isPlainText } from '../../common/unicode.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { category, lineQuantity } from '../fields.ts'

/** Of a client, a product or an order. The business chooses it. */
export const chosenId = z.string().refine((id) => portalIdProblem(id) === undefined, {
  error: ({ input }) => portalIdProblem(String(input)),
})

export const businessName = z.string().regex(businessPattern, `must be ${businessRule}`)

/** Undefined for a key without a name, and in all commands before data version 30. */
export const business = unlessEmpty(businessName)

export const rowKey = z
  .string()
  .refine((key) => z.object({ business, id: chosenId }).safeParse(idOfKey(key)).success)

const FIELDS_LENGTH_MAX = 4_096

/** Text that is no JSON object would stop every replica when the feed shows it. */
export const freeFields = z
  .string()
  .max(FIELDS_LENGTH_MAX, { error: `must have at most ${FIELDS_LENGTH_MAX} characters as JSON` })
  .refine(isJsonObject, { error: 'must be a JSON object, nested at most 16 deep' })

function isJsonObject(text: string): boolean {
  const value = text.startsWith('{') && !/[\p{Cs}\0]/u.test(text) ? jsonIn(text) : undefined
  return value !== undefined && isShallow(value, 16)
}

function isShallow(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return levels > 0 && Object.values(value).every((inner) => isShallow(inner, levels - 1))
}

/** What all commands that put something begin with. */
export const putFields = z.object({ id: chosenId, isNew: z.boolean(), fields: freeFields })

export const label = z.string().max(2_048).refine(isPlainText)

export const ORDER_LINES_MAX = 100

export const orderedUnits = z
  .array(z.object({ productId: chosenId, quantity: integer(0, QUANTITY_MAX) }))
  .max(2 * ORDER_LINES_MAX, { error: `must be at most ${2 * ORDER_LINES_MAX}` })

export type OrderedUnits = z.output<typeof orderedUnits>[number]

/** The portals must not be able to name the reservation of a purchase. */
export const reservationOfOrder = z.string().regex(/^order:\d{1,16}$/)

export const positive = integer(1, Number.MAX_SAFE_INTEGER)

export const otherGroups = z.array(integer(2, SLOTS)).max(SLOTS)

export const partLines = z
  .array(
    z.object({
      serial: positive,
      category,
      sellerId: positive,
      name: z
        .string()
        .max(2_048)
        .regex(/^[^\p{Cs}\0]*$/u),
      quantity: lineQuantity,
      price: integer(0, AMOUNT_MAX),
    }),
  )
  .max(2 * ORDER_LINES_MAX)
