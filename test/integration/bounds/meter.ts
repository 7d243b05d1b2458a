/**
 * Measures the work on one connection. PostgreSQL counts what is written, so nothing escapes: not
 * the feed, the stored result, the SQL of a command, or a row that is written twice.
 */
import type { Client, QueryResult } from 'pg'
import { rowBytes } from '../../../platform/postgres/tables/row-bytes.ts'

/** `rows`: inserted, updated or deleted. `bytes`: of the new rows, whole and uncompressed. */
export type Work = { readonly rows: number; readonly bytes: number; readonly readBytes: number }

const tableSql = `
  CREATE TABLE replica.written (rows bigint, bytes bigint);
  CREATE FUNCTION replica.count_written() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF current_setting('test.is_measuring', true) = 'on' THEN
      EXECUTE format(
        'INSERT INTO replica.written SELECT count(*), sum(%s) FROM changed', TG_ARGV[0]);
    END IF;
    RETURN NULL;
  END $$`

const columnsSql = `
  SELECT attrelid::regclass::text AS name,
    string_agg(format('coalesce(pg_column_size(%I), 0)', attname), ' + ') AS size,
    string_agg(format('ALTER %I SET STORAGE EXTERNAL', attname), ', ')
      FILTER (WHERE attlen < 0) AS uncompress
  FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid
  WHERE relnamespace = 'state'::regnamespace AND relkind = 'r' AND attnum > 0 GROUP BY attrelid`

function triggersSql({ name, size, uncompress }: Record<string, string>): string {
  const trigger = (event: string, side: string, bytes = '0'): string => `
    CREATE TRIGGER count_${event} AFTER ${event} ON ${name} REFERENCING ${side} TABLE AS changed
    EXECUTE FUNCTION replica.count_written('${bytes}');`
  return `
    ${uncompress ? `ALTER TABLE ${name} ${uncompress};` : ''}
    ${trigger('insert', 'NEW', size)} ${trigger('update', 'NEW', size)} ${trigger('delete', 'OLD')}`
}

const takeSql = `
  WITH taken AS (DELETE FROM replica.written RETURNING *)
  SELECT coalesce(sum(rows), 0)::int AS rows, coalesce(sum(bytes), 0)::float AS bytes FROM taken`

export type Meter = <Value>(work: () => Promise<Value>) => Promise<{ value: Value; work: Work }>

/** Call it when the tables exist. */
export async function meterOn(client: Client): Promise<Meter> {
  await client.query(tableSql)
  await client.query((await client.query(columnsSql)).rows.map(triggersSql).join(''))
  const query = client.query.bind(client) as (...given: unknown[]) => Promise<QueryResult>
  let readBytes = 0
  client.query = (async (...given: unknown[]) => {
    const result = await query(...given)
    readBytes += rowBytes(result.rows)
    return result
  }) as Client['query']

  return async (work) => {
    await query('SET test.is_measuring = on')
    readBytes = 0
    const value = await work()
    await query('SET test.is_measuring = off')
    return { value, work: { ...(await query(takeSql)).rows[0], readBytes } }
  }
}
