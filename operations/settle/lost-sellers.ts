/** Removes the items of sellers whose accounts are lost. Nobody would hear of their sales. */
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { pagesOf } from '../../common/pages.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'
import { newWrite, withDeadline } from '../cluster/office/calls.ts'
import { type Steps, unlessRefused } from './steps.ts'

export type LostItem = {
  readonly id: string
  readonly name: string
  /** Units that were for sale. */
  readonly quantity: number
  /** False: it lies in stores, whose tills go on selling and delivering it. */
  readonly isRemoved: boolean
}

export type LostSeller = { readonly sellerId: number; readonly items: readonly LostItem[] }

/** Undefined if the seller has an account, or no items in this group. Throws AppError. */
export async function removeItemsIfLost(
  sellerId: number,
  group: ProductGroup,
  { customers }: Pick<Steps, 'customers'>,
): Promise<LostSeller | undefined> {
  if (sellerId === HOUSE_SELLER) return undefined
  try {
    await customers.getAccount({ context: {}, role: 'SELLER', id: sellerId }, withDeadline())
    return undefined
  } catch (error) {
    if (!(error instanceof AppError && error.code === 'ACCOUNT_NOT_FOUND')) throw error
  }
  const items: LostItem[] = []
  const pages = pagesOf((cursor) =>
    group.listSellerItems({ context: {}, sellerId, cursor, limit: 100 }, withDeadline()),
  )
  for await (const page of pages) {
    for (const { id, name, quantity } of page.items) {
      const removal = group.removeItems(
        { context: newWrite(), sellerId, itemIds: [id] },
        withDeadline(),
      )
      items.push({ id, name, quantity, isRemoved: (await unlessRefused(removal)) !== undefined })
    }
  }
  return items.length > 0 ? { sellerId, items } : undefined
}
