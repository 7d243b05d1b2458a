/** Puts up the lines of a checked file, and takes them back. */
import { sha256 } from '@noble/hashes/sha2.js'
import { signal } from '@preact/signals'
import type { ItemRequest as BatchItem } from '../../seller/api.ts'
import type { BatchResult } from '../../seller/bodies.ts'
import type { Line } from '../../seller/import/csv.ts'
import { sendItems } from '../../seller/import/send.ts'
import { batchLimits } from '../../shop/batch-limits.ts'
import { newKey } from '../kit/client-runtime.ts'
import { stored } from '../kit/settings.ts'
import { news, seller, session } from './seller.ts'

export type Import = {
  /** The prefix of its idempotency keys. So a retry gets the same ids back. */
  readonly key: string
  readonly fileName: string
  /** The items that it has put up, and that are not taken back yet. */
  readonly ids: readonly string[]
  readonly existing: number
  readonly refused: number
}

/** It outlasts a reload, so it can be undone the next day, too. */
export const lastImport = signal<Import | undefined>(undefined)

/** How many lines of the running import are done. */
export const progress = signal(0)

const storeOf = (sellerId: number | undefined) => stored<Import>(`import of seller ${sellerId}`)

const readLastImport = (): void => {
  lastImport.value = storeOf(session.holder.peek()?.id).read()
}
session.holder.subscribe(readLastImport)
// Another window may import, too.
addEventListener('storage', readLastImport)

const unfinished = stored<{ readonly digest: string; readonly key: string }>('unfinished import')

/** An import that was interrupted, even by a reload, goes on under the same key. */
function keyFor(lines: readonly Line[]): string {
  const digest = sha256(new TextEncoder().encode(JSON.stringify(lines))).join('')
  const earlier = unfinished.read()
  const key = earlier?.digest === digest ? earlier.key : newKey()
  unfinished.write({ digest, key })
  return key
}

/** For the seller who is logged in now, also if that changes before the work is done. */
function forThisSeller() {
  const sellerId = session.holder.value?.id
  const isStillHere = (): boolean => session.holder.value?.id === sellerId
  return {
    call<Value>(work: () => Promise<Value>): Promise<Value> {
      return isStillHere() ? session.call(work) : Promise.reject(new Error('You have logged out.'))
    },
    save(now: Import | undefined): void {
      storeOf(sellerId).write(now)
      if (isStillHere()) lastImport.value = now
    },
  }
}

export async function runImport(fileName: string, lines: readonly Line[]): Promise<Import> {
  const { call, save } = forThisSeller()
  const named = { key: keyFor(lines), fileName }
  const ids: string[] = []
  const counts = { existing: 0, invalid: 0 }
  const soFar = (): Import => ({
    ...named,
    ids: [...ids],
    existing: counts.existing,
    refused: counts.invalid,
  })
  let batches = 0
  progress.value = 0
  async function createItems(items: readonly BatchItem[]): Promise<BatchResult[]> {
    batches += 1
    const idempotencyKey = `${named.key}-${batches}`
    const results = await call(() => seller.createItems(items, { idempotencyKey }))
    for (const result of results) {
      if (result.status === 'created') ids.push(result.id)
      else counts[result.status] += 1
    }
    progress.value += results.length
    // Neither an import that adds nothing nor the first batches of a retry may shorten the undo.
    const saved = lastImport.value?.key === named.key ? lastImport.value.ids.length : 1
    if (ids.length >= saved) save(soFar())
    return results
  }
  await sendItems({ createItems }, lines, () => undefined)
  unfinished.write(undefined)
  news.items.value += 1
  return soFar()
}

/** Removes what this import has put up. Items that were there before it stay. */
export async function undoImport(last: Import): Promise<void> {
  const { call, save } = forThisSeller()
  unfinished.write(undefined)
  for (let { ids } = last; ids.length > 0; ) {
    await call(() => seller.removeItems(ids.slice(0, batchLimits.items)))
    ids = ids.slice(batchLimits.items)
    save(ids.length > 0 ? { ...last, ids } : undefined)
  }
  news.items.value += 1
}
