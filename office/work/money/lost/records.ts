/** Reads and advances the lost payments that the customers group has on record. */
import { createHash } from 'node:crypto'
import { type Deadline, unlessUpgrading } from '../../../../common/deadline.ts'
import { AppError } from '../../../../common/errors.ts'
import type { Credit, Goods, LostKind, LostState } from '../../../../common/lost-payments.ts'
import { pagesOf } from '../../../../common/pages.ts'
import type { LostPayment__Output } from '../../../../db-customers/api.ts'
import { PAGE_LIMIT_MAX } from '../../../../roles/api/fields.ts'
import { type Customers, unkeyedContext } from '../../../../roles/server/groups.ts'

/** db-customers/lost-payments/tables.ts explains the fields. */
export type LostPayment = Omit<LostPayment__Output, 'kind' | 'state' | 'booked'> & {
  readonly kind: LostKind
  readonly state: LostState
  readonly booked: Goods
}

/** An OfficeCall fits. Settling has no office, because that waits for the end of a restore. */
export type RecordsCall = {
  readonly office: { readonly customers: Customers }
  withDeadline(): { readonly deadline: Deadline }
}

/** That of the one refund which gives back all that is left of a purchase without a record. */
export function lastRefundId(purchaseId: string): string {
  return `lost-${createHash('sha256').update(purchaseId).digest('base64url').slice(0, 22)}`
}

/** A group has no lost payments until it is upgraded, and records none. It gives `otherwise` then. */
export async function ifUpgraded<Reply, Otherwise>(
  call: RecordsCall,
  ask: (customers: Customers, options: { readonly deadline: Deadline }) => Promise<Reply>,
  otherwise: Otherwise,
): Promise<Reply | Otherwise> {
  try {
    const deadline = unlessUpgrading(call.withDeadline().deadline)
    return await ask(call.office.customers, { deadline })
  } catch (error) {
    if (error instanceof AppError && error.details.awaitsUpgrade === true) return otherwise
    throw error
  }
}

type Wanted = Partial<Record<'id' | 'purchaseId' | 'cursor', string>> & { readonly limit?: number }
type Page = { readonly payments: readonly LostPayment[]; readonly nextCursor: string }

/** Without `id` and `purchaseId`: those that wait or are disputed. */
export async function readLostPage(call: RecordsCall, wanted: Wanted): Promise<Page> {
  const request = { context: {}, limit: PAGE_LIMIT_MAX, ...wanted }
  const none = { payments: [], nextCursor: '' }
  return (await ifUpgraded(call, (group, to) => group.listLostPayments(request, to), none)) as Page
}

/** All pages. */
export async function readLost(call: RecordsCall, wanted: Wanted = {}): Promise<LostPayment[]> {
  const all: LostPayment[] = []
  const pages = pagesOf((cursor) => readLostPage(call, { ...wanted, cursor }))
  for await (const { payments } of pages) all.push(...payments)
  return all
}

/** Of those that wait. */
export function countLost(call: RecordsCall): Promise<{ count: number; amount: number }> {
  const none = { count: 0, amount: 0 }
  return ifUpgraded(call, (group, to) => group.countLostPayments({ context: {} }, to), none)
}

type Change = { readonly amountLeft?: number; readonly credits?: readonly Credit[] }

/** Resolves with it as it is afterwards. If somebody else was faster, that has another state. */
export async function advanceLost(
  call: RecordsCall,
  lost: LostPayment,
  to: LostState,
  { amountLeft = lost.amountLeft, credits: given = [] }: Change = {},
): Promise<LostPayment> {
  const credits = given.map((credit) => ({ ...credit, lines: [...credit.lines] }))
  const step = { context: unkeyedContext(), id: lost.id, from: lost.state, to, amountLeft, credits }
  return (await call.office.customers.advanceLostPayment(step, call.withDeadline())) as LostPayment
}
