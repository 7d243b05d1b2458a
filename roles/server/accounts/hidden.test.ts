import { expect, it } from 'vitest'
import { NEVER_CAME, neverCame } from '../../api/order-progress.ts'
import type { OrderBody } from '../../api/orders.ts'
import { withoutWords } from './hidden.ts'

const said = 'Ada at 12 Main Street'
const hidden = { purchaseIds: new Set(['p1']), untilMs: 1_000 }

/** It has only the fields with words, all of them written at this time. */
function orderWith(atMs: number, reason = said): OrderBody {
  const at = new Date(atMs).toISOString()
  const answers = { answer: said, instructions: said, appeal: said, verdict: said }
  return {
    shipments: [],
    cancellation: null,
    returns: [{ reason, ...answers, requestedAt: at }],
    remarks: [{ by: 'seller', text: said, at }],
    repayments: [{ outcome: 'recorded', reference: said, at }],
  } as unknown as OrderBody
}

it.each(['buyer', 'seller'] as const)(
  'hides all earlier words, also why the %s has cancelled [A19]',
  (by) => {
    const order = {
      ...orderWith(1_000),
      cancellation: { state: 'done', by, reason: said },
    } as const
    expect(JSON.stringify(withoutWords(order, hidden))).not.toContain(said)
  },
)

it('hides them too if the time of the products group was a step ahead [A19]', () => {
  expect(JSON.stringify(withoutWords(orderWith(6_000), hidden))).not.toContain(said)
})

it('shows what was written after the reset [A19]', () => {
  expect(withoutWords(orderWith(20_000), hidden)).toEqual(orderWith(20_000))
})

it('leaves a claim for units that never came such a claim [A19, J25]', () => {
  const { returns } = withoutWords(orderWith(1_000, `${NEVER_CAME} ${said}`), hidden)
  expect(returns.map(neverCame)).toEqual([true])
  expect(JSON.stringify(returns)).not.toContain(said)
})

it('hides the tracking numbers, also of parcels that leave after the reset [A19]', () => {
  const tracking = { carrier: 'USPS', trackingNumber: '9400' }
  const parcel = { ...tracking, former: [tracking], shippedAt: new Date(2_000).toISOString() }
  const order = { ...orderWith(1_000), shipments: [parcel] } as unknown as OrderBody
  const { shipments } = withoutWords(order, hidden)
  expect(shipments).toMatchObject([{ carrier: 'USPS', trackingNumber: null }])
  expect(JSON.stringify(shipments)).not.toContain('9400')
})
