import { expect, it } from 'vitest'
import { IdSet } from './id-set.ts'

function setOf(...ids: number[]): IdSet {
  const set = new IdSet()
  for (const id of ids) set.set(id, true)
  return set
}

it('joins the blocks of several sets, and leaves these as they are', () => {
  const [one, other] = [setOf(1, 8_191, 2 ** 40), setOf(2, 8_192)]
  const both = new IdSet([...one.blocks(), ...other.blocks()])
  both.set(2 ** 40, false)
  const ids = [0, 1, 2, 3, 8_191, 8_192, 8_193, 2 ** 40]
  expect(ids.filter((id) => both.has(id))).toEqual([1, 2, 8_191, 8_192])
  expect(ids.filter((id) => one.has(id))).toEqual([1, 8_191, 2 ** 40])
  expect(both.blocks()).toHaveLength(3)
})
