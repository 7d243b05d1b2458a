/**
 * Keeps the lost payments that `./agora settle` has found, and what the operator has decided. A
 * decision is recorded before any money moves, so of two opposite ones only the first is carried out.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import {
  goodsMessage,
  lostKinds,
  type LostState,
  lostStates,
  waitingStates,
} from '../../common/lost-payments.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import { senderPattern } from '../../common/orders/shipping.ts'
import {
  cutPage,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  LostPayment__Output,
  LostPayments__Output,
  LostPaymentsCounted__Output,
} from '../gen/index.ts'
import { purchases } from '../purchases/tables.ts'
import { refunds } from '../refunds/tables.ts'
import { anyDecided } from './repeats.ts'
import { type LostPaymentRow, lostPayments } from './tables.ts'

const nextStates: Readonly<Record<LostState, readonly LostState[]>> = {
  // It stays open when a part has gone back, and is `refunded` at once when all has.
  open: ['open', 'disputed', 'refunding', 'keeping', 'refunded', 'written_off'],
  disputed: ['open', 'refunded'],
  // It is open again if the provider declines the refund.
  refunding: ['refunded', 'open'],
  keeping: ['kept'],
  refunded: [],
  kept: [],
  written_off: [],
}

const decisions: readonly LostState[] = ['refunding', 'keeping', 'written_off']

const ID_LENGTH_MAX = 255
const id = field.ascii(1, ID_LENGTH_MAX)
const idOrNone = field.ascii(0, ID_LENGTH_MAX)
const amount = integer(0, AMOUNT_MAX)
const sender = z.string().regex(senderPattern)
const units = z.object({ itemId: field.itemId, quantity: field.quantity })
const listOf = <Entry>(entry: z.ZodType<Entry>) => z.array(entry).max(field.CART_LINES_MAX)

const goods = z.object({
  lines: listOf(units.extend({ sender, price: amount })),
  postage: listOf(z.object({ sender, amount })),
})

const finding = z.object({
  id,
  kind: z.enum(lostKinds),
  purchaseId: field.purchaseId,
  checkoutId: idOrNone,
  refundId: idOrNone,
  amount,
  amountLeft: amount,
  chargedAtMs: integer(0, Number.MAX_SAFE_INTEGER),
  booked: goods,
  undone: goods.extend({ buyerId: integer(0, Number.MAX_SAFE_INTEGER) }).nullish(),
})

const credit = z.object({
  sellerId: integer(0, Number.MAX_SAFE_INTEGER),
  goods: amount,
  postage: amount,
  lines: listOf(units),
})

const step = z
  .object({
    id,
    from: z.enum(lostStates),
    to: z.enum(lostStates),
    amountLeft: amount,
    // The sellers of a cart's lines, and as many that the operator names instead.
    credits: z
      .array(credit)
      .max(2 * field.CART_LINES_MAX)
      .refine((all) => all.flatMap(({ lines }) => lines).length <= field.CART_LINES_MAX, {
        error: `must have at most ${field.CART_LINES_MAX} lines`,
      }),
  })
  .refine(({ from, to }) => nextStates[from].includes(to), { error: 'is no possible step' })

const wanted = z.object({ id: idOrNone, purchaseId: idOrNone, cursor: idOrNone, limit: pageLimit })

const hasState = (states: readonly string[]): string =>
  `state IN (${states.map((state) => `'${state}'`)})`

/** It repeats isOnRecordAgain(). */
const IS_STILL_LOST = `(state <> 'open' OR CASE kind
  WHEN 'refund' THEN NOT EXISTS (
    SELECT FROM state.refunds refund WHERE id = lost.refund_id AND refund.state <> 'failed')
  ELSE NOT EXISTS (
    SELECT FROM state.purchases purchase WHERE id = lost.purchase_id AND purchase.state <> 'failed'
      AND (coalesce(checkout ->> 'id', '') = lost.checkout_id OR checkout ->> 'id' = ''))
  END)`

const countSql = `
  SELECT count(*), least(coalesce(sum(amount_left), 0), ${Number.MAX_SAFE_INTEGER})::bigint AS amount
  FROM state.lost_payments lost WHERE ${hasState(waitingStates)} AND ${IS_STILL_LOST}`

