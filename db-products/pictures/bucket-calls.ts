/**
 * The operator's calls that move pictures into the bucket, check it and prune it. Each does one
 * step, and office/work/bucket.ts repeats them. The queries work on the bucket, but change no row.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { pictureTypes } from '../../common/pictures.ts'
import { bucketError, bucketTimeout } from '../../platform/s3/bucket.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { RowOf, TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import { declarersWith } from '../declare.ts'
import { pictureHash } from '../fields.ts'
import {
  generationPattern,
  type ObjectName,
  openGeneration,
  refuseIfEnded,
  useObject,
} from './generations.ts'
import { noteMove } from './history.ts'
import { announceRestore, pruneSome } from './prune.ts'
import { newOwner, sha256, type WithPictures } from './storage.ts'
import { pictureObjects, pictures, pictureUses, releasedObjects } from './tables.ts'

/** The most objects that one call writes, reads or deletes. It does so at the same time. */
export const OBJECTS_AT_ONCE = 16

const common = { callers: onlyOperator, route: 'chosen' } as const
const generation = z.string().regex(generationPattern)
const step = { cursor: z.string().max(1_024), limit: integer(1, OBJECTS_AT_ONCE) }

const copying = z.object({ ...step, generation })
const checking = z.object({ ...step, isQuick: z.boolean() })
const moving = z.object({
  generation,
  pictures: z
    .array(z.object({ hash: pictureHash, type: z.enum(pictureTypes) }))
    .max(OBJECTS_AT_ONCE),
})

const { command, query } = declarersWith<WithPictures>()

export const bucketCalls = {
  openPictureGeneration: command('openPictureGeneration', {
    ...common,
    shape: z
      .object({ raises: z.boolean(), takesOver: z.boolean() })
      .transform((fields) => ({ ...fields, owner: newOwner() })),
    apply: openGeneration,
    reply: (opened) => opened,
  }),

  /** From the rows into the bucket. It returns only what it has read back from there. */
  copyPictures: query({
    ...common,
    shape: copying,
    answer: (...given) => inTime(copyPictures(...given)),
  }),

  /** Takes the bytes out of the rows. It skips what was moved or deleted since the copy. */
  movePictures: command('movePictures', {
    ...common,
    shape: moving,
    prefetch({ pictures }, keys) {
      for (const { hash } of pictures) {
        keys.add(pictureUses, { hash })
        keys.add(pictureObjects, { hash })
      }
    },
    apply: movePictures,
    reply: (moved) => moved,
  }),

  checkPictures: query({ ...common, shape: checking, answer: checkPictures }),

  prunePictures: query({
    ...common,
    shape: z.object({
      ...step,
      unusedDays: integer(0, 36_500),
      isDryRun: z.boolean(),
      takesOver: z.boolean(),
    }),
    answer: (...given) => inTime(pruneSome(...given)),
  }),

  /** Forgets when objects were released. One that is still there then goes by its age. */
  forgetPictures: command('forgetPictures', {
    ...common,
    shape: z.object({ unusedSinceMs: integer(0, Number.MAX_SAFE_INTEGER) }),
    async apply({ unusedSinceMs }, tables) {
      const change = { table: releasedObjects, where: 'released_at_ms <= $1' }
      return succeed({ isDone: (await changeSome(change, [unusedSinceMs], tables)).isDone })
    },
    reply: (forgotten) => forgotten,
  }),
}

/** Callers wait 3 s for a replica, and two calls to the store in a row may take longer. */
const STEP_MAX_MS = 2_500

async function inTime<Result>(work: Promise<Result>): Promise<Result> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(() => reject(bucketTimeout('The object store is too slow')), STEP_MAX_MS)
  })
  return await Promise.race([work, late]).finally(() => clearTimeout(timer))
}

const pageSql = (table: string): string =>
  `SELECT * FROM state.${table} WHERE hash > $1 ORDER BY hash LIMIT $2`

async function pageOf<Row extends { readonly hash: string }>(
  table: 'pictures' | 'picture_objects',
  { cursor, limit }: { readonly cursor: string; readonly limit: number },
  { pool }: ReadSource,
) {
  const rows = await selectRows<Row>(pool, `page of ${table}`, pageSql(table), [cursor, limit])
  return { rows, nextCursor: rows[limit - 1]?.hash ?? '' }
}

async function copyPictures(
  request: z.output<typeof copying>,
  source: ReadSource,
  { pictures: storage }: WithPictures,
) {
  const { bucket } = storage
  const { rows, nextCursor } = await pageOf<RowOf<typeof pictures>>('pictures', request, source)
  const sound = rows.filter(({ hash, bytes }) => sha256(bytes) === hash)
  const copies = sound.map(async ({ hash, type, bytes }) => {
    const name = { hash, generation: request.generation }
    await bucket.put(storage.keyOf(name), Buffer.from(bytes))
    const found = await storage.read(name)
    if (typeof found !== 'string') return { hash, type }
    throw bucketError(`The object ${storage.keyOf(name)} is ${found} right after it was written`)
  })
  const damaged = rows.filter((row) => !sound.includes(row)).map(({ hash }) => hash)
  return { pictures: await Promise.all(copies), damaged, nextCursor }
}

async function movePictures(
  { generation, pictures: copied }: z.output<typeof moving>,
  tables: TableSession,
): Promise<Outcome<{ pictures: number; sizeBytes: number }>> {
  const refusal = await refuseIfEnded(generation, tables)
  if (refusal !== undefined) return refusal
  const moved = { pictures: 0, sizeBytes: 0 }
  for (const { hash, type } of copied) {
    const uses = await tables.get(pictureUses, { hash })
    if (uses === undefined || (await tables.get(pictureObjects, { hash })) !== undefined) continue
    await useObject({ hash, type, generation }, tables)
    tables.remove(pictures, { hash })
    moved.pictures += 1
    moved.sizeBytes += uses.size_bytes
  }
  if (moved.pictures > 0) await noteMove(tables)
  return succeed(moved)
}

async function checkPictures(
  request: z.output<typeof checking>,
  source: ReadSource,
  { pictures }: WithPictures,
) {
  const { rows, nextCursor } = await pageOf<ObjectName>('picture_objects', request, source)
  const checks = rows.map(async (name) => {
    const key = pictures.keyOf(name)
    const found = request.isQuick ? await pictures.bucket.read(key, 1) : await pictures.read(name)
    return Buffer.isBuffer(found) ? [] : [{ hash: name.hash, key, problem: found ?? 'missing' }]
  })
  // Each restore ends with this check.
  const announcing = request.cursor === '' && rows.length > 0 && announceRestore(pictures, source)
  const [lost] = await Promise.all([Promise.all(checks), announcing])
  return { pictures: rows.length, lost: lost.flat(), nextCursor }
}
