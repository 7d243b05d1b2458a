import { expect, it } from 'vitest'
import { groupsWithoutMajority } from './lost-majority.ts'
import type { ProcessStatus } from './status.ts'

/** How far each member of `products2` is. Undefined: it does not answer. */
const found = (positions: readonly (number | undefined)[], more: object = {}): string[] =>
  groupsWithoutMajority(
    positions.map((appliedIndex, id) => {
      const replication = { protocol: 'raft', writable: false, appliedIndex, ...more }
      const about = { name: `products2-${id}`, group: 'products' }
      return { ...about, ...(appliedIndex !== undefined && { replication }) } as ProcessStatus
    }),
  )

it('a group lacks its majority if too few members answer with data', () => {
  expect(found([0, 0, 0, 7, 9])).toEqual(['products2'])
  expect(found([undefined, 0, 9])).toEqual(['products2'])
})

it('not if it is new, down, electing a leader, or on a PostgreSQL of its own', () => {
  expect(found([0, 0, undefined])).toEqual([])
  expect(found([undefined, undefined, undefined])).toEqual([])
  expect(found([0, 7, 9])).toEqual([])
  expect(found([0, 0, 1], { writable: true })).toEqual([])
  expect(found([undefined, undefined, 9], { protocol: 'postgres' })).toEqual([])
})
