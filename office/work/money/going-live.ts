/**
 * Going live, and what keeps test money out of payouts (docs/internals/decisions/0078). Every step
 * can be repeated, so a run of payouts takes them, too.
 */
import { AppError } from '../../../common/errors.ts'
import { type Mode, modeOfPayment } from '../../../common/ledger/modes.ts'
import type { Money } from '../../../common/money.ts'
import { partnerOfReservation } from '../../../common/trades.ts'
import type { ProductGroup, UnsortedMoney__Output } from '../../../db-products/api.ts'
import { hasLiveKey, isLive } from '../../../integrations/stripe/config.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { AccountNameBody } from '../../api/bodies.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import { type OfficeCall, unlessNotFound } from '../office.ts'
import { noteDisputes } from './problems.ts'
import { moneyAt, readSums } from './sums.ts'

/** An order, an adjustment or a payout of which only the operator knows whether it was real. */
export type Unclear = {
  /** `order-12`, `adjustment-55`, or the id of the payout. */
  readonly id: string
  readonly sellerId: number
  readonly seller: AccountNameBody | null
  readonly amount: Money
  readonly at: string
  readonly about: string
  /** A payout that must be marked as paid, or cancelled, first. */
  readonly isOpen: boolean
}

export type LiveReport = {
  /**
   * All test orders that were ever set aside, those that were open, and what they had earned their
   * sellers after refunds and commission.
   */
  readonly setAside: { readonly orders: number; readonly cancelled: number; readonly amount: Money }
  readonly unclear: readonly Unclear[]
  readonly hasMoreUnclear: boolean
}

const refusal = (message: string): AppError => new AppError('PAYOUT_REFUSED', { message })

const whileOpen =
  'If the bank has got it, mark it as paid. Otherwise cancel it, and the next run pays what is real.'

const guide = 'See "Going live" in docs/operating/stripe.md.'

/** It cannot be undone. PAYOUT_REFUSED without a live key, PAYMENT_UNAVAILABLE if Stripe refuses it. */
export async function goLive(call: OfficeCall): Promise<LiveReport> {
  if (isLive(call.office.config)) await noteDisputes(call)
  else if (!(await readSums(call)).isLive) {
    throw refusal(
      `Going live needs PAYMENT_PROVIDER=stripe and a live STRIPE_SECRET_KEY, or PAYMENT_PROVIDER=pickup. ${guide}`,
    )
  }
  await withAuditLog(call, { action: 'go live', subject: 'payouts' }, () =>
    finishing('Going live was interrupted. Run it again.', () => sortMoney(call)),
  )
  return await report(call)
}

/** Before a run, its file, or a payment for a statement. Only a demo pays test money out. PAYOUT_REFUSED. */
export async function keepTestMoneyOut(call: OfficeCall): Promise<void> {
  const { config } = call.office
  // The groups decide, because this machine may lack the settings of the buyer servers.
  const isReal = await sortMoney(call).catch(async (error: unknown) => {
    const isDemo = !config.isPublic && !hasLiveKey(config)
    // Until its groups are upgraded, no order can get a mode.
    if (isDemo && error instanceof AppError && error.details.awaitsUpgrade) return false
    throw error
  })
  if (isReal || !config.isPublic) return
  throw refusal(`This marketplace is in test mode, so it pays nobody. ${guide}`)
}

/** A run from before going live may have test money. PAYOUT_REFUSED. */
export async function requireClearRun(call: OfficeCall, runId: string): Promise<void> {
  await keepTestMoneyOut(call)
  if (!(await readSums(call)).isLive) return
  for (const group of call.office.productGroups) {
    const open = (await listUnclear(call, group, `${runId}-`)).items.find(({ isOpen }) => isOpen)
    if (open) throw refusal(`Payout ${open.reference} may have test money. ${whileOpen}`)
  }
}

/** Gives all orders a mode. If any money is real, it sets the rest aside, and resolves with true. */
async function sortMoney(call: OfficeCall): Promise<boolean> {
  const { productGroups, config } = call.office
  for (const group of productGroups) await readModes(call, group)
  if (!isLive(config) && !(await readSums(call)).isLive) return false
  for (const group of productGroups) {
    while (!(await group.goLive({ context: unkeyedContext() }, call.withDeadline())).isDone) {
      await readModes(call, group)
    }
  }
  return true
}

/** The orders that have no mode take it from the payment of their purchase. */
async function readModes(call: OfficeCall, group: ProductGroup): Promise<void> {
  const modeOf = async ({ id, reference: purchaseId }: UnsortedMoney__Output) => {
    const found = partnerOfReservation(purchaseId)
      ? undefined
      : await call.office.customers
          .getPurchase({ context: {}, purchaseId }, call.withDeadline())
          .catch(unlessNotFound)
    return { id, mode: (found?.purchase && modeOfPayment(found.purchase.checkout)) ?? 'unclear' }
  }
  for (;;) {
    const { items } = await group.listUnsortedMoney({ context: {} }, call.withDeadline())
    if (items.length === 0) return
    const orders = await Promise.all(items.map(modeOf))
    await group.setModes({ context: unkeyedContext(), orders }, call.withDeadline())
  }
}

