/** Carries out an import at the desk, remembers what it has changed, and takes that back. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { signal } from '@preact/signals'
import { parseItemId } from '../../../common/ids.ts'
import { batchLimits } from '../../../roles/api/batch-limits.ts'
import type { ItemRequest, CatalogueItem as OwnItem } from '../../../seller/api.ts'
import { depthsOf } from '../../../seller/import/pictures/sources.ts'
import type { Gallery, Plan } from '../../../seller/import/plan/types.ts'
import type { Catalogue } from '../../../seller/import/read/catalogue.ts'
import { ImportRun, type Outcome } from '../../../seller/import/run.ts'
import { sendEdits } from '../../../seller/import/send.ts'
import {
  draftingEdits,
  type Reversal,
  reversalsOf,
  type Undone,
  undoEdits,
} from '../../../seller/import/undo.ts'
import { stored } from '../../kit/settings.ts'
import { counted } from '../../kit/words.ts'
import { seller, updates } from '../seller.ts'
import { galleriesToLoad, type PictureChoices } from './pictures/choice.tsx'
import { enqueue, forgetProgress, giveUp, type Waiting } from './pictures/queue.ts'
import { forThisSeller, keptForSeller, loadOwnItems } from './this-seller.ts'

export type Import = {
  readonly fileName: string
  /** The items that it has put up, and that are not taken back yet. */
  readonly ids: readonly string[]
  /** Of the items that it has updated. Pages up to 0.3.0 did not store them. */
  readonly reversals?: readonly Reversal[]
  /** Pages up to 0.4.0 did not store it. */
  readonly unanswered?: Unanswered | undefined
  /** Of the file's bytes. Pages up to 0.5.0 did not store it, nor the next one. */
  readonly digest?: string
  /** The name of the file that was imported before it. */
  readonly follows?: string | undefined
}

/** The batch of new items that was under way. Those that have arrived are newer than the import. */
type Unanswered = { readonly keys: readonly string[]; readonly newestSerial: number }

/** Each item that an import puts up has an SKU or a handle. */
const keyOf = ({ sku, handle }: Pick<ItemRequest, 'sku' | 'handle'>): string =>
  sku ? `sku ${sku}` : `handle ${handle}`

/** It outlasts a reload, so it can be undone the next day, too. */
export const lastImport = keptForSeller<Import>('import')

/** `newestSerial`: of the seller's items when the import began. `digest`: as in its record. */
type Unfinished = Pick<Import, 'digest'> & { readonly file: string; readonly newestSerial: number }
export const unfinished = keptForSeller<Unfinished>('open import')
/** Where 0.2.0 has kept it, for all sellers. */
const formerUnfinished = stored<Unfinished>('open import')

/** How far the running import is: `500 of 2,000 items`. */
export const progress = signal('')

const serialOf = (id: string): number => parseItemId(id)?.serial ?? 0

export type Prepared = PictureChoices & {
  readonly file: File
  readonly catalogue: Catalogue
  readonly own: readonly OwnItem[]
  readonly plan: Plan
}

/** Resolves when the items are there. Their pictures come afterwards. */
export async function runImport(prepared: Prepared): Promise<Outcome> {
  const { catalogue, plan } = prepared
  const { call } = forThisSeller()
  const open = unfinished.ofThisSeller()
  const digest = bytesToHex(sha256(new Uint8Array(await prepared.file.arrayBuffer())))
  const remember = await call(async () => undoRecorder(prepared, digest))
  const run = new ImportRun(catalogue, plan)
  const step = <Value>(work: () => Promise<Value>): Promise<Value> => {
    progress.value = `${run.sent.toLocaleString()} of ${counted(run.total, 'product')}`
    return call(work)
  }
  remember(plan.knownIds)
  await run.send({
    async createItems(items, options) {
      remember([], items)
      const results = await step(() => seller.createItems(items, options))
      remember(results.flatMap((result) => (result.status === 'invalid' ? [] : result.id)))
      return results
    },
    editItems: (edits) => step(() => seller.editItems(edits)),
  })
  const listings = waitingForPictures(prepared, run)
  await call(() => (listings.length > 0 ? enqueue(listings) : forgetProgress()))
  open.write(undefined)
  formerUnfinished.write(undefined)
  updates.items.value += 1
  return run.outcome
}

