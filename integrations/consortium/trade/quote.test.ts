/** A partner's answer about postage, as a cart gets it. */
import { expect, it } from 'vitest'
import { type Home, Link } from '../link.ts'
import { quoteAt } from './quote.ts'
import { identityOf, signAnswer } from '../signatures.ts'

const nord = identityOf('nord', 'the secret of nord')
const parcel = { sellerId: 7, itemIds: ['3-1'], postage: 500 }

/** `said`: a body that it signs, a status, or nothing until the call's deadline. */
async function ask(said: object | number | undefined) {
  let nowMs = 1_000
  const send: Home['send'] = async (_url, request, { deadline }) => {
    if (typeof said === 'number') return { status: said, headers: {}, body: '' }
    if (said === undefined) {
      nowMs = deadline.atUnixMs
      throw new Error('timed out')
    }
    return await signAnswer(
      nord,
      { status: 200, body: JSON.stringify(said) },
      { to: request, nowMs },
    )
  }
  const sleep = async (durationMs: number): Promise<void> => {
    nowMs += durationMs
  }
  const clock = { nowMs: () => nowMs, steadyMs: () => nowMs, sleep }
  const home = { self: identityOf('sud', 'the secret of sud'), clock, send } as Home
  const link = new Link(home, { name: 'nord', urls: ['a'], publicKey: nord.publicKey, unitsMax: 1 })
  const quote = await quoteAt(link, { country: 'US', lines: [{ itemId: '3-1', quantity: 1 }] })
  return { quote, waitedMs: nowMs - 1_000 }
}

it('has its parcels', async () => {
  expect((await ask({ parcels: [parcel] })).quote).toEqual([parcel])
})

it.each([
  ['hangs', undefined],
  ['is overloaded', 503],
  ['lacks the call', 404],
  ['names other items', { parcels: [{ ...parcel, itemIds: ['3-2'] }] }],
  ['names an item twice', { parcels: [parcel, { ...parcel, sellerId: 8 }] }],
  ['names a negative postage', { parcels: [{ ...parcel, postage: -1 }] }],
])('is missing, and soon, if the partner %s', async (_, said) => {
  const { quote, waitedMs } = await ask(said)
  expect(quote).toBeUndefined()
  expect(waitedMs).toBeLessThanOrEqual(1_500)
})
