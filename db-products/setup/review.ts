/**
 * After the operator has changed the rule, the *review* walks through all sellers in steps, and
 * starts a marking (items/marking.ts) for each that lacks its setup. Nobody can buy from these in
 * the meantime, because `isHidden` then asks the rule itself.
 */
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { markingsIn } from '../items/hidden.ts'
import { startMarking } from '../items/marking.ts'
import { isSetupRequired, missingSetup, setupRule } from '../sellers/setup.ts'
import { payees, shipping } from '../sellers/tables.ts'
import { Step } from '../step.ts'

const REVIEWED_AT_ONCE = 100
/** Each costs a query. It also bounds how long the review makes the list of markings. */
export const MARKINGS_AT_ONCE = 10

export const sellersToReviewSql = `
  SELECT seller_id FROM state.sellers WHERE seller_id > $1
  ORDER BY seller_id LIMIT ${REVIEWED_AT_ONCE}`

/** A review that is under way begins again. */
export async function putSetupRule(is_required: boolean, tables: TableSession): Promise<void> {
  if (is_required === (await isSetupRequired(tables))) return
  tables.put(setupRule, { one: true, is_required, reviewed_up_to: HOUSE_SELLER })
  await reviewMoreSellers(tables)
}

export async function reviewMoreSellers(tables: TableSession): Promise<'more' | 'done'> {
  const rule = await tables.get(setupRule, { one: true })
  if (rule === undefined || rule.reviewed_up_to === null) return 'done'
  let room = MARKINGS_AT_ONCE - (await markingsIn(tables)).length
  if (room <= 0) return 'more'
  let reviewed = rule.reviewed_up_to
  const { rows } = await tables.select(sellersToReviewSql, [reviewed])
  const keys = rows as { seller_id: number }[]
  await tables.prefetch(shipping, keys)
  await tables.prefetch(payees, keys)
  const step = await Step.begin(tables)
  for (const { seller_id } of keys) {
    if (room === 0 || step.isFull) break
    reviewed = seller_id
    if ((await missingSetup(seller_id, tables)).length === 0) continue
    await startMarking(seller_id, step)
    room -= 1
  }
  const isDone = keys.length < REVIEWED_AT_ONCE && keys.every((key) => key.seller_id <= reviewed)
  tables.put(setupRule, { ...rule, reviewed_up_to: isDone ? null : reviewed })
  return isDone ? 'done' : 'more'
}

/**
 * Stores a part of a seller's setup with `put`, and brings its items back if that was the last one.
 * It does so even if the rule is off: a review may not have come by yet, and would skip the seller.
 */
export async function addToSetup(
  sellerId: number,
  tables: TableSession,
  put: () => void | Promise<void>,
): Promise<void> {
  const isMissing = async () => (await missingSetup(sellerId, tables)).length > 0
  const mayBeMarked = (await tables.get(setupRule, { one: true })) && (await isMissing())
  await put()
  if (mayBeMarked && !(await isMissing())) await startMarking(sellerId, tables)
}
