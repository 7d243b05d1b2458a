/** Loads all items that match, and sends an edit for each, in batches that are safe to repeat. */
import { withNextPages } from '../../../common/pages.ts'
import { batchLimits } from '../../../roles/api/batch-limits.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import type { BatchEdit } from '../../../seller/api/item-requests.ts'
import type { ItemsQuery } from '../../../seller/api/items.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { hasCode, sentence } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'

/** Hears how many are loaded. If it returns false, nobody waits for the others. */
export type Progress = (count: number) => boolean

export async function loadMatching(query: ItemsQuery, progress: Progress): Promise<ItemBody[]> {
  // By age, because in another order an item could move past the cursor.
  const first = await session.call(() => seller.listItems({ ...query, sort: 'newest', limit: 100 }))
  const { items } = await withNextPages(
    first,
    (next) => session.call(() => seller.nextPage<ItemBody>(next)),
    ({ length }) => !progress(length),
  )
  return [...new Map(items.map((item) => [item.id, item])).values()]
}

export type Change = { readonly item: ItemBody; readonly edit: BatchEdit }

export type Refusal = { readonly item: ItemBody; readonly reason: string }

type Batch = { readonly changes: readonly Change[]; readonly idempotencyKey: string }

/** Each batch keeps its key, so one whose answer was lost gets that answer when it is sent again. */
export class BulkEdit {
  readonly total: number
  readonly refusals: Refusal[] = []
  edited = 0
  readonly #unanswered: Batch[]

  constructor(changes: readonly Change[]) {
    this.total = changes.length
    this.#unanswered = inBatches(changes, batchLimits.items)
  }

  get isDone(): boolean {
    return this.#unanswered.length === 0
  }

  /** If it rejects, the next call sends the same batch again. */
  async sendNext(): Promise<void> {
    const { changes, idempotencyKey } = this.#unanswered[0] as Batch
    const edits = changes.map(({ edit }) => edit)
    try {
      const results = await session.require(() => seller.editItems(edits, { idempotencyKey }))
      for (const [place, { item }] of changes.entries()) {
        const result = results[place]
        if (result?.status === 'edited') this.edited += 1
        else this.refusals.push({ item, reason: reasonOf(result?.errors ?? []) })
      }
      this.#unanswered.shift()
    } catch (error) {
      // A category is that of a whole listing, so a batch may reach too many variants.
      if (!hasCode(error, 'QUANTITY_LIMIT') || changes.length === 1) throw error
      this.#unanswered.splice(0, 1, ...inBatches(changes, Math.ceil(changes.length / 2)))
    }
  }
}

function inBatches(changes: readonly Change[], size: number): Batch[] {
  return Array.from({ length: Math.ceil(changes.length / size) }, (_, number) => ({
    changes: changes.slice(number * size, (number + 1) * size),
    idempotencyKey: newKey(),
  }))
}

function reasonOf(errors: readonly { readonly path: string; readonly message: string }[]): string {
  const reasons = errors.map(({ path, message }) => {
    if (path === 'ifPrice') return 'Its price has changed meanwhile'
    return path === 'pricePercent' ? 'Its price would be too high' : `${path} ${message}`.trim()
  })
  return reasons.map(sentence).join(' ')
}
