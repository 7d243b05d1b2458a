/** The values that commands about items return. They are stored, so a view lists its columns. */
import { type Outcome, refuse } from '../../common/errors.ts'
import { doubtsInFormerId } from '../../common/former-count-ids.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { type ItemRow, importedOf } from './tables.ts'

const itemColumns = [
  'serial',
  'category',
  'seller_id',
  'name',
  'keywords',
  'condition',
  'price',
  'quantity',
  'up',
  'down',
  'version',
  'created_at_ms',
] as const

const sinceVersion10 = [
  'details',
  'current_category',
  'pictures',
  'sku',
  'listing',
  'renamed',
] as const

export type ItemView = ReturnType<typeof itemView>

export function itemView(item: ItemRow) {
  const { pictures, origin, details, hidden } = item
  return {
    ...columnsOf(item, itemColumns),
    ...(pictures[0] !== undefined && { picture: pictures[0] }),
    ...(origin !== null && { origin }),
    ...(details !== null && columnsOf(item, sinceVersion10)),
    // Without the reason, which would have to be erased here, too.
    ...(hidden !== null && { hidden: { by: hidden.by, ...(hidden.isDraft && { isDraft: true }) } }),
    ...(hidden?.isDraft && draftView(item)),
  }
}

/** The result of an old log entry has only the id, so `doubts` is left out where the id says them. */
function draftView(item: ItemRow) {
  const { count_id } = item
  const doubts = importedOf(item)?.doubts ?? []
  return { count_id, ...(doubts.join() !== doubtsInFormerId(count_id).join() && { doubts }) }
}

/**
 * An id for each item of a batch. `existing`: the places of those that were there before.
 * `refused`: only if there are any. Their ids are empty.
 */
export type CreatedItems = { ids: string[]; existing: number[]; refused?: Refused[] }

/** An entry of a batch that has changed nothing. `path` names its field, if one is at fault. */
export type Refused = { readonly place: number; readonly path: string; readonly message: string }

/** `problem` follows the name of the field. */
export function refuseField(path: string, problem: string): Outcome<never> {
  return refuse('INVALID_ARGUMENT', { message: `${path} ${problem}`, details: { path, problem } })
}

export function refusedAt(
  place: number,
  { code, message = code, details = {} }: Extract<Outcome<never>, { ok: false }>,
): Refused {
  return { place, path: String(details.path ?? ''), message: String(details.problem ?? message) }
}
