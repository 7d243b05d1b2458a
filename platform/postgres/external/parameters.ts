/**
 * What the parameters of DATABASE_URL and libpq's PG* variables mean to Agora. Each is followed,
 * refused by name, or listed as unused.
 */
import { isIP } from 'node:net'
import { parseUrl, UrlProblem } from '../url.ts'

export type Host = {
  /** A name, an IP address, or the directory of a Unix socket. Empty if none is given. */
  readonly name: string
  /** `hostaddr`: where to connect instead of looking up the name. */
  readonly address: string | undefined
  readonly port: number | undefined
}

/** `authority`: the certificate need not name the host. `none`: it is not checked at all. */
export type Encryption = 'off' | 'none' | 'authority' | 'full'

export type UrlSettings = {
  /** At least one. */
  readonly hosts: readonly Host[]
  readonly database: string | undefined
  /** Over TCP. A Unix socket is never encrypted. */
  readonly encryption: Encryption
  /** From the URL, or else from the environment. */
  readonly values: Readonly<Partial<Record<Name, string>>>
  /** The names of parameters that have no effect. */
  readonly unused: readonly string[]
}

/** `allowed`: all values if there is none, and no value if it is empty. `instead` is the advice. */
type Rule = {
  readonly variable?: string
  readonly allowed?: readonly string[]
  readonly instead?: string
}

const sslModes = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full', 'no-verify']
const tlsVersions = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3']
const authMethods = ['password', 'md5', 'scram-sha-256', 'none', 'gss', 'sspi', 'oauth']

const rules = {
  host: { variable: 'PGHOST' },
  hostaddr: { variable: 'PGHOSTADDR' },
  port: { variable: 'PGPORT' },
  dbname: { variable: 'PGDATABASE' },
  user: { variable: 'PGUSER' },
  password: { variable: 'PGPASSWORD' },
  passfile: {},
  options: { variable: 'PGOPTIONS' },
  application_name: { variable: 'PGAPPNAME' },
  fallback_application_name: {},
  connect_timeout: { variable: 'PGCONNECT_TIMEOUT' },
  keepalives: { allowed: ['0', '1'] },
  keepalives_idle: {},
  sslmode: { variable: 'PGSSLMODE', allowed: sslModes },
  ssl: { allowed: ['true', '1', 'false', '0', 'no-verify'] },
  requiressl: { variable: 'PGREQUIRESSL', allowed: ['0', '1'] },
  uselibpqcompat: { allowed: ['true', 'false'] },
  sslrootcert: { variable: 'PGSSLROOTCERT' },
  sslcert: { variable: 'PGSSLCERT' },
  sslkey: { variable: 'PGSSLKEY' },
  sslpassword: {},
  sslcertmode: { variable: 'PGSSLCERTMODE', allowed: ['allow', 'disable'] },
  sslcrl: { variable: 'PGSSLCRL' },
  sslcrldir: { variable: 'PGSSLCRLDIR', allowed: [], instead: 'name one file with sslcrl' },
  sslsni: { variable: 'PGSSLSNI', allowed: ['1'] },
  sslcompression: { variable: 'PGSSLCOMPRESSION', allowed: ['0', '1'] },
  sslnegotiation: { variable: 'PGSSLNEGOTIATION', allowed: ['postgres', 'direct'] },
  ssl_min_protocol_version: { variable: 'PGSSLMINPROTOCOLVERSION', allowed: tlsVersions },
  ssl_max_protocol_version: { variable: 'PGSSLMAXPROTOCOLVERSION', allowed: tlsVersions.slice(2) },
  channel_binding: { variable: 'PGCHANNELBINDING', allowed: ['disable', 'prefer', 'require'] },
  require_auth: { variable: 'PGREQUIREAUTH' },
  requirepeer: { variable: 'PGREQUIREPEER', allowed: [], instead: "protect the socket's folder" },
  gssencmode: { variable: 'PGGSSENCMODE', allowed: ['disable', 'prefer'], instead: 'use TLS' },
  service: { variable: 'PGSERVICE', allowed: [], instead: 'write its settings into the URL' },
  replication: { allowed: ['false', 'off', 'no', '0'] },
  min_protocol_version: { variable: 'PGMINPROTOCOLVERSION', allowed: ['3.0'] },
  target_session_attrs: {
    variable: 'PGTARGETSESSIONATTRS',
    allowed: ['any', 'read-write', 'primary', 'prefer-standby'],
    instead: 'Agora always uses the primary',
  },
} as const satisfies Record<string, Rule>

