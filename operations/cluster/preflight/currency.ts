/**
 * Checks the currency and its decimals before a process is started or stopped. The replicas and the
 * servers check them, too, but could only refuse to start again and again.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { impliedDecimals, isIsoCurrency } from '../../../common/money.ts'
import { productGroupName } from '../../../common/product-groups.ts'
import { connectToProductGroups, examplePriceSql } from '../../../db-products/api.ts'
import { closing } from '../../../platform/closing.ts'
import {
  decimalsProblem,
  type ExamplePrice,
  isInDoubt,
  rememberedCurrency,
} from '../../../platform/currency-config.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { contradictions } from '../../../replication/replica/data-settings.ts'
import type { DataSettings } from '../../../replication/replicated-log.ts'
import { type Cluster, isOnOneMachine } from '../cluster.ts'
import type { ClusterConfig } from '../config.ts'
import { madeWith } from '../directory/made-with.ts'
import { silentLogger } from '../operator.ts'
import { planCluster } from '../plan.ts'
import { runningParts } from '../processes/running.ts'
import { readReplication } from '../status/status.ts'

const timeoutMs = 2_000

/**
 * Why the processes must not run with the configured currency. With `mayOpenData`, a database that
 * is stopped runs for a moment, so that the message can show one of its prices.
 */
export async function currencyProblem(
  cluster: Cluster,
  { mayOpenData }: { readonly mayOpenData: boolean },
): Promise<string | undefined> {
  const { config, directory } = cluster
  const { currency } = config
  const recorded = directory.recordedEnvironment()
  const hasRun = recorded.CUSTOMER_DBS !== undefined || madeWith(directory) !== undefined
  const goesOn = hasRun && (recorded.CURRENCY ?? currency) === currency
  if (!goesOn && !isIsoCurrency(currency) && !config.areDecimalsChosen) return unknown(config)
  const isOlder = goesOn && rememberedCurrency(directory.path, currency) === undefined
  const codes = [currency, recorded.CURRENCY ?? currency]
  const isOpen = codes.some((code) => impliedDecimals(code) === undefined)
  // Asking replicas that are down takes seconds.
  const mayRun = !isOnOneMachine(cluster) || runningParts(directory).length > 0
  const reported = isOpen && mayRun ? await reportedSettings(config) : []
  const stored = isOlder ? [...reported, { currency }] : reported
  const data = 'The data of this marketplace'
  const [contradiction] = stored.flatMap((made) =>
    contradictions(data, currencyIn(made), currencyIn(config)),
  )
  const doubtful = stored.find((made) => isInDoubt(made, config))
  if (contradiction !== undefined || doubtful === undefined) return contradiction
  if (reported.length > 0) return decimalsProblem(data, doubtful, config, await askForPrice(config))
  return decimalsProblem(data, doubtful, config, mayOpenData ? await readPrice(cluster) : undefined)
}

const currencyIn = ({ currency, currencyDecimals }: DataSettings): DataSettings => ({
  currency,
  currencyDecimals,
})

function unknown({ currency, currencyDecimals }: ClusterConfig): string {
  return (
    `CURRENCY is ${currency}, and ISO 4217 has no such currency with a minor unit. Write a code ` +
    `such as USD or EUR. If you do mean ${currency}, set CURRENCY_DECIMALS=${currencyDecimals}, too.`
  )
}

/** What the data of each products replica that answers was made with. */
export async function reportedSettings(config: ClusterConfig): Promise<DataSettings[]> {
  const replicas = planCluster(config).filter(({ group }) => group === 'products')
  const answers = await Promise.all(replicas.map(readReplication))
  return answers.flatMap(({ replication }) => replication?.madeWith ?? [])
}

/** Undefined without items, and if this machine's part of the secret does not allow a search. */
async function askForPrice(config: ClusterConfig): Promise<ExamplePrice | undefined> {
  const options = { groups: config.productGroups, secret: config.clusterSecret }
  using products = closing(connectToProductGroups({ ...options, logger: silentLogger() }))
  const deadline = { atUnixMs: Date.now() + timeoutMs }
  const found = await products.all
    .search({ context: { local: true }, limit: 1 }, { deadline })
    .catch(() => undefined)
  const [item] = found?.items ?? []
  return item?.price ? { name: item.name, amount: item.price.amount } : undefined
}

/** Undefined without items, and if this machine has no database of a products replica to open. */
async function readPrice({ config, directory }: Cluster): Promise<ExamplePrice | undefined> {
  const isInUse = runningParts(directory).some(({ group = 'products' }) => group === 'products')
  const name = config.productDbs
    .map(({ id }) => `${productGroupName(1)}-${id}`)
    .find((one) => existsSync(join(directory.path, one, 'postgres', 'PG_VERSION')))
  if (isInUse || name === undefined) return undefined
  const dataDir = join(directory.path, name)
  // The question can be asked without an example.
  const postgres = await startPostgres({ dataDir, runtimeName: name }).catch(() => undefined)
  return await postgres
    ?.connect('example')
    .then(async (client) => (await client.query(examplePriceSql)).rows[0])
    .catch(() => undefined)
    .finally(() => postgres.stop())
}
