/**
 * Hiding goods. test/simulation/marketplace/ has its races with purchases, and test/e2e/ who sees
 * what.
 */
import { beforeEach, expect, it } from 'vitest'
import { mails } from '../../replication/mail/rows.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import {
  buyer,
  confirm,
  invalid,
  line,
  parse,
  putUp,
  refusalOf,
  release,
  reserve,
  resetWith,
  rowOf,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { showItem } from '../items/feed.ts'
import { itemsToMarkSql } from '../items/marking.ts'
import { items } from '../items/tables.ts'
import { hidingCalls } from './calls.ts'

let item: ItemReference

beforeEach(async () => {
  resetWith((sql) => (sql === itemsToMarkSql ? tables.all(items) : []))
  tables.put(groupVersionTable, { one: true, version: 14 })
  item = await putUp()
})

const hide = (reason = 'A fake') => run({ type: 'setItemHidden', item, isHidden: true, reason })
const unhide = () => run({ type: 'setItemHidden', item, isHidden: false, reason: '' })
const setStanding = (isSuspended: boolean, revision: number) =>
  run({ type: 'setSellerStanding', sellerId: seller, isSuspended, revision })
const close = () => run({ type: 'closeSeller', sellerId: seller })
const markOf = async (one = item) => (await rowOf(one)).hidden

const ways = [
  ['hidden', hide, unhide],
  ['of a suspended seller', () => setStanding(true, 1), () => setStanding(false, 2)],
] as const

it.each(ways)('an item that is %s is sold out, and comes back as it was', async (_, off, on) => {
  const before = await rowOf(item)
  await off()
  expect(await reserve('p', [line(item)])).toMatchObject({
    code: 'OUT_OF_STOCK',
    details: { lines: [{ itemId: '3-1', available: 0 }] },
  })
  await on()
  expect(await rowOf(item)).toEqual(before)
  expect(await reserve('q', [line(item)])).toMatchObject({ ok: true })
})

it.each(ways)('units of an item that is %s go on if they were held or paid', async (_, off) => {
  await reserve('p', [line(item, 2)])
  await reserve('q', [line(item)])
  await off()
  const lost = { purchaseId: 'r', buyerId: buyer, currency: 'USD', lines: [line(item)] }
  const outcomes = [
    await reserve('p', [line(item, 2)]),
    await confirm('p'),
    await release('q'),
    await run({ type: 'bookSale', ...lost }),
  ]
  expect(outcomes.map(({ ok }) => ok)).toEqual([true, true, true, true])
  expect(await rowOf(item)).toMatchObject({ quantity: 2, held: 0, put_up: 5 })
})

it.each(ways)('no partner can hold an item that is %s', async (_, off) => {
  await off()
  const lines = [{ itemId: '3-1', quantity: 1, ceiling: 100 }]
  const trade = { partner: 'nord', purchaseId: 'p', month: '2023-11', evidence: '', unitsMax: 9 }
  expect(await run({ type: 'holdUnits', ...trade, lines })).toMatchObject({
    value: { state: 'released', refusal: { code: 'OUT_OF_STOCK', lines: [{ available: 0 }] } },
  })
})

it("another group's part of a portal's order cannot grow, but a restore can hold it again", async () => {
  await hide()
  const part = { type: 'holdPart', purchaseId: 'order:1', revision: 1, state: 'open' } as const
  const wanted = [{ productId: 'item:3-1', quantity: 1 }]
  expect(await run({ ...part, lines: [], wanted })).toMatchObject({ code: 'ITEM_NOT_FOUND' })
  const lines = [{ ...item, sellerId: seller, name: 'Red shoe', quantity: 2, price: 100 }]
  expect(await run({ ...part, lines, wanted: [] })).toMatchObject({ ok: true })
  expect(await rowOf(item)).toMatchObject({ held: 2 })
})

