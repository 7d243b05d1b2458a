/** Takes back the edits of an import. What has changed again since then stays as it is. */
import type { BatchEdit, ItemEdit, CatalogueItem as OwnItem } from '../api.ts'
import { listingNameOf } from './plan/compare.ts'
import type { Plan, PlannedEdit } from './plan/types.ts'

/** An edit, and what it replaces. It is plain JSON, and can be kept before the edit is sent. */
export type Reversal = PlannedEdit & { readonly before: ItemEdit }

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
    return { ...planned, before: { ...Object.fromEntries(values), count } }
  })
}

/** `own`: the items as they are now. Sending the edits twice has the same effect as once. */
export function undoingEdits(
  reversals: readonly Reversal[],
  own: readonly OwnItem[],
): PlannedEdit[] {
  const byId = new Map(own.map((item) => [item.id, item]))
  // The last one first: an earlier edit may have freed the SKU that a later one took.
  return reversals.toReversed().flatMap(({ before, ...planned }) => {
    const item = byId.get(planned.edit.id)
    if (item === undefined) return []
    const values = fieldsOf(planned.edit)
      .filter((field) => isSame(valueIn(item, field), planned.edit[field]))
      .map((field): [string, unknown] => [field, before[field]])
    const count = formerCount(planned.edit.count, before.count, item)
    if (count !== undefined) values.push(['count', count])
    return values.length === 0
      ? []
      : { ...planned, edit: { id: item.id, ...Object.fromEntries(values) } }
  })
}

const isSame = (some: unknown, other: unknown): boolean =>
  JSON.stringify(some) === JSON.stringify(other)

type Count = ItemEdit['count']

/** Takes back only the units that the count has added or removed, so sold units stay sold. */
function formerCount(counted: Count, before: Count, item: OwnItem): Count {
  if (counted === undefined || before === undefined || item.countId !== counted.id) return undefined
  if (counted.units === undefined) return { id: before.id }
  const added = counted.units - (before.units ?? 0)
  return { id: before.id, units: Math.max(0, item.warehouse - added) }
}
