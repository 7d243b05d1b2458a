/**
 * Settles a marketplace whose parts were restored from different moments. The audit finds the
 * purchases to settle, and a second one what is left. It can be repeated at any time.
 */
import { AppError } from '../../common/errors.ts'
import type { UndonePurchase } from '../../common/lost-payments.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { beginEntry } from '../../office/work/audit-log.ts'
import { requireState } from '../../office/work/money/lost/decide.ts'
import {
  followAll,
  type Followed,
  modeOf,
  type ProviderCall,
} from '../../office/work/money/lost/provider.ts'
import {
  advanceLost,
  lastRefundId,
  type LostPayment,
  readLost,
} from '../../office/work/money/lost/records.ts'
import { countLostUnits } from '../../office/work/money/lost/stock.ts'
import { commandLineCall } from '../../office/work/office.ts'
import { closingAll } from '../../platform/closing.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { hostedIn } from '../../purchases/payments/providers.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { printResult } from '../../roles/cli/output.ts'
import { audit, type AuditReport, openSources } from '../audit/audit.ts'
import { leftOf, type PurchaseBooks, shown } from '../audit/checks/books.ts'
import type { GroupViews } from '../audit/group.ts'
import { listAtStripe, purchases } from '../audit/purchases.ts'
import { asNumbers, keysOf, openOwnRecords, type Sources } from '../audit/sources.ts'
import { callAllGroups } from '../backup/group-calls.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { refuseMisfits } from '../cluster/groups/parts.ts'
import { withDeadline, withOffice } from '../cluster/office/calls.ts'
import { adviceOn, adviceWithoutBooks, portalOrderAdvice } from './advice.ts'
import { endWaiting, requireSettleable } from './binding.ts'
import { booksToSettle, discrepanciesIn, lookAt } from './discrepancies.ts'
import { recordLost } from './lost-payments.ts'
import { type LostSeller, removeItemsIfLost } from './lost-sellers.ts'
import { settlePartnersSales } from './partners-sales.ts'
import { isPortalOrder, settlePortalOrder } from './portal-order.ts'
import { settlePurchase } from './purchase.ts'
import { countAllAsRefunded } from './refunds.ts'
import { formatSettled, type Named, nothingSettled, type SettleReport } from './report.ts'
import {
  type AllSteps,
  connectSteps,
  endHolds,
  isAnywhere,
  paymentsIn,
  type Settling,
  type Steps,
  unlessRefused,
} from './steps.ts'

type Parts = { readonly sources: Sources; readonly steps: AllSteps; readonly call: ProviderCall }

type SettleOptions = {
  readonly json: boolean
  /** Not as the last step of a restore, which must not fail for the operators' record. */
  readonly isRecorded?: boolean
  /** Checkouts at Stripe that their purchases do not have, and whose money is to go back. */
  readonly unwanted?: readonly string[]
  /** By their ids. They tell what lost payments were for. */
  readonly undone?: ReadonlyMap<string, UndonePurchase> | undefined
}

/**
 * Prints the report. Rejects with a UsageError, or with an AppError if a group or the payment
 * service does not answer.
 */
export async function settle(cluster: Cluster, options: SettleOptions): Promise<SettleReport> {
  using _progress = progress.during(() => 'Settling the purchases')
  try {
    await requireCustomers(cluster)
    const isRestored = await requireSettleable(cluster)
    const run = () => withParts(cluster, (parts) => settleAll(cluster, parts, options))
    const own = await (options.isRecorded && !isRestored ? recordedIfChanging(cluster, run) : run())
    const { settled, skipped } = isRestored ? await settlePartnersSales(cluster) : nothingSettled
    const report = {
      ...own,
      settled: [...own.settled, ...settled],
      skipped: [...own.skipped, ...skipped],
    }
    if (isRestored) await endWaiting(cluster)
    printResult(options, report, formatSettled(report, cluster.config.currencyDecimals))
    return report
  } catch (cause) {
    if (!(cause instanceof AppError)) throw cause
    const message = `${cause.message}\nNot all purchases are settled. To go on: ./agora settle`
    throw new AppError(cause.code, { message, cause })
  }
}

