import { beforeEach, expect, it } from 'vitest'
import { counters } from '../../replication/state-machine/counters.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { putUp, reset, rowOf, run, seller, tables } from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { items } from '../items/tables.ts'
import { countForSeller } from '../sellers/counts.ts'
import { sellers } from '../sellers/tables.ts'
import { deleteLeftovers } from './leftovers.ts'
import { leftoverPictures, pictures, pictureUses } from './tables.ts'
import { exchangePictures, storePicture } from './uses.ts'

beforeEach(reset)

/** 40 items with 8 pictures of one byte each. */
async function removeManyAt(version: number): Promise<void> {
  tables.put(groupVersionTable, { one: true, version })
  const references: ItemReference[] = []
  for (let number = 0; number < 40; number += 1) {
    const item = await putUp()
    const hashes = [...'abcdefgh'].map((letter) => `${number}${letter}`)
    for (const hash of hashes) {
      await storePicture({ hash, type: 'image/png', base64: 'AA==' }, tables)
      tables.put(pictureUses, { hash, size_bytes: 1, items: 1 })
    }
    await countForSeller(seller, { picture_bytes: hashes.length }, tables)
    tables.put(items, { ...(await rowOf(item)), pictures: hashes })
    references.push(item)
  }
  const outcome = await run({ type: 'removeItems', sellerId: seller, items: references })
  expect(outcome).toEqual({ ok: true, value: { removed: 40 } })
  expect(tables.all(sellers)).toMatchObject([{ picture_bytes: 0 }])
}

it('a batch deletes 100 pictures, and time the others, unless an item has taken one', async () => {
  await removeManyAt(20)
  expect(tables.all(pictures)).toHaveLength(220)
  const taker = { sellerId: seller, picturesMaxBytes: 0 }
  await exchangePictures({ released: [], taken: ['39h'] }, taker, tables)
  const steps: string[] = []
  for (let step = 0; step < 4; step += 1) steps.push(await deleteLeftovers(tables))
  expect(steps).toEqual(['more', 'more', 'done', 'done'])
  expect(tables.all(pictureUses)).toEqual([{ hash: '39h', size_bytes: 1, items: 1 }])
  expect([tables.all(pictures).length, tables.all(leftoverPictures)]).toEqual([1, []])
})

it('it deletes all at once until the group is upgraded', async () => {
  await removeManyAt(14)
  expect([tables.all(pictures), tables.all(pictureUses)]).toEqual([[], []])
  expect(tables.all(counters).map(({ name }) => name)).not.toContain('leftover_pictures')
})
