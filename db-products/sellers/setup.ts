/**
 * A seller's *setup* is its shipping terms and its legal details. The operator can require it. A
 * seller who lacks any of it is then *held back*: its items are hidden like a suspended seller's.
 * So a batch loses nothing, and its items go on sale once the setup is complete.
 */
import { type Outcome, refuse } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { type SetupStep, setupSteps, setupWords } from '../../common/office/settings.ts'
import { defineTable, nullable } from '../../platform/postgres/tables/tables.ts'
import type { Rows } from '../declare.ts'
import { payees, shipping } from './tables.ts'

/** The office copies the setting from the customers group. No row: it was never required. */
export const setupRule = defineTable({
  name: 'state.setup_rule',
  key: ['one'],
  columns: {
    one: 'boolean',
    is_required: 'boolean',
    /** The marks of sellers with higher ids may still follow the former rule. Null: of none. */
    reviewed_up_to: nullable('bigint'),
  },
})

/** Any terms count, also "anywhere for free". The house seller also has partners' copies. */
export async function missingSetup(seller_id: number, rows: Rows): Promise<SetupStep[]> {
  if (seller_id === HOUSE_SELLER) return []
  const has = {
    shipping: await rows.get(shipping, { seller_id }),
    legalDetails: (await rows.get(payees, { seller_id }))?.legal,
  }
  return setupSteps.filter((step) => !has[step])
}

export async function isSetupRequired(rows: Rows): Promise<boolean> {
  return (await rows.get(setupRule, { one: true }))?.is_required ?? false
}

export async function isHeldBack(sellerId: number, rows: Rows): Promise<boolean> {
  return (await isSetupRequired(rows)) && (await missingSetup(sellerId, rows)).length > 0
}

export async function isReviewUnderWay(rows: Rows): Promise<boolean> {
  return typeof (await rows.get(setupRule, { one: true }))?.reviewed_up_to === 'number'
}

/** ACCOUNT_RESTRICTED. Undefined: the rule lets this seller publish an item. */
export async function setupRefusal(
  sellerId: number,
  rows: Rows,
): Promise<Outcome<never> | undefined> {
  if (!(await isHeldBack(sellerId, rows))) return undefined
  const missing = await missingSetup(sellerId, rows)
  const message = `You need ${setupWords(missing)} before you can sell here. Until then, you can save drafts.`
  return refuse('ACCOUNT_RESTRICTED', { message })
}
