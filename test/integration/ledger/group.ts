/** A products group on a real PostgreSQL, without replicas, whose time the test moves. */
import { onTestFinished } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import type { Details } from '../../../common/item-details.ts'
import type { ProductGroup } from '../../../db-products/api.ts'
import { productsApplication } from '../../../db-products/application.ts'
import { productsCalls } from '../../../db-products/calls.ts'
import { noCommittedRows } from '../../../platform/postgres/tables/committed-rows.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import {
  type AnyCommand,
  type AnyQuery,
  shapeOf,
} from '../../../replication/replica/declarations.ts'
import { parseRequest } from '../../../replication/replica/requests.ts'
import { upgradeCommand } from '../../../replication/state-machine/group-commands.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { emptiedDatabase } from '../postgres/postgres-fixture.ts'
import { clock, command, ordered } from '../postgres/state-machine-fixture.ts'
import { oldCommand } from '../upgrade/old-commands.ts'
import { loadOldData } from '../upgrade/old-data.ts'

export const HOLD_MS = 60_000
export const bank = { holder: 'Zebulon Pike', number: 'DE89370400440532013000', bankCode: '' }

type Calls = {
  [Name in keyof ProductGroup]: (
    request: Parameters<ProductGroup[Name]>[0],
  ) => ReturnType<ProductGroup[Name]>
}
export type Group = Awaited<ReturnType<typeof openGroup>>

type Options = Partial<Record<'number' | 'version' | 'stored', number>> & {
  isPublic?: boolean
  /** Gets each batch of the log. */
  applied?: (batch: unknown, position: unknown) => Promise<unknown> | undefined
}

