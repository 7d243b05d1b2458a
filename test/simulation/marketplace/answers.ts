/** What the SQL of the groups finds, for tables that are in memory. */
import { isOpen, isRefundOpen } from '../../../common/purchase-states.ts'
import { openOrderStates } from '../../../common/stores.ts'
import { eraseNotesSql, notes } from '../../../db-customers/addresses/notes.ts'
import { addressesOfBuyerSql } from '../../../db-customers/addresses/rows.ts'
import { addresses } from '../../../db-customers/addresses/tables.ts'
import { openPurchasesSql } from '../../../db-customers/carts/copies.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import { refunds } from '../../../db-customers/refunds/tables.ts'
import { sessionsOfAccountSql } from '../../../db-customers/sessions/rows.ts'
import { sessions } from '../../../db-customers/sessions/tables.ts'
import { staleOffersSql } from '../../../db-products/consortium/catalogue.ts'
import { heldTradesSql } from '../../../db-products/consortium/selling.ts'
import { offers, type TradeRow, trades } from '../../../db-products/trades/tables.ts'
import { items } from '../../../db-products/items/tables.ts'
import { balancesAfterSql } from '../../../db-products/ledger/payouts.ts'
import { earliestReleasesSql, RELEASED_AT_ONCE } from '../../../db-products/ledger/releases.ts'
import { balances, creditNotes, releases } from '../../../db-products/ledger/tables.ts'
import { versionsSql } from '../../../db-products/numbers.ts'
import { itemsToMarkSql, MARKED_AT_ONCE } from '../../../db-products/items/marking.ts'
import { ordersOfPurchaseSql } from '../../../db-products/orders/access.ts'
import { REMINDED_AT_ONCE, waitingOrdersSql } from '../../../db-products/fulfilment/reminders.ts'
import { type SellerOrderRow, sellerOrders } from '../../../db-products/orders/tables.ts'
import { reservations } from '../../../db-products/reservations/tables.ts'
import { salesOfPurchaseSql } from '../../../db-products/sales/restock.ts'
import { sales } from '../../../db-products/sales/tables.ts'
import { plainPlacesSql } from '../../../db-products/shipping/places.ts'
import { ordersSql } from '../../../db-products/stores/orders.ts'
import { restoredOrdersSql, restoredSql } from '../../../db-products/fulfilment/restored.ts'
import {
  isOpen as isPartOpen,
  NO_TILL,
  shelves,
  type StoreOrderRow,
  storeOrders,
  stores,
} from '../../../db-products/stores/tables.ts'
import { mails } from '../../../replication/mail/rows.ts'
import type { MemoryTables } from '../../../replication/state-machine/memory-tables.fixture.ts'
import type { Answers } from './group.ts'

export const customersAnswers: Answers = {
  stalled: (tables, [before, now, limit]) =>
    tables
      .all(purchases)
      .filter(({ state }) => isOpen(state) && state !== 'queued')
      .filter((row) => row.stepped_at_ms < Number(before) || row.claimed_by === '')
      .filter((row) => row.claim_expires_at_ms <= Number(now))
      .sort((a, b) => a.stepped_at_ms - b.stepped_at_ms || a.serial - b.serial)
      .slice(0, Number(limit)),
  unpaid: (tables, [now]) =>
    tables
      .all(purchases)
      .filter(({ state, claimed_by }) => state === 'unpaid' && claimed_by === '')
      .map(({ id, checkout, stepped_at_ms }) => {
        return { purchaseId: id, checkoutId: checkout?.id, waitedMs: Number(now) - stepped_at_ms }
      }),
  [sessionsOfAccountSql]: (tables, [role, id]) =>
    tables.all(sessions).filter((one) => one.role === role && one.account_id === id),
  [openPurchasesSql]: (tables, [id]) =>
    tables.all(purchases).filter(({ buyer_id, state }) => buyer_id === id && isOpen(state)),
  [addressesOfBuyerSql]: (tables, [id]) =>
    tables
      .all(addresses)
      .filter(({ buyer_id }) => buyer_id === id)
      .sort((a, b) => b.place - a.place),
  [eraseNotesSql](tables, [id]) {
    for (const note of tables.all(notes)) if (note.kept_with === id) tables.remove(notes, note)
    return []
  },
  'parts of a refund': (tables, [id]) =>
    tables.all(refunds).filter((one) => one.id.startsWith(`${id}-`)),
  'open refunds': (tables) => tables.all(refunds).filter(({ state }) => isRefundOpen(state)),
  refunds: (tables, [ids]) =>
    tables.all(refunds).filter(({ purchase_id }) => (ids as string[]).includes(purchase_id)),
  opened: (tables, [ids]) =>
    tables.all(purchases).filter(({ id }) => (ids as string[]).includes(id)),
  ended: (tables, [ids]) =>
    tables
      .all(purchases)
      .filter(({ id, state }) => !isOpen(state) && (ids as string[]).includes(id)),
}

const ordersIn = (tables: MemoryTables, isMeant: (order: StoreOrderRow) => boolean) =>
  tables
    .all(storeOrders)
    .filter(isMeant)
    .sort((a, b) => a.id - b.id)

const wholeOrders = (tables: MemoryTables, isMeant: (order: SellerOrderRow) => boolean) =>
  tables
    .all(sellerOrders)
    .filter(isMeant)
    .sort((a, b) => a.id - b.id)

