/**
 * Finds the servers for `./agora buyer`, `./agora seller` and `./agora portal`. They may be on
 * other machines: a client reads no secret of the cluster, and creates nothing.
 */
import { parseHostPort } from '../../common/host-port.ts'
import type { PortalClientOptions } from '../../portals/client.ts'
import { loadConfigOrExit, processEnvironment } from '../../platform/config.ts'
import { currencyConfig } from '../../platform/currency-config.ts'
import { ConfigError, type Environment } from '../../platform/config-reader.ts'
import { hidden, mayShow } from '../../platform/secrets/hide.ts'
import { expandHome } from '../../platform/settings/env-file.ts'
import { goneProblems } from '../../platform/settings/gone.ts'
import { readText } from '../../platform/text-file.ts'
import type { Role, ServerAddresses } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { ServerFlags } from '../../roles/cli/run.ts'
import { ClusterDirectory, existingDirectory, openDirectory } from './directory.ts'
import { defaultShape, localAddresses } from './plan.ts'
import { environmentIn } from './directory/rehearsal.ts'

const variables = { seller: 'SELLER_SERVERS', buyer: 'BUYER_SERVERS' } as const

/** The addresses in `.env` are those of the real marketplace, and not of a rehearsed restore. */
function environmentFor({ dataDir }: ServerFlags): Environment {
  const given = processEnvironment()
  const path = dataDir ?? given.DATA_DIR
  return path ? environmentIn(new ClusterDirectory(expandHome(path)), given) : given
}

/**
 * The flags come first, then the environment, then what the cluster recorded in the data
 * directory, then the default addresses of a cluster on this machine. Throws UsageError.
 */
export function findServers(role: Role, flags: ServerFlags): ServerAddresses {
  // With --server the marketplace may be another one than that of Agora's .env.
  const environment = flags.server === undefined ? environmentFor(flags) : process.env
  const variable = variables[role]
  const given = flags.server ?? (environment[variable] || undefined)
  const caPath = flags.ca ?? (environment.TLS_CA || undefined)
  const ca = caPath === undefined ? undefined : readText(caPath)
  const scheme = ca === undefined ? 'http' : 'https'
  const name = flags.server === undefined ? variable : '--server'
  const addresses = given ?? recordedServers(role, flags.dataDir)
  const servers = addresses
    .split(/[\s,]+/)
    .filter((address) => address !== '')
    .map((address) => {
      const url = baseUrl(address, scheme)
      if (url !== undefined) return url
      const shown = mayShow(name, addresses) ? address : hidden
      throw new UsageError(
        `${name}: ${shown} is not the address of a server. Expected http://host:port.`,
      )
    })
  if (servers.length === 0) throw new UsageError(`${name} is empty. Expected http://host:port.`)
  return { servers: [...new Set(servers)], ca }
}

/** The buyer servers that belong to the seller servers of findServers(). Undefined: not known. */
export function findItsBuyers(flags: ServerFlags): ServerAddresses | undefined {
  if (flags.server !== undefined) return undefined
  const { SELLER_SERVERS, BUYER_SERVERS } = environmentFor(flags)
  // With only one of them, the others would be those of this machine.
  return !SELLER_SERVERS === !BUYER_SERVERS ? findServers('buyer', flags) : undefined
}

/** From the environment, or else from what the cluster has recorded. */
export function findCurrency({ dataDir }: ServerFlags): string {
  const CURRENCY =
    processEnvironment().CURRENCY || openDirectory(dataDir).recordedEnvironment().CURRENCY
  return loadConfigOrExit(currencyConfig, { CURRENCY }).currency
}

/**
 * In the same order as findServers(), but a cluster has no portals by default. Throws UsageError.
 */
export function findPortals(flags: ServerFlags): PortalClientOptions {
  const environment = flags.server === undefined ? environmentFor(flags) : process.env
  const listedIn = ({ ADMIN_PORTALS = '', ORDER_PORTALS = '' }: typeof environment): string =>
    `${ADMIN_PORTALS} ${ORDER_PORTALS}`.trim()
  const addresses =
    flags.server ??
    (listedIn(environment) || listedIn(existingDirectory(flags.dataDir).recordedEnvironment()))
  const portals = addresses.split(/[\s,]+/).filter((address) => address !== '')
  if (portals.length === 0) {
    throw new UsageError(
      'There are no portals. Start them: npm start -- --portals. Or name one: --server',
    )
  }
  const wrong = portals.find((address) => parseHostPort(address) === undefined)
  if (wrong) {
    const shown = mayShow('--server', addresses) ? wrong : hidden
    throw new UsageError(`${shown} is not the address of a portal. Expected host:port.`)
  }
  const caPath = flags.ca ?? environment.TLS_CA
  return { portals, key: portalKey(environment), ca: caPath ? readText(caPath) : undefined }
}

/** Throws UsageError. */
function portalKey(environment: Environment): string | undefined {
  const problems = goneProblems(environment)
  if (problems.length > 0) throw new UsageError(new ConfigError(problems).message)
  const key = environment.PORTAL_KEY || undefined
  if (key && !/^[\x21-\x7e]+$/.test(key)) throw new UsageError('PORTAL_KEY is not a key.')
  return key
}

function recordedServers(role: Role, dataDir: string | undefined): string {
  const recorded = existingDirectory(dataDir).recordedEnvironment()
  const addresses = { ...localAddresses(defaultShape), ...recorded }
  return addresses[variables[role]] ?? ''
}

/** Accepts `host:port` and what a browser shows: `http://host:port/docs`. */
function baseUrl(address: string, scheme: string): string | undefined {
  const url = /^[a-z]+:\/\//i.test(address) ? address : `${scheme}://${address}`
  // An @ after ? or # belongs to a password, whose beginning would be taken for the host.
  const isServer = URL.canParse(url) && /^https?:\/\/[^/]+(\/|\/docs\/?)?$/i.test(url)
  return isServer && !/[?#].*@/.test(url) ? new URL(url).origin : undefined
}
