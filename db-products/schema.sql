-- The state of the products group. Runs at every start and creates what is missing.
--
-- Commands read and write rows by primary key. The other indexes are for queries.
-- Columns have no defaults and no sequences, because they could differ between
-- replicas. Times are group time in Unix milliseconds. Prices are minor units of the deployment's
-- currency.

CREATE SCHEMA IF NOT EXISTS state;

-- The last number given out, one row for each kind of thing that is numbered.
CREATE TABLE IF NOT EXISTS state.counters (
  name  text COLLATE "C" PRIMARY KEY,
  value bigint NOT NULL
);

-- items/tables.ts explains the columns. A removed item keeps its row, because carts, orders and
-- sales refer to it.
CREATE TABLE IF NOT EXISTS state.items (
  serial           bigint PRIMARY KEY,
  category         integer NOT NULL,
  current_category integer NOT NULL,
  seller_id        bigint NOT NULL,
  name             text COLLATE "C" NOT NULL,
  keywords         jsonb NOT NULL,
  condition        text COLLATE "C" NOT NULL,
  details          jsonb,
  pictures         jsonb NOT NULL,
  sku              text COLLATE "C",
  listing          jsonb,
  renamed          jsonb,
  older_offer      jsonb,
  price            bigint NOT NULL,
  quantity         bigint NOT NULL CHECK (quantity >= 0),
  held             bigint NOT NULL CHECK (held >= 0),
  put_up           bigint NOT NULL,
  count_id         text COLLATE "C",
  counted          jsonb,
  imported         jsonb,
  up               bigint NOT NULL,
  down             bigint NOT NULL,
  version          bigint NOT NULL,
  created_at_ms    bigint NOT NULL,
  product          jsonb,
  is_removed       boolean NOT NULL,
  stores           jsonb,
  origin           jsonb,
  hidden           jsonb
) WITH (fillfactor = 80);
-- No index contains quantity, held, price, up or down, not even in a predicate. So sales and votes
-- are heap-only updates.
CREATE INDEX IF NOT EXISTS items_by_seller ON state.items (seller_id, serial);
CREATE INDEX IF NOT EXISTS items_hidden ON state.items (serial)
  WHERE (hidden ->> 'by') = 'item' AND NOT is_removed;
CREATE INDEX IF NOT EXISTS items_hidden_by_seller ON state.items (seller_id, serial)
  WHERE (hidden ->> 'by') = 'item' AND NOT is_removed;
-- For pictures/withheld.ts. With fastupdate, each look-up would scan a list of pending entries.
CREATE INDEX IF NOT EXISTS items_by_picture ON state.items USING gin (pictures jsonb_path_ops)
  WITH (fastupdate = off) WHERE pictures <> '[]' AND NOT is_removed;

-- The sellers' own names for items (stock keeping units). An import adds each of them once.
CREATE TABLE IF NOT EXISTS state.skus (
  seller_id bigint NOT NULL,
  sku       text COLLATE "C" NOT NULL,
  item_id   text COLLATE "C" NOT NULL,
  PRIMARY KEY (seller_id, sku)
);

-- The items that a seller has put under one handle. What they share is in each of their rows, so
-- that search, the feed and partners need no join. Copies of a partner's listing are those of
-- seller 0, under the handle 'partner/id'.
CREATE TABLE IF NOT EXISTS state.listings (
  seller_id bigint NOT NULL,
  handle    text COLLATE "C" NOT NULL,
  id        bigint NOT NULL,
  serials   jsonb NOT NULL,
  PRIMARY KEY (seller_id, handle)
);

-- hash: the SHA-256 of the bytes. A picture is stored once, and as long as an item has it.
CREATE TABLE IF NOT EXISTS state.pictures (
  hash  text COLLATE "C" PRIMARY KEY,
  type  text COLLATE "C" NOT NULL,
  bytes bytea NOT NULL
);

-- The pictures that are in a bucket instead. pictures/tables.ts explains this table and the next two.
CREATE TABLE IF NOT EXISTS state.picture_objects (
  hash       text COLLATE "C" PRIMARY KEY,
  type       text COLLATE "C" NOT NULL,
  generation text COLLATE "C" NOT NULL
);

