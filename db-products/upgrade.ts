/**
 * What an upgrade to this version of the products group changes. How to add to it:
 * "Change what is stored" in CONTRIBUTING.md.
 */
import type { Migration } from '../replication/state-machine/migrations.ts'
import type { ProductsCommand } from './commands/command.ts'
import { consortiumCommands } from './consortium/commands.ts'

export const migrations: readonly Migration[] = [
  {
    to: 2,
    // The first databases did not number their sales. Those of one moment may get other numbers on
    // a replica that had not applied them yet. Comparing the rows finds that, and says what to do.
    sql: `
      DO $$ BEGIN
        IF EXISTS (
          SELECT FROM pg_attribute
          WHERE attrelid = 'state.sales'::regclass AND attname = 'sale_serial'
        ) THEN RETURN; END IF;
        ALTER TABLE state.sales ADD COLUMN sale_serial bigint;
        UPDATE state.sales SET sale_serial = numbered.place
        FROM (
          SELECT purchase_id, serial,
                 row_number() OVER (ORDER BY sold_at_ms, purchase_id, serial) AS place
          FROM state.sales
        ) AS numbered
        WHERE sales.purchase_id = numbered.purchase_id AND sales.serial = numbered.serial;
        INSERT INTO state.counters
          SELECT 'sale_serial', count(*) FROM state.sales HAVING count(*) > 0;
        ALTER TABLE state.sales DROP CONSTRAINT sales_pkey, ADD PRIMARY KEY (sale_serial);
        DROP INDEX state.sales_by_seller;
      END $$`,
  },
  {
    to: 2,
    // The search index is no longer part of the state.
    sql: 'ALTER TABLE state.items DROP COLUMN folded_keywords, DROP COLUMN search_text',
  },
  {
    to: 3,
    // The number of items of each seller, so that it can have a limit.
    sql: `
      ALTER TABLE state.sellers ADD COLUMN items bigint NOT NULL DEFAULT 0;
      ALTER TABLE state.sellers ALTER COLUMN items DROP DEFAULT;
      INSERT INTO state.sellers (seller_id, up, down, items_sold, items)
        SELECT seller_id, 0, 0, 0, count(*) FROM state.items GROUP BY seller_id
        ON CONFLICT (seller_id) DO UPDATE SET items = excluded.items`,
  },
  {
    to: 4,
    // The search index is in memory.
    sql: 'DROP SCHEMA IF EXISTS search CASCADE; DROP INDEX state.items_by_category',
  },
  {
    to: 5,
    // The portals have products and sales. The search index follows the feed.
    sql: `
      ALTER TABLE state.items ADD COLUMN product jsonb;
      ALTER TABLE state.sales ALTER COLUMN buyer_id DROP NOT NULL;
      DROP SCHEMA IF EXISTS search CASCADE`,
  },
  {
    to: 6,
    // Items have pictures. Sellers can remove items, as the portals could.
    sql: `
      ALTER TABLE state.items
        ADD COLUMN picture text COLLATE "C",
        ADD COLUMN is_removed boolean NOT NULL DEFAULT false;
      ALTER TABLE state.items ALTER COLUMN is_removed DROP DEFAULT;
      UPDATE state.items
        SET is_removed = (product -> 'isDeleted')::boolean, product = product - 'isDeleted'
        WHERE product IS NOT NULL;
      ALTER TABLE state.sellers ADD COLUMN picture_bytes bigint NOT NULL DEFAULT 0;
      ALTER TABLE state.sellers ALTER COLUMN picture_bytes DROP DEFAULT`,
  },
  {
    to: 7,
    // Sales can be refunded.
    sql: `
      ALTER TABLE state.sales
        ADD COLUMN refunded bigint NOT NULL DEFAULT 0,
        ADD COLUMN returned bigint NOT NULL DEFAULT 0;
      ALTER TABLE state.sales ALTER COLUMN refunded DROP DEFAULT, ALTER COLUMN returned DROP DEFAULT`,
  },
  {
    to: 8,
    // Items can lie in stores.
    sql: 'ALTER TABLE state.items ADD COLUMN stores jsonb',
  },
  {
    to: 9,
    // Items can be those of partners.
    sql: 'ALTER TABLE state.items ADD COLUMN origin jsonb',
  },
]

/** Version 8 has no consortium. */
export function inVersionBefore(command: ProductsCommand): ProductsCommand | undefined {
  return Object.hasOwn(consortiumCommands, command.type) ? undefined : command
}