type Name = keyof typeof rules
type Values = UrlSettings['values']

/** An unknown name like this may be a misspelt demand for security, or another driver's. */
const ofSecurity = /ssl|sll|tls|cert|crypt|secur|verif|auth|scram|bind|channel|requir|mode$/i

/** Parameters that contradict an `sslmode`, which wins. */
const overruled: Readonly<Record<Encryption, readonly Name[]>> = {
  off: ['sslrootcert', 'sslcert', 'sslkey', 'sslcrl', 'ssl_min_protocol_version'],
  none: ['sslrootcert'],
  authority: [],
  full: [],
}

type Variables = (name: string) => string | undefined

/** Throws UrlProblem. */
export function readUrl(
  url: string,
  variables: Variables = (name) => process.env[name]?.trim(),
): UrlSettings {
  const { path, parameters } = parseUrl(url)
  const own: Partial<Record<Name, string>> = {}
  const values: Partial<Record<Name, string>> = {}
  for (const [name, rule] of Object.entries(rules) as [Name, Rule][]) {
    const given = parameters.get(name)
    const value = given ?? (rule.variable && variables(rule.variable))
    if (!value) continue
    requireAllowed(given === undefined ? `${rule.variable}` : name, value, rule)
    if (given !== undefined) own[name] = given
    values[name] = value
  }
  const unused = [...parameters.keys()].filter((name) => !Object.hasOwn(rules, name))
  const risky = unused.find((name) => ofSecurity.test(name))
  if (risky !== undefined) throw new UrlProblem(`no ${risky}: Agora does not know this parameter`)
  if (path !== '' && (own.dbname ?? path) !== path) {
    throw new UrlProblem('one database: after the host or as dbname, but not both')
  }
  const encryption = encryptionOf(own, values)
  refuseConflicts(values, encryption)
  unused.push(...overruled[encryption].filter((name) => own[name] !== undefined))
  const hosts = hostsOf(values, variables)
  return { hosts, database: path || values.dbname, encryption, values, unused }
}

function requireAllowed(name: string, value: string, { allowed, instead }: Rule): void {
  if (allowed === undefined || allowed.includes(value)) return
  const expected =
    allowed.length === 0
      ? `no ${name}, which Agora does not support`
      : `${name} to be ${allowed.join(' or ')}`
  throw new UrlProblem(instead === undefined ? expected : `${expected} (${instead})`)
}

/**
 * Unlike libpq, every mode that encrypts also verifies, unless the URL says otherwise in the words
 * of `pg`: `no-verify`, or `uselibpqcompat=true`. `own`: what the URL itself has.
 */
function encryptionOf(own: Values, values: Values): Encryption {
  if (own.uselibpqcompat === 'true' && own.sslmode !== undefined) {
    if (own.sslmode === 'disable') return 'off'
    if (!['prefer', 'require', 'verify-ca'].includes(own.sslmode)) return 'full'
    if (values.sslrootcert !== undefined) return 'authority'
    if (own.sslmode !== 'verify-ca') return 'none'
    throw new UrlProblem('sslrootcert=FILE with sslmode=verify-ca')
  }
  // In libpq `allow` begins without TLS. As a variable, it demands nothing.
  const inherited = values.sslmode === 'allow' ? undefined : values.sslmode
  const mode = own.sslmode ?? impliedMode(own) ?? inherited ?? impliedMode(values) ?? 'disable'
  if (mode === 'no-verify') return 'none'
  return ['disable', 'false', '0'].includes(mode) ? 'off' : 'full'
}

