/** Reads a hosts file, which says what runs on each machine of a cluster (see hosts.example). */
import { parseHostPort } from '../../common/host-port.ts'
import { productDbsVariable, SLOTS } from '../../common/product-groups.ts'
import type { Group } from '../../operations/cluster/plan.ts'
import {
  type Assignment,
  type OtherLine,
  parseSettings,
  valuesOf,
} from '../../platform/settings/assignments.ts'
import { nearest, variableLike } from '../../platform/settings/names.ts'
import {
  mistake,
  placeOf,
  problemsIn,
  type SettingsProblem,
} from '../../platform/settings/problems.ts'
import { type PortalKind, portalVariables } from '../../portals/config.ts'
import { UsageError } from '../../roles/cli/failures.ts'

export type Host = {
  /** As in the address lists: IPv6 has brackets. */
  readonly address: string
  /** `client`: people use and look after the cluster from here. */
  readonly group: Group | 'client'
  /** The id of a replica, or the number of a server. */
  readonly number: number
  /** Of a portal. */
  readonly kind?: PortalKind
  /** Of a replica of a further products group: 2 for `products2-0`. */
  readonly productGroup?: number
}

export type HostsFile = {
  readonly hosts: readonly Host[]
  /** Further variables of .env.example. */
  readonly settings: Readonly<Record<string, string>>
  /** By variable: the file and line that set it. */
  readonly origins: ReadonlyMap<string, string>
  /** About lines for other programs. */
  readonly warnings: readonly string[]
}

const LINES_NAMED_MAX = 25

/** By the names of their processes. */
const groups: ReadonlyMap<string, Host['group']> = new Map([
  ['customers', 'customers'],
  ['products', 'products'],
  ['seller', 'sellers'],
  ['buyer', 'buyers'],
  ['payment', 'payment'],
  ['client', 'client'],
])

/**
 * Throws UsageError, which names each wrong line. machines.sh must find the same machines. The
 * settings of a file that `isInstalled` are taken as they are, because its processes run with them.
 */
export function parseHosts(text: string, file = 'hosts', { isInstalled = false } = {}): HostsFile {
  const { assignments, others } = parseSettings(text, 'hosts')
  const hosts: Host[] = []
  const lineOfProcess = new Map<string, number>()
  const problems = isInstalled ? [] : problemsIn({ assignments, others: [] })
  for (const other of others) {
    const host = parseHost(other)
    if ('found' in host) {
      problems.push(host)
      continue
    }
    const process = `${host.kind ?? host.productGroup ?? host.group} ${host.number}`
    const first = lineOfProcess.get(process)
    if (first === undefined) lineOfProcess.set(process, other.line)
    else if (host.group !== 'client') {
      problems.push(mistake(other.line, `line ${first} has the same process`, 'remove one of them'))
    }
    hosts.push(host)
  }
  if (!isInstalled) problems.push(...assignments.flatMap((one) => unusable(one, hosts)))
  const isError = (one: SettingsProblem): boolean => one.kind === 'mistake'
  const sorted = [...problems.filter(isError), ...problems.filter((one) => !isError(one))]
    .slice(0, LINES_NAMED_MAX)
    .sort((a, b) => (a.line ?? Infinity) - (b.line ?? Infinity))
    .map(({ line, found, advice }) => `${placeOf(file, line)}: ${found}; ${advice}.`)
  if (problems.some(isError)) throw new UsageError(sorted.join('\n'))
  const origins = new Map(assignments.map(({ name, line }) => [name, placeOf(file, line)]))
  return { hosts, settings: valuesOf({ assignments, others }), origins, warnings: sorted }
}

/** The text of a hosts file with other lines for its processes. Settings keep their line numbers. */
export function withProcesses(text: string, processes: string): string {
  const placed = new Set(parseSettings(text, 'hosts').others.map(({ line }) => line))
  const lines = text.split('\n').map((line, index) => (placed.has(index + 1) ? '' : line))
  return [...lines, processes].join('\n')
}

/** A wrong line may be a setting with a secret, so a problem does not repeat its words. */
function parseHost({ line, text }: OtherLine): Host | SettingsProblem {
  const [address = '', name = '', login, ...more] = text.split(/\s+/)
  const process = parseProcess(name)
  if (process === undefined) {
    const meant = variableLike(/\w+/.exec(text)?.[0] ?? '')
    if (meant !== undefined) return mistake(line, 'this is no assignment', `write ${meant}=value`)
    return mistake(line, 'the second word is no process', processAdvice(name))
  }
  if (parseHostPort(`${address}:1`) === undefined) {
    const advice = 'write a name, an IPv4 address, or an IPv6 address in brackets, without a port'
    return mistake(line, 'the first word is not the address of a machine', advice)
  }
  if (more.length > 0 || (login !== undefined && isOtherProcess(login, name))) {
    return mistake(line, 'only a login may follow the process', 'give each process its own line')
  }
  return { address, ...process }
}

/** `10.0.0.7 buyer-0 buyer-0` is right if ssh knows the machine by that name. */
function isOtherProcess(login: string, name: string): boolean {
  return login !== name && parseProcess(login) !== undefined
}

function parseProcess(name: string): Omit<Host, 'address'> | undefined {
  const [, kind, place] = /^(admin|order)-portal-(\d)$/.exec(name) ?? []
  if (kind === 'admin' || kind === 'order')
    return { group: 'partners', number: Number(place), kind }
  const [, further, id] = /^products([2-8])-(\d{1,2})$/.exec(name) ?? []
  if (further !== undefined) {
    return { group: 'products', number: Number(id), productGroup: Number(further) }
  }
  const [, word = '', number] = /^([a-z]+)(?:-(\d{1,2}))?$/.exec(name) ?? []
  const group = groups.get(word)
  if (group === undefined || isNumbered(word) !== (number !== undefined)) return undefined
  return { group, number: Number(number ?? 0) }
}

function isNumbered(word: string): boolean {
  return word !== 'payment' && word !== 'client'
}

function processAdvice(name: string): string {
  if (/^products\d+-/.test(name)) {
    return `the groups are products, and products2 to products${SLOTS}, as in products2-0`
  }
  const words = [...groups.keys(), 'admin-portal', 'order-portal']
  const [, word = '', number = '0'] = /^(.*?)[-_]?(\d{1,2})?$/.exec(name.toLowerCase()) ?? []
  const named = (one: string, suffix: string): string =>
    isNumbered(one) ? `${one}-${suffix}` : one
  const meant = nearest(word, words)
  if (meant !== undefined) return `if you mean ${named(meant, number)}, write that`
  return `write one of ${words.map((one) => named(one, 'N')).join(', ')}`
}

/** Settings that would never reach a process. */
function unusable({ line, name }: Assignment, hosts: readonly Host[]): SettingsProblem[] {
  if (!/^[A-Za-z_]\w*$/.test(name)) {
    return [mistake(line, 'this is not the name of a variable', 'use only A to Z, digits and _')]
  }
  const made = [
    'CUSTOMER_DBS',
    'PRODUCT_DBS',
    'SELLER_SERVERS',
    'BUYER_SERVERS',
    'PAYMENT_URL',
    'DATA_DIR',
    ...hosts.flatMap(({ productGroup }) =>
      productGroup === undefined ? [] : ['PRODUCT_GROUPS', productDbsVariable(productGroup)],
    ),
    ...hosts.flatMap(({ kind }) => (kind === undefined ? [] : portalVariables[kind])),
  ]
  const found = `${name} cannot be set here, because bootstrap.sh sets it`
  return made.includes(name) ? [mistake(line, found, 'remove the line')] : []
}
