/** Prints the outcome of an import: one line of counts as the result, and the rest as messages. */
import { oneLine, styled } from '../../../platform/terminal/style.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import type { Outcome } from '../../import/run.ts'
import { counted, problemsToShow, recognised, sectionsOf } from '../../import/summary.ts'

type Circumstances = {
  readonly path: string
  readonly dryRun: boolean
  readonly update: boolean
  /** How many the file names that were not asked for. */
  readonly picturesLeft: number
}

export function printOutcome(
  context: { readonly json: boolean },
  outcome: Outcome,
  circumstances: Circumstances,
): void {
  const { path, dryRun, update, picturesLeft } = circumstances
  if (!context.json) saySections(path, outcome, update)
  sayProblems(path, outcome)
  const problems = outcome.problems.toSorted((a, b) => a.line - b.line)
  const result = { ...outcome, problems, dryRun, picturesLeft }
  printResult(context, result, countsText(outcome, circumstances))
  for (const line of advice(outcome, circumstances)) say(line)
}

function saySections(path: string, outcome: Outcome, update: boolean): void {
  say(oneLine(`${path}: ${recognised(outcome)}.`))
  for (const { title, findings } of sectionsOf(outcome, update)) {
    say(`\n${styled('stderr', 'bold', title)}`)
    for (const { text, entries, more } of findings) {
      say(`  ${oneLine(text)}`)
      for (const entry of entries) say(`    ${oneLine(entry)}`)
      if (more > 0) say(`    and ${more.toLocaleString('en')} more, which --json lists`)
    }
  }
  say('')
}

/** As compilers write them, so that editors can jump to the line. */
export function sayProblems(path: string, { problems, pictures }: Outcome): void {
  for (const { line, message } of problemsToShow([...problems, ...(pictures?.problems ?? [])])) {
    say(oneLine(`${path}:${line}: ${message}`))
  }
}

function countsText(outcome: Outcome, { dryRun, update }: Circumstances): string {
  const { created, existing, updated, invalid, pictures } = outcome
  const before = `${existing} imported before${update ? `, ${updated} updated` : ''}`
  const failed = pictures?.problems.length ? `, ${pictures.problems.length} failed` : ''
  const sentences = [
    `${created} put up, ${before}, ${invalid} with problems.`,
    pictures ? `${counted(pictures.added, 'picture')} added${failed}.` : [],
    dryRun ? 'This was a dry run: nothing has changed.' : [],
  ]
  return sentences.flat().join(' ')
}

function* advice(outcome: Outcome, { update, picturesLeft }: Circumstances): Generator<string> {
  if (!update && outcome.differences.length > 0) yield 'To take the differences over, add --update.'
  if (picturesLeft > 0) {
    yield `The file names ${counted(picturesLeft, 'picture')}. To load those that are missing, add --pictures.`
  }
  if (outcome.invalid > 0 || outcome.pictures?.problems.length) {
    yield 'Fix these lines and import the file again. Nothing is put up twice.'
  }
}
