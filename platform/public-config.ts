/** Whether a marketplace is open to the public, or a demo. */
import type { ConfigReader } from './config-reader.ts'

export type PublicConfig = {
  /** False: a demo, whose data and money are for trying things. */
  readonly isPublic: boolean
}

/** Without PUBLIC, a shop that has HTTPS from a proxy on its own machine is public. */
export function publicConfig(read: ConfigReader): PublicConfig {
  const isBehindProxy =
    read.optional('TRUSTED_PROXIES') === 'loopback' &&
    read.optional('SHOP_URLS')?.startsWith('https://') === true
  return { isPublic: read.oneOf('PUBLIC', ['yes', 'no'], isBehindProxy ? 'yes' : 'no') === 'yes' }
}