/** A restore fills that group last. Until then, every seller and every purchase seems lost. */
async function requireCustomers(cluster: Cluster): Promise<void> {
  if (cluster.config.engines.customers === 'postgres') return
  using groups = closingAll(callAllGroups(cluster))
  if (!(await groups[0]?.describeTarget(''))?.isEmpty) return
  throw new UsageError(
    'The customers group has no data, and nothing was changed. If a restore was interrupted, ' +
      'repeat it.',
  )
}

/** A run that fails may have changed something, so its entry stays open. */
function recordedIfChanging(
  cluster: Cluster,
  run: () => Promise<SettleReport>,
): Promise<SettleReport> {
  return withOffice(cluster, async (office) => {
    const entry = { action: 'settle', subject: 'purchases' }
    const { end } = await beginEntry(commandLineCall(office), entry)
    const report = await run()
    const items = report.lostSellers.flatMap((seller) => seller.items)
    await end(report.settled.length > 0 || items.some(({ isRemoved }) => isRemoved))
    return report
  })
}

async function withParts<Result>(
  cluster: Cluster,
  work: (parts: Parts) => Promise<Result>,
): Promise<Result> {
  const [sources, steps] = [openSources(cluster), connectSteps(cluster)]
  const stripe = openOwnRecords(cluster)
  using _clients = closingAll([sources, steps, stripe])
  const office = { config: cluster.config, customers: steps.customers, providers: steps, stripe }
  return await work({ sources, steps, call: { office, withDeadline } })
}

async function settleAll(
  cluster: Cluster,
  parts: Parts,
  { unwanted = [], undone }: SettleOptions,
): Promise<SettleReport> {
  const { sources, call } = parts
  const look = async () => {
    // The servers may be kept out, so it does not wait for them.
    const report = await audit(cluster, { patienceMs: 0, stripe: sources.stripe })
    requireStripe(sources)
    return report
  }
  // It changes nothing without a restore, and rejects in an original that one has replaced.
  await call.office.stripe?.takeOver()
  const before = await look()
  requireDifferences(unwanted, before)
  const done = new Map<string, string[]>()
  const carryOut = async (id: string, settling: Settling): Promise<void> => {
    const steps = done.get(id) ?? []
    await unlessRefused(note(settling, steps))
    if (steps.length > 0) done.set(id, steps)
  }
  for (const [purchaseId, differences] of discrepanciesIn(before)) {
    const books = await booksToSettle(purchaseId, differences, purchases(sources))
    if (books === undefined) continue
    const settling = isPortalOrder(purchaseId)
      ? settlePortalOrder(books, parts.steps.portalOrders)
      : settlePurchase(books, parts.steps)
    await carryOut(purchaseId, settling)
  }
  for (const waiting of await listLost(discrepanciesIn(before).keys(), parts, undone)) {
    const taking = { ...call, groups: parts.steps.products, restock: false }
    const [id, steps] = [waiting.lost.purchaseId, await countLostUnits(waiting, taking)]
    if (steps.length > 0) done.set(id, [...(done.get(id) ?? []), ...steps])
  }
  const voided = await decideToVoid(unwanted, call)
  for (const id of sources.stripe?.withUnrecorded ?? []) {
    const [{ books } = {}] = await purchases(sources).look([id])
    if (books) await carryOut(id, voidOtherCheckouts(books, unwanted, parts.steps))
  }
  requireStripe(sources)
  for (const lost of voided) await advanceLost(call, lost, 'refunded', { amountLeft: 0 })
  const lostSellers = await findLostSellers(parts)
  const after = discrepanciesIn(before).size > 0 ? await look() : before
  const discrepancies = discrepanciesIn(after)
  const named: Named[] = []
  for (const [subject, differences] of discrepancies)
    named.push(await name(subject, differences, parts))
  const open = new Set(after.differences.map(({ subject }) => subject))
  return {
    settled: [...done].map(([purchaseId, steps]) => ({ purchaseId, steps })),
    named,
    lostPayments: after.lostPayments,
    open: [...open].filter((subject) => !discrepancies.has(subject)),
    lostSellers,
    skipped: after.skipped,
  }
}

