/** Purchases as they have happened before a disaster, made by the real code. */
import { drive } from '../../../../purchases/drive.ts'
import { assert } from '../../../../common/assert.ts'
import { type ItemId, itemId } from '../../../../common/ids.ts'
import { senderOf } from '../../../../common/orders/shipping.ts'
import { slotStart } from '../../../../common/product-groups.ts'
import { stores } from '../../../../db-products/stores/tables.ts'
import { ordersIn } from '../../../../operations/audit/checks/books.ts'
import { newWrite, withDeadline } from '../../../../operations/cluster/office/calls.ts'
import { card } from '../market.ts'
import { addressId, deadline, id, Parts } from './parts.ts'

export type Story = {
  /** Of the items in the cart, each with two units at 100. Each group has a seller of its own. */
  readonly groups: readonly number[]
  /** It falls after the cart is filled. */
  readonly price?: number
  readonly isQueued?: boolean
  readonly review?: 'approved' | 'refused'
  readonly isDeclined?: boolean
  /** One unit goes back, and then the rest. */
  readonly isRefunded?: boolean
  /** Of each seller, as the cart has shown it and as it is paid. Without it, there is no address. */
  readonly postage?: { readonly seen: number; readonly paid: number }
  /** Its buyer pays each seller at the pickup. */
  readonly isAtPickup?: boolean
  /** What happens to the first order afterwards. */
  readonly acts?: readonly Act[]
}

/** Each is for one unit, but `cancel the rest` and `refund the sale`. An amount is a unit's price. */
export type Act =
  | ('ship' | 'cancel' | 'cancel the rest' | 'return' | 'refund the sale' | 'an amount')
  | `dispute ${'lost' | 'won' | 'of a unit lost'}`
  | ('the operator refunds' | 'hand back' | 'a small amount')
  | ('appeal a part' | 'pay the appeal' | 'another dispute')

/** The first group has the units from this moment on. Before, it lacks them or the item. */
export const stocked = 2

const tokenHash = 'ab'.repeat(32)
const itemOf = (group: number) => ({ category: 3, serial: slotStart(group) + 1 })
const idOf = (group: number): ItemId => itemId(3, itemOf(group).serial)

export async function tell(story: Story): Promise<Parts> {
  const parts = new Parts()
  await fillCart(parts, story)
  if (story.postage) await chooseDelivery(parts, story.groups, story.postage)
  if (story.isAtPickup) await choosePickup(parts, story.groups)
  if (story.groups.includes(2)) await offer(parts, 2, story)
  parts.isRemembering = true
  for (const part of [0, 1, 2, 3]) parts.remember(part)
  await offer(parts, 1, story)
  await buy(parts, story)
  await parts.recover()
  const some = [{ itemId: idOf(1), quantity: 1 }]
  for (const [place, lines] of story.isRefunded ? [some, []].entries() : []) {
    const refund = { refundId: `r${place}`, purchaseId: id, lines, restock: true }
    await parts.steps.customers.openRefund({ ...refund, context: newWrite() }, withDeadline())
    await parts.recover()
  }
  for (const one of story.acts ?? []) await act(parts, one)
  // Steps that change nothing, such as a look-up, make no moment of their own.
  for (const [part, moments] of parts.moments.entries()) {
    const seen = moments.map((moment) => {
      moment()
      const tables = [parts.customers, ...parts.products][part]?.tables.contents()
      return JSON.stringify(tables ?? parts.books().payment)
    })
    parts.moments[part] = moments.filter((_, place) => seen[place] !== seen[place - 1])
  }
  await parts.markAsRestored()
  parts.isRemembering = false
  return parts
}

/** Resolves when the buyer servers have done their part. */
export async function act(parts: Parts, what: Act): Promise<void> {
  const [{ customers }, group] = [parts.steps, parts.steps.products[0]]
  assert(group !== undefined, 'there are two groups')
  const [order] = ordersIn(parts.books())
  const lines = [{ itemId: idOf(1), quantity: 1 }]
  const about = () => ({ context: newWrite(), orderId: order?.id ?? 0 })
  if (what === 'ship') await group.shipOrder({ ...about(), sellerId: 1, lines }, withDeadline())
  else if (what === 'return') {
    const asked = await group.requestReturn(
      { ...about(), buyerId: 1, lines, reason: 'Red' },
      withDeadline(),
    )
    const number = asked.order?.returns.length ?? 0
    await group.decideReturn({ ...about(), sellerId: 1, number, refund: true }, withDeadline())
  } else if (what === 'an amount' || what === 'a small amount') {
    const amount = what === 'an amount' ? 100 : 30
    await group.refundOrder({ ...about(), sellerId: 1, amount }, withDeadline())
  } else if (what === 'the operator refunds') {
    await group.refundOrder({ ...about(), shipped: lines }, withDeadline())
  } else if (what === 'hand back') {
    await group.repeatRefunds({ ...about(), sellerId: 1 }, withDeadline())
  } else if (what === 'appeal a part') {
    const orderReturn = { buyerId: 1, number: 1, words: 'Red' }
    await group.requestReturn({ ...about(), buyerId: 1, lines, reason: 'Red' }, withDeadline())
    const part = { sellerId: 1, number: 1, stage: 'refunded', amount: 30 }
    await group.answerReturn({ ...about(), ...part }, withDeadline())
    await parts.recover()
    await group.changeReturn({ ...about(), ...orderReturn, stage: 'appealed' }, withDeadline())
  } else if (what === 'pay the appeal') {
    await group.decideReturn({ ...about(), sellerId: 1, number: 1, refund: true }, withDeadline())
  } else if (what === 'another dispute') {
    const news = { disputeId: 'dp_2', state: 'lost', amount: 40, seenAtUnixMs: 1 }
    await group.noteDispute({ ...about(), ...news }, withDeadline())
  } else if (what.startsWith('dispute')) {
    const [state, seenAtUnixMs] = what === 'dispute won' ? ['won', 2] : ['lost', 1]
    const amount = what === 'dispute of a unit lost' ? 100 : (parts.books().payment?.amount ?? 0)
    const news = { disputeId: 'dp_1', state, amount, seenAtUnixMs }
    await group.noteDispute({ ...about(), ...news }, withDeadline())
    // The refund that follows a reversal is listed only when that has ended.
    await parts.recover()
  } else if (what === 'refund the sale') {
    const all = { refundId: 'r', sellerId: 1, lines: [{ itemId: idOf(1), quantity: 2 }] }
    await customers.openRefund({ context: newWrite(), purchaseId: id, ...all }, withDeadline())
  } else {
    await group.cancelOrder(
      { ...about(), sellerId: 1, ...(what === 'cancel' && { lines }) },
      withDeadline(),
    )
  }
  await parts.recover()
}

