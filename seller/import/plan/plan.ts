/** Decides what an import does, from a file and the items that the seller has. It sends nothing. */
import { groupByKnown } from '../../../common/group-by.ts'
import { DEFAULT_CATEGORY, haveSameValues, VARIANTS_MAX } from '../../../common/listings.ts'
import { counted } from '../../../common/plural.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { Catalogue, CatalogueItem as Line, Note, Update } from '../read/catalogue.ts'
import { excerpt } from '../read/report.ts'
import { categoryText, listingNameOf } from './compare.ts'
import { Answers, noGaps } from './gaps.ts'
import { planListing } from './listing.ts'
import { folded } from './match.ts'
import { planOffer } from './offer.ts'
import { matchFile } from './spoilt-codes.ts'
import type { Plan, PlanOptions } from './types.ts'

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

// Plans the import of a list without names, which changes only prices and stock.

/** Adds to `plan`. */
function planUpdates(
  updates: readonly Update[],
  own: readonly OwnItem[],
  options: PlanOptions,
  plan: Plan,
): void {
  if (updates.length === 0) return
  const find = finder(own)
  const known = updates.flatMap((update) => {
    const found = find(update)
    if (typeof found !== 'string') return { item: found, update }
    plan.problems.push({ line: update.line, message: found })
    return []
  })
  for (const [item, rows] of Map.groupBy(known, ({ item }) => item)) {
    const [{ update: first }] = rows
    // Such as the stock of two places. Neither the first, the last nor their sum is surely right.
    const differs = ({ price, quantity }: Update) => price !== first.price || quantity !== undefined
    if (rows.length > 1 && rows.some(({ update }) => differs(update))) {
      const message = `is not the only line for "${excerpt(item.name)}". Keep one of them`
      for (const { update } of rows) plan.problems.push({ line: update.line, message })
      continue
    }
    plan.knownIds.push(item.id)
    const edit = planOffer(first, item, options, plan)
    if (options.update && Object.keys(edit).length > 0) {
      plan.edits.push({ line: first.line, reach: 1, edit: { id: item.id, ...edit } })
    }
  }
}

const keys = ['sku', 'id', 'barcode', 'handle'] as const

/** Returns a function that gives a row's item, or its problem. An item with another SKU never fits. */
function finder(own: readonly OwnItem[]): (update: Update) => OwnItem | string {
  const ways = keys.map((key) => ({
    key,
    index: groupByKnown(own, (item) => item[key] || undefined),
  }))
  return (update) => {
    const { sku, options = [] } = update
    for (const { key, index } of ways) {
      const withCode = index.get(update[key] ?? '') ?? []
      // A barcode that so many items share is a placeholder, and the SKU must decide.
      if (sku && withCode.length > VARIANTS_MAX) continue
      const items = withCode
        .filter((one) => !sku || !one.sku || one.sku === sku)
        .filter((one) => key !== 'handle' || haveSameValues(one.options ?? [], options))
      if (items.length > 1) {
        return `${items.length} of your items have the ${key} "${excerpt(update[key] ?? '')}". Use SKUs`
      }
      if (items[0]) return items[0]
    }
    const key = keys.find((one) => update[one]) ?? 'sku'
    const noun = { sku: 'SKU', id: 'id', barcode: 'barcode', handle: 'options and the handle' }[key]
    return `you have no item with the ${noun} "${excerpt(update[key] ?? '')}"`
  }
}
