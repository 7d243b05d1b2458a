/** Planted bugs about paying at pickup: see ../bugs.ts. */
import { succeed } from '../../../../common/errors.ts'
import { addAmounts } from '../../../../common/ledger/entries.ts'
import { book } from '../../../../db-products/ledger/book.ts'
import { openBooks } from '../../../../db-products/ledger/orders.ts'
import { orderBooks } from '../../../../db-products/ledger/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { countUnpaid } from '../../../../db-products/orders/at-pickup.ts'
import { reservations } from '../../../../db-products/reservations/tables.ts'
import type { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { type PlantedBug, replacing } from '../bugs.ts'
import { saleTerms } from '../group.ts'
import { around } from '../money/bugs.ts'

const pickupsIn = (tables: MemoryTables) =>
  tables
    .all(sellerOrders)
    .flatMap(({ at_pickup, seller_id, ...order }) =>
      at_pickup && seller_id !== null ? { ...order, at_pickup, seller_id } : [],
    )

function changing(
  type: 'confirm' | 'shipOrder',
  change: (order: ReturnType<typeof pickupsIn>[number]) => Partial<SellerOrderRow>,
): PlantedBug {
  return around(type, {
    after(tables) {
      for (const order of pickupsIn(tables))
        tables.put(sellerOrders, { ...order, ...change(order) })
    },
  })
}

/** These leave rows that disagree, so `./agora audit` must find them, too. */
export const auditedBugs: Readonly<Record<string, PlantedBug>> = {
  'a pickup is booked as money to pay out': around('shipOrder', {
    async after(tables) {
      for (const { id: order_id, seller_id } of pickupsIn(tables)) {
        const books = tables.find(orderBooks, { order_id })
        const amount = books?.booked.atPickup
        if (books === undefined || amount === undefined) continue
        const change = { atPickup: -amount, available: amount }
        tables.put(orderBooks, { ...books, booked: addAmounts(books.booked, change) })
        await book({ seller_id, kind: 'release', order_id, change }, tables)
      }
    },
  }),
  'its order counts as paid by card': {
    products: replacing('reserve', (apply, { delivery, ...body }, ...rest) =>
      apply({ ...body, delivery: delivery && { ...delivery, atPickup: undefined } }, ...rest),
    ),
  },
  'there is a receipt before the hand-over': around('confirm', {
    async after(tables, { purchaseId }) {
      for (const order of pickupsIn(tables)) {
        if (order.purchase_id === purchaseId) await openBooks(order, saleTerms, tables)
      }
    },
  }),
  'units that were cancelled before count as paid': changing('shipOrder', ({ at_pickup }) => ({
    at_pickup: { ...at_pickup, unpaid: [] },
  })),
}

/** With these, the rows agree with each other. Only somebody who knows the story can tell. */
export const consistentBugs: Readonly<Record<string, PlantedBug>> = {
  'a pickup costs no commission': changing('confirm', ({ at_pickup }) => ({
    at_pickup: { ...at_pickup, commissionPpm: 0 },
  })),
  "the operator's refund counts as handed back": {
    products: replacing('refundOrder', async (apply, body, tables, nowMs) => {
      const order = await tables.get(sellerOrders, { id: body.orderId })
      return await apply({ ...body, sellerId: order?.seller_id ?? undefined }, tables, nowMs)
    }),
  },
  'a seller pays more than the debt': {
    products: replacing('recordSellerPayment', async (_, { sellerId, amount }, tables) => {
      const change = { available: amount, paidIn: amount }
      await book({ seller_id: sellerId, kind: 'payment', change }, tables)
      return succeed({})
    }),
  },
  'a release frees its units twice': around('release', {
    async before(tables, { purchaseId: purchase_id }) {
      const held = tables.find(reservations, { purchase_id })
      if (held?.delivery?.isPaidAtPickup) await countUnpaid(held, 'freed', tables)
    },
  }),
  'an item has no limit': {
    products: replacing('reserve', (apply, body, ...rest) => {
      const { delivery } = body
      if (!delivery?.atPickup) return apply(body, ...rest)
      const atPickup = { ...delivery.atPickup, unitsPerItem: 1_000 }
      return apply({ ...body, delivery: { ...delivery, atPickup } }, ...rest)
    }),
  },
}
