/**
 * Random returns, refunds and disputes, as they stand in a log of 0.4.0. That release and this
 * program apply each entry. After the upgrade, what has begun under the old rules ends under the
 * new ones.
 */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Client } from 'pg'
import { expect, it, onTestFinished } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { sumOf } from '../../../common/ledger/shares.ts'
import { pick, seededRandom } from '../../../common/random.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { releases } from '../../releases.ts'
import { buildRelease, history } from '../../system/upgrade/release.ts'
import { emptiedDatabase } from '../postgres/postgres-fixture.ts'
import { type Group, openGroup } from './group.ts'
import { expectFilesAddUp } from './year-files.ts'

const ORDERS = 40
const STEPS = 20
const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxId: '', taxPpm: 190_000 }

/** Without the columns that are null, because the release lacks some. */
async function rowsOf(client: Client): Promise<Record<string, unknown>> {
  const names = await client.query("SELECT tablename FROM pg_tables WHERE schemaname = 'state'")
  const tables: Record<string, unknown> = {}
  for (const { tablename } of names.rows) {
    const { rows } = await client.query(`
      SELECT (SELECT jsonb_object_agg(key, value) FROM jsonb_each(to_jsonb(whole))
        WHERE value <> 'null')::text AS row FROM state.${tablename} whole ORDER BY 1`)
    if (rows.length > 0) tables[tablename] = rows.map(({ row }) => row)
  }
  return tables
}

const unlessRefused = (error: unknown): void => {
  if (!(error instanceof AppError && /^(NOT_|ORDER_)/.test(error.code))) throw error
}

export async function orderIn(group: Group, seed: number) {
  const random = seededRandom(seed)
  const one = <Value>(...values: Value[]) => pick(values, random)
  const { calls } = group
  const details = { taxRate: one('7', '19') }
  const others = [{ name: 'Book', price: one(2_000, 333), quantity: 1, details }]
  const sale = { sellerId: seed, quantity: one(1, 2), price: 2_000, postage: one(0, 500), others }
  await calls.setLegalDetails({ sellerId: seed, legal })
  const { own, purchaseId } = await group.sell(sale)
  const { orderId } = own
  const read = async () => (await calls.getOrder(own)).order ?? expect.unreachable()
  const items = (await read()).lines.map(({ itemId }) => itemId)
  const units = () => [{ itemId: one(...items), quantity: 1 }]
  const anybody = () => one<{ orderId: number }>(own, own, { orderId })
  const buyer = { orderId, buyerId: 4 }
  /** What the payment service has paid, and what releases before 0.5.0 have charged for a dispute. */
  const money = { paid: 0, charged: 0 }

  async function pay(fails = false): Promise<void> {
    const { refunds } = await calls.listOrdersToRefund({ limit: 100 })
    const due = refunds.filter((refund) => refund.purchaseId === purchaseId)
    for (const { id: refundId, lines, postageOf, decision, reason } of due) {
      if (fails && !decision?.isPaidElsewhere) {
        await calls.closeOrderRefund({ refundId, orderId, failure: 'Declined.' })
        continue
      }
      const before = refundedIn(await read())
      const paid = { refundId, purchaseId, lines, postageOf, decision }
      await calls.countRefund({ ...paid, restock: false, isReturn: false })
      const amount = refundedIn(await read()) - before
      if (!decision?.isPaidElsewhere) money.paid += amount
      else if (decision.kind === 'amount' && /payment back/.test(reason)) money.charged += amount
    }
    if (due.length > 0 && !fails) await pay()
  }
  let looks = 0
  const dispute = async (state: string, amount = 0) => {
    const news = { state, amount, seenAtUnixMs: ++looks, charged: money.charged }
    await calls.noteDispute({ orderId, disputeId: 'dp_1', ...news })
  }
  const answer = () => {
    const [stage, amount] = [one('refunded', 'refunded', 'declined'), one(0, 1, 1_500)]
    const fields = { words: 'So.', restock: amount === 0, withPostage: one(false, false, true) }
    return calls.answerReturn({ ...anybody(), number: one(1, 1, 2), stage, amount, ...fields })
  }
  const none = { shipped: [], open: [], postage: 0, amount: 0, restock: false, remark: '' }
  const refund = (more: object) => calls.refundOrder({ ...anybody(), ...none, ...more })
  let requests = 0
  const refundSales = (lines: ReturnType<typeof units>, withPostage: boolean) => {
    const refundId = `r${`${seed}x${requests++}`.padEnd(22, '_')}`
    return calls.refundSales({ orderId, refundId, lines, from: '', withPostage, restock: false })
  }
  const requestReturn = () => calls.requestReturn({ ...buyer, lines: units(), reason: 'Cracked.' })
  const ship = (lines = units()) =>
    calls.shipOrder({ ...own, lines, carrier: '', trackingNumber: '' })
  const steps = [
    ...[requestReturn, requestReturn, answer, answer, () => requestReturn().then(answer), ship],
    () => calls.cancelOrder({ ...buyer, lines: units(), reason: '' }),
    () =>
      calls.changeReturn({
        ...buyer,
        number: 1,
        stage: one('appealed', 'appealed', 'withdrawn'),
        words: '',
      }),
    () => refund(one({ amount: 300 }, { amount: 2_400 }, { postage: 200 }, { shipped: units() })),
    () => refundSales(units(), one(false, true)),
    () => calls.repeatRefunds({ orderId, isPaidElsewhere: false }),
    async () => dispute(one('open', 'lost'), Math.min(one(700, 9_999), await keptOf())),
    () => calls.decideDispute({ orderId, borneBy: one('seller', 'marketplace') }),
  ]
  const total = sale.quantity * sale.price + (others[0]?.price ?? 0) + sale.postage
  const keptOf = async () => total - refundedIn(await read())
  await ship(one([], [], units()))

  return {
    async play(count: number): Promise<void> {
      for (let step = 0; step < count; step += 1) {
        await one(...steps)().catch(unlessRefused)
        if (random.next() < 0.6) await pay(random.next() < 0.3)
      }
    },
    /** The dispute is won, and the operator refunds all that is left. */
    async expectEnd(): Promise<void> {
      await pay()
      await dispute('won')
      await pay()
      await refundSales([], false)
      await pay()
      const about = `order ${orderId}`
      expect([money.paid, await keptOf()], about).toEqual([total, 0])
      expect(Object.values((await group.totals(seed)) ?? {}).filter(Boolean), about).toEqual([])
      const {
        receipt,
        creditNotes = [],
        reversals = [],
      } = (await calls.getReceipt(own)).issued ?? {}
      const notes = [...creditNotes, ...reversals]
      expect(sumOf(notes.map(({ tax }) => tax)), about).toBe(receipt?.tax)
      for (const { taxPpm, total } of receipt?.taxes ?? []) {
        const parts = notes.flatMap(({ taxes }) => taxes.filter((part) => part.taxPpm === taxPpm))
        expect(sumOf(parts.map((part) => part.total)), about).toBe(total)
      }
    },
  }
}

