/**
 * To businesses, a product is deleted when it is hidden, and they expect one DELETE. A change does
 * not say whether its item was hidden before, so each stream remembers which ones are.
 */
import { z } from 'zod'
import type { Change, ShownItem } from '../../db-products/api.ts'

/** Forgetting an item only repeats its DELETE. */
const KEYS_MAX = 100_000
/** They are stored with a cursor. Items change soon after they are hidden, as their orders end. */
const KEYS_STORED_MAX = 50

/** It names its cursor, because portals before 0.4.0 have stored later cursors without it. */
export const hiddenAt = z.object({ cursor: z.string(), keys: z.array(z.string()) })
export type HiddenAt = z.infer<typeof hiddenAt>

function addNewest(keys: Set<string>, key: string, sizeMax: number): void {
  keys.add(key)
  if (keys.size <= sizeMax) return
  const [oldest = ''] = keys
  keys.delete(oldest)
}

export class HiddenProducts {
  readonly #all: Set<string>
  readonly #newest: Set<string>

  /** For a stream that goes on after `cursor`. */
  constructor(cursor: string, stored: HiddenAt | undefined) {
    const keys = stored?.cursor === cursor ? stored.keys : []
    this.#all = new Set(keys)
    this.#newest = new Set(keys)
  }

  /** What subscribers get for the next change. */
  pass(change: Change): Change[] {
    if (change.kind !== 'item') return [change]
    const { key, op } = change
    const wasHidden = this.#all.delete(key)
    this.#newest.delete(key)
    if (!(JSON.parse(change.data) as ShownItem).hidden) return [change]
    // Its data is the item as it was. So it was hidden before it was removed.
    if (op === 'DELETE') return []
    addNewest(this.#all, key, KEYS_MAX)
    addNewest(this.#newest, key, KEYS_STORED_MAX)
    return op === 'ADD' || wasHidden ? [] : [{ ...change, op: 'DELETE' }]
  }

  /** `cursor` points just after the latest change. Undefined: there is nothing to store. */
  at(cursor: string): HiddenAt | undefined {
    return this.#newest.size === 0 ? undefined : { cursor, keys: [...this.#newest] }
  }
}
