/** Purchases as they have happened before a disaster, made by the real code. */
import { drive } from '../../../buyer/purchase/drive.ts'
import { assert } from '../../../common/assert.ts'
import { type ItemId, itemId } from '../../../common/ids.ts'
import { slotStart } from '../../../common/product-groups.ts'
import { newWrite, soon } from '../../../operator/purchases/desk.ts'
import { card } from '../market.ts'
import { deadline, id, Parts } from './parts.ts'

export type Story = {
  /** Of the items in the cart, each with two units at 100. */
  readonly groups: readonly number[]
  /** It falls after the cart is filled. */
  readonly price?: number
  readonly isQueued?: boolean
  readonly review?: 'approved' | 'refused'
  readonly isDeclined?: boolean
  /** One unit goes back, and then the rest. */
  readonly isRefunded?: boolean
}

/** The first group has the units from this moment on. Before, it lacks them or the item. */
export const stocked = 2

const tokenHash = 'ab'.repeat(32)
const itemOf = (group: number) => ({ category: 3, serial: slotStart(group) + 1 })
const idOf = (group: number): ItemId => itemId(3, itemOf(group).serial)

export async function tell(story: Story): Promise<Parts> {
  const parts = new Parts()
  await fillCart(parts, story)
  if (story.groups.includes(2)) await offer(parts, 2, story)
  parts.isRemembering = true
  for (const part of [0, 1, 2, 3]) parts.remember(part)
  await offer(parts, 1, story)
  await buy(parts, story)
  await parts.recover()
  const some = [{ itemId: idOf(1), quantity: 1 }]
  for (const [place, lines] of story.isRefunded ? [some, []].entries() : []) {
    const refund = { refundId: `r${place}`, purchaseId: id, lines, restock: true }
    await parts.steps.customers.openRefund({ ...refund, context: newWrite() }, soon())
    await parts.recover()
  }
  parts.isRemembering = false
  // Steps that change nothing, such as a look-up, make no moment of their own.
  for (const [part, moments] of parts.moments.entries()) {
    const seen = moments.map((moment) => {
      moment()
      const tables = [parts.customers, ...parts.products][part]?.tables.contents()
      return JSON.stringify(tables ?? parts.books().payment)
    })
    parts.moments[part] = moments.filter((_, place) => seen[place] !== seen[place - 1])
  }
  return parts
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
  await group.apply({ type: 'createItem', sellerId: 1, ...thing, price: 100, quantity: 1 })
  const edit = { sellerId: 1, item: itemOf(number), ifVersion: 0 }
  await group.apply({ type: 'changeUnits', ...edit, change: 4 })
  if (price !== undefined) await group.apply({ type: 'changePrice', ...edit, price })
}

async function buy(parts: Parts, { isQueued, review, isDeclined }: Story): Promise<void> {
  const { ports } = parts
  parts.isCardGood = !isDeclined
  const rule = { verdict: 'review', rule: 'a rule', lackedFacts: false } as const
  const screening = { ...rule, approvesAtLimit: review === 'approved', decidedBy: '', note: '' }
  parts.verdict = review && { screening, reviewSeconds: 60 }
  const claim = { claimedBy: 'buyer-0', claimSeconds: 8, cardLast4: card.number.slice(-4) }
  await parts.customers.apply({ type: 'openPurchase', tokenHash, purchaseId: id, ...claim })
  const queue = isQueued ? { max: 10 } : undefined
  await drive(await ports.records.get(id, deadline), { ports, deadline, card, queue })
}