type Order = NonNullable<Awaited<ReturnType<Group['calls']['getOrder']>>['order']>

function refundedIn({ lines, postage, isPostageRefunded, refunded }: Order): number {
  const ofUnits = sumOf(lines.map((line) => line.refunded * (line.price?.amount ?? 0)))
  const ofPostage = isPostageRefunded ? postage?.amount : refunded?.postage
  return ofUnits + (ofPostage ?? 0) + (refunded?.adjustment ?? 0)
}

export function releaseTests(postgres: () => Postgres): void {
  const [commit, version] = [releases['0.4.0'], 20]

  it(
    `writes what ${commit} writes, and ends it after the upgrade [R7, R10, M25]`,
    needs(history(commit)),
    async () => {
      const release = buildRelease(commit)
      onTestFinished(release.remove)
      const load = (path: string) => import(pathToFileURL(join(release.folder, 'dist', path)).href)
      const { SqlStateMachine } = await load('replication/state-machine/sql-state-machine.js')
      const { productsApplication } = await load('db-products/application.js')
      const client = await emptiedDatabase(postgres(), 'release')
      onTestFinished(() => client.end())
      let twin = await SqlStateMachine.open(client, productsApplication('USD'))
      const group = await openGroup(postgres(), {
        version,
        applied: (batch, position) => twin?.apply(JSON.parse(JSON.stringify(batch)), position),
      })
      const orders = []
      for (let seed = 1; seed <= ORDERS; seed += 1) orders.push(await orderIn(group, seed))
      for (const order of orders) await order.play(STEPS)
      await group.pass(120_000)
      expect(await rowsOf(group.client)).toEqual(await rowsOf(client))

      twin = undefined
      const notes = 'SELECT * FROM state.credit_notes WHERE entry_id <= $1 ORDER BY entry_id'
      const { rows: issued } = await group.client.query(notes, [Number.MAX_SAFE_INTEGER])
      expect(issued.filter(({ adjustment }) => adjustment).length).toBeGreaterThan(ORDERS / 4)
      await group.upgrade()
      for (const order of orders) {
        await order.play(STEPS / 2)
        await order.expectEnd()
      }
      expect((await group.client.query(notes, [issued.at(-1).entry_id])).rows).toEqual(issued)
      await expectFilesAddUp([group], 2023)
    },
  )
}
