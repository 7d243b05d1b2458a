import { expect, it } from 'vitest'
import type { ProcessStatus } from '../status/status.ts'
import { problemsAround } from './halted-others.ts'

const raft = { protocol: 'raft', protocolDetails: {} }
const halt = { index: 9, place: 0, type: 'vote', error: 'bug', isRefusable: true }

/** Three replicas of products, and one of products2 that has halted. */
function status(...halted: string[]): ProcessStatus[] {
  return ['products-0', 'products-1', 'products-2', 'products2-0'].map((name, place) => {
    const isHalted = [...halted, 'products2-0'].includes(name)
    return {
      name,
      group: 'products',
      pid: 100 + place,
      restarts: 0,
      probe: { ready: !isHalted, answered: true, reason: '', tookMs: 1 },
      replication: { ...raft, writable: !isHalted, ...(isHalted && { halt }) },
    } as unknown as ProcessStatus
  })
}

const around = (name: string) => problemsAround({ name, group: 'products' })

it('a replica that works waits for one of its group that has halted', () => {
  expect(around('products-0')(status()).size).toBe(0)
  expect([...around('products-0')(status('products-2'))]).toEqual([
    ['products-2', expect.stringContaining('it has halted at 9 (vote). Restart it with')],
  ])
})

it('a replica that has halted waits for no other halted one, before or after its restart', () => {
  const problems = around('products-0')
  const all = status('products-0', 'products-1', 'products-2')
  expect([...problems(all).keys()]).toEqual(['products-0'])
  expect(problems(status('products-1', 'products-2')).size).toBe(0)
})

it('a broken process that needs no majority waits for no other, and a working one does', () => {
  const brokenFrom = (first: number): ProcessStatus[] =>
    status().map((one, place) => ({ ...one, probe: { ...one.probe, ready: place < first } }))
  const alone = () =>
    problemsAround({ name: 'products-0', group: 'products' }, { worksAlone: true })
  const problems = alone()
  expect([...problems(brokenFrom(0)).keys()]).toEqual(['products-0'])
  expect(problems(brokenFrom(1)).size).toBe(0)
  expect(alone()(brokenFrom(1)).size).toBe(2)
  expect(around('products-0')(brokenFrom(0)).size).toBe(3)
})
