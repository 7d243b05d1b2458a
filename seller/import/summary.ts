/** Words the outcome of an import for a shopkeeper. What is alike is grouped and cut short. */
import { DEFAULT_CATEGORY } from '../../common/listings.ts'
import { counted, plural } from '../../common/plural.ts'
import { categoryText } from './plan/compare.ts'
import type {
  Difference,
  LineDoubt,
  NeededUnits,
  PlanOptions,
  Remark,
  Repeat,
} from './plan/types.ts'
import type { MappableField, PriceQuestion, Problem, Question } from './read/catalogue.ts'
import { excerpt } from './read/report.ts'
import type { Outcome } from './run.ts'

/** Of one cause. `more`: how many further entries there are. */
export type Finding = {
  readonly text: string
  readonly entries: readonly string[]
  readonly more: number
}
/** The seller can settle it by choosing a column of `question`, or by confirming `confirms`. */
export type Decision = Finding & {
  readonly question?: Question | undefined
  readonly confirms?: PriceQuestion | undefined
}
export type Section = { readonly title: string; readonly findings: readonly Finding[] }

const ENTRIES_MAX = 10
const RANGES_MAX = 8

/** `Shopify export with 20 listings and 22 items` */
export function recognised({ layout, listings, items }: Outcome): string {
  if (listings === 0 && items > 0) return `List of prices or stock for ${counted(items, 'item')}`
  const kind = layout === 'table' ? 'Table' : `${layout} export`
  const ofListings = listings === items ? '' : `${counted(listings, 'listing')} and `
  return `${kind} with ${ofListings}${counted(items, 'item')}`
}

/** What new items get because the file does not say. A summary begins with these sentences. */
export function gapsOf(
  { gaps }: Outcome,
  answers: PlanOptions,
): Partial<Record<'category' | 'quantity', string>> {
  const { uncategorised, uncounted } = gaps
  const { defaultCategory = DEFAULT_CATEGORY, defaultQuantity } = answers
  const has = (count: number): string =>
    `${counted(count, 'new item')} ${count === 1 ? 'has' : 'have'}`
  return {
    ...(uncategorised > 0 &&
      defaultCategory === DEFAULT_CATEGORY && {
        category: `${has(uncategorised)} none of the marketplace's categories, so buyers will find ${uncategorised === 1 ? 'it' : 'them'} under ${categoryText(DEFAULT_CATEGORY, answers)}.`,
      }),
    ...(uncounted > 0 &&
      defaultQuantity === undefined && {
        quantity: `${has(uncounted)} no count in the file, so ${uncounted === 1 ? 'it' : 'each'} gets at most one unit to sell.`,
      }),
  }
}

/** Whether no column with values is read as this field, while one with values is ignored. */
export function mayBeIgnored(field: MappableField, { columns }: Pick<Outcome, 'columns'>): boolean {
  const fields = columns.filter(({ sample }) => sample !== '').map((one) => one.field)
  return fields.includes(undefined) && !fields.includes(field)
}

/** A question about the quantities of the file. `option` takes the answer. */
export type StockQuestion = Finding & {
  readonly option: 'isNewCount' | 'countsAgain' | 'subtractsOpenUnits'
  readonly question: string
  /** The stock may be too low until it is answered. */
  readonly isOpen: boolean
}

