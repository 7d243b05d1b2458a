/**
 * Releases up to 0.5.0 have stored pictures with their metadata. So each group goes through its
 * pictures, a page at a time, until a whole pass has found none to clean. How far it is belongs to
 * its state, and a restore begins anew. buyer/pictures/clean.ts drives this.
 *
 * A picture that the bucket has lost may come back with its metadata. So a pass that has missed one
 * is repeated a day later.
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { stripMetadata } from '../../common/metadata/strip.ts'
import { PICTURE_MAX_BYTES, pictureTypes } from '../../common/pictures.ts'
import { DAY_MS } from '../../common/time.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { CommandDeclaration } from '../replica/declarations.ts'
import { integer } from '../replica/requests.ts'
import { counters, lastNumber } from '../state-machine/counters.ts'

/** The item or seller after which the next page begins, or DONE. */
const placeCounter = 'pictures checked'
const DONE = -1
/** 1 if this pass has cleaned one. A seller may have given that to an item of an earlier page. */
const foundCounter = 'pictures cleaned'
/** 1 if this pass could not read one. */
const missingCounter = 'pictures missing'
/** When the last pass has ended, in Unix ms, if it could not read one. */
const missedAtCounter = 'pictures missed at'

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
  /** Group time, Unix ms. */
  readonly nowMs: number
  pageAfter(place: number): Promise<Page>
  /** Null or undefined if it is missing or damaged. */
  read(hash: string): Promise<Picture | null | undefined>
}

type Unclean = { owner: string; type: string; bytes: Buffer }
type Checked = {
  restore: number
  isDone: boolean
  after: number
  next: number
  found: Unclean[]
  hasMissing: boolean
}

/** `doneAtRestore`: the caller has seen the end, and asks only about a restore or a repeat. */
export const pageRequest = z.object({ doneAtRestore: z.number().optional() })

/** The pictures of the next page that have metadata. */
export async function checkPage(
  { doneAtRestore }: z.output<typeof pageRequest>,
  source: ReadSource,
  { restoreCounter, nowMs, pageAfter, read }: Stock,
): Promise<Checked> {
  const keys = [restoreCounter, placeCounter, missedAtCounter].map((name) => ({ name }))
  const rows = await findRows(source, counters, keys)
  const [restore = 0, place = 0, missedAtMs] = rows.map((row) => row?.value)
  const done = { restore, isDone: true, after: 0, next: 0, found: [], hasMissing: false }
  // In both directions, so that a clock that was far ahead does not put the repeat off.
  const isDue = missedAtMs !== undefined && Math.abs(nowMs - missedAtMs) >= DAY_MS
  if (!isDue && (place === DONE || restore === doneAtRestore)) return done
  const after = place === DONE ? 0 : place
  const { uses, next } = await pageAfter(after)
  // A new group must store nothing, because only an empty one takes a backup.
  if (!isDue && after === 0 && next === 0 && uses.length === 0) return done
  const found: Unclean[] = []
  let hasMissing = false
  for (const { owner, hash } of uses) {
    const picture = await read(hash)
    hasMissing ||= !picture
    if (!picture || stripMetadata(picture.bytes) === picture.bytes) continue
    found.push({ owner, type: picture.type, bytes: Buffer.from(picture.bytes) })
  }
  return { restore, isDone: false, after, next, found, hasMissing }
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

/** After a restore, because the pictures that come back with it may be older than the last pass. */
export async function checkPicturesAgain(tables: TableSession): Promise<void> {
  const key = { name: placeCounter }
  if (await tables.get(counters, key)) tables.remove(counters, key)
}

const place = integer(0, Number.MAX_SAFE_INTEGER)
const step = z.object({ after: place, next: place, hasMissing: z.boolean().default(false) })

type Noted = { readonly isNoted: boolean }

/** Ends a page. It is not noted if another server was faster. */
export const endPicturePage: CommandDeclaration<z.output<typeof step>, Noted, Noted, unknown> = {
  callers: ['buyers'],
  shape: step,
  async apply({ after, next, hasMissing }, tables, atMs) {
    const stored = await lastNumber(placeCounter, tables)
    const mayRepeat = stored === DONE && (await lastNumber(missedAtCounter, tables)) > 0
    if ((mayRepeat ? 0 : stored) !== after) return succeed({ isNoted: false })
    if (hasMissing) tables.put(counters, { name: missingCounter, value: 1 })
    const value = next === 0 ? await endPass(tables, atMs) : next
    tables.put(counters, { name: placeCounter, value })
    return succeed({ isNoted: true })
  },
  reply: (noted) => noted,
}

/** Resolves with the next place. */
async function endPass(tables: TableSession, atMs: number): Promise<number> {
  const take = async (name: string): Promise<boolean> => {
    const isSet = (await lastNumber(name, tables)) > 0
    if (isSet) tables.remove(counters, { name })
    return isSet
  }
  const hasMissed = await take(missingCounter)
  if (await take(foundCounter)) return 0
  if (hasMissed) tables.put(counters, { name: missedAtCounter, value: atMs })
  else await take(missedAtCounter)
  return DONE
}
