/** More planted bugs: in two-step payments, screening, the queue and refunds. See bugs.ts. */
import type { Ports } from '../../../purchases/ports.ts'
import { noneQueued, waitingIn } from '../../../common/fair-queue.ts'
import { accounts } from '../../../db-customers/accounts/tables.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import { queues, theQueue, tickets } from '../../../db-customers/queue/tables.ts'
import { refunds } from '../../../db-customers/refunds/tables.ts'
import { refunds as counted } from '../../../db-products/sales/tables.ts'
import { type PlantedBug, replacing } from './bugs.ts'

/** Replaces some calls of the payment service. */
function paying(other: (ports: Ports) => Partial<Ports['payments']>): PlantedBug {
  return { ports: (ports) => ({ ...ports, payments: { ...ports.payments, ...other(ports) } }) }
}

export const waitingBugs: Readonly<Record<string, PlantedBug>> = {
  'authorizing takes the money': paying(({ payments }) => ({
    authorizePayment: async (request, deadline) => {
      const payment = await payments.processPayment(request, deadline)
      return payment.status === 'APPROVED' ? { ...payment, status: 'AUTHORIZED' } : payment
    },
  })),
  'an authorization is never captured': paying(() => ({
    capturePayment: async ({ reference, amount }) => ({
      status: 'APPROVED',
      authorizationId: reference,
      charged: { amount, last4: '4242' },
    }),
  })),
  'an authorization is not voided': paying(({ payments }) => ({
    voidPayment: async (reference, deadline) => {
      const { status } = await payments.getPayment(reference, deadline)
      if (status === 'AUTHORIZED') return { status: 'VOIDED' }
      return await payments.voidPayment(reference, deadline)
    },
  })),
  'a voided authorization can be captured': { payments: 'a voided authorization can be captured' },

  'the queue comes before screening': {
    ports: (ports) => ({
      ...ports,
      screen: async (purchase, deadline) =>
        purchase.state === 'pending' ? undefined : ports.screen(purchase, deadline),
    }),
  },
  'a purchase from the queue is not screened again': {
    ports: (ports) => ({
      ...ports,
      screen: async (purchase, deadline) =>
        purchase.authorizationId ? undefined : ports.screen(purchase, deadline),
    }),
  },
  'a review ends with the claim of its server': {
    customers: replacing('advancePurchase', (apply, body, tables, nowMs) =>
      apply({ ...body, claimSeconds: 10 }, tables, nowMs),
    ),
  },
  'refusing a review approves it': {
    customers: replacing('decideReview', (apply, body, tables, nowMs) =>
      apply({ ...body, approve: true }, tables, nowMs),
    ),
  },

  'the queue has no bound': {
    customers: replacing('advancePurchase', (apply, body, tables, nowMs) =>
      apply({ ...body, queueMax: 1_000 }, tables, nowMs),
    ),
  },
  'only its own server serves a queued purchase': {
    ports: (ports, { name }) => {
      const admit = async () => ({ purchases: [], queued: noneQueued })
      return name.startsWith('recovery')
        ? { ...ports, records: { ...ports.records, admit } }
        : ports
    },
  },
  'guests are never served': {
    customers: replacing('admitPurchases', async (apply, body, tables, nowMs) => {
      const lanes = (await tables.get(queues, theQueue))?.lanes
      const guest = lanes && { ...lanes.guest, served: lanes.guest.joined }
      if (lanes && guest) tables.put(queues, { ...theQueue, lanes: { ...lanes, guest } })
      return apply(body, tables, nowMs)
    }),
  },
  'the last in a lane is served first': {
    customers: replacing('admitPurchases', async (apply, body, tables, nowMs) => {
      const lanes = (await tables.get(queues, theQueue))?.lanes
      for (const tier of ['premium', 'standard', 'guest'] as const) {
        if (lanes === undefined || waitingIn(lanes, tier) < 2) continue
        const first = await tables.get(tickets, { tier, number: lanes[tier].served })
        const last = await tables.get(tickets, { tier, number: lanes[tier].joined - 1 })
        if (first && last) tables.put(tickets, { ...first, purchase_id: last.purchase_id })
        if (first && last) tables.put(tickets, { ...last, purchase_id: first.purchase_id })
      }
      return apply({ ...body, count: 1 }, tables, nowMs)
    }),
  },

  'a repeated refund refunds again': { payments: 'a repeated refund refunds again' },
  'a declined refund counts as made': paying(({ payments }) => ({
    refundPayment: (request, by) => payments.refundPayment(request, by).then(() => 'REFUNDED'),
  })),
  'a unit can be refunded twice': {
    customers: replacing('openRefund', async (apply, body, tables, nowMs) => {
      const row = await tables.get(purchases, { id: body.purchaseId })
      const lines = row?.lines.map((line) => ({ ...line, refunded: 0 })) ?? []
      if (row !== undefined) tables.put(purchases, { ...row, lines })
      return apply(body, tables, nowMs)
    }),
  },
  'a repeated refund is counted again': {
    products: replacing('countRefund', (apply, body, tables, nowMs) => {
      tables.remove(counted, { refund_id: body.refundId })
      return apply(body, tables, nowMs)
    }),
  },
  'every refund restocks': {
    products: replacing('countRefund', (apply, body, tables, nowMs) =>
      apply({ ...body, restock: true }, tables, nowMs),
    ),
  },
  'refunded units still count as purchased': {
    customers: replacing('advanceRefund', async (apply, body, tables, nowMs) => {
      const id = (await tables.get(refunds, { id: body.refundId }))?.purchase_id ?? ''
      const buyerId = (await tables.get(purchases, { id }))?.buyer_id ?? 0
      const before = await tables.get(accounts, { role: 'buyer', id: buyerId })
      const outcome = await apply(body, tables, nowMs)
      if (before !== undefined) tables.put(accounts, before)
      return outcome
    }),
  },
}
