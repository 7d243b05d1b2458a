/**
 * Reads what imports up to 0.5.0 have noted in the id of a count. Such ids are in items that were
 * not counted since, in log entries, stored results and the Undo records of browsers.
 *
 * `0010 v3>5 price?` means: a file had 10 units, of which open orders needed 2, one for each zero.
 * An export of the item's version 3 was edited to 5. The item is a draft that waits for its price.
 * Instead of 17 zeros or more, the number follows in brackets: `30(17)`.
 */
import { type DoubtField, doubtFields, type Imported } from './listings.ts'

const figure = '(0*)(0|[1-9][0-9]{0,5}|1000000)(?:[(]([0-9]{1,6})[)])?'

const formerId = new RegExp(`^(?:${figure})? ?(?:v([0-9]{1,15})>${figure})?$`)

export function doubtsInFormerId(countId: string | null | undefined): DoubtField[] {
  return doubtFields.filter((field) => countId?.includes(` ${field}?`))
}

/** Publishing an item shortens its id like this. */
export function formerIdWithoutDoubts(countId: string): string {
  return countId.replace(/ (price|quantity)\?/g, '')
}

/** Null for an id that says nothing, such as one that a program has chosen. */
export function importedInFormerId(countId: string | null): Imported | null {
  const parts = formerId.exec(formerIdWithoutDoubts(countId ?? '')) ?? []
  const figures = [1, 5].flatMap((at) => {
    const [zeros = '', quantity, needed] = parts.slice(at)
    return quantity ? { quantity: Number(quantity), needed: Number(needed ?? zeros.length) } : []
  })
  // Only the latest count has needed units.
  figures.sort((some, other) => some.needed - other.needed)
  const needed = figures.at(-1)?.needed
  const doubts = doubtsInFormerId(countId)
  if (figures.length + doubts.length === 0) return null
  return {
    quantities: figures.map(({ quantity }) => quantity),
    doubts,
    ...(parts[4] && { exportVersion: Number(parts[4]) }),
    ...(needed && { needed, isSubtracted: false }),
  }
}
