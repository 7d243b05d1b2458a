/** Takes the units of a lost payment off sale while it waits, and puts them back after a refund. */
import { groupOfItem } from '../../../../common/product-groups.ts'
import { type ProductGroup, unkeyedContext } from '../../../../roles/server/groups.ts'
import { type Followed, modeOf } from './provider.ts'
import type { RecordsCall } from './records.ts'
import { goodsOf, sellerIdIn, unbookedOf } from './shares.ts'

type Counting = Pick<RecordsCall, 'withDeadline'> & {
  /** From the first group on. */
  readonly groups: readonly ProductGroup[]
  readonly restock: boolean
}

/** Resolves with what it has done, in a few words. A repeat does nothing. */
export async function countLostUnits(
  { lost, details }: Followed,
  { groups, restock, withDeadline }: Counting,
): Promise<string[]> {
  if (lost.kind !== 'payment') return []
  const { lines: all } = unbookedOf(goodsOf(lost, details), lost.booked)
  const own = all.filter(({ sender }) => sellerIdIn(sender) !== undefined)
  const steps: string[] = []
  for (const [place, group] of groups.entries()) {
    const lines = own.filter(({ itemId }) => groupOfItem(itemId) === place + 1)
    if (lines.length === 0) continue
    const sale = { purchaseId: lost.purchaseId, lines, mode: modeOf(lost), restock }
    const { moved } = await group.countLostUnits(
      { context: unkeyedContext(), ...sale },
      withDeadline(),
    )
    for (const { itemId, quantity } of moved) {
      const units = `${quantity} × ${itemId}`
      steps.push(restock ? `put ${units} back on sale` : `took ${units} off sale`)
    }
  }
  return steps
}
