/** Checks the rules about payments on Stripe's page. The other verdicts apply to them, too. */
import { groupByKnown } from '../../../../common/group-by.ts'
import { type PurchaseRow, purchases } from '../../../../db-customers/purchases/tables.ts'
import { cartOf, type Scenario } from '../scenario.ts'
import { unitsOf } from '../watch.ts'
import type { Payers, Surroundings } from './payers.ts'
import { limitSeconds } from './plan.ts'

type World = Surroundings & { readonly scenario: Scenario }

const hasBeen = ({ transitions }: PurchaseRow, wanted: PurchaseRow['state']): boolean =>
  transitions.some(({ state }) => state === wanted)

/** Y13: at the moment of a capture. */
export function* checkCapture(
  { customers }: Pick<World, 'customers'>,
  id: string,
): Generator<string> {
  const row = customers.tables.all(purchases).find((one) => one.id === id)
  if (row?.state !== 'approved') yield `Y13: ${id} is captured while it is ${row?.state}`
}

/** Y15, Y16: after each command of the customers group. */
export function* checkWaiting({ customers, scenario }: World, payers: Payers): Generator<string> {
  const rows = customers.tables.all(purchases)
  for (const { id, authorization_id } of rows) {
    const isTrue = authorization_id === null || payers.paidInTime.has(id)
    if (!isTrue) yield `Y16: ${id} has a payment, but nobody has paid`
  }
  const { unitsMax } = payers.plan
  for (const [buyerId, own] of Map.groupBy(rows, ({ buyer_id }) => buyer_id)) {
    const waiting = own.filter((row) => row.state === 'unpaid' && row.authorization_id === null)
    const held = unitsOf(waiting.flatMap(({ lines }) => lines))
    const bought = unitsOf(own.flatMap(({ state, lines }) => (state === 'completed' ? lines : [])))
    const isFree = unitsMax === 0 || scenario.tiers[buyerId - 1] === 'premium'
    if (!isFree && held > unitsMax + bought)
      yield `Y15: buyer ${buyerId} holds ${held} units unpaid`
  }
}

/** At the end of a run. */
export function* checkHosted(world: World, payers: Payers): Generator<string> {
  yield* checkPages(world, payers)
  for (const row of world.customers.tables.all(purchases)) yield* checkEnding(world, payers, row)
}

/** Y13, Y14, Y17: what Stripe has, against the records. */
export function* checkPages(
  { customers }: Pick<World, 'customers'>,
  payers: Payers,
): Generator<string> {
  const rows = customers.tables.all(purchases)
  for (const {
    checkoutId,
    reference,
    status,
    captures,
    refunds,
  } of payers.stripe.account.books()) {
    const row = rows.find(({ checkout }) => checkout?.id === checkoutId)
    const wanted = row?.state === 'completed' ? 1 : 0
    if (captures !== wanted) yield `Y13: ${reference} is ${row?.state}, with ${captures} captures`
    // Nobody has the address of a page that was never recorded.
    const isLeft = status === 'authorized' || (status === 'open' && row !== undefined)
    if (isLeft) yield `Y14: ${reference} is ${row?.state}, and its page is ${status}`
    for (const [id, same] of groupByKnown(refunds, (refund) => refund.reference)) {
      if (same.length > 1) yield `Y17: refund ${id} is made ${same.length} times`
    }
  }
}

function* checkEnding({ scenario }: World, payers: Payers, row: PurchaseRow): Generator<string> {
  const { id, state, failure_code: code, transitions } = row
  if (payers.cancelled.has(id) && state !== 'failed') yield `Y14: ${id} is cancelled, and ${state}`
  const needsReview = cartOf(scenario, id).rules.every((rule) => rule === 'review')
  if (needsReview && state === 'completed' && !hasBeen(row, 'review')) {
    yield `G4: ${id} is completed without its review`
  }
  if (code === 'PURCHASE_EXPIRED') {
    const [since, until] = transitions.slice(transitions.findIndex((one) => one.state === 'unpaid'))
    const waitedMs = (until?.atMs ?? 0) - (since?.atMs ?? 0)
    if (waitedMs < limitSeconds * 1_000) yield `Y14: ${id} has expired after ${waitedMs} ms`
  }
  const isCalm = !scenario.mishapRate && !payers.plan.faultRate && scenario.outages.length === 0
  const isFair = code === null || code === 'PURCHASE_CANCELLED' || code === 'PURCHASE_REFUSED'
  if (isCalm && payers.paidInTime.get(id) && !isFair)
    yield `Y16: ${id} is paid in time, and ${code}`
}

/** Such as `paid late, PURCHASE_EXPIRED`. */
export function reachedAtStripe({ customers }: World, { paidInTime, stripe }: Payers): string[] {
  const shown = customers.tables.all(purchases).filter((row) => hasBeen(row, 'unpaid'))
  const endings = shown.map(({ id, state, failure_code }) => {
    const paid = paidInTime.get(id) ? 'paid in time' : 'paid late'
    return `${paidInTime.has(id) ? paid : 'never paid'}, ${failure_code ?? state}`
  })
  return [...endings, ...stripe.reached]
}
