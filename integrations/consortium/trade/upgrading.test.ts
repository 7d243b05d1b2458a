/** While our own products group is being upgraded, nothing waits for the calls that it lacks. */
import { expect, it } from 'vitest'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { eraseAddresses, type Place, unsyncedOrders } from './orders.ts'
import { answerQuote } from './quote.ts'

/** A group's client repeats such a call until its deadline, unless the deadline says otherwise. */
async function lacking(_: unknown, { deadline }: { deadline: Deadline }): Promise<never> {
  if (deadline.waitsForUpgrade !== false) throw new Error('It has waited for the upgrade')
  throw new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } })
}

const group = { quoteDelivery: lacking, listUntoldOrders: lacking, listErasable: lacking }
const home = { clock: { nowMs: () => 0 } }
const place = { home, group, shop: { groups: [group] } } as unknown as Place

it('a partner that asks for postage gets the answer of an older marketplace', async () => {
  const request = { country: 'US', lines: [{ itemId: '3-1', quantity: 1 }] }
  await expect(answerQuote(place.shop, request, { atUnixMs: 6_000 })).rejects.toMatchObject({
    code: 'ROUTE_NOT_FOUND',
  })
})

it('there is no order to tell about, and no address to erase', async () => {
  expect(await unsyncedOrders(place, 'nord').next()).toMatchObject({ done: true })
  await expect(eraseAddresses(place)).resolves.toBeUndefined()
})
