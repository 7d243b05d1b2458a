/**
 * The test speaks for nord, with its key: it sends what nord would not, and answers in its place.
 */
import { once } from 'node:events'
import { createServer, type Server } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { monthOf } from '../../../common/trades.ts'
import { basePath } from '../../../integrations/consortium/messages.ts'
import {
  type Answer,
  type Identity,
  identityOf,
  type Request,
  signAnswer,
  signRequest,
} from '../../../integrations/consortium/signatures.ts'
import { eventually, until } from '../../../platform/until.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { audit } from '../../../operations/audit/audit.ts'
import { readLedger } from '../payment-ledger.ts'
import { withUsualLimit } from '../patience.ts'
import { buyCart, newBuyer } from '../people.ts'
import { type Three, whileDown } from './three.ts'

const stranger = identityOf('nord', 'the secret of a stranger')

export function honestyTests(three: () => Three): void {
  const asNord = () => identityOf('nord', three().nord.directory.readSecret() ?? '')
  const signed = (
    path: string,
    body: object,
    { as = asNord(), to = 'sud', nowMs = Date.now() } = {},
  ) =>
    signRequest(
      as,
      { method: 'PUT', target: basePath + path, body: JSON.stringify(body) },
      { to, nowMs },
    )
  async function send({ method, target, headers, body }: Request) {
    const init = { method, headers: { ...headers, 'content-type': 'application/json' }, body }
    const response = await fetch(`${three().sud.report.buyers[0]}${target}`, init)
    return { status: response.status, ...((await response.json()) as object) }
  }
  const holdOf = (itemId: string, quantity = 1) => ({
    month: monthOf(Date.now()),
    currency: 'USD',
    currencyDecimals: 2,
    followsOrders: true,
    lines: [{ itemId, quantity, ceiling: 9_999 }],
  })

  it('a request that is forged, changed, old or meant for another has no effect [U6, U7]', async () => {
    const { sud } = three()
    const item = await sud.offer()
    const good = await signed('/holds/p1', holdOf(item.id))
    const more = await signed('/holds/p1', holdOf(item.id, 2))
    const bad = [
      { ...good, headers: {} },
      { ...good, body: more.body },
      { ...more, headers: { ...more.headers, signature: good.headers.signature ?? '' } },
      { ...good, target: `${basePath}/holds/p2` },
      await signed('/holds/p1', holdOf(item.id), { as: stranger }),
      await signed('/holds/p1', holdOf(item.id), { to: 'est' }),
      await signed('/holds/p1', holdOf(item.id), { nowMs: Date.now() - 86_400_000 }),
    ]
    for (const request of bad) expect(await send(request)).toMatchObject({ status: 401 })
    expect(await sud.unitsOf(item)).toBe(5)
  })

  it('messages that are repeated or out of order have no effect beyond the first [U6]', async () => {
    const { sud, nord, est } = three()
    const item = await sud.offer()
    const outcome = (id: string, how: string) =>
      signed(`/holds/${id}/outcome`, { outcome: how, itemIds: [item.id] })
    const passedOn = await sud.find(await est.offer())
    // Otherwise sud would ask nord, and release what nord knows nothing of.
    await whileDown(nord, async () => {
      await send(await outcome('late', 'released'))
      expect(await send(await signed('/holds/late', holdOf(item.id)))).toMatchObject({
        refused: { code: 'RELEASED' },
      })
      expect(await send(await signed('/holds/far', holdOf(passedOn.id)))).toMatchObject({
        refused: { code: 'ITEM_NOT_FOUND' },
      })
      const hold = await signed('/holds/twice', holdOf(item.id, 2))
      const first = await send(hold)
      await send(await outcome('twice', 'sold'))
      expect(await send(hold)).toEqual(first)
      expect(await send(await outcome('twice', 'released'))).toMatchObject({
        delivers: [{ quantity: 2 }],
      })
    })
    expect(await sud.unitsOf(item)).toBe(3)
  })

  it("a partner's purchase without a delivery has no shipping cost and no address [U17]", async () => {
    const { items } = await three().sud.sellers[0].listOrders({ purchaseId: 'nord/twice' })
    expect(items).toMatchObject([{ boughtAt: 'nord', delivery: 'none', postage: { amount: 0 } }])
  })

  it('a purchase that one list lacks is named, and the evidence shows who has signed it [U11]', async () => {
    const { sud } = three()
    const months = await sud.statements('nord')
    const { month = '' } = months.find(({ differences }) => differences.length > 0) ?? {}
    expect(months.flatMap(({ differences }) => differences)).toMatchObject([
      { purchaseId: 'twice', side: 'selling', theirs: 'nothing' },
    ])
    await eventually(async () => {
      expect((await sud.partners('statement', 'nord', '--month', month)).status).toBe(5)
    })
    // The audit skips a list that comes late.
    await eventually(async () => {
      const audited = await audit(existingCluster(sud.directory.path), { patienceMs: 0 })
      expect(audited.differences).toMatchObject([{ kind: 'partner-statement', part: 'nord' }])
    })
    const evidence = await sud.json('evidence', 'nord', 'twice')
    expect(evidence).toMatchObject({
      states: ['sold'],
      messages: [{ isSigned: true }, { isSigned: true }],
    })
  })

  it('a lie about the price is kept, and neither it nor a forged answer costs anything [U7, U8]', async () => {
    const { sud, nord } = three()
    const now = () => ({ nowMs: Date.now() })
    const lies: Lie[] = [
      (to, heldAt) => signAnswer(asNord(), heldAt(lamp.price.amount + 1), { to, ...now() }),
      (to, heldAt) => signAnswer(stranger, heldAt(1), { to, ...now() }),
      async (_, heldAt) =>
        signAnswer(asNord(), heldAt(1), { to: await signed('/holds/other', {}), ...now() }),
    ]
    const victims = await Promise.all(
      lies.map(async (lie) => {
        const [item, buyer] = [await nord.offer(), await newBuyer(sud.report)]
        await buyer.addToCart((await sud.find(item)).id, 1)
        return { lie, itemId: item.id, buyer }
      }),
    )
    const impostor = impostorOf(asNord(), victims)
    const areUnreachable = async (wanted: boolean) => {
      const carts = await Promise.all(victims.map(({ buyer }) => buyer.cart()))
      return carts.every(({ problems }) => problems.length > 0 === wanted)
    }
    const refusals = await whileDown(nord, async () => {
      await withUsualLimit('partnerSilence', () => until(() => areUnreachable(true)))
      const port = Number(new URL(nord.report.buyers[0] ?? '').port)
      await once(impostor.listen(port, '127.0.0.1'), 'listening')
      try {
        await until(() => areUnreachable(false))
        const buy = (some: typeof victims) =>
          Promise.all(some.map(({ buyer }) => buyCart(buyer).catch((error) => error)))
        const overpriced = await buy(victims.slice(0, 1))
        // A forged answer counts as none, so these purchases end when the hold gives up.
        return [...overpriced, ...(await withUsualLimit('hold', () => buy(victims.slice(1))))]
      } finally {
        impostor.close().closeAllConnections()
      }
    })
    expect(refusals).toMatchObject(lies.map(() => ({ code: 'PARTNER_UNAVAILABLE' })))
    const ids: string[] = refusals.map(({ body }) => body.purchaseId)
    const ledger = await readLedger(sud.report)
    expect(ledger.filter(({ reference }) => ids.includes(reference))).toEqual([])
    const keptOf = async (id: string) => {
      const all = await sud.json<{ messages: { answer: Answer }[] }>('evidence', 'nord', id)
      return all.messages.map(({ answer }) => answer.body).filter((said) => said.includes('held'))
    }
    const tooDear = held(victims[0]?.itemId ?? '', lamp.price.amount + 1)
    expect(await Promise.all(ids.map(keptOf))).toEqual([[tooDear.body], [], []])
  })
}

