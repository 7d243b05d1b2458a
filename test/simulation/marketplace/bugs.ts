/**
 * Bugs that are planted around the real code, one at a time. The property test must find each
 * within a limited number of runs. Otherwise it proves nothing.
 */
import type { Ports } from '../../../purchases/ports.ts'
import type { Card } from '../../../common/card.ts'
import { AppError, type Outcome, succeed } from '../../../common/errors.ts'
import type { PurchaseState } from '../../../common/purchase-states.ts'
import type { CustomersCommand } from '../../../db-customers/calls.ts'
import { accounts } from '../../../db-customers/accounts/tables.ts'
import { carts } from '../../../db-customers/carts/tables.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { items } from '../../../db-products/items/tables.ts'
import { reservations } from '../../../db-products/reservations/tables.ts'
import type { Transport } from '../../../integrations/stripe/transport.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import type { Apply } from './group.ts'
import type { ModelServer } from './network.ts'
import type { PaymentsBug } from './payments.ts'

export type PlantedBug = {
  readonly customers?: (apply: Apply<CustomersCommand>) => Apply<CustomersCommand>
  readonly products?: (apply: Apply<ProductsCommand>) => Apply<ProductsCommand>
  readonly ports?: (ports: Ports, server: ModelServer) => Ports
  readonly payments?: PaymentsBug
  /** Between the SDK and the network. */
  readonly stripe?: (transport: Transport) => Transport
  readonly groupTimeMoved?: (tables: TableSession, groupTimeMs: number) => Promise<unknown>
}

export const bugs: Readonly<Record<string, PlantedBug>> = {
  'no ceiling is checked': {
    products: replacing('reserve', (apply, body, tables, nowMs) => {
      const lines = body.lines.map((line) => ({ ...line, ceiling: 1_000_000 }))
      return apply({ ...body, lines }, tables, nowMs)
    }),
  },
  'the buyer does not get a lower price': {
    products: replacing('reserve', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      const row = await tables.get(reservations, { purchase_id: body.purchaseId })
      if (!outcome.ok || row?.state !== 'held') return outcome
      const lines = row.lines.map((line) => {
        const asked = body.lines.find(({ item }) => item.serial === line.serial)
        return { ...line, price: asked?.ceiling ?? line.price }
      })
      tables.put(reservations, { ...row, lines })
      return succeed({ state: row.state, lines })
    }),
  },
  'lines without enough units are left out': {
    products: replacing('reserve', async (apply, body, tables, nowMs) => {
      const rows = await Promise.all(
        body.lines.map(({ item: { serial } }) => tables.get(items, { serial })),
      )
      const lines = body.lines.filter((line, n) => (rows[n]?.quantity ?? 0) >= line.quantity)
      return apply(lines.length === 0 ? body : { ...body, lines }, tables, nowMs)
    }),
  },
  'confirming twice sells twice': {
    products: replacing('confirm', async (apply, body, tables, nowMs) => {
      const row = await tables.get(reservations, { purchase_id: body.purchaseId })
      if (row?.state === 'confirmed') {
        tables.put(reservations, { ...row, state: 'held' })
        for (const { serial, quantity } of row.lines) {
          const item = await tables.get(items, { serial })
          if (item !== undefined) tables.put(items, { ...item, held: item.held + quantity })
        }
      }
      return apply(body, tables, nowMs)
    }),
  },
  'releasing an unknown purchase has no effect': {
    products: replacing('release', async (apply, body, tables, nowMs) => {
      const key = { purchase_id: body.purchaseId }
      const isKnown = (await tables.get(reservations, key)) !== undefined
      const outcome = await apply(body, tables, nowMs)
      if (!isKnown) tables.remove(reservations, key)
      return outcome
    }),
  },
  'a failure leaves the cart locked': {
    customers: whenAdvancedTo('failed', async ({ tables, purchaseId, tokenHash }) => {
      const cart = await tables.get(carts, { token_hash: tokenHash })
      if (cart !== undefined) tables.put(carts, { ...cart, locked_by: purchaseId })
    }),
  },
  'bought units stay in the cart': {
    customers: whenAdvancedTo('completed', async ({ tables, purchaseId, tokenHash }) => {
      const purchase = await tables.get(purchases, { id: purchaseId })
      const lines = purchase?.lines.map(({ itemId, quantity, ceiling }) => ({
        itemId,
        quantity,
        price: ceiling,
      }))
      tables.put(carts, {
        token_hash: tokenHash,
        lines: lines ?? [],
        locked_by: null,
        base: null,
        delivery: null,
      })
    }),
  },
  'a purchase counts as one unit': {
    customers: whenAdvancedTo('completed', async ({ tables, purchaseId }) => {
      const purchase = await tables.get(purchases, { id: purchaseId })
      const key = { role: 'buyer', id: purchase?.buyer_id ?? 0 } as const
      const buyer = await tables.get(accounts, key)
      const units = purchase?.lines.reduce((sum, { quantity }) => sum + quantity, 0) ?? 0
      if (buyer === undefined) return
      tables.put(accounts, { ...buyer, items_purchased: buyer.items_purchased - units + 1 })
    }),
  },
  'an open purchase does not lock the cart': {
    customers: replacing('openPurchase', async (apply, body, tables, nowMs) => {
      const outcome = await apply(body, tables, nowMs)
      const cart = await tables.get(carts, { token_hash: body.tokenHash })
      if (outcome.ok && cart !== undefined) tables.put(carts, { ...cart, locked_by: null })
      return outcome
    }),
  },
  'neither claims nor transitions are checked': {
    customers: replacing('advancePurchase', async (apply, body, tables, nowMs) => {
      const row = await tables.get(purchases, { id: body.purchaseId })
      const state = before[body.to]
      if (row !== undefined) tables.put(purchases, { ...row, state, claim: body.claim })
      return apply(body, tables, nowMs)
    }),
  },
  'a claim never expires': {
    customers: replacing('claimPurchase', (apply, body, tables) => apply(body, tables, 0)),
  },
  'recovery charges': {
    ports: (ports, { name }) => {
      if (!name.startsWith('recovery')) return ports
      const { records, payments } = ports
      const getPayment: typeof payments.getPayment = async (reference, deadline) => {
        const found = await payments.getPayment(reference, deadline)
        const { total: amount } = await records.get(reference, deadline ?? { atUnixMs: Infinity })
        if (found.status !== 'UNKNOWN') return found
        return payments.processPayment({ reference, amount, card: anyCard }, deadline)
      }
      return { ...ports, payments: { ...payments, getPayment } }
    },
  },
  'payments are not voided': {
    ports: (ports) => ({
      ...ports,
      payments: { ...ports.payments, voidPayment: async () => ({ status: 'VOIDED' }) },
    }),
  },
  'units are not released': {
    ports: (ports) => ({
      ...ports,
      reservations: { ...ports.reservations, release: async () => undefined },
    }),
  },
  'a charge without an answer counts as declined': { ports: declinedWhen(() => true) },
  'a fault counts as declined': { ports: declinedWhen(({ definite }) => definite) },
  'voiding an unknown payment has no effect': {
    payments: 'voiding an unknown payment has no effect',
  },
  'a repeated charge charges again': { payments: 'a repeated charge charges again' },
}

