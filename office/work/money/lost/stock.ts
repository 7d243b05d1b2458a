/** Takes the units of a lost payment off sale while it waits, and puts them back after a refund. */
import type { Credit } from '../../../../common/lost-payments.ts'
import { groupOfItem } from '../../../../common/product-groups.ts'
import { type ProductGroup, unkeyedContext } from '../../../../roles/server/groups.ts'
import { type Followed, modeOf } from './provider.ts'
import type { RecordsCall } from './records.ts'
import { goodsOf, planOf, sellerIdIn } from './shares.ts'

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
  const known = { ...details, goods: goodsOf(lost, details), booked: lost.booked }
  // A group puts back only what it has taken.
  const { lines: all } = restock ? known.goods : planOf(known).unbooked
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
    const back = ({ itemId, quantity }: Units): string => `put ${quantity} × ${itemId} back on sale`
    steps.push(...moved.map((units) => (restock ? back(units) : takenText(units, lines))))
  }
  return steps
}

type Units = Credit['lines'][number]

/** `sold` has the units that should have left the stock. */
export function takenText({ itemId, quantity }: Units, sold: readonly Units[]): string {
  const all = sold.find((line) => line.itemId === itemId)?.quantity ?? 0
  return quantity === all
    ? `took ${all} × ${itemId} off sale`
    : `took only ${quantity} of ${all} × ${itemId} off sale, so ask the seller to check the stock`
}
