/** Refusals that all operations have in common, as the OpenAPI documents describe them. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, expect, it } from 'vitest'
import type { Answer, CallOptions } from '../../../rest/caller.ts'
import { send } from '../../../rest/http.ts'
import { until } from '../../../../platform/until.ts'
import { type Call, limits, type Market, type Sided } from './market.ts'

export function everyOperationContract(market: () => Market): void {
  // A call that was meant to be refused may have got through.
  afterAll(async () => void (await market().sell('endHoliday')))

  it('refuses unknown fields, malformed JSON, bodies above 8 KiB, and other media types', async () => {
    const { outcomesOf } = market()
    const invalid = new Set(['400 INVALID_ARGUMENT'])
    const withBody = (body: unknown) => (options: CallOptions) => ({ ...options, body })
    expect(await outcomesOf(withBody({ colour: 'red' }))).toEqual(invalid)
    expect(await outcomesOf(withBody('{"a":'))).toEqual(new Set(['400 MALFORMED_BODY']))
    const padded = (sizeBytes: number) => withBody(`{"a":"${'x'.repeat(sizeBytes - 8)}"}`)
    expect(await outcomesOf(padded(8_192))).toEqual(invalid)
    const limitsKib: Record<string, number> = {
      createItem: 128,
      createItems: 128,
      editItems: 128,
      changePrice: 128,
      addPicture: 384,
      removeItems: 128,
      setPicture: 384,
      removePicture: 384,
      sendReports: 256,
      setShipping: 128,
      showShipping: 128,
      showOwnShop: 128,
      changeShop: 128,
      setShopLogo: 384,
      removeShopLogo: 384,
      shipOrders: 128,
      downloadShipments: 1_024,
      uploadShipments: 1_024,
    }
    // The limit belongs to the path, whatever the method is.
    const ofSellers: Record<string, number> = { listItems: 128, showItem: 128 }
    const limitKib = ({ id, call }: Sided) =>
      limitsKib[id] ?? (call === market().sell ? ofSellers[id] : undefined) ?? 8
    const tooLarge = (options: CallOptions, of: Sided) => padded(limitKib(of) * 1_024 + 1)(options)
    expect(await outcomesOf(tooLarge)).toEqual(new Set(['413 BODY_TOO_LARGE']))
    const headers = { 'Content-Type': 'text/plain' }
    const inText = (options: CallOptions) => ({ ...options, body: '{}', headers })
    expect(await outcomesOf(inText)).toEqual(new Set(['415 UNSUPPORTED_MEDIA_TYPE']))
  })

  it('refuses an unknown query', async () => {
    const asked = (options: CallOptions) => ({ ...options, query: 'colour=red' })
    expect(await market().outcomesOf(asked)).toEqual(new Set(['400 INVALID_ARGUMENT']))
  })

  it('refuses calls without a token, with an invented one, and with one of the other role', async () => {
    const { operations, outcomesOf, sell, present } = market()
    const needing = operations('session')
    expect(needing.length).toBeGreaterThan(20)
    const others = ({ call }: Sided) => (call === sell ? present.buyer : present.seller)
    const open = [
      'searchItems',
      'listBestsellers',
      'listNewArrivals',
      'listBoughtTogether',
      'showItem',
      'showSellerRating',
      'showSellerShipping',
      'showShop',
      'listShops',
    ]
    const isOpen = ({ call, id }: Sided) => call !== sell && open.includes(id)
    const without = (options: CallOptions) => ({ ...options, token: undefined })
    expect(await outcomesOf(without, needing.filter(isOpen))).toEqual(new Set(['200']))
    const closed = needing.filter((one) => !isOpen(one))
    expect(await outcomesOf(without, closed)).toEqual(new Set(['401 UNAUTHENTICATED']))
    for (const tokenFor of [() => 'A'.repeat(43), others]) {
      const vary = (options: CallOptions, of: Sided) => ({ ...options, token: tokenFor(of) })
      expect(await outcomesOf(vary, needing)).toEqual(new Set(['401 UNAUTHENTICATED']))
    }
  })

  it('refuses an address that calls too often, and says when to come back', async () => {
    const { operations, goodOptions } = market()
    for (const { call, id, server } of operations()) {
      const from = '127.0.9.9'
      // Unknown paths count as well.
      const call404 = () => send({ url: `${server}/nothing`, method: 'GET', from })
      let answer: Answer | undefined
      const isRefused = async (): Promise<boolean> => {
        await Promise.all(Array.from({ length: 2 * limits.perSecond + 3 }, call404))
        answer = await call(id, { ...goodOptions(id), from, server: 0 })
        return answer.status === 429
      }
      await until(isRefused, `${id} is refused`)
      if (answer === undefined) throw new Error('it was called')
      expect([id, answer.body.code]).toEqual([id, 'RATE_LIMITED'])
      expect(Number(answer.headers['retry-after'])).toBeGreaterThan(0)
      expect(answer.headers.ratelimit).toMatch(/^"address";r=0;t=\d+$/)
      expect(answer.headers['ratelimit-policy']).toBe(`"address";q=${2 * limits.perSecond};w=2`)
    }
  })

  it('is refused by a server that is full, and served once there is room [L6]', async () => {
    const { sell, buy, operations, outcomesOf } = market()
    for (const call of [sell, buy]) {
      const among = operations().filter((one) => one.call === call)
      const release = occupy(market(), among[0]?.server ?? '')
      try {
        const isFull = async () => (await codeFor(call, undefined)) === 'OVERLOADED'
        const areRefused = async () => {
          await until(isFull, 'the server is full')
          const outcomes = await outcomesOf((options) => ({ ...options, server: 0 }), among)
          // For a moment there is room, when the server has given up the requests of the others.
          return [...outcomes].join() === '503 OVERLOADED'
        }
        await until(areRefused, 'every operation is refused')
      } finally {
        await release()
      }
      const hasRoom = async () => (await codeFor(call, invented)) === 'UNAUTHENTICATED'
      await until(hasRoom, 'the server has room again')
    }
  })

  it('is served while others send their requests slowly [L6]', async () => {
    const { sell, buy, operations } = market()
    for (const call of [sell, buy]) {
      const server = operations().find((one) => one.call === call)?.server ?? ''
      const sockets = await sendSlowly(server, 2 * limits.requests)
      expect(await codeFor(call, undefined)).toBe('UNAUTHENTICATED')
      for (const socket of sockets) socket.destroy()
    }
  })
}

const invented = 'A'.repeat(43)

async function codeFor(call: Call, token: string | undefined): Promise<string> {
  return (await call('showMe', { server: 0, token })).body.code
}

/**
 * Pauses the customers group, and asks a server for what this group knows: as often as the server
 * handles requests at once, each time from another address. Returns a function that ends it.
 */
