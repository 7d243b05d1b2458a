/**
 * Estimates how large an export of the state would be, and the disk space that a transfer needs.
 * It reads a few pages of each large table, however many rows there are.
 */
import { escapeIdentifier, type Pool } from 'pg'
import { reserveBytes } from './export-files.ts'
import { diskSpaceFactor } from './spool.ts'

export type StateSize = {
  /** The text of all rows, in which each byte of a picture takes two. */
  readonly exportBytes: number
  /** The tables with their indexes, as an install would build them. */
  readonly installedBytes: number
}

const sampledPages = 32
/** Smaller tables count with their size on the disk. */
const sampledFromBytes = 256 * 1024
/** Of a page with 8 KiB: PostgreSQL's MaxHeapTuplesPerPage. */
const rowsPerPageMax = 291
/** A table that is larger than this many times its text consists mostly of deleted rows. */
const storedFactorMax = 4

/** The length of `bytea` and `text` is known without reading a value that is stored apart. */
const tablesSql = `
  SELECT relname AS name, pg_table_size(oid)::float8 AS "tableBytes",
    pg_indexes_size(oid)::float8 AS "indexBytes",
    pg_relation_size(oid)::float8 / current_setting('block_size')::integer AS pages,
    (SELECT string_agg(format(
       CASE atttypid
         WHEN 'bytea'::regtype THEN 'coalesce(2 * octet_length(%I) + 4, 3)'
         ELSE 'coalesce(octet_length(%I::text) + 1, 3)'
       END, attname), ' + ')
     FROM pg_attribute
     WHERE attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
    ) AS "rowBytesSql"
  FROM pg_class WHERE relnamespace = to_regnamespace('state') AND relkind = 'r'`

type TableSize = Readonly<Record<'tableBytes' | 'indexBytes' | 'pages', number>> & {
  readonly name: string
  readonly rowBytesSql: string
}

export async function estimateStateSize(pool: Pick<Pool, 'query'>): Promise<StateSize> {
  const size = { exportBytes: 0, installedBytes: 0 }
  for (const table of (await pool.query<TableSize>(tablesSql)).rows) {
    const { tableBytes, indexBytes } = table
    const textBytes = tableBytes < sampledFromBytes ? tableBytes : await sampleText(pool, table)
    size.exportBytes += textBytes
    size.installedBytes += Math.min(tableBytes, storedFactorMax * textBytes) + indexBytes
  }
  return size
}

/** The pages are spread evenly, because old rows differ from new ones. */
async function sampleText(pool: Pick<Pool, 'query'>, table: TableSize): Promise<number> {
  const { name, pages, rowBytesSql } = table
  const count = Math.min(pages, sampledPages)
  if (count === 0) return 0
  const sample = Array.from({ length: count }, (_, n) => Math.floor(((n + 0.5) * pages) / count))
  const { rows } = await pool.query(
    `SELECT coalesce(sum(${rowBytesSql}), 0)::float8 AS bytes FROM state.${escapeIdentifier(name)}
     WHERE ctid = ANY (ARRAY(
       SELECT format('(%s,%s)', page, line)::tid
       FROM unnest($1::bigint[]) AS page, generate_series(1, ${rowsPerPageMax}) AS line))`,
    [sample],
  )
  return Math.round((rows[0].bytes * pages) / count)
}

/**
 * What must be free for a replica to take over this state. It keeps the files and its old tables
 * until the new ones are complete. `hasSourceNearby`: the export may be made on the same disk.
 */
export function transferBytes(
  { exportBytes, installedBytes }: StateSize,
  { hasSourceNearby }: { readonly hasSourceNearby: boolean },
): number {
  const ownBytes = Math.max(diskSpaceFactor * exportBytes, exportBytes + installedBytes)
  return ownBytes + (hasSourceNearby ? exportBytes : 0) + reserveBytes
}
