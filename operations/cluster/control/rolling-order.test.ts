import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import type { Group } from '../plan.ts'
import { inStages } from './rolling-order.ts'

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
