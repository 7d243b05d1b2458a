/**
 * Repeats in a restored marketplace the erasures that `--until` has undone. Each step can be
 * repeated. The buyer servers then remove the remaining traces, as after any deletion.
 */
import { withAuditLog } from '../../../office/work/audit-log.ts'
import { keyMessage, subjectOf } from '../../../office/work/names.ts'
import { commandLineCall, type Office } from '../../../office/work/office.ts'
import { newWrite, withDeadline } from '../../cluster/office/calls.ts'
import { unlessRefused } from '../../settle/steps.ts'
import type { Address, Order } from './facts.ts'
import { type Deleted, deleteAction, type Later } from './later.ts'

export type Erasures = Pick<Later, 'deleted' | 'addresses' | 'shipped'>

/** Call it once the marketplace is settled. Rejects with an AppError. */
export async function repeatErasures(office: Office, erasures: Erasures): Promise<void> {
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