/** Only scenarios with copies of one saved cart show these. */
export const copyBugs: Readonly<Record<string, PlantedBug>> = {
  'a purchase marks no copies of the saved cart': {
    customers: replacing('openPurchase', (apply, { inAdditionTo: _, ...body }, tables, nowMs) =>
      apply(body, tables, nowMs),
    ),
  },
}

/** Treats an error of the payment service as a decline. */
function declinedWhen(isTaken: (error: AppError) => boolean): (ports: Ports) => Ports {
  return (ports) => {
    const { payments } = ports
    const processPayment: typeof payments.processPayment = async (request, deadline) => {
      try {
        return await payments.processPayment(request, deadline)
      } catch (error) {
        if (!(error instanceof AppError) || !isTaken(error)) throw error
        const charged = { amount: request.amount, last4: '4242' }
        return { status: 'DECLINED', reason: 'PROCESSING_ERROR', charged }
      }
    }
    return { ...ports, payments: { ...payments, processPayment } }
  }
}

const anyCard: Card = { name: 'A', number: '4242', expiration: '12/99', securityCode: '123' }

/** A state from which each state can be reached. */
const before = {
  queued: 'pending',
  reserved: 'pending',
  unpaid: 'reserved',
  review: 'reserved',
  approved: 'review',
  paid: 'reserved',
  completed: 'paid',
  releasing: 'reserved',
  failed: 'releasing',
} as const satisfies Record<Exclude<PurchaseState, 'pending' | 'admitted'>, PurchaseState>

type Typed = { readonly type: string }

export const hidingBugs: Readonly<Record<string, PlantedBug>> = {
  'a hidden item can be reserved': {
    products: replacing('setItemHidden', (apply, body, tables, nowMs) =>
      apply({ ...body, isHidden: false }, tables, nowMs),
    ),
  },
  'the items of a suspended seller can be reserved': {
    products: replacing('setSellerStanding', async () => succeed({})),
  },
}

/** Replaces how commands of one type are applied. */
export function replacing<Body extends Typed, Type extends Body['type']>(
  type: Type,
  other: (
    apply: Apply<Body>,
    body: Extract<Body, { readonly type: Type }>,
    tables: TableSession,
    groupTimeMs: number,
  ) => Promise<Outcome<unknown>>,
): (apply: Apply<Body>) => Apply<Body> {
  const isMeant = (body: Body): body is Extract<Body, { readonly type: Type }> => body.type === type
  return (apply) => (body, tables, groupTimeMs) =>
    isMeant(body) ? other(apply, body, tables, groupTimeMs) : apply(body, tables, groupTimeMs)
}

type Advanced = {
  readonly tables: TableSession
  readonly purchaseId: string
  readonly tokenHash: string
}

/** Runs `besides` after a purchase has ended. */
function whenAdvancedTo(
  state: 'completed' | 'failed',
  besides: (advanced: Advanced) => Promise<void>,
): (apply: Apply<CustomersCommand>) => Apply<CustomersCommand> {
  return (apply) => async (body, tables, groupTimeMs) => {
    const outcome = await apply(body, tables, groupTimeMs)
    if (body.type !== 'advancePurchase' || body.to !== state || !outcome.ok) return outcome
    const row = await tables.get(purchases, { id: body.purchaseId })
    if (row !== undefined) {
      await besides({ tables, purchaseId: row.id, tokenHash: row.token_hash })
    }
    return outcome
  }
}
