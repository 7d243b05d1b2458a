/**
 * Gives a seller many orders. Two are bought, and one of these is shipped. The others are copies
 * that SQL makes in the only products replica, because so many purchases would take an hour.
 */
import { join } from 'node:path'
import { createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, lamp, signUp } from '../../../operations/demo/people.ts'
import { clientConfig, newClient } from '../../../platform/postgres/connections.ts'
import { findPostmasterIn } from '../../../platform/postgres/embedded/postmaster.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { Target } from '../marketplace/cluster.ts'

export const address = {
  name: 'Ada Lovelace',
  line1: '12 Main Street',
  city: 'Boulder',
  country: 'US',
}

/** Each copy is newer than all orders before it, and has a purchase of its own. */
const copySql = `
  INSERT INTO state.seller_orders
  SELECT copy.* FROM state.seller_orders AS model, generate_series(1, $2) AS n,
    (SELECT max(id) AS id, max(placed_at_ms) AS at_ms FROM state.seller_orders) AS last,
    jsonb_populate_record(model, jsonb_build_object(
      'id', last.id + $3 + n, 'placed_at_ms', last.at_ms + n, 'purchase_id', md5((last.id + n)::text)
    )) AS copy
  WHERE model.id = $1`

/** Leaves room for the ids of the orders that are bought later. */
const ID_GAP = 100

/** The `open` ones are the oldest, where a scan from the newest one finds them last. */
export async function sellerWithOrders(
  target: Target,
  { orders, open }: { readonly orders: number; readonly open: number },
  signal: AbortSignal,
): Promise<SellerClient> {
  const options = { ca: target.ca, signal: () => signal }
  const seller = createSellerClient({ ...options, servers: target.sellers })
  const buyer = createBuyerClient({ ...options, servers: target.buyers })
  await Promise.all([seller, buyer].map((client) => signUp(client, `with-${open}-open`)))
  const price = { amount: 1_999, currency: target.currency }
  const { item } = await seller.createItem({ ...lamp, price })
  const place = async (): Promise<number> => {
    await buyer.addToCart(item.id, 1)
    const { id: purchaseId } = await buyer.buy(await buyer.setDelivery({ address }), goodCard)
    return (await seller.listOrders({ purchaseId })).items[0]?.id ?? 0
  }
  const copies: [model: number, count: number][] = [[await place(), open - 1]]
  if (orders > open) copies.push([(await seller.shipOrder(await place())).id, orders - open - 1])

  await inDatabaseOf(target, 'products-0', async (client) => {
    for (const [model, count] of copies) await client.query(copySql, [model, count, ID_GAP])
  })
  return seller
}

/** `work` gets a connection to the PostgreSQL of a replica. */
export async function inDatabaseOf<T>(
  { cluster }: Target,
  replica: string,
  work: (client: ReturnType<typeof newClient>) => Promise<T>,
): Promise<T> {
  const postmaster = await findPostmasterIn(join(cluster.directory.path, replica))
  if (postmaster === undefined) throw new Error('This needs the embedded PostgreSQL.')
  const client = newClient(
    clientConfig({ kind: 'socket', socketDir: postmaster.socketDir }, 'fill'),
  )
  await client.connect()
  try {
    return await work(client)
  } finally {
    await client.end()
  }
}
