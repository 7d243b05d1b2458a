/** What a partner's catalogue can and cannot do to our copy of it. */
import { expect, it } from 'vitest'
import { MemoryTables } from '../../replication/state-machine/memory-tables.fixture.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { apply } from '../calls.fixture.ts'
import type { CommandNamed } from '../calls.ts'
import { items } from '../items/tables.ts'
import type { Offer, OfferedItem } from './fields.ts'
import { catalogues, offers } from '../trades/tables.ts'

const camera: Offer = { name: 'Camera', keywords: [], condition: 'new', price: 900, quantity: 3 }

function follow() {
  const tables: MemoryTables = new MemoryTables((_sql, [, load]) => ({
    rows: tables.all(offers).filter((row) => (row.load ?? Infinity) < Number(load)),
  }))
  const step = (more: Partial<CommandNamed<'takeOffers'>>) => {
    const known = { partner: 'nord', follower: 'buyer-0', copiesMax: 5, changes: [] }
    return apply(
      { type: 'takeOffers', step: tables.all(catalogues)[0]?.step ?? 0, ...known, ...more },
      tables,
      1,
    )
  }
  const offer = (itemId: string, more: Partial<Offer> = {}) =>
    step({ changes: [{ itemId, offer: { ...camera, ...more } }] })
  const copies = () =>
    tables.all(items).map(({ name, price, quantity }) => `${quantity} ${name} ${price}`)
  const whole = (itemId: string, more: Partial<OfferedItem> = {}) => {
    const item = { ...camera, category: 3, details: {}, pictures: [], ...more }
    return step({ changes: [{ itemId, item }], editsCopies: true })
  }
  return { tables, step, offer, whole, copies }
}

it('in steps of version 9, prices and units follow, but other goods under the same id get a copy of their own', async () => {
  const { offer, copies } = follow()
  await offer('3-1')
  await offer('3-1', { price: 800, quantity: 2 })
  expect(copies()).toEqual(['2 Camera 800'])
  await offer('3-1', { name: 'Empty box' })
  await offer('3-1', { name: 'Empty box', condition: 'used' })
  expect(copies()).toEqual(['0 Camera 800', '0 Empty box 900', '3 Empty box 900'])
})

it('neither many names nor long ones take more room than a partner is given', async () => {
  const [renaming, wordy] = [follow(), follow()]
  for (let n = 1; n <= 10; n += 1) {
    await renaming.offer('3-1', { name: `Camera ${n}` })
    await wordy.offer(`3-${n}`, { name: 'x'.repeat(200) })
  }
  expect([renaming.copies().length, wordy.copies().length]).toEqual([5, 2])
})

it('edits change a copy, count as renames, and take no more room', async () => {
  const { tables, whole, copies } = follow()
  for (let n = 1; n <= 30; n += 1) await whole('3-1', { name: `Camera ${n}` })
  await whole('3-1', { name: 'Camera 30', details: { description: 'Sharp' }, price: 800 })
  await whole('3-2')
  expect(copies()).toEqual(['3 Camera 30 800', '3 Camera 900'])
  expect(tables.all(items)[0]?.renamed).toEqual({ count: 29, from: 'Camera 29' })
  expect(tables.all(catalogues)).toMatchObject([{ copies: 2, for_sale: 2 }])
})

it('copies cannot grow beyond the room that a partner is given', async () => {
  const { tables, whole, copies } = follow()
  for (const id of ['3-1', '3-2']) await whole(id)
  for (const id of ['3-1', '3-2']) await whole(id, { details: { description: 'x'.repeat(9_000) } })
  expect(copies()).toEqual(['3 Camera 900', '3 Camera 900'])
  expect(tables.all(items).map(({ details }) => details?.description?.length)).toEqual([
    9_000,
    undefined,
  ])
  await whole('3-2', { name: 'x'.repeat(200) })
  expect(copies()).toEqual(['3 Camera 900', '0 Camera 900'])
})

it('a copy gets the details that 0.5.0 lacks only once the group is upgraded', async () => {
  const { tables, whole } = follow()
  const details = { description: 'Sharp', warnings: 'Do not aim at the sun.' }
  const detailsAt = async (version: number) => {
    tables.put(groupVersionTable, { one: true, version })
    await whole('3-1', { details })
    return tables.all(items)[0]?.details
  }
  expect([await detailsAt(24), await detailsAt(31)]).toEqual([{ description: 'Sharp' }, details])
})

it('a catalogue that was loaded without details is due to be loaded again', async () => {
  const { step, offer } = follow()
  await offer('3-1')
  expect(await step({ editsCopies: true })).toMatchObject({ value: { details: 'due' } })
  await step({ editsCopies: true, startsOver: true })
  expect(await step({ editsCopies: true })).toMatchObject({ value: { details: 'taken' } })
})

it('a load that begins anew withdraws what it has not named, once it is complete', async () => {
  const { step, offer, copies } = follow()
  await offer('3-1')
  await offer('3-2')
  await step({
    startsOver: true,
    changes: [{ itemId: '3-2', offer: camera }],
    reached: { cursor: 'a', phase: 'STATE' },
  })
  expect(copies()).toEqual(['3 Camera 900', '3 Camera 900'])
  await step({ reached: { cursor: 'b', phase: 'BEHIND' } })
  expect(copies()).toEqual(['0 Camera 900', '3 Camera 900'])
})

it('a follower that has missed a step changes nothing', async () => {
  const { step, offer, copies } = follow()
  await offer('3-1')
  expect(await step({ step: 0, changes: [{ itemId: '3-1' }] })).toMatchObject({
    code: 'STALE_CLAIM',
  })
  expect(copies()).toEqual(['3 Camera 900'])
})
