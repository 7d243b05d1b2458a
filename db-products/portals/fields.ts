/** Fields that the calls of the portals share. */
import { z } from 'zod'
import { portalIdProblem } from '../../common/ids.ts'
import { jsonIn } from '../../common/json.ts'
import { isPlainText } from '../../common/unicode.ts'

/** Of a client, a product or an order. The business chooses it. */
export const chosenId = z.string().refine((id) => portalIdProblem(id) === undefined, {
  error: ({ input }) => portalIdProblem(String(input)),
})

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
