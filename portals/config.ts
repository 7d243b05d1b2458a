/** The variables of the portals. */
import { businessPattern, businessRule } from '../common/businesses.ts'
import type { HostPort } from '../common/host-port.ts'
import { customersGroupConfig } from '../db-customers/config.ts'
import { productsGroupConfig } from '../db-products/config.ts'
import { type ProcessConfig, secretConfig } from '../platform/config.ts'
import { currencyConfig } from '../platform/currency-config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import { defaultSettings } from '../roles/config.ts'

export type PortalKind = 'admin' | 'order'
export type PortalsConfig = ProcessConfig & ReturnType<typeof portalsConfig>

/** `business` is empty if the key has no name. Such a key sees only the shared rows. */
export type PortalKey = { readonly business: string; readonly key: string }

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
    portalKeys: portalKeys(read),
    /** For the stream of all changes. */
    feedKeys: feedKeys(read),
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

const isKey = ({ key }: PortalKey): boolean => /^[\x21-\x7e]{16,}$/.test(key)
const keyRule = 'key,key,… each of at least 16 visible ASCII characters'

function feedKeys(read: ConfigReader): PortalKey[] {
  const given = listOf(read, 'FEED_KEYS').map((key) => ({ business: '', key }))
  if (given.every(isKey)) return given
  read.refuse('FEED_KEYS', keyRule, '***')
  return []
}

/** An entry is `NAME KEY` or `KEY`. A space separates them, because no key can contain one. */
function portalKeys(read: ConfigReader): PortalKey[] {
  const given = listOf(read, 'PORTAL_KEYS').map((entry) => {
    const [, business = '', key = entry] = /^(\S+)\s+(.*)$/.exec(entry) ?? []
    return { business, key }
  })
  const expected = lackOf(given)
  if (expected === undefined) return given
  read.refuse('PORTAL_KEYS', expected, '***')
  return []
}

function lackOf(keys: readonly PortalKey[]): string | undefined {
  if (!keys.every(isKey)) return `${keyRule}, and each perhaps after a name and a space`
  if (keys.every(({ business }) => business === '')) return undefined
  // A key without a name would go on making rows that all businesses see (decision 0091).
  if (!keys.every(({ business }) => businessPattern.test(business))) {
    return `a name before every key or before none. A name is ${businessRule}`
  }
  const isDistinct = new Set(keys.map(({ key }) => key)).size === keys.length
  return isDistinct ? undefined : 'a different key for each name'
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
