import { expect, it } from 'vitest'
import type { Cluster } from '../../cluster/cluster.ts'
import type { ProcessStatus } from '../../cluster/status/status.ts'
import { marketplaceIdOf } from './marketplace.ts'

const cluster = { config: { clusterSecret: 'sixteen letters!' } } as Cluster
const down = { group: 'customers' } as ProcessStatus

function member(stateVersion: number, groupVersion: number, identity: string | null = null) {
  const replication = { writable: true, stateVersion, groupVersion, protocolDetails: { identity } }
  return { ...down, replication } as unknown as ProcessStatus
}

it('is the identity of the customers group', () => {
  expect(marketplaceIdOf(cluster, [down, member(22, 22, '0123456789ab')])).toBe('0123456789ab')
  expect(marketplaceIdOf(cluster, [down])).toBeUndefined()
})

it('is not known until a new group has one, because a restored one has the old secret', () => {
  expect(marketplaceIdOf(cluster, [member(22, 0), member(22, 0)])).toBeUndefined()
  expect(marketplaceIdOf(cluster, [member(22, 22), down])).toBeUndefined()
})

it('comes from the secret during the upgrade from 0.4.0', () => {
  const id = marketplaceIdOf(cluster, [member(22, 20), member(20, 20)])
  expect(id).toMatch(/^[0-9a-f]{12}$/)
  expect(marketplaceIdOf(cluster, [member(22, 20), down])).toBe(id)
})
