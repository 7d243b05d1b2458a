import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { allOf, isBalanced } from '../../common/ledger/entries.ts'
import { shareOf, WHOLE_PPM } from '../../common/ledger/rates.ts'
import { worthOf } from './worth.ts'

type Line = Record<'quantity' | 'price' | 'ppm', number>

function worth({ quantity, price, ppm }: Line, counts: object, released: number) {
  const line = {
    serial: 1,
    quantity,
    price,
    shipped: quantity,
    returned: 0,
    refunded: 0,
    ...counts,
  }
  const order = { lines: [line], postage: 0, postage_state: 'paid', shipments: [{ lines: [line] }] }
  const commissions = [shareOf(quantity * price, ppm, WHOLE_PPM)]
  return allOf(worthOf(order as never, { commissions, released }))
}

it('three units at 3.33 with 10 % leave 8.99, and each refund takes its share', () => {
  const after = [0, 1, 2, 3].map((refunded) => {
    const { pending, commission } = worth(
      { quantity: 3, price: 333, ppm: 100_000 },
      { refunded },
      0,
    )
    return [pending, commission]
  })
  expect(after).toEqual([
    [899, 100],
    [599, 67],
    [300, 33],
    [0, 0],
  ])
})

it('no refund gives the seller or the marketplace money, and the last leaves nothing', async () => {
  const lines = fc.record({
    quantity: fc.integer({ min: 1, max: 12 }),
    price: fc.oneof(fc.integer({ min: 1, max: 20 }), fc.integer({ min: 1, max: 80_000_000_000 })),
    ppm: fc.oneof(fc.constantFrom(0, WHOLE_PPM), fc.integer({ min: 0, max: WHOLE_PPM })),
  })
  const holds = fc.property(lines, fc.nat(1), (line, released) => {
    let before = worth(line, {}, released)
    for (let refunded = 1; refunded <= line.quantity; refunded += 1) {
      const now = worth(line, { returned: refunded, refunded }, released)
      expect(isBalanced(now)).toBe(true)
      for (const name of ['pending', 'available', 'commission'] as const) {
        expect(now[name]).toBeLessThanOrEqual(before[name])
      }
      before = now
    }
    expect(before).toEqual(allOf({}))
  })
  await fc.assert(holds, { seed: 47, numRuns: 200 })
})
