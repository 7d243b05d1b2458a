/** Purchases as operators see them, and the decision about one that is under review. */
import { z } from 'zod'
import { factTypes, gatherFacts, type Subject } from '../../buyer/screening/facts.ts'
import { whyScreened } from '../../buyer/screening/words.ts'
import { AppError } from '../../common/errors.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import { postageLeftIn, sumOfPostage } from '../../common/orders/shipping.ts'
import { purchaseIn, purchaseOf } from '../../purchases/groups/records.ts'
import type { Purchase } from '../../purchases/ports.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { refundLists, timeOf } from '../../roles/server/wire.ts'
import { type HoldBody, type ManagedPurchaseBody, purchase, purchaseDetail } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { finishing, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { readHold, readOffSale } from './holds.ts'
import { buyerOf, lookUpNames, type NameOf, sellerOf } from './names.ts'
import { checked, type OfficeCall, pageOf, Parts } from './office.ts'
import { orderBodies } from './orders.ts'

const define = operationsOf('Purchases and orders')

function namesIn(call: OfficeCall, purchases: readonly Purchase[]): Promise<NameOf> {
  const lines = purchases.flatMap((purchase) => purchase.lines)
  const sellers = lines.map(({ reserved }) => reserved && sellerOf(reserved))
  return lookUpNames(call, [...purchases.map(buyerOf), ...sellers])
}

export async function purchaseBody(
  call: OfficeCall,
  purchase: Purchase,
): Promise<ManagedPurchaseBody> {
  return await withHold(call, purchase, await namesIn(call, [purchase]))
}

async function withHold(
  call: OfficeCall,
  purchase: Purchase,
  nameOf: NameOf,
): Promise<ManagedPurchaseBody> {
  const hold = await readHold(call, purchase)
  return { ...bodyOf(purchase, nameOf, hold), ...(hold && { hold }) }
}

function bodyOf(
  purchase: Purchase,
  nameOf: NameOf,
  hold: HoldBody | undefined,
): ManagedPurchaseBody {
  const { id, state, total, cardLast4, failure = null, transitions } = purchase
  const lines = purchase.lines.map(({ itemId, quantity, refunded, ceiling, reserved }) => ({
    itemId,
    name: reserved?.name ?? null,
    seller: nameOf(reserved && sellerOf(reserved)),
    ...(reserved?.soldBy && { soldBy: reserved.soldBy }),
    price: reserved?.price ?? ceiling,
    quantity,
    refunded,
  }))
  const postage = purchase.postage.map(({ sender, amount, isRefunded, refunded }) => {
    const [sellerId, soldBy] = sender.split('/').reverse()
    const seller = nameOf(sellerOf({ sellerId: Number(sellerId), soldBy }))
    return {
      sender,
      seller,
      ...(soldBy && { soldBy }),
      amount: { ...total, amount },
      isRefunded,
      ...(refunded && { refunded: { ...total, amount: refunded } }),
    }
  })
  const left = lines.reduce(
    (sum, { price, quantity, refunded }) => sum + price.amount * (quantity - refunded),
    sumOfPostage(postageLeftIn(purchase)) - (purchase.adjusted ?? 0),
  )
  return {
    id,
    state,
    lines,
    postage,
    total,
    cardLast4,
    ...(isAtPickup(purchase.checkout) && { paysAtPickup: true }),
    failure,
    buyer: nameOf(buyerOf(purchase)),
    refundable: { ...total, amount: state === 'completed' ? Math.max(0, left) : 0 },
    payBy: state === 'unpaid' ? timeOf(purchase.claimExpiresAtMs) : null,
    screening: screeningOf(purchase, hold),
    ...refundLists(purchase.refunds),
    steps: transitions.map((step) => ({ state: step.state, at: timeOf(step.atMs) })),
    createdAt: timeOf(transitions[0]?.atMs ?? 0),
  }
}

function screeningOf(
  purchase: Purchase,
  hold: HoldBody | undefined,
): ManagedPurchaseBody['screening'] {
  if (purchase.screening === undefined) return null
  const { approvesAtLimit, decidedBy, ...rest } = purchase.screening
  const approves = approvesAtLimit && !hold?.offSale.length
  const at = timeOf(purchase.claimExpiresAtMs)
  const limit = purchase.state === 'review' ? { at, approves } : null
  return { ...rest, why: whyScreened(rest, purchase.facts), limit, decidedBy: decidedBy || null }
}

/** PURCHASE_NOT_FOUND */
export async function readPurchase(call: OfficeCall, id: string): Promise<Purchase> {
  const request = { context: {}, purchaseId: checked(requests.purchaseKey, { id }).id }
  return purchaseIn(await call.office.customers.getPurchase(request, call.withDeadline()))
}

export const getPurchase = define({
  route: 'GET /v1/purchases/{id}',
  summary: 'Show a purchase, with its refunds, orders and facts',
  params: requests.purchaseKey,
  answer: purchaseDetail,
  problems: ['PURCHASE_NOT_FOUND'],
  async run(call, { id }) {
    const found = await readPurchase(call, id)
    const { products } = call.office
    const parts = new Parts(call)
    const subjects = Object.keys(factTypes) as Subject[]
    const [purchase, orders = [], known = {}] = await Promise.all([
      purchaseBody(call, found),
      parts.read('Its orders', async (part) => {
        // It has at most one order for each of its lines.
        const request = { context: {}, purchaseId: id, limit: field.PAGE_LIMIT_MAX }
        return orderBodies(
          part,
          (await products.listManagedOrders(request, part.withDeadline())).orders,
        )
      }),
      parts.read('Its facts', (part) =>
        gatherFacts(subjects, { purchase: found, products, ...part.withDeadline() }),
      ),
    ])
    const facts = Object.entries<object>(known).flatMap(([subject, about]) =>
      Object.entries(about).map(([name, value]) => {
        return { name: `${subject}.${name}`, value: JSON.stringify(value) }
      }),
    )
    return { purchase, orders, facts, missing: parts.missing }
  },
})

const wireLists = {
  all: 'NEWEST',
  screened: 'SCREENED',
  review: 'UNDER_REVIEW',
  unpaid: 'WAITING_FOR_PAYMENT',
} as const

export const listPurchases = define({
  route: 'GET /v1/purchases',
  summary: 'List purchases: all, those for which a rule has fired, under review, or unpaid',
  query: requests.page
    .extend({
      which: requests.oneOf('all', 'screened', 'review', 'unpaid'),
      buyerId: requests.id.optional(),
    })
    .refine(({ which, buyerId }) => which === 'all' || buyerId === undefined, {
      path: ['which'],
      error: 'must be all for the purchases of one buyer',
    }),
  answer: page(purchase),
  async run(call, query) {
    const { which, buyerId, cursor = '', limit } = query
    const { customers } = call.office
    const request = { context: {}, cursor, limit }
    const page = await (buyerId === undefined
      ? customers.browsePurchases({ ...request, which: wireLists[which] }, call.withDeadline())
      : customers.listPurchases({ ...request, buyerId }, call.withDeadline()))
    const purchases = page.purchases.map(purchaseOf)
    const nameOf = await namesIn(call, purchases)
    const bodies = await Promise.all(purchases.map((purchase) => withHold(call, purchase, nameOf)))
    return pageOf(bodies, '/v1/purchases', query, page.nextCursor)
  },
})

export const decideReview = define({
  route: 'POST /v1/purchases/{id}/review',
  summary: 'Approve or refuse a purchase that is under review',
  description:
    'A buyer server ends the purchase within seconds. An approval is refused while `hold.offSale` ' +
    'has an item that `despite` does not name.',
  params: requests.purchaseKey,
  body: z.strictObject({
    approve: requests.flag,
    note: requests.note,
    despite: z
      .array(field.itemId, { error: 'must be a list' })
      .max(100, { error: 'must have at most 100 entries' })
      .default([])
      .meta({ description: 'The items in `hold.offSale` that you have seen, and approve anyway.' }),
  }),
  answer: purchase,
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  async run(call, { id: purchaseId, approve, note, despite }) {
    const purchase = await readPurchase(call, purchaseId)
    const offSale = approve && purchase.state === 'review' ? await readOffSale(call, purchase) : []
    const unseen = offSale.find(({ itemId }) => !despite.includes(itemId))
    if (unseen !== undefined) {
      const message = `Nothing is approved. Look at the purchase again, because ${unseen.text}`
      throw new AppError('ILLEGAL_TRANSITION', { message })
    }
    const entry = {
      action: approve ? 'approve purchase' : 'refuse purchase',
      subject: `purchase ${purchaseId}`,
      note,
      account: buyerOf(purchase),
    }
    const decided = await withAuditLog(call, entry, ({ context }) => {
      const decision = { context: context('decide'), purchaseId, approve, note }
      return call.office.customers.decideReview(decision, call.withDeadline())
    })
    return await finishing('The review is decided.', () => purchaseBody(call, purchaseIn(decided)))
  },
})
