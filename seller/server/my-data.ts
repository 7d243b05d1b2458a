/** The download of all that the marketplace keeps about a seller. */
import { z } from 'zod'
import type { JsonList__Output } from '../../db-products/api.ts'
import { fromOne, holiday, orNull, rating } from '../../roles/api/bodies.ts'
import { order, shippingTerms } from '../../roles/api/orders.ts'
import { wholeShop } from '../../roles/api/shops.ts'
import {
  listPart,
  type Parts,
  pagedEntries,
  valuePart,
} from '../../roles/server/accounts/download.ts'
import type { Reader } from '../../roles/server/accounts/file-sender.ts'
import { orderBody } from '../../roles/server/order-bodies.ts'
import { shippingBody } from '../../roles/server/shipping-body.ts'
import { readWholeShopBody } from '../../roles/server/shops.ts'
import { ratingBody } from '../../roles/server/wire.ts'
import { catalogueItem, sale } from '../api/bodies.ts'
import * as money from '../api/money-bodies.ts'
import { receipt, stock, store } from '../api/store-bodies.ts'
import { catalogueBody } from './items/catalogue.ts'
import { balanceBody, bankBody, entryBody, legalBody, payoutBody } from './money/messages.ts'
import type { SellerOptions } from './options.ts'
import { saleBody } from './sale-refund.ts'

export function dataParts(options: SellerOptions): Parts {
  return { ...onlineParts(options), ...partsOfStores(options), ...moneyParts(options) }
}

function onlineParts({ groups, config }: SellerOptions): Parts {
  const { customers, products } = groups
  return {
    shop: valuePart(wholeShop, ({ account, withDeadline }) =>
      readWholeShopBody(customers, account, withDeadline().deadline),
    ),
    rating: valuePart(rating, async ({ account, withDeadline }) =>
      ratingBody(await products.getSellerRating({ sellerId: account.id }, withDeadline())),
    ),
    holiday: valuePart(orNull(holiday), async ({ account, withDeadline }) => {
      const seller = await products.getSellerRating({ sellerId: account.id }, withDeadline())
      return seller.holiday ?? null
    }),
    shipping: valuePart(shippingTerms, async ({ account, withDeadline }) =>
      shippingBody(
        await products.getShipping({ sellerId: account.id }, withDeadline()),
        config.currency,
      ),
    ),
    items: listPart(catalogueItem, ({ account: { id: sellerId }, address, withDeadline }) => {
      const context = { address, accountId: sellerId }
      return pagedEntries(
        ({ cursor }) => products.listCatalogue({ context, sellerId, cursor }, withDeadline()),
        ({ items }) => items.map(catalogueBody),
      )
    }),
    sales: listPart(sale, ({ account, withDeadline }) =>
      pagedEntries(
        (page) => products.listSales({ ...page, sellerId: account.id }, withDeadline()),
        ({ sales }) => sales.map(saleBody),
      ),
    ),
    // The addresses belong to the buyers. In a file, they could not erase them any more.
    orders: listPart(order, ({ account, withDeadline }) =>
      pagedEntries(
        (page) => products.searchSellerOrders({ ...page, sellerId: account.id }, withDeadline()),
        ({ orders }) => orders.map((one) => orderBody(one, undefined)),
      ),
    ),
  }
}

const entriesOf = ({ json }: JsonList__Output): object[] => json.map((entry) => JSON.parse(entry))

function partsOfStores({ groups: { products } }: SellerOptions): Parts {
  const receiptOfStore = z.object({ storeId: fromOne, ...receipt.shape })
  return {
    stores: listPart(store, async function* ({ account, withDeadline }) {
      yield entriesOf(await products.listStores({ sellerId: account.id }, withDeadline()))
    }),
    stock: listPart(stock, ({ account, withDeadline }) =>
      pagedEntries(
        (page) => products.listStock({ ...page, sellerId: account.id }, withDeadline()),
        entriesOf,
      ),
    ),
    receipts: listPart(
      receiptOfStore,
      async function* ({ account: { id: sellerId }, withDeadline }) {
        for (const json of (await products.listStores({ sellerId }, withDeadline())).json) {
          const storeId: number = JSON.parse(json).id
          yield* pagedEntries(
            (page) => products.listReceipts({ ...page, sellerId, storeId }, withDeadline()),
            (page) => entriesOf(page).map((one) => ({ storeId, ...one })),
          )
        }
      },
    ),
  }
}

function moneyParts({ groups: { products }, config }: SellerOptions): Parts {
  const { currency } = config
  const balanceOf = ({ account, withDeadline }: Reader) =>
    products.getBalance({ sellerId: account.id }, withDeadline())
  return {
    bankAccount: valuePart(orNull(money.bankAccount), async (reader) =>
      bankBody((await balanceOf(reader)).bank),
    ),
    legalDetails: valuePart(orNull(money.legalDetails), async (reader) =>
      legalBody((await balanceOf(reader)).legal),
    ),
    balance: valuePart(money.balance, async (reader) =>
      balanceBody(await balanceOf(reader), currency),
    ),
    ledger: listPart(money.ledgerEntry, ({ account: { id: sellerId }, withDeadline }) =>
      pagedEntries(
        (page) => products.listEntries({ ...page, sellerId, newestFirst: true }, withDeadline()),
        ({ entries }) => entries.map((one) => entryBody(one, currency)),
      ),
    ),
    // With the whole account of each, because an earlier one is kept only there.
    payouts: listPart(
      z.object({ ...money.sellerPayout.shape, bankAccount: orNull(money.bankAccount) }),
      ({ account, withDeadline }) =>
        pagedEntries(
          (page) => products.listSellerPayouts({ ...page, sellerId: account.id }, withDeadline()),
          ({ payouts }) =>
            payouts.map((one) => ({
              ...payoutBody(one, currency),
              bankAccount: bankBody(one.bank),
            })),
        ),
    ),
  }
}
