/** Purchases while a products group has no majority. */
import { expect, it, vi } from 'vitest'
import { createCheckout } from '../../../purchases/request/checkout.ts'
import { reservations } from '../../../purchases/groups/owners.ts'
import { purchaseIn } from '../../../purchases/groups/records.ts'
import { CLAIM_SECONDS } from '../../../purchases/timing.ts'
import { unlessOutage } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import type { ProductGroup } from '../../../roles/server/groups.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { TOKEN } from '../../../roles/testing/serve.ts'
import { card, openMarket, turnsOf } from './market.ts'

const outage = new AppError('UNAVAILABLE', { definite: false, details: { outage: true } })

it('a paid purchase is answered when the outage is known, frees its turn, and completes later', async () => {
  const { ports: sound, groups, customers } = await openMarket()
  let isOver = false
  const confirm: typeof sound.reservations.confirm = (...given) =>
    isOver ? sound.reservations.confirm(...given) : Promise.reject(outage)
  const ports = { ...sound, reservations: { ...sound.reservations, confirm } }
  const turns = turnsOf(ports, { atOnce: 1 })
  const checkout = createCheckout({
    ports,
    turns,
    report: () => undefined,
    answerWithinMs: 600_000,
  })
  const deadline = unlessOutage({ atUnixMs: Date.now() + 60_000, requestId: 'r' })
  const open = async () => {
    const context = { requestId: 'open', fingerprint: '', keepForADay: true }
    const terms = { purchaseId: 'p1', cardLast4: '4242', claimSeconds: CLAIM_SECONDS }
    const request = { context, tokenHash: tokenHash(TOKEN), claimedBy: 'me', ...terms }
    const reply = await groups.customers.openPurchase(request, { deadline })
    return { purchase: purchaseIn(reply), replayed: false }
  }
  const beforeWaiting = () => Promise.reject(new Error('a turn is free'))
  const request = { open, beforeWaiting, card, claimedBy: 'me', address: '192.0.2.1', deadline }
  expect((await checkout.run(request)).purchase.state).toBe('paid')
  expect(turns.isIdle).toBe(true)
  isOver = true
  await checkout.drain(60_000)
  expect(customers.all(purchases)[0]?.state).toBe('completed')
})

it('asks a products group before a purchase only if it has answered nothing lately', async () => {
  let sinceServedMs = 499
  const getSellerRating = vi.fn(() => Promise.reject(outage))
  const group = { getSellerRating, sinceServedMs: () => sinceServedMs } as unknown as ProductGroup
  const owners = reservations([group])
  expect(await owners.outageOfAll()).toBeUndefined()
  expect(getSellerRating).not.toHaveBeenCalled()
  sinceServedMs = 500
  expect(await owners.outageOfAll()).toMatchObject({ details: { outage: true } })
})

it('of several groups, one with an outage stops only the purchases that need it', async () => {
  const { groups } = await openMarket()
  let isOut = true
  const second = {
    getSellerRating: () => (isOut ? Promise.reject(outage) : Promise.resolve({})),
  } as unknown as ProductGroup
  const owners = reservations([groups.products, second])
  const line = { quantity: 1, ceiling: { amount: 100, currency: 'USD' }, refunded: 0 }
  const needsIt = (itemId: string) =>
    owners.needsSilentGroup({ id: 'p1', lines: [{ ...line, itemId }] })
  expect(await owners.outageOfAll()).toBeUndefined()
  expect([needsIt('4-1'), needsIt('4-2000000001')]).toEqual([false, true])
  expect(await reservations([second, { ...second }]).outageOfAll()).toMatchObject({
    definite: true,
    details: { outage: true },
  })
  isOut = false
  await owners.outageOfAll()
  expect(needsIt('4-2000000001')).toBe(false)
})
