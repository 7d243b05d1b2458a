import { expect, it } from 'vitest'
import type { ProcessStatus } from '../../cluster/status/status.ts'
import { marketplaceIdOf } from './marketplace.ts'

const down = { group: 'customers' } as ProcessStatus

function member(identity: string | null): ProcessStatus {
  const replication = { writable: true, protocolDetails: { identity } }
  return { ...down, replication } as unknown as ProcessStatus
}

it('is the identity of the customers group', () => {
  expect(marketplaceIdOf([down, member('0123456789ab')])).toBe('0123456789ab')
  expect(marketplaceIdOf([down])).toBeUndefined()
})

it('is not known until a new group has one', () => {
  expect(marketplaceIdOf([member(null), down])).toBeUndefined()
})
