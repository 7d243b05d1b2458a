/** The variables of the REST servers, for sellers and for buyers. */
import { isIP } from 'node:net'
import { DEFAULT_CATEGORY } from '../common/listings.ts'
import { DEFAULT_SHOP_NAME, settingLimits } from '../common/office/settings.ts'
import { isPlainText } from '../common/unicode.ts'
import { customersGroupConfig } from '../db-customers/config.ts'
import { productsGroupConfig } from '../db-products/config.ts'
import { type ProcessConfig, secretConfig } from '../platform/config.ts'
import { currencyConfig } from '../platform/currency-config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import type { ListenAddress } from '../platform/http/listen.ts'
import { readListenAddress } from '../platform/http/listen-address.ts'

export type ShopConfig = ProcessConfig & ReturnType<typeof shopConfig>

export function shopConfig(read: ConfigReader) {
  /** 0: no limit. */
  const limit = [0, 1_000_000] as const
  return {
    ...secretConfig(read),
    ...currencyConfig(read),
    ...customersGroupConfig(read),
    ...productsGroupConfig(read),
    /** A session ends after this time without a request. */
    sessionIdleSeconds: read.integer('SESSION_IDLE_SECONDS', 300, [1, 86_400]),
    /** Sessions of an account. A further login ends the one that has been idle longest. 0: any. */
    sessionsMax: read.integer('SESSIONS_MAX', 100, [0, 10_000]),
    /** How many requests one server works on at the same time. */
    requestsMax: read.integer('REQUESTS_MAX', 2_000, [1, 100_000]),
    /** Open connections of one server. */
    connections: {
      max: read.integer('CONNECTIONS_MAX', 10_000, [10, 1_000_000]),
      perAddressMax: read.integer('CONNECTIONS_PER_ADDRESS', 1_000, limit),
    },
    listenAddress: readListenAddress(read),
    /** Whether the office, the cluster page and the demo's accounts are open there, too. */
    exposesAll: read.oneOf('EXPOSE_ALL', ['yes', 'no'], 'no') === 'yes',
    trustedProxies: trustedProxies(read),
    rateLimits: {
      accountsPerWindow: read.integer('RATE_LIMIT_ACCOUNTS', 5000, limit),
      failedLoginsPerWindow: read.integer('RATE_LIMIT_FAILED_LOGINS', 50, limit),
      failedPurchasesPerWindow: read.integer('RATE_LIMIT_FAILED_PURCHASES', 100, limit),
      windowSeconds: read.integer('RATE_LIMIT_WINDOW_SECONDS', 300, [1, 86_400]),
      perAddressPerSecond: read.integer('RATE_LIMIT_PER_SECOND', 5000, limit),
      keysPerDay: read.integer('IDEMPOTENCY_KEYS_PER_DAY', 50_000, [0, 1_000_000_000]),
    },
    /** Pages of these origins may call the servers; `*`: all. */
    corsOrigins: readOrigins(read),
    /** How browsers reach the servers, if not by the addresses on which these listen. */
    siteUrls: { buyer: readSiteUrls(read, 'SHOP_URLS'), seller: readSiteUrls(read, 'DESK_URLS') },
    ...defaultSettings(read),
    /** What hashing a password costs. */
    argon2: {
      memoryKib: read.integer('ARGON2_MEMORY_KIB', 19_456, [8, 1_048_576]),
      iterations: read.integer('ARGON2_ITERATIONS', 2, [1, 100]),
    },
  }
}

/** As browsers send them in the header Origin. */
function readOrigins(read: ConfigReader): string[] {
  const given = read.optional('CORS_ORIGINS') === undefined ? [] : read.list('CORS_ORIGINS', '')
  return given.map((text) => {
    const origin = text === '*' ? text : originOf(text)
    if (origin !== undefined) return origin
    read.refuse('CORS_ORIGINS', `origins such as https://shop.example, or * ("${text}" is neither)`)
    return text
  })
}

function readSiteUrls(read: ConfigReader, variable: string): string[] {
  const given = read.optional(variable) === undefined ? [] : read.list(variable, '')
  return given.flatMap((text) => {
    const origin = /^https?:\/\//i.test(text) ? originOf(text) : undefined
    if (origin === undefined) read.refuse(variable, 'origins such as https://one.shop.example')
    return origin ?? []
  })
}

/** These count until the operator sets others in the office. */
export function defaultSettings(read: ConfigReader) {
  const shopName = read.optional('SHOP_NAME') ?? DEFAULT_SHOP_NAME
  if ([...shopName].length > settingLimits.name || !isPlainText(shopName)) {
    read.refuse('SHOP_NAME', `one line of at most ${settingLimits.name} characters`)
  }
  return { shopName, categoryNames: readCategoryNames(read) }
}

/** Those of the demo items. */
const usualCategories = '1=Books,2=Clothing,3=Kitchen,4=Electronics,5=Garden,6=Vintage,7=Everyday'

function readCategoryNames(read: ConfigReader): Record<number, string> {
  const names: Record<number, string> = { [DEFAULT_CATEGORY]: 'Other' }
  for (const entry of (read.optional('CATEGORY_NAMES') ?? usualCategories).split(',')) {
    const [, number, name] = /^\s*(\d\d?)\s*=\s*(\S.*)$/.exec(entry) ?? []
    if (name === undefined)
      read.refuse('CATEGORY_NAMES', 'a list such as 1=Books,2=Home and garden')
    else names[Number(number)] = name.trim()
  }
  return names
}

/** Lower case and without the default port. Undefined if there is more than an origin. */
function originOf(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined
  // Not `url.origin`, which apps do not have: capacitor://localhost.
  const { protocol, host, href } = new URL(text)
  const origin = `${protocol}//${host}`
  return host !== '' && (href === origin || href === `${origin}/`) ? origin : undefined
}

/** Names that Express knows for private networks. */
const privateNetworks: readonly string[] = ['loopback', 'linklocal', 'uniquelocal']

/** Addresses, networks such as 10.0.0.0/8, and the names above. */
function trustedProxies(read: ConfigReader): readonly string[] {
  const variable = 'TRUSTED_PROXIES'
  if (read.optional(variable) === undefined) return []
  const proxies = read.list(variable, '')
  for (const proxy of proxies) {
    const [address = '', bits, ...more] = proxy.split('/')
    const bitsMax = { 0: 0, 4: 32, 6: 128 }[isIP(address)] ?? 0
    const isNetwork = bits === undefined || (/^[1-9]\d*$/.test(bits) && Number(bits) <= bitsMax)
    if (privateNetworks.includes(proxy)) continue
    if (bitsMax > 0 && isNetwork && more.length === 0) continue
    read.refuse(variable, `addresses or networks such as 10.0.0.0/8 ("${proxy}" is neither)`)
  }
  return proxies
}

export function sellerServers(read: ConfigReader): ListenAddress[] {
  const fallback = '127.0.0.1:5000,127.0.0.1:5005,127.0.0.1:5010,127.0.0.1:5015'
  return webServers(read, 'SELLER_SERVERS', fallback)
}

export function buyerServers(read: ConfigReader): ListenAddress[] {
  const fallback = '127.0.0.1:5020,127.0.0.1:5025,127.0.0.1:5030,127.0.0.1:5035'
  return webServers(read, 'BUYER_SERVERS', fallback)
}

function webServers(read: ConfigReader, variable: string, fallback: string): ListenAddress[] {
  const alsoAt = readListenAddress(read)
  return read.servers(variable, fallback).map((own) => (alsoAt ? { ...own, alsoAt } : own))
}
