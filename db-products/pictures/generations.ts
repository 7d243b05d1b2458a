/**
 * Keeps deleting objects from racing with uploads, without a clock (decision 0066).
 *
 * An object's key has its hash and a generation, `<owner>-<number>`. A row can come to name only a
 * key of the current generation, and no generation becomes current twice. So a key of an earlier one
 * that no row names will never be named again, however late its DELETE arrives.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { PictureType } from '../../common/pictures.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { readDate } from '../../replication/state-machine/date.ts'
import { type GenerationRow, pictureGeneration, pictureObjects, releasedObjects } from './tables.ts'

export type ObjectName = { readonly hash: string; readonly generation: string }

/** `groupName`: such as `products2`. */
export const objectKey = (groupName: string, { hash, generation }: ObjectName): string =>
  `${groupName}/${hash}.${generation}`

export const generationPattern = /^[0-9a-f]{16}-[1-9]\d{0,14}$/

/** In place of a generation: no object was written. `refuseIfEnded` always refuses it. */
export const NO_OBJECT = ''

export const theOne = { one: true }

const currentOf = (row: GenerationRow | undefined): string | undefined =>
  row?.owner ? `${row.owner}-${row.number}` : undefined

/** `owner` is used if the group has none. `raises`: end the current generation. */
export type Opening = {
  readonly owner: string
  readonly raises: boolean
  readonly takesOver: boolean
}

export async function openGeneration(
  opening: Opening,
  tables: TableSession,
): Promise<Outcome<{ generation: string }>> {
  const row = opened(await tables.get(pictureGeneration, theOne), opening)
  tables.put(pictureGeneration, row)
  return succeed({ generation: `${row.owner}-${row.number}` })
}

export function opened(
  row: GenerationRow | undefined,
  { owner, raises, takesOver }: Opening,
): GenerationRow {
  const { number = 1, inherited = [], taken_over = [] } = row ?? {}
  return {
    ...theOne,
    owner: row?.owner ?? owner,
    number: raises ? number + 1 : number,
    inherited: takesOver ? [] : inherited,
    taken_over: takesOver ? [...taken_over, ...inherited] : taken_over,
  }
}

/** Only the objects of an `ended` generation may be deleted. */
export function standingOf(
  generation: string,
  row: GenerationRow | undefined,
): 'current' | 'ended' | 'inherited' | 'foreign' {
  const [owner = '', number] = generation.split('-')
  if (owner === row?.owner) return Number(number) < row.number ? 'ended' : 'current'
  if (row?.taken_over.includes(owner)) return 'ended'
  return row?.inherited.includes(owner) ? 'inherited' : 'foreign'
}

/** Whoever gets this refusal puts the object again, under the current generation. */
export async function refuseIfEnded(
  generation: string,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  if (generation === currentOf(await tables.get(pictureGeneration, theOne))) return undefined
  const message = `The generation ${generation} of the bucket's objects has ended`
  return refuse('INVALID_ARGUMENT', { message, details: { generationEnded: true } })
}

/** The picture is from now on read from this object. Call `refuseIfEnded` first. */
export async function useObject(
  { hash, generation, type }: ObjectName & { readonly type: PictureType },
  tables: TableSession,
): Promise<void> {
  await releaseObject(hash, tables)
  tables.remove(releasedObjects, { hash, generation })
  tables.put(pictureObjects, { hash, type, generation })
}

/** Resolves with the object. Does nothing if the picture has none. */
export async function releaseObject(
  hash: string,
  tables: TableSession,
): Promise<ObjectName | undefined> {
  // That row is cached, so a group without a bucket needs no statement for each picture.
  if ((await tables.get(pictureGeneration, theOne)) === undefined) return undefined
  const object = await tables.get(pictureObjects, { hash })
  if (object === undefined) return undefined
  const released_at_ms = await readDate(tables)
  tables.remove(pictureObjects, { hash })
  tables.put(releasedObjects, { hash, generation: object.generation, released_at_ms })
  return object
}

/**
 * The backup's generation may have ended since, and the marketplace that made it may still run. So
 * a restored group gets a new owner.
 */
export async function restoreGeneration(tables: TableSession): Promise<void> {
  const row = await tables.get(pictureGeneration, theOne)
  if (row === undefined) return
  const inherited = [...row.inherited, ...row.taken_over, ...(row.owner ? [row.owner] : [])]
  tables.put(pictureGeneration, { ...theOne, owner: null, number: 1, inherited, taken_over: [] })
}

export async function postponePruning(tables: TableSession, byMs: number): Promise<void> {
  if ((await tables.get(pictureGeneration, theOne)) === undefined) return
  const sql = 'UPDATE state.released_objects SET released_at_ms = released_at_ms + $1'
  await tables.execute(sql, [byMs], [releasedObjects])
}
