/**
 * Writes for the cluster page to show. They take the way of any other: from a client through a
 * server. They touch only sellers and a buyer of the page's own, and nothing that others can see.
 */
import { createBuyerClient } from '../../../buyer/api.ts'
import { assert } from '../../../common/assert.ts'
import { AppError } from '../../../common/errors.ts'
import {
  groupNumbers,
  groupOfItem,
  groupOfNewSeller,
  productGroupOf,
} from '../../../common/product-groups.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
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

/** Others may sign up in between, so it can take a few sellers until one is in the right group. */
const sellersMax = 100

type Account = { readonly username: string; readonly password: string }

/** `account`: for the buyer and the first seller. Further sellers add a number to its name. */
export function demoWrites({ config }: Cluster, account: Account): DemoWrites {
  const options = { giveUpAfterMs, probeIntervalMs: 1_000 }
  const groupCount = config.productGroups.length
  const buyer = createBuyerClient({ ...options, ...serversOf(config, 'buyers') })
  const sellers = groupNumbers(groupCount).map(() =>
    createSellerClient({ ...options, ...serversOf(config, 'sellers') }),
  )
  const price = (amount: number) => ({ amount, currency: config.currency })
  /** By the number of a seller of the page, as far as it is known. */
  const homes = new Map<number, number>()

  /** Logs in as a seller of this group, and resolves with the id of that seller's item. */
  async function findItemIn(group: number, seller: SellerClient): Promise<string> {
    for (const number of groupNumbers(sellersMax)) {
      if ((homes.get(number) ?? group) !== group) continue
      const username = number === 1 ? account.username : `${account.username}-${number}`
      const id = await logIn(seller, { ...account, username })
      // The id tells it without asking a group that may be down.
      homes.set(number, homes.get(number) ?? groupOfNewSeller(id, groupCount))
      if (homes.get(number) !== group) continue
      // Without units, no search finds it.
      const item = { name: 'Cluster page', category: 0, keywords: [], quantity: 0, sku: 'demo' }
      const [made] = await seller.createItems([{ ...item, condition: 'new', price: price(1) }])
      assert(made !== undefined && 'id' in made, 'the item of the cluster page is valid')
      // A seller from before a group was added has stayed where it was.
      homes.set(number, groupOfItem(made.id))
      if (homes.get(number) === group) return made.id
    }
    throw new AppError('UNAVAILABLE', { message: 'The page has found no seller for this group' })
  }
  const toProducts = sellers.map((seller, place) =>
    inSession(
      () => findItemIn(place + 1, seller),
      (id) => seller.changePrice(id, price(1 + (Date.now() % 9_999))),
    ),
  )
  const toCustomers = inSession(
    () => logIn(buyer, account),
    () => buyer.clearCart(),
  )
  return {
    async write(group) {
      await (group === 'customers' ? toCustomers : toProducts[productGroupOf(group) - 1])?.()
    },
    close() {
      for (const client of [...sellers, buyer]) client.close()
    },
  }
}

/** Resolves with the id of the account. */
async function logIn(client: AccountClient<unknown>, account: Account): Promise<number> {
  await client.createAccount(account).catch((error) => {
    if (!(error instanceof ApiProblem && error.code === 'USERNAME_TAKEN')) throw error
  })
  return (await client.login(account)).account.id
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
