/** Shipping terms, and the postage that a reservation takes from them. */
import { beforeEach, expect, it } from 'vitest'
import { AMOUNT_MAX } from '../../common/money.ts'
import { shapeOf } from '../../replication/replica/declarations.ts'
import { parseRequest } from '../../replication/replica/requests.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import {
  buyer,
  invalid,
  line,
  parse,
  putUp,
  refusalOf,
  reserve,
  reset,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import type { CommandNamed } from '../calls.ts'
import type { ItemReference } from '../fields.ts'
import { reservationCalls } from '../reservations/calls.ts'
import { shippingCalls } from './calls.ts'

type Delivery = NonNullable<CommandNamed<'reserve'>['delivery']>

const zone = { countries: ['US'], first: 50, further: 10 }
let item: ItemReference

beforeEach(async () => {
  reset()
  item = await putUp()
})

const setTerms = (more: Partial<CommandNamed<'setShipping'>> = {}) =>
  run({ type: 'setShipping', sellerId: seller, zones: [zone], pickup: [], ...more })

const seen = (amount: number) => ({ postage: [{ sender: String(seller), amount }] })

/** The postage of each seller, or the code of the refusal. */
async function postageOf(to: Partial<Delivery>, lines = [line(item, 3)]) {
  const delivery = { addressId: 'a', country: 'US', pickup: [], postage: [], ...to }
  const purchase = { purchaseId: 'p', buyerId: buyer, currency: 'USD', lines, delivery }
  const outcome = await run({ type: 'reserve', ...purchase })
  return outcome.ok ? outcome.value.delivery?.sellers.map(({ postage }) => postage) : outcome.code
}

async function openStore(sellerId: number): Promise<number> {
  const settings = { name: 'Corner', keyHash: 'a', answerWithinSeconds: 60, waitSeconds: 0 }
  const opened = await run({ type: 'openStore', sellerId, ...settings })
  return opened.ok ? opened.value.id : Number.NaN
}

it.each([
  ['what was seen', seen(70), [70]],
  ['less than was seen', seen(71), [70]],
  ['a cent more than was seen', seen(69), 'PRICE_CHANGED'],
  ['any postage if none was seen', {}, 'PRICE_CHANGED'],
  ['a country without a zone', { ...seen(70), country: 'DE' }, 'UNDELIVERABLE'],
  ['no address', { ...seen(70), country: '', addressId: '' }, 'UNDELIVERABLE'],
])('a reservation with %s [J3, J4]', async (_, to, postage) => {
  await setTerms()
  expect(await postageOf(to)).toEqual(postage)
})

it("counts the units of all of a seller's lines, and nothing for a seller without terms [J2]", async () => {
  await setTerms({ zones: [{ ...zone, freeFrom: 401 }] })
  const lines = [line(item, 3), line(await putUp()), line(await putUp({ sellerId: 8 }))]
  expect(await postageOf(seen(80), lines)).toEqual([80, 0])
})

it('a lower price that ends free shipping does not raise the total [J4]', async () => {
  await setTerms({ zones: [{ ...zone, freeFrom: 300 }] })
  await run({ type: 'changePrice', sellerId: seller, item, ifVersion: 0, price: 99 })
  expect(await postageOf(seen(0))).toBe('PRICE_CHANGED')
})

it('a postage beyond any total is refused', async () => {
  await setTerms({ zones: [{ ...zone, further: AMOUNT_MAX }] })
  expect(await postageOf(seen(AMOUNT_MAX))).toBe('UNDELIVERABLE')
})

it('units that an older server has reserved without their delivery are not sold so', async () => {
  await reserve('p', [line(item, 3)])
  expect(await postageOf(seen(0))).toBe('UNDELIVERABLE')
})

it('pickup is free, at a store that its own seller offers and that can get the units [J2]', async () => {
  const [storeId, other, foreign] = [
    await openStore(seller),
    await openStore(seller),
    await openStore(8),
  ]
  const at = (id: number) => ({ pickup: [{ storeId: id, where: '' }] })
  expect(await setTerms(at(foreign))).toMatchObject({ code: 'STORE_NOT_FOUND' })
  await setTerms(at(storeId))
  await run({ type: 'setStock', sellerId: seller, storeId: other, itemId: item, online: 2 })
  const collecting = (id: number) => ({ addressId: '', country: '', pickup: [id] })
  expect(await postageOf(collecting(other))).toBe('UNDELIVERABLE')
  expect(await postageOf(collecting(storeId), [line(item, 4)])).toBe('UNDELIVERABLE')
  expect(await postageOf(collecting(storeId))).toEqual([0])
})

it.each([
  [[zone, { ...zone, countries: ['CA', 'US'] }], 'zones'],
  [[{ ...zone, countries: ['UK'] }], 'zones.0.countries.0'],
  [[{ ...zone, countries: [] }], 'zones.0.countries'],
  [[{ ...zone, first: -1 }], 'zones.0.first'],
])('terms with the zones %j are refused', (zones, path) => {
  const request = { sellerId: seller, zones, pickup: [] }
  expect(refusalOf(() => parse(shippingCalls.setShipping, request))).toEqual(invalid(path))
})

const free = { ...zone, first: 0, further: 0 }
const inTown = { country: 'US', postcodes: ['80302'], first: 1, further: 0 }

/** As the replica of such a marketplace orders it. Resolves with the refusal's words, if any. */
async function withoutDelivery(isPublic: boolean, version = 31): Promise<string | undefined> {
  tables.put(groupVersionTable, { one: true, version })
  const lines = [
    { itemId: `3-${item.serial}`, quantity: 3, ceiling: { amount: 9_999, currency: 'USD' } },
  ]
  const shape = shapeOf(reservationCalls.reserve, { currency: 'USD', isPublic } as never)
  const outcome = await run(
    parseRequest(shape, { purchaseId: 'p', buyerId: buyer, lines }) as CommandNamed<'reserve'>,
  )
  return outcome.ok ? undefined : `${outcome.code}: ${outcome.message}`
}

it.each([
  ['no terms', undefined, /^$/],
  ['free shipping', { zones: [free] }, /^$/],
  ['free shipping for so much', { zones: [{ ...zone, freeFrom: 1 }] }, /^$/],
  ['a price', {}, /^UNDELIVERABLE: .* charges for shipping/],
  ['a price for further units', { zones: [{ ...free, further: 1 }] }, /charges for shipping/],
  ['a price in one town', { zones: [free], localZones: [inTown] }, /charges for shipping/],
  ['no zone', { zones: [] }, /^UNDELIVERABLE: .* offers only pickup/],
])('a public cart without a delivery, from a seller with %s [J5]', async (_, terms, refusal) => {
  if (terms) await setTerms(terms)
  expect((await withoutDelivery(true)) ?? '').toMatch(refusal)
})

it.each([
  ['a demo', false, 31],
  ['a group that is not upgraded', true, 24],
])('%s sells without a delivery, whatever shipping costs [J5]', async (_, isPublic, version) => {
  await setTerms()
  expect(await withoutDelivery(isPublic, version)).toBeUndefined()
})