CREATE TABLE IF NOT EXISTS state.released_objects (
  hash           text COLLATE "C",
  generation     text COLLATE "C",
  released_at_ms bigint NOT NULL,
  PRIMARY KEY (hash, generation)
);
CREATE INDEX IF NOT EXISTS released_objects_by_time ON state.released_objects (released_at_ms);

CREATE TABLE IF NOT EXISTS state.picture_generation (
  one        boolean PRIMARY KEY CHECK (one),
  owner      text COLLATE "C",
  number     bigint NOT NULL,
  inherited  jsonb NOT NULL,
  taken_over jsonb NOT NULL
);

-- What the copies in the store of backups follow. pictures/history.ts explains it.
CREATE TABLE IF NOT EXISTS state.picture_history (
  hash         text COLLATE "C" PRIMARY KEY,
  generation   text COLLATE "C" NOT NULL,
  upload       bigint NOT NULL,
  unused_after bigint
);
CREATE INDEX IF NOT EXISTS picture_history_by_upload ON state.picture_history (upload);
CREATE INDEX IF NOT EXISTS picture_history_unused ON state.picture_history (unused_after)
  WHERE unused_after IS NOT NULL;

-- How many items have a picture; a listing counts as one. Apart from its bytes, so that counting
-- does not write them again.
CREATE TABLE IF NOT EXISTS state.picture_uses (
  hash       text COLLATE "C" PRIMARY KEY,
  size_bytes integer NOT NULL,
  items      bigint NOT NULL
);

-- Pictures that a large command has given up. Each is counted once more until group time ends that.
CREATE TABLE IF NOT EXISTS state.leftover_pictures (
  place  bigint PRIMARY KEY,
  hashes jsonb NOT NULL
);

-- Votes, units sold, items and their pictures. A seller has a row from the first item on.
CREATE TABLE IF NOT EXISTS state.sellers (
  seller_id     bigint PRIMARY KEY,
  up            bigint NOT NULL,
  down          bigint NOT NULL,
  items_sold    bigint NOT NULL,
  items         bigint NOT NULL,
  picture_bytes bigint NOT NULL,
  holiday       jsonb
);

-- Sellers that are or were suspended or closed. items/hidden.ts explains this table and the next.
CREATE TABLE IF NOT EXISTS state.standings (
  seller_id bigint PRIMARY KEY,
  state     text COLLATE "C" NOT NULL,
  revision  bigint NOT NULL
);

CREATE TABLE IF NOT EXISTS state.markings (
  one     boolean PRIMARY KEY CHECK (one),
  sellers jsonb NOT NULL
);

-- Whether sellers need shipping terms and legal details: see sellers/setup.ts.
CREATE TABLE IF NOT EXISTS state.setup_rule (
  one            boolean PRIMARY KEY CHECK (one),
  is_required    boolean NOT NULL,
  reviewed_up_to bigint
);

-- Never deleted, so that a request that arrives late finds out how its purchase ended. A release
-- that finds no reservation adds a row without buyer and lines, which refuses a later reserve.
-- lines: [{serial, category, sellerId, name, quantity, price}].
CREATE TABLE IF NOT EXISTS state.reservations (
  purchase_id   text COLLATE "C" PRIMARY KEY,
  state         text COLLATE "C" NOT NULL,
  buyer_id      bigint,
  lines         jsonb NOT NULL,
  changed_at_ms bigint NOT NULL,
  delivery      jsonb
) WITH (fillfactor = 60); -- each row is updated once

-- sale_serial: numbers the sales in their order, for which group time is too coarse. refunded: units
-- whose money the buyer has got back. returned: units that went back on sale.
CREATE TABLE IF NOT EXISTS state.sales (
  sale_serial bigint PRIMARY KEY,
  purchase_id text COLLATE "C" NOT NULL,
  serial      bigint NOT NULL,
  category    integer NOT NULL,
  seller_id   bigint NOT NULL,
  buyer_id    bigint,
  name        text COLLATE "C" NOT NULL,
  quantity    bigint NOT NULL,
  price       bigint NOT NULL,
  sold_at_ms  bigint NOT NULL,
  refunded    bigint NOT NULL,
  returned    bigint NOT NULL
);
CREATE INDEX IF NOT EXISTS sales_by_seller ON state.sales (seller_id, sale_serial);
CREATE INDEX IF NOT EXISTS sales_by_item ON state.sales (serial, sale_serial);
CREATE INDEX IF NOT EXISTS sales_by_purchase ON state.sales (purchase_id);