function listUnclear(call: OfficeCall, group: ProductGroup, referenceStart = '') {
  const request = { context: {}, isUnclear: true, referenceStart }
  return group.listUnsortedMoney(request, call.withDeadline())
}

const idOf = ({ kind, id, reference }: UnsortedMoney__Output): string =>
  kind === 'payout' ? reference : `${kind}-${id}`

function aboutText({ kind, reference, note, isOpen }: UnsortedMoney__Output): string {
  if (isOpen) return 'an open payout; mark it as paid, or cancel it'
  if (kind === 'payout') return 'a payout; real if the bank has paid it'
  if (kind === 'adjustment') return note
  const partner = partnerOfReservation(reference)
  return partner ? `sold to a buyer of ${partner}` : `no payment is known for purchase ${reference}`
}

async function report(call: OfficeCall): Promise<LiveReport> {
  const groups = call.office.productGroups
  const money = moneyAt(call)
  const [lists, asides] = await Promise.all([
    Promise.all(groups.map((group) => listUnclear(call, group))),
    Promise.all(groups.map((group) => group.getSetAside({ context: {} }, call.withDeadline()))),
  ])
  const items = lists.flatMap((list) => list.items)
  const nameOf = await lookUpNames(call, items.map(sellerOf))
  const sumOf = (name: 'orders' | 'cancelled' | 'amount'): number =>
    asides.reduce((sum, one) => sum + one[name], 0)
  return {
    setAside: {
      orders: sumOf('orders'),
      cancelled: sumOf('cancelled'),
      amount: money(sumOf('amount')),
    },
    unclear: items.map((one) => ({
      id: idOf(one),
      sellerId: one.sellerId,
      seller: nameOf(sellerOf(one)),
      amount: money(one.amount),
      at: timeOf(one.atMs),
      about: aboutText(one),
      isOpen: one.isOpen,
    })),
    hasMoreUnclear: lists.some(({ hasMore }) => hasMore),
  }
}

/** Some of the ids that `goLive` lists, all sales to the buyers of a partner, or all that is unclear. */
type Chosen = { readonly ids: readonly string[] } | { readonly partner: string } | 'all'

/** It cannot be undone, except by an adjustment. PAYOUT_REFUSED for an id that cannot be decided. */
export async function decideUnclear(
  call: OfficeCall,
  chosen: Chosen,
  mode: Mode,
): Promise<LiveReport> {
  if (!(await readSums(call)).isLive) throw refusal(`This marketplace is not live yet. ${guide}`)
  const { ids, partner } = { ids: undefined, partner: undefined, ...(chosen !== 'all' && chosen) }
  const { unclear } = await report(call)
  for (const id of ids ?? []) {
    const found = unclear.find((one) => one.id === id)
    if (!found) throw refusal(`${id} is not among the unclear ones. To list them: ./agora go-live`)
    if (found.isOpen) throw refusal(`Payout ${id} is still open. ${whileOpen}`)
  }
  // The orders of one purchase have one payment, so naming one decides them all.
  const purchases = new Set<string>()
  const isNamed = (one: UnsortedMoney__Output): boolean => ids?.includes(idOf(one)) ?? true
  for (const group of ids ? call.office.productGroups : []) {
    for (const one of (await listUnclear(call, group)).items) {
      if (one.kind === 'order' && isNamed(one)) purchases.add(one.reference)
    }
  }
  const decideIn = async (group: ProductGroup, referenceStart: string): Promise<void> => {
    for (;;) {
      const { items } = await listUnclear(call, group, referenceStart)
      const some = items.filter(
        (one) => !one.isOpen && (isNamed(one) || purchases.has(one.reference)),
      )
      if (some.length === 0) return
      const ofKind = (isOrder: boolean) =>
        some.filter(({ kind }) => (kind === 'order') === isOrder).map(({ id }) => ({ id, mode }))
      const decided = { context: unkeyedContext(), orders: ofKind(true), entries: ofKind(false) }
      await group.setModes(decided, call.withDeadline())
    }
  }
  const action = mode === 'live' ? 'count money as real' : 'set test money aside'
  const note = ids ? summaryOf(ids) : partner ? `sales to ${partner}` : 'all that was unclear'
  await withAuditLog(call, { action, subject: 'payouts', note }, () =>
    finishing('Some may still be unclear. To list them: ./agora go-live', async () => {
      for (const group of call.office.productGroups) {
        for (const start of [partner ? `${partner}/` : '', ...purchases])
          await decideIn(group, start)
      }
      await sortMoney(call)
    }),
  )
  return await report(call)
}

/** A note of the audit log has room for so many. */
const IDS_NOTED_MAX = 8

function summaryOf(ids: readonly string[]): string {
  const more = ids.length - IDS_NOTED_MAX
  return ids.slice(0, IDS_NOTED_MAX).join(', ') + (more > 0 ? ` and ${more} more` : '')
}
