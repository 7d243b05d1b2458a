/**
 * Takes back what the count of an import has added or removed. Only the marketplace knows how much
 * that was, because units may have sold between the preview and the count.
 */
import { formerIdWithoutDoubts } from '../../common/former-count-ids.ts'
import type { BatchEdit, CatalogueItem as OwnItem } from '../api.ts'

type Count = NonNullable<BatchEdit['count']>
type Effect = NonNullable<OwnItem['lastCount']>

/** A count that an import has planned, and the item as the import saw it. */
export type Counting = {
  readonly edit: { readonly count?: Count | undefined }
  readonly before: { readonly count?: Count | undefined }
  readonly version: number
  /** If the import was continued: the latest count of its earlier runs, and the effect of them all. */
  readonly earlier?: (Effect & { readonly id: string }) | undefined
}

export const countIdOf = (item: OwnItem): string => item.countId ?? 'undone'

/**
 * - `none`: the count has not arrived, or is taken back already
 * - `replaced`: another count has come since
 * - `unknown`: a release before 0.5.0 has stored the count, without its effect
 */
export function effectOf(
  { edit: { count }, before, earlier }: Counting,
  item: OwnItem,
): Effect | 'none' | 'replaced' | 'unknown' {
  const { lastCount } = item
  const id = countIdOf(item)
  // Publishing a draft shortens an id that 0.5.0 has stored.
  const isLatest = (some: string): boolean => id === some || id === formerIdWithoutDoubts(some)
  if (count === undefined || before.count === undefined || id === before.count.id) return 'none'
  if (id === earlier?.id) return earlier
  if (!isLatest(count.id)) return isLatest(before.count.id) ? 'none' : 'replaced'
  if (lastCount === undefined) return 'unknown'
  return {
    added: lastCount.added + (earlier?.added ?? 0),
    addedByHand: lastCount.addedByHand + (earlier?.addedByHand ?? 0),
  }
}

/**
 * Why the seller must look at an item's stock.
 * - `edited`: the seller has changed it since, perhaps to correct the import
 * - `unknown`: see effectOf()
 * - `short`: units that the count has added are held, sold or in stores, so the item owes them
 */
export type StockWarning = 'edited' | 'unknown' | 'short'

type Undoing = { readonly count?: Count; readonly warnings: readonly StockWarning[] }

const untouched: Undoing = { warnings: [] }

const withWarning = (warning: StockWarning, undoing: Undoing = untouched): Undoing => ({
  ...undoing,
  warnings: [warning, ...undoing.warnings],
})

export function undoingCount(counting: Counting, item: OwnItem): Undoing {
  const effect = effectOf(counting, item)
  if (effect === 'none') return untouched
  const { units, change } = counting.edit.count ?? {}
  const isOnlyId = (units ?? change ?? counting.earlier) === undefined
  if (effect === 'replaced') return isOnlyId ? untouched : withWarning('edited')
  if (effect === 'unknown') return isOnlyId ? takingBack(0, counting, item) : guess(counting, item)

  const { added, addedByHand } = effect
  // A change by hand in the other direction may have corrected the count. A removal is taken for a
  // loss instead, such as breakage, if it is smaller than the count and all added units are left.
  const isCorrected =
    added < 0
      ? addedByHand > 0
      : added > 0 && addedByHand < 0 && (added <= -addedByHand || added > item.warehouse)
  if (!isCorrected) return takingBack(added, counting, item)
  const rest = added < 0 ? Math.min(0, added + addedByHand) : Math.max(0, added + addedByHand)
  return withWarning('edited', takingBack(rest, counting, item))
}

/** For a count whose effect is unknown. Takes away what the preview has shown, and adds nothing. */
function guess(counting: Counting, item: OwnItem): Undoing {
  const { units, change = 0 } = counting.edit.count ?? {}
  const added = units === undefined ? change : units - (counting.before.count?.units ?? 0)
  // Sales leave the version as it is, and the seller's edits raise it.
  const mayBeCorrected = item.version > counting.version + 1 && item.warehouse !== units
  if (added <= 0 || mayBeCorrected) return withWarning('unknown')
  return withWarning('unknown', takingBack(added, counting, item))
}

function takingBack(added: number, { before }: Counting, item: OwnItem): Undoing {
  // A record of 0.5.0 has no `imported`. The marketplace then finds it in the id.
  const { id = countIdOf(item), imported: known } = before.count ?? {}
  // She may have put those units back by hand, which the item no longer knows.
  const imported = known && { ...known, lowered: undefined }
  if (added === 0) return { count: { id, imported }, warnings: [] }
  const isShort = added > Math.min(item.quantity, item.warehouse)
  return {
    count: { id, imported, change: -added, mayOwe: true },
    warnings: isShort ? ['short'] : [],
  }
}
