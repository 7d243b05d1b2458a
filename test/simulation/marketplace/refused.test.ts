/** The operator has refused a step of a purchase, because it halted a group. */
import { expect, it } from 'vitest'
import { drive } from '../../../purchases/drive.ts'
import type { Ports } from '../../../purchases/ports.ts'
import { purchaseIn } from '../../../purchases/groups/records.ts'
import { AppError } from '../../../common/errors.ts'
import { items } from '../../../db-products/items/tables.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { TOKEN } from '../../../roles/testing/serve.ts'
import { card, openMarket } from './market.ts'

const refused = () => Promise.reject(new AppError('REQUEST_REFUSED'))

it.each<[string, (ports: Ports) => Partial<Ports>]>([
  [
    'the reservation',
    ({ reservations }) => ({ reservations: { ...reservations, reserve: refused } }),
  ],
  [
    'the record of the reservation',
    ({ records }) => ({
      records: {
        ...records,
        advance: (purchase, step, deadline) =>
          step.to === 'reserved' ? refused() : records.advance(purchase, step, deadline),
      },
    }),
  ],
])('without %s, the purchase is given up and holds nothing', async (_, change) => {
  const { ports, groups, products, toldOperator } = await openMarket({ stock: 5 })
  const deadline = { atUnixMs: Date.now() + 60_000 }
  const context = { requestId: 'open', fingerprint: '', keepForADay: true }
  const opening = { purchaseId: 'p1', cardLast4: '4242', claimedBy: 'buyer-0', claimSeconds: 8 }
  const request = { context, tokenHash: tokenHash(TOKEN), ...opening }
  const purchase = purchaseIn(await groups.customers.openPurchase(request, { deadline }))
  const ended = await drive(purchase, { ports: { ...ports, ...change(ports) }, card, deadline })
  expect(ended).toMatchObject({ state: 'failed', failure: { code: 'PURCHASE_ABANDONED' } })
  expect(products.all(items)).toMatchObject([{ quantity: 5, held: 0 }])
  expect(toldOperator).toHaveLength(1)
})
