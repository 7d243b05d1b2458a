/** The seller's answers to what a catalogue file leaves open: from flags, and from a terminal. */
import { type Command, InvalidArgumentError } from 'commander'
import { QUANTITY_MAX } from '../../../common/money.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { Market } from '../../import/plan/compare.ts'
import type { PlanOptions } from '../../import/plan/types.ts'
import {
  type Catalogue,
  MissingColumns,
  type PriceQuestion,
  priceQuestions,
  type ReadOptions,
  SeveralSheets,
  UnreadableFile,
} from '../../import/read/catalogue.ts'
import { excerpt } from '../../import/read/report.ts'
import { categoryFinder } from '../../import/read/values/lists.ts'
import type { Outcome } from '../../import/run.ts'
import { decisionsOf, type Finding, stockQuestionsOf } from '../../import/summary.ts'
import { columnFlags, quoted, sayFinding } from './import-outcome.ts'

export type AnswerFlags = {
  readonly category?: string
  /** From a category of the file to one of the marketplace, as the seller has typed them. */
  readonly mapCategory?: Readonly<Record<string, string>>
  readonly quantity?: number
  readonly confirmPrices?: true
  readonly subtractOpenOrders?: boolean
  readonly newCount?: boolean
  readonly countAgain?: true
}

export type Answers = Pick<
  PlanOptions,
  | 'defaultCategory'
  | 'categories'
  | 'defaultQuantity'
  | 'confirmed'
  | 'subtractsOpenUnits'
  | 'isNewCount'
  | 'countsAgain'
>

export function addAnswerFlags(command: Command): void {
  command
    .option('--category <name>', 'for new items whose category is missing or unknown')
    .option('--map-category <own=name>', "the category for one of the file's own", addCategory)
    .option('--quantity <units>', 'for new items that have no count (default: 1)', unitsFrom)
    .option('--confirm-prices', 'take large changes of price, and one price for all variants')
    .option('--subtract-open-orders', 'the counts include sold units that have not left yet')
    .option('--no-subtract-open-orders', 'they do not')
    .option('--new-count', 'quantities that were imported before are counted anew')
    .option('--no-new-count', 'they are the old ones, as in a corrected file')
    .option('--count-again', 'take the quantities even if the same file was the last one')
}

function addCategory(text: string, earlier: AnswerFlags['mapCategory']): Record<string, string> {
  const [, own = '', name = ''] = /^(.+)=([^=]+)$/s.exec(text) ?? []
  if (own.trim() === '') throw new InvalidArgumentError("Write it like 'Breads=Kitchen'.")
  return { ...earlier, [own.trim()]: name.trim() }
}

function unitsFrom(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= QUANTITY_MAX) return Number(text)
  throw new InvalidArgumentError(`It must be a whole number from 0 to ${QUANTITY_MAX}.`)
}

/** Throws UsageError for a category that the marketplace does not have. */
export function answersFrom(flags: AnswerFlags, { categoryNames }: Market): Answers {
  const find = categoryFinder(categoryNames, true)
  const categoryFrom = (text: string): number => {
    const category = find(text)
    if (category !== undefined) return category
    const names = Object.values(categoryNames).join(', ')
    throw new UsageError(`There is no category "${text}". The categories are: ${names}.`)
  }
  const mapped = Object.entries(flags.mapCategory ?? {})
  return {
    defaultCategory: flags.category === undefined ? undefined : categoryFrom(flags.category),
    categories: Object.fromEntries(mapped.map(([own, name]) => [own, categoryFrom(name)])),
    defaultQuantity: flags.quantity,
    confirmed: flags.confirmPrices ? priceQuestions : [],
    subtractsOpenUnits: flags.subtractOpenOrders,
    isNewCount: flags.newCount,
    countsAgain: flags.countAgain,
  }
}

/** A terminal asks which sheets to read. Else throws UsageError, with the flags that would help. */
export async function readOrAsk(
  read: (sheets: ReadOptions['sheets']) => Promise<Catalogue>,
  sheets: ReadOptions['sheets'],
  asks: boolean,
): Promise<Catalogue> {
  try {
    return await read(sheets)
  } catch (error) {
    if (!(error instanceof UnreadableFile)) throw error
    const chosen = asks && error instanceof SeveralSheets ? await askForSheets(error) : []
    if (chosen.length > 0) return await readOrAsk(read, chosen, false)
    throw new UsageError([error.message, ...flagsFor(error)].join('\n'))
  }
}

async function askForSheets({ message, sheets }: SeveralSheets): Promise<readonly string[]> {
  if (await confirm(`${message} Import all of them?`)) return sheets
  const chosen: string[] = []
  for (const name of sheets) if (await confirm(`Import "${excerpt(name)}"?`)) chosen.push(name)
  return chosen
}

function* flagsFor(error: UnreadableFile): Generator<string> {
  if (error instanceof SeveralSheets) {
    yield 'To read all that are visible, add --all-sheets. Or add those that you want:'
    for (const name of error.sheets) yield oneLine(`  --sheet ${quoted(name)}`)
  }
  if (!(error instanceof MissingColumns) || error.columns.length === 0) return
  for (const field of error.missing) yield* columnFlags(field, error.columns)
  const name = error.columns.find(({ field }) => field === 'name')?.name
  const flag = name === undefined ? 'COLUMN=sku' : `${name}=ignore`
  yield oneLine(`If it only updates items that you have, by their SKUs, add: --map ${quoted(flag)}`)
}

const wordings: Record<PriceQuestion, string> = {
  jump: 'Are these new prices right?',
  'one price': 'Do all variants of these products really cost the same?',
}

/**
 * Asks each question once for the whole file, unless a flag has answered it. Returns undefined if
 * there was nothing to ask. Ctrl-C rejects.
 */
export async function askAtTerminal(
  preview: Outcome,
  given: Answers,
): Promise<Answers | undefined> {
  const decisions = decisionsOf(preview).filter(({ confirms }) => confirms !== undefined)
  const ofStock = stockQuestionsOf(preview).filter(
    ({ option, isOpen }) => given[option] === undefined && (isOpen || option === 'isNewCount'),
  )
  if (decisions.length + ofStock.length === 0) return undefined
  const confirmed = [...(given.confirmed ?? [])]
  for (const question of priceQuestions) {
    const findings = decisions
      .filter(({ confirms }) => confirms === question)
      .map((finding) => ({ ...finding, text: `Unless you say yes, ${finding.text}` }))
    if (findings.length > 0 && (await ask(findings, wordings[question]))) confirmed.push(question)
  }
  const answers = { ...given, confirmed }
  for (const one of ofStock) {
    // Enter never raises the stock. A question that is not open has only lower counts.
    const isYesLower = one.option === 'subtractsOpenUnits' || !one.isOpen
    answers[one.option] = await ask([one], one.question, isYesLower)
  }
  return answers
}

async function ask(findings: readonly Finding[], message: string, usual = false): Promise<boolean> {
  for (const finding of findings) sayFinding(finding, '')
  return await confirm(message, usual)
}