-- What one seller owes the buyer of one purchase. orders/tables.ts explains the columns.
CREATE TABLE IF NOT EXISTS state.seller_orders (
  id              bigint PRIMARY KEY,
  seller_id       bigint,
  origin          jsonb,
  purchase_id     text COLLATE "C" NOT NULL,
  buyer_id        bigint,
  state           text COLLATE "C" NOT NULL,
  has_open_return boolean NOT NULL,
  is_due          boolean NOT NULL,
  lines           jsonb NOT NULL,
  postage         bigint NOT NULL,
  postage_state   text COLLATE "C" NOT NULL,
  address_id      text COLLATE "C",
  pickup          jsonb,
  shipments       jsonb NOT NULL,
  cancel_request  jsonb,
  cancellation    jsonb,
  returns         jsonb NOT NULL,
  refunds         jsonb NOT NULL,
  refund_count    bigint NOT NULL,
  is_restored     boolean NOT NULL,
  sharing         jsonb,
  untold_to       text COLLATE "C",
  placed_at_ms    bigint NOT NULL,
  postage_rate    jsonb,
  rebates         jsonb,
  remarks         jsonb,
  disputes        jsonb,
  ready_at_ms     bigint,
  pickup_wait     jsonb,
  later_words     jsonb,
  reminded_at_ms  bigint,
  repayments      jsonb,
  at_pickup       jsonb,
  mode            text COLLATE "C",
  withdrawals     jsonb,
  fees            jsonb
);
CREATE INDEX IF NOT EXISTS seller_orders_not_live ON state.seller_orders (mode, seller_id, id)
  WHERE mode IS NULL OR mode <> 'live';
CREATE INDEX IF NOT EXISTS seller_orders_by_seller
  ON state.seller_orders (seller_id, placed_at_ms, id);
CREATE INDEX IF NOT EXISTS seller_orders_by_buyer
  ON state.seller_orders (buyer_id, placed_at_ms, id);
CREATE INDEX IF NOT EXISTS seller_orders_by_time ON state.seller_orders (placed_at_ms, id);
CREATE INDEX IF NOT EXISTS seller_orders_by_purchase ON state.seller_orders (purchase_id);
CREATE INDEX IF NOT EXISTS seller_orders_open
  ON state.seller_orders (seller_id, placed_at_ms, id) WHERE state = 'open';
CREATE INDEX IF NOT EXISTS seller_orders_ended
  ON state.seller_orders (seller_id, state, placed_at_ms, id) WHERE state <> 'open';
CREATE INDEX IF NOT EXISTS seller_orders_returning
  ON state.seller_orders (seller_id, placed_at_ms, id) WHERE has_open_return;
CREATE INDEX IF NOT EXISTS seller_orders_waiting
  ON state.seller_orders (placed_at_ms, id) WHERE state = 'open' OR has_open_return;
CREATE INDEX IF NOT EXISTS seller_orders_owing ON state.seller_orders (placed_at_ms, id)
  WHERE NOT is_due AND (postage_state = 'owed'
    OR rebates -> 'granted' -> 'adjustment' <> rebates -> 'refunded' -> 'adjustment'
    OR (postage_state = 'paid'
      AND rebates -> 'granted' -> 'postage' <> rebates -> 'refunded' -> 'postage')
    OR lines @? '$[*] ? (@.cancelled + @.returned > @.refunded)');
CREATE INDEX IF NOT EXISTS seller_orders_disputed ON state.seller_orders (placed_at_ms, id)
  WHERE disputes @> '[{"state": "open"}]' OR disputes @> '[{"state": "lost"}]';
CREATE INDEX IF NOT EXISTS seller_orders_due ON state.seller_orders (id) WHERE is_due;
CREATE INDEX IF NOT EXISTS seller_orders_without_fee ON state.seller_orders (mode, id)
  WHERE buyer_id IS NOT NULL AND at_pickup IS NULL AND fees -> 'payment' IS NULL;
