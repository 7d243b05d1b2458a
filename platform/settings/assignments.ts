/**
 * The syntax of `.env`, and of the settings in a hosts file. Node's parseEnv() knows no line
 * numbers, passes over what it does not understand, and differs from version to version.
 */

export type Assignment = {
  /** From 1. */
  readonly line: number
  readonly name: string
  readonly value: string
  /** The character around the value. Empty: there is none. */
  readonly quote: string
  /** Why the value may not be what was meant. */
  readonly flaw?: 'cut' | 'unclosed' | 'after quote'
}

/** Neither empty, nor a comment, nor an assignment. `text` is without a comment at its end. */
export type OtherLine = { readonly line: number; readonly text: string }

export type SettingsText = {
  readonly assignments: readonly Assignment[]
  readonly others: readonly OtherLine[]
}

/**
 * In a hosts file, which a shell script reads too, a value ends with its line, and only a `#` after
 * a space begins a comment.
 */
export type Dialect = 'env' | 'hosts'

const start = /^(?:export\s+)?([\p{L}\d_.-]+)\s*=/u
const blank = /^\s*(#|$)/

/** Whether a decoder has met bytes of another encoding there. */
export function isUndecodable(text: string): boolean {
  return text.includes('\ufffd') || text.includes('\0')
}

/** Lines end in \n, as from readText(). */
export function parseSettings(text: string, dialect: Dialect): SettingsText {
  const lines = text.split('\n')
  const assignments: Assignment[] = []
  const others: OtherLine[] = []
  for (let index = 0; index < lines.length; index += 1) {
    const trimmed = (lines[index] ?? '').trimStart()
    if (blank.test(trimmed)) continue
    const line = index + 1
    const [head, name] = start.exec(trimmed) ?? []
    if (head === undefined || name === undefined) {
      others.push({ line, text: trimmed.replace(/\s#.*/, '').trim() })
      continue
    }
    const rest = trimmed.slice(head.length)
    const more = dialect === 'env' ? continuation(rest, lines, index + 1) : []
    const parsed = parseValue([rest, ...more].join('\n'), dialect)
    if (isUndecodable(parsed.value)) others.push({ line, text: `${head}${parsed.value}` })
    else assignments.push({ line, name, ...parsed })
    index += more.length
  }
  return { assignments, others }
}

function quoteOf(text: string): string {
  return /^\s*(["'`])/.exec(text)?.[1] ?? ''
}

/** The further lines of a value in quotes. None, if the next quote is that of another value. */
function continuation(rest: string, lines: readonly string[], from: number): string[] {
  const quote = quoteOf(rest)
  if (quote === '' || rest.indexOf(quote) !== rest.lastIndexOf(quote)) return []
  for (let index = from; index < lines.length; index += 1) {
    const line = lines[index] ?? ''
    const end = line.indexOf(quote)
    if (end >= 0) return blank.test(line.slice(end + 1)) ? lines.slice(from, index + 1) : []
  }
  return []
}

function parseValue(rest: string, dialect: Dialect): Omit<Assignment, 'line' | 'name'> {
  const quote = quoteOf(rest)
  if (quote === '') {
    const end = rest.search(dialect === 'env' ? /#/ : /\s#/)
    const value = (end < 0 ? rest : rest.slice(0, end)).trim()
    const isCut = dialect === 'env' && end >= 0 && !/\s/.test(rest.charAt(end - 1))
    return { value, quote, ...(isCut && { flaw: 'cut' }) }
  }
  const text = rest.trim()
  const end = text.indexOf(quote, 1)
  if (end < 0) return { value: text, quote: '', flaw: 'unclosed' }
  const inside = text.slice(1, end)
  const value = quote === '"' ? inside.replaceAll('\\n', '\n') : inside
  return { value, quote, ...(!blank.test(text.slice(end + 1)) && { flaw: 'after quote' }) }
}

/** A line of `.env` that is read as this value. Undefined: it has quotes of all three kinds. */
export function formatAssignment(name: string, value: string): string | undefined {
  const quotes = /^[\w@%+=:,./-]*$/.test(value) ? [''] : ["'", '`', '"']
  const isReadBack = (line: string): boolean => valuesOf(parseSettings(line, 'env'))[name] === value
  return quotes.map((quote) => `${name}=${quote}${value}${quote}`).find(isReadBack)
}

/** The last assignment of a name counts. */
export function valuesOf({ assignments }: SettingsText): Record<string, string> {
  return Object.fromEntries(assignments.map(({ name, value }) => [name, value]))
}
