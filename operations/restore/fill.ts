/**
 * Fills the running replicas, settles what must be settled, repeats the erasures that `--until` has
 * undone, and audits the result.
 */
import { AppError } from '../../common/errors.ts'
import { withAuditLog } from '../../office/work/audit-log.ts'
import { keyMessage, subjectOf } from '../../office/work/names.ts'
import { commandLineCall, type Office } from '../../office/work/office.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { say } from '../../roles/cli/output.ts'
import { audit, type AuditReport } from '../audit/audit.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { newWrite, withDeadline, withOffice } from '../cluster/office/calls.ts'
import { discrepanciesIn } from '../settle/discrepancies.ts'
import { settle } from '../settle/settle.ts'
import { unlessRefused } from '../settle/steps.ts'
import { type PictureSource, restorePictures } from './pictures.ts'
import { endRestore, fillAll, needsSettling, type RestoreOptions } from './restore.ts'
import type { Address, Order } from './until/facts.ts'
import { deleteAction, type Deleted, type Later } from './until/later.ts'

export type Outcome = {
  readonly audit: AuditReport
  readonly openOrders: number
  readonly pausedPartners: readonly string[]
}

/** What `--until` has found in the time that it undoes. */
type Rewinding = {
  readonly erasures?: Erasures | undefined
  readonly undone?: Later['undone'] | undefined
}

/** `path` is that of an ordinary backup. It can be repeated. Throws UsageError or AppError. */
export async function fillAndAudit(
  cluster: Cluster,
  path: string,
  options: RestoreOptions & PictureSource & Rewinding,
): Promise<Outcome> {
  const { contents, wasInterrupted } = await fillAll(cluster, path, options)
  if (wasInterrupted || needsSettling(cluster, contents, options)) {
    await settle(cluster, options).catch((error: unknown) => {
      // Its advice to run `./agora settle` does not hold here.
      throw error instanceof AppError ? error.cause : error
    })
  } else await endRestore(cluster, options)
  const { erasures } = options
  if (erasures !== undefined) {
    const erased = progress.begin(() => 'Repeating the later erasures')
    await withOffice(cluster, (office) => repeatErasures(office, erasures)).finally(erased)
  }
  await restorePictures(cluster, contents.totals, options)
  const { paused = [] } = await withHome(cluster, async (home) => home)
  const done = progress.begin(() => 'Auditing the marketplace')
  // No server runs that could finish a purchase, so waiting would be in vain.
  const report = await audit(cluster, { patienceMs: 0 }).finally(done)
  const pausedPartners = paused.map(({ name }) => name)
  return { audit: report, openOrders: contents.openOrders, pausedPartners }
}

type Erasures = Pick<Later, 'deleted' | 'addresses' | 'shipped'>

/**
 * Each step can be repeated. The buyer servers then remove the remaining traces, as after any
 * deletion. Call it once the marketplace is settled. Rejects with an AppError.
 */
async function repeatErasures(office: Office, erasures: Erasures): Promise<void> {
  for (const order of ordersOfErased(erasures)) await shipAgain(office, order)
  for (const address of erasures.addresses) await eraseAddress(office, address)
  for (const account of erasures.deleted) await deleteAccount(office, account)
}

/**
 * Nothing is erased while an order needs it, so these orders had ended by then. Settling has booked
 * their refunds, and with their shipments they end again. Nobody could ship them otherwise.
 */
function ordersOfErased({ deleted, addresses, shipped }: Erasures): Order[] {
  const accounts = new Set(deleted.filter((one) => one.deletion === 'erased').map(subjectOf))
  const addressIds = new Set(addresses.map(({ id }) => id))
  return shipped.filter(
    ({ sellerId, buyerId = 0, addressId = '' }) =>
      accounts.has(subjectOf({ role: 'seller', id: sellerId })) ||
      accounts.has(subjectOf({ role: 'buyer', id: buyerId })) ||
      addressIds.has(addressId),
  )
}

/** The audit names an order that stays open without its address. */
async function shipAgain({ products }: Office, order: Order): Promise<void> {
  const { id: orderId, sellerId, shipments } = order
  for (const [place, { isOfStore, ...parcel }] of shipments.entries()) {
    if (isOfStore) continue
    const requestId = `shipped-again-${orderId}-${place}`
    const context = { requestId, fingerprint: '', keepForADay: true }
    await unlessRefused(
      products.shipOrder({ context, orderId, sellerId, ...parcel }, withDeadline()),
    )
  }
}

async function eraseAddress({ customers }: Office, { id, buyerId }: Address): Promise<void> {
  if (buyerId === undefined) {
    await customers.dropAddresses({ context: newWrite(), ids: [id] }, withDeadline())
    return
  }
  const named = { buyerId, addressId: id }
  const use = await unlessRefused(
    customers.getAddressUse({ context: {}, ...named }, withDeadline()),
  )
  if (use === undefined) return
  const erasure = { context: newWrite(), ...named, purchases: use.purchases }
  await customers.eraseAddress(erasure, withDeadline())
}

async function deleteAccount(office: Office, deleted: Deleted): Promise<void> {
  const { customers, products } = office
  const { role, id, deletion, by } = deleted
  const account = keyMessage(deleted)
  const ask = () => customers.deleteAccount({ context: newWrite(), account }, withDeadline())
  // With this entry, a second `--until` can still tell who has deleted it.
  const entry = { action: deleteAction, subject: subjectOf(deleted), account: { role, id } }
  await (by ? withAuditLog(commandLineCall(office), entry, ask) : ask())
  if (role === 'seller') {
    await products.closeSeller({ context: newWrite(), sellerId: id }, withDeadline())
  }
  if (deletion !== 'erased') return
  // It is refused while a purchase is under way. The buyer servers then finish both.
  await unlessRefused(customers.eraseAccount({ context: newWrite(), account }, withDeadline()))
}

/** Tells the operator the result. What was only under way during the backup is no difference. */
export function reportAudit(report: AuditReport): ExitCode {
  const discrepancies = discrepanciesIn(report)
  const differences = [...discrepancies.values()].flat()
  const underWay =
    new Set(report.differences.map(({ subject }) => subject)).size - discrepancies.size
  const { purchases, payments, items } = report.covered
  const found = differences.length === 0 ? 'no differences' : `differences: ${differences.length}`
  const checked = `${purchases} purchases, ${payments} payments and ${items} items`
  say(`\nThe audit has checked ${checked}, and found ${found}.`)
  for (const line of [...differences.map(({ sentence }) => sentence), ...report.skipped]) {
    say(`  ${oneLine(line)}`)
  }
  if (underWay > 0)
    say(`  Under way at the time of the backup: ${underWay}. The buyer servers will finish them.`)
  if (differences.length > 0) {
    say('See docs/operating/audit.md for what to do.')
    return exitCodes.conflict
  }
  if (report.isComplete) return exitCodes.ok
  say('The restore itself is done, so do not repeat it. To check the rest later: ./agora audit')
  return exitCodes.unavailable
}
