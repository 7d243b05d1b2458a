/** Voids, returns and codes, between real tills and a products group. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { AppError } from '../../../../common/errors.ts'
import { keptOf, type TillRequest, takesBack } from '../../../../common/stores.ts'
import { parse } from '../../../../db-products/calls.fixture.ts'
import { productsCalls } from '../../../../db-products/calls.ts'
import { showReceipt } from '../../../../db-products/stores/messages.ts'
import { reports, shelves, stores } from '../../../../db-products/stores/tables.ts'
import { publicMessage } from '../../../../platform/http/problem.ts'
import { Link } from '../../../../seller/till/link.ts'
import { Till } from '../../../../seller/till/till.ts'
import { countReason, statusOf } from '../../../../seller/till/view.ts'
import { idOf, Street } from './street.ts'
import { MemoryDisk } from './tills.ts'

let street: Street
let lamp: Awaited<ReturnType<Street['putUp']>>
let till: Till
beforeEach(async () => {
  street = new Street()
  lamp = await street.putUp('Lamp')
  await street.pass(1)
  till = await street.openStore(lamp, { own: 4, online: 2 })
})

const lamps = (quantity: number) => [{ itemId: idOf(lamp), quantity }]
const sell = (units: number): number => till.sell(lamps(units), { anyway: true }).number
const shown = (one = till) => one.books.floor.shelves.get(idOf(lamp))
const receipts = () =>
  street.tables.all(reports).flatMap((row) => (row.kind === 'sale' ? showReceipt(row, 'USD') : []))
const copyOf = (one: Till): Till =>
  new Till(new MemoryDisk([one.books.summary()].map((entry) => structuredClone(entry))))

/** Own, online, sold and corrected. The till must have shown the first two while it was offline. */
async function booked(): Promise<number[]> {
  const offline = [shown()?.own, shown()?.online]
  await street.hear(till)
  street.summary()
  const [shelf] = street.tables.all(shelves)
  expect([shelf?.own, shelf?.online]).toEqual(offline)
  return shelf ? [shelf.own, shelf.online, shelf.sold, shelf.corrected] : []
}

function edit(change: object): Promise<unknown> {
  const editor = { sellerId: 1, nameMax: 200, picturesMaxBytes: 0, ifVersion: 0 }
  return street.must(
    parse(productsCalls.editItem, { ...editor, edit: { itemId: idOf(lamp), ...change } }),
  )
}

describe('a void [T17]', () => {
  it('puts 22 units back where they were, and forgets those that never existed', async () => {
    till.takeBack(sell(22))
    expect(await booked()).toEqual([4, 2, 0, 0])
    expect(receipts().map((one) => [one.isVoid, keptOf(one)])).toEqual([[true, 0]])
    expect(statusOf(till.books, 0).itemsToCount).toBe(0)
  })

  it('leaves the stock as it was counted since', async () => {
    const receipt = sell(3)
    till.count(lamps(6))
    till.takeBack(receipt)
    expect(await booked()).toEqual([4, 2, 0, 0])
  })

  it('asks for a count if a later sale may have sold its units', async () => {
    const receipt = sell(6)
    sell(1)
    till.takeBack(receipt)
    await street.hear(till)
    expect(statusOf(till.books, 0).itemsToCount).toBe(1)
    expect(countReason(till.books)).toContain(`The void of receipt ${receipt} may have`)
    till.count(lamps(5))
    await street.hear(till)
    expect(till.books.facts.voidsInDoubt).toEqual({})
  })

  it('counts once after a restore of the marketplace, with or without its sale', async () => {
    const early = street.backUp()
    const receipt = sell(5)
    await street.hear(till)
    const late = street.backUp()
    till.takeBack(receipt)
    await street.hear(till)
    for (const [at, backup] of [late, early].entries()) {
      await street.restore(backup, 1_000 * (at + 1))
      expect(await booked()).toEqual([4, 2, 0, 0])
      expect(() => till.takeBack(receipt)).toThrow('is void already')
    }
  })
})

