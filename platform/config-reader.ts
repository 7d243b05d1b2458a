/**
 * Reads and checks variables of an environment. It collects all problems, so that they can be
 * shown at once. A variable may be read several times, by each package that needs it.
 */
import { formatHostPort, type HostPort, parseHostPort } from '../common/host-port.ts'
import { hidden, mayShow } from './secrets/hide.ts'
import { RefusedFile, readText } from './text-file.ts'

export type Environment = Readonly<Record<string, string | undefined>>

export type ConfigProblem = {
  readonly variable: string
  /** Secrets are masked. Undefined when the variable is not set. */
  readonly value: string | undefined
  readonly expected: string
  /** Said instead of the value, if no value would be right. */
  readonly finding?: string
}

export class ConfigError extends Error {
  override readonly name = 'ConfigError'
  readonly problems: readonly ConfigProblem[]

  /** `originOf`: the file and line of a variable, if it is from one. */
  constructor(
    problems: readonly ConfigProblem[],
    originOf?: (variable: string) => string | undefined,
  ) {
    const lines = problems.map((one) => describeConfigProblem(one, originOf?.(one.variable)))
    super(['The configuration is not valid:', ...lines].join('\n  '))
    this.problems = problems
  }
}

export function describeConfigProblem(
  { variable, value, expected, finding }: ConfigProblem,
  origin: string | undefined,
): string {
  const found = value === undefined ? 'is not set' : `is "${value}"`
  const said = finding ?? `${found}; expected ${expected}`
  return `${origin === undefined ? '' : `${origin}: `}${variable} ${said}`
}

type NumberRange = readonly [min: number, max: number]

const secretLengthMin = 16

/**
 * `mqtt://me:12/34@broker` is a valid URL, of the host `me` with the port 12. Messages about that
 * host would show a part of the password. But the path of a webhook may well have an @.
 */
