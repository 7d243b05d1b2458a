/**
 * Puts up an item, or all variants of a listing. After a lost answer the same attempt can be
 * repeated, and adds nothing twice. After a refusal nothing of it is left.
 */
import type { FieldProblem } from '../../../common/errors.ts'
import { sharedDetails } from '../../../common/item-details.ts'
import type { ItemRequest, SellerClient } from '../../../seller/api.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { hasCode, isUndecided } from '../../kit/words.ts'
import { rowPath } from './plan.ts'

export type Attempt = {
  readonly idempotencyKey: string
  /** One item, or variants with a handle that no other attempt has. */
  readonly items: readonly ItemRequest[]
}

type Client = Pick<SellerClient, 'createItem' | 'createItems' | 'getItem' | 'removeItems'>

/** So many variants fit into a batch, even with the longest names and codes. */
const VARIANTS_AT_ONCE = 25

/** Resolves with the id of the first item. */
export async function putUp(seller: Client, { items, idempotencyKey }: Attempt): Promise<string> {
  const [first, ...others] = items
  if (first === undefined) throw new RangeError('An attempt has an item')
  if (first.handle === undefined) {
    return (await seller.createItem(first, { idempotencyKey }).catch(atSku)).item.id
  }
  const ids: string[] = []
  try {
    // The first one founds the listing. The others take what it shares, and need not carry that.
    await addVariants(seller, [first], ids)
    for (let from = 0; from < others.length; from += VARIANTS_AT_ONCE) {
      await addVariants(seller, others.slice(from, from + VARIANTS_AT_ONCE).map(joining), ids)
    }
  } catch (error) {
    if (!isUndecided(error) && ids.length > 0) await seller.removeItems(ids)
    throw error
  }
  return ids[0] ?? ''
}

/** Rethrows an error, and blames the SKU if that is taken. */
export function atSku(error: unknown): never {
  if (!(error instanceof ApiProblem && hasCode(error, 'ID_TAKEN'))) throw error
  throw new ApiProblem(409, { errors: [{ path: 'sku', message: error.detail }] })
}

function joining(item: ItemRequest): ItemRequest {
  const withoutShared = Object.fromEntries(sharedDetails.map((name) => [name, undefined]))
  return { ...item, keywords: [], ...withoutShared }
}

/** Adds to `ids` those that are in the listing now, and throws if that is not all of them. */
async function addVariants(
  seller: Client,
  variants: readonly ItemRequest[],
  ids: string[],
): Promise<void> {
  const errors: FieldProblem[] = []
  for (const [place, result] of (await seller.createItems(variants)).entries()) {
    const { handle, options = [] } = variants[place] ?? {}
    if (result.status === 'invalid') errors.push(...result.errors)
    else if (
      result.status === 'created' ||
      (await seller.getItem(result.id)).item.handle === handle
    )
      ids.push(result.id)
    else
      errors.push({ path: rowPath(options, 'sku'), message: `Product ${result.id} has this SKU` })
  }
  if (errors.length > 0) throw new ApiProblem(400, { errors })
}
