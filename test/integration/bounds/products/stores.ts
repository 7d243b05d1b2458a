/** Stores: lines × stores, reports × receipts, offers that end together, and endless splitting. */
import { expect } from 'vitest'
import { AMOUNT_MAX } from '../../../../common/money.ts'
import { countryCodes } from '../../../../common/orders/countries.ts'
import { shippingLimits } from '../../../../common/orders/shipping.ts'
import { storeLimits } from '../../../../common/stores.ts'
import { letters, newId, times, usd } from '../values.ts'
import {
  addDetails,
  buyerId,
  handOut,
  idOf,
  keyHash,
  lengthen,
  LINES,
  linesOf,
  newStore,
  parcel,
  placeOf,
  price,
  type Products,
  purchaseOf,
  putUp,
  reason,
  sell,
  sellerId,
  story,
} from './goods.ts'

const { stores } = storeLimits
const orderId = 1

const reportOf = (number: number, kind: string, more: object = {}) => ({
  number,
  id: letters(32),
  atMs: 0,
  kind,
  lines: [],
  position: 1,
  order: null,
  ...more,
})

const tillsLines = (count: number) => linesOf(count).map((line) => ({ ...line, price }))

/** As the seller servers send them. Some are left after the first step. */
function checkReports(group: Products, reports: readonly object[]): Promise<void> {
  const request = { storeId: 1, keyHash, inSteps: true, reports }
  return group.checkSteps<{ left?: number }>('large', 'takeReports', request, ({ left }) =>
    left === undefined ? undefined : { ...request, reports: reports.slice(-left) },
  )
}

export const spreadStory = story({
  name: 'an order that each of the most stores has a part of',
  commands: ['setShipping', 'setStock', 'changeStore'],
  async run(group) {
    await putUp(group, LINES)
    await handOut(group, { stores, shelves: LINES, online: 4 })
    const zones = times(shippingLimits.zones, (number) => ({
      countries: countryCodes.filter((_, place) => place % shippingLimits.zones === number - 1),
      first: price,
      further: 0,
      freeFrom: AMOUNT_MAX,
    }))
    await group.check('small', 'setShipping', { sellerId, zones, pickup: times(stores, placeOf) })
    const localZones = times(shippingLimits.localZones, (zone) => ({
      country: 'US',
      postcodes: times(
        shippingLimits.postcodes / shippingLimits.localZones,
        (n) => `${zone} ${n}00`,
      ),
      first: price,
      further: 0,
    }))
    const pickup = times(storeLimits.stores, (number) => {
      return {
        name: String(number).padEnd(shippingLimits.addressLength, 'x'),
        where: placeOf(1).where,
      }
    })
    await group.check('medium', 'setShipping', {
      sellerId: sellerId + 1,
      zones,
      localZones: { zones: localZones },
      pickup,
    })

    const purchase = purchaseOf(LINES, 4 * stores)
    await group.prepare('reserve', purchase)
    await addDetails(group)
    await group.check('spread', 'confirm', purchase)
    await group.check('small', 'changeStore', { ...newStore(), storeId: 1 })
    await group.check('small', 'setStock', { sellerId, storeId: 1, itemId: idOf(1), own: 1 })

    const shipment = { orderId, sellerId, lines: linesOf(LINES), ...parcel() }
    await group.check('large', 'shipOrder', shipment)
    const refund = { refundId: newId(), restock: true, lines: linesOf(LINES, 3 * stores) }
    await group.check('spread', 'countRefund', { ...purchase, ...refund })
    await group.check('large', 'cancelOrder', { orderId, buyerId, lines: [], reason: reason() })
  },
})

