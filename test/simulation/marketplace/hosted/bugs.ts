/** Planted bugs about payments on Stripe's page: see ../bugs.ts. */
import type { HostedPayments, Ports } from '../../../../purchases/ports.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { type PlantedBug, replacing } from '../bugs.ts'
import { hinted } from './payers.ts'

type Others = (real: HostedPayments, ports: Ports) => Partial<HostedPayments>

function inAdapter(others: Others, isMeant = (_server: string) => true): PlantedBug {
  return {
    ports(ports, { name }) {
      const { hosted } = ports
      if (hosted === undefined || !isMeant(name)) return ports
      return { ...ports, hosted: { ...hosted, ...others(hosted, ports) } }
    },
  }
}

/** It says VOIDED without doing anything. */
const notVoiding = (status: 'UNPAID' | 'AUTHORIZED'): PlantedBug =>
  inAdapter((real) => ({
    async voidPayment(checkout, by) {
      const isSkipped = (await real.getPayment(checkout, by)).status === status
      return isSkipped ? { status: 'VOIDED' } : await real.voidPayment(checkout, by)
    },
  }))

async function captureIfHeld(
  real: HostedPayments,
  ...[checkout, by]: Parameters<HostedPayments['getPayment']>
) {
  const payment = await real.getPayment(checkout, by)
  if (payment.status !== 'AUTHORIZED') return payment
  return await real.capturePayment({ ...checkout, amount: payment.charged.amount }, by)
}

const isRefund = (path: string): boolean => path.startsWith('/v1/refunds')

export const hostedBugs: Readonly<Record<string, PlantedBug>> = {
  'a late payment is kept': inAdapter((real) => ({
    async voidPayment(checkout, by) {
      const isKept = (await captureIfHeld(real, checkout, by)).status === 'APPROVED'
      return isKept ? { status: 'VOIDED' } : await real.voidPayment(checkout, by)
    },
  })),
  'a late payment stays authorized': notVoiding('AUTHORIZED'),
  'the page stays open': notVoiding('UNPAID'),
  'a payment is captured before its record': inAdapter((real) => ({
    getPayment: (checkout, by) => captureIfHeld(real, checkout, by),
  })),
  'an authorization counts as captured': inAdapter((real) => ({
    async capturePayment(checkout, by) {
      const payment = await real.getPayment(checkout, by)
      return payment.status === 'AUTHORIZED' ? { ...payment, status: 'APPROVED' } : payment
    },
  })),
  'a webhook is trusted': inAdapter(
    (_, { records }) => ({
      async getPayment({ reference }, by = { atUnixMs: Infinity }) {
        const { total: amount } = await records.get(reference, by)
        return { status: 'AUTHORIZED', authorizationId: 'pi', charged: { amount, last4: '4242' } }
      },
    }),
    (server) => server === hinted,
  ),
  'only a webhook tells of a payment': inAdapter(
    () => ({ getPayment: async () => ({ status: 'UNPAID' }) }),
    (server) => server !== hinted,
  ),
  'a cancellation overrules an approval': {
    customers: replacing('cancelPurchase', async (apply, body, tables, nowMs) => {
      const row = await tables.get(purchases, { id: body.purchaseId })
      if (row?.state !== 'approved' && row?.state !== 'paid') return apply(body, tables, nowMs)
      tables.put(purchases, { ...row, state: 'unpaid', claimed_by: '' })
      return apply(body, tables, nowMs)
    }),
  },
  'the wait for a payment never ends': {
    customers: replacing('advancePurchase', (apply, body, ...rest) =>
      apply(body.to === 'unpaid' ? { ...body, claimSeconds: 86_400 } : body, ...rest),
    ),
  },
  'a buyer can hold any number of units': {
    customers: replacing('openHostedPurchase', (apply, body, ...rest) =>
      apply({ ...body, unitsMax: 0 }, ...rest),
    ),
  },
  'a refund has no idempotency key': {
    stripe: (send) => (request, timeoutMs) => {
      const { 'idempotency-key': _, ...headers } = request.headers
      return send(isRefund(request.path) ? { ...request, headers } : request, timeoutMs)
    },
  },
}

/** Random scenarios seldom have a death or a fault at the right moment for these. */
export const refundBugs: Readonly<Record<string, PlantedBug>> = {
  'a refund relies on its idempotency key': {
    stripe: (send) => async (request, timeoutMs) => {
      const response = await send(request, timeoutMs)
      if (!isRefund(request.path) || request.method !== 'GET') return response
      return { ...response, body: JSON.stringify({ ...JSON.parse(response.body), data: [] }) }
    },
  },
  'a 429 counts as a refund': inAdapter((real) => ({
    refundPayment: (request, by) =>
      real.refundPayment(request, by).catch((error) => {
        if (error.status === 429) return 'REFUNDED'
        throw error
      }),
  })),
}
