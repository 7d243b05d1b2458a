/** Prints the outcome of an import: one line of counts as the result, and the rest as messages. */
import { counted } from '../../../common/plural.ts'
import { oneLine, styled } from '../../../platform/terminal/style.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import type { PlanOptions } from '../../import/plan/types.ts'
import type { Column, MappableField, Question } from '../../import/read/catalogue.ts'
import { isNumber } from '../../import/read/values/numbers.ts'
import { hasOpenDoubts, type Outcome } from '../../import/run.ts'
import {
  countDiffering,
  decisionsOf,
  detailsOf,
  differencesOf,
  type Finding,
  gapsOf,
  mayBeIgnored,
  problemsToShow,
  recognised,
  type StockQuestion,
  stockQuestionsOf,
  withSample,
} from '../../import/summary.ts'

type Circumstances = {
  readonly path: string
  readonly dryRun: boolean
  readonly update: boolean
  /** How many the file names that were not asked for. */
  readonly picturesLeft: number
  readonly options: PlanOptions
}

export function printOutcome(
  context: { readonly json: boolean },
  outcome: Outcome,
  circumstances: Circumstances,
): void {
  const { path, dryRun, picturesLeft } = circumstances
  if (!context.json) saySummary(outcome, circumstances)
  sayProblems(path, outcome)
  const problems = outcome.problems.toSorted((a, b) => a.line - b.line)
  const result = { ...outcome, problems, dryRun, picturesLeft }
  printResult(context, result, countsText(outcome, circumstances))
  for (const line of advice(outcome, circumstances)) say(line)
}

function saySummary(outcome: Outcome, circumstances: Circumstances): void {
  const { path, update } = circumstances
  say(oneLine(`${path}: ${recognised(outcome)}.`))
  sayGaps(outcome, circumstances)
  const decisions = decisionsOf(outcome)
  const ofStock = stockQuestionsOf(outcome)
  if (decisions.length > 0 || hasOpenDoubts(outcome)) sayHeading('To decide')
  for (const { question, confirms, ...finding } of decisions) {
    sayFinding(finding, '  ')
    if (question !== undefined) sayAnswers(question, outcome, circumstances)
    if (confirms !== undefined) {
      say(`  If that is right, add: --confirm-prices${publishing(outcome, circumstances)}`)
    }
  }
  for (const one of ofStock) if (one.isOpen) sayStock(one, circumstances)
  if (outcome.drafts > 0 && outcome.doubts.length > 0) {
    say('  To sell a draft, check its price and quantity, and then: ./agora seller publish ID')
  }
  const differences = differencesOf(outcome)
  if (differences.length > 0) sayHeading(update ? 'Updates' : 'Differences, not taken over')
  for (const finding of differences) sayFinding(finding, '  ')
  const resolved = ofStock.filter(({ isOpen }) => !isOpen)
  if (resolved.length > 0) sayHeading('Stock')
  for (const one of resolved) sayStock(one, circumstances)
  sayHeading('Details')
  for (const { title, findings } of detailsOf(outcome)) {
    say(`  ${title}`)
    for (const finding of findings) sayFinding(finding, '    ')
  }
  say('')
}

const stockFlags: Record<StockQuestion['option'], string> = {
  isNewCount: 'If so, add --new-count. If not, add --no-new-count.',
  countsAgain: 'If it is a new count, add --count-again.',
  subtractsOpenUnits: 'If so, add --subtract-open-orders. If not, add --no-subtract-open-orders.',
}

function sayStock(finding: StockQuestion, { options, dryRun }: Circumstances): void {
  const { option, question, isOpen } = finding
  sayFinding(finding, '  ')
  // A lower count is taken without an answer, and a later one changes nothing.
  if (options[option] !== undefined || (option === 'isNewCount' && !isOpen && !dryRun)) return
  say(`  ${question}\n    ${stockFlags[option]}`)
}

const CATEGORIES_SHOWN_MAX = 10

function sayGaps(outcome: Outcome, circumstances: Circumstances): void {
  const gaps = gapsOf(outcome, circumstances.options)
  const adviceFor = { category: categoryAdvice, quantity: quantityAdvice }
  for (const field of ['category', 'quantity'] as const) {
    const text = gaps[field]
    if (text === undefined) continue
    say(`\n${oneLine(text)}`)
    for (const line of adviceFor[field](outcome, circumstances)) say(`  ${oneLine(line)}`)
    if (mayBeIgnored(field, outcome)) {
      say(`  If an ignored column has the ${field}, ${add(circumstances)} --map 'COLUMN=${field}'`)
    }
  }
}

const add = ({ dryRun, update }: Circumstances): string =>
  dryRun || update ? 'add:' : 'repeat the command with --update, and add:'

/** `--category` and `--quantity` change no item that is there already. */
const afterwards = (fields: string, flag: string): string[] => [
  `To change that, edit the ${fields} in an export, and import it with --update.`,
  `For the new items of a later file, add: ${flag}`,
]