/** `stored`: it has the stored data of that version, and is only for queries. */
export async function openGroup(
  postgres: Postgres,
  { number = 1, version = stateVersion, stored = 0, isPublic, applied }: Options = {},
) {
  const client = await emptiedDatabase(postgres, `ledger${number}`)
  onTestFinished(() => client.end())
  if (stored) await loadOldData(client, 'products', stored)
  const application = productsApplication('USD', number)
  const machine = await SqlStateMachine.open(client, application)
  const terms = { commissionPpm: 100_000, holdMs: HOLD_MS }
  const context = { currency: 'USD', terms, isPublic, groupTimeMs: () => nowMs } as never
  const source = { pool: client, rows: noCommittedRows } as never
  let [index, nowMs, purchases] = [0, 1_700_000_000_000, 0]
  /** How far group time is ahead of the clock, which shows `nowMs`. */
  let leadMs = 0

  async function applyAll(commands: readonly unknown[]) {
    const batch = ordered(index + 1, commands)
    index += commands.length
    const position = { index, context: undefined }
    await applied?.(batch, position)
    return await machine.apply(batch as never, position as never)
  }
  /** Applies commands as they stand in the log. Resolves with the value of the last. */
  async function apply(...bodies: readonly object[]) {
    const commands = bodies.map((body) => command(body as never, { submittedAtMs: nowMs + leadMs }))
    const values = (await applyAll(commands)).map(({ outcome }) => {
      if (outcome.ok) return outcome.value
      throw new AppError(outcome.code)
    })
    return values.at(-1) as never
  }
  const shaped = (call: AnyCommand | AnyQuery, request: object) =>
    parseRequest(shapeOf(call, context), request) as never
  const translated = (body: never) => oldCommand(body, machine.versions().group)
  const calling = (call: AnyCommand | AnyQuery) => async (request: object) =>
    'apply' in call
      ? call.reply(await apply(translated(shaped(call, request))), false, context)
      : await call.answer(shaped(call, request), source, context)
  /** Like a client of the group, but a request must have all its fields. */
  const calls = Object.fromEntries(
    Object.entries(productsCalls).map(([name, call]) => [name, calling(call as never)]),
  ) as Calls
  async function pass(durationMs: number, stepMs = 5_000): Promise<void> {
    for (const untilMs = nowMs + durationMs; nowMs < untilMs;) {
      nowMs = Math.min(nowMs + stepMs, untilMs)
      await submitReading(nowMs + leadMs)
    }
  }
  async function submitReading(unixMs: number): Promise<void> {
    const { request, body } = clock(0, unixMs)
    await applyAll([{ request, body: { ...body, aheadMs: nowMs - unixMs, version } }])
  }
  if (!stored) await pass(10_000)

  /** One new item, and an order of all its units. `others`: further items of that order. */
  async function sell({
    sellerId = 7,
    quantity = 3,
    price = 333,
    postage = 0,
    details,
    others = [],
    ...more
  }: Partial<Record<'sellerId' | 'quantity' | 'price' | 'postage', number>> & {
    terms?: unknown
    details?: Details
    others?: readonly { name: string; price: number; quantity: number; details: Details }[]
  } = {}) {
    const fields = { name: 'Mug', category: 3, keywords: [], condition: 'new', price, quantity }
    const { serial }: { serial: number } = await apply({
      type: 'createItem',
      sellerId,
      ...fields,
      details,
    })
    purchases += 1
    const [purchaseId, item] = [`p${purchases}`, { category: 3, serial }]
    const zones = [{ countries: ['US'], first: postage, further: 0 }]
    const ceiling = [{ sender: String(sellerId), amount: postage }]
    const delivery = { addressId: 'a', country: 'US', pickup: [], postage: ceiling }
    const lines = [{ item, quantity, ceiling: price }]
    for (const other of others) {
      const { serial }: typeof item = await apply({
        type: 'createItem',
        sellerId,
        ...fields,
        ...other,
      })
      lines.push({ item: { ...item, serial }, quantity: other.quantity, ceiling: other.price })
    }
    await apply(
      { type: 'setShipping', sellerId, zones, pickup: [] },
      { type: 'reserve', purchaseId, buyerId: 4, currency: 'USD', lines, delivery },
      { ...(shaped(productsCalls.confirm as never, { purchaseId }) as object), ...more },
    )
    const { rows } = await client.query('SELECT max(id) AS id FROM state.seller_orders')
    const own = { orderId: Number(rows[0].id), sellerId }
    const units = (count: number) => [{ itemId: item, quantity: count }]
    let refunds = 0
    return {
      own,
      units,
      purchaseId,
      ship: (count = quantity) =>
        apply({ type: 'shipOrder', ...own, lines: units(count), carrier: '', trackingNumber: '' }),
      refund(count: number, fields: object = {}) {
        refunds += 1
        const refund = { refundId: `${purchaseId}r${refunds}`, purchaseId, restock: false }
        return apply({ type: 'countRefund', ...refund, lines: units(count), ...fields })
      },
      receipt: async () => (await calls.getReceipt(own)).issued,
    }
  }

  return {
    client,
    calls,
    apply,
    pass,
    jump: (durationMs: number) => pass(durationMs, durationMs / 8),
    async setClock(byMs: number): Promise<void> {
      const unixMs = nowMs + leadMs
      nowMs += byMs
      leadMs = Math.max(0, leadMs - byMs)
      await submitReading(unixMs)
    },
    groupTimeMs: () => machine.groupTime().unixMs,
    async upgrade(): Promise<void> {
      await applyAll([upgradeCommand(stateVersion)])
      await pass(10_000)
    },
    sell,
    nowMs: () => nowMs,
    calling,
    totals: async (sellerId = 7) => (await calls.getBalance({ sellerId })).totals,
    async entries(sellerId = 7) {
      const request = {
        sellerId,
        fromMs: 0,
        beforeMs: 0,
        newestFirst: false,
        cursor: '',
        limit: 1000,
      }
      return (await calls.listEntries(request)).entries
    },
    /** A seller who can be paid this much. */
    async owe(sellerId: number, amount: number): Promise<void> {
      await calls.setBankAccount({ sellerId, bank })
      await calls.adjustBalance({ sellerId, amount, note: 'Opening balance' })
    },
    restore: () => apply({ type: 'skipAhead', gap: 1_000, atMs: nowMs }),
  }
}
