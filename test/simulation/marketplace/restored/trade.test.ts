/** Settling while the buyer servers go on, so that the books that it has read are out of date. */
import { expect, it } from 'vitest'
import type { PurchaseBooks } from '../../../../operations/audit/checks/books.ts'
import { checkPurchase } from '../../../../operations/audit/checks/purchase.ts'
import type { Difference } from '../../../../operations/audit/difference.ts'
import { newWrite, withDeadline } from '../../../../operations/cluster/office/calls.ts'
import { booksToSettle, lookAt } from '../../../../operations/settle/discrepancies.ts'
import { settlePurchase } from '../../../../operations/settle/purchase.ts'
import { id, type Parts } from './parts.ts'
import { stocked, tell } from './stories.ts'

const showing = (books: PurchaseBooks) => ({
  look: async () => [{ key: books.id, counts: {}, differences: checkPurchase(books), books }],
})

const isHeld = ({ groups }: PurchaseBooks): boolean => groups[0]?.reservation?.state === 'held'

async function settle(books: PurchaseBooks, { steps }: Parts): Promise<string[]> {
  const done: string[] = []
  for await (const step of settlePurchase(books, steps)) done.push(step)
  return done
}

it('settles a purchase only for a difference that the audit has found, and that is still there', async () => {
  const parts = await tell({ groups: [1] })
  parts.goBack(0, ({ purchase }) => purchase?.state === 'reserved')
  const unsound = parts.goBack(3, ({ payment }) => payment === null)
  const sound = parts.goBack(1, isHeld)
  const found = checkPurchase(unsound)
  const late: Difference = { kind: 'partner-statement', subject: id, facts: {}, sentence: '' }

  expect(await booksToSettle(id, found, showing(unsound))).toBe(unsound)
  expect(await booksToSettle(id, found, showing(sound))).toBeUndefined()
  expect(await booksToSettle(id, [late], showing(sound))).toBeUndefined()
  expect(await booksToSettle(id, [late], showing(unsound))).toBeUndefined()
})

it('does not take an item for a lost purchase', async () => {
  const parts = await tell({ groups: [1] })
  for (const moments of parts.moments) moments[0]?.()
  expect(await lookAt('7-2', showing({ ...parts.books(), id: '7-2' }))).toBeUndefined()
})

it('leaves no charge and no hold that a server makes while the purchase is given up', async () => {
  const parts = await tell({ groups: [1] })
  parts.goBack(0, ({ purchase }) => purchase?.state === 'reserved')
  parts.moments[1]?.[stocked]?.()
  const read = parts.goBack(3, ({ payment }) => payment === null)
  parts.goBack(1, isHeld)
  parts.goBack(3, ({ payment }) => payment?.status === 'APPROVED')

  await settle(read, parts)
  expect(parts.books().purchase?.state).toBe('failed')
  expect(checkPurchase(parts.books())).toEqual([])
})

it('does not count a refund that has failed meanwhile', async () => {
  const parts = await tell({ groups: [1] })
  const { customers } = parts.steps
  const refund = { refundId: 'r1', purchaseId: id, restock: true }
  await customers.openRefund({ ...refund, context: newWrite() }, withDeadline())
  const read = parts.books()
  await customers.advanceRefund(
    { context: newWrite(), refundId: 'r1', to: 'failed' },
    withDeadline(),
  )

  expect(await settle(read, parts)).toEqual([])
  expect(checkPurchase(parts.books())).toEqual([])
})
