/**
 * Finds the lines of a `.env` or a hosts file that may not be read as they were meant. Any line may
 * have a secret, so a problem repeats nothing but the name of a variable.
 */
import { type Assignment, isUndecodable, type OtherLine, type SettingsText } from './assignments.ts'
import { isCommonVariable, variableLike, variableNames } from './names.ts'

export type SettingsProblem = {
  /** Undefined: it is about the environment, or about several lines. */
  readonly line: number | undefined
  /** A `mistake` stops a start. A `note` is only told. */
  readonly kind: 'mistake' | 'note'
  /** What is wrong, without a full stop. */
  readonly found: string
  readonly advice: string
}

/** A file of another kind would have one in each line. */
const PROBLEMS_MAX = 50
const NAMES_SHOWN_MAX = 10

/** In the order of the lines. */
export function problemsIn({ assignments, others }: SettingsText): SettingsProblem[] {
  const last = new Map(assignments.map((one) => [one.name, one]))
  const problems = others.slice(0, PROBLEMS_MAX).map(noAssignment)
  const unread: Assignment[] = []
  for (const assignment of assignments) {
    if (problems.length >= 2 * PROBLEMS_MAX) break
    const { line, name, value } = assignment
    problems.push(...swallowed(assignment))
    if (variableNames().has(name)) {
      problems.push(...valueProblems(assignment), ...repeated(assignment, last))
      continue
    }
    const meant = variableLike(name)
    // Nothing is lost if the right name has the same value.
    if (meant !== undefined && last.get(meant)?.value !== value) {
      problems.push(misspelt(name, meant, line))
    } else if (!isCommonVariable(name)) unread.push(assignment)
  }
  return [...problems.sort((a, b) => (a.line ?? 0) - (b.line ?? 0)), ...unreadNote(unread)]
}

export function mistake(line: number | undefined, found: string, advice: string): SettingsProblem {
  return { line, kind: 'mistake', found, advice }
}

/** `/opt/agora/.env, line 3: …` */
export function placeOf(file: string, line: number | undefined): string {
  return line === undefined ? file : `${file}, line ${line}`
}

export function misspelt(name: string, meant: string, line?: number): SettingsProblem {
  const advice = `if you mean ${meant}, write that, and otherwise remove it`
  return mistake(line, `Agora does not read ${name}`, advice)
}

function noAssignment({ line, text }: OtherLine): SettingsProblem {
  if (isUndecodable(text)) {
    return mistake(line, 'this line is not text in UTF-8 or UTF-16', 'save the file as UTF-8')
  }
  // As in `SESSIONS_MAX: 3`, `set CURRENCY=EUR` and `$env:CURRENCY="EUR"`. Not in a comment of
  // another language.
  const words = /^(\/\/|;|rem\b)/i.test(text) ? [] : (text.match(/\w+/g) ?? []).slice(0, 2)
  const meant = words.map(variableLike).find((variable) => variable !== undefined)
  const advice = `write ${meant ?? 'NAME'}=value, or begin a comment with #`
  return mistake(line, 'this line is no assignment', advice)
}

/** After a quote that closes too late, or a line that was appended to one without an end. */
function swallowed({ line, name, value }: Assignment): SettingsProblem[] {
  const isOurs = variableNames().has(name)
  return [...variableNames()]
    .filter((variable) => value.includes(`${isOurs ? '' : '\n'}${variable}=`))
    .map((variable) =>
      mistake(
        line,
        `${variable} is not set here, because it is part of another value`,
        'give it a line of its own, and close each quote before it',
      ),
    )
}

function valueProblems({ line, name, value, quote, flaw }: Assignment): SettingsProblem[] {
  const one = (what: string, advice: string) => [
    mistake(line, `the value of ${name} ${what}`, advice),
  ]
  if (flaw === 'cut') return one('ends at #', 'put it in quotes, or a space before the comment')
  if (flaw === 'unclosed') return one('has no closing quote', 'add it')
  if (flaw === 'after quote') {
    return one('ends at its second quote', 'put all of it in quotes of the other kind')
  }
  if (quote === '' && /^[“”„‘’‚«»]/.test(value)) {
    return one('includes its typographic quotes', 'use " or \' instead')
  }
  // A value with both a $ and a single quote can only be written in backticks.
  const isLiteral = quote === "'" || quote === '`'
  if (!isLiteral && /\$[{(A-Za-z_]/.test(value.replace(/^\$(HOME|\{HOME\})(?=\/|$)/, ''))) {
    const advice = 'write the value itself, or put it in single quotes if the $ belongs to it'
    return one('has a $, but variables are not replaced', advice)
  }
  return []
}

function repeated(
  { line, name, value }: Assignment,
  last: ReadonlyMap<string, Assignment>,
): SettingsProblem[] {
  const other = last.get(name)
  if (other === undefined || other.value === value) return []
  return [mistake(line, `${name} gets another value in line ${other.line}`, 'remove one of them')]
}

function unreadNote(unread: readonly Assignment[]): SettingsProblem[] {
  if (unread.length === 0) return []
  // A secret in base64 that stands alone in a line looks like an assignment, too.
  const isName = ({ name, value }: Assignment): boolean =>
    /^([A-Z\d]{1,15}(_[A-Z\d]{1,15}){0,7}|[a-z]{1,15}(_[a-z]{1,15}){0,7})$/.test(name) &&
    !/^=*$/.test(value)
  const shown = unread
    .slice(0, NAMES_SHOWN_MAX)
    .map((one) => (isName(one) ? `${one.name} in line ${one.line}` : `line ${one.line}`))
  const more = unread.length > shown.length ? `, and ${unread.length - shown.length} more` : ''
  const found = `Agora does not read ${shown.join(', ')}${more}`
  return [{ line: undefined, kind: 'note', found, advice: '.env.example lists its variables' }]
}
