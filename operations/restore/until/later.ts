/**
 * Compares the moment to which `--until` goes back with the end of the repository. That finds what
 * must not be undone, or not in silence: payments, erasures, payouts, and ids that were given out.
 */
import type { UndonePurchase } from '../../../common/lost-payments.ts'
import { backupAction } from '../../../db-customers/api.ts'
import { automaticOperator } from '../../../office/work/audit-log.ts'
import { subjectOf } from '../../../office/work/names.ts'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import type { Account, Action, Address, Facts, Order, Payout } from './facts.ts'

/** As the operators' record has it. */
export const deleteAction = 'delete account'

/** The account has the username of the moment, and the deletion of the end. */
export type Deleted = Account & {
  /** Undefined: its holder has asked for it. */
  readonly by: Action | undefined
}

export type LaterPayout = Payout & {
  /** At the moment. Undefined: it was made afterwards. */
  readonly stateBefore: Payout['state'] | undefined
}

export type Later = {
  readonly deleted: readonly Deleted[]
  /** Those that were erased by themselves, and not with their accounts. */
  readonly addresses: readonly Address[]
  /** The orders that were open at the moment, each with only its later shipments. */
  readonly shipped: readonly Order[]
  readonly payouts: readonly LaterPayout[]
  /** The purchases that the moment lacks, by their ids. */
  readonly undone: ReadonlyMap<string, UndonePurchase>
  /** Those of them that are paid at pickup. They leave no payment by which to find them. */
  readonly pickups: readonly UndonePurchase[]
  /** Oldest first, and without backups. */
  readonly actions: readonly Action[]
  /** The most ids that were given out of any one kind. */
  readonly idsGivenOut: number
  /** All payments, each as far as it has come. */
  readonly payments: readonly ListedPayment[]
  /** How many of them are new, or have changed. */
  readonly changedPayments: number
}

/**
 * `ends`: that of the moment's marketplace, and then those of all that were restored from it. These
 * may have gone back further than the moment, so what they lack need not have been erased.
 */
export function compare(moment: Facts, ends: readonly Facts[]): Later {
  const actions = laterActions(moment, ends)
  const payments = furthestPayments([moment, ...ends])
  const shipped = [...moment.orders.values()].map((order) => {
    const all = ends.map(({ orders }) => orders.get(order.id)?.shipments ?? [])
    const most = all.reduce((a, b) => (b.length > a.length ? b : a), [])
    return { ...order, shipments: most.slice(order.shipments.length) }
  })
  const givenOut = [...moment.lastIds].flatMap(([kind, last]) =>
    ends.map(({ lastIds }) => (lastIds.get(kind) ?? 0) - last),
  )
  const undone = new Map(ends.flatMap(({ laterPurchases }) => [...laterPurchases]))
  const pickupIds = new Set(ends.flatMap(({ laterPickupIds }) => [...laterPickupIds]))
  return {
    deleted: deletedAccounts(moment, ends, actions),
    addresses: [...moment.addresses.values()].filter((address) =>
      ends.some((end) => hasErased(end, address, moment)),
    ),
    shipped: shipped.filter(({ shipments }) => shipments.length > 0),
    payouts: laterPayouts(moment, ends),
    undone,
    pickups: [...pickupIds].flatMap((id) => undone.get(id) ?? []),
    actions,
    idsGivenOut: Math.max(0, ...givenOut),
    payments,
    changedPayments: payments.filter((one) => one !== moment.payments.get(one.reference)).length,
  }
}

function laterActions(moment: Facts, ends: readonly Facts[]): Action[] {
  const known = new Set(moment.actions.map(({ serial }) => serial))
  const all = new Map(ends.flatMap(({ actions }) => actions.map((one) => [one.serial, one])))
  return [...all.values()]
    .filter(({ serial, operator }) => !known.has(serial) && operator !== automaticOperator)
    .filter(({ action }) => !action.startsWith(backupAction))
    .sort((a, b) => a.serial - b.serial)
}

const deletionSteps: readonly Account['deletion'][] = ['none', 'asked', 'erased']

function deletedAccounts(moment: Facts, ends: readonly Facts[], actions: Action[]): Deleted[] {
  const deletions = actions.filter(({ action }) => action === deleteAction)
  const byOperators = new Map(deletions.map((one) => [one.subject, one]))
  return [...moment.accounts].flatMap(([subject, account]) => {
    const deletion = deletionSteps
      .slice(deletionSteps.indexOf(account.deletion) + 1)
      .findLast((step) => ends.some(({ accounts }) => accounts.get(subject)?.deletion === step))
    if (deletion === undefined) return []
    const by = account.deletion === 'none' ? byOperators.get(subject) : undefined
    return { ...account, deletion, by }
  })
}

function hasErased(end: Facts, { id, buyerId }: Address, moment: Facts): boolean {
  if (end.addresses.has(id)) return false
  if (buyerId === undefined) return end.usedAddresses.has(id)
  const buyer = end.accounts.get(subjectOf({ role: 'buyer', id: buyerId }))
  if (buyer === undefined || buyer.deletion === 'erased') return false
  // An end without the purchases of this address has never had it.
  return end.usedAddresses.has(id) || !moment.usedAddresses.has(id)
}

function laterPayouts(moment: Facts, ends: readonly Facts[]): LaterPayout[] {
  const later = new Map<string, LaterPayout>()
  for (const payout of ends.flatMap(({ payouts }) => [...payouts.values()])) {
    const stateBefore = moment.payouts.get(payout.id)?.state
    // Each payout begins as open, so that is no news about one that is known.
    const isKnown = stateBefore !== undefined || later.has(payout.id)
    if (payout.state === stateBefore || (isKnown && payout.state === 'open')) continue
    later.set(payout.id, { ...payout, stateBefore })
  }
  return [...later.values()].sort((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
}

/** Nothing is ever taken from a payment, so the one with more records is the later. */
function furthestPayments(all: readonly Facts[]): ListedPayment[] {
  const recordsOf = ({ chargedAtMs, capturedAtMs, voidedAtMs, refunds = [] }: ListedPayment) =>
    [chargedAtMs, capturedAtMs, voidedAtMs].filter((atMs) => typeof atMs === 'number').length +
    refunds.length
  const furthest = new Map<string, ListedPayment>()
  for (const { payments } of all) {
    for (const [reference, payment] of payments) {
      const known = furthest.get(reference)
      if (!known || recordsOf(payment) > recordsOf(known)) furthest.set(reference, payment)
    }
  }
  return [...furthest.values()]
}
