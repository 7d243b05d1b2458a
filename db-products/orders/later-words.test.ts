import { expect, it } from 'vitest'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { laterTexts, laterWordsOf } from './later-words.ts'
import { type SellerOrderRow, sellerOrders } from './tables.ts'

/** The order after it is stored with these changes, in a group of this version. */
async function stored(before: object, changes: object, version = 31) {
  const get = async (table: unknown) => (table === sellerOrders ? before : { version })
  const order = { ...before, ...changes } as SellerOrderRow
  return { ...order, later_words: await laterWordsOf(order, { get } as unknown as TableSession) }
}

const old = {
  shipments: [],
  cancel_request: { reason: 'I am Ada' },
  returns: [{ answer: 'Dear Ada' }],
}

it('lists only what is written from 0.6.0 on, wherever it moves [A19]', async () => {
  const appeal = { returns: [{ answer: 'Dear Ada', appeal: 'It is broken' }] }
  expect((await stored(old, appeal, 24)).later_words).toBeNull()
  const appealed = await stored(old, appeal)
  expect(laterTexts(appealed)).toEqual(['It is broken'])
  const granted = { cancel_request: null, cancellation: { reason: 'I am Ada' } }
  const cancelled = await stored(appealed, granted)
  expect(laterTexts(cancelled)).toEqual(['It is broken'])
  const again = await stored(cancelled, { cancellation: { reason: 'Sold out' } })
  expect(laterTexts(again)).toEqual(['Sold out', 'It is broken'])
})

it('lists a corrected tracking number, unless only its carrier is new [A19]', async () => {
  const shipped = { ...old, shipments: [{ trackingNumber: '9400' }] }
  const corrected = async (trackingNumber: string) =>
    laterTexts(
      await stored(shipped, { shipments: [{ trackingNumber, former: shipped.shipments }] }),
    )
  expect([await corrected('9500'), await corrected('9400')]).toEqual([['9500'], []])
})
