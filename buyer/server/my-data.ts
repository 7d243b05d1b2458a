/** The download of all that the marketplace keeps about a buyer. */
import { z } from 'zod'
import type { Order__Output } from '../../db-products/api.ts'
import { fromOne, itemId, money, time } from '../../roles/api/bodies.ts'
import { type OrderBody, order } from '../../roles/api/orders.ts'
import { listPart, type Parts, pagedEntries } from '../../roles/server/accounts/download.ts'
import type { Reader } from '../../roles/server/accounts/file-sender.ts'
import { HIDDEN_WORDS, readHidden } from '../../roles/server/accounts/hidden.ts'
import { readVisibleOrderBodies } from '../../roles/server/order-bodies.ts'
import { moneyOf, timeOf } from '../../roles/server/wire.ts'
import { purchase } from '../api/bodies.ts'
import { rememberedAddress } from '../api/delivery-bodies.ts'
import { purchaseOf } from '../../purchases/groups/records.ts'
import { rememberedBodies } from './addresses.ts'
import type { BuyerOptions } from './options.ts'
import { purchaseBody } from './purchases.ts'

const cartLine = z.object({ itemId, quantity: fromOne, price: money })
const vote = z.object({ itemId, vote: z.enum(['up', 'down']) })
const report = z.object({ itemId, reason: z.string(), reportedAt: time })

const purchaseWithAddress = z.object({
  ...purchase.shape,
  clientAddress: z
    .string()
    .nullable()
    .meta({ description: 'Where it came from; of IPv6, the network.', examples: ['203.0.113.7'] }),
})

export function dataParts(options: BuyerOptions): Parts {
  return { ...partsInCustomers(options), ...partsInProducts(options) }
}

function partsInCustomers({ groups: { customers } }: BuyerOptions): Parts {
  return {
    addresses: listPart(rememberedAddress, async function* ({ account, withDeadline }) {
      const { addresses } = await customers.listAddresses({ buyerId: account.id }, withDeadline())
      yield rememberedBodies(addresses)
    }),
    savedCart: listPart(cartLine, async function* ({ account, withDeadline }) {
      const { lines } = await customers.getSavedCart({ buyerId: account.id }, withDeadline())
      yield lines.map(({ itemId, quantity, price }) => ({
        itemId,
        quantity,
        price: moneyOf(price),
      }))
    }),
    purchases: listPart(purchaseWithAddress, ({ account, withDeadline }) =>
      pagedEntries(
        (page) => customers.listPurchases({ ...page, buyerId: account.id }, withDeadline()),
        async ({ purchases }) => {
          const ids = purchases.map(({ id }) => id)
          const hidden = await readHidden(customers, account, ids, withDeadline().deadline)
          return purchases.map((one) => ({
            ...purchaseBody(purchaseOf(one), hidden),
            clientAddress: (!hidden.purchaseIds.has(one.id) && one.facts?.address) || null,
          }))
        },
      ),
    ),
    reports: listPart(report, ({ account, withDeadline }) =>
      pagedEntries(
        (page) => customers.listOwnItemReports({ ...page, buyerId: account.id }, withDeadline()),
        ({ reports }) =>
          reports.map(({ itemId, reason, reportedAtMs }) => {
            const isHidden = reportedAtMs <= account.hiddenUntilMs
            return {
              itemId,
              reason: isHidden ? HIDDEN_WORDS : reason,
              reportedAt: timeOf(reportedAtMs),
            }
          }),
      ),
    ),
  }
}

function partsInProducts(options: BuyerOptions): Parts {
  const { products } = options.groups
  return {
    orders: listPart(order, (reader) =>
      pagedEntries(
        (page) =>
          products.listBuyerOrders({ ...page, buyerId: reader.account.id }, reader.withDeadline()),
        ({ orders }) => orderBodies(orders, reader, options),
      ),
    ),
    votes: listPart(vote, ({ account, withDeadline }) =>
      pagedEntries(
        (page) => products.listVotes({ ...page, buyerId: account.id }, withDeadline()),
        ({ votes }) => votes.map(({ itemId, up }) => ({ itemId, vote: up ? 'up' : 'down' })),
      ),
    ),
  }
}

/** As GET /v1/orders shows them to the buyer. */
async function orderBodies(
  orders: readonly Order__Output[],
  { account, withDeadline }: Reader,
  { groups, sellerName }: BuyerOptions,
): Promise<OrderBody[]> {
  const { deadline } = withDeadline()
  const ids = orders.map(({ purchaseId }) => purchaseId)
  const hidden = await readHidden(groups.customers, account, ids, deadline)
  const bodies = await readVisibleOrderBodies(groups.customers, orders, hidden, deadline)
  return await Promise.all(
    bodies.map(async (body) => ({
      ...body,
      sellerName: await sellerName(body, deadline),
      lines: body.lines.map(({ sku: _, ...line }) => line),
    })),
  )
}
