/** Carries out an import at the desk, remembers what it has put up, and takes that back. */
import { signal } from '@preact/signals'
import { parseItemId } from '../../../common/ids.ts'
import type { CatalogueItem as OwnItem, SellerClient } from '../../../seller/api.ts'
import { sendPictures } from '../../../seller/import/pictures/send.ts'
import type { Plan } from '../../../seller/import/plan/types.ts'
import type { Catalogue } from '../../../seller/import/read/catalogue.ts'
import { ImportRun, listOwnItems, type Outcome } from '../../../seller/import/run.ts'
import { batchLimits } from '../../../roles/api/batch-limits.ts'
import { stored } from '../../kit/settings.ts'
import { counted } from '../../kit/words.ts'
import type { PictureFiles } from './pictures.tsx'
import { updates, seller, session } from '../seller.ts'

export type Import = {
  readonly fileName: string
  /** The items that it has put up, and that are not taken back yet. */
  readonly ids: readonly string[]
}

/** It outlasts a reload, so it can be undone the next day, too. */
export const lastImport = signal<Import | undefined>(undefined)

/** How far the running import is: `500 of 2,000 items`. */
export const progress = signal('')

const storeOf = (sellerId: number | undefined) => stored<Import>(`import of seller ${sellerId}`)

const readLastImport = (): void => {
  lastImport.value = storeOf(session.holder.peek()?.id).read()
}
session.holder.subscribe(readLastImport)
// Another window may import, too.
addEventListener('storage', readLastImport)

/** `newestSerial`: of the seller's items when the import began. */
type Unfinished = { readonly file: string; readonly newestSerial: number }
const unfinishedOf = (sellerId: number | undefined) =>
  stored<Unfinished>(`open import of seller ${sellerId}`)
/** Where 0.2.0 has kept it, for all sellers. */
const formerUnfinished = stored<Unfinished>('open import')

const serialOf = (id: string): number => parseItemId(id)?.serial ?? 0

/** For the seller who is logged in now, also if that changes before the work is done. */
function forThisSeller() {
  const sellerId = session.holder.value?.id
  const isStillHere = (): boolean => session.holder.value?.id === sellerId
  return {
    sellerId,
    finish(): void {
      unfinishedOf(sellerId).write(undefined)
      formerUnfinished.write(undefined)
    },
    call<Value>(work: () => Promise<Value>): Promise<Value> {
      return isStillHere() ? session.call(work) : Promise.reject(new Error('You have logged out.'))
    },
    save(now: Import | undefined): void {
      storeOf(sellerId).write(now)
      if (isStillHere()) lastImport.value = now
    },
  }
}

export const loadOwnItems = (): Promise<OwnItem[]> => session.call(() => listOwnItems(seller))

export type Prepared = {
  readonly file: File
  readonly catalogue: Catalogue
  readonly own: readonly OwnItem[]
  readonly plan: Plan
  readonly update: boolean
  readonly pictures: PictureFiles
}

export async function runImport(prepared: Prepared): Promise<Outcome> {
  const { catalogue, own, plan, update, pictures } = prepared
  const { call, finish } = forThisSeller()
  const remember = undoRecorder(prepared)
  const run = new ImportRun(catalogue, plan)
  const step = <Value>(work: () => Promise<Value>): Promise<Value> => {
    progress.value = `${run.sent.toLocaleString()} of ${counted(run.total, 'item')}`
    return call(work)
  }
  const client: Pick<SellerClient, 'createItems' | 'editItems' | 'addPicture' | 'editItem'> = {
    async createItems(items) {
      const results = await step(() => seller.createItems(items))
      remember(results.flatMap((result) => (result.status === 'invalid' ? [] : result.id)))
      return results
    },
    editItems: (edits) => step(() => seller.editItems(edits)),
    addPicture: (id, base64) => call(() => seller.addPicture(id, base64)),
    editItem: (id, edit) => call(() => seller.editItem(id, edit)),
  }
  remember(plan.knownIds)
  await run.send(client)
  const galleries = plan.galleries.filter(({ sources }) => sources.some(pictures.has))
  const onProgress = (done: number): void => {
    progress.value = `the pictures of ${done} of ${counted(galleries.length, 'listing')}`
  }
  if (galleries.length > 0) {
    await sendPictures(galleries, run, { client, load: pictures.load, own, update, onProgress })
  }
  finish()
  updates.items.value += 1
  return run.outcome
}

/**
 * Takes the ids of the file's items. Those that are newer than the import's first attempt are its
 * own. So the undo is whole after an interruption, even if an answer was lost.
 */
function undoRecorder({ file, own }: Prepared): (ids: readonly string[]) => void {
  const { sellerId, save } = forThisSeller()
  const name = JSON.stringify([sellerId, file.name, file.size])
  const unfinished = unfinishedOf(sellerId)
  const earlier = unfinished.read() ?? formerUnfinished.read()
  const newestSerial =
    earlier?.file === name ? earlier.newestSerial : serialOf(own.at(-1)?.id ?? '')
  unfinished.write({ file: name, newestSerial })
  const added = new Set<string>()
  return (ids) => {
    for (const id of ids) if (serialOf(id) > newestSerial) added.add(id)
    // An import that adds nothing leaves the undo of the one before.
    if (added.size > 0) save({ fileName: file.name, ids: [...added] })
  }
}

/** Removes what this import has put up. Items that were there before it stay. */
export async function undoImport(last: Import): Promise<void> {
  const { call, save, finish } = forThisSeller()
  finish()
  for (let { ids } = last; ids.length > 0; ) {
    await call(() => seller.removeItems(ids.slice(0, batchLimits.items)))
    ids = ids.slice(batchLimits.items)
    save(ids.length > 0 ? { ...last, ids } : undefined)
  }
  updates.items.value += 1
}
