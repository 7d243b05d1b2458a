/**
 * The syntax of libpq's URLs: `postgres://agora:…@db1,db2:5433/agora?sslmode=verify-full`. That of
 * `pg` lacks several hosts. external/parameters.ts has the meaning.
 */

/** The message never has a part of a password. */
export class UrlProblem extends Error {
  override readonly name = 'UrlProblem'
  /** What to write instead, as it follows the word "expected". */
  readonly expected: string

  constructor(expected: string) {
    super(`DATABASE_URL is not valid; expected ${expected}`)
    this.expected = expected
  }
}

export type ParsedUrl = {
  /** What follows the hosts. It may be empty. */
  readonly path: string
  /** Decoded, and never empty. With user, password, host and port; the last two may be lists. */
  readonly parameters: ReadonlyMap<string, string>
}

export const howToEncode =
  'write / as %2F, ? as %3F, # as %23, @ as %40, % as %25, & as %26 and + as %2B'
const encoded = `a URL whose password is percent-encoded (${howToEncode})`

/** Scheme, user and password, hosts, database, parameters. A password may contain `@`. */
const parts = /^(postgres(?:ql)?:\/\/)(?:([^/?#]*)@)?([^/?#]*)(?:\/([^?#]*))?(?:\?(.*))?$/is

/** Parameters whose value may have an `@` that does not end a password. */
const withAt =
  /^(user|(ssl)?password|host|dbname|options|\w*application_name|passfile|ssl\w*(cert|key|crl))=/

/** Throws UrlProblem. */
export function parseUrl(url: string): ParsedUrl {
  if (!/^postgres(ql)?:\/\//i.test(url)) {
    const form = 'postgres://USER:PASSWORD@HOST:PORT/DATABASE?sslmode=verify-full'
    throw new UrlProblem(`a URL that begins with postgres:// or postgresql://, as in ${form}`)
  }
  const found = parts.exec(url)
  if (found === null) throw new UrlProblem(encoded)
  const [, , login = '', hosts = '', path = '', query = ''] = found
  const pairs = query.split('&').filter((pair) => pair !== '')
  // After a / or ? in a password, its pieces would pass for the host, database or parameters.
  const hasLateAt =
    path.includes('@') || pairs.some((pair) => pair.includes('@') && !withAt.test(pair))
  if (hasLateAt && `${login}${hosts}`.includes(':')) throw new UrlProblem(encoded)
  const [user = '', password = ''] = login.split(/:(.*)/s)
  const all: [string, string][] = [
    ['user', decode(user)],
    ['password', decode(password)],
    ...hostsAndPorts(hosts),
    ...pairs.map((pair): [string, string] => {
      const [name = '', value = ''] = pair.replaceAll('+', '%20').split(/=(.*)/s)
      return [decode(name), decode(value)]
    }),
  ]
  refuseSplitPassword(pairs)
  return { path: decode(path), parameters: new Map(all.filter(([, value]) => value !== '')) }
}

function hostsAndPorts(text: string): [string, string][] {
  const hosts = text.split(',').map((host) => {
    const found = /^(?:\[([^\]]+)\]|([^:[\]]*))(?::(\d*))?$/.exec(host.trim())
    if (found !== null) return { name: decode(found[1] ?? found[2] ?? ''), port: found[3] ?? '' }
    throw new UrlProblem(`HOST, HOST:PORT or [IPv6]:PORT after the @, and ${encoded}`)
  })
  return [
    ['host', hosts.map(({ name }) => name).join()],
    ['port', hosts.map(({ port }) => port).join()],
  ]
}

/** In `?password=ab&cd`, a message about the parameter `cd` would show half of the password. */
function refuseSplitPassword(pairs: readonly string[]): void {
  const first = pairs.findIndex((pair) => /^(ssl)?password=/.test(pair))
  const isName = /^(host(addr)?|port|user|password|dbname|options|(use|g?ss)[a-z]+|[a-z]+_[a-z_]+)=/
  if (first >= 0 && !pairs.slice(first).every((pair) => isName.test(pair))) {
    throw new UrlProblem(encoded)
  }
}

/** Like `pg`, it takes a `%` literally in a text that cannot be meant as percent-encoded. */
function decode(text: string): string {
  const isLiteral = /%(?![\da-f]{2})/i.test(text)
  try {
    const decoded = decodeURIComponent(isLiteral ? text.replace(/%(?!\d\d)/g, '%25') : text)
    if (!decoded.includes('\0')) return decoded
  } catch {
    // These bytes are not UTF-8.
  }
  throw new UrlProblem(encoded)
}

/** The same URL with another database. `name` gets the present one, or an empty text. */
export function withDatabase(url: string, name: (present: string) => string): string {
  const [, scheme, login, hosts, path = '', query] = parts.exec(url) ?? []
  const user = login === undefined ? '' : `${login}@`
  const others = query?.split('&').filter((pair) => !pair.startsWith('dbname=')) ?? []
  return `${scheme}${user}${hosts}/${name(path)}${others.length > 0 ? `?${others.join('&')}` : ''}`
}
