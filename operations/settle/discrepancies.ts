/** Picks from the differences of an audit the purchases that may be settled. */
import { parsePurchaseId } from '../../common/ids.ts'
import type { AuditReport } from '../audit/audit.ts'
import type { PurchaseBooks } from '../audit/checks/books.ts'
import { type Difference, identityOf } from '../audit/difference.ts'
import type { Look, Subject } from '../audit/sources.ts'
import { isPortalOrder } from './portal-order.ts'

type Purchases = Pick<Subject, 'look'>

/** What is only stuck needs nothing but a buyer server. */
const isDiscrepancy = ({ kind }: Difference): boolean => !kind.endsWith('-stuck')

/** By subject. */
export function discrepanciesIn({
  differences,
}: AuditReport): Map<string, AuditReport['differences']> {
  const all = [...Map.groupBy(differences, ({ subject }) => subject)]
  return new Map(all.filter(([, own]) => own.some(isDiscrepancy)))
}

/** Undefined if it is no purchase of ours and no order at a portal, or its rows cannot be trusted. */
export async function lookAt(id: string, purchases: Purchases): Promise<Look | undefined> {
  if (parsePurchaseId(id) === undefined && !isPortalOrder(id)) return undefined
  const [look] = await purchases.look([id])
  // The ids of items and accounts have the same form.
  const isBlank = look?.books === undefined || !hasRecords(look.books)
  const isDamaged = look?.differences.some(({ kind }) => ['replicas', 'malformed'].includes(kind))
  return isBlank || isDamaged ? undefined : look
}

function hasRecords({ purchase, refunds, payment, groups }: PurchaseBooks): boolean {
  const inGroups = groups.flatMap((group) => Object.values(group).flat())
  return [purchase, payment, ...refunds, ...inGroups].some((record) => record !== null)
}

/**
 * The books as they are now, if they still have a difference that the audit has found. Settling
 * would give up a sound purchase that is under way. A single look can make one seem unsound, and a
 * partner's list may only be late.
 */
export async function booksToSettle(
  id: string,
  audited: readonly Difference[],
  purchases: Purchases,
): Promise<PurchaseBooks | undefined> {
  const { books, differences = [] } = (await lookAt(id, purchases)) ?? {}
  const known = new Set(audited.filter(isDiscrepancy).map(identityOf))
  return differences.some((one) => known.has(identityOf(one))) ? books : undefined
}
