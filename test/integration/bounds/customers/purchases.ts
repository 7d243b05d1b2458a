/** Carts and purchases: lines × senders, lines × sessions, and a full queue. */
import { ALL_NOTES_LENGTH_MAX } from '../../../../common/orders/buyer-details.ts'
import { itemLimits } from '../../../../common/listings.ts'
import { shippingLimits } from '../../../../common/orders/shipping.ts'
import { addresses } from '../../../../db-customers/addresses/tables.ts'
import { MARKS_MAX } from '../../../../db-customers/carts/copies.ts'
import { CART_LINES_MAX } from '../../../../db-customers/fields.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { inAnyOrder, letters, newId, text, times, usd } from '../values.ts'
import {
  account,
  client,
  type Customers,
  logIn,
  newAccount,
  newRecipient,
  newSession,
  type Session,
  SESSIONS,
  story,
} from './people.ts'

const price = usd(100)
const lines = times(CART_LINES_MAX, (serial) => ({ itemId: `99-${serial}`, quantity: 10 }))
const senders = times(CART_LINES_MAX, (id) => `${letters(32)}/${id}`)
const claim = { claimedBy: letters(128), claimSeconds: 10 }

const addition = (line: object) => ({ ...line, price, renames: 1, available: 1_000 })

const deliveryFor = (session: Session) => ({
  ...session,
  addressId: letters(128),
  recipient: newRecipient(),
  pickup: times(shippingLimits.pickup, Number),
})

/** `linesOf`: those that the postage of a sender is for. */
const acceptanceFor = (session: Session, linesOf: (place: number) => readonly object[]) => ({
  ...session,
  prices: inAnyOrder(lines).map(addition),
  postage: senders.map((sender, place) => ({ sender, amount: 1, lines: linesOf(place) })),
})

export const newPurchase = (session: Session) => ({
  ...session,
  ...claim,
  purchaseId: newId(),
  inAdditionTo: [] as string[],
  cardLast4: '4242',
  cardTag: letters(16),
  address: client.address,
})

const details = {
  email: `${letters(64)}@${letters(60)}.example`,
  collector: text(100),
  notes: times(100, (sellerId) => ({ sellerId, text: text(ALL_NOTES_LENGTH_MAX / 100) })),
}

const hosted = { provider: letters(32), returnUrl: letters(4_096), limitSeconds: 600, unitsMax: 0 }

export const stepOf = ({ purchaseId }: { purchaseId: string }, to: string, more: object = {}) => ({
  purchaseId,
  claim: 1,
  to,
  lines: [],
  authorizationId: letters(128),
  claimSeconds: 10,
  failureCode: '',
  failureMessage: '',
  ...more,
})

async function fillCart(group: Customers, session: Session) {
  const requests = lines.map((line) => ({ ...session, ...addition(line) }))
  await group.prepare('addToCart', ...requests)
}

export const cartStory = story({
  name: 'a full cart, with a copy in each session',
  commands: [
    ...['addToCart', 'removeFromCart', 'clearCart', 'saveCart', 'mergeCart', 'acceptCartPrices'],
    ...['setDelivery', 'eraseAddress', 'keepAddress', 'dropAddresses', 'openPurchase'],
  ] as const,
  async run(group) {
    await group.prepare('createAccount', newAccount())
    const session = await logIn(group)
    await fillCart(group, session)
    await group.prepare('setDelivery', deliveryFor(session))
    await group.copyRow(addresses, 300, { id: 'n::text', place: 'place + n' })
    await group.check('medium', 'setDelivery', deliveryFor(session))
    await group.check(
      'medium',
      'acceptCartPrices',
      acceptanceFor(session, () => lines),
    )
    await group.check('medium', 'removeFromCart', { ...session, ...lines[0] })
    await group.check('medium', 'addToCart', { ...session, ...addition(lines[0] ?? {}) })
    await group.check('medium', 'saveCart', session)
    await group.check('medium', 'mergeCart', session)

    // Purchases from other sessions give each line of each copy the most marks.
    const inAdditionTo: string[] = []
    for (let marks = 0; marks < MARKS_MAX; marks += 1) {
      const purchase = { ...newPurchase(await logIn(group)), inAdditionTo: [...inAdditionTo] }
      await group.prepare('openPurchase', purchase)
      inAdditionTo.push(purchase.purchaseId)
    }
    const other = await logIn(group, SESSIONS - MARKS_MAX - 2)
    await group.check('small', 'createSession', newSession())
    await group.check('large', 'openPurchase', { ...newPurchase(session), inAdditionTo, details })
    await group.check('small', 'clearCart', other)

    await group.check('small', 'eraseAddress', {
      buyerId: account.id,
      addressId: '1',
      purchases: 0,
    })
    const addressId = `${letters(32)}/${letters(91)}`
    await group.check('small', 'keepAddress', { addressId, recipient: newRecipient() })
    await group.copyRow(addresses, 1_000, { id: 'id || n' }, 'buyer_id IS NULL')
    await group.check('large', 'dropAddresses', { ids: times(1_000, (n) => `${addressId}${n}`) })
  },
})