CREATE INDEX IF NOT EXISTS seller_orders_untold
  ON state.seller_orders (untold_to, id) WHERE untold_to IS NOT NULL;
CREATE INDEX IF NOT EXISTS seller_orders_erasable
  ON state.seller_orders (id) WHERE state <> 'open' AND (sharing ->> 'keepsAddress') = 'true';

-- For the office's search (office/search.ts). Indexes keep the results of these two functions, so a
-- change of one needs a migration that drops it with CASCADE.
--
-- pickupCode() of common/orders/orders.ts.
CREATE OR REPLACE FUNCTION state.pickup_code(purchase_id text) RETURNS text
LANGUAGE plpgsql IMMUTABLE STRICT AS $$
DECLARE
  hash bigint := 2166136261;
  code text := '';
BEGIN
  FOR place IN 1..length(purchase_id) LOOP
    hash := ((hash # ascii(substr(purchase_id, place, 1))) * 16777619) & 4294967295;
  END LOOP;
  FOR place IN 1..4 LOOP
    code := substr('2345679CFHJKLMQRWXY', (hash % 19)::integer + 1, 1) || code;
    hash := hash / 19;
  END LOOP;
  RETURN code;
END $$;
CREATE INDEX IF NOT EXISTS seller_orders_by_pickup_code
  ON state.seller_orders (state.pickup_code(purchase_id)) WHERE pickup IS NOT NULL;

-- In lower case, and without spaces, dashes, dots and slashes. With those that were corrected,
-- because the buyer may have got them by email.
CREATE OR REPLACE FUNCTION state.tracking_keys(shipments jsonb) RETURNS text[]
LANGUAGE plpgsql IMMUTABLE STRICT AS $$ BEGIN
  RETURN array_remove(ARRAY(
    SELECT regexp_replace(lower((one #>> '{}') COLLATE "C"), '[- ./\u00a0\u2000-\u2015\u2212]', '', 'g')
    FROM jsonb_path_query(shipments, 'strict $.**.trackingNumber') AS one
  ), '');
END $$;
CREATE INDEX IF NOT EXISTS seller_orders_by_tracking
  ON state.seller_orders USING gin (state.tracking_keys(shipments)) WITH (fastupdate = off)
  WHERE shipments <> '[]';

-- The mails that are due. replication/mail/rows.ts explains the columns.
CREATE TABLE IF NOT EXISTS state.mails (
  id           bigint  PRIMARY KEY,
  role         text    COLLATE "C" NOT NULL,
  account_id   bigint  NOT NULL,
  cause        jsonb   NOT NULL,
  caused_at_ms bigint  NOT NULL,
  attempts     integer NOT NULL,
  due_at_ms    bigint  NOT NULL,
  problem      text    COLLATE "C" NOT NULL
);
CREATE INDEX IF NOT EXISTS mails_due ON state.mails (due_at_ms, id);

-- zones: [{countries, first, further, freeFrom}]. pickup: [PickupTerms].
-- local_zones: [{country, postcodes, first, further, freeFrom}].
CREATE TABLE IF NOT EXISTS state.shipping (
  seller_id   bigint PRIMARY KEY,
  zones       jsonb NOT NULL,
  pickup      jsonb NOT NULL,
  local_zones jsonb
);

-- The refunds that the sales count already. Never deleted, so that none is counted twice.
CREATE TABLE IF NOT EXISTS state.refunds (
  refund_id text COLLATE "C" PRIMARY KEY
);

-- Who has bought which item, and so may vote on it. vote: null until the buyer has voted.
CREATE TABLE IF NOT EXISTS state.bought (
  buyer_id bigint NOT NULL,
  serial   bigint NOT NULL,
  vote     text COLLATE "C",
  PRIMARY KEY (buyer_id, serial)
);

-- The clients of businesses. fields: a JSON object. Here and in orders, ids begin with the name of
-- their business, unless they are shared (common/businesses.ts).
CREATE TABLE IF NOT EXISTS state.clients (
  id     text COLLATE "C" PRIMARY KEY,
  fields text COLLATE "C" NOT NULL
);

-- purchase_id: the reservation that holds its units. lines: as there, each with its productId.
CREATE TABLE IF NOT EXISTS state.orders (
  id          text COLLATE "C" PRIMARY KEY,
  client_id   text COLLATE "C" NOT NULL,
  state       text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  lines       jsonb NOT NULL,
  fields      text COLLATE "C" NOT NULL
) WITH (fillfactor = 80);
CREATE INDEX IF NOT EXISTS orders_by_client ON state.orders (client_id, id);
CREATE INDEX IF NOT EXISTS orders_by_purchase ON state.orders (purchase_id);

-- In the first group: orders of which other groups have yet to hear (portals/revisions.ts).
CREATE TABLE IF NOT EXISTS state.order_revisions (
  purchase_id text COLLATE "C" PRIMARY KEY,
  order_id    text COLLATE "C" NOT NULL,
  number      bigint NOT NULL,
  is_attempt  boolean NOT NULL,
  groups      jsonb NOT NULL,
  due_at_ms   bigint NOT NULL
);

-- In the other groups: the latest revision of an order that the group has heard of.
CREATE TABLE IF NOT EXISTS state.order_parts (
  purchase_id text COLLATE "C" PRIMARY KEY,
  revision    bigint NOT NULL
);

-- How far the portals have passed the feed on, and which of them does it.
CREATE TABLE IF NOT EXISTS state.bookmarks (
  name             text COLLATE "C" PRIMARY KEY,
  cursor           text COLLATE "C" NOT NULL,
  holder           text COLLATE "C" NOT NULL,
  claimed_until_ms bigint NOT NULL
) WITH (fillfactor = 50);

-- Shops on the street. stores/tables.ts explains the columns of this table and of the next three.
CREATE TABLE IF NOT EXISTS state.stores (
  id              bigint PRIMARY KEY,
  seller_id       bigint NOT NULL,
  name            text COLLATE "C" NOT NULL,
  key_hash        text COLLATE "C" NOT NULL,
  answer_within_s integer NOT NULL,
  wait_s          integer NOT NULL,
  opened_at_ms    bigint NOT NULL,
  heard_at_ms     bigint,
  last_offer      bigint NOT NULL,
  last_report     bigint NOT NULL,
  count_round     bigint NOT NULL,
  position        bigint NOT NULL,
  shelves         integer NOT NULL,
  orders          jsonb NOT NULL,
  till_id         text COLLATE "C"
) WITH (fillfactor = 30);
CREATE INDEX IF NOT EXISTS stores_by_seller ON state.stores (seller_id, id);

CREATE TABLE IF NOT EXISTS state.shelves (
  store_id         bigint NOT NULL,
  serial           bigint NOT NULL,
  seller_id        bigint NOT NULL,
  own              bigint NOT NULL,
  online           bigint NOT NULL,
  promised         bigint NOT NULL,
  recall           bigint NOT NULL,
  recall_online    bigint NOT NULL,
  sold             bigint NOT NULL,
  corrected        bigint NOT NULL,
  count_round      bigint NOT NULL,
  position         bigint NOT NULL,
  stocked_position bigint NOT NULL,
  PRIMARY KEY (store_id, serial)
) WITH (fillfactor = 80);
CREATE INDEX IF NOT EXISTS shelves_by_seller ON state.shelves (seller_id, serial);

CREATE TABLE IF NOT EXISTS state.store_orders (
  id           bigint PRIMARY KEY,
  seller_id    bigint NOT NULL,
  purchase_id  text COLLATE "C" NOT NULL,
  state        text COLLATE "C" NOT NULL,
  store_id     bigint,
  offer        bigint NOT NULL,
  lines        jsonb NOT NULL,
  passed_by    jsonb NOT NULL,
  setback      text COLLATE "C",
  placed_at_ms bigint NOT NULL,
  due_at_ms    bigint,
  order_id     bigint
);
CREATE INDEX IF NOT EXISTS store_orders_by_seller ON state.store_orders (seller_id, id);
CREATE INDEX IF NOT EXISTS store_orders_by_purchase ON state.store_orders (purchase_id);
CREATE INDEX IF NOT EXISTS store_orders_open ON state.store_orders (seller_id, id)
  WHERE state IN ('waiting', 'offered', 'accepted', 'warehouse');
CREATE INDEX IF NOT EXISTS store_orders_open_by_purchase ON state.store_orders (purchase_id)
  WHERE state IN ('waiting', 'offered', 'accepted', 'warehouse');
CREATE INDEX IF NOT EXISTS store_orders_due ON state.store_orders (due_at_ms, id)
  WHERE due_at_ms IS NOT NULL;
CREATE INDEX IF NOT EXISTS store_orders_refunding ON state.store_orders (id)
  WHERE state = 'refunding';

-- Never deleted, so that a report counts once however late it is repeated.
CREATE TABLE IF NOT EXISTS state.reports (
  store_id bigint NOT NULL,
  number   bigint NOT NULL,
  id       text COLLATE "C" NOT NULL,
  kind     text COLLATE "C" NOT NULL,
  at_ms    bigint NOT NULL,
  sold     jsonb NOT NULL,
  PRIMARY KEY (store_id, number, id)
);

-- At most one row: the partners that the operator has set by command (consortium/roster.ts).
CREATE TABLE IF NOT EXISTS state.roster (
  id     bigint PRIMARY KEY,
  roster jsonb NOT NULL
);

-- The other marketplaces of a consortium. trades/tables.ts explains these four tables.
CREATE TABLE IF NOT EXISTS state.catalogues (
  partner       text COLLATE "C" PRIMARY KEY,
  cursor        text COLLATE "C" NOT NULL,
  step          bigint NOT NULL,
  follower      text COLLATE "C" NOT NULL,
  load          bigint NOT NULL,
  swept         bigint NOT NULL,
  copies        bigint NOT NULL,
  for_sale      bigint NOT NULL,
  problem       text COLLATE "C",
  heard_at_ms   bigint NOT NULL,
  current_at_ms bigint NOT NULL,
  details       text COLLATE "C"
) WITH (fillfactor = 30);

CREATE TABLE IF NOT EXISTS state.offers (
  partner   text COLLATE "C" NOT NULL,
  item_id   text COLLATE "C" NOT NULL,
  copy_id   text COLLATE "C" NOT NULL,
  former_id text COLLATE "C",
  load      bigint,
  revision  bigint NOT NULL,
  PRIMARY KEY (partner, item_id)
) WITH (fillfactor = 80);
CREATE INDEX IF NOT EXISTS offers_by_load ON state.offers (partner, load, item_id);

CREATE TABLE IF NOT EXISTS state.trades (
  partner     text COLLATE "C" NOT NULL,
  side        text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  month       text COLLATE "C" NOT NULL,
  state       text COLLATE "C" NOT NULL,
  lines       jsonb NOT NULL,
  amount      bigint NOT NULL,
  refusal     jsonb,
  is_untold   boolean NOT NULL,
  refunds     jsonb NOT NULL,
  is_due      boolean NOT NULL,
  evidence    jsonb NOT NULL,
  parcels     jsonb,
  mode        text COLLATE "C",
  PRIMARY KEY (partner, side, purchase_id)
);
CREATE INDEX IF NOT EXISTS trades_by_purchase ON state.trades (purchase_id);
CREATE INDEX IF NOT EXISTS trades_due ON state.trades (partner, side, purchase_id) WHERE is_due;
CREATE INDEX IF NOT EXISTS trades_by_month ON state.trades (partner, month, side, purchase_id)
  INCLUDE (amount) WHERE state IN ('held', 'sold');

CREATE TABLE IF NOT EXISTS state.traded_refunds (
  id           text COLLATE "C" PRIMARY KEY,
  sale_serial  bigint NOT NULL,
  quantity     bigint NOT NULL,
  restock      boolean NOT NULL,
  cancelled    bigint NOT NULL,
  opened_at_ms bigint NOT NULL
);

-- What the marketplace owes its sellers. ledger/tables.ts and sellers/tables.ts explain the rest.
CREATE TABLE IF NOT EXISTS state.ledger (
  id        bigint PRIMARY KEY,
  seller_id bigint NOT NULL,
  at_ms     bigint NOT NULL,
  kind      text COLLATE "C" NOT NULL,
  order_id  bigint,
  reference text COLLATE "C" NOT NULL,
  note      text COLLATE "C" NOT NULL,
  change    jsonb NOT NULL,
  totals    jsonb NOT NULL,
  mode      text COLLATE "C"
);
CREATE INDEX IF NOT EXISTS ledger_not_live ON state.ledger (mode, id)
  WHERE kind IN ('adjustment', 'payout', 'payment') AND (mode IS NULL OR mode <> 'live');
CREATE INDEX IF NOT EXISTS ledger_by_seller ON state.ledger (seller_id, at_ms, id);

CREATE TABLE IF NOT EXISTS state.balances (
  seller_id bigint PRIMARY KEY,
  at_ms     bigint NOT NULL,
  totals    jsonb NOT NULL
) WITH (fillfactor = 50);

CREATE TABLE IF NOT EXISTS state.payees (
  seller_id      bigint PRIMARY KEY,
  commission_ppm integer,
  bank           jsonb,
  has_bounced    boolean NOT NULL,
  is_withheld    boolean NOT NULL,
  legal          jsonb,
  waits_until_ms bigint
);

CREATE TABLE IF NOT EXISTS state.order_books (
  order_id       bigint PRIMARY KEY,
  commissions    jsonb NOT NULL,
  hold_ms        bigint NOT NULL,
  receipt_number text COLLATE "C" NOT NULL,
  issuer         jsonb,
  shipments      integer NOT NULL,
  released       integer NOT NULL,
  credited       jsonb NOT NULL,
  booked         jsonb NOT NULL,
  held           jsonb,
  tax_rates      jsonb,
  taxes_left     jsonb,
  credited_amounts jsonb
) WITH (fillfactor = 80);

CREATE TABLE IF NOT EXISTS state.releases (
  order_id  bigint NOT NULL,
  shipment  integer NOT NULL,
  due_at_ms bigint NOT NULL,
  PRIMARY KEY (order_id, shipment)
);
CREATE INDEX IF NOT EXISTS releases_due ON state.releases (due_at_ms, order_id, shipment);

CREATE TABLE IF NOT EXISTS state.credit_notes (
  order_id     bigint NOT NULL,
  entry_id     bigint NOT NULL,
  number       text COLLATE "C" NOT NULL,
  issued_at_ms bigint NOT NULL,
  lines        jsonb NOT NULL,
  postage      bigint NOT NULL,
  tax          bigint NOT NULL,
  adjustment   bigint,
  taxes        jsonb,
  amounts      jsonb,
  is_reversal  boolean,
  PRIMARY KEY (order_id, entry_id)
);

CREATE TABLE IF NOT EXISTS state.payout_runs (
  id              text COLLATE "C" PRIMARY KEY,
  made_at_ms      bigint NOT NULL,
  groups          integer NOT NULL,
  minimum         bigint NOT NULL,
  after_seller_id bigint,
  series          bigint,
  fetches         jsonb
);
CREATE INDEX IF NOT EXISTS payout_runs_by_time ON state.payout_runs (made_at_ms, id);

CREATE TABLE IF NOT EXISTS state.payouts (
  run_id       text COLLATE "C" NOT NULL,
  seller_id    bigint NOT NULL,
  amount       bigint NOT NULL CHECK (amount > 0),
  state        text COLLATE "C" NOT NULL,
  bank         jsonb,
  reference    text COLLATE "C" NOT NULL,
  reason       text COLLATE "C" NOT NULL,
  made_at_ms   bigint NOT NULL,
  marked_at_ms bigint,
  file         text COLLATE "C",
  PRIMARY KEY (run_id, seller_id)
);
CREATE INDEX IF NOT EXISTS payouts_by_time ON state.payouts (made_at_ms, run_id, seller_id);
CREATE INDEX IF NOT EXISTS payouts_by_run ON state.payouts (run_id, made_at_ms, seller_id);
CREATE INDEX IF NOT EXISTS payouts_by_seller ON state.payouts (seller_id, made_at_ms, run_id);
CREATE INDEX IF NOT EXISTS payouts_open ON state.payouts (made_at_ms, run_id, seller_id)
  WHERE state = 'open';

CREATE TABLE IF NOT EXISTS state.partner_payments (
  id             text COLLATE "C" PRIMARY KEY,
  partner        text COLLATE "C" NOT NULL,
  month          text COLLATE "C" NOT NULL,
  amount         bigint NOT NULL,
  reference      text COLLATE "C" NOT NULL,
  recorded_at_ms bigint NOT NULL
);
