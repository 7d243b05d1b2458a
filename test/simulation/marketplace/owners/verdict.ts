/** Checks the rules H and U of docs/reference/rules.md. It compares stock and payments, not the trades. */
import { sumOfPostage } from '../../../../common/orders/shipping.ts'
import { groupOfItem } from '../../../../common/product-groups.ts'
import { isOpen, isRefundOpen } from '../../../../common/purchase-states.ts'
import { reservationIdOf } from '../../../../common/trades.ts'
import type { Statement } from '../../../../integrations/consortium/views.ts'
import { addresses } from '../../../../db-customers/addresses/tables.ts'
import { type PurchaseRow, purchases } from '../../../../db-customers/purchases/tables.ts'
import { refunds } from '../../../../db-customers/refunds/tables.ts'
import { trades } from '../../../../db-products/trades/tables.ts'
import { type ItemRow, items } from '../../../../db-products/items/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { reservations } from '../../../../db-products/reservations/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import type { Table } from '../../../../platform/postgres/tables/tables.ts'
import { checkPages } from '../hosted/verdict.ts'
import { sumOf } from '../money/expected.ts'
import { closeBooks } from '../money/verdict.ts'
import { type Name, owners } from './scenario.ts'
import type { Market, World } from './world.ts'

type Owned = { readonly market: Name; readonly itemId: string }

export function rowsOf<Row extends object, Key extends keyof Row & string>(
  market: Market,
  table: Table<Row, Key>,
): Row[] {
  return market.groups.flatMap(({ tables }) => tables.all(table))
}

function ownerOf(market: Market, { origin, serial }: ItemRow): Owned {
  return {
    market: (origin?.partner ?? market.name) as Name,
    itemId: origin?.itemId ?? `3-${serial}`,
  }
}

/** The item itself, or the copy that this marketplace has. */
export function itemAt(market: Market, wanted: Owned): ItemRow | undefined {
  return rowsOf(market, items).find((row) => {
    const owned = ownerOf(market, row)
    return owned.market === wanted.market && owned.itemId === wanted.itemId
  })
}

/** Each line of a purchase, with what its owner has for it. */
function atOwners({ markets }: World, market: Market, { id, lines }: PurchaseRow) {
  return lines.map((line) => {
    const row = rowsOf(market, items).find(({ serial }) => `3-${serial}` === line.itemId) as ItemRow
    const { market: owner, itemId } = ownerOf(market, row)
    const key = owner === market.name ? id : reservationIdOf(market.name, id)
    const tables = markets[owner].groups[groupOfItem(itemId) - 1]?.tables
    const reservation = tables?.all(reservations).find(({ purchase_id }) => purchase_id === key)
    const sale = tables?.all(sales).find(({ purchase_id }) => purchase_id === key)
    return { line, owner, reservation, sale }
  })
}

const mayBeRevoked = ({ scenario }: World, buyer: Name, owner: Name): boolean =>
  scenario.revokeAtMs !== undefined && buyer === 'sud' && owner === 'nord'
const isDenied = ({ scenario }: World, buyer: Name, owner: Name): boolean =>
  (scenario.lie === 'delivery' || scenario.lie === 'counts') && owner === 'nord' && buyer !== 'nord'

/** U4, U8: at the moment when the card is charged. */
export function checkCharge(world: World, name: Name, id: string, amount: number): void {
  const market = world.markets[name]
  const purchase = market.customers.tables
    .all(purchases)
    .find((row) => row.id === id) as PurchaseRow
  const lines = atOwners(world, market, purchase)
  for (const { owner, reservation } of lines) {
    if (reservation?.state === 'held' || (reservation && mayBeRevoked(world, name, owner))) continue
    world.complain(`U4: ${id} is charged, and its units at ${owner} are ${reservation?.state}`)
  }
  const worth = sumOf(
    lines,
    ({ line, reservation }) =>
      line.quantity * (reservation?.lines[0]?.price ?? 0) +
      (reservation?.delivery?.sellers[0]?.postage ?? 0),
  )
  const seen =
    sumOf(purchase.lines, ({ quantity, ceiling }) => quantity * ceiling.amount) +
    sumOfPostage(purchase.delivery?.postage ?? [])
  if (amount !== worth || amount > seen)
    world.complain(`U8: ${id} pays ${amount} for ${worth}, seen at ${seen}`)
}

/** U9: after each hold. */
export function checkLimit(world: World, name: Name): void {
  const market = world.markets[name]
  for (const partner of market.partners) {
    const held = rowsOf(market, reservations).filter(
      ({ purchase_id, state }) => state === 'held' && purchase_id.startsWith(`${partner.name}/`),
    )
    const units = sumOf(
      held.flatMap(({ lines }) => lines),
      ({ quantity }) => quantity,
    )
    if (units > partner.unitsMax)
      world.complain(`U9: ${partner.name} holds ${units} units at ${name}`)
  }
}

export function isFinished({ markets }: World): boolean {
  return Object.values(markets).every(
    (market) =>
      market.customers.tables.all(purchases).every(({ state }) => !isOpen(state)) &&
      market.customers.tables.all(refunds).every(({ state }) => !isRefundOpen(state)) &&
      rowsOf(market, trades).every(({ is_due }) => !is_due) &&
      rowsOf(market, sellerOrders).every(isAtRest),
  )
}

const isAtRest = ({ is_due, untold_to, state, sharing }: SellerOrderRow): boolean =>
  !is_due &&
  untold_to === null &&
  (state === 'open' || sharing?.side !== 'selling' || !sharing.keepsAddress)

