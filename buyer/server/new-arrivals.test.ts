import { expect, it } from 'vitest'
import { item } from '../../roles/testing/fake-groups.ts'
import { newArrivals } from './new-arrivals.ts'

/** `sellers`: those of all listings, newest first. Resolves with those of the nine that are shown. */
async function shown(sellers: number[], { leavesOut = true } = {}) {
  const all = sellers.map((sellerId) => ({ ...item(), sellerId }))
  const items = await newArrivals(9, async (without) =>
    all.filter(({ sellerId }) => !(leavesOut && without.includes(sellerId))).slice(0, 9),
  )
  return items.map(({ sellerId }) => sellerId)
}

const imported = (sellerId: number) => Array<number>(500).fill(sellerId)

it('shops take turns, however much each has imported', async () => {
  const sellers = [1, 2, 3, 4, 5, 6, 7].flatMap(imported)
  expect(await shown(sellers)).toEqual([1, 2, 3, 4, 5, 6, 1, 2, 3])
})

it('an import gets a third of the places, even if the others leave some empty', async () => {
  expect(await shown([...imported(1), 2, 3])).toEqual([1, 2, 3, 1, 1])
})

it('the only shop gets all places, and an empty marketplace has none', async () => {
  expect(await shown(imported(1))).toHaveLength(9)
  expect(await shown([])).toEqual([])
})
