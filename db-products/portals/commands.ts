/** The commands of the portals. What is never valid is refused here, before it is ordered. */
import { z } from 'zod'
import { CATEGORY_MAX, ITEM_PREFIX, partnerIdProblem } from '../../common/ids.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { isPlainText } from '../../common/unicode.ts'
import { command, integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'

export const ORDER_LINES_MAX = 100
const FIELDS_LENGTH_MAX = 4_096

export const partnerId = z.string().refine((id) => partnerIdProblem(id) === undefined, {
  error: ({ input }) => partnerIdProblem(String(input)),
})

/** Text that is no JSON object would stop every replica when the feed shows it. */
const fields = z
  .string()
  .max(FIELDS_LENGTH_MAX, { error: `must have at most ${FIELDS_LENGTH_MAX} characters as JSON` })
  .refine(isJsonObject, { error: 'must be a JSON object, nested at most 16 deep' })

function isJsonObject(text: string): boolean {
  try {
    return text.startsWith('{') && !/[\p{Cs}\0]/u.test(text) && isShallow(JSON.parse(text), 16)
  } catch {
    return false
  }
}

function isShallow(value: unknown, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return true
  return levels > 0 && Object.values(value).every((inner) => isShallow(inner, levels - 1))
}

const put = { id: partnerId, isNew: z.boolean(), fields }
const byId = z.object({ id: partnerId })

const ownProductId = partnerId.refine((id) => !id.startsWith(ITEM_PREFIX), {
  error: `must not begin with ${ITEM_PREFIX} here: only its seller can change such an item`,
})

export const putClient = command('putClient', z.object(put))
export const deleteClient = command('deleteClient', byId)

export const putProduct = command(
  'putProduct',
  z
    .object({
      ...put,
      id: ownProductId,
      name: field.itemName,
      price: integer(1, AMOUNT_MAX),
      quantity: integer(0, QUANTITY_MAX).optional(),
      category: integer(0, CATEGORY_MAX),
    })
    .transform((fields): typeof fields & { countsRename?: true | undefined } => ({
      ...fields,
      // Carts notice a new name. Commands of versions before 10 lack this.
      countsRename: true,
    })),
)
export const deleteProduct = command('deleteProduct', z.object({ id: ownProductId }))

export const putOrder = command(
  'putOrder',
  z.object({
    ...put,
    fields: fields.optional(),
    clientId: z.union([z.literal(''), partnerId]),
    lines: z
      .array(z.object({ productId: partnerId, quantity: integer(0, QUANTITY_MAX) }))
      .max(2 * ORDER_LINES_MAX, { error: `must be at most ${2 * ORDER_LINES_MAX}` }),
    deliver: z.boolean(),
  }),
)
export const deleteOrder = command('deleteOrder', byId)

export const label = z.string().max(2_048).refine(isPlainText)

export const putBookmark = command(
  'putBookmark',
  z.object({
    name: label,
    cursor: label.optional(),
    holder: label,
    claimMs: integer(0, 2 ** 32),
    takesOver: z.boolean(),
  }),
)

export type PutClient = z.output<typeof putClient>
export type DeleteClient = z.output<typeof deleteClient>
export type PutProduct = z.output<typeof putProduct>
export type DeleteProduct = z.output<typeof deleteProduct>
export type PutOrder = z.output<typeof putOrder>
export type DeleteOrder = z.output<typeof deleteOrder>
export type PutBookmark = z.output<typeof putBookmark>

export type PartnerCommand =
  | PutClient
  | DeleteClient
  | PutProduct
  | DeleteProduct
  | PutOrder
  | DeleteOrder
  | PutBookmark
