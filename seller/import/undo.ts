/** Takes back the edits of an import. What has changed again since then stays as it is. */
import type { BatchEdit, ItemEdit, CatalogueItem as OwnItem, SellerClient } from '../api.ts'
import { listingNameOf } from './plan/compare.ts'
import { countOf } from './plan/stock.ts'
import type { Plan, PlannedEdit } from './plan/types.ts'
import { sendEdits } from './send.ts'
import {
  type Counting,
  countIdOf,
  effectOf,
  type StockWarning,
  undoingCount,
} from './undo-count.ts'

/**
 * An edit, what it replaces, and the item's version before it. It is plain JSON, and can be kept
 * before the edit is sent.
 */
export type Reversal = PlannedEdit & Counting & { readonly before: ItemEdit }

type Field = Exclude<keyof ItemEdit, 'count'>

const fieldsOf = ({ id: _, count: __, ...fields }: BatchEdit): Field[] =>
  Object.keys(fields) as Field[]

/** As an edit would give it. */
function valueIn(item: OwnItem, field: Field): unknown {
  if (field === 'name') return listingNameOf(item)
  if (field === 'isDraft') return item.isDraft === true
  return item[field] ?? (field === 'options' ? [] : '')
}

const isSame = (some: unknown, other: unknown): boolean =>
  JSON.stringify(some) === JSON.stringify(other)

/** Those in which the item has what the edit gives it. */
const fieldsInForce = (edit: BatchEdit, item: OwnItem): Field[] =>
  fieldsOf(edit).filter((field) => isSame(valueIn(item, field), edit[field]))

const only = (fields: readonly Field[], edit: ItemEdit): ItemEdit =>
  Object.fromEntries(fields.map((field) => [field, edit[field]]))

/**
 * Of the edits that a seller would notice. `own`: the items that the plan was made for. `begun`:
 * the reversals of the interrupted import that this one continues.
 */
export function reversalsOf(
  { edits, differences }: Plan,
  own: readonly OwnItem[],
  begun: readonly Reversal[] = [],
): Reversal[] {
  const differing = new Set(differences.map(({ id }) => id))
  const byId = new Map(own.map((item) => [item.id, item]))
  const reversals = new Map(begun.map((one) => [one.edit.id, one]))
  for (const planned of edits) {
    const item = byId.get(planned.edit.id)
    const first = reversals.get(planned.edit.id)
    const matters = first || differing.has(planned.edit.id) || planned.edit.count?.change
    if (item === undefined || !matters) continue
    const values = fieldsOf(planned.edit).map((field) => [field, valueIn(item, field)])
    const { warehouse: units, imported } = item
    const count = planned.edit.count && { id: countIdOf(item), units, imported }
    const before = { ...Object.fromEntries(values), count }
    const reversal = { ...planned, before, version: item.version }
    reversals.set(item.id, first ? joined(first, reversal, item) : reversal)
  }
  return [...reversals.values()]
}

/** One reversal for two edits. `item` is as it was between them. */
function joined(first: Reversal, second: Reversal, item: OwnItem): Reversal {
  const fields = fieldsInForce(first.edit, item)
  const { edit, before, version, earlier } = joinedCounts(first, second, item)
  return {
    line: second.line,
    reach: Math.max(first.reach, second.reach),
    edit: { ...only(fields, first.edit), ...second.edit, count: edit.count },
    before: { ...second.before, ...only(fields, first.before), count: before.count },
    version,
    earlier,
  }
}

function joinedCounts(first: Reversal, second: Reversal, item: OwnItem) {
  const effect = effectOf(first, item)
  if (second.edit.count === undefined || effect === 'unknown') return first
  if (effect === 'none' || effect === 'replaced') return second
  return { ...first, edit: second.edit, earlier: { ...effect, id: countIdOf(item) } }
}

/**
 * Turns the items that an import has added into drafts, if units of them are gone. If they were
 * removed instead, importing the file again would put those units on sale a second time.
 */
export function draftingEdits(added: readonly OwnItem[]): PlannedEdit[] {
  return added.flatMap((item) => {
    const { imported } = item
    if (!imported || item.quantity >= (imported.quantities.at(-1) ?? 0)) return []
    const doubts = imported.doubts.length > 0 ? imported.doubts : ['quantity' as const]
    const count = countOf(item, 'undo', { ...imported, doubts })
    return { line: 0, reach: 1, edit: { id: item.id, isDraft: true, count } }
  })
}

/** The names of the items whose stock the seller must look at. */
export type StockWarnings = Record<StockWarning, string[]>

/**
 * `own`: the items as they are now. Sending the edits twice has the same effect as once, and they
 * overwrite no sale and no price that comes in between.
 */
export function undoingEdits(
  reversals: readonly Reversal[],
  own: readonly OwnItem[],
): { readonly edits: PlannedEdit[]; readonly warnings: StockWarnings } {
  const byId = new Map(own.map((item) => [item.id, item]))
  const warnings: StockWarnings = { edited: [], unknown: [], short: [] }
  // The last one first: an earlier edit may have freed the SKU that a later one took.
  const edits = reversals.toReversed().flatMap((reversal) => {
    const { line, reach } = reversal
    const item = byId.get(reversal.edit.id)
    if (item === undefined) return []
    const values = only(fieldsInForce(reversal.edit, item), reversal.before)
    const { count, warnings: ofItem } = undoingCount(reversal, item)
    for (const warning of ofItem) warnings[warning].push(item.name)
    const edit = {
      ...values,
      ...(values.price && { ifPrice: item.price }),
      ...(count && { count }),
    }
    return Object.keys(edit).length === 0 ? [] : { line, reach, edit: { id: item.id, ...edit } }
  })
  return { edits, warnings }
}

/** `refused`: how many items the servers have not changed back, or only their stock. */
export type Undone = {
  readonly restored: number
  readonly refused: number
  readonly warnings: StockWarnings
}

/** After a failure, call it again with the items as they are then. */
export async function undoEdits(
  client: Pick<SellerClient, 'editItems'>,
  reversals: readonly Reversal[],
  own: readonly OwnItem[],
): Promise<Undone> {
  const { edits, warnings } = undoingEdits(reversals, own)
  const refused: PlannedEdit[] = []
  await sendEdits(client, edits, ({ status }, planned) => {
    if (status !== 'edited') refused.push(planned)
  })
  // A price or an SKU that cannot be changed back must not keep the import's units on sale.
  const counts = refused.flatMap(({ line, edit }) =>
    edit.count && fieldsOf(edit).length > 0
      ? { line, reach: 1, edit: { id: edit.id, count: edit.count } }
      : [],
  )
  await sendEdits(client, counts, () => {})
  return { restored: edits.length - refused.length, refused: refused.length, warnings }
}
