/** The variables of the portals. */
import type { HostPort } from '../common/host-port.ts'
import { customersGroupConfig } from '../db-customers/config.ts'
import { productsGroupConfig } from '../db-products/config.ts'
import { type ProcessConfig, secretConfig } from '../platform/config.ts'
import { currencyConfig } from '../platform/currency-config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import { defaultSettings } from '../roles/config.ts'

export type PortalKind = 'admin' | 'order'
export type PortalsConfig = ProcessConfig & ReturnType<typeof portalsConfig>

/** A request is signed with each of the secrets, so that one can be replaced without a gap. */
export type WebhookEndpoint = { readonly url: string; readonly secrets: readonly string[] }

export function portalsConfig(read: ConfigReader) {
  return {
    ...secretConfig(read),
    ...currencyConfig(read),
    ...customersGroupConfig(read),
    ...productsGroupConfig(read),
    ...defaultSettings(read),
    portals: { admin: portals(read, 'admin'), order: portals(read, 'order') },
    /** For the portals and their brokers. */
    portalKeys: keys(read, 'PORTAL_KEYS'),
    /** For the stream of all changes. */
    feedKeys: keys(read, 'FEED_KEYS'),
    /** A broker of the operator's own. */
    mqttUrl: read.url('MQTT_URL', ['mqtt', 'mqtts', 'ws', 'wss']),
    webhooks: webhooks(read),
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

/** WEBHOOK_SECRET has one entry for all URLs, or one for each. An entry may be several secrets. */
function webhooks(read: ConfigReader): WebhookEndpoint[] {
  const listed = listOf(read, 'WEBHOOK_URLS')
  const urls = read.url('WEBHOOK_URLS', ['http', 'https'], () => listed) === undefined ? [] : listed
  const variable = 'WEBHOOK_SECRET'
  const hint = 'with which webhooks are signed'
  if (read.secret(variable, { required: urls.length > 0, hint }) === undefined) return []
  const entries = read.list(variable, '').map((entry) => entry.split(/\s+/))
  if (!entries.flat().every(isWebhookSecret)) {
    read.refuse(variable, 'base64, as from: openssl rand -base64 32', '***')
  } else if (urls.length > 0 && entries.length > 1 && entries.length !== urls.length) {
    read.refuse(
      variable,
      `one entry, or one for each of the ${urls.length} different WEBHOOK_URLS`,
      '***',
    )
  }
  return urls.map((url, place) => ({ url, secrets: entries[place] ?? entries[0] ?? [] }))
}

/** As the libraries for Standard Webhooks expect it. */
function isWebhookSecret(secret: string): boolean {
  const encoded = secret.replace(/^whsec_/, '')
  return secret.length >= 16 && Buffer.from(encoded, 'base64').toString('base64') === encoded
}