function impliedMode(values: Values): string | undefined {
  if (values.sslrootcert ?? values.sslcert ?? values.sslkey ?? values.sslcrl) return 'verify-full'
  const needsTls =
    values.ssl_min_protocol_version !== undefined ||
    values.requiressl === '1' ||
    values.channel_binding === 'require' ||
    values.sslnegotiation === 'direct'
  if (!needsTls) return values.ssl
  return values.ssl === 'no-verify' ? 'no-verify' : 'verify-full'
}

function refuseConflicts(values: Values, encryption: Encryption): void {
  const refuseIf = (isWrong: boolean, expected: string): void => {
    if (isWrong) throw new UrlProblem(expected)
  }
  const isOff = encryption === 'off'
  const needsTls = (what: string): string => `sslmode=verify-full with ${what}`
  refuseIf(isOff && values.channel_binding === 'require', needsTls('channel_binding=require'))
  refuseIf(isOff && values.sslnegotiation === 'direct', needsTls('sslnegotiation=direct'))
  refuseIf(encryption !== 'full' && values.sslrootcert === 'system', needsTls('sslrootcert=system'))
  refuseIf(encryption === 'none' && values.sslcrl !== undefined, needsTls('sslcrl'))
  refuseIf(
    values.passfile !== undefined && values.password === undefined,
    'no passfile (name the file in the variable PGPASSFILE)',
  )
  for (const name of ['connect_timeout', 'keepalives_idle'] as const) {
    refuseIf(!/^-?\d{1,6}$/.test(values[name] ?? '0'), `${name} to be a whole number of seconds`)
  }
  const listed = values.require_auth?.split(',') ?? []
  const sign = listed[0]?.startsWith('!') ? '!' : ''
  refuseIf(
    !listed.every((one) => authMethods.some((method) => one === `${sign}${method}`)),
    `require_auth to list some of ${authMethods.join(', ')}, all or none with ! before them`,
  )
}

/** Whether `require_auth` lets the server use this method. */
export function allowsMethod({ require_auth: list }: Values, method: string): boolean {
  if (list === undefined) return true
  const listed = list.split(',')
  return list.startsWith('!') ? !listed.includes(`!${method}`) : listed.includes(method)
}

function hostsOf(values: Values, variables: Variables): Host[] {
  const [names = [], addresses = [], ports = []] = [values.host, values.hostaddr, values.port].map(
    (list) => list?.split(',') ?? [],
  )
  const count = Math.max(names.length, addresses.length, 1)
  const fits = ({ length }: readonly string[]): boolean => length === 0 || length === count
  if (!fits(names) || !fits(addresses) || !(fits(ports) || ports.length === 1)) {
    throw new UrlProblem('one port for all hosts or one for each, and one hostaddr for each')
  }
  return Array.from({ length: count }, (_, place) => {
    const name = names[place] ?? ''
    const address = addresses[place] || undefined
    const port = ports[ports.length === 1 ? 0 : place] || variables('PGPORT') || undefined
    if (name.startsWith('@')) throw new UrlProblem("a socket's folder as host, not an abstract one")
    if (address !== undefined && isIP(address) === 0) throw new UrlProblem('an IP as hostaddr')
    if (port !== undefined && !(/^\d+$/.test(port) && Number(port) >= 1 && Number(port) < 65_536)) {
      throw new UrlProblem('a port from 1 to 65535')
    }
    return { name, address, port: port === undefined ? undefined : Number(port) }
  })
}

/** `db1:5433`, for people. */
export function describeHost({ name, address, port }: Host): string {
  const host = name || address || 'localhost'
  return `${isIP(host) === 6 ? `[${host}]` : host}${port === undefined ? '' : `:${port}`}`
}
