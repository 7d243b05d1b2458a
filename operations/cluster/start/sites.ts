/** What `./agora up` serves in its own process: the office and the cluster page. */
import { messageOf } from '../../../common/errors.ts'
import type { ServedOffice } from '../../../office/server/serve.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { hasPartners } from '../consortium/home.ts'
import { isDemo } from '../directory/no-demo.ts'
import { mayLackOperators } from '../office/calls.ts'
import { startOffice } from '../office/start.ts'
import { serveLocalClusterPage } from '../page/server.ts'
import { sitesAddress } from './listen.ts'

export type Sites = {
  readonly clusterPage: string
  readonly office: string
  /** Only with partners. */
  readonly partnersPage: string | undefined
  readonly lacksOperators: boolean
  /** Serves the office with these settings, once its open requests are answered. */
  reopenOffice(cluster: Cluster): void
  close(): Promise<void>
}

export async function openSites(cluster: Cluster): Promise<Sites> {
  const alsoAt = sitesAddress(cluster.config)
  // Its buttons kill processes, and make up sellers and items.
  const hasControls = isDemo(cluster.directory)
  const page = await serveLocalClusterPage(cluster, { hasControls, alsoAt })
  const [office, lacksOperators, isInConsortium] = await Promise.all([
    officeOf(cluster, page.url),
    mayLackOperators(cluster),
    hasPartners(cluster),
  ])
  let served: Promise<ServedOffice | undefined> = Promise.resolve(office)
  const reopen = async (before: ServedOffice | undefined, changed: Cluster) => {
    try {
      await before?.close()
      const next = await officeOf(changed, page.url)
      say(`The office has the new settings: ${next.url}`)
      return next
    } catch (error) {
      say(`The office does not start again: ${messageOf(error)}. To serve it: ./agora office`)
      return undefined
    }
  }
  return {
    clusterPage: page.url,
    office: office.url,
    partnersPage: isInConsortium ? `${office.url}/partners` : undefined,
    lacksOperators,
    reopenOffice(changed) {
      served = served.then((before) => reopen(before, changed))
    },
    async close() {
      await Promise.all([page.close(), served.then((last) => last?.close(0))])
    },
  }
}

/** The marketplace does not need the office, so an address that cannot be used does not stop it. */
async function officeOf(cluster: Cluster, clusterPage: string): Promise<ServedOffice> {
  const alsoAt = sitesAddress(cluster.config)
  const [address] = cluster.config.officeServers
  if (address === undefined) return await startOffice(cluster, { alsoAt, clusterPage })
  try {
    return await startOffice(cluster, { address, clusterPage })
  } catch (error) {
    say(`The office cannot use the first address of OFFICE_SERVERS. ${messageOf(error)}`)
    return await startOffice(cluster, { clusterPage })
  }
}