async function chooseDelivery(
  { customers, products }: Parts,
  groups: readonly number[],
  { seen, paid }: NonNullable<Story['postage']>,
): Promise<void> {
  const recipient = { name: 'Ada', line1: '12 Main Street', city: 'Boulder', country: 'US' }
  await customers.apply({ type: 'setDelivery', tokenHash, addressId, recipient, pickup: [] })
  const postage = groups.map((group) => {
    return { sender: senderOf(group), amount: seen, lines: [{ itemId: idOf(group), quantity: 2 }] }
  })
  await customers.apply({ type: 'acceptCartPrices', tokenHash, prices: [], postage })
  const zones = [{ countries: ['US'], first: paid, further: 0 }]
  for (const sellerId of groups) {
    await products[sellerId - 1]?.apply({ type: 'setShipping', sellerId, zones, pickup: [] })
  }
}

async function choosePickup({ customers, products }: Parts, groups: readonly number[]) {
  const places = [{ address: 'Mill Lane', where: '', takesPayment: true }]
  for (const sellerId of groups) {
    await products[sellerId - 1]?.apply({
      type: 'setShipping',
      sellerId,
      zones: [],
      pickup: places,
    })
  }
  const pickup = products.flatMap(({ tables }) => tables.all(stores).map(({ id }) => id))
  await customers.apply({ type: 'setDelivery', tokenHash, pickup })
}

async function fillCart({ customers }: Parts, { groups }: Story): Promise<void> {
  const ada = { role: 'buyer', username: 'ada', usernameKey: 'ada', name: 'Ada' } as const
  const limits = { address: '', limit: 0, windowSeconds: 60 }
  await customers.apply({ type: 'createAccount', ...ada, passwordHash: '$argon2id$', ...limits })
  const session = { role: 'buyer', accountId: 1, tokenHash, idleTimeoutSeconds: 300 } as const
  await customers.apply({ type: 'createSession', ...session })
  for (const group of groups) {
    const line = { itemId: idOf(group), quantity: 2, price: { amount: 100, currency: 'USD' } }
    await customers.apply({ type: 'addToCart', tokenHash, ...line, available: 2 })
  }
}

async function offer({ products }: Parts, number: number, { price }: Story): Promise<void> {
  const group = products[number - 1]
  assert(group !== undefined, 'there are two groups')
  const thing = { name: 'thing', category: 3, keywords: [], condition: 'new' as const }
  await group.apply({ type: 'createItem', sellerId: number, ...thing, price: 100, quantity: 1 })
  const edit = { sellerId: number, item: itemOf(number), ifVersion: 0 }
  await group.apply({ type: 'changeUnits', ...edit, change: 4 })
  if (price !== undefined) await group.apply({ type: 'changePrice', ...edit, price })
}

async function buy(parts: Parts, story: Story): Promise<void> {
  const { isQueued, review, isDeclined, isAtPickup } = story
  const { ports } = parts
  parts.isCardGood = !isDeclined
  const rule = { verdict: 'review', rule: 'a rule', lackedFacts: false } as const
  const screening = { ...rule, approvesAtLimit: review === 'approved', decidedBy: '', note: '' }
  parts.verdict = review && { screening, reviewSeconds: 60 }
  const opening = { tokenHash, purchaseId: id, claimedBy: 'buyer-0', claimSeconds: 8 }
  await parts.customers.apply(
    isAtPickup
      ? { type: 'openPickupPurchase', ...opening, mode: 'test' }
      : { type: 'openPurchase', ...opening, cardLast4: card.number.slice(-4) },
  )
  const queue = isQueued ? { max: 10 } : undefined
  await drive(await ports.records.get(id, deadline), {
    ports,
    deadline,
    card: isAtPickup ? undefined : card,
    queue,
  })
}
