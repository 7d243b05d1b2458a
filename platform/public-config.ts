/** Whether a marketplace is open to the public, or a demo. */
import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { ConfigReader } from './config-reader.ts'

export type PublicConfig = {
  /** False: a demo, whose data and money are for trying things. */
  readonly isPublic: boolean
}

/** Where `./agora init` puts the data. `.agora` may have the demo's accounts. */
export const liveDataDir = '.agora-live'

/** The file by which a data directory says that it is public, whatever the settings say. */
export const publicMarkIn = (dataDir: string): string => join(dataDir, 'public.json')

/** The file by which it says that it is a rehearsal, which reaches nobody outside. */
export const rehearsalMarkIn = (dataDir: string): string =>
  join(dataDir, 'running-settings', 'rehearsal.json')

/** A stored `.env` may lack PUBLIC. Then the other lines that `./agora init` has written tell. */
export function publicConfig(read: ConfigReader): PublicConfig {
  const dataDir = read.optional('DATA_DIR') ?? '.agora'
  const isBehindProxy =
    read.optional('TRUSTED_PROXIES') === 'loopback' &&
    read.optional('SHOP_URLS')?.startsWith('https://') === true
  const isSet =
    read.optional('PUBLIC') === undefined
      ? isBehindProxy || basename(dataDir) === liveDataDir
      : read.oneOf('PUBLIC', ['yes', 'no'], 'yes') === 'yes'
  return { isPublic: isSet || existsSync(publicMarkIn(dataDir)) }
}
