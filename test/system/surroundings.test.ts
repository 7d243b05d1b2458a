/** One small marketplace with what surrounds it: a collector of traces, nginx, and clocks. */
import { join } from 'node:path'
import { afterAll, beforeAll, describe } from 'vitest'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'
import { WrongClock } from '../../lab/torture/cluster/settings.ts'
import { startCluster, type TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { wrongClockTests } from './faults/wrong-clocks.ts'
import { nginxTests, withNginx } from './programs/nginx.ts'
import { receiveTraces, type TraceReceiver } from './trace-receiver.ts'
import { traceTests } from './traces.ts'

const folder = folderForAll()
let receiver: TraceReceiver
let clock: WrongClock
let cluster: TestCluster

beforeAll(async () => {
  receiver = await receiveTraces()
  clock = new WrongClock(join(folder, 'clock'))
  cluster = await startCluster({
    flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2'],
    environment: {
      ...clock.environment,
      OTEL_EXPORTER_OTLP_ENDPOINT: receiver.url,
      OTEL_BSP_SCHEDULE_DELAY: '100',
      TRUSTED_PROXIES: 'loopback',
      RATE_LIMIT_FAILED_LOGINS: '2',
      RATE_LIMIT_WINDOW_SECONDS: '10',
    },
  })
})
afterAll(async () => {
  await cluster?.remove()
  receiver?.close()
})

describe('with a collector', () => traceTests(() => ({ cluster, receiver })))
describe('behind nginx', withNginx, () => nginxTests(() => cluster))
// Last, because group time never goes back.
describe('clocks that are set', () => wrongClockTests(() => ({ cluster, clock })))
