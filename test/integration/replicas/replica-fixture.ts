/** What the tests of real replicas share, and a products group of one member in this process. */
import { memberId } from '../../../common/member.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { productsReplica } from '../../../db-products/replica.ts'
import { loadConfig } from '../../../platform/config.ts'
import type { Logger } from '../../../platform/observability/log.ts'
import { type Replica, startReplica } from '../../../replication/replica/start.ts'

export const secret = 'a secret for this test only'

/** The options of a call. By default it has enough time on a crowded machine. */
export const withDeadline = (ms = 60_000) => ({ deadline: { atUnixMs: Date.now() + ms } })

/** Resolves when the replica serves, on a free port. A fatal error fails the run. */
export async function startProductsReplica(dataDir: string, logger: Logger): Promise<Replica> {
  const self = { id: memberId(0), host: '127.0.0.1', port: 0 }
  const config = {
    ...loadConfig(productsReplicaConfig, { CLUSTER_SECRET: secret, DATA_DIR: dataDir }),
    productDbs: [self],
  }
  const onFatal = (error: unknown): never => {
    throw error
  }
  const replica = await startReplica(productsReplica(config, self), { logger, onFatal })
  await replica.serving
  return replica
}
