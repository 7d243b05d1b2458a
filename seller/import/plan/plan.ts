/** Decides what an import does, from a file and the items that the seller has. It sends nothing. */
import { DEFAULT_CATEGORY } from '../../../common/listings.ts'
import { counted } from '../../../common/plural.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { Catalogue, CatalogueItem as Line, Note } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { categoryText, listingNameOf } from './compare.ts'
import { Answers, noGaps } from './gaps.ts'
import { planListing } from './listing.ts'
import { folded } from './match.ts'
import { matchFile } from './spoilt-codes.ts'
import type { Plan, PlanOptions } from './types.ts'
import { planUpdates } from './updates.ts'

export function planImport(read: Catalogue, own: readonly OwnItem[], options: PlanOptions): Plan {
  const { file, matches } = matchFile(read, own)
  const plan: Plan = {
    newItems: [],
    edits: [],
    knownIds: [],
    clearedIds: [],
    doubts: [],
    galleries: [],
    differences: [],
    notes: [],
    problems: [...file.problems],
    gaps: noGaps,
    needed: [],
    repeats: [],
  }
  const answers = new Answers(options)
  const lineOf = new Map([...matches.itemOf].map(([line, item]) => [item, line]))
  const context = {
    ...matches,
    lineOf,
    answers,
    options: { ...options, defaultCategory: options.defaultCategory ?? DEFAULT_CATEGORY },
    handles: new Set([...matches.listings.keys(), ...file.items.map(({ handle }) => handle)]),
    otherIds: new Map(
      own.filter((item) => !lineOf.has(item)).map((item) => [folded(listingNameOf(item)), item.id]),
    ),
  }
  const handleOf = (line: Line) => line.handle ?? matches.itemOf.get(line)?.handle
  for (const [key, lines] of Map.groupBy(file.items, (line) => handleOf(line) ?? line)) {
    planListing(lines, typeof key === 'string' ? key : undefined, context, plan)
  }
  planUpdates(file.updates, own, context.options, plan)
  const open = { ...file, notes: answers.withoutAnswered(file.notes, file.items, matches) }
  const ofFile = withoutResolved(notesOfFile(open, plan, context.options), lineOf, plan)
  const notes = [...ofFile, ...plan.notes, ...stillOnSale(file, own, lineOf)]
  return { ...plan, notes, gaps: answers.gapsOf(file.items, matches, plan) }
}

/** An import takes nothing off sale that another shop has archived. So the seller must hear of it. */
function stillOnSale(
  { notes }: Catalogue,
  own: readonly OwnItem[],
  lineOf: ReadonlyMap<OwnItem, Line>,
): Note[] {
  const onSale = own.filter((item) => !lineOf.has(item) && !item.isDraft && item.quantity > 0)
  const names = new Set(onSale.map((item) => excerpt(listingNameOf(item))))
  const message = 'not for sale in the file, but still on sale here. To stop that, take it off sale'
  return notes.flatMap((note) =>
    note.kind === 'left out' && names.has(note.value ?? '')
      ? { ...note, kind: 'decide', message }
      : [],
  )
}

/** A seller need not decide about uncounted stock again after giving the item some. */
function withoutResolved(notes: Note[], lineOf: ReadonlyMap<OwnItem, Line>, plan: Plan): Note[] {
  const stocked = new Set(
    [...lineOf].flatMap(([item, { line }]) => (item.warehouse > 0 ? line : [])),
  )
  for (const { field, line } of plan.differences) if (field === 'quantity') stocked.delete(line)
  return notes.filter(
    ({ kind, field, line = 0 }) => kind !== 'decide' || field !== 'quantity' || !stocked.has(line),
  )
}

/** Defaults are only for new items. The notes about them say so, and name the value. */
function notesOfFile(
  { notes, items }: Catalogue,
  { newItems, doubts }: Plan,
  options: PlanOptions & { readonly defaultCategory: number },
): Note[] {
  const effects: Partial<Record<string, string>> = {
    category: `go to ${categoryText(options.defaultCategory, options)}`,
    quantity: `get ${counted(options.defaultQuantity ?? 1, 'unit')}`,
    condition: 'have the condition "new"',
  }
  const newLines = new Set(newItems.map(({ line }) => line))
  const itemLines = new Set(items.map(({ line }) => line))
  // A quantity in doubt gets no default.
  const countedLines = new Set(newLines)
  for (const { line, field } of doubts) if (field === 'quantity') countedLines.delete(line)
  const concernsNew = ({ line = 0, field }: Note): boolean => {
    const lines = field === 'quantity' ? countedLines : newLines
    // The row of a parent, or the whole file, may concern any new item.
    return itemLines.has(line) ? lines.has(line) : lines.size > 0
  }
  return notes.flatMap((note) => {
    const effect = note.kind === 'default' ? effects[note.field ?? ''] : undefined
    if (effect === undefined) return [note]
    if (note.value === undefined && !concernsNew(note)) return []
    return [{ ...note, message: `${note.message}: new items ${effect}` }]
  })
}
