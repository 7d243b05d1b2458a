/** The command with which a server that follows a partner's catalogue updates our copy of it. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { command } from '../declare.ts'
import { items } from '../items/tables.ts'
import { type CatalogueRow, catalogues, offers } from '../trades/tables.ts'
import { partner } from '../trades/trades.ts'
import { beginAnew, newCatalogue, sweep } from './catalogue.ts'
import { copyKeyOf, takeChange } from './copies.ts'
import { ascii, count, offerChange, tradeShapes } from './fields.ts'
import { asJson, fromJson } from './messages.ts'
import { rosterIn } from './roster.ts'

const catalogueStep = z.object({
  partner,
  follower: ascii(64),
  step: count,
  /** Further items are left out. */
  copiesMax: count,
  /** The whole catalogue begins with these. */
  startsOver: z.boolean().optional(),
  changes: z.array(offerChange).max(1_000),
  /** Missing before version 10. Then only offers count, and other words make another copy. */
  editsCopies: z.literal(true).optional(),
  /** With the last changes of a page. */
  reached: z
    .object({ cursor: tradeShapes.cursor, phase: z.enum(['STATE', 'BEHIND', 'CAUGHT_UP']) })
    .optional(),
  problem: ascii(300).optional(),
})

export const offerCalls = {
  takeOffers: command('takeOffers', {
    callers: ['buyers'],
    refusals: ['STALE_CLAIM'],
    shape: fromJson(catalogueStep),
    prefetch({ partner, changes }, keys) {
      keys.add(offers, ...changes.map(({ itemId }) => ({ partner, item_id: itemId })))
    },
    async prefetchFound({ partner, changes }, keys, tables) {
      for (const { itemId } of changes) {
        const link = await tables.get(offers, { partner, item_id: itemId })
        if (link !== undefined) keys.add(items, copyKeyOf(link))
      }
    },
    apply: takeOffers,
    reply: asJson,
  }),
}

/** STALE_CLAIM if another server has taken a step meanwhile. */
async function takeOffers(
  command: z.output<typeof catalogueStep>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<CatalogueView>> {
  const { partner, follower, step, startsOver, copiesMax, reached, problem } = command
  const { editsCopies = false } = command
  const before = (await tables.get(catalogues, { partner })) ?? newCatalogue(partner)
  if (before.step !== step) return refuse('STALE_CLAIM')
  // A server that has not heard of the removal must not bring the items back.
  if ((await rosterIn(tables)).removed.includes(partner)) return refuse('STALE_CLAIM')
  const catalogue = { ...before, follower, step: step + 1, problem: problem ?? before.problem }
  if (startsOver) beginAnew(catalogue)
  if (editsCopies) catalogue.details = startsOver ? 'taken' : (before.details ?? 'due')
  else catalogue.details = null
  const taking = { catalogue, copiesMax, editsCopies, tables, groupTimeMs }
  for (const change of command.changes) await takeChange(change, taking)
  if (reached !== undefined) {
    Object.assign(catalogue, { cursor: reached.cursor, problem: null, heard_at_ms: groupTimeMs })
    if (reached.phase !== 'STATE' && catalogue.swept < catalogue.load) {
      if (await sweep(catalogue, tables)) catalogue.swept = catalogue.load
    }
    const isCurrent = reached.phase === 'CAUGHT_UP' && catalogue.swept === catalogue.load
    if (isCurrent) catalogue.current_at_ms = groupTimeMs
  }
  tables.put(catalogues, catalogue)
  return succeed(catalogueView(catalogue))
}

const shownColumns = [
  'partner',
  'cursor',
  'step',
  'follower',
  'load',
  'swept',
  'copies',
  'for_sale',
  'problem',
  'heard_at_ms',
  'current_at_ms',
] as const

type CatalogueView = ReturnType<typeof catalogueView>

function catalogueView(row: CatalogueRow) {
  return { ...columnsOf(row, shownColumns), ...(row.details !== null && { details: row.details }) }
}
