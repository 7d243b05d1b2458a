import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import type { Group } from '../plan.ts'
import type { ProcessStatus } from '../status/status.ts'
import { inStages, problemsAround } from './rolling-restart.ts'

const counts: Record<Group, number> = {
  customers: 3,
  products: 3,
  payment: 1,
  sellers: 2,
  buyers: 3,
  partners: 0,
}

/** Each restart takes one turn. `rounds` has those that were under way together. */
async function roll(failing?: string): Promise<{ isComplete: boolean; rounds: string[] }> {
  const underWay: (() => void)[] = []
  const names: string[] = []
  const rounds: string[] = []
  let isComplete: boolean | undefined
  void inStages(
    async (group) => Array.from({ length: counts[group] }, (_, number) => `${group}-${number}`),
    (name) => {
      names.push(name)
      return new Promise((resolve) => underWay.push(() => resolve(name !== failing)))
    },
  ).then((outcome) => {
    isComplete = outcome
  })
  for (await nextTurn(); isComplete === undefined; await nextTurn()) {
    rounds.push(names.splice(0).join(' '))
    for (const finish of underWay.splice(0)) finish()
  }
  return { isComplete, rounds }
}

const allRounds = [
  'customers-0',
  'products-0',
  'customers-1 products-1',
  'customers-2 products-2',
  'payment-0',
  'sellers-0',
  'buyers-0',
  'sellers-1 buyers-1',
  'buyers-2',
]

it('restarts the first of each group alone, and then one of each group at a time', async () => {
  expect(await roll()).toEqual({ isComplete: true, rounds: allRounds })
})

it.each([
  ['customers-0', 1],
  ['customers-1', 3],
  ['products-2', 4],
  ['buyers-0', 7],
])('begins no restart in any group after %s has failed', async (failing, rounds) => {
  expect(await roll(failing)).toEqual({ isComplete: false, rounds: allRounds.slice(0, rounds) })
})

describe('processes that have halted or do not work', () => {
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
})
