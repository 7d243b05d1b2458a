/** The variables of the portals. */
import type { HostPort } from '../common/host-port.ts'
import { customersGroupConfig } from '../db-customers/config.ts'
import { productsGroupConfig } from '../db-products/config.ts'
import { currencyConfig, type ProcessConfig, secretConfig } from '../platform/config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import { nameInUse } from '../platform/former-names.ts'
import { readCategoryNames } from '../roles/config.ts'

export type PortalKind = 'admin' | 'order'
export type PortalsConfig = ProcessConfig & ReturnType<typeof portalsConfig>

export function portalsConfig(read: ConfigReader) {
  const webhookUrls = urls(read, 'WEBHOOK_URLS')
  const hint = 'with which webhooks are signed'
  return {
    ...secretConfig(read),
    ...currencyConfig(read),
    ...customersGroupConfig(read),
    ...productsGroupConfig(read),
    categoryNames: readCategoryNames(read),
    portals: { admin: portals(read, 'admin'), order: portals(read, 'order') },
    /** For the portals and their brokers. */
    portalKeys: keys(read, nameInUse(read, 'PORTAL_KEYS')),
    /** For the stream of all changes. */
    feedKeys: keys(read, 'FEED_KEYS'),
    /** A broker of the operator's own. */
    mqttUrl: read.url('MQTT_URL', ['mqtt', 'mqtts', 'ws', 'wss']),
    webhookUrls,
    webhookSecret: webhookSecret(read, { required: webhookUrls.length > 0, hint }),
  }
}

/** A portal has three ports in a row. Only admin portals have a broker. */
export function portsOf({ port }: HostPort) {
  return { grpc: port, http: port + 1, mqtt: port + 2 }
}

export const portalName = (kind: PortalKind, index: number): string => `${kind}-portal-${index}`

export const portalVariables = { admin: 'ADMIN_PORTALS', order: 'ORDER_PORTALS' } as const

function portals(read: ConfigReader, kind: PortalKind): HostPort[] {
  const variable = portalVariables[kind]
  if (read.optional(variable) === undefined) return []
  const addresses = read.servers(variable, '')
  const used = addresses.flatMap((address) =>
    Object.values(portsOf(address)).map((port) => ({ ...address, port })),
  )
  const isApart = new Set(used.map(({ host, port }) => `${host} ${port}`)).size === used.length
  if (!isApart) read.refuse(variable, 'ports that are at least 3 apart: each portal uses three')
  read.listening(variable, used)
  return addresses
}

function listOf(read: ConfigReader, variable: string): string[] {
  return read.optional(variable) === undefined ? [] : [...new Set(read.list(variable, ''))]
}

function keys(read: ConfigReader, variable: string): string[] {
  const given = listOf(read, variable)
  if (given.every((key) => /^[\x21-\x7e]{16,}$/.test(key))) return given
  read.refuse(variable, 'key,key,… each of at least 16 visible ASCII characters', '***')
  return []
}

function urls(read: ConfigReader, variable: string): string[] {
  const given = listOf(read, variable)
  return read.url(variable, ['http', 'https'], () => given) === undefined ? [] : given
}

/** As the libraries for Standard Webhooks expect it. */
function webhookSecret(read: ConfigReader, options: Parameters<ConfigReader['secret']>[1]): string {
  const variable = 'WEBHOOK_SECRET'
  const secret = read.secret(variable, options)
  if (secret === undefined) return ''
  const encoded = secret.replace(/^whsec_/, '')
  if (Buffer.from(encoded, 'base64').toString('base64') === encoded) return secret
  read.refuse(variable, 'base64, as from: openssl rand -base64 32', '***')
  return ''
}
