/** What the people of a scenario do besides buying. It goes straight to a group. */
import { assert } from '../../../common/assert.ts'
import type { ItemId, PurchaseId } from '../../../common/ids.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import type { AccountView } from '../../../db-customers/accounts/outcomes.ts'
import { items } from '../../../db-products/items/tables.ts'
import {
  type Cart,
  type Edit,
  groupOfSeller,
  type Hiding,
  type Refund,
  type Scenario,
  serialOf,
  tokenOf,
} from './scenario.ts'
import { category, idOf } from './watch.ts'
import type { World } from './world.ts'

const sellerId = 1
/** How many buyers have accounts. */
export const buyers = 3

/** Creates items and accounts. Returns the ids of the accounts. */
export async function populate(world: World, scenario: Scenario): Promise<number[]> {
  for (const { quantity, price, sellerId = 1, isPerishable } of scenario.items) {
    await world.groups[groupOfSeller(scenario, sellerId) - 1]?.apply({
      type: 'createItem',
      sellerId,
      name: 'thing',
      category,
      keywords: [],
      condition: 'new',
      ...(isPerishable && { details: { exemption: 'perishable' } }),
      price,
      quantity,
    })
  }
  const ids: number[] = []
  for (let n = 0; n < buyers; n += 1) {
    const username = `buyer${n}`
    const outcome = await world.customers.apply({
      type: 'createAccount',
      role: 'buyer',
      username,
      usernameKey: username,
      name: username,
      passwordHash: '$argon2id$',
      address: '',
      limit: 0,
      windowSeconds: 60,
      tier: scenario.tiers[n],
    })
    assert(outcome.ok, 'an account is created')
    ids.push((outcome.value as AccountView).id)
  }
  return ids
}

export async function logIn({ customers }: World, index: number, accountId: number): Promise<void> {
  const tokenHash = tokenOf(index).toString('hex')
  const session = { role: 'buyer', accountId, tokenHash, idleTimeoutSeconds: 300 } as const
  await customers.apply({ type: 'createSession', ...session, hasBase: true })
}

export async function fill(world: World, index: number, { lines, isSaved }: Cart): Promise<void> {
  for (const { item, quantity } of lines)
    await putIn(world, index, serialOf(world.scenario, item), quantity)
  const tokenHash = tokenOf(index).toString('hex')
  if (isSaved) await world.customers.apply({ type: 'saveCart', tokenHash })
}

/** Adds an item at its current price. May be refused. */
export async function putIn(world: World, index: number, serial: number, quantity: number) {
  const item = world.owners.all(items).find((row) => row.serial === serial)
  if (item === undefined) return
  await world.customers.apply({
    type: 'addToCart',
    tokenHash: tokenOf(index).toString('hex'),
    itemId: idOf(serial) as ItemId,
    quantity,
    price: { amount: item.price, currency: world.currency.currency },
    available: item.quantity,
  })
}

export async function applyEdit({ products }: World, { item, what, by }: Edit): Promise<void> {
  const row = products.tables.all(items).find(({ serial }) => serial === item + 1)
  if (row === undefined) return
  const about = { sellerId, item: { category, serial: row.serial }, ifVersion: 0 }
  await products.apply(
    what === 'units'
      ? { type: 'changeUnits', ...about, change: by }
      : { type: 'changePrice', ...about, price: Math.max(1, row.price + by) },
  )
}

export async function setHidden(
  { products, network }: World,
  what: Hiding['what'],
  isHidden: boolean,
) {
  const revision = 1 + Math.floor(network.time.nowMs())
  await products.apply(
    what === 'seller'
      ? { type: 'setSellerStanding', sellerId, isSuspended: isHidden, revision }
      : { type: 'setItemHidden', item: { category, serial: what + 1 }, isHidden, reason: 'A fake' },
  )
}

const purchasesOf = ({ customers }: World, index: number) =>
  customers.tables.all(purchases).filter(({ id }) => id.startsWith(`p-${index}-`))

export async function decide(world: World, index: number, { approve }: { approve: boolean }) {
  for (const { id } of purchasesOf(world, index)) {
    const purchaseId = id as PurchaseId
    await world.customers.apply({ type: 'decideReview', purchaseId, approve, note: '' })
  }
}

/** May be refused: the purchase need not be completed, or have that many units left. */
export async function openRefund(world: World, index: number, refund: Refund & { n: number }) {
  const all = purchasesOf(world, index)
  const purchase = all.find(({ state }) => state === 'completed') ?? all[0]
  if (purchase === undefined) return
  const { n, units: quantity, restock } = refund
  const lines = quantity === 0 ? [] : [{ itemId: purchase.lines[0]?.itemId as ItemId, quantity }]
  await world.customers.apply({
    type: 'openRefund',
    refundId: `r-${index}-${n}` as PurchaseId,
    purchaseId: purchase.id as PurchaseId,
    sellerId: quantity === 0 ? 0 : sellerId,
    lines,
    restock,
  })
}
