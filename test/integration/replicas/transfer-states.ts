/** The tables and rows that replicas transfer in tests. */
import type { Client } from 'pg'
import { productsApplication } from '../../../db-products/application.ts'
import type { Application } from '../../../replication/state-machine/application.ts'
import { application } from '../postgres/state-machine-fixture.ts'

export type State = {
  readonly application: Application<never>
  /** May read the table `texts`. */
  readonly fillSql: (items: number) => string
}

/** The real tables, with awkward texts wherever a column takes them. */
export const productsState: State = {
  application: productsApplication('USD') as Application<never>,
  fillSql: (items) => `
    INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords,
        condition, details, pictures, sku, price, quantity, held, up, down, version, created_at_ms,
        is_removed, put_up)
      SELECT s, s % 100, s % 99, s % 7, repeat(t.value, 20) || s,
             jsonb_build_array(t.value, s::text), t.value, jsonb_build_object('description', t.value),
             '[]', t.value, s * 1e9, s, 0, s % 3, 0, 1, 9007199254740991 - s, false, s
      FROM generate_series(1, ${items}) s JOIN texts t ON t.n = 1 + s % ${awkward.length};
    INSERT INTO state.counters SELECT value, n FROM texts;
    INSERT INTO state.sellers SELECT n, n, 0, n, n, 0 FROM texts;
    INSERT INTO state.pictures SELECT value, 'image/png', '\\x000aff'::bytea FROM texts;
    INSERT INTO state.reservations
      SELECT 'p' || value, value, nullif(n % 3, 0), jsonb_build_object(value, null, 'n', 1.50), n
      FROM texts;
    INSERT INTO state.sales SELECT n, value, n, 1, 2, 3, value, 4, 5, 6, 0, 0 FROM texts;
    INSERT INTO state.refunds SELECT value FROM texts;
    INSERT INTO state.bought SELECT n, n, CASE WHEN n % 2 = 0 THEN value END FROM texts`,
}

/** Few tables are much quicker to create and to install. About 14 items fill a chunk. */
export const smallState: State = {
  application: {
    ...(application as Application<never>),
    schemaSql: `
      CREATE TABLE IF NOT EXISTS state.items (serial bigint PRIMARY KEY, name text, price bigint);
      CREATE INDEX IF NOT EXISTS items_by_price ON state.items (price);
      CREATE TABLE IF NOT EXISTS state.sellers (id bigint PRIMARY KEY, up bigint)`,
  },
  fillSql: (items) => `
    INSERT INTO state.items SELECT s, rpad(t.value, 280, md5(s::text)), s * 1e9
      FROM generate_series(1, ${items}) s JOIN texts t ON t.n = 1 + s % ${awkward.length};
    INSERT INTO state.sellers SELECT n, n FROM texts`,
}

/** Texts that break careless parsing of separators, escapes or bytes. */
const awkward = [
  '',
  ' ',
  '\t',
  '\n',
  '\r\n',
  '\\',
  '\\N',
  '\\.',
  '\\t',
  'a\tb\\c\nd',
  '"',
  "'",
  '{}',
  'null',
  'NULL',
  'ä ß ﬁ İ',
  '😀 \u200d \u{10ffff}',
  '\u0001\u007f\ufeff',
  '%_',
]

/** Another `seed` gives other rows. */
export async function fillState(
  client: Client,
  state: State,
  items: number,
  seed = 0,
): Promise<void> {
  const texts = JSON.stringify(awkward)
  await client.query('SELECT setseed($1)', [seed])
  await client.query(`CREATE TEMP TABLE texts AS
    SELECT ordinality AS n, value FROM jsonb_array_elements_text('${texts.replaceAll("'", "''")}')
    WITH ORDINALITY`)
  await client.query(`
    ${state.fillSql(items)};
    INSERT INTO state.results
      SELECT value || random(), value, jsonb_build_object('value', value, 'deep', '[[]]'::jsonb), n, n
      FROM texts;
    INSERT INTO state.clock SELECT n, n, 0 FROM texts;
    INSERT INTO state.group_time VALUES (true, 1, 2, 3, 4, 0)
      ON CONFLICT (one) DO UPDATE SET unix_ms = ${seed + 5};
    DROP TABLE texts`)
}
