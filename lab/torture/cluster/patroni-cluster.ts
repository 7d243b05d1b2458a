/** A cluster on one machine whose groups use a highly available PostgreSQL. */
import { clientConfig, newClient } from '../../../platform/postgres/connections.ts'
import { findPrimary } from '../../../platform/postgres/primary.ts'
import { withDatabase } from '../../../platform/postgres/url.ts'
import { firstPort } from '../../../platform/port-block.ts'
import { until } from '../../../platform/until.ts'
import { type FaultKind, namesIn, type SharedDatabase, type TortureCluster } from './cluster.ts'
import { startOnOneMachine } from './one-machine.ts'
import { Patroni } from './patroni.ts'
import type { Settings } from './settings.ts'

/** Its faults are so many kills of the primary. Every fifth time its whole machine dies. */
export async function startOnPatroni(kills: number, settings: Settings): Promise<TortureCluster> {
  const patroni = await Patroni.start(firstPort + 1_900)
  try {
    const engines = { CUSTOMERS_ENGINE: 'postgres', PRODUCTS_ENGINE: 'postgres' }
    const cluster = await startOnOneMachine({ ...settings, ...engines, DATABASE_URL: patroni.url })
    const read = readerOf(patroni)
    const commits = (): Promise<boolean> =>
      read('products', `SELECT pg_logical_emit_message(true, 'drill', '')`).then(
        () => true,
        () => false,
      )
    const faults = Array.from({ length: kills }, (_, n) => killPrimary(patroni, n % 5 === 4))
    return {
      ...cluster,
      shared: { read, faults },
      untilReady: async (names) => {
        await until(commits, 'PostgreSQL commits')
        await cluster.untilReady(names)
      },
      remove: async () => {
        await cluster.remove().finally(() => patroni.remove())
      },
    }
  } catch (error) {
    await patroni.remove()
    throw error
  }
}

function readerOf({ url }: Patroni): SharedDatabase['read'] {
  return async (group, sql) => {
    const search = { url: withDatabase(url, (name) => `${name}_${group}`), runtimeName: 'drill' }
    const primary = await findPrimary(search, AbortSignal.timeout(60_000))
    const client = newClient(clientConfig(primary.target, 'drill'))
    client.on('error', () => {}) // The query fails, too.
    await client.connect()
    const { rows } = await client.query(sql).finally(() => client.end())
    return rows
  }
}

function killPrimary(patroni: Patroni, machine: boolean): FaultKind {
  return {
    name: 'primary',
    inject: async (cluster) => {
      // The machine that died before boots again.
      patroni.restart()
      await patroni.healthy()
      const name = await patroni.killPrimary({ machine })
      return {
        what: machine ? `kill -9 of everything on ${name}` : `kill -9 of PostgreSQL on ${name}`,
        disturbs: [...namesIn(cluster, 'customers'), ...namesIn(cluster, 'products')],
      }
    },
  }
}
