/** Replaces the pictures of items that have metadata with clean ones, under their new hashes. */
import { AppError } from '../../common/errors.ts'
import { LruMap } from '../../common/lru-map.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import { pagesOf } from '../../common/pages.ts'
import { picturePath } from '../../common/pictures.ts'
import type { Item__Output } from '../../db-products/api.ts'
import { type Begun, withAuditLog } from './audit-log.ts'
import type { OfficeCall } from './office.ts'
import { patiently } from './slow-bucket.ts'

/** A picture that has metadata. `itemId`: one item of its listing. */
export type UncleanPicture = { readonly path: string } & (
  | { readonly kind: 'item'; readonly itemId: string }
  | { readonly kind: 'logo' | 'frontPage'; readonly itemId: null }
  | { readonly kind: 'shop'; readonly itemId: null; readonly sellerId: number }
)

export type Options = { readonly isDryRun: boolean }
type Use = { readonly itemId: string; readonly hash: string }
export type Picture = { readonly type: string; readonly bytes: Buffer }
/** By hash: whether the picture has metadata. */
type Verdicts = LruMap<string, boolean>

const VERDICTS_MAX = 500_000
/** Meanwhile, sellers can give a picture to another item, and their programs can send new ones. */
const ROUNDS_MAX = 5

/** Resolves with what it has replaced, or would replace in a dry run. It can be repeated. */
export async function cleanPictures(
  call: OfficeCall,
  { isDryRun }: Options,
): Promise<UncleanPicture[]> {
  const verdicts: Verdicts = new LruMap(VERDICTS_MAX)
  let uses = await findUses(call, verdicts)
  if (!isDryRun && uses.length > 0) {
    const entry = { action: 'clean pictures', subject: 'items', note: `${uses.length} found` }
    uses = await withAuditLog(call, entry, (begun) => replaceAll(call, begun, uses, verdicts))
  }
  return uses.map(({ itemId, hash }) => ({ kind: 'item', itemId, path: picturePath(hash) }))
}

/** Ends when a search through all items finds nothing more. */
async function replaceAll(
  call: OfficeCall,
  { context }: Begun,
  found: readonly Use[],
  verdicts: Verdicts,
): Promise<Use[]> {
  const { products } = call.office
  const replaced: Use[] = []
  for (let round = 1, uses = found; uses.length > 0; round += 1) {
    if (round > ROUNDS_MAX) {
      const message = 'Pictures with metadata keep arriving. Repeat this later.'
      throw new AppError('UNAVAILABLE', { message })
    }
    for (const [place, use] of uses.entries()) {
      const stored = await readPicture(call, use.hash)
      const picture = stored && stripped(stored)
      if (!picture) continue
      const request = { ...use, picture, context: context(`replace ${round} ${place}`) }
      const { isReplaced } = await patiently(() =>
        products.replacePicture(request, call.withDeadline()),
      )
      if (isReplaced) replaced.push(use)
    }
    uses = await findUses(call, verdicts)
  }
  return replaced
}

async function findUses(call: OfficeCall, verdicts: Verdicts): Promise<Use[]> {
  const uses = new Map<string, Use>()
  for await (const { id, listing, pictures } of ownItems(call)) {
    for (const hash of pictures) {
      if (await hasMetadata(call, hash, verdicts))
        uses.set(`${listing?.id ?? id} ${hash}`, { itemId: id, hash })
    }
  }
  return [...uses.values()]
}

/** Of all groups, also the hidden ones. The pictures of a partner's items are the partner's. */
export async function* ownItems(call: OfficeCall): AsyncGenerator<Item__Output> {
  const pages = pagesOf((cursor) =>
    call.office.products.listManagedItems({ context: {}, cursor, limit: 100 }, call.withDeadline()),
  )
  for await (const { items } of pages) yield* items.filter(({ soldBy }) => soldBy === '')
}

async function hasMetadata(call: OfficeCall, hash: string, verdicts: Verdicts): Promise<boolean> {
  const known = verdicts.get(hash)
  if (known !== undefined) return known
  const picture = await readPicture(call, hash)
  if (picture === null) return false
  const verdict = stripped(picture) !== undefined
  verdicts.set(hash, verdict)
  return verdict
}

/** Null if no item has it any more. */
async function readPicture(call: OfficeCall, hash: string): Promise<Picture | null> {
  const read = () => call.office.products.getPicture({ context: {}, hash }, call.withDeadline())
  return (await patiently(read)).picture
}

/** Undefined if it has no metadata. */
export function stripped({ type, bytes }: Picture): Picture | undefined {
  const clean = stripMetadata(bytes)
  return clean === bytes ? undefined : { type, bytes: Buffer.from(clean) }
}