it('no edit brings it back, and a variant that joins it is not hidden', async () => {
  await hide()
  const options = (value: string) => [{ name: 'Size', value }]
  const edit = { item, name: 'Boot', handle: 'boot', options: options('S'), price: 5 }
  const editor = { sellerId: seller, picturesMaxBytes: 0, ifVersion: 0 }
  expect(await run({ type: 'editItem', ...editor, edit })).toMatchObject({ ok: true })
  const other = await putUp({ details: {}, handle: 'boot', options: options('L') })
  await run({ type: 'editItem', ...editor, edit: { item: other, name: 'Clog' } })
  expect(await rowOf(item)).toMatchObject({ name: 'Clog, S', hidden: { by: 'item' } })
  expect(await markOf(other)).toBeNull()
})

it("the item's own mark and its seller's standing do not undo each other", async () => {
  await hide()
  await setStanding(true, 1)
  await setStanding(false, 2)
  expect(await markOf()).toEqual({ by: 'item', reason: 'A fake' })
  await setStanding(true, 3)
  await unhide()
  expect([await markOf(), await markOf(await putUp())]).toEqual([
    { by: 'seller' },
    { by: 'seller' },
  ])
})

it('a standing that comes late changes nothing', async () => {
  await setStanding(false, 5)
  await setStanding(true, 4)
  await setStanding(true, 5)
  expect(await markOf()).toBeNull()
})

it('closing a seller is final, and leaves no reason behind', async () => {
  await hide()
  await close()
  expect(await markOf()).toEqual({ by: 'seller' })
  await close()
  await setStanding(false, 9)
  await unhide()
  await hide('Another')
  expect(await markOf()).toEqual({ by: 'seller' })
  expect(tables.all(mails)).toHaveLength(1)
})

it('a closed seller is asked for no return', async () => {
  await reserve('p', [line(item)])
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true })
  await close()
  const order = { orderId: 1, lines: [] }
  const shipment = { ...order, sellerId: seller, carrier: '', trackingNumber: '' }
  expect(await run({ type: 'shipOrder', ...shipment })).toMatchObject({ ok: true })
  expect(
    await run({ type: 'requestReturn', ...order, buyerId: buyer, reason: 'Too small' }),
  ).toMatchObject({ code: 'NOT_RETURNABLE', message: expect.stringContaining('operator') })
})

it('the seller gets one mail for each reason, which is in no result and not in the feed', async () => {
  const outcomes = [await hide(), await hide(), await hide('Stolen')]
  const shown = showItem(await rowOf(item), 'USD')
  await unhide()
  expect(tables.all(mails)).toMatchObject(
    ['A fake', 'Stolen'].map((text) => ({
      account_id: seller,
      cause: { kind: 'hidden', about: '3-1', text },
    })),
  )
  expect(shown?.hidden).toEqual({ by: 'item' })
  expect(JSON.stringify(outcomes)).not.toMatch(/fake|Stolen/)
})

it("a copy stays hidden whatever its partner offers under the item's id, and nobody gets a mail", async () => {
  const camera = { keywords: [], condition: 'new' as const, price: 900, quantity: 3 }
  const offer = (step: number, name: string, more = {}) => {
    const changes = [{ itemId: '3-7', offer: { ...camera, name } }]
    const taking = { partner: 'nord', follower: 'buyer-0', copiesMax: 9 }
    return run({ type: 'takeOffers', ...taking, step, changes, ...more })
  }
  await offer(0, 'Camera')
  item = { category: 3, serial: 2 }
  await hide()
  await offer(1, 'Lens', { editsCopies: true })
  await offer(2, 'Tripod')
  expect(tables.all(items).slice(1)).toMatchObject([
    { name: 'Lens', hidden: { by: 'item' } },
    { name: 'Tripod', hidden: { by: 'item' } },
  ])
  expect(tables.all(mails)).toEqual([])
})

it('hiding needs a reason, and the marketplace itself has no standing', () => {
  const { setItemHidden, closeSeller } = hidingCalls
  for (const reason of ['', ' ', 'a\0b', 'x'.repeat(501)]) {
    const request = { itemId: '3-1', isHidden: true, reason }
    expect(refusalOf(() => parse(setItemHidden, request))).toEqual(invalid('reason'))
  }
  expect(refusalOf(() => parse(closeSeller, { sellerId: 0 }))).toEqual(invalid('sellerId'))
})
