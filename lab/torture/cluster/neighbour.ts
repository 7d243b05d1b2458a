/** A second, small marketplace beside the clients. It and ours sell each other's goods. */
import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatPartner } from '../../../integrations/consortium/config.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { localAddresses } from '../../../operations/cluster/plan.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { startCluster, type TestCluster } from './temporary-cluster.ts'
import { firstPort } from '../../../platform/port-block.ts'
import { type Settings, tortureSettings } from './settings.ts'

export type Neighbour = TestCluster

export const marketplaceNames = { ours: 'agora', theirs: 'neighbour' } as const

export type PlannedNeighbour = {
  /** For our marketplace. */
  readonly settings: Settings
  start(ours: ReadyReport): Promise<Neighbour>
}

/** `address`: of this machine, as our marketplace reaches it. It gets our currency. */
export function planNeighbour(address: string, { CURRENCY = 'USD' }: Settings): PlannedNeighbour {
  const secret = randomBytes(32).toString('base64url')
  const shape = { customers: 1, products: 1, sellers: 1, buyers: 1, basePort: firstPort + 500 }
  const local = localAddresses(shape)
  const BUYER_SERVERS = (local.BUYER_SERVERS ?? '').replace('127.0.0.1', address)
  const { ours, theirs } = marketplaceNames
  return {
    settings: asPartnerOf(ours, theirs, [`http://${BUYER_SERVERS}`], secret),
    start: ({ buyers, dataDir }) =>
      startCluster({
        addresses: { ...local, BUYER_SERVERS },
        environment: {
          ...tortureSettings,
          CURRENCY,
          ...asPartnerOf(theirs, ours, buyers, new ClusterDirectory(dataDir).secret()),
        },
        prepare: async (own) => writeFileSync(join(own, 'cluster-secret'), secret, { mode: 0o600 }),
      }),
  }
}

function asPartnerOf(own: string, name: string, urls: readonly string[], secret: string): Settings {
  const { publicKey } = identityOf(name, secret)
  return {
    MARKETPLACE_NAME: own,
    CONSORTIUM: formatPartner({ name, urls, publicKey, unitsMax: 100 }),
  }
}
