/** Test support: the settings and options with which tests run the operations of a role. */
import { onTestFinished } from 'vitest'
import { loadConfig, type ProcessConfig } from '../../platform/config.ts'
import type { ConfigReader } from '../../platform/config-reader.ts'
import { type ShopConfig, shopConfig } from '../config.ts'
import { accountFiles } from '../operations/all.ts'
import { createPasswords } from '../server/accounts/passwords.ts'
import { addOperations, roleServer } from '../server/add-operations.ts'
import type { Groups } from '../server/groups.ts'
import type { RoleOptions } from '../server/process.ts'
import { createSessions, type Role } from '../server/sessions.ts'
import { createSettings } from '../server/settings.ts'
import { type Served, serve } from './serve.ts'

/** Cheap to hash. */
export const passwords = await createPasswords({ memoryKib: 64, iterations: 1 })

/** The defaults, but with limits that a test reaches soon, or never. */
export function testConfig<Own extends object>(
  declare: (read: ConfigReader) => Own,
  variables: Readonly<Record<string, string>> = {},
): Own & ProcessConfig {
  return loadConfig(declare, {
    CLUSTER_SECRET: 'a secret that only the tests know, and nobody else',
    RATE_LIMIT_ACCOUNTS: '10',
    RATE_LIMIT_FAILED_LOGINS: '3',
    RATE_LIMIT_FAILED_PURCHASES: '3',
    RATE_LIMIT_WINDOW_SECONDS: '60',
    RATE_LIMIT_PER_SECOND: '0',
    IDEMPOTENCY_KEYS_PER_DAY: '0',
    ...variables,
  })
}

export function roleOptions<Config extends ShopConfig>(
  role: Role,
  groups: Groups,
  config: Config,
): RoleOptions<Config> {
  // A second passes at each look, so no test depends on whether a check is still leased.
  let looks = 0
  const clocks = { nowMs: () => ++looks * 1_000, nowUnixMs: () => 0 }
  const sessions = createSessions(groups.customers, role, clocks)
  return { groups, config, passwords, sessions, settings: createSettings(groups.customers, config) }
}

/** Like serve(), until the test ends. */
export async function serveInTest(...given: Parameters<typeof serve>): Promise<Served> {
  const served = await serve(...given)
  onTestFinished(() => served.close())
  return served
}

/** Has only the operations for accounts and sessions. */
export function accountServer(groups: Groups, hashing = passwords): Promise<Served> {
  const options = { ...roleOptions('SELLER', groups, testConfig(shopConfig)), passwords: hashing }
  return serveInTest('seller', options.config, (api) =>
    addOperations(api, roleServer(options), accountFiles),
  )
}
