/** A products group that goes back to a backup, and so forgets sales, refunds and a payout. */
import { expect, it } from 'vitest'
import { allOf } from '../../../../common/ledger/entries.ts'
import { productsApplication } from '../../../../db-products/application.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { balances, payouts } from '../../../../db-products/ledger/tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { productsAnswers } from '../answers.ts'
import { applyToProducts, Group, saleTerms, upgrade } from '../group.ts'
import { checkDocuments, numbersIn } from './documents.ts'

const sellerId = 1
const item = { category: 3, serial: 1 }

/** Its backup has one sale, which leaves the seller 700. */
async function openShop() {
  let nowMs = 1_700_000_000_000
  const group = new Group<ProductsCommand>({
    apply: applyToProducts,
    answers: productsAnswers,
    groupTimeMs: () => nowMs,
    service: (parts) => productsService(parts, { currency: 'USD', terms: saleTerms }),
    complain: expect.fail,
  })
  const must = async (command: ProductsCommand): Promise<void> =>
    expect(await group.apply(command)).toMatchObject({ ok: true })

  /** Sells and ships two units at 800, and refunds one. */
  async function trade(purchaseId: string): Promise<void> {
    const lines = [{ item, quantity: 2, ceiling: 800 }]
    await must({ type: 'reserve', purchaseId, buyerId: 1, currency: 'USD', lines })
    await must({ type: 'confirm', purchaseId, makesOrders: true, terms: saleTerms })
    const order = group.tables.all(sellerOrders).find((one) => one.purchase_id === purchaseId)
    const parcel = { lines: [], carrier: '', trackingNumber: '' }
    await must({ type: 'shipOrder', sellerId, orderId: order?.id ?? 0, ...parcel })
    const refund = { refundId: purchaseId, lines: [{ itemId: item, quantity: 1 }], restock: true }
    await must({ type: 'countRefund', purchaseId, ...refund })
  }

  upgrade(group.tables)
  const thing = { name: 'thing', category: 3, keywords: [], quantity: 20, price: 800 }
  await must({ type: 'createItem', sellerId, condition: 'new', ...thing })
  const bank = { holder: 'Ada', number: '12345678', bankCode: '' }
  await must({ type: 'setBankAccount', sellerId, bank })
  await trade('saved')
  const backup = new MemoryTables()
  backup.copyFrom(group.tables)

  async function restore(): Promise<void> {
    nowMs += 60_000
    group.restore(backup)
    await productsApplication('USD').restored?.(group.tables, { gap: 1_000, atMs: nowMs })
  }
  return { group, must, trade, restore }
}

it('no number is issued twice, even if one backup is restored twice [M17, M18]', async () => {
  const { group, trade, restore } = await openShop()
  const saved = numbersIn(group.tables)
  const issued = [...saved]
  for (const round of [1, 2, 3]) {
    for (const n of [1, 2]) await trade(`p-${round}-${n}`)
    expect(checkDocuments(group.tables)).toEqual([])
    issued.push(...numbersIn(group.tables).filter((number) => !saved.includes(number)))
    await restore()
  }
  expect(new Set(issued).size).toBe(2 + 3 * 4)
})

it('a payout of the lost time is not made again [M11, M13]', async () => {
  const { group, must, trade, restore } = await openShop()
  const run = (runId: string) => group.apply({ type: 'advanceRun', runId, groups: 1, minimum: 1 })
  await trade('lost')
  await run('LOSTRUN001')
  await restore()
  expect(await run('NEXTRUN002')).toMatchObject({ code: 'PAYOUTS_LOCKED' })
  const lost = { runId: 'LOSTRUN001', sellerId, amount: 1_400, reference: 'The bank' }
  for (const _ of [1, 2]) await must({ type: 'enterPayout', ...lost })
  await must({ type: 'unlockPayouts' } as ProductsCommand)
  await trade('booked again')
  await trade('new')
  for (const runId of ['LOSTRUN001', 'NEXTRUN002']) await run(runId)

  expect(group.tables.all(payouts).map(({ amount }) => amount)).toEqual([1_400, 700])
  const totals = allOf(group.tables.find(balances, { seller_id: sellerId })?.totals)
  expect(totals).toMatchObject({ available: 0, inTransit: 700, paidOut: 1_400 })
  expect(checkDocuments(group.tables)).toEqual([])
})
