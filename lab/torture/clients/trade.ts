/** Those who move the market's units in other ways: a seller who refunds, and businesses. */
import { setTimeout as sleep } from 'node:timers/promises'
import { pick } from '../../../common/random.ts'
import { PortalClient } from '../../../portals/client.ts'
import type { SellerClient } from '../../../seller/api.ts'
import type { RefundBody } from '../../../roles/api/bodies.ts'
import { portalKey } from '../cluster/settings.ts'
import { type Offer, type Round, type Stage, withOwnRandom } from './people.ts'

/** Units by item. */
type Lines = Readonly<Record<string, number>>

export type Business = {
  readonly id: string
  readonly portal: PortalClient
  /** By the id of the order. All other orders were deleted. */
  readonly delivered: Map<string, Lines>
}

export type Trade = {
  readonly rounds: readonly Round[]
  readonly businesses: readonly Business[]
  /** As they were acknowledged. */
  readonly refunds: readonly RefundBody[]
}

/** `offers`: of one seller, who has no stores. */
export async function openTrade(offers: readonly Offer[], stage: Stage): Promise<Trade> {
  const businesses = ['corner-shop', 'kiosk'].map((id): Business => {
    const options = { portals: stage.report.orderPortals, key: portalKey, giveUpAfterMs: 600_000 }
    return { id, portal: new PortalClient(options), delivered: new Map() }
  })
  for (const { id, portal } of businesses) {
    await portal.call('CreateClient', { CID: id, data: JSON.stringify({ name: id }) })
  }
  const refunds: RefundBody[] = []
  const refunder = withOwnRandom(stage)
  const rounds = businesses.map((business) => {
    const person = withOwnRandom(stage)
    return () => orderOnce(business, offers, person)
  })
  rounds.push(() => refundOnce((offers[0] as Offer).seller, refunds, refunder))
  return { rounds, businesses, refunds }
}

/** Places an order, may change it, and then has it delivered or deletes it. */
async function orderOnce(business: Business, offers: readonly Offer[], { random, history }: Stage) {
  const { id: CID, portal, delivered } = business
  await sleep(random.integer(300, 1_500))
  const OID = `${CID}-${random.integer(0, 2 ** 40)}`
  let lines: Lines = {}
  const put = async (name: 'CreateOrder' | 'UpdateOrder'): Promise<boolean> => {
    const [{ id }, quantity] = [pick(offers, random), random.integer(1, 2)]
    const data = JSON.stringify([{ PID: `item:${id}`, quantity }])
    const { outcome } = await history.call('order', () => portal.call(name, { OID, CID, data }), {
      about: `${OID} ${quantity} of ${id}`,
    })
    if (outcome.ok) lines = { ...lines, [id]: quantity }
    else if (outcome.code !== '422') throw new Error(`${name} was refused: ${outcome.code}`)
    return outcome.ok
  }
  if (!(await put('CreateOrder'))) return
  if (random.next() < 0.5) await put('UpdateOrder')
  if (random.next() < 0.5) {
    await history.require('delete an order', () => portal.call('DeleteOrder', { ID: OID }))
    return
  }
  const data = JSON.stringify({ state: 'delivered' })
  await history.require('deliver an order', () => portal.call('UpdateOrder', { OID, CID, data }))
  delivered.set(OID, lines)
}

/** Often asks for units that are refunded already. That must be refused. */
async function refundOnce(seller: SellerClient, refunds: RefundBody[], { random, history }: Stage) {
  await sleep(random.integer(500, 2_000))
  const { items } = await history.require('list sales', () => seller.listSales({ limit: 5 }))
  if (items.length === 0) return
  const { id, itemId, purchaseId, quantity } = pick(items, random)
  const wanted = { quantity: random.integer(1, quantity), restock: random.next() < 0.5 }
  const about = `${purchaseId} ${itemId} ${JSON.stringify(wanted)}`
  const { outcome } = await history.call('refund', (key) => seller.refund(id, wanted, key), {
    about,
  })
  if (outcome.ok) refunds.push(outcome.value)
}
