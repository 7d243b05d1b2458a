/**
 * What each data version has changed in a products group. How to add to it:
 * "Changing what is stored" in CONTRIBUTING.md.
 */
import type { Migration } from '../replication/state-machine/application.ts'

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
  {
    to: 10,
    // Items have details and several pictures, know their SKU, form listings, and can be edited.
    sql: `
      ALTER TABLE state.items
        ADD COLUMN current_category integer,
        ADD COLUMN details jsonb,
        ADD COLUMN pictures jsonb,
        ADD COLUMN sku text COLLATE "C",
        ADD COLUMN listing jsonb,
        ADD COLUMN renamed jsonb,
        ADD COLUMN older_offer jsonb,
        ADD COLUMN count_id text COLLATE "C";
      UPDATE state.items SET
        current_category = category,
        pictures = CASE WHEN picture IS NULL THEN '[]' ELSE jsonb_build_array(picture) END;
      ALTER TABLE state.items
        ALTER COLUMN current_category SET NOT NULL,
        ALTER COLUMN pictures SET NOT NULL,
        DROP COLUMN picture;
      DO $$ BEGIN
        IF to_regclass('state.skus') IS NULL THEN RETURN; END IF;
        UPDATE state.items SET sku = skus.sku FROM state.skus
        WHERE serial = split_part(skus.item_id, '-', 2)::bigint AND NOT is_removed;
      END $$;
      ALTER TABLE IF EXISTS state.catalogues ADD COLUMN details text COLLATE "C"`,
  },
  {
    to: 11,
    // Items count the units that were put up. So far, these are all that can be found.
    sql: `
      ALTER TABLE state.items ADD COLUMN put_up bigint;
      UPDATE state.items SET put_up = quantity + held - coalesce((stores ->> 'short')::bigint, 0);
      UPDATE state.items SET put_up = put_up + sold.units
      FROM (SELECT serial, sum(quantity - returned) AS units FROM state.sales GROUP BY serial) sold
      WHERE items.serial = sold.serial;
      DO $$ BEGIN
        IF to_regclass('state.shelves') IS NULL THEN RETURN; END IF;
        UPDATE state.items SET put_up = put_up + stocked.units
        FROM (
          SELECT serial, sum(own + sold - corrected) AS units FROM state.shelves GROUP BY serial
        ) stocked
        WHERE items.serial = stocked.serial;
      END $$;
      ALTER TABLE state.items ALTER COLUMN put_up SET NOT NULL`,
  },
  {
    to: 12,
    // Purchases become orders. Earlier sales do not, and their stores' orders stay on their own.
    sql: `
      ALTER TABLE state.reservations ADD COLUMN delivery jsonb;
      ALTER TABLE IF EXISTS state.store_orders ADD COLUMN order_id bigint`,
  },
  {
    to: 12,
    // Trades can have postage.
    sql: 'ALTER TABLE IF EXISTS state.trades ADD COLUMN parcels jsonb',
  },
  {
    to: 13,
    // Items can be hidden.
    sql: 'ALTER TABLE state.items ADD COLUMN hidden jsonb',
  },
  {
    to: 16,
    // Orders can refund amounts, and hold their money for returns and disputes.
    sql: `
      ALTER TABLE IF EXISTS state.seller_orders
        ADD COLUMN postage_rate jsonb,
        ADD COLUMN rebates jsonb,
        ADD COLUMN remarks jsonb,
        ADD COLUMN disputes jsonb,
        ADD COLUMN ready_at_ms bigint,
        ADD COLUMN reminded_at_ms bigint;
      ALTER TABLE IF EXISTS state.order_books ADD COLUMN held jsonb;
      ALTER TABLE IF EXISTS state.credit_notes ADD COLUMN adjustment bigint`,
  },
  {
    to: 17,
    // The lines of an order can have different tax rates.
    sql: `
      ALTER TABLE IF EXISTS state.order_books
        ADD COLUMN tax_rates jsonb,
        ADD COLUMN taxes_left jsonb;
      ALTER TABLE IF EXISTS state.credit_notes ADD COLUMN taxes jsonb`,
  },
  {
    to: 17,
    // Payouts wait after a change of the bank account, and runs know who has fetched their file.
    sql: `
      ALTER TABLE IF EXISTS state.payees ADD COLUMN waits_until_ms bigint;
      ALTER TABLE IF EXISTS state.payout_runs ADD COLUMN fetches jsonb`,
  },
  {
    to: 19,
    // Sellers can go on holiday.
    sql: 'ALTER TABLE state.sellers ADD COLUMN holiday jsonb',
  },
  {
    to: 22,
    // Amounts belong to lines, a late win reverses credit notes, and orders keep failed refunds.
    sql: `
      ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN repayments jsonb;
      ALTER TABLE IF EXISTS state.order_books ADD COLUMN credited_amounts jsonb;
      ALTER TABLE IF EXISTS state.credit_notes
        ADD COLUMN amounts jsonb,
        ADD COLUMN is_reversal boolean`,
  },
  {
    to: 23,
    // Zones can be limited to postcodes.
    sql: 'ALTER TABLE IF EXISTS state.shipping ADD COLUMN local_zones jsonb',
  },
  {
    to: 24,
    // Items remember what their latest count has changed.
    sql: 'ALTER TABLE state.items ADD COLUMN counted jsonb',
  },
  {
    to: 25,
    // Orders, trades, adjustments and payouts know whether their money is real.
    sql: `
      ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN mode text COLLATE "C";
      ALTER TABLE IF EXISTS state.trades ADD COLUMN mode text COLLATE "C";
      ALTER TABLE IF EXISTS state.ledger ADD COLUMN mode text COLLATE "C"`,
  },
  {
    to: 29,
    // Buyers can pay the seller at the pickup, and sellers the marketplace.
    sql: `
      ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN at_pickup jsonb;
      DROP INDEX IF EXISTS state.ledger_not_live`,
  },
  {
    to: 29,
    // The key of a store belongs to one till.
    sql: 'ALTER TABLE IF EXISTS state.stores ADD COLUMN till_id text COLLATE "C"',
  },
  {
    to: 29,
    // Buyers can withdraw from a trader's sale.
    sql: 'ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN withdrawals jsonb',
  },
  {
    to: 29,
    // Orders know their shares of the payment provider's fees.
    sql: 'ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN fees jsonb',
  },
  {
    to: 29,
    // A pickup that is ready waits for its buyer.
    sql: 'ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN pickup_wait jsonb',
  },
  {
    to: 30,
    // What is written about an order from now on is hidden from no buyer.
    sql: 'ALTER TABLE IF EXISTS state.seller_orders ADD COLUMN later_words jsonb',
  },
  {
    to: 31,
    // What imports remember gets fields. importedOf() converts the ids of earlier counts.
    sql: 'ALTER TABLE state.items ADD COLUMN imported jsonb',
  },
  {
    to: 31,
    // Payouts know which bank file has them.
    sql: 'ALTER TABLE IF EXISTS state.payouts ADD COLUMN file text COLLATE "C"',
  },
]
