/** People who sign up, buy one-of-a-kind items, ship, refund and pay out, and note each answer. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { type BuyerClient, createBuyerClient, type PurchaseBody } from '../../../buyer/api.ts'
import { AppError } from '../../../common/errors.ts'
import { type Random, seededRandom } from '../../../common/random.ts'
import { connectAsOperator } from '../../../lab/torture/clients/payouts.ts'
import { newWrite, withDeadline } from '../../../operations/cluster/office/calls.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { goodCard, lamp, password, usd } from '../../../operations/demo/people.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { uniqueName } from '../../e2e/people.ts'
import { checkoutIdOf, type StandIn } from '../../stripe/stand-in.ts'

export const kinds = ['account', 'purchase', 'shipment', 'refund', 'payout'] as const

export type Kind = (typeof kinds)[number]

/** Something that a marketplace has, in words that are the same before and after a restore. */
export type Fact = `${Kind} ${string}`

/** What the people of one round know. */
export type Journal = {
  /** When each fact was acknowledged, by performance.now(). */
  readonly acknowledged: Map<Fact, number>
  /** All that were tried, also those without an answer. */
  readonly buyers: string[]
  readonly sellers: string[]
  readonly runIds: string[]
}

export type Market = { readonly report: ReadyReport; readonly stripe: StandIn | undefined }

export type Trade = {
  readonly journal: Journal
  /** Begins nothing more. Resolves when the last call has ended. */
  stop(): Promise<void>
}

type Scene = Market & {
  readonly journal: Journal
  readonly random: Random
  note(fact: Fact): void
  isOver(): boolean
}

const pairs = 3
/** Longer than an election. A call that fails has an unknown outcome, and is not noted. */
const giveUpAfterMs = 8_000

export function startTrade(market: Market, random: Random): Trade {
  const journal: Journal = { acknowledged: new Map(), buyers: [], sellers: [], runIds: [] }
  let isOver = false
  const scene = (): Scene => ({
    ...market,
    journal,
    random: seededRandom(random.integer(0, 2 ** 31)),
    note: (fact) => void journal.acknowledged.set(fact, performance.now()),
    isOver: () => isOver,
  })
  const operator = connectAsOperator(market.report)
  const again = async (work: (scene: Scene) => Promise<void>, own = scene()): Promise<void> => {
    while (!isOver) {
      await work(own).catch((error: unknown) => {
        if (!(error instanceof ApiProblem || error instanceof AppError)) throw error
      })
      await sleep(500)
    }
  }
  const working = Promise.all([
    ...Array.from({ length: pairs }, () => again(tradeAsPair)),
    again((own) => payOut(operator, own)),
  ])
  // stop() reports the error.
  working.catch(() => undefined)
  return {
    journal,
    async stop() {
      isOver = true
      // Otherwise its calls would reach the replicas of the restore.
      operator.close()
      await working
    },
  }
}

/** A new seller sells some items to a new buyer. */
async function tradeAsPair(scene: Scene): Promise<void> {
  const { report, journal, random, note, isOver } = scene
  const seller = createSellerClient({ servers: report.sellers, giveUpAfterMs })
  const buyer = createBuyerClient({ servers: report.buyers, giveUpAfterMs })
  const signUp = async (client: SellerClient | BuyerClient, names: string[]): Promise<void> => {
    const username = uniqueName('drill')
    names.push(username)
    await client.createAccount({ username, password })
    note(`account ${username}`)
    await client.login({ username, password })
  }
  try {
    await Promise.all([signUp(seller, journal.sellers), signUp(buyer, journal.buyers)])
    await seller.setBankAccount({ holder: 'Ada', number: 'DE89370400440532013000', password })
    for (let left = random.integer(3, 9); left > 0 && !isOver(); left -= 1) {
      await sellOne(seller, buyer, scene)
      await sleep(random.integer(200, 1_200))
    }
  } finally {
    seller.close()
    buyer.close()
  }
}

async function sellOne(seller: SellerClient, buyer: BuyerClient, scene: Scene): Promise<void> {
  const { random, note } = scene
  const price = usd(random.integer(500, 9_000))
  const { item } = await seller.createItem({ ...lamp, price, quantity: 1 })
  const { id: purchaseId } = await buy(buyer, item.id, scene)
  note(`purchase ${purchaseId} for ${price.amount}`)
  if (random.next() < 0.7) {
    const [order] = (await seller.listOrders({ purchaseId })).items
    const trackingNumber = uniqueName('parcel')
    await seller.shipOrder(order?.id ?? 0, { trackingNumber })
    note(`shipment ${trackingNumber}`)
  }
  if (random.next() < 0.3) {
    const [sale] = (await seller.listSales({ limit: 1 })).items
    const { id } = await seller.refund(sale?.id ?? '', { quantity: 1, restock: false })
    note(`refund ${id}`)
  }
}

/** Resolves when the purchase is completed. Rejects with an ApiProblem. */
export async function buy(
  buyer: BuyerClient,
  itemId: string,
  { stripe }: Market,
): Promise<PurchaseBody> {
  return await buyer.buy(await buyer.addToCart(itemId, 1), stripe ? undefined : goodCard, {
    onUnpaid: ({ payment }) => void stripe?.account.pay(checkoutIdOf(payment?.url ?? '')),
  })
}

/** Makes a run, and marks its payouts as paid. A restore has locked them. */
async function payOut(
  { each, all }: ReturnType<typeof connectAsOperator>,
  { journal, random, note }: Scene,
): Promise<void> {
  const runId = randomBytes(5).toString('hex').toUpperCase()
  journal.runIds.push(runId)
  for (const group of each) {
    if (journal.runIds.length === 1) {
      await group.unlockPayouts({ context: newWrite() }, withDeadline())
    }
    const run = { runId, groups: each.length, minimum: 1 }
    for (let isComplete = false; !isComplete;) {
      ;({ isComplete } = await group.advanceRun({ context: newWrite(), ...run }, withDeadline()))
    }
  }
  const { payouts } = await all.listPayouts({ context: {}, runId, limit: 100 }, withDeadline())
  for (const { id, amount } of payouts) note(`payout ${id} of ${amount}`)
  for (const { id, sellerId } of payouts) {
    const mark = { runId, sellerId, state: 'paid', note: 'The bank says so.' }
    await all.markPayout({ context: newWrite(), ...mark }, withDeadline())
    note(`payout ${id} is paid`)
  }
  await sleep(random.integer(1_000, 4_000))
}
