/** The largest messages about a purchase fit the limits of their receivers. */
import { expect, it } from 'vitest'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../../../common/money.ts'
import { orderLimits } from '../../../../common/orders/orders.ts'
import * as messages from '../../../../integrations/consortium/messages.ts'
import { updateOf } from '../../../../db-products/consortium/orders/messages.ts'
import type { OrderView } from '../../../../db-products/orders/messages.ts'
import type { OwnerSync } from '../../../../db-products/orders/tables.ts'

const times = <T>(count: number, make: (n: number) => T): T[] =>
  Array.from({ length: count }, (_, n) => make(n))
const bytesOf = (message: object): number => Buffer.byteLength(JSON.stringify(message))
const longest = (length: number): string => '📦'.repeat(length)

const quantity = QUANTITY_MAX
const units = times(100, (n) => ({ serial: 8_000_000_000 + n, quantity }))

it('a hold of 100 lines from 100 sellers fits', () => {
  // Together they cost the most that is allowed.
  const ceiling = AMOUNT_MAX / 100 / quantity
  const hold = messages.holdRequest.parse({
    month: '2026-12',
    currency: 'USD',
    currencyDecimals: 2,
    followsOrders: true,
    lines: units.map(({ serial }) => {
      return { itemId: `9-${serial}`, quantity, ceiling, wordsHash: 'x'.repeat(12) }
    }),
    delivery: { country: 'US', postage: times(100, (n) => ({ sellerId: 1e9 + n, ceiling: 1e7 })) },
  })
  expect(bytesOf(hold)).toBeLessThan(messages.MESSAGE_MAX_BYTES)
})

it.each([10, 100])('the news of an order fit, with %i lines in each shipment', (count) => {
  const lines = units.slice(0, count)
  const reason = longest(orderLimits.reason)
  const order = {
    seller_id: 1,
    lines: units.map((one) => ({
      ...one,
      category: 9,
      shipped: quantity,
      cancelled: 0,
      returned: 0,
    })),
    parts: times(50, () => ({ state: 'accepted', store_name: longest(100), lines })),
    shipments: times(300, () => ({
      lines,
      atMs: 2e12,
      store: { id: 1, name: longest(100) },
      carrier: longest(orderLimits.carrier),
      trackingNumber: longest(orderLimits.trackingNumber),
    })),
    cancel_request: { lines: units, reason },
    returns: times(orderLimits.returns, () => ({ state: 'declined', answer: reason })),
  }
  const update = updateOf(order as unknown as OrderView, { revision: 9, heard: 0 } as OwnerSync, 0)
  expect(messages.orderUpdate.parse(update).shipments.length).toBeGreaterThan(0)
  expect(bytesOf(update)).toBeLessThan(messages.ORDER_MAX_BYTES)
})