export function checkEnd(world: World): void {
  const expect = (holds: boolean, problem: string): void => void (holds || world.complain(problem))
  expect(isFinished(world), 'U5: something is not settled')
  for (const [place, owned] of owners.entries()) {
    const market = world.markets[owned.market]
    const { serial, quantity, held } = itemAt(market, owned) as ItemRow
    const sold = sumOf(rowsOf(market, sales), (sale) =>
      sale.serial === serial ? sale.quantity - sale.returned : 0,
    )
    expect(held === 0, `U5: ${held} units are still held at ${owned.market}`)
    expect(
      quantity + held + sold === world.scenario.items[place]?.quantity,
      `U3: the units of ${owned.market} do not add up`,
    )
  }
  for (const market of Object.values(world.markets)) {
    const all = market.customers.tables.all(purchases)
    for (const purchase of all) checkPurchase(world, market, purchase, expect)
    if (market.payers) [...checkPages(market, market.payers)].forEach(world.complain)
    const charged = [...market.payments.ledger.values()].filter(
      ({ payment }) => payment.status === 'APPROVED',
    )
    const kept =
      sumOf(charged, ({ amount }) => amount) -
      sumOf(market.payments.repaid, ({ amount }) => amount.amount)
    const worth = sumOf(all, (purchase) => keptFor(world, market, purchase))
    expect(kept === worth, `U11: ${market.name} has taken ${kept} for goods of ${worth}`)
  }
}

/** What the buyer has paid and not got back, for the items of one owner or of all. */
function keptFor(world: World, market: Market, purchase: PurchaseRow, only?: string): number {
  const lines = purchase.state === 'completed' ? atOwners(world, market, purchase) : []
  const postage = (lines.length > 0 ? (purchase.postage ?? []) : []).filter(
    ({ sender, isRefunded }) => !isRefunded && (!only || sender.startsWith(`${only}/`)),
  )
  return (
    sumOfPostage(postage) +
    sumOf(lines, ({ owner, line: { quantity, refunded = 0, price } }) =>
      owner === (only ?? owner) ? (quantity - refunded) * (price?.amount ?? 0) : 0,
    )
  )
}

/** The sum, in each marketplace. */
export async function checkMoney(world: World): Promise<void> {
  for (const market of Object.values(world.markets)) {
    const takenForPartners = sumOf(market.customers.tables.all(purchases), (purchase) =>
      sumOf(market.partners, ({ name }) => keptFor(world, market, purchase, name)),
    )
    const closed = await closeBooks(market, { groupTimeMs: market.groupTimeMs(), takenForPartners })
    for (const problem of closed.problems) world.complain(`${market.name}: ${problem}`)
  }
}

type Expect = (holds: boolean, problem: string) => void

function checkPurchase(world: World, market: Market, purchase: PurchaseRow, expect: Expect): void {
  const { id, state, failure_message: reason } = purchase
  const isPaid = market.payments.ledger.get(id)?.payment.status === 'APPROVED'
  expect(isPaid === (state === 'completed'), `U4: ${id} is ${state}, and paid: ${isPaid}`)
  for (const { line, owner, sale } of atOwners(world, market, purchase)) {
    const { quantity, refunded = 0 } = line
    const wanted = isPaid ? quantity - refunded : 0
    if (isDenied(world, market.name, owner)) expect(wanted === 0, `U10: ${id} has paid for nothing`)
    else
      expect(
        (sale ? sale.quantity - sale.refunded : 0) === wanted,
        `H4: ${id} has paid for ${wanted} units, ${owner} has sold ${sale?.quantity}`,
      )
    const hasReason = mayBeRevoked(world, market.name, owner) || isDenied(world, market.name, owner)
    expect(
      refunded === 0 || hasReason || !!world.scenario.orders,
      `U5: ${owner} has given up the units of ${id}`,
    )
  }
  if (!reason?.includes('does not keep to its offer')) return
  const trade = rowsOf(market, trades).find(
    (one) => one.purchase_id === id && one.partner === 'nord',
  )
  expect(
    trade?.evidence.some((json) => JSON.parse(json).answer.body.includes('held')) === true,
    `U8: ${id} has no evidence`,
  )
}

/** U11: both lists agree with the payments, unless a partner has denied what it has sold. */
export function checkStatement(world: World, name: Name, statement: Statement): void {
  const { ours, theirs, differences } = statement
  const partner = statement.partner as Name
  const market = world.markets[name]
  const paid = sumOf(market.customers.tables.all(purchases), (one) =>
    keptFor(world, market, one, partner),
  )
  if (ours.buying.amount !== paid)
    world.complain(`U11: ${name} owes ${partner} ${ours.buying.amount}, and has taken ${paid}`)
  const agree = JSON.stringify(ours) === JSON.stringify(theirs)
  if (agree !== (differences.length === 0))
    world.complain('U11: the totals differ, or the purchases, but not both')
  const mayDiffer = isDenied(world, name, partner) || isDenied(world, partner, name)
  if (!agree && !mayDiffer) world.complain(`U11: the lists of ${name} and ${partner} differ`)
}

export function snapshotOf({ markets }: World): string {
  const of = (market: Market) => [
    rowsOf(market, trades),
    rowsOf(market, reservations),
    rowsOf(market, items),
    rowsOf(market, sellerOrders),
    market.customers.tables.all(addresses),
  ]
  return JSON.stringify(Object.values(markets).map(of))
}
