/** Checks a form by the rules of the servers, so that nothing is saved while any of it is wrong. */
import '../without-eval.ts'
import type { ZodType } from 'zod'
import type { FieldProblem } from '../../../common/errors.ts'
import { itemLimits } from '../../../common/listings.ts'
import type { ItemEdit, ItemRequest } from '../../../seller/api.ts'
import { itemEdit, itemRequest } from '../../../seller/api/item-requests.ts'
import { unitsForSale } from '../../../roles/api/fields.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { priceHint, settings } from '../../kit/market.ts'

export const limits = settings.itemLimits ?? itemLimits
const rules = { currency: settings.currency, itemLimits: limits }
const requestRules = itemRequest(rules)
const editRules = itemEdit(rules).extend({ quantity: unitsForSale })

function problemsBy(schema: ZodType, given: ItemEdit): FieldProblem[] {
  return (schema.safeParse(given).error?.issues ?? []).map(({ path, message }) => ({
    path: path.join('.'),
    // The rules speak of cents, which nobody has typed.
    message: path[0] === 'price' && (given.price?.amount ?? 0) <= 0 ? priceHint : message,
  }))
}

export const requestProblems = (request: ItemRequest): FieldProblem[] =>
  problemsBy(requestRules, request)

export const editProblems = (edit: ItemEdit & { readonly quantity: number }): FieldProblem[] =>
  problemsBy(editRules, edit)

/** Throws what a server would, unless there are no problems. */
export function refuse(errors: readonly FieldProblem[]): void {
  if (errors.length > 0) throw new ApiProblem(400, { errors })
}