const tradesWith = (tables: MemoryTables, [partner, side = '', id = '']: readonly unknown[]) => {
  const keyOf = (trade: TradeRow): string => `${trade.side} ${trade.purchase_id}`
  return tables
    .all(trades)
    .filter((trade) => trade.partner === partner && keyOf(trade) > `${side} ${id}`)
    .sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1))
}

export const productsAnswers: Answers = {
  'due trades': (tables, values) => tradesWith(tables, values).filter(({ is_due }) => is_due),
  'trades of a month': (tables, values) =>
    tradesWith(tables, values).filter(({ state }) => state === 'held' || state === 'sold'),
  [heldTradesSql]: (tables, values) =>
    tradesWith(tables, values).filter(({ side, state }) => side === 'selling' && state === 'held'),
  [staleOffersSql]: (tables, [partner, load]) =>
    tables
      .all(offers)
      .filter((one) => one.partner === partner && (one.load ?? Infinity) < Number(load)),
  [itemsToMarkSql]: (tables, [id, after]) =>
    tables
      .all(items)
      .filter(({ seller_id, serial }) => seller_id === id && serial > Number(after))
      .sort((a, b) => a.serial - b.serial)
      .slice(0, MARKED_AT_ONCE),
  [salesOfPurchaseSql]: (tables, [id]) => tables.all(sales).filter((one) => one.purchase_id === id),
  [ordersSql.due]: (tables, [now]) =>
    ordersIn(tables, ({ due_at_ms }) => due_at_ms !== null && due_at_ms <= Number(now)),
  [ordersSql.waiting]: (tables) =>
    ordersIn(tables, ({ state, due_at_ms }) => state === 'waiting' && due_at_ms !== null),
  [ordersSql.ofPurchase]: (tables, [id]) =>
    ordersIn(
      tables,
      (one) => one.purchase_id === id && openOrderStates.some((state) => state === one.state),
    ).reverse(),
  [ordersOfPurchaseSql]: (tables, [id]) => wholeOrders(tables, (one) => one.purchase_id === id),
  [restoredOrdersSql]: (tables) => wholeOrders(tables, ({ state }) => state === 'open'),
  [waitingOrdersSql]: (tables, [atMs, id, beforeMs]) =>
    wholeOrders(
      tables,
      (one) =>
        one.has_open_return || (one.state === 'open' && one.placed_at_ms <= Number(beforeMs)),
    )
      .filter((one) => (one.placed_at_ms - Number(atMs) || one.id - Number(id)) > 0)
      .slice(0, REMINDED_AT_ONCE)
      .map((one) => ({ ...one, may_remind: one.origin === null })),
  [earliestReleasesSql]: (tables) =>
    tables
      .all(releases)
      .sort(
        (a, b) => a.due_at_ms - b.due_at_ms || a.order_id - b.order_id || a.shipment - b.shipment,
      )
      .slice(0, RELEASED_AT_ONCE + 1),
  [balancesAfterSql]: (tables, [after, limit]) =>
    tables
      .all(balances)
      .filter(({ seller_id }) => seller_id > Number(after))
      .sort((a, b) => a.seller_id - b.seller_id)
      .slice(0, Number(limit)),
  'credit notes': (tables, [id]) => tables.all(creditNotes).filter((one) => one.order_id === id),
  'DELETE FROM state.mails'(tables) {
    for (const mail of tables.all(mails)) tables.remove(mails, mail)
    return []
  },
  [plainPlacesSql]: (tables, [id]) =>
    tables.all(stores).filter((one) => one.seller_id === id && one.key_hash === NO_TILL),
  [versionsSql]: () => [],
  [restoredSql.stores]: (tables) => tables.all(stores),
  [restoredSql.orders]: (tables) => ordersIn(tables, isPartOpen),
  [restoredSql.holds]: (tables) => {
    const held = tables.all(reservations).filter(({ state }) => state === 'held')
    return [{ latest: Math.max(1, ...held.map((one) => one.changed_at_ms)) }]
  },
  'untold orders': (tables, [partner, afterId]) =>
    wholeOrders(tables, (one) => one.untold_to === partner && one.id > Number(afterId)).map(
      (whole) => ({
        ...whole,
        parts: ordersIn(
          tables,
          (part) => part.order_id === whole.id && /waiting|offered|accepted/.test(part.state),
        ).map((part) => ({
          ...part,
          store_name: tables.all(stores).find(({ id }) => id === part.store_id)?.name ?? null,
        })),
      }),
    ),
  'erasable addresses': (tables) =>
    wholeOrders(
      tables,
      ({ state, sharing }) =>
        state !== 'open' && sharing?.side === 'selling' && sharing.keepsAddress,
    ),
  'orders to refund': (tables) => [
    {
      parts: ordersIn(tables, ({ state }) => state === 'refunding'),
      orders: wholeOrders(tables, ({ is_due }) => is_due),
    },
  ],
  news(tables, [id, since]) {
    const store = tables.all(stores).find((one) => one.id === id)
    const changed = tables
      .all(shelves)
      .filter(({ store_id, position }) => store_id === id && position > Number(since))
      .map((shelf) => {
        const item = tables.all(items).find((one) => one.serial === shelf.serial)
        return { ...item, barcode: item?.details?.barcode, ...shelf }
      })
    return [
      {
        ...store,
        changed,
        rest_at: null,
        wholes: tables.all(sellerOrders),
        open: ordersIn(tables, (one) => !!store?.orders.some((at) => at.id === one.id)),
      },
    ]
  },
}
