/** Takes back the edits of an import. What has changed again since then stays as it is. */
import type { BatchEdit, ItemEdit, CatalogueItem as OwnItem } from '../api.ts'
import { listingNameOf } from './plan/compare.ts'
import type { Plan, PlannedEdit } from './plan/types.ts'

/**
 * An edit, what it replaces, and the item's version before it. It is plain JSON, and can be kept
 * before the edit is sent.
 */
export type Reversal = PlannedEdit & { readonly before: ItemEdit; readonly version: number }

type Field = Exclude<keyof ItemEdit, 'count'>

const fieldsOf = ({ id: _, count: __, ...fields }: BatchEdit): Field[] =>
  Object.keys(fields) as Field[]

/** As an edit would give it. */
function valueIn(item: OwnItem, field: Field): unknown {
  if (field === 'name') return listingNameOf(item)
  if (field === 'isDraft') return item.isDraft === true
  return item[field] ?? (field === 'options' ? [] : '')
}

/** Of the edits that a seller would notice. `own`: the items that the plan was made for. */
export function reversalsOf({ edits, differences }: Plan, own: readonly OwnItem[]): Reversal[] {
  const differing = new Set(differences.map(({ id }) => id))
  const byId = new Map(own.map((item) => [item.id, item]))
  return edits.flatMap((planned) => {
    const item = byId.get(planned.edit.id)
    if (item === undefined || !differing.has(item.id)) return []
    const values = fieldsOf(planned.edit).map((field) => [field, valueIn(item, field)])
    const count = planned.edit.count && { id: item.countId ?? 'undone', units: item.warehouse }
    return { ...planned, before: { ...Object.fromEntries(values), count }, version: item.version }
  })
}

/**
 * `own`: the items as they are now. Sending the edits twice has the same effect as once, and they
 * overwrite no sale and no price that comes in between. `stockKept`: how many items keep their stock,
 * because the seller may have corrected it already.
 */
export function undoingEdits(
  reversals: readonly Reversal[],
  own: readonly OwnItem[],
): { readonly edits: PlannedEdit[]; readonly stockKept: number } {
  const byId = new Map(own.map((item) => [item.id, item]))
  let stockKept = 0
  // The last one first: an earlier edit may have freed the SKU that a later one took.
  const edits = reversals.toReversed().flatMap((reversal) => {
    const { before, version: _, ...planned } = reversal
    const item = byId.get(planned.edit.id)
    if (item === undefined) return []
    const values = fieldsOf(planned.edit)
      .filter((field) => isSame(valueIn(item, field), planned.edit[field]))
      .map((field): [string, unknown] => [field, before[field]])
    if (values.some(([field]) => field === 'price')) values.push(['ifPrice', item.price])
    const count = formerCount(reversal, item)
    if (count === 'unclear') stockKept += 1
    else if (count !== undefined) values.push(['count', count])
    return values.length === 0
      ? []
      : { ...planned, edit: { id: item.id, ...Object.fromEntries(values) } }
  })
  return { edits, stockKept }
}

const isSame = (some: unknown, other: unknown): boolean =>
  JSON.stringify(some) === JSON.stringify(other)

/** Takes back only the units that the count has added or removed, so sold units stay sold. */
function formerCount(
  { edit: { count: counted }, before: { count: before }, version }: Reversal,
  item: OwnItem,
): BatchEdit['count'] | 'unclear' {
  if (counted === undefined || before === undefined || item.countId !== counted.id) return undefined
  const change = counted.units === undefined ? 0 : (before.units ?? 0) - counted.units
  if (change === 0) return { id: before.id }
  // Sales leave the version as it is, and the seller's edits raise it.
  const mayBeCorrected = item.version > version + 1 && item.warehouse !== counted.units
  return mayBeCorrected ? 'unclear' : { id: before.id, change }
}