function occupy({ cluster }: Market, server: string): () => Promise<void> {
  const headers = { Authorization: `Bearer ${invented}` }
  let isOver = false
  const keepAsking = async (_: unknown, index: number): Promise<void> => {
    while (!isOver) {
      await send({ url: `${server}/v1/me`, method: 'GET', headers, from: `127.1.0.${index}` })
      await sleep(50)
    }
  }
  cluster.signal('customers-0', 'SIGSTOP')
  const asking = Promise.all(Array.from({ length: limits.requests }, keepAsking))
  return async () => {
    isOver = true
    cluster.signal('customers-0', 'SIGCONT')
    await asking
  }
}

/** Starts requests from different addresses. Resolves when the server waits for their bodies. */
async function sendSlowly(server: string, count: number): Promise<Socket[]> {
  const { hostname: host, port } = new URL(server)
  const head = `POST /v1/sessions HTTP/1.1\r\nHost: ${host}\r\nContent-Type: application/json\r\n`
  const begin = async (_: unknown, index: number): Promise<Socket> => {
    const socket = connect({ host, port: Number(port), localAddress: `127.1.1.${index}` })
    socket.write(`${head}Expect: 100-continue\r\nContent-Length: 2\r\n\r\n`)
    await once(socket, 'data')
    return socket
  }
  return await Promise.all(Array.from({ length: count }, begin))
}
