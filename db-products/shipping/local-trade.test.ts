/** Pickup at a plain address, and zones that are limited to postcodes. */
import { beforeEach, describe, expect, it } from 'vitest'
import { UNKNOWN_COUNTRY } from '../../common/orders/countries.ts'
import { storeLimits } from '../../common/stores.ts'
import type { CommandNamed } from '../calls.ts'
import { buyer, line, putUp, resetWith, run, seller, tables } from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { shipping } from '../sellers/tables.ts'
import { NO_TILL, stores } from '../stores/tables.ts'
import { areasHashOf } from './local-zones.ts'
import { plainPlacesSql } from './places.ts'

type Terms = Partial<CommandNamed<'setShipping'>>
type Delivery = NonNullable<CommandNamed<'reserve'>['delivery']>

let item: ItemReference

beforeEach(async () => {
  resetWith((sql) =>
    sql === plainPlacesSql ? tables.all(stores).filter(({ key_hash }) => key_hash === NO_TILL) : [],
  )
  item = await putUp()
})

const setTerms = (terms: Terms) =>
  run({ type: 'setShipping', sellerId: seller, zones: [], pickup: [], ...terms })

function reserve(to: Partial<Delivery>) {
  const postage = [{ sender: String(seller), amount: 1_000 }]
  const delivery = { addressId: 'a', country: 'US', pickup: [], postage, ...to }
  const purchase = { purchaseId: 'p', buyerId: buyer, currency: 'USD', lines: [line(item)] }
  return run({ type: 'reserve', ...purchase, delivery })
}

describe('a plain place [J20]', () => {
  const bakery = { address: '12 Main Street', where: '7 to 12' }
  const names = () => tables.all(stores).map(({ id, name }) => `${id} ${name}`)

  it('needs only an address and hours, and buyers collect there for free', async () => {
    await setTerms({ pickup: [bakery] })
    const pickup = { storeId: 1, name: '12 Main Street', where: '7 to 12' }
    expect(await reserve({ addressId: '', country: '', pickup: [1] })).toMatchObject({
      value: { delivery: { sellers: [{ postage: 0, pickup }] } },
    })
  })

  it('is refused in the words of 0.4.0 once it is gone, because the refusal is stored', async () => {
    await setTerms({ pickup: [bakery] })
    await setTerms({ pickup: [] })
    expect(await reserve({ addressId: '', country: '', pickup: [1] })).toMatchObject({
      message: expect.stringMatching(/ cannot be collected at the chosen store\.$/),
    })
  })

  it('is made once, however often it is sent, removed or moved', async () => {
    await setTerms({ pickup: [bakery] })
    await setTerms({ pickup: [bakery] })
    await setTerms({ pickup: [] })
    await setTerms({ pickup: [{ ...bakery, address: 'Mill Lane' }] })
    expect(names()).toEqual(['1 Mill Lane'])
  })

  it('keeps its id when the list changes around it, because carts name it', async () => {
    const market = { address: 'Market', where: '' }
    await setTerms({ pickup: [bakery, market] })
    await setTerms({ pickup: [{ address: 'Fair', where: '' }, market] })
    expect(names()).toEqual(['1 Fair', '2 Market'])
    await setTerms({ pickup: [market] })
    expect(tables.all(shipping)[0]?.pickup).toEqual([{ storeId: 2, where: '' }])
  })

  it('keeps its address and its setting for a program that knows neither [J21]', async () => {
    await setTerms({ pickup: [{ ...bakery, cancelsByRequest: true }] })
    expect(await setTerms({ pickup: [{ storeId: 1, where: '8 to 1' }] })).toMatchObject({
      value: { pickup: [{ name: '12 Main Street', where: '8 to 1', cancelsByRequest: true }] },
    })
  })

  it('leaves nothing behind if the terms are refused', async () => {
    const unknown = { storeId: 9, where: '' }
    expect(await setTerms({ pickup: [bakery, unknown] })).toMatchObject({ code: 'STORE_NOT_FOUND' })
    const tooMany = Array.from({ length: storeLimits.stores + 1 }, () => bakery)
    expect(await setTerms({ pickup: tooMany })).toMatchObject({ code: 'QUANTITY_LIMIT' })
    expect(names()).toEqual([])
  })

  it('takes no stock and no till, and no store takes an address', async () => {
    await setTerms({ pickup: [bakery] })
    const own = { sellerId: seller, storeId: 1 }
    const settings = { name: 'Quay', keyHash: 'a', answerWithinSeconds: 60, waitSeconds: 0 }
    await run({ type: 'openStore', sellerId: seller, ...settings })
    expect([
      await run({ type: 'setStock', ...own, itemId: item, online: 1 }),
      await run({ type: 'changeStore', ...own, keyHash: 'b' }),
      await setTerms({ pickup: [{ ...bakery, storeId: 2 }] }),
    ]).toMatchObject(Array(3).fill({ code: 'STORE_NOT_FOUND' }))
  })
})

describe('a local zone [J22]', () => {
  const country = { countries: ['US'], first: 500, further: 0 }
  const town = { country: 'US', postcodes: ['803*'], first: 100, further: 0 }
  const alaska = { ...town, postcodes: ['995-999'], first: 900 }
  const localZones = [town, alaska]
  const matching = (zone?: number) => ({
    matches: { sellers: [{ sellerId: seller, areasHash: areasHashOf(localZones), zone }] },
  })

  it.each([
    ['wins over its country', [country], matching(1), 100],
    ['also wins if it costs more', [country], matching(2), 900],
    ['leaves other postcodes to the country', [country], matching(0), 500],
    ['is all that a seller without the country delivers to', [], matching(0), 'UNDELIVERABLE'],
    ['does not count in another country', [], { ...matching(1), country: 'DE' }, 'UNDELIVERABLE'],
    ['cannot be dodged by leaving out the postcode', [country], matching(), 900],
    ['costs a partner or an older server the most in its country', [country], {}, 900],
    ['delivers nothing to them by itself', [], {}, 'UNDELIVERABLE'],
    [
      'is not for an unknown country',
      [{ countries: ['*'], first: 0, further: 0 }],
      { ...matching(1), country: UNKNOWN_COUNTRY },
      'UNDELIVERABLE',
    ],
  ])('%s', async (_, zones, to, expected) => {
    await setTerms({ zones, localZones })
    const outcome = await reserve(to)
    expect(outcome.ok ? outcome.value.delivery?.sellers[0]?.postage : outcome.code).toBe(expected)
  })

  it('must be matched anew once its postcodes have changed [J4]', async () => {
    await setTerms({ zones: [country], localZones: [{ ...town, postcodes: ['804*'] }, alaska] })
    const refused = { code: 'UNDELIVERABLE', details: { unmatched: [seller] } }
    expect(await reserve(matching(1))).toMatchObject(refused)
    expect(await reserve({ matches: { sellers: [] } })).toMatchObject(refused)
  })

  it('stays when terms come without the field', async () => {
    await setTerms({ localZones })
    expect(await setTerms({ zones: [country] })).toMatchObject({ value: { localZones } })
    await setTerms({ zones: [country], localZones: [] })
    expect(tables.all(shipping)).toMatchObject([{ local_zones: null }])
  })
})
