/**
 * The calls with which the bucket's pictures are copied into the store of backups, and put back from
 * there. Only replicas have the keys of the bucket, so the bytes go through them.
 */
import { z } from 'zod'
import { PICTURE_MAX_BYTES } from '../../common/pictures.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { declarersWith } from '../declare.ts'
import { pictureHash } from '../fields.ts'
import { generationPattern, type ObjectName, theOne } from './generations.ts'
import { ageHistory, moveCounter, UNSTAMPED, uploadCounter } from './history.ts'
import { sha256, type WithPictures } from './storage.ts'
import { pictureGeneration, pictureObjects } from './tables.ts'

const LISTED_AT_ONCE = 1_000

type Needed = ObjectName & { readonly isUsed: boolean }

const common = { callers: onlyOperator, route: 'chosen' } as const
const count = integer(0, Number.MAX_SAFE_INTEGER)
const digits = z.string().regex(/^[0-9a-f]{0,64}$/)

const summarySql = `
  SELECT (SELECT count(*) FROM state.picture_objects) AS objects,
    EXISTS (SELECT FROM state.picture_history WHERE unused_after = ${UNSTAMPED}) AS "hasUnstamped",
    (SELECT coalesce(min(unused_after), 0) FROM state.picture_history
      WHERE unused_after > ${UNSTAMPED}) AS "lowestStamp"`

const uploadsSql = `
  SELECT hash, generation, upload, unused_after IS NULL AS "isUsed" FROM state.picture_history
  WHERE upload > $1 ORDER BY upload LIMIT $2`

const pageOf = (table: string, isUsed: boolean): string => `
  (SELECT hash, generation, ${isUsed} AS "isUsed" FROM state.${table}
    WHERE hash > $1 AND hash < $2 ORDER BY hash LIMIT ${LISTED_AT_ONCE})`

// One statement, so that a picture which goes from one table to the other is in one of them.
const neededSql = `
  SELECT DISTINCT ON (hash) * FROM (
    ${pageOf('picture_objects', true)} UNION ALL ${pageOf('picture_history', false)}
  ) AS found ORDER BY hash, "isUsed" DESC LIMIT ${LISTED_AT_ONCE}`

const { command, query } = declarersWith<WithPictures>()

export const pictureBackupCalls = {
  getPictureHistory: query({
    ...common,
    shape: z.object({}),
    async answer(_, source) {
      type Summary = { objects: number; hasUnstamped: boolean; lowestStamp: number }
      const [summary] = await selectRows<Summary>(source.pool, 'picture history', summarySql, [])
      return { ...summary, ...(await positionsIn(source)) }
    },
  }),

  agePictureHistory: command('agePictureHistory', {
    ...common,
    shape: z.object({ serial: integer(1, Number.MAX_SAFE_INTEGER), oldestSerial: count }),
    apply: ageHistory,
    reply: (aged) => aged,
  }),

  /** It is asked while people trade, so it reads only cached rows unless there is something new. */
  listPictureUploads: query({
    ...common,
    shape: z.object({ after: count, limit: integer(0, LISTED_AT_ONCE) }),
    async answer({ after, limit }, source) {
      const [generation] = await findRows(source, pictureGeneration, [theOne])
      const positions = await positionsIn(source)
      const { lastUpload } = positions
      type Upload = Needed & { readonly upload: number }
      const pictures =
        limit > 0 && after < lastUpload
          ? await selectRows<Upload>(source.pool, 'picture uploads', uploadsSql, [after, limit])
          : []
      const last = pictures.at(-1)?.upload ?? after
      const reached = pictures.length === limit ? last : Math.max(last, lastUpload)
      return { ...positions, pictures, reached, hasBucket: generation !== undefined }
    },
  }),

  listNeededPictures: query({
    ...common,
    shape: z.object({ prefix: digits, cursor: digits }),
    async answer({ prefix, cursor }, { pool }) {
      const range = [cursor || prefix, `${prefix}g`]
      const pictures = await selectRows<Needed>(pool, 'needed pictures', neededSql, range)
      return { pictures, nextCursor: pictures[LISTED_AT_ONCE - 1]?.hash ?? '' }
    },
  }),

  /** It passes the cache by, which is for the pictures that buyers look at. */
  readPictureObject: query({
    ...common,
    shape: z.object({ hash: pictureHash, generation: z.string().regex(generationPattern) }),
    async answer(name, _, { pictures }) {
      const found = await pictures.read(name)
      return { bytes: typeof found === 'string' ? Buffer.alloc(0) : found }
    },
  }),

  /** A row names the key, so no prune deletes it. The bytes choose the row, so they are its own. */
  putPictureBack: query({
    ...common,
    shape: z.object({
      bytes: z.instanceof(Buffer).refine(({ length }) => length <= PICTURE_MAX_BYTES),
    }),
    async answer({ bytes }, source, { pictures }) {
      const [row] = await findRows(source, pictureObjects, [{ hash: sha256(bytes) }])
      if (row !== undefined) await pictures.bucket.put(pictures.keyOf(row), bytes)
      return {}
    },
  }),
}

async function positionsIn(source: ReadSource): Promise<{ lastUpload: number; moves: number }> {
  const keys = [{ name: uploadCounter }, { name: moveCounter }]
  const [uploads, moves] = await findRows(source, counters, keys)
  return { lastUpload: uploads?.value ?? 0, moves: moves?.value ?? 0 }
}
