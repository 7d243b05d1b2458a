/** What a till asks the marketplace for, if an old release has written its journal. */
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { expect, it, onTestFinished } from 'vitest'
import type { TillRequest, TillShelf } from '../../common/stores.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { Journal } from './journal.ts'
import { Link } from './link.ts'
import { answerWith, lamp } from './testing.ts'
import { Till } from './till.ts'

const folder = folderForEach()

/** Its server takes all reports, and tells the shelves to a request for all of them. */
async function linkedTill(shelf: TillShelf) {
  const till = new Till(new Journal(folder))
  const requests: TillRequest[] = []
  const server = createServer(async (request, response) => {
    const body = (await json(request)) as TillRequest
    requests.push(body)
    const all = { ...till.books.facts, openedAt: '', isWhole: true, shelves: [lamp] }
    const taken = body.reports.map(({ number }) => number)
    response.setHeader('content-type', 'application/json')
    response.end(JSON.stringify({ taken, news: body.position === 0 ? all : null }))
  })
  const servers = [`http://127.0.0.1:${await listenLocally(server)}`]
  till.connect({ storeId: 3, servers, key: 'k'.repeat(43), openedAt: '' })
  answerWith(till, { shelves: [shelf] })
  const link = new Link(till)
  onTestFinished(() => {
    link.close()
    server.close()
  })
  return { till, link, requests }
}

it('sends a void once more if it was taken as a count', async () => {
  const { till, link, requests } = await linkedTill(lamp)
  const sale = till.sell([{ itemId: lamp.itemId, quantity: 1 }])
  const answer = { taken: [sale.number, till.takeBack(sale.number).number], news: null }
  new Journal(folder).write(() => [{ type: 'answer', answer, isBeforeUpgrade: true }])
  expect([await link.catchUp(), await link.catchUp()]).toEqual([true, true])
  expect(requests.flatMap(({ reports }) => reports)).toMatchObject([
    { kind: 'void', receipt: { id: sale.id } },
  ])
})

it('fetches all shelves once if they have no codes', async () => {
  const { till, link, requests } = await linkedTill({ ...lamp, sku: undefined })
  expect([await link.catchUp(), await link.catchUp()]).toEqual([true, true])
  expect(till.books.floor.shelves.get(lamp.itemId)?.sku).toBe(lamp.sku)
  expect(requests.map(({ position }) => position)).toEqual([1, 0, 1])
})