export const lostPaymentCalls = {
  recordLostPayment: command('recordLostPayment', {
    callers: onlyOperator,
    shape: finding,
    apply: record,
    reply: lostPaymentMessage,
  }),

  advanceLostPayment: command('advanceLostPayment', {
    callers: onlyOperator,
    refusals: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: step,
    apply: advance,
    reply: lostPaymentMessage,
  }),

  listLostPayments: query({ callers: onlyOperator, shape: wanted, answer: list }),

  countLostPayments: query({
    callers: onlyOperator,
    shape: z.object({}),
    async answer(_, { pool }) {
      type Counted = LostPaymentsCounted__Output
      return (await selectRows<Counted>(pool, 'lost payments', countSql, []))[0] as Counted
    },
  }),
}

async function record(
  found: z.output<typeof finding>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<LostPaymentRow>> {
  const { id, kind, amount, amountLeft: amount_left, booked } = found
  const earlier = await tables.get(lostPayments, { id })
  if (earlier !== undefined && earlier.state !== 'open') return succeed(earlier)
  const first = {
    id,
    purchase_id: found.purchaseId,
    checkout_id: found.checkoutId,
    refund_id: found.refundId,
    amount,
    charged_at_ms: found.chargedAtMs,
    found_at_ms: groupTimeMs,
    state: 'open',
    credits: [],
  } as const
  const undone = found.undone ?? earlier?.undone ?? null
  const row = { ...(earlier ?? first), kind, amount_left, booked, undone }
  tables.put(lostPayments, row)
  return succeed(row)
}

async function advance(
  { id, from, to, amountLeft, credits }: z.output<typeof step>,
  tables: TableSession,
): Promise<Outcome<LostPaymentRow>> {
  const before = await tables.get(lostPayments, { id })
  if (before === undefined) {
    return refuse('PURCHASE_NOT_FOUND', { message: `There is no lost payment ${id}.` })
  }
  if (before.state !== from) return succeed(before)
  if (decisions.includes(to) && (await isOnRecordAgain(before, tables))) {
    const message = `${id} is on record again, so nothing is left to decide.`
    return refuse('ILLEGAL_TRANSITION', { message })
  }
  if (decisions.includes(to)) tables.put(counters, { ...anyDecided, value: 1 })
  const row = {
    ...before,
    state: to,
    amount_left: amountLeft,
    ...(to === 'keeping' && { credits }),
  }
  tables.put(lostPayments, row)
  return succeed(row)
}

/**
 * A buyer who repeats a lost request opens a purchase with the same id, which may take the payment
 * over. Likewise, a seller who repeats a cancellation records the same refund.
 */
async function isOnRecordAgain(lost: LostPaymentRow, tables: TableSession): Promise<boolean> {
  if (lost.kind === 'refund') {
    const refund = await tables.get(refunds, { id: lost.refund_id })
    return refund !== undefined && refund.state !== 'failed'
  }
  const purchase = await tables.get(purchases, { id: lost.purchase_id })
  if (purchase === undefined || purchase.state === 'failed') return false
  return (purchase.checkout?.id ?? '') === lost.checkout_id || purchase.checkout?.id === ''
}

async function list(
  { id, purchaseId, cursor, limit }: z.output<typeof wanted>,
  { pool }: ReadSource,
): Promise<LostPayments__Output> {
  const text = `
    SELECT * FROM state.lost_payments lost
    WHERE id > $1 AND ($3 = '' OR id = $3) AND ($4 = '' OR purchase_id = $4)
      AND ($3 || $4 <> '' OR (${hasState([...waitingStates, 'disputed'])} AND ${IS_STILL_LOST}))
    ORDER BY id LIMIT $2`
  // Without a name, it is planned for its values, and so uses the index of the filter.
  const { rows } = await pool.query<LostPaymentRow>(text, [cursor, limit + 1, id, purchaseId])
  const { page, last } = cutPage(rows, limit)
  return { payments: page.map(lostPaymentMessage), nextCursor: last?.id ?? '' }
}

function lostPaymentMessage(row: LostPaymentRow): LostPayment__Output {
  const { id, kind, amount, state, booked, undone, credits } = row
  return {
    id,
    kind,
    purchaseId: row.purchase_id,
    checkoutId: row.checkout_id,
    refundId: row.refund_id,
    amount,
    amountLeft: row.amount_left,
    chargedAtMs: row.charged_at_ms,
    foundAtMs: row.found_at_ms,
    booked: goodsMessage(booked),
    undone: undone && goodsMessage(undone),
    state,
    credits: credits.map((credit) => ({ ...credit, lines: [...credit.lines] })),
  }
}