function* categoryAdvice({ gaps }: Outcome, circumstances: Circumstances): Generator<string> {
  const { dryRun, options } = circumstances
  const open = gaps.categories.filter((one) => one.category === undefined)
  if (open.length > 0) yield `To sort them, ${add(circumstances)}`
  for (const { name, items } of open.slice(0, CATEGORIES_SHOWN_MAX)) {
    yield `  for ${counted(items, 'item')}: --map-category ${quoted(`${name}=CATEGORY`)}`
  }
  const more = open.length - CATEGORIES_SHOWN_MAX
  if (more > 0) yield `  and ${more.toLocaleString('en')} more, which --json lists`
  if (dryRun) yield 'To give one category to all that have none, add: --category CATEGORY'
  else if (open.length === 0) yield* afterwards('categories', '--category CATEGORY')
  yield `The categories are: ${Object.values(options.categoryNames).join(', ')}.`
}

const quantityAdvice = (_: Outcome, { dryRun }: Circumstances): string[] =>
  dryRun
    ? ['To give each the same number of units, add: --quantity UNITS']
    : afterwards('quantities', '--quantity UNITS')

/** Quotes the text so that it can be pasted into a shell. */
export const quoted = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`

/** The flags with which an answer also puts the drafts of this import on sale. */
function publishing({ doubts }: Outcome, { dryRun }: Circumstances): string {
  return !dryRun && doubts.some(({ effect }) => effect === 'draft') ? ' --update --publish' : ''
}

const sayHeading = (title: string): void => say(`\n${styled('stderr', 'bold', title)}`)

export function sayFinding({ text, entries, more }: Finding, indent: string): void {
  say(indent + oneLine(text))
  for (const entry of entries) say(`${indent}  ${oneLine(entry)}`)
  if (more > 0) say(`${indent}  and ${more.toLocaleString('en')} more, which --json lists`)
}

/** The flags for each column, ready to be pasted into a shell. */
function sayAnswers(
  { field, columns, ignorable }: Question,
  outcome: Outcome,
  circumstances: Circumstances,
): void {
  if (columns.length + ignorable.length > 0) say('  To answer, repeat the command and add:')
  const sayFlags = (label: string, names: readonly string[], to: string): void => {
    const flags = names.map((name) => `--map ${quoted(`${name}=${to}`)}`).join(' ')
    say(`    ${oneLine(`${label}: ${flags}${publishing(outcome, circumstances)}`)}`)
  }
  for (const column of columns) sayFlags(`for ${withSample(column, outcome)}`, [column], field)
  if (ignorable.length > 0)
    sayFlags(ignorable.length > 1 ? 'for none' : 'to ignore it', ignorable, 'ignore')
}

/** The flag for each unread column that could be this field: a price is a number, and a name is none. */
export function* columnFlags(field: MappableField, columns: readonly Column[]): Generator<string> {
  const unread = columns.filter((one) => one.field === undefined && one.sample !== '')
  const fitting = unread.filter(({ samples }) =>
    samples.some((one) => isNumber(one) === (field === 'price')),
  )
  yield `To choose the column with the ${field}, add:${fitting.length > 0 ? '' : ` --map 'COLUMN=${field}'`}`
  for (const { name, sample } of fitting) {
    yield `  ${oneLine(`for ${name} (${sample}): --map ${quoted(`${name}=${field}`)}`)}`
  }
}

/** As compilers write them, so that editors can jump to the line. */
export function sayProblems(path: string, { problems, pictures }: Outcome): void {
  for (const { line, message } of problemsToShow([...problems, ...(pictures?.problems ?? [])])) {
    say(oneLine(`${path}:${line}: ${message}`))
  }
}

function countsText(outcome: Outcome, { dryRun, update }: Circumstances): string {
  const { created, drafts, existing, updated, invalid, pictures } = outcome
  const before = `${existing} imported before${update ? `, ${updated} updated` : ''}`
  const failed = pictures?.problems.length ? `, ${pictures.problems.length} failed` : ''
  const sentences = [
    `${created} put up, ${before}, ${invalid} with problems.`,
    drafts > 0 ? `Not on sale: ${counted(drafts, 'new draft')}.` : [],
    pictures ? `${counted(pictures.added, 'picture')} added${failed}.` : [],
    dryRun ? 'This was a dry run: nothing has changed.' : [],
  ]
  return sentences.flat().join(' ')
}

function* advice(outcome: Outcome, circumstances: Circumstances): Generator<string> {
  const { update, picturesLeft } = circumstances
  if (hasOpenDoubts(outcome)) yield 'Some values are in doubt. See "To decide" above.'
  if (!update && outcome.differences.length > 0) {
    yield `The file differs for ${counted(countDiffering(outcome), 'item')}. To take that over, add --update.`
  }
  if (outcome.cleared > 0) {
    yield `The file leaves no doubt about ${counted(outcome.cleared, 'draft')} of an earlier import. To start selling, add --update --publish.`
  }
  if (picturesLeft > 0) {
    yield `The file names ${counted(picturesLeft, 'picture')}. To load those that are missing, add --pictures.`
  }
  if (mayBeCatalogue(outcome)) {
    yield 'No column is read as the name, so the file adds no items.'
    yield* columnFlags('name', outcome.columns)
  } else if (outcome.invalid > 0 || outcome.pictures?.problems.length) {
    yield 'Fix these lines and import the file again. Nothing is put up twice.'
  }
}

/** A list that finds none of the seller's items. If it found one, a column of names would rename it. */
function mayBeCatalogue(outcome: Outcome): boolean {
  const { listings, items, existing } = outcome
  return listings === 0 && items > 0 && existing === 0 && mayBeIgnored('name', outcome)
}
