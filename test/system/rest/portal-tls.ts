/** The portals of a cluster with certificates. */
import { connectAsync } from 'mqtt'
import { expect, it } from 'vitest'
import { PortalClient } from '../../../portals/client.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

export function portalTests(given: () => { readonly cluster: TestCluster; readonly ca: string }) {
  it('a portal is reached only with TLS, at an address in its certificate', async () => {
    const { cluster, ca } = given()
    const [portal = ''] = cluster.report.adminPortals
    expect(cluster.agora(['portal', 'create-client', 'c1', 'Shop']).status).toBe(0)

    const broker = await connectAsync(`mqtts://${cluster.report.brokers[0]}`, { ca })
    const heard = new Promise((resolve) => broker.subscribe('clients').once('message', resolve))
    expect(await heard).toBe('clients')
    await broker.endAsync()

    // The same machine, under an address that the certificate does not name.
    const other = portal.replace('127.0.0.1', '0.0.0.0')
    const refusals = [{ portals: [portal] }, { portals: [other], ca }].map(async (options) => {
      const client = new PortalClient({ ...options, giveUpAfterMs: 2_000 })
      await expect(client.call('RetrieveClient', { ID: 'c1' })).rejects.toMatchObject({ code: 502 })
      client.close()
    })
    await Promise.all(refusals)
  })
}
