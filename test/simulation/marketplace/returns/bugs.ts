/** Planted bugs about refunds and returns: see ../bugs.ts. */
import { refuse, succeed } from '../../../../common/errors.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { putOrder } from '../../../../db-products/fulfilment/changes.ts'
import { creditNotes, orderBooks } from '../../../../db-products/ledger/tables.ts'
import { taxesAtSale, taxOfParts } from '../../../../db-products/ledger/taxes.ts'
import { addRebates } from '../../../../db-products/orders/money/amounts.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import type { TableSession } from '../../../../platform/postgres/tables/tables.ts'
import type { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { replacing } from '../bugs.ts'
import { ids, send } from './doors.ts'
import { spread, taxIn } from './model/sums.ts'
import type { Bug } from './run.ts'

const orderIn = async (tables: TableSession) =>
  (await tables.get(sellerOrders, { id: ids.orderId })) as SellerOrderRow

/** The command works as if the order had these columns. */
function overlooking(type: ProductsCommand['type'], columns: Partial<SellerOrderRow>): Bug {
  return {
    products: replacing(type, async (apply, body, tables, nowMs) => {
      const before = await orderIn(tables)
      tables.put(sellerOrders, { ...before, ...columns })
      const outcome = await apply(body, tables, nowMs)
      const real = Object.keys(columns).map((name) => [name, before[name as keyof SellerOrderRow]])
      tables.put(sellerOrders, { ...(await orderIn(tables)), ...Object.fromEntries(real) })
      return outcome
    }),
  }
}

const centEndsAppeal: Bug['products'] = replacing(
  'answerReturn',
  async (apply, body, tables, nowMs) => {
    const outcome = await apply(body, tables, nowMs)
    const order = await orderIn(tables)
    const orderReturn = order.returns[body.number - 1]
    if (outcome.ok && orderReturn?.stage === 'appealed') {
      const { stage: _, ...ended } = { ...orderReturn, state: 'refunded' as const }
      await putOrder({ ...order, returns: order.returns.with(body.number - 1, ended) }, tables)
    }
    return outcome
  },
)

/** The refund of a return's units sees only the sum of the earlier amounts, and not their lines. */
const amountsHaveNoLine: Bug['products'] = replacing(
  'answerReturn',
  async (apply, body, tables, nowMs) => {
    const before = await orderIn(tables)
    if (body.amount > 0 || !before.rebates?.granted.lines) return await apply(body, tables, nowMs)
    const { lines, ...granted } = before.rebates.granted
    tables.put(sellerOrders, { ...before, rebates: { ...before.rebates, granted } })
    const outcome = await apply(body, tables, nowMs)
    const after = await orderIn(tables)
    const rebates = after.rebates ?? before.rebates
    const whole = addRebates(rebates.granted, { postage: 0, adjustment: 0, lines })
    tables.put(sellerOrders, { ...after, rebates: { ...rebates, granted: whole } })
    return outcome
  },
)

const amountsHaveAllRates: Bug['products'] = replacing(
  'countRefund',
  async (apply, body, tables, nowMs) => {
    const outcome = await apply(body, tables, nowMs)
    const rates = (await tables.get(orderBooks, { order_id: ids.orderId }))?.tax_rates
    const note = (tables as MemoryTables).all(creditNotes).at(-1)
    if (!rates || !note?.adjustment || note.lines.length + note.postage !== 0) return outcome
    const sold = taxesAtSale({ lines: (await orderIn(tables)).lines, rates }, 0)
    const totals = spread(
      note.adjustment,
      sold.map(({ total }) => total),
    )
    const taxes = sold.map(({ taxPpm }, place) => {
      const total = totals[place] ?? 0
      return { taxPpm, total, tax: taxIn(total, taxPpm) }
    })
    tables.put(creditNotes, { ...note, taxes, tax: taxOfParts(taxes) })
    return outcome
  },
)

/** `foundAs`: only this problem counts, so that the bug proves one particular check. */
type ReturnBug = Bug & { readonly foundAs?: RegExp }

export const returnBugs: Readonly<Record<string, ReturnBug>> = {
  'a part that the seller pays ends an appeal': {
    products: centEndsAppeal,
    foundAs: /^J15: .* ends an appeal/,
  },
  'an answer with an amount cannot be appealed': {
    products: replacing('changeReturn', async (apply, body, tables, nowMs) =>
      body.stage === 'appealed' && (await orderIn(tables)).returns[body.number - 1]?.amount
        ? refuse('NOT_RETURNABLE')
        : await apply(body, tables, nowMs),
    ),
    foundAs: /^J15: the buyer cannot appeal/,
  },
  'an appeal holds no money': {
    products: replacing('changeReturn', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      const order = await orderIn(tables)
      await putOrder({ ...order, returns: [] }, tables)
      tables.put(sellerOrders, order)
      return outcome
    }),
    foundAs: /^J16: the seller can be paid/,
  },
  'an amount belongs to the whole order': {
    products: amountsHaveNoLine,
    foundAs: /^R7: the buyer gets/,
  },
  'an amount is credited at the rates of all lines': {
    products: amountsHaveAllRates,
    foundAs: /^M17: .* is credited at/,
  },
  'a lost dispute is never won': {
    products: replacing('noteDispute', async (apply, body, tables, nowMs) =>
      body.state === 'won' && (await orderIn(tables)).disputes?.[0]?.state !== 'open'
        ? succeed({})
        : await apply(body, tables, nowMs),
    ),
    foundAs: /^R3: the order calls .* refunded/,
  },
  'a refund overlooks what a dispute has paid': {
    ...overlooking('refundSales', { disputes: null }),
    foundAs: /^J16: the buyer gets/,
  },
  'the refund of a sale goes past its order': {
    door(deed, key, groups, deadline) {
      const products = { ...groups.products, searchSellerOrders: async () => ({ orders: [] }) }
      return send(deed, key, { ...groups, products } as never, deadline)
    },
  },
  'a repeated request gets a new key': {
    door: (deed, key, groups, deadline) =>
      send(deed, `${key}x${deadline.atUnixMs}`, groups, deadline),
  },
  'a refund does not answer the return': overlooking('refundSales', { returns: [] }),
  'cancelling does not lower the postage': overlooking('cancelOrder', { postage_rate: null }),
  'a refund takes shipped units whatever it names': {
    products: replacing('refundSales', (apply, body, tables, nowMs) =>
      apply({ ...body, from: undefined }, tables, nowMs),
    ),
  },
}
