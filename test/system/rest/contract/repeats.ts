/** Repeated requests with an idempotency key, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import { type CallOptions, newSession, password } from '../../../rest/caller.ts'
import { lamp, usd } from '../../../../operations/demo/people.ts'
import { png } from '../../../e2e/people.ts'
import { type Call, type Market, newKey } from './market.ts'

export function repeatContract(market: () => Market): void {
  it('at two servers at once has one effect and one answer', async () => {
    const { sell, seller } = market()
    const { token } = await newSession(seller)
    const key = newKey()
    const repeats = [0, 1, 0, 1, 0, 1, 0, 1].map((server) =>
      sell('createItem', { body: lamp, token, key, server }),
    )
    const answers = await Promise.all(repeats)
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([201]))
    expect(new Set(answers.map(({ text }) => text)).size).toBe(1)
    const replayed = answers.filter(({ headers }) => headers['idempotent-replayed'] === 'true')
    expect(replayed).toHaveLength(7)
    expect((await sell('listItems', { token })).body.items).toHaveLength(1)
  })

  it('with another body is refused', async () => {
    const { sell, buy, buyer, itemId } = market()
    const key = newKey()
    const params = { id: itemId }
    const { token } = await newSession(buyer)
    const username = `u${newKey().slice(0, 12)}`
    const pairs: [Call, string, CallOptions, CallOptions][] = [
      [sell, 'createItem', { body: lamp }, { body: { ...lamp, quantity: 6 } }],
      [sell, 'createItems', { body: { items: [lamp] } }, { body: { items: [lamp, lamp] } }],
      [
        sell,
        'changePrice',
        { params, body: { price: usd(1) } },
        { params, body: { price: usd(2) } },
      ],
      [sell, 'changeUnits', { params, body: { change: 1 } }, { params, body: { change: 2 } }],
      [
        sell,
        'setPicture',
        { params, body: { base64: png('red') } },
        { params, body: { base64: png('blue') } },
      ],
      [
        sell,
        'addPicture',
        { params, body: { base64: png('red') } },
        { params, body: { base64: png('blue') } },
      ],
      [
        sell,
        'editItems',
        { body: { edits: [{ id: itemId, barcode: '1' }] } },
        { body: { edits: [{ id: itemId, barcode: '2' }] } },
      ],
      [sell, 'removePicture', { params }, { params, headers: { 'If-Match': '"1"' } }],
      [sell, 'removeItems', { body: { ids: ['1-999998'] } }, { body: { ids: ['1-999999'] } }],
      [buy, 'addToCart', { body: { itemId, quantity: 2 } }, { body: { itemId, quantity: 1 } }],
      [buy, 'removeFromCart', { params, query: 'quantity=1' }, { params }],
      [buy, 'giveFeedback', { params, body: { vote: 'up' } }, { params, body: { vote: 'down' } }],
      [
        buy,
        'createAccount',
        { body: { username, password } },
        { body: { username, password, name: 'B' } },
      ],
      [
        sell,
        'createAccount',
        { body: { username, password } },
        { body: { username, password, name: 'B' } },
      ],
    ]
    for (const [call, id, first, second] of pairs) {
      const shared = call === buy && id !== 'createAccount' ? { key, token } : { key }
      await call(id, { ...first, ...shared })
      const answer = await call(id, { ...second, ...shared })
      expect([id, answer.status, answer.body.code]).toEqual([id, 422, 'IDEMPOTENCY_MISMATCH'])
      // The password is not compared.
      const repeat = await call(id, { ...first, ...shared })
      expect([id, repeat.headers['idempotent-replayed']]).toEqual([id, 'true'])
    }
  })

  it('with another cart is refused', async () => {
    const { sell, buy, buyer, goodOptions } = market()
    const { token } = await newSession(buyer)
    const { id: itemId } = (await sell('createItem', { body: { ...lamp, quantity: 100 } })).body
    const add = (quantity: number) => buy('addToCart', { body: { itemId, quantity }, token })
    const raisePrice = () =>
      sell('changePrice', { params: { id: itemId }, body: { price: usd(lamp.price.amount + 1) } })
    await add(1)
    const changes: [string, () => Promise<unknown>][] = [
      ['acceptPrices', raisePrice],
      ['saveCart', () => add(1)],
      ['mergeCart', () => add(1)],
      ['clearCart', () => add(1)],
      ['buyCart', () => add(2)],
    ]
    for (const [id, change] of changes) {
      const again = { ...goodOptions(id), token, key: newKey() }
      expect([id, (await buy(id, again)).status < 300]).toEqual([id, true])
      expect([id, (await buy(id, again)).headers['idempotent-replayed']]).toEqual([id, 'true'])
      await change()
      const answer = await buy(id, again)
      expect([id, answer.status, answer.body.code]).toEqual([id, 422, 'IDEMPOTENCY_MISMATCH'])
    }
  })
}
