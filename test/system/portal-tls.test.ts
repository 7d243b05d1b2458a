import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connectAsync } from 'mqtt'
import { expect, it, onTestFinished } from 'vitest'
import { PortalClient } from '../../partners/client.ts'
import { makeCertificates } from '../certificates.ts'
import { startCluster } from '../e2e/cluster.ts'
import { needs, program } from '../needs.ts'

it(
  'a portal is reached only with TLS, at an address in its certificate',
  needs(program('openssl')),
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'agora-tls-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const { caPath, certPath, keyPath } = makeCertificates(folder)
    const cluster = await startCluster({
      flags: ['customers', 'products', 'sellers', 'buyers', 'partners'].flatMap((one) => [
        `--${one}`,
        '1',
      ]),
      environment: { TLS_CA: caPath, TLS_CERT: certPath, TLS_KEY: keyPath },
    })
    onTestFinished(() => cluster.remove())
    const ca = readFileSync(caPath, 'utf8')
    const [portal = ''] = cluster.report.adminPortals
    expect(cluster.agora(['partner', 'create-client', 'c1', 'Shop']).status).toBe(0)

    const broker = await connectAsync(`mqtts://${cluster.report.brokers[0]}`, { ca })
    const heard = new Promise((resolve) => broker.subscribe('clients').once('message', resolve))
    expect(await heard).toBe('clients')
    await broker.endAsync()

    // The same machine, under an address that the certificate does not name.
    const other = portal.replace('127.0.0.1', '0.0.0.0')
    for (const options of [{ portals: [portal] }, { portals: [other], ca }]) {
      const client = new PortalClient({ ...options, giveUpAfterMs: 2_000 })
      await expect(client.call('RetrieveClient', { ID: 'c1' })).rejects.toMatchObject({ code: 502 })
      client.close()
    }
  },
)