function requireDifferences(checkoutIds: readonly string[], { differences }: AuditReport): void {
  const known = differences.flatMap(({ kind, part }) => (kind === 'stripe-checkout' ? part : []))
  const unknown = checkoutIds.find((id) => !known.includes(id))
  if (unknown === undefined) return
  throw new UsageError(
    `The audit names no second payment with the checkout ${unknown}, and nothing was changed.`,
  )
}

/**
 * Records what is left of these purchases, and ends the cases that the provider has ended. Resolves
 * with those that wait.
 */
async function listLost(
  purchaseIds: Iterable<string>,
  { sources, call }: Parts,
  undone: SettleOptions['undone'],
): Promise<Followed[]> {
  for (const id of purchaseIds) {
    const { books, differences = [] } = (await lookAt(id, purchases(sources))) ?? {}
    if (books !== undefined && !isPortalOrder(id))
      await recordLost(call, books, differences, undone?.get(id))
  }
  requireStripe(sources)
  // A key can follow only the payments of its own mode. The list says so about the others.
  return await followAll(
    call,
    (lost) => lost.checkoutId === '' || modeOf(lost) === sources.stripeMode,
  )
}

/** `--void` is a decision like `./agora lost-payments refund`, so it must come before any other. */
async function decideToVoid(
  unwanted: readonly string[],
  call: ProviderCall,
): Promise<LostPayment[]> {
  const decided: LostPayment[] = []
  for (const lost of unwanted.length > 0 ? await readLost(call) : []) {
    if (lost.kind === 'refund' || !unwanted.includes(lost.checkoutId)) continue
    decided.push(lost.state === 'open' ? await advanceLost(call, lost, 'refunding') : lost)
  }
  for (const lost of decided) requireState(lost, 'refunding')
  return decided
}

/**
 * Closes the checkouts at Stripe that no purchase has on record, and that nobody would capture.
 * Money that was taken goes back only if the operator has named its checkout in `unwanted`.
 */
async function* voidOtherCheckouts(
  { id: reference, purchase, otherCheckouts = [] }: PurchaseBooks,
  unwanted: readonly string[],
  steps: Steps,
): Settling {
  // A server may have opened a page, and be about to record it.
  const mayBeNew = purchase !== null && isOpen(purchase.state) && purchase.checkout?.id === ''
  for (const { checkoutId, payment } of otherCheckouts) {
    const status = payment?.status
    if (status === 'VOIDED' || (status === undefined && mayBeNew)) continue
    if (status === 'APPROVED' && !unwanted.includes(checkoutId)) continue
    await hostedIn(steps).voidPayment({ reference, checkoutId }, withDeadline().deadline)
    yield status ? `voided the payment of ${checkoutId}` : 'closed its payment page'
  }
}

async function name(
  subject: string,
  differences: Named['differences'],
  { sources, steps }: Parts,
): Promise<Named> {
  const { books } = (await lookAt(subject, purchases(sources))) ?? {}
  const about = { subject, differences, amount: null, cardLast4: null }
  if (books === undefined) return { ...about, advice: adviceWithoutBooks(differences) }
  if (isPortalOrder(subject)) return { ...about, advice: [portalOrderAdvice] }
  const { purchase, payment, currency } = books
  const taken = payment?.status === 'APPROVED' ? { amount: leftOf(payment), currency } : undefined
  const known = await paymentsIn(books, steps).getPayment(subject, withDeadline().deadline)
  const request = { context: {}, purchaseId: subject, buyerId: 0 }
  const recorded = purchase && (await steps.customers.getPurchase(request, withDeadline())).purchase
  return {
    ...about,
    amount: taken ?? purchase?.total ?? null,
    cardLast4: ('charged' in known ? known.charged?.last4 : recorded?.cardLast4) || null,
    advice: adviceOn(books, differences),
  }
}

