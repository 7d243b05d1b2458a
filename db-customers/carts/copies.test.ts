/** Several sessions of one buyer, and their copies of the saved cart. */
import { describe, expect, it } from 'vitest'
import type { ItemId } from '../../common/ids.ts'
import type { PurchaseRow } from '../purchases/tables.ts'
import { createSession, openPurchase, usd, World } from '../world.fixture.ts'
import type { CartOutcome } from './outcomes.ts'

/** The session `a` has saved two units of 3-1, and `b` has begun with a copy. */
async function twoSessions({ isOld = false } = {}) {
  const world = new World()
  const { id } = await world.account('ada')
  const logIn = (token: string, hasBase = true) =>
    world.must(createSession(token, id, hasBase ? { hasBase } : {}))
  const change = (type: 'saveCart' | 'mergeCart', tokenHash: string) =>
    world.must<CartOutcome>({ type, tokenHash })
  await logIn('a', !isOld)
  await world.put('a', '3-1', 2)
  await change('saveCart', 'a')
  await logIn('b', !isOld)
  const opening = (token: string, purchaseId: string, inAdditionTo: string[] = []) =>
    openPurchase(token, purchaseId, { inAdditionTo })
  return {
    world,
    logIn,
    change,
    open: (...given: Parameters<typeof opening>) => world.must<PurchaseRow>(opening(...given)),
    tryToOpen: (...given: Parameters<typeof opening>) => world.apply(opening(...given)),
    remove: (tokenHash: string, item: string, quantity = 0) =>
      world.must({ type: 'removeFromCart', tokenHash, itemId: item as ItemId, quantity }),
    merged: async (token: string) =>
      (await change('mergeCart', token)).lines.map((line) => `${line.quantity} × ${line.itemId}`),
  }
}

const refusal = (purchaseId: string, { completed = false } = {}) => ({
  ok: false,
  code: 'PURCHASE_IN_PROGRESS',
  details: { purchaseId, itemIds: ['3-1'], completed },
})

describe.each([false, true])('a copy of a saved cart (sessions of version 10: %s)', (isOld) => {
  it('is refused while another is bought, and afterwards, whichever was first [P19]', async () => {
    for (const [first, second] of [
      ['a', 'b'],
      ['b', 'a'],
    ] as const) {
      const { world, open, tryToOpen } = await twoSessions({ isOld })
      const purchase = await open(first, 'p1')
      expect(await tryToOpen(second, 'p2')).toMatchObject(refusal('p1'))
      await world.drive(purchase)
      expect(await tryToOpen(second, 'p2')).toMatchObject(refusal('p1', { completed: true }))
    }
  })

  it('is empty after a merge once the other has been bought', async () => {
    const { world, open, merged } = await twoSessions({ isOld })
    await world.drive(await open('a', 'p1'))
    expect(await merged('b')).toEqual([])
  })

  it('is refused in a new session, also if the one that is buying has ended', async () => {
    const { world, logIn, open, tryToOpen } = await twoSessions({ isOld })
    await open('a', 'p1')
    await world.must({ type: 'endSession', role: 'buyer', tokenHash: 'a' })
    await logIn('c')
    expect(await tryToOpen('c', 'p2')).toMatchObject(refusal('p1'))
  })

  it('can be bought once the other purchase has failed', async () => {
    const { world, open, tryToOpen } = await twoSessions({ isOld })
    await open('a', 'p1')
    await world.step('p1', 'failed')
    expect((await world.put('b', '3-2')).otherPurchases).toBeUndefined()
    await open('b', 'p2')
    expect(await tryToOpen('a', 'p3')).toMatchObject(refusal('p2'))
  })
})