export function stockQuestionsOf({ repeats, needed }: Outcome): StockQuestion[] {
  const same = repeats.filter(({ isSameFile }) => isSameFile)
  const unclear = repeats.filter(({ isSameFile }) => !isSameFile)
  const units = needed.reduce((sum, one) => sum + one.needed, 0)
  const effect = needed.some(({ isSubtracted }) => isSubtracted) ? 'are' : 'are not'
  const taken = unclear.some(({ isTaken }) => isTaken) ? 'count as new' : 'do not count'
  const texts = {
    countsAgain: `this file was imported before, and the stock or the orders of ${counted(same.length, 'item')} have changed since`,
    isNewCount: `the quantities of ${counted(unclear.length, 'item')} may have been imported before, and ${unclear.some(({ isOpen }) => isOpen) ? 'could bring sold units back' : taken}`,
    subtractsOpenUnits: `the counts may include ${counted(units, 'unit')} of open orders, which ${effect} subtracted`,
  }
  const asking = (option: StockQuestion['option'], question: string, all: readonly Counted[]) => {
    const isOpen = all.some((one) => one.isOpen)
    const isLower = isOpen && (option !== 'subtractsOpenUnits' || effect === 'are')
    const text = texts[option] + (isLower ? '. Until you answer, the lower count applies' : '')
    return all.length > 0 ? [{ ...cut(text, all, entryOf), option, question, isOpen }] : []
  }
  return [
    ...asking('countsAgain', 'Count the same file again?', same),
    ...asking('isNewCount', 'Is this a new count?', unclear),
    ...asking('subtractsOpenUnits', 'Have you also counted sold units that had not left?', needed),
  ]
}

type Counted = NeededUnits | Repeat

function entryOf(one: Counted): string {
  const more = 'needed' in one ? `${one.needed} in open orders` : `${one.inShop} in stock before`
  return `${excerpt(one.name)} (line ${one.line}): ${one.inFile} in the file, ${more}`
}

/** What the seller must look at: the doubts first, each with what it does to the items. */
export function decisionsOf({ doubts, questions, notes }: Outcome): Decision[] {
  const ofDoubts = [
    ...Map.groupBy(doubts, ({ field, message }) => `${field} ${message}`).values(),
  ].map((alike): Decision => {
    const [{ field, message, confirms }] = alike
    const effects = [...Map.groupBy(alike, ({ effect }) => effect)].map(([effect, { length }]) =>
      effectText(effect, field, length),
    )
    const text = `${effects.join(', and ')}: ${message}`
    const question = questions.find((one) => one.message === message)
    return {
      ...cut(
        text,
        alike,
        ({ name, line, values }) => `${excerpt(name)} (line ${line})${values ? `: ${values}` : ''}`,
      ),
      question,
      confirms,
    }
  })
  // Rows that wait for an option may be left out, and then no item is in doubt.
  const ofOptions = questions
    .filter(
      (one) => one.field === 'option' && !doubts.some(({ message }) => message === one.message),
    )
    .map((question) => ({ text: question.message, entries: [], more: 0, question }))
  return [...ofDoubts, ...ofOptions, ...causesOf(notes.filter(({ kind }) => kind === 'decide'))]
}

function effectText(effect: LineDoubt['effect'], field: LineDoubt['field'], count: number): string {
  const [ofOne, ofMany] = {
    draft: ['is a draft that nobody can buy yet', 'are drafts that nobody can buy yet'],
    kept: [`keeps its ${field}`, `keep their ${field}`],
    'left out': ['is not added', 'are not added'],
  }[effect]
  return `${counted(count, 'item')} ${count === 1 ? ofOne : ofMany}`
}

/** `Selling Price (25.00)` */
export function withSample(column: string, { columns }: Outcome): string {
  const sample = columns.find(({ name }) => name === column)?.sample
  return sample ? `${excerpt(column)} (${sample})` : excerpt(column)
}

/** How many items differ from the file. */
export const countDiffering = ({ differences }: Outcome): number =>
  new Set(differences.map(({ id }) => id)).size

/** One finding for each field. */
export const differencesOf = ({ differences }: Outcome): Finding[] =>
  [...Map.groupBy(differences, ({ field }) => field).values()].map(ofField)

const titles: Record<Exclude<Remark['kind'], 'decide'>, string> = {
  file: 'How the file is read',
  'ignored column': 'Ignored columns',
  default: 'Defaults',
  changed: 'Adjusted to fit',
  'left out': 'Left out',
  kept: 'Kept as it is',
}

