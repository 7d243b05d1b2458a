/**
 * Releases up to 0.5.0 have stored pictures with their metadata. So each group goes through its
 * pictures, a page at a time, until a whole pass has found none to clean. How far it is belongs to
 * its state, so an old backup is checked again. buyer/pictures/clean.ts drives this.
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import { PICTURE_MAX_BYTES, pictureTypes } from '../../common/pictures.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { CommandDeclaration } from '../replica/declarations.ts'
import { integer } from '../replica/requests.ts'
import { counters, lastNumber } from '../state-machine/counters.ts'

export const checkSinceVersion = 31

/** The item or seller after which the next page begins, or DONE. */
const placeCounter = 'pictures checked'
const DONE = -1
/** 1 if this pass has cleaned one. A seller may have given that to an item of an earlier page. */
const foundCounter = 'pictures cleaned'

/** So many pictures fit into a message. */
export const PAGE_PICTURES_MAX = 8

type Picture = { readonly type: string; readonly bytes: Uint8Array }

/** `owner` has the picture: an item, or a seller. */
export type Use = { readonly owner: string; readonly hash: string }

/** `next`: where the following page begins. 0: this is the last. */
export type Page = { readonly uses: readonly Use[]; readonly next: number }

type Stock = {
  /** The counter that each restore changes. */
  readonly restoreCounter: string
  pageAfter(place: number): Promise<Page>
  read(hash: string): Promise<Picture | null | undefined>
}

type Unclean = { owner: string; type: string; bytes: Buffer }
type Checked = { restore: number; isDone: boolean; after: number; next: number; found: Unclean[] }

/** `doneAtRestore`: the caller has seen the end, and asks only about a later restore. */
export const pageRequest = z.object({ doneAtRestore: z.number().optional() })

/** The pictures of the next page that have metadata. */
export async function checkPage(
  { doneAtRestore }: z.output<typeof pageRequest>,
  source: ReadSource,
  { restoreCounter, pageAfter, read }: Stock,
): Promise<Checked> {
  const rows = await findRows(source, counters, [{ name: restoreCounter }, { name: placeCounter }])
  const [restore = 0, after = 0] = rows.map((row) => row?.value)
  const done = { restore, isDone: true, after: 0, next: 0, found: [] }
  if (after === DONE || restore === doneAtRestore) return done
  const { uses, next } = await pageAfter(after)
  // A new group must store nothing, because only an empty one takes a backup.
  if (after === 0 && next === 0 && uses.length === 0) return done
  const found: Unclean[] = []
  for (const { owner, hash } of uses) {
    const picture = await read(hash)
    if (!picture || stripMetadata(picture.bytes) === picture.bytes) continue
    found.push({ owner, type: picture.type, bytes: Buffer.from(picture.bytes) })
  }
  return { restore, isDone: false, after, next, found }
}

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/**
 * The caller sends the stored picture, and the replica removes its metadata before the command is
 * ordered. So a server cannot choose what replaces a picture.
 */
export const uncleanPicture = z.object({
  type: z.enum(pictureTypes),
  bytes: z
    .instanceof(Buffer)
    .refine((bytes) => bytes.length <= PICTURE_MAX_BYTES && stripMetadata(bytes) !== bytes, {
      error: `must be a picture with metadata, of at most ${PICTURE_MAX_BYTES} bytes`,
    }),
})

/** The hash of the stored picture, and the clean one as a command has it. */
export function cleaned({ type, bytes }: z.output<typeof uncleanPicture>) {
  const clean = Buffer.from(stripMetadata(bytes))
  const picture = { hash: sha256(clean), type, base64: clean.toString('base64') }
  return { hash: sha256(bytes), picture }
}

export function noteCleaned(tables: TableSession): void {
  tables.put(counters, { name: foundCounter, value: 1 })
}

const place = integer(0, Number.MAX_SAFE_INTEGER)
const step = z.object({ after: place, next: place })

type Noted = { readonly isNoted: boolean }

/** Ends a page. It is not noted if another server was faster. */
export const endPicturePage: CommandDeclaration<z.output<typeof step>, Noted, Noted, unknown> = {
  since: checkSinceVersion,
  callers: ['buyers'],
  shape: step,
  async apply({ after, next }, tables) {
    if ((await lastNumber(placeCounter, tables)) !== after) return succeed({ isNoted: false })
    const hasFound = (await lastNumber(foundCounter, tables)) > 0
    if (next === 0 && hasFound) tables.remove(counters, { name: foundCounter })
    tables.put(counters, { name: placeCounter, value: next === 0 && !hasFound ? DONE : next })
    return succeed({ isNoted: true })
  },
  reply: (noted) => noted,
}
