/** Many buyers want the same item within seconds. It says who has waited how long, and for what. */
import { randomUUID } from 'node:crypto'
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import type { Tier } from '../../../common/fair-queue.ts'
import { createCustomersClient } from '../../../db-customers/api.ts'
import { goodCard, password } from '../../../operations/demo/people.ts'
import { PaymentLedger } from '../../../operations/backup/payments.ts'
import { newWrite, withDeadline } from '../../../operations/cluster/office/calls.ts'
import type { Cluster } from '../../../operations/cluster/cluster.ts'
import { serverUrls } from '../../../operations/cluster/plan.ts'
import { closing, closingAll } from '../../../platform/closing.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { median } from '../report.ts'

export type SpikeOptions = {
  /** Each by another buyer. */
  readonly purchases: number
  /** 5: every fifth buyer is premium. */
  readonly premiumEvery: number
  readonly units: number
  /** The purchases are sent at even intervals within this time. */
  readonly withinMs: number
  /** Called when half of them have been sent. */
  readonly halfway?: (() => void) | undefined
}

export type SpikeResult = {
  /** How many buyers were told what: `completed`, or the code of an error. */
  readonly outcomes: Readonly<Record<string, number>>
  /** Longer than `withinMs` if this process was short of processor time. */
  readonly sentWithinMs: number
  /** As the seller sees it. */
  readonly sold: number
  /** Payments in the ledger that are taken, and that still hold money. */
  readonly charged: number
  readonly held: number
  /** Answers of 503 OVERLOADED, even if another server has then taken the request. */
  readonly overloaded: number
  /** From the request to the outcome, as the buyers saw it. */
  readonly medianMs: Readonly<Record<'premium' | 'standard', number>>
  readonly longestMs: number
}

type Buyer = { readonly client: BuyerClient; readonly tier: Tier }

const price = 1_999
const preparedAtOnce = 50
const overdueAtOnce = 50
const giveUpAfterMs = 120_000

async function eachOf<T>(all: readonly T[], work: (one: T) => Promise<void>): Promise<void> {
  for (let from = 0; from < all.length; from += preparedAtOnce) {
    await Promise.all(all.slice(from, from + preparedAtOnce).map(work))
  }
}

export async function runSpike(cluster: Cluster, options: SpikeOptions): Promise<SpikeResult> {
  let overloaded = 0
  const onServerChange = ({ code }: { readonly code?: string }): void => {
    if (code === 'OVERLOADED') overloaded += 1
  }
  const servers = serverUrls(cluster.config).buyers
  const buyers = Array.from({ length: options.purchases }, (_, n): Buyer => {
    const client = createBuyerClient({ servers, onServerChange, giveUpAfterMs })
    return { client, tier: n % options.premiumEvery === 0 ? 'premium' : 'standard' }
  })
  using _clients = closingAll(buyers.map(({ client }) => client))
  await logIn(cluster, buyers)
  return { ...(await spike(cluster, buyers, options)), overloaded }
}

async function logIn({ config }: Cluster, buyers: readonly Buyer[]): Promise<void> {
  const logger = createLogger({ name: 'spike', level: 'silent' })
  const secret = config.clusterSecret
  using customers = closing(createCustomersClient({ members: config.customerDbs, secret, logger }))
  await eachOf(buyers, async ({ client, tier }) => {
    const account = { username: randomUUID().slice(0, 18), password }
    const { id: accountId } = await client.createAccount(account)
    await client.login(account)
    if (tier === 'premium')
      await customers.setTier({ context: newWrite(), accountId, tier }, withDeadline())
  })
}

async function spike(cluster: Cluster, buyers: readonly Buyer[], options: SpikeOptions) {
  const { units: quantity, withinMs, halfway } = options
  const seller = createSellerClient({ servers: serverUrls(cluster.config).sellers, giveUpAfterMs })
  const account = { username: randomUUID().slice(0, 18), password }
  await seller.createAccount(account)
  const { currency } = await seller.login(account)
  const offer = { name: 'Ticket', category: 7, keywords: [], condition: 'new', quantity } as const
  const { item } = await seller.createItem({ ...offer, price: { amount: price, currency } })
  const ready: (Buyer & { readonly buy: () => Promise<unknown> })[] = []
  await eachOf(buyers, async (buyer) => {
    const cart = await buyer.client.addToCart(item.id, 1)
    ready.push({ ...buyer, buy: () => buyer.client.buy(cart, goodCard) })
  })

  const before = await countPayments(cluster)
  const outcomes: Record<string, number> = {}
  const waiting: Promise<{ tier: Tier; waitMs: number }>[] = []
  const beganAtMs = performance.now()
  for (const [n, { buy, tier }] of ready.entries()) {
    // Real buyers have a machine each. So if this process is late, it still reads its sockets now
    // and then, and a repeat does not wait here until all others are sent.
    const dueInMs = beganAtMs + (n * withinMs) / ready.length - performance.now()
    if (dueInMs > 0) await sleep(dueInMs)
    else if (n % overdueAtOnce === 0) await nextTurn()
    if (n === Math.floor(ready.length / 2)) halfway?.()
    const sentAtMs = performance.now()
    const note = (outcome: string) => {
      outcomes[outcome] = (outcomes[outcome] ?? 0) + 1
      return { tier, waitMs: performance.now() - sentAtMs }
    }
    waiting.push(
      buy()
        .then(() => 'completed', codeOf)
        .then(note),
    )
  }
  const sentWithinMs = performance.now() - beganAtMs
  const waits = await Promise.all(waiting)
  const after = await countPayments(cluster)
  await seller.login(account)
  const { itemsSold: sold } = await seller.rating().finally(() => seller.close())
  const medianOf = (tier: Tier): number =>
    median(waits.filter((one) => one.tier === tier).map(({ waitMs }) => waitMs))
  return {
    outcomes,
    sentWithinMs,
    sold,
    charged: after.charged - before.charged,
    held: after.held - before.held,
    medianMs: { premium: medianOf('premium'), standard: medianOf('standard') },
    longestMs: Math.max(...waits.map(({ waitMs }) => waitMs)),
  }
}

function codeOf(error: unknown): string {
  if (error instanceof ApiProblem) return error.code
  throw error
}

async function countPayments(cluster: Cluster): Promise<{ charged: number; held: number }> {
  const ledger = new PaymentLedger(cluster)
  const payments = await ledger
    .open()
    .then((opened) => opened.payments)
    .finally(() => ledger.close())
  const count = (wanted: string) => payments.filter(({ status }) => status === wanted).length
  return { charged: count('APPROVED'), held: count('AUTHORIZED') }
}
