import { expect, it, onTestFinished } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import { createRequestLog } from '../../../platform/observability/request-log.ts'
import { startGrpcServer } from '../../../platform/rpc/server.ts'
import { SECRET as secret } from '../../../platform/rpc/testing/echo.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../platform/until.ts'
import { availabilityService } from '../../../replication/replica/availability.ts'
import { clusterConfig } from '../config.ts'
import { ClusterDirectory } from '../directory.ts'
import { isDatabaseGroup, planCluster } from '../plan.ts'
import { followGroups } from './follow.ts'

const at = (id: number) => ({ id, host: '127.0.0.1', port: firstPort + 5 * id })

it.each([
  [true, 'customers-0 products-1 products2-3 products2-4'],
  [false, 'customers-0 products-1 products2-3'],
])('has the members that a group tells, with joining ones: %s', async (withJoining, names) => {
  const seats = [3, 4].map((id) => ({ ...at(id), isJoining: id === 4 }))
  const report = {
    state: 'CURRENT',
    group: 'products2',
    self: 2,
    identity: '',
    seats,
    tag: 'last',
  } as const
  const tell = async (tag: string) => (tag === '' ? report : new Promise<never>(() => undefined))
  const services = [availabilityService({} as never, { tell }, createRequestLog(logger))]
  const server = await startGrpcServer({ ...at(2), services, secret, logger })
  onTestFinished(() => server.close(0))
  const environment = {
    CLUSTER_SECRET: secret,
    DATA_DIR: temporaryFolder(),
    CUSTOMER_DBS: `0-127.0.0.1:${at(0).port}`,
    PRODUCT_GROUPS: '2',
    PRODUCT_DBS: `1-127.0.0.1:${at(1).port}`,
    PRODUCT_DBS_2: `2-127.0.0.1:${at(2).port}`,
  }
  const config = loadConfig(clusterConfig, environment)
  const directory = new ClusterDirectory(config.dataDir)
  const groups = followGroups({ directory, config, environment }, { logger, withJoining })
  onTestFinished(groups.close)
  await eventually(() => {
    const replicas = planCluster(groups.config()).filter(({ group }) => isDatabaseGroup(group))
    expect(replicas.map(({ name }) => name).join(' ')).toBe(names)
  })
})
