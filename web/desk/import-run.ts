/** Puts up the lines of a checked file, and takes them back. */
import { signal } from '@preact/signals'
import type { BatchItem } from '../../seller/bodies.ts'
import type { Line } from '../../seller/import/csv.ts'
import { sendItems } from '../../seller/import/send.ts'
import { batchLimits } from '../../shop/batch-limits.ts'
import { stored } from '../kit/settings.ts'
import { news, seller, session } from './seller.ts'

export type Import = {
  /** Names its requests. So one that is repeated after a failure still knows what it has put up. */
  readonly key: string
  readonly fileName: string
  /** The items that it has put up, and that are not taken back yet. */
  readonly ids: readonly string[]
  readonly existing: number
  readonly refused: number
}

/** It outlasts a reload, so it can be undone the next day, too. */
export const lastImport = signal<Import | undefined>(undefined)

const store = () => stored<Import>(`import of seller ${session.holder.peek()?.id}`)

session.holder.subscribe(() => {
  lastImport.value = store().read()
})

function keep(now: Import | undefined): void {
  lastImport.value = now
  store().write(now)
}

export async function runImport(
  named: Pick<Import, 'key' | 'fileName'>,
  lines: readonly Line[],
): Promise<void> {
  const done = { ids: [] as string[], existing: 0, refused: 0 }
  const report = (): void => {
    const count = done.ids.length + done.existing + done.refused
    // An import that adds nothing must not take away the undo of the one that did.
    const isFirstToAdd =
      done.ids.length > (lastImport.value?.key === named.key ? lastImport.value.ids.length : 0)
    if (isFirstToAdd || (done.ids.length > 0 && count === lines.length))
      keep({ ...named, ...done, ids: [...done.ids] })
    progress.value = count
  }
  let batches = 0
  const createItems = (items: readonly BatchItem[]) => {
    report()
    batches += 1
    const idempotencyKey = `${named.key}-${batches}`
    return session.call(() => seller.createItems(items, { idempotencyKey }))
  }
  await sendItems({ createItems }, lines, (result) => {
    if (result.status === 'created') done.ids.push(result.id)
    else done[result.status === 'existing' ? 'existing' : 'refused'] += 1
  })
  report()
  news.items.value += 1
}

/** How many lines of the running import are done. */
export const progress = signal(0)

/** Removes what the last import has put up. Items that were there before it stay. */
export async function undoImport(): Promise<void> {
  for (let left = lastImport.value; left !== undefined; left = lastImport.value) {
    const { ids } = left
    await session.call(() => seller.removeItems(ids.slice(0, batchLimits.items)))
    keep(
      ids.length > batchLimits.items ? { ...left, ids: ids.slice(batchLimits.items) } : undefined,
    )
  }
  news.items.value += 1
}