describe('a line that another session buys', () => {
  it('is bought again by a buyer who names each of its purchases', async () => {
    const { logIn, open, tryToOpen } = await twoSessions()
    await open('a', 'p1')
    await open('b', 'p2', ['p1'])
    await logIn('c')
    expect(await tryToOpen('c', 'p3', ['p1'])).toMatchObject(refusal('p2'))
    await open('c', 'p3', ['p1', 'p2'])
  })

  it('stays marked however many second attempts fail', async () => {
    const { world, logIn, open, tryToOpen } = await twoSessions()
    await logIn('c')
    await open('a', 'p1')
    for (let n = 0; n < 7; n += 1) {
      await open('b', `q${n}`, ['p1'])
      await world.step(`q${n}`, 'failed')
    }
    expect(await tryToOpen('c', 'p2')).toMatchObject(refusal('p1'))
  })

  it('keeps its mark when it is saved, and loses it when it is taken out', async () => {
    const { world, logIn, change, open, tryToOpen, remove } = await twoSessions()
    await world.drive(await open('a', 'p1'))
    const { otherPurchases } = await change('saveCart', 'b')
    expect(otherPurchases).toEqual([{ purchaseId: 'p1', completed: true, itemIds: ['3-1'] }])
    await logIn('c')
    expect(await tryToOpen('c', 'p2')).toMatchObject(refusal('p1', { completed: true }))
    await remove('c', '3-1')
    await world.put('c', '3-1')
    await open('c', 'p2')
  })

  it('leaves its other units in the saved cart, which a later session can buy', async () => {
    const { world, logIn, open, remove } = await twoSessions()
    await remove('a', '3-1', 1)
    await world.drive(await open('a', 'p1'))
    await logIn('c')
    expect((await open('c', 'p2')).lines).toMatchObject([{ quantity: 1 }])
  })

  it('does not stop a session that has added the same item by itself', async () => {
    const { world, open, remove } = await twoSessions()
    for (const token of ['a', 'b']) await world.put(token, '3-2')
    await remove('b', '3-1')
    await open('a', 'p1')
    await open('b', 'p2')
  })

  it('is marked at the next login if version 10 has opened its purchase', async () => {
    const { world, logIn, tryToOpen, merged } = await twoSessions({ isOld: true })
    await world.open('a', 'p1')
    await logIn('c')
    await merged('c')
    expect(await tryToOpen('c', 'p2')).toMatchObject(refusal('p1'))
  })
})

describe('merging [C15]', () => {
  it('keeps what each session has added, and undoes no removal', async () => {
    const { world, remove, merged } = await twoSessions()
    await world.put('a', '3-2')
    await remove('a', '3-1')
    await merged('a')
    await world.put('b', '3-2', 2)
    await world.put('b', '3-3')
    for (const token of ['b', 'a', 'b']) expect(await merged(token)).toEqual(['3 × 3-2', '1 × 3-3'])
  })

  it('drops the units that were bought, but not those that were added meanwhile', async () => {
    const { world, open, merged } = await twoSessions()
    const purchase = await open('a', 'p1')
    await world.put('b', '3-1')
    expect(await merged('b')).toEqual(['3 × 3-1'])
    await world.drive(purchase)
    for (const token of ['a', 'b']) expect(await merged(token)).toEqual(['1 × 3-1'])
    await open('b', 'p2')
  })

  it('passes on a price that one session has accepted', async () => {
    const { world, change } = await twoSessions()
    const prices = [{ itemId: '3-1' as ItemId, price: usd(600) }]
    await world.must({ type: 'acceptCartPrices', tokenHash: 'a', prices })
    for (const token of ['a', 'b']) {
      expect((await change('mergeCart', token)).lines).toMatchObject(prices)
    }
  })

  it('is refused if the result would have too many lines [C12]', async () => {
    const { world, merged } = await twoSessions()
    for (let n = 2; n <= 101; n += 1) await world.put(n % 2 ? 'a' : 'b', `3-${n}`)
    await merged('a')
    expect(await world.codeOf({ type: 'mergeCart', tokenHash: 'b' })).toBe('QUANTITY_LIMIT')
  })

  it('doubles nothing in sessions of version 10', async () => {
    const { world, merged } = await twoSessions({ isOld: true })
    await world.put('a', '3-2')
    await world.put('b', '3-3')
    await merged('a')
    expect(await merged('b')).toEqual(['2 × 3-1', '1 × 3-2', '1 × 3-3'])
  })
})
