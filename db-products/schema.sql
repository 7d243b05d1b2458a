-- The state of the products group. Runs at every start and creates what is missing.
--
-- Commands (apply/) read and write rows by primary key. The other indexes are for queries.ts.
-- Columns have no defaults and no sequences, because they could differ between
-- replicas. Times are group time in Unix milliseconds. Prices are minor units of the deployment's
-- currency.

CREATE SCHEMA IF NOT EXISTS state;

-- The last number given out, one row for each kind of thing that is numbered.
CREATE TABLE IF NOT EXISTS state.counters (
  name  text COLLATE "C" PRIMARY KEY,
  value bigint NOT NULL
);

-- quantity: units for sale. held: reserved units, which are not part of `quantity` and may come
-- back. version: incremented by the seller's edits, not by sales.
CREATE TABLE IF NOT EXISTS state.items (
  serial        bigint PRIMARY KEY,
  category      integer NOT NULL,
  seller_id     bigint NOT NULL,
  name          text COLLATE "C" NOT NULL,
  keywords      jsonb NOT NULL,
  condition     text COLLATE "C" NOT NULL,
  price         bigint NOT NULL,
  quantity      bigint NOT NULL CHECK (quantity >= 0),
  held          bigint NOT NULL CHECK (held >= 0),
  up            bigint NOT NULL,
  down          bigint NOT NULL,
  version       bigint NOT NULL,
  created_at_ms bigint NOT NULL
) WITH (fillfactor = 80);
-- No index contains quantity, held, price, up or down, not even in a predicate. So sales and votes
-- are heap-only updates.
CREATE INDEX IF NOT EXISTS items_by_seller ON state.items (seller_id, serial);

-- The sellers' own names for items (stock keeping units). An import adds each of them once.
CREATE TABLE IF NOT EXISTS state.skus (
  seller_id bigint NOT NULL,
  sku       text COLLATE "C" NOT NULL,
  item_id   text COLLATE "C" NOT NULL,
  PRIMARY KEY (seller_id, sku)
);

-- Votes, units sold, and the number of items. A seller has a row from the first item on.
CREATE TABLE IF NOT EXISTS state.sellers (
  seller_id  bigint PRIMARY KEY,
  up         bigint NOT NULL,
  down       bigint NOT NULL,
  items_sold bigint NOT NULL,
  items      bigint NOT NULL
);

-- Never deleted, so that a request that arrives late finds out how its purchase ended. A release
-- that finds no reservation adds a row without buyer and lines, which refuses a later reserve.
-- lines: [{serial, category, sellerId, name, quantity, price}].
CREATE TABLE IF NOT EXISTS state.reservations (
  purchase_id   text COLLATE "C" PRIMARY KEY,
  state         text COLLATE "C" NOT NULL,
  buyer_id      bigint,
  lines         jsonb NOT NULL,
  changed_at_ms bigint NOT NULL
) WITH (fillfactor = 60); -- each row is updated once

-- sale_serial: numbers the sales in their order, for which group time is too coarse.
CREATE TABLE IF NOT EXISTS state.sales (
  sale_serial bigint PRIMARY KEY,
  purchase_id text COLLATE "C" NOT NULL,
  serial      bigint NOT NULL,
  category    integer NOT NULL,
  seller_id   bigint NOT NULL,
  buyer_id    bigint NOT NULL,
  name        text COLLATE "C" NOT NULL,
  quantity    bigint NOT NULL,
  price       bigint NOT NULL,
  sold_at_ms  bigint NOT NULL
);
CREATE INDEX IF NOT EXISTS sales_by_seller ON state.sales (seller_id, sale_serial);

-- Who has bought which item, and so may vote on it. vote: null until the buyer has voted.
CREATE TABLE IF NOT EXISTS state.bought (
  buyer_id bigint NOT NULL,
  serial   bigint NOT NULL,
  vote     text COLLATE "C",
  PRIMARY KEY (buyer_id, serial)
);

-- What the search index has to read again (search/changes.ts). Not part of the replicated state.
CREATE SCHEMA IF NOT EXISTS search;
CREATE TABLE IF NOT EXISTS search.progress (
  one     boolean PRIMARY KEY CHECK (one),
  epoch   bigint NOT NULL,
  changes bigint NOT NULL
) WITH (fillfactor = 10);
CREATE TABLE IF NOT EXISTS search.changes (
  slot   integer PRIMARY KEY,
  number bigint NOT NULL,
  serial bigint NOT NULL
) WITH (fillfactor = 80);