/** After the purchases, whose sales need the items. */
async function findLostSellers({ sources, steps }: Parts): Promise<LostSeller[]> {
  const lost: LostSeller[] = []
  for (const [place, group] of steps.products.entries()) {
    const view = [sources.products[place] as GroupViews, 'sellers'] as const
    for await (const ids of keysOf([view], asNumbers)) {
      for (const id of ids) {
        const seller = await removeItemsIfLost(Number(id), group, steps)
        if (seller !== undefined) lost.push(seller)
      }
    }
  }
  return lost
}

/** Resolves with what it has done: nothing, unless the purchase is lost or has failed. */
export async function refundLost(
  cluster: Cluster,
  { purchaseId, restock }: { readonly purchaseId: string; readonly restock: boolean },
): Promise<string[]> {
  await refuseMisfits(cluster)
  return await withParts(cluster, async ({ sources, steps }) => {
    const books = await booksIfLost(purchaseId, sources)
    const done: string[] = []
    if (books && !isPortalOrder(purchaseId)) await note(giveBack(books, { restock }, steps), done)
    if (done.length === 0 && books?.purchase === null && books.payment?.status === 'APPROVED') {
      throw new AppError('NOT_REFUNDABLE', { message: `All of ${purchaseId} is refunded already` })
    }
    return done
  })
}

async function booksIfLost(id: string, sources: Sources): Promise<PurchaseBooks | undefined> {
  const read = async () => (await lookAt(id, purchases(sources)))?.books
  const books = await read()
  const mayBeAtStripe = sources.stripe !== undefined && !books?.payment && !books?.checkoutId
  // Nothing but Stripe's whole list tells the checkout of a purchase that has not recorded it.
  if (mayBeAtStripe) for await (const _ of listAtStripe(sources));
  const found = mayBeAtStripe ? await read() : books
  requireStripe(sources)
  return found
}

/**
 * `./agora refund` for a purchase that is lost or has failed, but whose payment or sale is there.
 * Yields nothing if the purchase is an ordinary one, or nothing is left. Throws AppError.
 */
export async function* giveBack(
  books: PurchaseBooks,
  options: { readonly restock: boolean },
  steps: Steps,
): Settling {
  const { id, purchase, payment, currency } = books
  if (purchase !== null && purchase.state !== 'failed') return
  const isTaken = payment?.status === 'APPROVED' || payment?.status === 'AUTHORIZED'
  const amount = { amount: isTaken ? leftOf(payment) : 0, currency }
  if (payment !== null && amount.amount > 0) {
    // A purchase that has failed has a voided payment, like all others that have.
    if (payment.status === 'AUTHORIZED' || (purchase !== null && payment.refunds.length === 0)) {
      await paymentsIn(books, steps).voidPayment(id, withDeadline().deadline)
    } else {
      const request = { reference: lastRefundId(id), paymentReference: id, amount }
      if (
        (await paymentsIn(books, steps).refundPayment(request, withDeadline().deadline)) !==
        'REFUNDED'
      ) {
        const message = 'The payment service has declined the refund. Nothing has changed.'
        throw new AppError('NOT_REFUNDABLE', { message })
      }
    }
    yield `gave ${shown(amount, books)} back`
  }
  const mayBeDelivered = payment?.status === 'APPROVED' || isAnywhere(books, 'confirmed')
  yield* endHolds(books, mayBeDelivered ? 'confirm' : 'release', steps)
  if (mayBeDelivered) yield* countAllAsRefunded(books, options, steps)
}

function requireStripe({ stripe }: Sources): void {
  if (stripe?.failure) throw stripe.failure
}

async function note(settling: Settling, done: string[]): Promise<void> {
  for await (const step of settling) done.push(step)
}
