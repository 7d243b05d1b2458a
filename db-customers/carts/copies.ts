/**
 * Keeps a saved cart from being paid twice, although several sessions have copies of it. Opening a
 * purchase marks its lines in all other copies. A mark stays with its line, and is void if its
 * purchase fails (docs/internals/decisions/0042).
 */
import { type Outcome, refuse } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type PurchaseRow, purchases } from '../purchases/tables.ts'
import { sessionsOfAccount } from '../sessions/rows.ts'
import type { SessionRow } from '../sessions/tables.ts'
import { type Lines, lineOf, withoutUnits } from './lines.ts'
import { getSavedLines, putCart, putSavedLines } from './rows.ts'
import { type CartLine, type CartRow, carts } from './tables.ts'

/** For each line. The oldest go first. */
export const MARKS_MAX = 5

/** A purchase of another session that has not failed, and what it has in common with a cart. */
export type OtherPurchase = {
  readonly purchaseId: string
  readonly completed: boolean
  readonly itemIds: readonly string[]
}

type Bought = { readonly id: string; readonly lines: readonly { readonly itemId: string }[] }

/** Without a recorded base, it is what the cart has in common with the saved one. */
export function baseOf({ base, lines }: CartRow, saved: Lines): Lines {
  return base ?? withoutUnits(saved, withoutUnits(saved, lines))
}

/** The purchases that the marks name. */
export function marksIn(lines: Lines): string[] {
  return [...new Set(lines.flatMap(({ boughtIn = [] }) => boughtIn))]
}

/** `marked`: the rows of marksIn(lines). */
export function otherPurchasesAmong(
  marked: readonly (PurchaseRow | undefined)[],
  lines: Lines,
): OtherPurchase[] {
  return marked.flatMap((purchase) => {
    if (purchase === undefined || purchase.state === 'failed') return []
    const { id, state } = purchase
    const itemIds = lines.flatMap(({ itemId, boughtIn }) => (boughtIn?.includes(id) ? itemId : []))
    return { purchaseId: id, completed: state === 'completed', itemIds }
  })
}

export async function otherPurchases(lines: Lines, tables: TableSession): Promise<OtherPurchase[]> {
  const marked: (PurchaseRow | undefined)[] = []
  for (const id of marksIn(lines)) marked.push(await tables.get(purchases, { id }))
  return otherPurchasesAmong(marked, lines)
}

/**
 * PURCHASE_IN_PROGRESS, also for a `completed` purchase. The refusal is a stored result, so its
 * code and message stay as they were written for clients of 0.2.0, which had no `inAdditionTo`.
 */
export function refuseAgain({ purchaseId, completed, itemIds }: OtherPurchase): Outcome<never> {
  const what = itemIds.length === 1 ? `Item ${itemIds[0]}` : `${itemIds.length} items`
  const verb = completed ? ['was', 'were'] : ['is', 'are']
  const how = `${verb[itemIds.length === 1 ? 0 : 1]} already ${completed ? '' : 'being '}bought`
  return refuse('PURCHASE_IN_PROGRESS', {
    message:
      `${what} of this cart ${how} in another session (purchase ${purchaseId}). ` +
      'Nothing was bought a second time. What you take out and add again can be bought',
    details: { purchaseId, itemIds, completed },
  })
}

/** Marks the lines of a new purchase in the saved cart, and in the other sessions' copies of it. */
export async function markCopies(
  purchaseId: string,
  { session, cart }: { readonly session: SessionRow; readonly cart: CartRow },
  tables: TableSession,
): Promise<void> {
  const saved = await getSavedLines(session.account_id, tables)
  const copiedIn = (one: CartRow): Lines =>
    one.lines.filter(({ itemId }) => lineOf(itemId, baseOf(one, saved)))
  const lines = [...copiedIn(cart), ...cart.lines.filter(({ itemId }) => lineOf(itemId, saved))]
  // Most carts were never saved. They need no SQL.
  if (lines.length === 0) return
  for (const { token_hash } of await sessionsOfAccount(session, tables)) {
    const other = await tables.get(carts, { token_hash })
    if (other === undefined || token_hash === cart.token_hash) continue
    const shared = copiedIn(other).filter(({ itemId }) => lineOf(itemId, lines))
    if (shared.length === 0) continue
    const bought = { id: purchaseId, lines: shared }
    const marked = await withMark(other.lines, bought, tables)
    // Once these lines have left the saved cart, only a base shows that they were copied from it.
    putCart({ ...other, lines: marked, base: baseOf(other, saved) }, tables)
  }
  putSavedLines(
    session.account_id,
    await withMark(saved, { id: purchaseId, lines }, tables),
    tables,
  )
}

/** The limit bounds the work for a buyer with a long history. */
export const openPurchasesSql = `
  SELECT id, lines FROM (
    SELECT id, lines, state, serial FROM state.purchases
    WHERE buyer_id = $1 ORDER BY serial DESC LIMIT 100
  ) AS latest WHERE state NOT IN ('completed', 'failed') ORDER BY serial`

/**
 * The saved cart, for a new session. It first adds the marks of open purchases, because one that
 * was opened before an upgrade has left none, and its review may take days.
 */
export async function copySavedCart(buyerId: number, tables: TableSession): Promise<Lines> {
  let lines = await getSavedLines(buyerId, tables)
  if (lines.length === 0) return lines
  const open = (await tables.select(openPurchasesSql, [buyerId])).rows as Bought[]
  for (const purchase of open) lines = await withMark(lines, purchase, tables)
  if (open.length > 0) putSavedLines(buyerId, lines, tables)
  return lines
}

/** What a completed purchase leaves of the saved cart. Nobody has bought these units. */
export function savedAfter({ id, lines: bought }: PurchaseRow, saved: Lines): Lines {
  return withoutUnits(saved, bought).map((line) =>
    line.boughtIn ? { ...line, boughtIn: line.boughtIn.filter((other) => other !== id) } : line,
  )
}

/** Drops the void marks of these lines, so that failed attempts cannot push a valid one out. */
async function withMark(lines: Lines, bought: Bought, tables: TableSession): Promise<Lines> {
  const valid = (await otherPurchases(lines, tables)).map(({ purchaseId }) => purchaseId)
  const marked = (line: CartLine): CartLine => {
    const earlier = (line.boughtIn ?? []).filter((id) => id !== bought.id && valid.includes(id))
    return { ...line, boughtIn: [...earlier, bought.id].slice(-MARKS_MAX) }
  }
  return lines.map((line) => (lineOf(line.itemId, bought.lines) ? marked(line) : line))
}