describe('a return [T17]', () => {
  it('has the price of its receipt, refills online units first, and stops at what was sold', async () => {
    const receipt = sell(7)
    await edit({ price: { amount: 900, currency: 'USD' } })
    await street.hear(till)
    expect(till.takeBack(receipt, lamps(1)).total.amount).toBe(200)
    expect(await booked()).toEqual([0, 1, 6, 1])
    till.takeBack(receipt, lamps(2))
    expect(await booked()).toEqual([1, 2, 4, 1])
    expect(() => copyOf(till).takeBack(receipt, lamps(5))).toThrow('has 4 left to return')
    expect(receipts().map(keptOf)).toEqual([800])
    expect(till.takeBack(receipt).total.amount).toBe(800)
    expect(await booked()).toEqual([5, 2, 0, 1])
  })

  it('that a till with an older disk repeats counts once, or is refused once it knows', async () => {
    const receipt = sell(2)
    await street.hear(till)
    const [offline, online] = [copyOf(till), copyOf(till)]
    till.takeBack(receipt, lamps(2))
    await street.hear(till)
    await street.hear(online)
    expect(() => online.takeBack(receipt)).toThrow('may be taken back already')
    offline.takeBack(receipt, lamps(1))
    await street.hear(offline)
    expect(street.tables.all(shelves)).toMatchObject([{ own: 4, sold: 0, corrected: 0 }])
    expect(statusOf(offline.books, 0).itemsToCount).toBe(1)
  })
})

it('a till hears of a new SKU or barcode [T16]', async () => {
  for (const change of [{ sku: 'L-1' }, { details: { barcode: '12345670' } }]) {
    await edit(change)
    await street.hear(till)
    expect(shown()).toMatchObject(change.details ?? change)
  }
})

describe('during an upgrade', () => {
  /** A seller server of this version, or with `isOld` one of 0.2.0. */
  async function serve(state: { isOld: boolean }): Promise<void> {
    const server = createServer(async (request, response) => {
      const reply = (status: number, body: object) => {
        const text = JSON.stringify(body, (key, value) =>
          state.isOld && ['sku', 'barcode'].includes(key) ? undefined : value,
        )
        response.writeHead(status, { 'content-type': 'application/json' }).end(text)
      }
      if (request.method === 'GET') return reply(200, {})
      const query = (await json(request)) as TillRequest
      if (state.isOld && query.reports.some(takesBack)) return reply(400, {})
      await street.answer(1, query).then(
        (answer) => reply(200, answer),
        (error: AppError) => reply(503, { code: error.code, detail: publicMessage(error) }),
      )
    }).listen(0, '127.0.0.1')
    onTestFinished(() => void server.close().closeAllConnections())
    await once(server, 'listening')
    const servers = [`http://127.0.0.1:${(server.address() as AddressInfo).port}`]
    till.connect({ storeId: 1, servers, key: '', openedAt: '' })
  }

  async function catchUp(): Promise<boolean> {
    const link = new Link(till)
    return await link.catchUp().finally(() => link.close())
  }

  it.each([true, false])(
    'a return holds up nothing, and counts once afterwards (old server: %s)',
    async (isOld) => {
      const state = { isOld }
      street.version = 11
      await serve(state)
      await catchUp()
      till.takeBack(sell(4), lamps(3))
      sell(2)
      expect(await catchUp()).toBe(true)
      expect(street.tables.all(shelves)).toMatchObject([{ own: 1, online: 2, sold: 6 }])
      expect(statusOf(till.books, 0).text).toBe('online, 1 return to report')
      // Replicas of version 11 would not write these.
      expect(JSON.stringify(street.tables.all(reports))).not.toMatch(/from|returned/)

      ;[street.version, state.isOld] = [12, false]
      await catchUp()
      expect(await booked()).toEqual([1, 2, 3, 0])
      expect(receipts().map(keptOf)).toEqual([200, 400])
      expect(statusOf(till.books, 0)).toMatchObject({ text: 'online', itemsToCount: 0 })
    },
  )

  it('a new code changes no store, and a till without codes fetches them', async () => {
    street.version = 11
    const before = street.tables.all(stores)
    await edit({ sku: 'L-1' })
    expect(street.tables.all(stores)).toEqual(before)
    const state = { isOld: true }
    till = new Till(new MemoryDisk())
    await serve(state)
    await catchUp()
    expect(shown()?.sku).toBeUndefined()
    state.isOld = false
    await catchUp()
    expect(shown()?.sku).toBe('L-1')
  })
})