export const purchaseStory = story({
  name: 'the longest purchases, and a full queue',
  commands: [
    ...['openHostedPurchase', 'advancePurchase', 'claimPurchase', 'claimUnpaidPurchase'],
    ...['cancelPurchase', 'decideReview', 'admitPurchases', 'openRefund', 'advanceRefund'],
    'openPickupPurchase',
    'countDeclines',
    'setStanding',
  ] as const,
  async run(group) {
    await group.prepare('createAccount', newAccount())
    const first = await logIn(group)
    await fillCart(group, first)
    await group.prepare('saveCart', first)

    const inAdditionTo: string[] = []
    async function newHostedPurchase() {
      const session = await logIn(group)
      await group.prepare('setDelivery', deliveryFor(session))
      // Each line has one sender.
      await group.prepare(
        'acceptCartPrices',
        acceptanceFor(session, (at) => lines.slice(at, at + 1)),
      )
      const purchase = { ...newPurchase(session), ...hosted, inAdditionTo: [...inAdditionTo] }
      inAdditionTo.push(purchase.purchaseId)
      return purchase
    }
    const bought = await newHostedPurchase()
    const left = await newHostedPurchase()
    const queued = await newHostedPurchase()
    await group.prepare('openHostedPurchase', bought, left)
    const collected = await newHostedPurchase()
    await logIn(group, SESSIONS - 5)
    await group.check('large', 'openHostedPurchase', queued)
    await group.check('large', 'openPickupPurchase', { ...collected, mode: 'live' })
    const named = () => ({ name: text(itemLimits.itemNameMax), soldBy: letters(32) })
    const reserved = {
      lines: lines.map((line) => ({ ...line, ...named(), sellerId: 1, price })),
      postage: { senders: senders.map((sender) => ({ sender, amount: 1 })) },
    }
    const checkout = { id: letters(255), url: letters(4_096) }

    for (const purchase of [bought, left]) {
      await group.check('medium', 'advancePurchase', stepOf(purchase, 'RESERVED', reserved))
      await group.check('medium', 'advancePurchase', stepOf(purchase, 'UNPAID', { checkout }))
    }
    await group.check('medium', 'cancelPurchase', { ...left, buyerId: account.id })

    const declines = { count: 100, cardTags: times(20, () => letters(16)) }
    await group.check('small', 'countDeclines', { ...bought, ...declines })
    const payment = { authorizationId: letters(128), last4: '4242', tag: letters(16) }
    await group.check('medium', 'claimUnpaidPurchase', { ...bought, expected: 1, payment })
    const [rule, decidedBy, note] = times(3, () => text(500))
    const screening = {
      verdict: 'review',
      lackedFacts: false,
      approvesAtLimit: true,
      rule,
      decidedBy,
      note,
    }
    await group.check(
      'medium',
      'advancePurchase',
      stepOf(bought, 'REVIEW', { claim: 2, screening }),
    )
    await group.check('medium', 'decideReview', { ...bought, approve: true, note })
    await group.check('medium', 'claimPurchase', { ...bought, expected: 3 })
    await group.check('medium', 'advancePurchase', stepOf(bought, 'PAID', { claim: 4 }))
    const boughtTogether = lines.slice(0, 3).map((line) => ({ ...line, ...named() }))
    await group.check(
      'medium',
      'advancePurchase',
      stepOf(bought, 'COMPLETED', { claim: 4, boughtTogether }),
    )

    const refund = {
      refundId: newId(),
      sellerId: 0,
      restock: true,
      reason: note,
      postageOf: senders,
    }
    await group.check('small', 'openRefund', { ...bought, ...refund, lines })
    for (const to of ['repaid', 'completed'])
      await group.check('small', 'advanceRefund', { ...refund, to })

    await group.check('small', 'advancePurchase', stepOf(queued, 'QUEUED', { queueMax: 1_000 }))
    const [{ lines: longest } = {}] = await group.rows<{ lines?: unknown }>(
      "SELECT lines FROM state.purchases WHERE state = 'completed'",
    )
    await group.alter("DELETE FROM state.purchases WHERE state <> 'queued'")
    await group.copyRow(purchases, 199, { id: 'n::text', serial: 'serial + n' })
    await group.alter(`
      INSERT INTO state.tickets SELECT 'standard', n, n FROM generate_series(1, 199) AS n;
      UPDATE state.queues SET lanes = jsonb_set(lanes, '{standard,joined}', '200')`)
    await group.check('large', 'admitPurchases', { ...claim, count: 100 })

    await group.alter('UPDATE state.purchases SET lines = $1', [JSON.stringify(longest)])
    await group.check('medium', 'setStanding', { account, decision: 'suspend', reason: note })
    await group.checkTime('large', 5_000, "SELECT FROM state.purchases WHERE state <> 'releasing'")
  },
})
