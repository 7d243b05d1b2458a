import { expect, it } from 'vitest'
import { freePort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { newCluster } from '../cluster.ts'
import { startOffice } from './start.ts'

it('the office uses TLS only at an address that was configured', async () => {
  const plain = newCluster(temporaryFolder(), { basePort: await freePort() })
  const missing = `${plain.directory.path}/missing.pem`
  const tls = { caPath: missing, certPath: missing, keyPath: missing }
  const cluster = { ...plain, config: { ...plain.config, tls } }
  const served = await startOffice(cluster, {})
  await served.close(0)
  expect(served.url).toMatch(/^http:\/\/127\.0\.0\.1:/)
  const address = { host: '127.0.0.1', port: 0 }
  await expect(startOffice(cluster, { address })).rejects.toThrow('missing.pem')
})
