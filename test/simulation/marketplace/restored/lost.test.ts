/** What settling leaves to the operator is listed as lost, and is no difference once it has ended. */
import { expect, it } from 'vitest'
import { costOf, type LostState } from '../../../../common/lost-payments.ts'
import type { PurchaseBooks } from '../../../../operations/audit/checks/books.ts'
import { checkPurchase } from '../../../../operations/audit/checks/purchase.ts'
import { termsOfPurchase } from '../../../../operations/audit/equation.ts'
import { lostIn } from '../../../../operations/settle/lost-payments.ts'
import { act, tell } from './stories.ts'

const postage = { seen: 30, paid: 30 }

function withLost(books: PurchaseBooks, state: LostState): PurchaseBooks {
  const rest = { purchaseId: books.id, foundAtMs: 0, state, undone: null, credits: [] }
  return { ...books, lost: lostIn(books, checkPurchase(books)).map((one) => ({ ...one, ...rest })) }
}

it('a sale in two groups that has lost its purchase is listed with both orders [Y23, Y24]', async () => {
  const parts = await tell({ groups: [1, 2], postage })
  parts.moments[0]?.[0]?.()
  const books = parts.books()
  const [lost] = withLost(books, 'open').lost ?? []
  expect(lost && costOf(lost.booked)).toBe(books.payment?.amount)
  expect(checkPurchase(withLost(books, 'keeping'))).not.toEqual([])
  expect(checkPurchase(withLost(books, 'kept'))).toEqual([])
  expect(termsOfPurchase(withLost(books, 'kept'))).toMatchObject({ lostInRestores: 0 })
})

it('a refund stays written off when its id is given to one of another amount [Y24]', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['cancel'] })
  parts.goBack(0, ({ purchase }) => purchase?.state === 'completed')
  parts.goBack(1, ({ groups }) => groups[0]?.reservation?.state === 'confirmed')
  const { lost = [] } = withLost(parts.books(), 'written_off')
  expect(lost).toMatchObject([{ kind: 'refund', refundId: 'order-1-1', amount: 100 }])
  Object.assign(parts.ports, {
    payments: { ...parts.steps.payments, refundPayment: async () => 'OTHER_AMOUNT' },
  })
  await act(parts, 'cancel the rest')
  const kinds = (books: PurchaseBooks) => new Set(checkPurchase(books).map(({ kind }) => kind))
  expect(kinds(parts.books())).toContain('refund-state')
  expect(kinds({ ...parts.books(), lost })).toEqual(new Set(['refund-failed']))
  expect(termsOfPurchase({ ...parts.books(), lost })).toMatchObject({ lostInRestores: -100 })
})
