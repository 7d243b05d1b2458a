/**
 * Finds the lines of a `.env` or a hosts file that may not be read as they were meant. Any line may
 * have a secret, so a problem repeats nothing but the name of a variable.
 */
import type { Assignment, OtherLine, SettingsText } from './assignments.ts'
import { isCommonVariable, permanentVariables, variableLike, variableNames } from './names.ts'

export type SettingsProblem = {
  /** Undefined: it is about the environment, or about several lines. */
  readonly line: number | undefined
  /** `syntax`: the line is written wrongly. `doubt`: probably a mistake. `note`: probably none. */
  readonly kind: 'syntax' | 'doubt' | 'note'
  /** What is wrong, without a full stop. */
  readonly found: string
  readonly advice: string
  /** The variable that does not get the value that was meant for it. */
  readonly misses?: string | undefined
}

/** A file of another kind would have one in each line. */
const PROBLEMS_MAX = 50
const NAMES_SHOWN_MAX = 10

/** In the order of the lines. `isSetElsewhere`: whether the file has no say about a variable. */
export function problemsIn(
  { assignments, others }: SettingsText,
  isSetElsewhere: (variable: string) => boolean = () => false,
): SettingsProblem[] {
  const last = new Map(assignments.map((one) => [one.name, one]))
  const isSet = (variable: string): boolean => last.has(variable) || isSetElsewhere(variable)
  const problems = others.slice(0, PROBLEMS_MAX).map((other) => noAssignment(other, isSet))
  const unread: Assignment[] = []
  for (const assignment of assignments) {
    if (problems.length >= 2 * PROBLEMS_MAX) break
    const { name } = assignment
    problems.push(...swallowed(assignment, isSet))
    if (variableNames().has(name)) {
      problems.push(...valueProblems(assignment), ...repeated(assignment, last, isSetElsewhere))
      continue
    }
    const meant = variableLike(name)
    // Beside the right name, it is probably for another program.
    if (meant !== undefined && !isSet(meant)) problems.push(misspelt(name, meant, assignment.line))
    else if (!isCommonVariable(name)) unread.push(assignment)
  }
  return [...problems.sort((a, b) => (a.line ?? 0) - (b.line ?? 0)), ...unreadNote(unread)]
}

/** Whether a new marketplace would get a setting that nobody can correct. */
export function isPermanent({ misses }: SettingsProblem): boolean {
  return misses !== undefined && permanentVariables.includes(misses)
}

/** `/opt/agora/.env, line 3: …` */
export function placeOf(file: string, line: number | undefined): string {
  return line === undefined ? file : `${file}, line ${line}`
}

export function misspelt(name: string, meant: string, line?: number): SettingsProblem {
  const found = `Agora does not read ${name}`
  return { line, kind: 'doubt', found, advice: `if you mean ${meant}, write that`, misses: meant }
}

function noAssignment(
  { line, text }: OtherLine,
  isSet: (name: string) => boolean,
): SettingsProblem {
  // As in `SESSIONS_MAX: 3`, `set CURRENCY=EUR` and `$env:CURRENCY="EUR"`. Not in a comment of
  // another language.
  const words = /^(\/\/|;|rem\b)/i.test(text) ? [] : (text.match(/\w+/g) ?? []).slice(0, 2)
  const meant = words.map(variableLike).find((variable) => variable !== undefined)
  return {
    line,
    kind: 'syntax',
    found: 'this line is no assignment, and is ignored',
    advice: `write ${meant ?? 'NAME'}=value, or begin a comment with #`,
    misses: meant !== undefined && !isSet(meant) ? meant : undefined,
  }
}

/** After a quote that closes too late, or a line that was appended to one without an end. */
function swallowed(
  { line, name, value }: Assignment,
  isSet: (name: string) => boolean,
): SettingsProblem[] {
  const isOurs = variableNames().has(name)
  return [...variableNames()]
    .filter((variable) => value.includes(`${isOurs ? '' : '\n'}${variable}=`))
    .map((variable) => ({
      line,
      kind: 'syntax',
      found: `${variable} is not set here, because it is part of another value`,
      advice: 'give it a line of its own, and close each quote before it',
      misses: isSet(variable) ? undefined : variable,
    }))
}

function valueProblems({ line, name, value, quote, flaw }: Assignment): SettingsProblem[] {
  const one = (kind: SettingsProblem['kind'], what: string, advice: string): SettingsProblem[] => [
    { line, kind, found: `the value of ${name} ${what}`, advice },
  ]
  if (flaw === 'cut') {
    return one('syntax', 'ends at #', 'put it in quotes, or a space before the comment')
  }
  if (flaw === 'unclosed') return one('syntax', 'has no closing quote', 'add it')
  if (flaw === 'after quote') {
    return one('syntax', 'ends at its second quote', 'put all of it in quotes of the other kind')
  }
  if (quote === '' && /^[“”„‘’‚«»]/.test(value)) {
    return one('syntax', 'includes its typographic quotes', 'use " or \' instead')
  }
  const variables = /\$[{(A-Za-z_]/
  if (quote !== "'" && variables.test(value.replace(/^\$(HOME|\{HOME\})(?=\/|$)/, ''))) {
    const advice = 'write the value itself, or put it in single quotes if the $ belongs to it'
    return one('doubt', 'has a $, but variables are not replaced', advice)
  }
  return []
}

function repeated(
  { line, name, value }: Assignment,
  last: ReadonlyMap<string, Assignment>,
  isSetElsewhere: (name: string) => boolean,
): SettingsProblem[] {
  const winner = last.get(name)
  if (winner === undefined || winner.value === value) return []
  const found = `${name} gets another value in line ${winner.line}, and that one counts`
  const misses = isSetElsewhere(name) ? undefined : name
  return [{ line, kind: 'doubt', found, advice: 'remove one of them', misses }]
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
