import { expect, it, vi } from 'vitest'
import { noteDispute } from './disputes.ts'
import { isLookDue } from './watch.ts'

const startMs = Date.UTC(2026, 0, 1)
const minutes = Array.from({ length: 30 * 24 * 60 }, (_, minute) => startMs + minute * 60_000)

it.each([1, 4, 7])('%i idle buyer servers together look for disputes every 15 minutes', (count) => {
  const turns = Array.from({ length: count }, (_, index) => ({ index, count }))
  const looks = minutes.flatMap((atMs) => turns.filter((turn) => isLookDue(atMs - 1, turn, 0)))
  expect(looks).toHaveLength(minutes.length / 15)
})

it('a server looks every minute for half an hour after a payment', () => {
  const looks = minutes
    .slice(0, 45)
    .filter((atMs) => isLookDue(atMs, { index: 3, count: 4 }, startMs))
  expect(looks).toEqual(minutes.slice(0, 30))
})

it('a late win names what 0.4.0 has charged to the seller of that order', async () => {
  const charge = "The buyer's bank has taken the payment back."
  const refund = (orderId: number, kind: string, reason: string, amount: number) => ({
    decision: { orderId, kind },
    reason,
    total: { amount },
  })
  const refunds = [
    refund(1, 'amount', charge, 2_200),
    refund(1, 'amount', 'For the scratch.', 300),
    refund(1, 'cancellation', charge, 2_000),
    refund(2, 'amount', charge, 900),
  ]
  const disputes = [{ id: 'dp_1', state: 'settled', amount: 4_500, setOff: 4_500 }]
  const postage = { amount: 500, currency: 'USD' }
  const order = { id: 1, lines: [], postage, bounced: 0, disputes }
  const groups = {
    customers: { getPurchase: async () => ({ purchase: { state: 'COMPLETED', refunds } }) },
    products: {
      listBuyerOrders: async () => ({ orders: [order] }),
      noteDispute: vi.fn(async () => ({})),
    },
  }
  const won = { id: 'dp_1', purchaseId: 'p1', state: 'won', amount: { amount: 4_500 } }
  await noteDispute(won as never, groups as never, { atUnixMs: Infinity } as never)
  expect(groups.products.noteDispute).toHaveBeenCalledExactlyOnceWith(
    expect.objectContaining({ orderId: 1, state: 'won', charged: 2_200 }),
    expect.anything(),
  )
})