export const tillStory = story({
  name: 'a store with all that it can report',
  commands: ['openStore', 'takeReports', 'endOrder', 'closeStoreOrder'],
  async run(group) {
    await putUp(group, LINES)
    await handOut(group, { stores: 1, shelves: LINES, online: 1_000 })
    await group.check('small', 'openStore', newStore())
    await sell(group, ...times(4, () => purchaseOf(LINES)))
    await lengthen(group, orderId)
    await addDetails(group)

    // A void has no lines, so the limit of a request's lines does not hold for it.
    const sales = [LINES, LINES / 4, LINES / 4].map((count, place) =>
      reportOf(place + 1, 'sale', { lines: tillsLines(count) }),
    )
    const idle = times(storeLimits.reports - sales.length, (n) => reportOf(3 + n, 'start'))
    await checkReports(group, [...sales, ...idle])
    const voids = sales.map(({ number, id }) =>
      reportOf(storeLimits.reports + number, 'void', { receipt: { number, id } }),
    )
    await checkReports(group, voids)
    expect(await group.rows('SELECT FROM state.shelves WHERE online + promised <> 1000')).toEqual(
      [],
    )

    const order = { id: orderId, offer: 1 }
    const handed = [reportOf(1_000, 'hand-over', { order, lines: tillsLines(LINES) })]
    await group.check('medium', 'takeReports', { storeId: 1, keyHash, reports: handed })
    await group.check('large', 'endOrder', { sellerId, id: 2, state: 'cancelled' })
    await group.checkTime('large', 10_000, "SELECT FROM state.store_orders WHERE state = 'offered'")

    // Only a sale from before there were orders has this state.
    await group.alter("UPDATE state.store_orders SET state = 'refunding' WHERE id = 2")
    await group.check('small', 'closeStoreOrder', { id: 2 })
  },
})

export const splitStory = story({
  name: 'an order that its seller splits again and again',
  commands: [],
  async run(group) {
    await putUp(group, 1)
    await handOut(group, { stores: 1, shelves: 1, online: 1_000 })
    await sell(group, purchaseOf(1, 1_000))
    // Each sale takes a unit of the offer away, and the warehouse gets a part for that unit.
    const rounds = storeLimits.parts + 5
    const sale = (number: number) => reportOf(number, 'sale', { lines: tillsLines(1) })
    const requests = times(rounds, (number) => ({ storeId: 1, keyHash, reports: [sale(number)] }))
    await group.prepare('takeReports', ...requests)

    const sql = `
      SELECT state, count(*)::int AS parts, sum((lines #>> '{0,quantity}')::int)::int AS units
      FROM state.store_orders GROUP BY state ORDER BY state`
    expect(await group.rows(sql)).toEqual([
      { state: 'warehouse', parts: storeLimits.parts, units: 1_000 },
    ])
  },
})

export const scatterStory = story({
  name: 'a split that passes the limit of parts',
  commands: [],
  async run(group) {
    await putUp(group, 1)
    await handOut(group, { stores: 10, shelves: 1, online: 1 })
    // The warehouse is empty.
    await group.alter('UPDATE state.items SET quantity = 10, put_up = 10')
    const splits = [`splits of order ${orderId}`, storeLimits.parts - 4]
    await group.alter('INSERT INTO state.counters VALUES ($1, $2)', splits)
    await sell(group, purchaseOf(1, 10))

    const sql = `
      SELECT state, setback, sum((lines #>> '{0,quantity}')::int)::int AS units
      FROM state.store_orders GROUP BY state, setback ORDER BY state`
    expect(await group.rows(sql)).toEqual([
      { state: 'offered', setback: null, units: 3 },
      { state: 'waiting', setback: 'scattered', units: 7 },
    ])

    await group.alter(`
      UPDATE state.stores SET answer_within_s = 600;
      UPDATE state.store_orders SET state = 'accepted', due_at_ms = NULL WHERE state = 'offered'`)
    const moves = times(7, (n) => ({
      sellerId,
      storeId: 3 + n,
      itemId: idOf(1),
      online: n < 7 ? 0 : 7,
    }))
    await group.prepare('setStock', ...moves)
    for (let seconds = 0; seconds < 65; seconds += 5) {
      await group.alter('UPDATE state.stores SET heard_at_ms = $1', [group.nowMs])
      await group.tick(5_000)
    }
    expect(await group.rows(sql)).toMatchObject([
      { state: 'accepted', units: 3 },
      { state: 'offered', units: 7 },
    ])
  },
})

export const repricingStory = story({
  name: 'prices that change faster than tills are told',
  commands: [],
  async run(group) {
    const items = 50
    await putUp(group, items)
    await handOut(group, { stores, shelves: items, online: 1 })
    for (const round of times(4, (number) => number)) {
      const edits = times(items, (serial) => ({ itemId: idOf(serial), price: usd(round) }))
      await group.prepare('editItems', { sellerId, picturesMaxBytes: 0, edits })
      await group.tick(1_000)
    }
    expect(await group.rows('SELECT FROM state.shelves WHERE position = 1')).toHaveLength(0)
    await group.checkTime('medium', 1_000, "SELECT FROM state.counters WHERE name LIKE '%told%'")
  },
})
