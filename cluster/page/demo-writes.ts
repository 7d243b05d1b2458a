/**
 * Writes for the cluster page to show. They take the way of any other: from a client through a
 * server. They touch only a seller and a buyer of the page's own, and nothing that others can see.
 */
import { createBuyerClient } from '../../buyer/api.ts'
import { assert } from '../../common/assert.ts'
import { createSellerClient } from '../../seller/api.ts'
import type { AccountClient } from '../../roles/api/account-client.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { Cluster } from '../cluster.ts'
import { serversOf } from '../plan.ts'
import type { DatabaseGroup } from './events.ts'

export type DemoWrites = {
  /** Rejects with ApiProblem. */
  write(group: DatabaseGroup): Promise<unknown>
  close(): void
}

/** Long enough for any election. Without a majority, the page should soon say that it has failed. */
const giveUpAfterMs = 8_000

/** `account`: for both the seller and the buyer. */
export function demoWrites(
  { config }: Cluster,
  account: { username: string; password: string },
): DemoWrites {
  const options = { giveUpAfterMs, probeIntervalMs: 1_000 }
  const seller = createSellerClient({ ...options, ...serversOf(config, 'sellers') })
  const buyer = createBuyerClient({ ...options, ...serversOf(config, 'buyers') })
  const price = (amount: number) => ({ amount, currency: config.currency })

  async function logIn(client: AccountClient<unknown>): Promise<void> {
    await client.createAccount(account).catch((error) => {
      if (!(error instanceof ApiProblem && error.code === 'USERNAME_TAKEN')) throw error
    })
    await client.login(account)
  }
  async function logInAndEnsureItem(): Promise<string> {
    await logIn(seller)
    // Without units, no search finds it.
    const item = { name: 'Cluster page', category: 0, keywords: [], quantity: 0, sku: 'demo' }
    const [made] = await seller.createItems([{ ...item, condition: 'new', price: price(1) }])
    assert(made !== undefined && 'id' in made, 'the item of the cluster page is valid')
    return made.id
  }
  const writes = {
    products: inSession(logInAndEnsureItem, (id) =>
      seller.changePrice(id, price(1 + (Date.now() % 9_999))),
    ),
    customers: inSession(
      () => logIn(buyer),
      () => buyer.clearCart(),
    ),
  }
  return {
    write: (group) => writes[group](),
    close() {
      seller.close()
      buyer.close()
    },
  }
}

/** Calls `begin` before the first write, and again when the session has ended. */
function inSession<Begun>(begin: () => Promise<Begun>, write: (begun: Begun) => Promise<unknown>) {
  let session: Promise<Begun> | undefined
  const attempt = async (): Promise<unknown> => {
    session ??= begin()
    const mine = session
    const forget = (error: unknown): never => {
      if (session === mine) session = undefined
      throw error
    }
    return await write(await mine.catch(forget)).catch((error) =>
      hasEnded(error) ? forget(error) : Promise.reject(error),
    )
  }
  return () => attempt().catch((error) => (hasEnded(error) ? attempt() : Promise.reject(error)))
}

const hasEnded = (error: unknown): boolean => error instanceof ApiProblem && error.status === 401