function hasSplitPassword(url: string): boolean {
  const { protocol, host, hostname, username, pathname, search, hash } = new URL(url)
  if (!`${pathname}${search}${hash}`.includes('@')) return false
  const isPlainHost = /[.[]|^localhost$/.test(hostname) || (host === hostname && username === '')
  return protocol.startsWith('mqtt') || !isPlainHost
}

export class ConfigReader {
  readonly #environment: Environment
  /** By variable and expectation, because a variable may be read more than once. */
  readonly #problems = new Map<string, ConfigProblem>()
  /** By variable: the addresses on which processes listen. */
  readonly #addresses = new Map<string, readonly HostPort[]>()

  constructor(environment: Environment) {
    this.#environment = environment
  }

  /** The value, or undefined when it is missing or blank. */
  optional(variable: string): string | undefined {
    const value = this.#environment[variable]?.trim()
    return value === '' ? undefined : value
  }

  /**
   * Records a problem. loadConfig() throws one error with all of them. If the value may have a
   * secret, the problem has neither it nor a part that `expected` repeats as `("part" is …)`.
   */
  refuse(variable: string, expected: string, shown = this.optional(variable)): void {
    const value = this.optional(variable)
    const problem =
      value === undefined || mayShow(variable, value)
        ? { variable, value: shown, expected }
        : {
            variable,
            value: shown?.startsWith(`${hidden} (`) ? shown : hidden,
            expected: expected.replace(/\(".*" is /s, '(a part is '),
          }
    this.#problems.set(`${variable} ${problem.expected}`, problem)
  }

  /** The path of a text file. It is refused if it cannot be read. */
  file(variable: string): string | undefined {
    const path = this.optional(variable)
    try {
      if (path !== undefined) readText(path)
    } catch (error) {
      // Not with the path, in whose place somebody may have pasted a key.
      const { message, code } = error as NodeJS.ErrnoException
      const reason = error instanceof RefusedFile ? message.replace(`${path} `, 'it ') : code
      this.refuse(variable, `a file that can be read (${reason})`)
    }
    return path
  }

  integer(variable: string, fallback: number, range: NumberRange): number {
    return this.#number(variable, fallback, range, /^-?\d+$/, 'a whole number')
  }

  fraction(variable: string, fallback: number, range: NumberRange): number {
    return this.#number(variable, fallback, range, /^\d*\.?\d+$/, 'a number')
  }

  #number(
    variable: string,
    fallback: number,
    [min, max]: NumberRange,
    pattern: RegExp,
    kind: string,
  ): number {
    const text = this.optional(variable) ?? String(fallback)
    const value = Number(text)
    if (pattern.test(text) && value >= min && value <= max) return value
    this.refuse(variable, `${kind} from ${min} to ${max}`)
    return fallback
  }

  oneOf<const T extends string>(variable: string, allowed: readonly T[], fallback: T): T {
    const text = this.optional(variable)
    if (text === undefined) return fallback
    const found = allowed.find((candidate) => candidate === text)
    if (found === undefined) this.refuse(variable, `one of ${allowed.join(', ')}`)
    return found ?? fallback
  }

  /** At least 16 characters, which problems never show. `hint` says what else is expected. */
  secret(
    variable: string,
    { required, hint }: { readonly required: boolean; readonly hint: string },
  ): string | undefined {
    const value = this.optional(variable)
    const expected = `at least ${secretLengthMin} characters, ${hint}`
    if (value === undefined) {
      if (required) this.refuse(variable, expected)
      return undefined
    }
    if (value.length >= secretLengthMin) return value
    this.refuse(variable, expected, `${hidden} (${value.length} characters)`)
    return undefined
  }

  /** `split`: for a URL that may name several hosts. */
  url(
    variable: string,
    schemes: readonly string[],
    split = (value: string): string[] => [value],
  ): string | undefined {
    const value = this.optional(variable)
    if (value === undefined) return undefined
    const isKnown = (url: string): boolean =>
      URL.canParse(url) && schemes.includes(new URL(url).protocol.slice(0, -1))
    if (split(value).every((url) => isKnown(url) && !hasSplitPassword(url))) return value
    const start = schemes.map((scheme) => `${scheme}://`).join(' or ')
    const encoded = value.includes('@') ? '. In a password, write / ? # @ as %2F %3F %23 %40' : ''
    this.refuse(variable, `a URL that begins with ${start}${encoded}`)
    return undefined
  }

  /** `host:port,host:port,…`: the addresses on which servers listen. At least one, none twice. */
  servers(variable: string, fallback: string): HostPort[] {
    const addresses = new Map<string, HostPort>()
    for (const part of this.list(variable, fallback)) {
      const address = parseHostPort(part)
      if (address === undefined) {
        this.refuse(variable, `host:port,host:port,… ("${part}" is not host:port)`)
      } else if (addresses.has(formatHostPort(address))) {
        this.refuse(variable, `each address once ("${part}" is listed twice)`)
      } else addresses.set(formatHostPort(address), address)
    }
    return this.listening(variable, [...addresses.values()])
  }

  /** The parts between commas. A comma at the end adds none. */
  list(variable: string, fallback: string): string[] {
    const text = this.optional(variable) ?? fallback
    return text
      .replace(/,\s*$/, '')
      .split(',')
      .map((part) => part.trim())
  }

  /** Records the addresses on which processes listen. problems() reports one that is used twice. */
  listening(variable: string, addresses: HostPort[]): HostPort[] {
    this.#addresses.set(variable, addresses)
    return addresses
  }

  /** The addresses that these variables have passed to listening(). */
  addresses(variables: readonly string[]): HostPort[] {
    return variables.flatMap((variable) => this.#addresses.get(variable) ?? [])
  }

  problems(): ConfigProblem[] {
    const takenBy = new Map<string, string>()
    for (const [variable, addresses] of this.#addresses) {
      for (const address of addresses.map(formatHostPort)) {
        const other = takenBy.get(address) ?? variable
        if (other !== variable) this.refuse(variable, `other ports (${other} uses ${address})`)
        takenBy.set(address, other)
      }
    }
    return [...this.#problems.values()]
  }
}