const held = (itemId: string, price: number) => ({
  status: 200,
  body: JSON.stringify({ held: [{ itemId, quantity: 1, price }], currencyDecimals: 2 }),
})

type Lie = (to: Request, heldAt: (price: number) => ReturnType<typeof held>) => Promise<Answer>

/** Answers each hold with the lie for its item, and all other requests honestly. */
function impostorOf(identity: Identity, lies: readonly { itemId: string; lie: Lie }[]): Server {
  return createServer(async (incoming, response) => {
    const { method = '', url: target = '', headers } = incoming
    const to = {
      method,
      target,
      headers: headers as Request['headers'],
      body: await text(incoming),
    }
    const cursor = new URL(target, 'http://nord').searchParams.get('cursor')
    const page = {
      currency: 'USD',
      currencyDecimals: 2,
      startsOver: false,
      changes: [],
      cursor,
      phase: 'CAUGHT_UP',
    }
    const honest = { status: 200, body: JSON.stringify(method === 'GET' ? page : { delivers: [] }) }
    const isHold = /holds\/[^/]+$/.test(target)
    const about = isHold && lies.find(({ itemId }) => to.body.includes(`"${itemId}"`))
    const answer = await (about
      ? about.lie(to, (price) => held(about.itemId, price))
      : signAnswer(identity, honest, { to, nowMs: Date.now() }))
    response.writeHead(200, answer.headers).end(answer.body)
  })
}
