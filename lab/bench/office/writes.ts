/** What the indexes of the office's search cost a login and a purchase. */
import { createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, lamp, password, signUp } from '../../../operations/demo/people.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { Scope } from '../benchmark.ts'
import { portsApart } from '../marketplace/turns.ts'
import { newSmallestCluster, type Probe, timeInTurns } from '../marketplace/two-sizes.ts'
import { address, inDatabaseOf } from '../orders/fill.ts'

const dropsSql = `
  SELECT format('DROP INDEX state.%I', indexname) AS drop FROM pg_indexes WHERE schemaname = 'state'
    AND indexname ~ '_by_name_|^notes_by_email|^former_emails_by_address|_pickup_code|_tracking'`

async function openSide(hasIndexes: boolean, basePort: number, scope: Scope) {
  const cluster = newSmallestCluster(scope)
  const target = await cluster.start(basePort)
  for (const replica of hasIndexes ? [] : ['customers-0', 'products-0']) {
    await inDatabaseOf(target, replica, async (client) => {
      for (const { drop } of (await client.query(dropsSql)).rows) await client.query(drop)
    })
  }
  const options = { ca: target.ca, signal: () => scope.signal }
  const seller = createSellerClient({ ...options, servers: target.sellers })
  const buyer = createBuyerClient({ ...options, servers: target.buyers })
  await Promise.all([seller, buyer].map((client) => signUp(client, 'first')))
  const price = { ...lamp.price, currency: target.currency }
  const { item } = await seller.createItem({ ...lamp, price, quantity: 100_000 })
  const { pickup } = await seller.setShipping({ zones: [], pickup: [{ address: 'Quay' }] })
  const other = createSellerClient({ ...options, servers: target.sellers })
  await signUp(other, 'second')
  const { item: sent } = await other.createItem({ ...lamp, price, quantity: 100_000 })
  await cluster.pause()
  return { cluster, buyer, itemIds: [item.id, sent.id], pickup: pickup.map((one) => one.storeId) }
}

type Side = Awaited<ReturnType<typeof openSide>>

function timed(title: string, work: (side: Side) => Promise<unknown>): Probe<Side> {
  return {
    title,
    async time(side) {
      const startedAtMs = performance.now()
      await work(side)
      return performance.now() - startedAtMs
    },
  }
}

const name = 'Anna Maria Müller'

const probes = [
  timed('a login', ({ buyer }) => buyer.login({ username: 'first', password })),
  timed('a checkout with a parcel and a pickup', async ({ buyer, itemIds, pickup }) => {
    for (const id of itemIds) await buyer.addToCart(id, 1)
    const cart = await buyer.setDelivery({ address: { ...address, name }, pickup })
    await buyer.buy(cart, goodCard, { collector: name, email: 'anna@mail.example' })
  }),
]

/** The rows of a table: with the indexes, without them, and the ratio. */
export async function compareWrites(
  flags: Readonly<Record<'calls' | 'repeat' | 'basePort', number>>,
  scope: Scope,
): Promise<string[][]> {
  const indexed = await openSide(true, flags.basePort, scope)
  const plain = await openSide(false, flags.basePort + portsApart, scope)
  return await timeInTurns([indexed, plain], probes, flags)
}