function waitingForPictures(prepared: Prepared, { ids }: ImportRun): Waiting[] {
  const { galleries } = prepared.plan
  const depths = depthsOf(galleries.flatMap(({ sources }) => sources))
  const idOf = ({ owner }: Gallery): string | undefined =>
    'id' in owner ? owner.id : owner.map((one) => ids.get(one)).find(Boolean)
  return galleriesToLoad(galleries, prepared).flatMap((gallery) => {
    const { name, sources } = gallery
    const id = idOf(gallery)
    const rest = { depths: sources.map((source) => depths.get(source) ?? 1) }
    return id === undefined
      ? []
      : { id, name, sources, replaces: prepared.replacesPictures, ...rest }
  })
}

/**
 * Takes the ids of the file's items. Those that are newer than the import's first attempt are its
 * own. So the undo is whole after an interruption, even if an answer was lost. `sending`: the items
 * whose ids are yet to come. The same file again, as for answering a question, is part of the same
 * import, unless it is a new count.
 */
function undoRecorder({ file, own, plan }: Prepared, digest: string) {
  const [last, open] = [lastImport.ofThisSeller(), unfinished.ofThisSeller()]
  const name = JSON.stringify([forThisSeller().sellerId, file.name, file.size])
  const begun = open.read() ?? formerUnfinished.read()
  const goesOn = begun?.file === name
  const newestSerial = goesOn ? begun.newestSerial : serialOf(own.at(-1)?.id ?? '')
  const before = last.read()
  const isRecount = plan.repeats.some(({ isSameFile, isTaken }) => isSameFile && isTaken)
  const isBegun = goesOn && before?.digest === begun.digest
  const joined = isBegun || (before?.digest === digest && !isRecount) ? before : undefined
  const follows = joined ? joined.follows : before?.fileName
  const reversals = reversalsOf(plan, own, joined?.reversals)
  open.write({ file: name, newestSerial, digest })
  const added = new Set(joined?.ids)
  return (ids: readonly string[], sending?: readonly ItemRequest[]): void => {
    for (const id of ids) if (serialOf(id) > newestSerial) added.add(id)
    const hasChanged = added.size > 0 || reversals.length > 0
    const unanswered = sending && { keys: sending.map(keyOf), newestSerial }
    const record = { fileName: file.name, ids: [...added], reversals, unanswered, digest, follows }
    // An import that changes nothing leaves the earlier one to be undone.
    last.write(hasChanged ? record : sending ? undefined : before)
  }
}

/** The items that the import has added, and that the seller still has. */
async function addedBy({ ids, unanswered }: Import): Promise<OwnItem[]> {
  if (ids.length === 0 && unanswered === undefined) return []
  const [known, keys] = [new Set(ids), new Set(unanswered?.keys)]
  const hasArrived = (item: OwnItem): boolean =>
    serialOf(item.id) > (unanswered?.newestSerial ?? 0) && keys.has(keyOf(item))
  return (await loadOwnItems()).filter((item) => known.has(item.id) || hasArrived(item))
}

/** Removes what this import has put up, and gives the items that it has updated their values back. */
export async function undoImport(
  last: Import,
): Promise<Undone & Readonly<Record<'removed' | 'drafted', number>>> {
  const { call } = forThisSeller()
  const store = lastImport.ofThisSeller()
  unfinished.ofThisSeller().write(undefined)
  formerUnfinished.write(undefined)
  const added = await call(() => addedBy(last))
  await giveUp([...last.ids, ...added.map(({ id }) => id)])
  const editItems: typeof seller.editItems = (all) => call(() => seller.editItems(all))
  const drafted = new Set<string>()
  await sendEdits({ editItems }, draftingEdits(added), ({ status }, { edit }) => {
    if (status === 'edited') drafted.add(edit.id)
  })
  const unwanted = added.flatMap(({ id }) => (drafted.has(id) ? [] : id))
  for (let ids = unwanted; ids.length > 0;) {
    await call(() => seller.removeItems(ids.slice(0, batchLimits.items)))
    ids = ids.slice(batchLimits.items)
    store.write({ ...last, ids, unanswered: undefined })
  }
  const { reversals = [] } = last
  const own = reversals.length > 0 ? await call(loadOwnItems) : []
  const undone = await undoEdits({ editItems }, reversals, own)
  store.write(undefined)
  updates.items.value += 1
  return { ...undone, removed: unwanted.length, drafted: drafted.size }
}
