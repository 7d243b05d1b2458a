/**
 * Keeps a server or a portal from serving with other decimals than the data has. The replicas refuse
 * a price in another currency, but they cannot tell one that is a hundred times too high.
 */
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { impliedDecimals } from '../../common/money.ts'
import { createProductsClient, eachGroup, type GroupsOptions } from '../../db-products/api.ts'
import { closingAll } from '../../platform/closing.ts'
import { type CurrencyConfig, decimalsProblem } from '../../platform/currency-config.ts'
import type { Logger } from '../../platform/observability/log.ts'

const TIMEOUT_MS = 2_000
const PAUSE_MS = 250

type Options = GroupsOptions & { readonly logger: Logger }

/** If the currency leaves its decimals open, waits for a replica. Exits with code 2 if they differ. */
export async function requireStoredDecimals(config: CurrencyConfig, options: Options) {
  if (impliedDecimals(config.currency) !== undefined) return
  const problem = decimalsProblem('The data', await askUntilAnswered(options), config)
  if (problem === undefined) return
  options.logger.fatal(problem)
  process.exit(2)
}

/** Any replica of any products group knows what the data was made with, also without a majority. */
async function askUntilAnswered(options: Options): Promise<Partial<CurrencyConfig>> {
  using clients = closingAll(eachGroup(options).map(createProductsClient))
  for (let attempts = 1; ; attempts += 1) {
    const deadline = { atUnixMs: Date.now() + TIMEOUT_MS }
    const calls = clients.map((client) => client.getStatus({}, { deadline }))
    const reply = await Promise.any(calls).catch(() => undefined)
    if (reply !== undefined) return JSON.parse(reply.json).madeWith
    if (attempts === 3) options.logger.warn('waiting for a products replica to tell the decimals')
    await sleep(PAUSE_MS)
  }
}
