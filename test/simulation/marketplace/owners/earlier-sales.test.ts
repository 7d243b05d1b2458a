/** Refunds of a sale to a partner's buyer that was made before version 12, and so has no order. */
import { expect, it } from 'vitest'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { trades } from '../../../../db-products/trades/tables.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { productsAnswers } from '../answers.ts'
import { applyToProducts, Group, saleTerms } from '../group.ts'

const trade = { partner: 'sud', purchaseId: 'p1', evidence: '{}' }
const sold = { type: 'settleHold', ...trade, outcome: 'sold' } as const

async function withEarlierSale(): Promise<Group<ProductsCommand>> {
  const group = new Group<ProductsCommand>({
    apply: applyToProducts,
    answers: productsAnswers,
    groupTimeMs: () => 1_000,
    service: (parts) => productsService(parts, { currency: 'USD', terms: saleTerms }),
    complain: expect.fail,
  })
  const thing = { name: 'thing', category: 3, keywords: [], quantity: 5, price: 10 }
  await group.apply({ type: 'createItem', sellerId: 1, condition: 'new', ...thing })
  const lines = [{ itemId: '3-1', quantity: 3, ceiling: 10 }]
  await group.apply({ type: 'holdUnits', ...trade, month: '1970-01', lines, unitsMax: 9 })
  await group.apply(sold)
  expect(group.tables.all(sellerOrders)).toEqual([])
  return group
}

it('its seller refunds it once, and the refund is over when the partner has heard', async () => {
  const group = await withEarlierSale()
  const refund = (refundId: string, sellerId = 1) =>
    group.apply({
      type: 'refundTradedSale',
      refundId,
      sellerId,
      saleId: 1,
      quantity: 2,
      restock: true,
    })
  expect(await refund('t0', 2)).toMatchObject({ code: 'SALE_NOT_FOUND' })
  expect(await refund('t1')).toMatchObject({ value: { amount: 20, isTold: false } })
  expect(await refund('t2')).toMatchObject({ code: 'NOT_REFUNDABLE' })
  await group.apply({ ...sold, toldUnits: 2, makesOrders: true })
  expect(await refund('t1')).toMatchObject({ value: { isTold: true } })
  expect(group.tables.all(sales)).toMatchObject([{ refunded: 2, returned: 2 }])
  expect(group.tables.all(trades)).toMatchObject([{ amount: 10, is_due: false }])
})

it("the partner's refund counts once, and puts nothing on sale that may have left", async () => {
  const group = await withEarlierSale()
  const told = { ...sold, makesOrders: true, refunded: [{ itemId: '3-1', quantity: 99 }] } as const
  for (const _ of [1, 2]) await group.apply({ ...told, refunded: [...told.refunded] })
  expect(group.tables.all(sales)).toMatchObject([{ refunded: 3, returned: 0 }])
  expect(group.tables.all(items)).toMatchObject([{ quantity: 2 }])
  expect(group.tables.all(trades)).toMatchObject([{ amount: 0 }])
})
