import { expect, it } from 'vitest'
import { NEVER_CAME, neverCame } from '../../api/order-progress.ts'
import type { OrderBody } from '../../api/orders.ts'
import { withoutWords } from './hidden.ts'

const said = 'Ada at 12 Main Street'
const hidden = { purchaseIds: new Set(['p1']), untilMs: 1_000 }

const nothingLater = { returns: [] }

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
    expect(JSON.stringify(withoutWords(order, nothingLater, hidden))).not.toContain(said)
  },
)

it('hides them too if the time of the products group was a step ahead [A19]', () => {
  expect(JSON.stringify(withoutWords(orderWith(6_000), nothingLater, hidden))).not.toContain(said)
})

it('shows what was written after the reset [A19]', () => {
  expect(withoutWords(orderWith(20_000), nothingLater, hidden)).toEqual(orderWith(20_000))
})

it('leaves a claim for units that never came such a claim [A19, J25]', () => {
  const { returns } = withoutWords(orderWith(1_000, `${NEVER_CAME} ${said}`), nothingLater, hidden)
  expect(returns.map(neverCame)).toEqual([true])
  expect(JSON.stringify(returns)).not.toContain(said)
})

it('hides the tracking numbers of earlier parcels, and not of later ones [A19]', () => {
  const parcelAt = (atMs: number, trackingNumber: string) => ({
    carrier: 'USPS',
    trackingNumber,
    former: [{ carrier: 'USPS', trackingNumber }],
    shippedAt: new Date(atMs).toISOString(),
  })
  const parcels = [parcelAt(500, '9400'), parcelAt(20_000, '9500')]
  const order = { ...orderWith(1_000), shipments: parcels } as unknown as OrderBody
  const { shipments } = withoutWords(order, nothingLater, hidden)
  expect(shipments).toMatchObject([{ carrier: 'USPS', trackingNumber: null }, parcels[1] ?? {}])
  expect(JSON.stringify(shipments)).not.toContain('9400')
})

it('shows later answers to an earlier return, and where to send it [A19]', () => {
  const [earlier] = orderWith(1_000).returns
  const returns = [{ ...earlier, instructions: 'To 3 Mill Lane', verdict: 'Refunded' }]
  const cancellation = { state: 'done', by: 'seller', reason: 'Sold out' }
  const order = { ...orderWith(1_000), returns, cancellation } as unknown as OrderBody
  const laterWords = { texts: ['Refunded', 'Sold out'] }
  const shown = withoutWords(order, { laterWords, returns: [{ acceptedAtMs: 20_000 }] }, hidden)
  expect(shown).toMatchObject({
    cancellation,
    returns: [{ instructions: 'To 3 Mill Lane', verdict: 'Refunded' }],
  })
  expect(JSON.stringify(shown)).not.toContain(said)
})