/** What needs no decision. */
export function detailsOf(outcome: Outcome): Section[] {
  const byKind = Map.groupBy(outcome.notes, ({ kind }) => kind)
  const ofNotes = Object.entries(titles).map(([kind, title]) => {
    const notes = byKind.get(kind as Remark['kind']) ?? []
    if (kind === 'ignored column') return { title, findings: allValues(notes) }
    return { title, findings: causesOf(notes) }
  })
  const ignored = new Set(byKind.get('ignored column')?.map(({ value }) => value))
  const taken = outcome.columns.flatMap(({ name, field, sample }) => {
    if (field === undefined || sample === '' || ignored.has(name)) return []
    return name.toLowerCase() === field ? name : `${name} as ${field}`
  })
  return [
    { title: 'Columns', findings: allValues(taken.map((value) => ({ value }))) },
    ...ofNotes,
  ].filter(({ findings }) => findings.length > 0)
}

function allValues(notes: readonly Pick<Remark, 'value'>[]): Finding[] {
  const text = notes.map(({ value }) => value).join(', ')
  return notes.length === 0 ? [] : [{ text, entries: [], more: 0 }]
}

const causesOf = (notes: readonly Remark[]): Finding[] =>
  [...Map.groupBy(notes, ({ message }) => message).values()].map(ofCause)

function ofCause(notes: readonly [Remark, ...Remark[]]): Finding {
  const byValue = Map.groupBy(notes, ({ value = '' }) => value)
  const bare = byValue.get('') ?? []
  byValue.delete('')
  const withLines = (text: string, all: readonly Remark[]): string => {
    const lines = all.flatMap(({ line }) => line ?? [])
    return lines.length === 0 ? text : `${text} (${linesText(lines)})`
  }
  const text = withLines(notes[0].message, bare)
  return cut(text, [...byValue], ([value, all]) => withLines(value, all))
}

function ofField(differences: readonly [Difference, ...Difference[]]): Finding {
  const text = `${differences[0].field} of ${counted(differences.length, 'item')}`
  return cut(text, differences, ({ line, name, inShop, inFile }) => {
    const from = startOfDifference(inShop, inFile)
    const shown = (value: string) => (from > 0 ? '…' : '') + (excerpt(value.slice(from)) || 'none')
    return `${excerpt(name)} (line ${line}): ${shown(inShop)} → ${shown(inFile)}`
  })
}

/** Two long texts are shown from the word before their first difference. */
function startOfDifference(some: string, other: string): number {
  let same = 0
  while (same < some.length && some[same] === other[same]) same += 1
  return same < 40 ? 0 : Math.max(same - 30, some.lastIndexOf(' ', same - 10) + 1)
}

function cut<Entry>(text: string, all: readonly Entry[], show: (entry: Entry) => string): Finding {
  const entries = all.slice(0, ENTRIES_MAX).map(show)
  return { text, entries, more: all.length - entries.length }
}

/** `line 3`, `lines 3, 5–9 and 120 more` */
function linesText(given: readonly number[]): string {
  const lines = [...new Set(given)].sort((a, b) => a - b)
  const ranges: [first: number, last: number][] = []
  let taken = 0
  for (const line of lines) {
    const last = ranges.at(-1)
    if (last?.[1] === line - 1) last[1] = line
    else if (ranges.length < RANGES_MAX) ranges.push([line, line])
    else break
    taken += 1
  }
  const shown = ranges.map(([first, last]) => (first === last ? first : `${first}–${last}`))
  const more =
    taken < lines.length ? ` and ${(lines.length - taken).toLocaleString('en')} more` : ''
  return `${plural(lines.length, 'line')} ${shown.join(', ')}${more}`
}

/** In the order of their lines. Of those that are alike, the last one shown stands for the rest. */
export function problemsToShow(problems: readonly Problem[]): Problem[] {
  const sorted = problems.toSorted((a, b) => a.line - b.line)
  const causes = Map.groupBy(sorted, ({ message }) => message.replace(/".*"|, not .*|\d+/g, ''))
  const shown = [...causes.values()].flatMap((alike) =>
    alike.slice(0, ENTRIES_MAX).map(({ line, message }, at) => {
      const rest = at === ENTRIES_MAX - 1 ? alike.slice(ENTRIES_MAX).map((one) => one.line) : []
      return { line, message: rest.length > 0 ? `${message} (also ${linesText(rest)})` : message }
    }),
  )
  return shown.sort((a, b) => a.line - b.line)
}
