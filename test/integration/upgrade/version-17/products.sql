-- The database of products-0 in version 17, without its log.
-- Written by `npm run store-data -- 3760a0be`. Do not change it.
CREATE SCHEMA replica;
CREATE TABLE replica.meta (
  one boolean NOT NULL,
  bytes bytea,
  generation bigint NOT NULL DEFAULT 0,
  CONSTRAINT meta_one_check CHECK (one),
  CONSTRAINT meta_pkey PRIMARY KEY (one)
);
CREATE TABLE replica."position" (
  one boolean NOT NULL,
  applied bigint NOT NULL,
  context bytea,
  CONSTRAINT position_one_check CHECK (one),
  CONSTRAINT position_pkey PRIMARY KEY (one)
);
CREATE TABLE replica.version (
  one boolean NOT NULL,
  version integer NOT NULL,
  CONSTRAINT version_one_check CHECK (one),
  CONSTRAINT version_pkey PRIMARY KEY (one)
);
CREATE SCHEMA state;
CREATE TABLE state.balances (
  seller_id bigint NOT NULL,
  at_ms bigint NOT NULL,
  totals jsonb NOT NULL,
  CONSTRAINT balances_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.bookmarks (
  name text COLLATE "C" NOT NULL,
  cursor text COLLATE "C" NOT NULL,
  holder text COLLATE "C" NOT NULL,
  claimed_until_ms bigint NOT NULL,
  CONSTRAINT bookmarks_pkey PRIMARY KEY (name)
);
CREATE TABLE state.bought (
  buyer_id bigint NOT NULL,
  serial bigint NOT NULL,
  vote text COLLATE "C",
  CONSTRAINT bought_pkey PRIMARY KEY (buyer_id, serial)
);
CREATE TABLE state.catalogues (
  partner text COLLATE "C" NOT NULL,
  cursor text COLLATE "C" NOT NULL,
  step bigint NOT NULL,
  follower text COLLATE "C" NOT NULL,
  load bigint NOT NULL,
  swept bigint NOT NULL,
  copies bigint NOT NULL,
  for_sale bigint NOT NULL,
  problem text COLLATE "C",
  heard_at_ms bigint NOT NULL,
  current_at_ms bigint NOT NULL,
  details text COLLATE "C",
  CONSTRAINT catalogues_pkey PRIMARY KEY (partner)
);
CREATE TABLE state.changes (
  number bigint NOT NULL,
  kind text COLLATE "C" NOT NULL,
  op text COLLATE "C" NOT NULL,
  key text COLLATE "C" NOT NULL,
  data text COLLATE "C" NOT NULL,
  owner bigint,
  at_ms bigint NOT NULL,
  characters bigint NOT NULL,
  CONSTRAINT changes_pkey PRIMARY KEY (number)
);
CREATE TABLE state.clients (
  id text COLLATE "C" NOT NULL,
  fields text COLLATE "C" NOT NULL,
  CONSTRAINT clients_pkey PRIMARY KEY (id)
);
CREATE TABLE state.clock (
  member integer NOT NULL,
  stamp_ms bigint NOT NULL,
  ahead_ms bigint NOT NULL,
  CONSTRAINT clock_pkey PRIMARY KEY (member)
);
CREATE TABLE state.counters (
  name text COLLATE "C" NOT NULL,
  value bigint NOT NULL,
  CONSTRAINT counters_pkey PRIMARY KEY (name)
);
CREATE TABLE state.credit_notes (
  order_id bigint NOT NULL,
  entry_id bigint NOT NULL,
  number text COLLATE "C" NOT NULL,
  issued_at_ms bigint NOT NULL,
  lines jsonb NOT NULL,
  postage bigint NOT NULL,
  tax bigint NOT NULL,
  adjustment bigint,
  taxes jsonb,
  CONSTRAINT credit_notes_pkey PRIMARY KEY (order_id, entry_id)
);
CREATE TABLE state.feed (
  one boolean NOT NULL,
  epoch bigint NOT NULL,
  first bigint NOT NULL,
  last bigint NOT NULL,
  characters bigint NOT NULL,
  CONSTRAINT feed_one_check CHECK (one),
  CONSTRAINT feed_pkey PRIMARY KEY (one)
);
CREATE TABLE state.group_time (
  one boolean NOT NULL,
  unix_ms bigint NOT NULL,
  gap_from_ms bigint NOT NULL,
  gap_to_ms bigint NOT NULL,
  forgotten_ms bigint NOT NULL,
  corrected_ms bigint NOT NULL,
  CONSTRAINT group_time_one_check CHECK (one),
  CONSTRAINT group_time_pkey PRIMARY KEY (one)
);
CREATE TABLE state.group_version (
  one boolean NOT NULL,
  version integer NOT NULL,
  CONSTRAINT group_version_one_check CHECK (one),
  CONSTRAINT group_version_pkey PRIMARY KEY (one)
);
CREATE TABLE state.items (
  serial bigint NOT NULL,
  category integer NOT NULL,
  current_category integer NOT NULL,
  seller_id bigint NOT NULL,
  name text COLLATE "C" NOT NULL,
  keywords jsonb NOT NULL,
  condition text COLLATE "C" NOT NULL,
  details jsonb,
  pictures jsonb NOT NULL,
  sku text COLLATE "C",
  listing jsonb,
  renamed jsonb,
  older_offer jsonb,
  price bigint NOT NULL,
  quantity bigint NOT NULL,
  held bigint NOT NULL,
  put_up bigint NOT NULL,
  count_id text COLLATE "C",
  up bigint NOT NULL,
  down bigint NOT NULL,
  version bigint NOT NULL,
  created_at_ms bigint NOT NULL,
  product jsonb,
  is_removed boolean NOT NULL,
  stores jsonb,
  origin jsonb,
  hidden jsonb,
  CONSTRAINT items_held_check CHECK ((held >= 0)),
  CONSTRAINT items_pkey PRIMARY KEY (serial),
  CONSTRAINT items_quantity_check CHECK ((quantity >= 0))
);
CREATE INDEX items_by_seller ON state.items USING btree (seller_id, serial);
CREATE INDEX items_hidden ON state.items USING btree (serial) WHERE (((hidden ->> 'by'::text) = 'item'::text) AND (NOT is_removed));
CREATE INDEX items_hidden_by_seller ON state.items USING btree (seller_id, serial) WHERE (((hidden ->> 'by'::text) = 'item'::text) AND (NOT is_removed));
CREATE TABLE state.ledger (
  id bigint NOT NULL,
  seller_id bigint NOT NULL,
  at_ms bigint NOT NULL,
  kind text COLLATE "C" NOT NULL,
  order_id bigint,
  reference text COLLATE "C" NOT NULL,
  note text COLLATE "C" NOT NULL,
  change jsonb NOT NULL,
  totals jsonb NOT NULL,
  CONSTRAINT ledger_pkey PRIMARY KEY (id)
);
CREATE INDEX ledger_by_seller ON state.ledger USING btree (seller_id, at_ms, id);
CREATE TABLE state.listings (
  seller_id bigint NOT NULL,
  handle text COLLATE "C" NOT NULL,
  id bigint NOT NULL,
  serials jsonb NOT NULL,
  CONSTRAINT listings_pkey PRIMARY KEY (seller_id, handle)
);
CREATE TABLE state.mails (
  id bigint NOT NULL,
  role text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  cause jsonb NOT NULL,
  caused_at_ms bigint NOT NULL,
  attempts integer NOT NULL,
  due_at_ms bigint NOT NULL,
  problem text COLLATE "C" NOT NULL,
  CONSTRAINT mails_pkey PRIMARY KEY (id)
);
CREATE INDEX mails_due ON state.mails USING btree (due_at_ms, id);
CREATE TABLE state.markings (
  one boolean NOT NULL,
  sellers jsonb NOT NULL,
  CONSTRAINT markings_one_check CHECK (one),
  CONSTRAINT markings_pkey PRIMARY KEY (one)
);
CREATE TABLE state.offers (
  partner text COLLATE "C" NOT NULL,
  item_id text COLLATE "C" NOT NULL,
  copy_id text COLLATE "C" NOT NULL,
  former_id text COLLATE "C",
  load bigint,
  revision bigint NOT NULL,
  CONSTRAINT offers_pkey PRIMARY KEY (partner, item_id)
);
CREATE INDEX offers_by_load ON state.offers USING btree (partner, load, item_id);
CREATE TABLE state.order_books (
  order_id bigint NOT NULL,
  commissions jsonb NOT NULL,
  hold_ms bigint NOT NULL,
  receipt_number text COLLATE "C" NOT NULL,
  issuer jsonb,
  shipments integer NOT NULL,
  released integer NOT NULL,
  credited jsonb NOT NULL,
  booked jsonb NOT NULL,
  held jsonb,
  tax_rates jsonb,
  taxes_left jsonb,
  CONSTRAINT order_books_pkey PRIMARY KEY (order_id)
);
CREATE TABLE state.order_parts (
  purchase_id text COLLATE "C" NOT NULL,
  revision bigint NOT NULL,
  CONSTRAINT order_parts_pkey PRIMARY KEY (purchase_id)
);
CREATE TABLE state.order_revisions (
  purchase_id text COLLATE "C" NOT NULL,
  order_id text COLLATE "C" NOT NULL,
  number bigint NOT NULL,
  is_attempt boolean NOT NULL,
  groups jsonb NOT NULL,
  due_at_ms bigint NOT NULL,
  CONSTRAINT order_revisions_pkey PRIMARY KEY (purchase_id)
);
CREATE TABLE state.orders (
  id text COLLATE "C" NOT NULL,
  client_id text COLLATE "C" NOT NULL,
  state text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  fields text COLLATE "C" NOT NULL,
  CONSTRAINT orders_pkey PRIMARY KEY (id)
);
CREATE INDEX orders_by_client ON state.orders USING btree (client_id, id);
CREATE INDEX orders_by_purchase ON state.orders USING btree (purchase_id);
CREATE TABLE state.partner_payments (
  id text COLLATE "C" NOT NULL,
  partner text COLLATE "C" NOT NULL,
  month text COLLATE "C" NOT NULL,
  amount bigint NOT NULL,
  reference text COLLATE "C" NOT NULL,
  recorded_at_ms bigint NOT NULL,
  CONSTRAINT partner_payments_pkey PRIMARY KEY (id)
);
CREATE TABLE state.payees (
  seller_id bigint NOT NULL,
  commission_ppm integer,
  bank jsonb,
  has_bounced boolean NOT NULL,
  is_withheld boolean NOT NULL,
  legal jsonb,
  waits_until_ms bigint,
  CONSTRAINT payees_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.payout_runs (
  id text COLLATE "C" NOT NULL,
  made_at_ms bigint NOT NULL,
  groups integer NOT NULL,
  minimum bigint NOT NULL,
  after_seller_id bigint,
  series bigint,
  fetches jsonb,
  CONSTRAINT payout_runs_pkey PRIMARY KEY (id)
);
CREATE INDEX payout_runs_by_time ON state.payout_runs USING btree (made_at_ms, id);
CREATE TABLE state.payouts (
  run_id text COLLATE "C" NOT NULL,
  seller_id bigint NOT NULL,
  amount bigint NOT NULL,
  state text COLLATE "C" NOT NULL,
  bank jsonb,
  reference text COLLATE "C" NOT NULL,
  reason text COLLATE "C" NOT NULL,
  made_at_ms bigint NOT NULL,
  marked_at_ms bigint,
  CONSTRAINT payouts_amount_check CHECK ((amount > 0)),
  CONSTRAINT payouts_pkey PRIMARY KEY (run_id, seller_id)
);
CREATE INDEX payouts_by_run ON state.payouts USING btree (run_id, made_at_ms, seller_id);
CREATE INDEX payouts_by_seller ON state.payouts USING btree (seller_id, made_at_ms, run_id);
CREATE INDEX payouts_by_time ON state.payouts USING btree (made_at_ms, run_id, seller_id);
CREATE INDEX payouts_open ON state.payouts USING btree (made_at_ms, run_id, seller_id) WHERE (state = 'open'::text);
CREATE TABLE state.picture_uses (
  hash text COLLATE "C" NOT NULL,
  size_bytes integer NOT NULL,
  items bigint NOT NULL,
  CONSTRAINT picture_uses_pkey PRIMARY KEY (hash)
);
CREATE TABLE state.pictures (
  hash text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  bytes bytea NOT NULL,
  CONSTRAINT pictures_pkey PRIMARY KEY (hash)
);
CREATE TABLE state.refunds (
  refund_id text COLLATE "C" NOT NULL,
  CONSTRAINT refunds_pkey PRIMARY KEY (refund_id)
);
CREATE TABLE state.releases (
  order_id bigint NOT NULL,
  shipment integer NOT NULL,
  due_at_ms bigint NOT NULL,
  CONSTRAINT releases_pkey PRIMARY KEY (order_id, shipment)
);
CREATE INDEX releases_due ON state.releases USING btree (due_at_ms, order_id, shipment);
CREATE TABLE state.reports (
  store_id bigint NOT NULL,
  number bigint NOT NULL,
  id text COLLATE "C" NOT NULL,
  kind text COLLATE "C" NOT NULL,
  at_ms bigint NOT NULL,
  sold jsonb NOT NULL,
  CONSTRAINT reports_pkey PRIMARY KEY (store_id, number, id)
);
CREATE TABLE state.reservations (
  purchase_id text COLLATE "C" NOT NULL,
  state text COLLATE "C" NOT NULL,
  buyer_id bigint,
  lines jsonb NOT NULL,
  changed_at_ms bigint NOT NULL,
  delivery jsonb,
  CONSTRAINT reservations_pkey PRIMARY KEY (purchase_id)
);
CREATE TABLE state.results (
  request_id text COLLATE "C" NOT NULL,
  fingerprint text COLLATE "C" NOT NULL,
  outcome jsonb NOT NULL,
  applied_at_ms bigint NOT NULL,
  kept_until_ms bigint NOT NULL,
  CONSTRAINT results_pkey PRIMARY KEY (request_id)
);
CREATE INDEX results_by_end ON state.results USING btree (kept_until_ms);
CREATE TABLE state.roster (
  id bigint NOT NULL,
  roster jsonb NOT NULL,
  CONSTRAINT roster_pkey PRIMARY KEY (id)
);
CREATE TABLE state.sales (
  sale_serial bigint NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  serial bigint NOT NULL,
  category integer NOT NULL,
  seller_id bigint NOT NULL,
  buyer_id bigint,
  name text COLLATE "C" NOT NULL,
  quantity bigint NOT NULL,
  price bigint NOT NULL,
  sold_at_ms bigint NOT NULL,
  refunded bigint NOT NULL,
  returned bigint NOT NULL,
  CONSTRAINT sales_pkey PRIMARY KEY (sale_serial)
);
CREATE INDEX sales_by_item ON state.sales USING btree (serial, sale_serial);
CREATE INDEX sales_by_purchase ON state.sales USING btree (purchase_id);
CREATE INDEX sales_by_seller ON state.sales USING btree (seller_id, sale_serial);
CREATE TABLE state.seller_orders (
  id bigint NOT NULL,
  seller_id bigint,
  origin jsonb,
  purchase_id text COLLATE "C" NOT NULL,
  buyer_id bigint,
  state text COLLATE "C" NOT NULL,
  has_open_return boolean NOT NULL,
  is_due boolean NOT NULL,
  lines jsonb NOT NULL,
  postage bigint NOT NULL,
  postage_state text COLLATE "C" NOT NULL,
  address_id text COLLATE "C",
  pickup jsonb,
  shipments jsonb NOT NULL,
  cancel_request jsonb,
  cancellation jsonb,
  returns jsonb NOT NULL,
  refunds jsonb NOT NULL,
  refund_count bigint NOT NULL,
  is_restored boolean NOT NULL,
  sharing jsonb,
  untold_to text COLLATE "C",
  placed_at_ms bigint NOT NULL,
  postage_rate jsonb,
  rebates jsonb,
  remarks jsonb,
  disputes jsonb,
  ready_at_ms bigint,
  reminded_at_ms bigint,
  CONSTRAINT seller_orders_pkey PRIMARY KEY (id)
);
CREATE INDEX seller_orders_by_buyer ON state.seller_orders USING btree (buyer_id, placed_at_ms, id);
CREATE INDEX seller_orders_by_purchase ON state.seller_orders USING btree (purchase_id);
CREATE INDEX seller_orders_by_seller ON state.seller_orders USING btree (seller_id, placed_at_ms, id);
CREATE INDEX seller_orders_by_time ON state.seller_orders USING btree (placed_at_ms, id);
CREATE INDEX seller_orders_disputed ON state.seller_orders USING btree (placed_at_ms, id) WHERE ((disputes @> '[{"state": "open"}]'::jsonb) OR (disputes @> '[{"state": "lost"}]'::jsonb));
CREATE INDEX seller_orders_due ON state.seller_orders USING btree (id) WHERE is_due;
CREATE INDEX seller_orders_ended ON state.seller_orders USING btree (seller_id, state, placed_at_ms, id) WHERE (state <> 'open'::text);
CREATE INDEX seller_orders_erasable ON state.seller_orders USING btree (id) WHERE ((state <> 'open'::text) AND ((sharing ->> 'keepsAddress'::text) = 'true'::text));
CREATE INDEX seller_orders_open ON state.seller_orders USING btree (seller_id, placed_at_ms, id) WHERE (state = 'open'::text);
CREATE INDEX seller_orders_owing ON state.seller_orders USING btree (placed_at_ms, id) WHERE ((NOT is_due) AND ((postage_state = 'owed'::text) OR (((rebates -> 'granted'::text) -> 'adjustment'::text) <> ((rebates -> 'refunded'::text) -> 'adjustment'::text)) OR ((postage_state = 'paid'::text) AND (((rebates -> 'granted'::text) -> 'postage'::text) <> ((rebates -> 'refunded'::text) -> 'postage'::text))) OR (lines @? '$[*]?(@."cancelled" + @."returned" > @."refunded")'::jsonpath)));
CREATE INDEX seller_orders_returning ON state.seller_orders USING btree (seller_id, placed_at_ms, id) WHERE has_open_return;
CREATE INDEX seller_orders_untold ON state.seller_orders USING btree (untold_to, id) WHERE (untold_to IS NOT NULL);
CREATE INDEX seller_orders_waiting ON state.seller_orders USING btree (placed_at_ms, id) WHERE ((state = 'open'::text) OR has_open_return);
CREATE TABLE state.sellers (
  seller_id bigint NOT NULL,
  up bigint NOT NULL,
  down bigint NOT NULL,
  items_sold bigint NOT NULL,
  items bigint NOT NULL,
  picture_bytes bigint NOT NULL,
  CONSTRAINT sellers_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.shelves (
  store_id bigint NOT NULL,
  serial bigint NOT NULL,
  seller_id bigint NOT NULL,
  own bigint NOT NULL,
  online bigint NOT NULL,
  promised bigint NOT NULL,
  recall bigint NOT NULL,
  recall_online bigint NOT NULL,
  sold bigint NOT NULL,
  corrected bigint NOT NULL,
  count_round bigint NOT NULL,
  "position" bigint NOT NULL,
  stocked_position bigint NOT NULL,
  CONSTRAINT shelves_pkey PRIMARY KEY (store_id, serial)
);
CREATE INDEX shelves_by_seller ON state.shelves USING btree (seller_id, serial);
CREATE TABLE state.shipping (
  seller_id bigint NOT NULL,
  zones jsonb NOT NULL,
  pickup jsonb NOT NULL,
  CONSTRAINT shipping_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.skus (
  seller_id bigint NOT NULL,
  sku text COLLATE "C" NOT NULL,
  item_id text COLLATE "C" NOT NULL,
  CONSTRAINT skus_pkey PRIMARY KEY (seller_id, sku)
);
CREATE TABLE state.standings (
  seller_id bigint NOT NULL,
  state text COLLATE "C" NOT NULL,
  revision bigint NOT NULL,
  CONSTRAINT standings_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.store_orders (
  id bigint NOT NULL,
  seller_id bigint NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  state text COLLATE "C" NOT NULL,
  store_id bigint,
  offer bigint NOT NULL,
  lines jsonb NOT NULL,
  passed_by jsonb NOT NULL,
  setback text COLLATE "C",
  placed_at_ms bigint NOT NULL,
  due_at_ms bigint,
  order_id bigint,
  CONSTRAINT store_orders_pkey PRIMARY KEY (id)
);
CREATE INDEX store_orders_by_purchase ON state.store_orders USING btree (purchase_id);
CREATE INDEX store_orders_by_seller ON state.store_orders USING btree (seller_id, id);
CREATE INDEX store_orders_due ON state.store_orders USING btree (due_at_ms, id) WHERE (due_at_ms IS NOT NULL);
CREATE INDEX store_orders_open ON state.store_orders USING btree (seller_id, id) WHERE (state = ANY (ARRAY['waiting'::text, 'offered'::text, 'accepted'::text, 'warehouse'::text]));
CREATE INDEX store_orders_open_by_purchase ON state.store_orders USING btree (purchase_id) WHERE (state = ANY (ARRAY['waiting'::text, 'offered'::text, 'accepted'::text, 'warehouse'::text]));
CREATE INDEX store_orders_refunding ON state.store_orders USING btree (id) WHERE (state = 'refunding'::text);
CREATE TABLE state.stores (
  id bigint NOT NULL,
  seller_id bigint NOT NULL,
  name text COLLATE "C" NOT NULL,
  key_hash text COLLATE "C" NOT NULL,
  answer_within_s integer NOT NULL,
  wait_s integer NOT NULL,
  opened_at_ms bigint NOT NULL,
  heard_at_ms bigint,
  last_offer bigint NOT NULL,
  last_report bigint NOT NULL,
  count_round bigint NOT NULL,
  "position" bigint NOT NULL,
  shelves integer NOT NULL,
  orders jsonb NOT NULL,
  CONSTRAINT stores_pkey PRIMARY KEY (id)
);
CREATE INDEX stores_by_seller ON state.stores USING btree (seller_id, id);
CREATE TABLE state.traded_refunds (
  id text COLLATE "C" NOT NULL,
  sale_serial bigint NOT NULL,
  quantity bigint NOT NULL,
  restock boolean NOT NULL,
  cancelled bigint NOT NULL,
  opened_at_ms bigint NOT NULL,
  CONSTRAINT traded_refunds_pkey PRIMARY KEY (id)
);
CREATE TABLE state.trades (
  partner text COLLATE "C" NOT NULL,
  side text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  month text COLLATE "C" NOT NULL,
  state text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  amount bigint NOT NULL,
  refusal jsonb,
  is_untold boolean NOT NULL,
  refunds jsonb NOT NULL,
  is_due boolean NOT NULL,
  evidence jsonb NOT NULL,
  parcels jsonb,
  CONSTRAINT trades_pkey PRIMARY KEY (partner, side, purchase_id)
);
CREATE INDEX trades_by_month ON state.trades USING btree (partner, month, side, purchase_id) INCLUDE (amount) WHERE (state = ANY (ARRAY['held'::text, 'sold'::text]));
CREATE INDEX trades_by_purchase ON state.trades USING btree (purchase_id);
CREATE INDEX trades_due ON state.trades USING btree (partner, side, purchase_id) WHERE is_due;
INSERT INTO replica.meta (one, bytes, generation) SELECT one, bytes, generation FROM jsonb_populate_recordset(NULL::replica.meta, $rows$[
{"one": true, "bytes": "\\x0e3132b3020000a7b0c7b04aa5000000000000000100000100000000a7b0c7b04aa5012bac00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 138, "context": "\\x000000000000000100000000000000010100000000a7b0c7b04aa5012bac00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 17}
]$rows$);
INSERT INTO state.balances (seller_id, at_ms, totals) SELECT seller_id, at_ms, totals FROM jsonb_populate_recordset(NULL::state.balances, $rows$[
{"at_ms": 1798859925008, "totals": {"onAccount": 750}, "seller_id": 0},
{"at_ms": 1798859940006, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "seller_id": 1},
{"at_ms": 1798859970006, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8300, "postage": 2300, "adjusted": 1200, "available": 500, "inTransit": 1200, "commission": 1200}, "seller_id": 2}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1},
{"vote": null, "serial": 15, "buyer_id": 2}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 30, "swept": 1, "copies": 3, "cursor": "myduqs9y.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859970006, "current_at_ms": 1798859970006}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 4, "characters": 709},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 5, "characters": 930},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 6, "characters": 1163},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 7, "characters": 1402},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 8, "characters": 1635},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 9, "characters": 1874},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"sku\":\"KET-1\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 10, "characters": 2113},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"handle\":\"tea-towel-1a124599\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 11, "characters": 2367},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 12, "characters": 2625},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 13, "characters": 3034},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\",\"pictures\":[\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 14, "characters": 3456},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 15, "characters": 3872},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\",\"pictures\":[\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"]}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 16, "characters": 4288},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 17, "characters": 4686},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 18, "characters": 4907},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 19, "characters": 5139},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 20, "characters": 5555},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859920006, "owner": 1, "number": 21, "characters": 5977},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798859920006, "owner": null, "number": 22, "characters": 6197},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798859925008, "owner": 0, "number": 23, "characters": 6234},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798859925008, "owner": null, "number": 24, "characters": 6484},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798859925008, "owner": 0, "number": 25, "characters": 6713},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798859925008, "owner": null, "number": 26, "characters": 6963},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798859925008, "owner": 0, "number": 27, "characters": 7197},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:45.008Z\"}", "kind": "sale", "at_ms": 1798859925008, "owner": 0, "number": 28, "characters": 7447},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798859925008, "owner": 0, "number": 29, "characters": 7589},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798859930010, "owner": null, "number": 30, "characters": 7923},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798859930010, "owner": 0, "number": 31, "characters": 8158},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:50.010Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798859930010, "owner": 0, "number": 32, "characters": 8492},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:50.010Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798859930010, "owner": 0, "number": 33, "characters": 8744},
{"op": "ADD", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798859930010, "owner": null, "number": 34, "characters": 8996},
{"op": "ADD", "key": "nord/0-12", "data": "{\"id\":\"0-14\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798859935007, "owner": null, "number": 35, "characters": 9038},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798859935007, "owner": null, "number": 36, "characters": 9080},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798859935007, "owner": null, "number": 37, "characters": 9122},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 38, "characters": 9164},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798859935007, "owner": null, "number": 39, "characters": 9572},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 40, "characters": 9614},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"pJncoCaUuCJkmB12jLllmVY\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:55.007Z\"}", "kind": "sale", "at_ms": 1798859935007, "owner": 1, "number": 41, "characters": 10022},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798859935007, "owner": null, "number": 42, "characters": 10185},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 43, "characters": 10227},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 44, "characters": 10635},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/pgsOE9f6R3LQQUemsRKwzOo\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:55.007Z\"}", "kind": "sale", "at_ms": 1798859935007, "owner": 1, "number": 45, "characters": 11043},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 46, "characters": 11211},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 47, "characters": 11619},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 48, "characters": 11850},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pPvTBIEReWr6GWAa_JEBQU1\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:55.007Z\"}", "kind": "sale", "at_ms": 1798859935007, "owner": 1, "number": 49, "characters": 12258},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 50, "characters": 12421},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pPvTBIEReWr6GWAa_JEBQU1\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:55.007Z\"}", "kind": "sale", "at_ms": 1798859935007, "owner": 1, "number": 51, "characters": 12652},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 52, "characters": 12819},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 53, "characters": 13227},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pPvTBIEReWr6GWAa_JEBQU1\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:55.007Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798859935007, "owner": 1, "number": 54, "characters": 13458},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798859935007, "owner": 1, "number": 55, "characters": 13634},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pPvTBIEReWr6GWAa_JEBQU1\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:18:55.007Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798859940006, "owner": 1, "number": 56, "characters": 14042},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859940006, "owner": 1, "number": 57, "characters": 14231},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859940006, "owner": 1, "number": 58, "characters": 14451},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859940006, "owner": 1, "number": 59, "characters": 14671},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859940006, "owner": 1, "number": 60, "characters": 15086},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:18:40.006Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798859940006, "owner": 1, "number": 61, "characters": 15501},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"ptuiiiMv-7XQIcwnuyqbrsw\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:00.006Z\"}", "kind": "sale", "at_ms": 1798859940006, "owner": 1, "number": 62, "characters": 15916},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2027-01-02T03:18:40.006Z\"}", "kind": "item", "at_ms": 1798859945008, "owner": 1, "number": 63, "characters": 16079},
{"op": "ADD", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859950006, "owner": 2, "number": 64, "characters": 16310},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859950006, "owner": 2, "number": 65, "characters": 16692},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859950006, "owner": 2, "number": 66, "characters": 17251},
{"op": "ADD", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:15.009Z\"}", "kind": "item", "at_ms": 1798859955009, "owner": 2, "number": 67, "characters": 17887},
{"op": "UPDATE", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:15.009Z\",\"hidden\":{\"by\":\"item\"}}", "kind": "item", "at_ms": 1798859955009, "owner": 2, "number": 68, "characters": 18109},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":4,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859955009, "owner": 2, "number": 69, "characters": 18354},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859955009, "owner": 2, "number": 70, "characters": 18989},
{"op": "ADD", "key": "7", "data": "{\"purchaseId\":\"pOCG2RXkuhNgYgDO41ditr8\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:15.009Z\"}", "kind": "sale", "at_ms": 1798859955009, "owner": 2, "number": 71, "characters": 19624},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"pOCG2RXkuhNgYgDO41ditr8\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:15.009Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798859955009, "owner": 2, "number": 72, "characters": 19792},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859955009, "owner": 2, "number": 73, "characters": 19973},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"pOCG2RXkuhNgYgDO41ditr8\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:15.009Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798859960005, "owner": 2, "number": 74, "characters": 20608},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"pOCG2RXkuhNgYgDO41ditr8\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:15.009Z\",\"refunded\":2,\"returned\":1}", "kind": "sale", "at_ms": 1798859960005, "owner": 2, "number": 75, "characters": 20802},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 76, "characters": 20996},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 77, "characters": 21631},
{"op": "ADD", "key": "8", "data": "{\"purchaseId\":\"pIDCVf0aKtW5VTUJZrL_9qQ\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:30.006Z\"}", "kind": "sale", "at_ms": 1798859970006, "owner": 2, "number": 78, "characters": 22266},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 79, "characters": 22434},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 80, "characters": 23069},
{"op": "ADD", "key": "9", "data": "{\"purchaseId\":\"p3ISz2gQEvBm6jLC5hULoV8\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:30.006Z\"}", "kind": "sale", "at_ms": 1798859970006, "owner": 2, "number": 81, "characters": 23704},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 82, "characters": 23872},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 83, "characters": 24507},
{"op": "ADD", "key": "10", "data": "{\"purchaseId\":\"pmn_HFYvB0cHrKNTG39Ss4d\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:30.006Z\"}", "kind": "sale", "at_ms": 1798859970006, "owner": 2, "number": 84, "characters": 25142},
{"op": "UPDATE", "key": "9", "data": "{\"purchaseId\":\"p3ISz2gQEvBm6jLC5hULoV8\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T03:19:30.006Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798859970006, "owner": 2, "number": 85, "characters": 25310},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T03:19:10.006Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798859970006, "owner": 2, "number": 86, "characters": 25491}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798859975006}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "credit notes of 1 in 0", "value": 1},
{"name": "credit notes of 2 in 0", "value": 2},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 16},
{"name": "latest run", "value": 1798859970006},
{"name": "ledger_entry", "value": 27},
{"name": "listing", "value": 2},
{"name": "mail", "value": 25},
{"name": "next reminders", "value": 1798863540006},
{"name": "offer", "value": 1},
{"name": "order", "value": 2},
{"name": "receipts of 1 in 0", "value": 4},
{"name": "receipts of 2 in 0", "value": 4},
{"name": "reminded order", "value": 0},
{"name": "reminded until", "value": 0},
{"name": "sale_serial", "value": 10},
{"name": "store", "value": 1},
{"name": "store_order", "value": 9},
{"name": "stores of 1", "value": 1}
]$rows$);
INSERT INTO state.credit_notes (order_id, entry_id, number, issued_at_ms, lines, postage, tax, adjustment, taxes) SELECT order_id, entry_id, number, issued_at_ms, lines, postage, tax, adjustment, taxes FROM jsonb_populate_recordset(NULL::state.credit_notes, $rows$[
{"tax": 0, "lines": [{"serial": 1, "quantity": 1}], "taxes": null, "number": "1-C000001", "postage": 0, "entry_id": 5, "order_id": 4, "adjustment": null, "issued_at_ms": 1798859940006},
{"tax": 350, "lines": [{"serial": 15, "quantity": 1}], "taxes": null, "number": "2-C000001", "postage": 100, "entry_id": 15, "order_id": 6, "adjustment": null, "issued_at_ms": 1798859960005},
{"tax": 334, "lines": [{"serial": 15, "quantity": 1}], "taxes": null, "number": "2-C000002", "postage": 0, "entry_id": 16, "order_id": 6, "adjustment": null, "issued_at_ms": 1798859960005}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 86, "epoch": 1798859918144, "first": 1, "characters": 26126}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798859975006, "gap_to_ms": 1798859918144, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 17}
]$rows$);
INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden) SELECT serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "sku": null, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "hidden": null, "origin": null, "put_up": 10, "serial": 1, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 2, "count_id": "10", "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 2},
{"up": 0, "sku": null, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "hidden": null, "origin": null, "put_up": 10, "serial": 2, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 7, "count_id": "10", "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 7},
{"up": 0, "sku": "MUG 1", "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "hidden": null, "origin": null, "put_up": 15, "serial": 3, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "hidden": null, "origin": null, "put_up": 2, "serial": 4, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 9, "count_id": "10", "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 9},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "hidden": null, "origin": null, "put_up": 0, "serial": 5, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 3},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "hidden": null, "origin": null, "put_up": 0, "serial": 6, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 3},
{"up": 0, "sku": "LAMP", "down": 0, "held": 0, "name": "New lamp", "price": 5200, "hidden": null, "origin": null, "put_up": 10, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 4, "count_id": "10", "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 4},
{"up": 0, "sku": "KET-1", "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "hidden": null, "origin": null, "put_up": 4, "serial": 8, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "4", "keywords": ["kettle", "kitchen"], "pictures": [], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "hidden": null, "origin": null, "put_up": 12, "serial": 9, "stores": null, "details": {}, "listing": {"id": 1, "name": "Tea towel", "handle": "tea-towel-1a124599", "options": []}, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "12", "keywords": ["towel"], "pictures": [], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798859920006, "current_category": 5},
{"up": 0, "sku": "pen", "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "hidden": null, "origin": null, "put_up": 40, "serial": 10, "stores": null, "details": {}, "listing": null, "product": {"id": "pen", "fields": "{}"}, "renamed": {"from": "Pen", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": {"name": "Ballpoint", "isFinal": true, "keywords": [], "condition": "new"}, "created_at_ms": 1798859925008, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Crate", "price": 700, "hidden": null, "origin": null, "put_up": 0, "serial": 11, "stores": null, "details": null, "listing": null, "product": {"id": "gone", "fields": "{}"}, "renamed": null, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "older_offer": null, "created_at_ms": 1798859930010, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Novel", "price": 1190, "hidden": null, "origin": {"itemId": "6-10", "partner": "nord"}, "put_up": 9, "serial": 12, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 5, "category": 6, "count_id": null, "keywords": ["book"], "pictures": ["dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798859930010, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "hidden": null, "origin": {"itemId": "6-11", "partner": "nord"}, "put_up": 0, "serial": 13, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 6, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798859930010, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Toner", "price": 300, "hidden": null, "origin": {"itemId": "0-12", "partner": "nord"}, "put_up": 9, "serial": 14, "stores": null, "details": {}, "listing": null, "product": null, "renamed": {"from": "Ink", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798859935007, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Teapot, blue", "price": 2000, "hidden": null, "origin": null, "put_up": 10, "serial": 15, "stores": null, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 4, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798859950006, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item", "reason": "It is brass."}, "origin": null, "put_up": 10, "serial": 16, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798859955009, "current_category": 3}
]$rows$);
INSERT INTO state.ledger (id, seller_id, at_ms, kind, order_id, reference, note, change, totals) SELECT id, seller_id, at_ms, kind, order_id, reference, note, change, totals FROM jsonb_populate_recordset(NULL::state.ledger, $rows$[
{"id": 1, "kind": "on_account", "note": "3 × Pen", "at_ms": 1798859925008, "change": {"onAccount": 750}, "totals": {"onAccount": 750}, "order_id": null, "reference": "order:1", "seller_id": 0},
{"id": 2, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798859935007, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 2500, "pending": 2250, "commission": 250}, "order_id": 1, "reference": "1-000001", "seller_id": 1},
{"id": 3, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798859935007, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 5000, "pending": 4500, "commission": 500}, "order_id": 3, "reference": "1-000002", "seller_id": 1},
{"id": 4, "kind": "sale", "note": "2 × Red shoe, 1 × Résumé folder", "at_ms": 1798859935007, "change": {"goods": 5950, "pending": 5355, "commission": 595}, "totals": {"goods": 10950, "pending": 9855, "commission": 1095}, "order_id": 4, "reference": "1-000003", "seller_id": 1},
{"id": 5, "kind": "refund", "note": "1 × Red shoe", "at_ms": 1798859940006, "change": {"goods": -2500, "pending": -2250, "commission": -250}, "totals": {"goods": 8450, "pending": 7605, "commission": 845}, "order_id": 4, "reference": "1-C000001", "seller_id": 1},
{"id": 6, "kind": "counter", "note": "1 × New lamp", "at_ms": 1798859940006, "change": {"atCounter": 5200}, "totals": {"goods": 8450, "pending": 7605, "atCounter": 5200, "commission": 845}, "order_id": null, "reference": "1/2", "seller_id": 1},
{"id": 7, "kind": "sale", "note": "2 × New lamp", "at_ms": 1798859940006, "change": {"goods": 10400, "pending": 9360, "commission": 1040}, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "order_id": 5, "reference": "1-000004", "seller_id": 1},
{"id": 8, "kind": "sale", "note": "4 × Teapot, blue", "at_ms": 1798859955009, "change": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "totals": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 9, "kind": "release", "note": "", "at_ms": 1798859955009, "change": {"pending": -6200, "available": 6200}, "totals": {"goods": 8000, "pending": 1800, "postage": 800, "available": 6200, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 10, "kind": "hold", "note": "", "at_ms": 1798859955009, "change": {"pending": 100, "available": -100}, "totals": {"goods": 8000, "pending": 1900, "postage": 800, "available": 6100, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 11, "kind": "hold", "note": "", "at_ms": 1798859955009, "change": {"pending": 2500, "available": -2500}, "totals": {"goods": 8000, "pending": 4400, "postage": 800, "available": 3600, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 12, "kind": "release", "note": "", "at_ms": 1798859955009, "change": {"pending": -2500, "available": 2500}, "totals": {"goods": 8000, "pending": 1900, "postage": 800, "available": 6100, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 13, "kind": "hold", "note": "", "at_ms": 1798859955009, "change": {"pending": 2500, "available": -2500}, "totals": {"goods": 8000, "pending": 4400, "postage": 800, "available": 3600, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 14, "kind": "release", "note": "", "at_ms": 1798859955009, "change": {"pending": -700, "available": 700}, "totals": {"goods": 8000, "pending": 3700, "postage": 800, "available": 4300, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 15, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798859960005, "change": {"goods": -2000, "pending": -1900, "postage": -100, "commission": -200}, "totals": {"goods": 6000, "pending": 1800, "postage": 700, "available": 4300, "commission": 600}, "order_id": 6, "reference": "2-C000001", "seller_id": 2},
{"id": 16, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798859960005, "change": {"goods": -2000, "pending": -1800, "commission": -200}, "totals": {"goods": 4000, "postage": 700, "available": 4300, "commission": 400}, "order_id": 6, "reference": "2-C000002", "seller_id": 2},
{"id": 17, "kind": "payout", "note": "", "at_ms": 1798859960005, "change": {"available": -4300, "inTransit": 4300}, "totals": {"goods": 4000, "postage": 700, "inTransit": 4300, "commission": 400}, "order_id": null, "reference": "R1MX4Q9XSM-2", "seller_id": 2},
{"id": 18, "kind": "paid", "note": "Transfer 1", "at_ms": 1798859965009, "change": {"paidOut": 4300, "inTransit": -4300}, "totals": {"goods": 4000, "paidOut": 4300, "postage": 700, "commission": 400}, "order_id": null, "reference": "R1MX4Q9XSM-2", "seller_id": 2},
{"id": 19, "kind": "adjustment", "note": "A prize", "at_ms": 1798859965009, "change": {"adjusted": 1200, "available": 1200}, "totals": {"goods": 4000, "paidOut": 4300, "postage": 700, "adjusted": 1200, "available": 1200, "commission": 400}, "order_id": null, "reference": "", "seller_id": 2},
{"id": 20, "kind": "payout", "note": "", "at_ms": 1798859970006, "change": {"available": -1200, "inTransit": 1200}, "totals": {"goods": 4000, "paidOut": 4300, "postage": 700, "adjusted": 1200, "inTransit": 1200, "commission": 400}, "order_id": null, "reference": "RTB7Z9VR4Q-2", "seller_id": 2},
{"id": 21, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798859970006, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 6000, "paidOut": 4300, "pending": 2300, "postage": 1200, "adjusted": 1200, "inTransit": 1200, "commission": 600}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 22, "kind": "sale", "note": "2 × Teapot, blue", "at_ms": 1798859970006, "change": {"goods": 4000, "pending": 4200, "postage": 600, "commission": 400}, "totals": {"goods": 10000, "paidOut": 4300, "pending": 6500, "postage": 1800, "adjusted": 1200, "inTransit": 1200, "commission": 1000}, "order_id": 8, "reference": "2-000003", "seller_id": 2},
{"id": 23, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798859970006, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8800, "postage": 2300, "adjusted": 1200, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2},
{"id": 24, "kind": "release", "note": "", "at_ms": 1798859970006, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 6500, "postage": 2300, "adjusted": 1200, "available": 2300, "inTransit": 1200, "commission": 1200}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 25, "kind": "hold", "note": "", "at_ms": 1798859970006, "change": {"pending": 2300, "available": -2300}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8800, "postage": 2300, "adjusted": 1200, "inTransit": 1200, "commission": 1200}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 26, "kind": "release", "note": "", "at_ms": 1798859970006, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 6500, "postage": 2300, "adjusted": 1200, "available": 2300, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2},
{"id": 27, "kind": "hold", "note": "", "at_ms": 1798859970006, "change": {"pending": 1800, "available": -1800}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8300, "postage": 2300, "adjusted": 1200, "available": 500, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2}
]$rows$);
INSERT INTO state.listings (seller_id, handle, id, serials) SELECT seller_id, handle, id, serials FROM jsonb_populate_recordset(NULL::state.listings, $rows$[
{"id": 1, "handle": "tea-towel-1a124599", "serials": [9], "seller_id": 1},
{"id": 2, "handle": "teapot", "serials": [15], "seller_id": 2}
]$rows$);
INSERT INTO state.mails (id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem) SELECT id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem FROM jsonb_populate_recordset(NULL::state.mails, $rows$[
{"id": 25, "role": "buyer", "cause": {"by": "seller", "kind": "cancellation", "text": "Broken", "about": "8", "lines": [{"itemId": "5-15", "quantity": 1}]}, "problem": "", "attempts": 0, "due_at_ms": 1798859970006, "account_id": 2, "caused_at_ms": 1798859970006}
]$rows$);
INSERT INTO state.offers (partner, item_id, copy_id, former_id, load, revision) SELECT partner, item_id, copy_id, former_id, load, revision FROM jsonb_populate_recordset(NULL::state.offers, $rows$[
{"load": 1, "copy_id": "0-14", "item_id": "0-12", "partner": "nord", "revision": 2, "former_id": null},
{"load": null, "copy_id": "6-13", "item_id": "6-11", "partner": "nord", "revision": 2, "former_id": null},
{"load": 1, "copy_id": "6-12", "item_id": "6-10", "partner": "nord", "revision": 5, "former_id": null}
]$rows$);
INSERT INTO state.order_books (order_id, commissions, hold_ms, receipt_number, issuer, shipments, released, credited, booked, held, tax_rates, taxes_left) SELECT order_id, commissions, hold_ms, receipt_number, issuer, shipments, released, credited, booked, held, tax_rates, taxes_left FROM jsonb_populate_recordset(NULL::state.order_books, $rows$[
{"held": null, "booked": {"goods": 2500, "pending": 2250, "commission": 250}, "issuer": null, "hold_ms": 0, "credited": [0], "order_id": 1, "released": 0, "shipments": 0, "tax_rates": null, "taxes_left": null, "commissions": [250], "receipt_number": "1-000001"},
{"held": null, "booked": {"goods": 2500, "pending": 2250, "commission": 250}, "issuer": null, "hold_ms": 0, "credited": [0], "order_id": 3, "released": 0, "shipments": 0, "tax_rates": null, "taxes_left": null, "commissions": [250], "receipt_number": "1-000002"},
{"held": null, "booked": {"goods": 3450, "pending": 3105, "commission": 345}, "issuer": null, "hold_ms": 0, "credited": [1, 0], "order_id": 4, "released": 0, "shipments": 0, "tax_rates": null, "taxes_left": null, "commissions": [500, 95], "receipt_number": "1-000003"},
{"held": null, "booked": {"goods": 10400, "pending": 9360, "commission": 1040}, "issuer": null, "hold_ms": 0, "credited": [0], "order_id": 5, "released": 0, "shipments": 0, "tax_rates": null, "taxes_left": null, "commissions": [1040], "receipt_number": "1-000004"},
{"held": null, "booked": {"goods": 4000, "postage": 700, "available": 4300, "commission": 400}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [2], "order_id": 6, "released": 1, "shipments": 1, "tax_rates": null, "taxes_left": null, "commissions": [800], "receipt_number": "2-000001"},
{"held": [{"serial": 15, "quantity": 1}], "booked": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [0], "order_id": 7, "released": 1, "shipments": 1, "tax_rates": null, "taxes_left": null, "commissions": [200], "receipt_number": "2-000002"},
{"held": null, "booked": {"goods": 4000, "pending": 4200, "postage": 600, "commission": 400}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [0], "order_id": 8, "released": 0, "shipments": 0, "tax_rates": null, "taxes_left": null, "commissions": [400], "receipt_number": "2-000003"},
{"held": null, "booked": {"goods": 2000, "pending": 1800, "postage": 500, "available": 500, "commission": 200}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [0], "order_id": 9, "released": 1, "shipments": 1, "tax_rates": null, "taxes_left": null, "commissions": [200], "receipt_number": "2-000004"}
]$rows$);
INSERT INTO state.orders (id, client_id, state, purchase_id, lines, fields) SELECT id, client_id, state, purchase_id, lines, fields FROM jsonb_populate_recordset(NULL::state.orders, $rows$[
{"id": "o1", "lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0, "productId": "pen"}], "state": "delivered", "fields": "{}", "client_id": "c1", "purchase_id": "order:1"},
{"id": "o2", "lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0, "productId": "pen"}], "state": "open", "fields": "{}", "client_id": "c1", "purchase_id": "order:2"}
]$rows$);
INSERT INTO state.payees (seller_id, commission_ppm, bank, has_bounced, is_withheld, legal, waits_until_ms) SELECT seller_id, commission_ppm, bank, has_bounced, is_withheld, legal, waits_until_ms FROM jsonb_populate_recordset(NULL::state.payees, $rows$[
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798859950006, "bankCode": ""}, "legal": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "seller_id": 2, "has_bounced": false, "is_withheld": false, "commission_ppm": null, "waits_until_ms": null}
]$rows$);
INSERT INTO state.payout_runs (id, made_at_ms, groups, minimum, after_seller_id, series, fetches) SELECT id, made_at_ms, groups, minimum, after_seller_id, series, fetches FROM jsonb_populate_recordset(NULL::state.payout_runs, $rows$[
{"id": "R1MX4Q9XSM", "groups": 1, "series": 0, "fetches": [{"atMs": 1798859960005, "serial": 7, "operator": ""}], "minimum": 1, "made_at_ms": 1798859960005, "after_seller_id": null},
{"id": "RTB7Z9VR4Q", "groups": 1, "series": 0, "fetches": null, "minimum": 1, "made_at_ms": 1798859970006, "after_seller_id": null}
]$rows$);
INSERT INTO state.payouts (run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms) SELECT run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms FROM jsonb_populate_recordset(NULL::state.payouts, $rows$[
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798859950006, "bankCode": ""}, "state": "paid", "amount": 4300, "reason": "", "run_id": "R1MX4Q9XSM", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798859960005, "marked_at_ms": 1798859965009},
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798859950006, "bankCode": ""}, "state": "open", "amount": 1200, "reason": "", "run_id": "RTB7Z9VR4Q", "reference": "", "seller_id": 2, "made_at_ms": 1798859970006, "marked_at_ms": null}
]$rows$);
INSERT INTO state.picture_uses (hash, size_bytes, items) SELECT hash, size_bytes, items FROM jsonb_populate_recordset(NULL::state.picture_uses, $rows$[
{"hash": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "items": 2, "size_bytes": 40},
{"hash": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "items": 1, "size_bytes": 40},
{"hash": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "items": 1, "size_bytes": 40},
{"hash": "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257", "items": 1, "size_bytes": 40}
]$rows$);
INSERT INTO state.pictures (hash, type, bytes) SELECT hash, type, bytes FROM jsonb_populate_recordset(NULL::state.pictures, $rows$[
{"hash": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "type": "image/png", "bytes": "\\x89504e470d0a1a0a0000000d49484452000000090000000973686172656473686172656473686172"},
{"hash": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "type": "image/png", "bytes": "\\x89504e470d0a1a0a0000000d4948445200000009000000097466726f6e7466726f6e7466726f6e74"},
{"hash": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "type": "image/png", "bytes": "\\x89504e470d0a1a0a0000000d4948445200000009000000096c616d706c616d706c616d706c616d70"},
{"hash": "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257", "type": "image/png", "bytes": "\\x89504e470d0a1a0a0000000d4948445200000009000000096261636b6261636b6261636b6261636b"}
]$rows$);
INSERT INTO state.refunds (refund_id) SELECT refund_id FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"refund_id": "order-6-1-p100"},
{"refund_id": "order-6-2"},
{"refund_id": "rR5zyuqHh5vqBNjJFiCjG6r"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "5f04175b6160ccfe", "kind": "start", "sold": [], "at_ms": 1798859941026, "number": 1, "store_id": 1},
{"id": "59743a329007e4cb", "kind": "sale", "sold": [{"from": {"own": 1, "online": 0, "corrected": 0}, "name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798859942197, "number": 2, "store_id": 1},
{"id": "6b09f66dcd91e491", "kind": "accept", "sold": [], "at_ms": 1798859944401, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms, delivery) SELECT purchase_id, state, buyer_id, lines, changed_at_ms, delivery FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "nord/pgsOE9f6R3LQQUemsRKwzOo", "changed_at_ms": 1798859935007},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "order:1", "changed_at_ms": 1798859925008},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "delivery": null, "purchase_id": "order:2", "changed_at_ms": 1798859930010},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 600, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}, "purchase_id": "p3ISz2gQEvBm6jLC5hULoV8", "changed_at_ms": 1798859970006},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "delivery": null, "purchase_id": "p4Lk1YhcXcr3E2AEnJkN18g", "changed_at_ms": 1798859940006},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}, "purchase_id": "pIDCVf0aKtW5VTUJZrL_9qQ", "changed_at_ms": 1798859970006},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pJncoCaUuCJkmB12jLllmVY", "changed_at_ms": 1798859935007},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 800, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "changed_at_ms": 1798859955009},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pPvTBIEReWr6GWAa_JEBQU1", "changed_at_ms": 1798859935007},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}, "purchase_id": "pmn_HFYvB0cHrKNTG39Ss4d", "changed_at_ms": 1798859970006},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "ptuiiiMv-7XQIcwnuyqbrsw", "changed_at_ms": 1798859940006}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {}}, "request_id": "001d384e-4fa0-43c0-aaa1-12618b2cacdf", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 18, "swept": 1, "copies": 3, "cursor": "myduqs9y.32", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859940006, "current_at_ms": 1798859940006}}, "request_id": "0229eacb-92b0-43e1-bd9d-941827710323", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 1, "cursor": "myduqs9y.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 1, "heard_at_ms": 1798859930010, "current_at_ms": 1798859930010}}, "request_id": "07263495-17cc-41b4-955d-8d48fb9ea9d9", "fingerprint": "", "applied_at_ms": 1798859930010, "kept_until_ms": 1798860890010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 30, "swept": 1, "copies": 3, "cursor": "myduqs9y.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859970006, "current_at_ms": 1798859970006}}, "request_id": "0b891492-da5f-4b8a-af40-1270542b82cc", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "held", "amount": 0, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pJncoCaUuCJkmB12jLllmVY"}}, "request_id": "0f8362ac-15f4-41fd-aa55-0dd4770e4b89", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 800, "rebates": null, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "0qPwxopa0bEV5hjABwuXwuraVBtvDNOffhNCqZ1_pL8", "fingerprint": "2cc5I-Kr6TwZhaBAWFPVp8q31_AbIzk3shQF1Vy1aUg", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {}}, "request_id": "0vI5HCA8LjdHG5X-K8o3oBQHbNOeaaEQy9FxII8s2t0", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {}}, "request_id": "115ef6520c68ddbc9202bdeaa51aa01973ab598bf2d1b4b162247f1e13691aa4", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798859925008, "kept_until_ms": 1798946685008},
{"outcome": {"ok": true, "value": {}}, "request_id": "1161f35b-362a-4009-a25a-eaa083ce7d08", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 22, "swept": 1, "copies": 3, "cursor": "myduqs9y.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859950006, "current_at_ms": 1798859950006}}, "request_id": "1174c31c-71c4-455f-8a31-006fa84fbf8e", "fingerprint": "", "applied_at_ms": 1798859950006, "kept_until_ms": 1798860910006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 3, "cursor": "myduqs9y.19", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859935007, "current_at_ms": 1798859935007}}, "request_id": "1b298863-f4e5-45e9-b15a-95a9b9681ae7", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "details": "due", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "20b2f91d-2528-467f-a68a-a2eb3a33e4f7", "fingerprint": "", "applied_at_ms": 1798859918144, "kept_until_ms": 1798860878144},
{"outcome": {"ok": true, "value": {}}, "request_id": "29ftrQ6IhAjdyeZNucmx6-O4gBxS0jgwH_CmGWkZ2Bw", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {}}, "request_id": "2d3a1e06-bae6-423f-8001-dc116a057095", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 3, "cursor": "myduqs9y.14", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798859935007, "current_at_ms": 1798859935007}}, "request_id": "2fadd49e-7476-4ef8-88ff-ececf2a9050f", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {}}, "request_id": "2fc0ded5-72f8-445a-8bea-9d509dbf12ac", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {}}, "request_id": "32bacc34-753e-4b71-8325-a9413daed009", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 3, "cursor": "myduqs9y.15", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798859935007, "current_at_ms": 1798859935007}}, "request_id": "345028fe-6f30-4d5f-af29-3c1bbd40d1ae", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {}}, "request_id": "3727432f-1519-40f9-b009-fc493948b3a2", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {}}, "request_id": "3fc65d65-e81f-4da8-acbb-b306be0145d8", "fingerprint": "", "applied_at_ms": 1798859965009, "kept_until_ms": 1798860925009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 7}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798859935007, "kept_until_ms": 1798946695007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 26, "swept": 1, "copies": 3, "cursor": "myduqs9y.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859960005, "current_at_ms": 1798859960005}}, "request_id": "4511d963-4ffd-459c-aa62-d1f840311671", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {}}, "request_id": "49wiRNsNagul6YblJO66VaTsIi58jh5QvGjOJg3vJ9E", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "4qcG-p9E-Op8YKmUnOuGujzuAXsgIiPTXnmYEp1q8ic", "fingerprint": "NE7rsO4gFc84HZjMRFS7nuhnFvzEyH8HJH4g6Klu1rc", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item"}, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798859955009, "current_category": 3}}, "request_id": "507d465f-93b8-456d-8dea-f0cba7159500_hide-3-16", "fingerprint": "", "applied_at_ms": 1798859955009, "kept_until_ms": 1798860915009},
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "myduqs9y.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859918144, "current_at_ms": 1798859918144}}, "request_id": "52511c98-81e5-49b1-a5a1-91ac2297b65d", "fingerprint": "", "applied_at_ms": 1798859918144, "kept_until_ms": 1798860878144},
{"outcome": {"ok": true, "value": {"payout": {"state": "paid", "amount": 4300, "reason": "", "run_id": "R1MX4Q9XSM", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798859960005, "marked_at_ms": 1798859965009}, "isChanged": true}}, "request_id": "5349137a-b10b-476a-a9e3-0da5c31f20fd", "fingerprint": "", "applied_at_ms": 1798859965009, "kept_until_ms": 1798860925009},
{"outcome": {"ok": true, "value": {"load": 1, "step": 20, "swept": 1, "copies": 3, "cursor": "myduqs9y.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859945008, "current_at_ms": 1798859945008}}, "request_id": "556937a2-77f2-4947-927d-8987271b246d", "fingerprint": "", "applied_at_ms": 1798859945008, "kept_until_ms": 1798860905008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 24, "swept": 1, "copies": 3, "cursor": "myduqs9y.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859955009, "current_at_ms": 1798859955009}}, "request_id": "5ff001d3-76f3-49eb-93ba-7880496d02ac", "fingerprint": "", "applied_at_ms": 1798859955009, "kept_until_ms": 1798860915009},
{"outcome": {"ok": true, "value": {"load": 1, "step": 17, "swept": 1, "copies": 3, "cursor": "myduqs9y.30", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859940006, "current_at_ms": 1798859940006}}, "request_id": "6132de55-d132-4500-84c1-743a584ee50f", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {}}, "request_id": "64bdfa111718fd781bb3a966378276bf1f4658870e5e6bf072a8ae45c52843ae", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798859925008, "kept_until_ms": 1798946685008},
{"outcome": {"ok": true, "value": {}}, "request_id": "6e9587fdba9229d192634f1dee70ca4d996e914e4e055adc74ea52c5dda3060b", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798859930010, "kept_until_ms": 1798946690010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 0, "cursor": "myduqs9y.10", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859930010, "current_at_ms": 1798859930010}}, "request_id": "6ef0a4e5-dd48-4181-8b95-efa3d805cc24", "fingerprint": "", "applied_at_ms": 1798859930010, "kept_until_ms": 1798860890010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 0, "cursor": "myduqs9y.9", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859930010, "current_at_ms": 1798859930010}}, "request_id": "70a7ab83-93a4-446d-8635-63daaa6b7370", "fingerprint": "", "applied_at_ms": 1798859930010, "kept_until_ms": 1798860890010},
{"outcome": {"ok": true, "value": {}}, "request_id": "7404332e-e3ef-44b2-a566-bdcbec39703f", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {}}, "request_id": "7854faaf-9703-473c-9bcd-8cd4e9fa7e81", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 28, "swept": 1, "copies": 3, "cursor": "myduqs9y.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859965009, "current_at_ms": 1798859965009}}, "request_id": "79291f6e-e72f-4a45-9976-fcec413bd466", "fingerprint": "", "applied_at_ms": 1798859965009, "kept_until_ms": 1798860925009},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pgsOE9f6R3LQQUemsRKwzOo"}}, "request_id": "7cdf781d-4c0d-47f9-8cb0-04b02653ce1a", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 3, "cursor": "myduqs9y.22", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859935007, "current_at_ms": 1798859935007}}, "request_id": "7f300fc5-9c36-4abf-b67c-dba7ed155417", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "myduqs9y.5", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859925008, "current_at_ms": 1798859925008}}, "request_id": "822bfa18-37f4-4295-a2b9-8a855a2f3532", "fingerprint": "", "applied_at_ms": 1798859925008, "kept_until_ms": 1798860885008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 27, "swept": 1, "copies": 3, "cursor": "myduqs9y.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859960005, "current_at_ms": 1798859960005}}, "request_id": "86b17783-59bb-44c1-bd96-64bfa2f7977d", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 3, "cursor": "myduqs9y.17", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859935007, "current_at_ms": 1798859935007}}, "request_id": "8dde54e8-7169-4312-9f03-462ba0a9eea9", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 21, "swept": 1, "copies": 3, "cursor": "myduqs9y.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859950006, "current_at_ms": 1798859950006}}, "request_id": "9012932d-81e0-4144-829d-ab3bd91b9c54", "fingerprint": "", "applied_at_ms": 1798859950006, "kept_until_ms": 1798860910006},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "94342f46-93a7-46ce-a287-efbae31442e7", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 2, "cursor": "myduqs9y.13", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859930010, "current_at_ms": 1798859930010}}, "request_id": "979ad6be-5f12-40d7-9f6f-39b880e8a4c1", "fingerprint": "", "applied_at_ms": 1798859930010, "kept_until_ms": 1798860890010},
{"outcome": {"ok": true, "value": {}}, "request_id": "9c1f8ff2-4f89-4f12-b26b-8091d969e307", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {}}, "request_id": "9c37ab39-597e-4aae-ac37-21c6ec0f7b39", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "9j2TbOQpwxMSaLMJIRhVyHHL-isnX4xm7xEU0CBFt9c", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 7}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 2}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped", "answered": [{"serial": 15, "quantity": 1}]}, {"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "EYaMx3y3X31lqt76n9apr65bjXylpn14k4SIWyQ6vRg", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "Ecnomw9lO6LlHKbyiQV1UkBcBSCqNfSrwg9BsE6kwmY", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 3, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 5}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"refund": {"id": "rR5zyuqHh5vqBNjJFiCjG6r", "lines": [{"itemId": "2-1", "quantity": 1}], "reason": "", "restock": true, "decision": {"kind": "cancellation", "rebate": null, "orderId": 4, "isPaidElsewhere": false}, "sellerId": 1, "postageOf": [], "purchaseId": "pPvTBIEReWr6GWAa_JEBQU1"}}}, "request_id": "GSH0hgu4Srw-s4UjsrKQ_hGFaHgGv39WeV81s6Ju3-E", "fingerprint": "zP9mCUhFCWoKSYieYmNSv0XtOPESOhGeUxiTBmSGfes", "applied_at_ms": 1798859935007, "kept_until_ms": 1798946695007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 7}}, "request_id": "H7IufULOr-MoDH5DVU9H55FL3_aNFgRtNu0Ype1m64Q", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798859945008, "kept_until_ms": 1798946705008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed"}}, "request_id": "HmJtJzr7aQobcRCdWu-wdvBZZyOI3BwN_3tJ5A2q0Ac", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "Jy3H8EFBelc5NtJlUFNQsIV4BocJiOhvdz_52wLq1vk", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 600, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "KxeXeph07J9yPzqPPIoFAx62VPpCXN8KkOmOV2S-wkU", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "renamed": null, "version": 1, "category": 5, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798859950006, "current_category": 5}}, "request_id": "LG2ahJ-sLCjDwDSqsUry-f62eiU1Q7YUXq12oJUkbwI", "fingerprint": "jrzymauuRwSF7CSYlaQ8LnM0z8WhweIULnhUGABIYVg", "applied_at_ms": 1798859950006, "kept_until_ms": 1798946710006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "LHrXZ4J-ePvuGGaf18fZdQJFe4OANHvJMgtPnY_gOTE", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {}}, "request_id": "Md7xJgwc3yjrf7YRmmxZZFE4OpvhOhY4r6yxUJKq0PM", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 3, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798859950006, "current_category": 5}}, "request_id": "N8gCjLdZhELsRCAfdyyUnQ7NhoPs_02Ti8SLOB9vQv8", "fingerprint": "pvPdQufkaN38foZwMj9e7amOTpnQTb4R3pY5H_i45sk", "applied_at_ms": 1798859950006, "kept_until_ms": 1798946710006},
{"outcome": {"ok": true, "value": {"id": 9, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "rebates": null, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pmn_HFYvB0cHrKNTG39Ss4d", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859970006, "postage_rate": null, "postage_state": "paid", "cancel_request": null}}, "request_id": "PwBrdwGWJjBDdVsOKptqpC-qHZF_cbrw49BOygwkM3Y", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798859970006, "kept_until_ms": 1798946730006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 2, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798859950006, "current_category": 5}}, "request_id": "QA2lNxxaeWdCXVgg0rcmLzjpzWgLNMMH4ZuROjwsJpw", "fingerprint": "qaD88FpgDxGYrydh_j87fOMc8eLkvQOS9YYxHt052cM", "applied_at_ms": 1798859950006, "kept_until_ms": 1798946710006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "RgYD-mhb21ohwTrmrtXShVvpuw0vqnCGfnXRmGilmbo", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "renamed": null, "version": 2, "category": 9, "keywords": ["手机"], "pictures": ["1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 9}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"id": 8, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 600, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "p3ISz2gQEvBm6jLC5hULoV8", "ready_at_ms": null, "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798859970006, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "Sq_mBCD3H_UAkJNbA0siXR3pK96G8m6x2YCHVKruBTI", "fingerprint": "rfjtTtus4mwy0jYKybRipnqCEs5Mq56OIM16mjoeoZk", "applied_at_ms": 1798859970006, "kept_until_ms": 1798946730006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 7}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 600, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "U16RCsNiUz6Zr2cUH1I3xZcGKrqjoQ3rrjVe4C5aJc4", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 9}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 4, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 9}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2027-01", "state": "confirmed"}}, "request_id": "Y9EpO8SuJd1lAilk8X_MEkP8vYjBl1D79mOAPqveSKw", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"up": 1, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 2}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798859935007, "kept_until_ms": 1798946695007},
{"outcome": {"ok": true, "value": {}}, "request_id": "YOYMaIczkmSmMCIvEP4tpvGJ3TIEqNn-SuoyuS7eT5s", "fingerprint": "tKJnbEVVwVb7FKvSVjifKuv9fmuOKCNyMOkT9ChUqCE", "applied_at_ms": 1798859950006, "kept_until_ms": 1798946710006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "held"}}, "request_id": "YZNwLZuQFZVY9Tmq03v6nJoMmNG7IDCnEpcCxmerAas", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"refund": {"id": "r3gXR17ub4j_KvRqD50X_ks", "lines": [{"itemId": "5-15", "quantity": 1}], "reason": "", "restock": false, "decision": {"kind": "return", "rebate": null, "orderId": 9, "isPaidElsewhere": false}, "sellerId": 2, "postageOf": [], "purchaseId": "pmn_HFYvB0cHrKNTG39Ss4d"}}}, "request_id": "_ZWjt7RUzRIYoc5ikE9KbJd7WR9Q7-RkcdVKGpeYPlE", "fingerprint": "qzSDMa_HhIyTh5iEMiHf6fQTbfed3SB2AyNhg3J7Ubk", "applied_at_ms": 1798859970006, "kept_until_ms": 1798946730006},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 1, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped", "answered": [{"serial": 15, "quantity": 1}]}, {"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "_farZ5atgY1WlSEZ6ee2IshLaoaKtwDGtM6VuAnOHs0", "fingerprint": "gDjvpeGaycHxFlaOFSoiA-HCXd9-7eX563yr6E4C9XQ", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798859940006, "kept_until_ms": 1798946700006},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "_v064xc-XAHQICrC2CpjA9mJtEE-skoMSX6RUG-qqts", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798859940006, "kept_until_ms": 1798946700006},
{"outcome": {"ok": true, "value": {}}, "request_id": "a180244d38e98d6b2ea86aba3a806766e2902236bded91111a235d3117c70ed9", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798859925008, "kept_until_ms": 1798946685008},
{"outcome": {"ok": true, "value": {}}, "request_id": "a2cc64865e5e19d48f7c147c7015588a7eb6cc5480e8f00d87102e45fa512cdf", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798859925008, "kept_until_ms": 1798946685008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "myduqs9y.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859920006, "current_at_ms": 1798859920006}}, "request_id": "a3cf18cc-971c-4dc0-8f7d-fbd031cf6caa", "fingerprint": "", "applied_at_ms": 1798859920006, "kept_until_ms": 1798860880006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 0, "cursor": "myduqs9y.7", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859925008, "current_at_ms": 1798859925008}}, "request_id": "a539dae1-4d77-49a5-86f1-846b31653b97", "fingerprint": "", "applied_at_ms": 1798859925008, "kept_until_ms": 1798860885008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "aFz-t_bIdiOa45fiLzwrHbKRlseSgKWsjV7t0E36FbQ", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 19, "swept": 1, "copies": 3, "cursor": "myduqs9y.32", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859945008, "current_at_ms": 1798859945008}}, "request_id": "acaaa623-d52f-45c9-ad21-b4b7a379859a", "fingerprint": "", "applied_at_ms": 1798859945008, "kept_until_ms": 1798860905008},
{"outcome": {"ok": true, "value": {}}, "request_id": "ae62c6cc-28a9-491c-ac2d-03d17644035e", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "af20b702-a57e-489d-8b34-c692f3b1727f", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "myduqs9y.27", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859935007, "current_at_ms": 1798859935007}}, "request_id": "b7bf18bf-81a4-496c-b2de-03e537046579", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"id": 7, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "rebates": null, "remarks": null, "returns": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pIDCVf0aKtW5VTUJZrL_9qQ", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859970006, "postage_rate": null, "postage_state": "paid", "cancel_request": null}}, "request_id": "bWIOajESTGSgIZZ4uRXCI9_HCK09fKmEqrkS4PWZC04", "fingerprint": "4XsAbpBjSkZYzez1qNyqSWXPzBoBlGvALTgi72JRxO8", "applied_at_ms": 1798859970006, "kept_until_ms": 1798946730006},
{"outcome": {"ok": true, "value": {}}, "request_id": "c27649e2432fca26e62dda28ae41e9926249571955e052114d71d1c2fa50f943", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 25, "swept": 1, "copies": 3, "cursor": "myduqs9y.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859960005, "current_at_ms": 1798859960005}}, "request_id": "c6f501dc-99f1-47a9-b713-00af0d0bd4d5", "fingerprint": "", "applied_at_ms": 1798859960005, "kept_until_ms": 1798860920005},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pJncoCaUuCJkmB12jLllmVY"}}, "request_id": "d47bf2bd-004d-44a1-88b0-e3b7f19ee42b", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 23, "swept": 1, "copies": 3, "cursor": "myduqs9y.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859955009, "current_at_ms": 1798859955009}}, "request_id": "df66b9e5-a260-48e5-8523-20412e7078b3", "fingerprint": "", "applied_at_ms": 1798859955009, "kept_until_ms": 1798860915009},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "held", "amount": 0, "is_due": true, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pgsOE9f6R3LQQUemsRKwzOo"}}, "request_id": "e16f1535-663c-4581-9bab-514f26bae30a", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {}}, "request_id": "e203a32ece520fd0978920aa4225ee706573ae08a3feb7c8a7a7e83b05d4af5b", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798859930010, "kept_until_ms": 1798946690010},
{"outcome": {"ok": true, "value": {}}, "request_id": "e71b0f15586ad2eba84f39b6500b38257966f7c6da48ad0c1f459d3170937a52", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798859930010, "kept_until_ms": 1798946690010},
{"outcome": {"ok": true, "value": {}}, "request_id": "ea8c3bc2-5801-44bb-9c02-c67638120b3e", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "myduqs9y.5", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798859920006, "current_at_ms": 1798859920006}}, "request_id": "eb0a6c5a-15fe-4575-b0c2-e07aa80edc9a", "fingerprint": "", "applied_at_ms": 1798859920006, "kept_until_ms": 1798860880006},
{"outcome": {"ok": true, "value": {}}, "request_id": "eb99e9dd-0b49-49a0-b659-61976e7cc6d3", "fingerprint": "", "applied_at_ms": 1798859950006, "kept_until_ms": 1798860910006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 29, "swept": 1, "copies": 3, "cursor": "myduqs9y.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798859965009, "current_at_ms": 1798859965009}}, "request_id": "ec25e6f4-8df2-480a-87c0-de7c963f64d0", "fingerprint": "", "applied_at_ms": 1798859965009, "kept_until_ms": 1798860925009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798859955009, "current_category": 3}}, "request_id": "erAv9-LXa63Bl_-KtuGeMbnEE6XdDEJYdA5TrfysTBI", "fingerprint": "SY4FC-FRbPuq7L6leq9QlC9pwWvxWTxgrUn2yzySrn4", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {}}, "request_id": "f4c19140-7896-4791-80ee-1bba22dc5b09_change", "fingerprint": "", "applied_at_ms": 1798859965009, "kept_until_ms": 1798860925009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 2}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {}}, "request_id": "kKVF26NrSIOOX0cEIL2172GhPwlKvBCWD-MxD_ucOY4", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"zones": [{"first": 500, "further": 100, "countries": ["US"]}], "pickup": []}}, "request_id": "lWJLoM28RFPQ-bgiG62__7OV18Pa5AfnJ6dwFalcBj8", "fingerprint": "JmLcMa49IBFLRXlf97cXuvQsz7n49QfmGSJZpaeraug", "applied_at_ms": 1798859950006, "kept_until_ms": 1798946710006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "renamed": null, "version": 2, "category": 4, "keywords": ["lamp"], "pictures": ["b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 4}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {}}, "request_id": "nuq_N4D7trOdkAM2mgIgapDWDD1NmGL4Gl5lKMyTCdM", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2027-01", "state": "held"}}, "request_id": "nzsDThp018e4z-lZCkzkOb7Y2Vh3NwhMxsIL_Ihri5I", "fingerprint": "", "applied_at_ms": 1798859935007, "kept_until_ms": 1798860895007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "oGf0axIiwQ8_sUEMOrI2tiEKAcdBovxd1f8b9IVLD-Q", "fingerprint": "", "applied_at_ms": 1798859940006, "kept_until_ms": 1798860900006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 4, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 4}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "qEhbsBAbzkXAS5f9xBYkWuT9taNo0q318HKEk_DQu9Q", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"id": 7, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "rebates": null, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pIDCVf0aKtW5VTUJZrL_9qQ", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859970006, "postage_rate": null, "postage_state": "paid", "cancel_request": null}}, "request_id": "rJFjly-lvIL4Y1E8hNEgwT5LKMU3ymu7Cfi9kgxAIKk", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798859970006, "kept_until_ms": 1798946730006},
{"outcome": {"ok": true, "value": {}}, "request_id": "rSEk93dWpp4tIb2Khl4B01wYhDBbZfabfZVUqO7sgq0", "fingerprint": "JB3m-_ZqInd8eJGpS3dxdGeifrRT4Tsp7U9dXKIGDJo", "applied_at_ms": 1798859950006, "kept_until_ms": 1798946710006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 800, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "rrlQH6mN0pyDJu7-STmz8HNHq6EcscW-Sxz9Y86SkGg", "fingerprint": "", "applied_at_ms": 1798859955009, "kept_until_ms": 1798860915009},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "sZvTbbkbqBnywENK51QVSfTstFPp_wHeWMPgQH7C_mc", "fingerprint": "FOUbEBWiOnLhUS2aXLpzKa4s0aYOxxcapEPcx6cFQSQ", "applied_at_ms": 1798859955009, "kept_until_ms": 1798946715009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 5}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 800, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "uYrqTCAf0vxML-vV4o0xq5NgmsnlTd1X0Wiw6JURokQ", "fingerprint": "", "applied_at_ms": 1798859955009, "kept_until_ms": 1798860915009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 3, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798859920006, "current_category": 4}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "apOyU2_G35-8u7KCw-b1TyQ"}}}, "request_id": "y3iENO5bTpx1AMFcHKxOaNpXv9nwQnGJFMiAKX8pxw4", "fingerprint": "", "applied_at_ms": 1798859970006, "kept_until_ms": 1798860930006},
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "zn0Yr38BuJontTZEDzgpd-akai93woin72zRDu8vPnw", "fingerprint": "gvS8kUhFqoDsQz5qESoevhdxn3InqcOYHgYtDYOfrbU", "applied_at_ms": 1798859920006, "kept_until_ms": 1798946680006}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798859925008, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798859935007, "purchase_id": "pJncoCaUuCJkmB12jLllmVY", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798859935007, "purchase_id": "nord/pgsOE9f6R3LQQUemsRKwzOo", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798859935007, "purchase_id": "pPvTBIEReWr6GWAa_JEBQU1", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798859935007, "purchase_id": "pPvTBIEReWr6GWAa_JEBQU1", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798859940006, "purchase_id": "ptuiiiMv-7XQIcwnuyqbrsw", "sale_serial": 6},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "seller_id": 2, "sold_at_ms": 1798859955009, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "sale_serial": 7},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798859970006, "purchase_id": "pIDCVf0aKtW5VTUJZrL_9qQ", "sale_serial": 8},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 2, "refunded": 0, "returned": 1, "seller_id": 2, "sold_at_ms": 1798859970006, "purchase_id": "p3ISz2gQEvBm6jLC5hULoV8", "sale_serial": 9},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798859970006, "purchase_id": "pmn_HFYvB0cHrKNTG39Ss4d", "sale_serial": 10}
]$rows$);
INSERT INTO state.seller_orders (id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms, postage_rate, rebates, remarks, disputes, ready_at_ms, reminded_at_ms) SELECT id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms, postage_rate, rebates, remarks, disputes, ready_at_ms, reminded_at_ms FROM jsonb_populate_recordset(NULL::state.seller_orders, $rows$[
{"id": 1, "lines": [{"sku": "", "name": "Red shoe", "sale": 2, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": null, "buyer_id": 1, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pJncoCaUuCJkmB12jLllmVY", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859935007, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 2, "lines": [{"sku": "", "name": "Novel", "sale": null, "price": 1190, "serial": 12, "shipped": 0, "category": 6, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0, "idAtPartner": "6-10"}], "state": "open", "is_due": false, "origin": {"sender": "nord/1", "partner": "nord"}, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": {"side": "buying", "wish": {"lines": [], "number": 0, "reason": ""}, "heard": 0, "parts": [], "mustAsk": false, "partner": "nord", "returns": 0, "revision": 1, "sellerId": 1}, "buyer_id": 1, "disputes": null, "seller_id": null, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pJncoCaUuCJkmB12jLllmVY", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859935007, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 3, "lines": [{"sku": "", "name": "Red shoe", "sale": 3, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": {"side": "selling", "heard": 0, "partner": "nord", "revision": 1, "shipments": 0, "keepsAddress": false}, "buyer_id": null, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "nord/pgsOE9f6R3LQQUemsRKwzOo", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859935007, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 4, "lines": [{"sku": "", "name": "Red shoe", "sale": 4, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 2, "refunded": 1, "returned": 0, "cancelled": 1}, {"sku": "", "name": "Résumé folder", "sale": 5, "price": 950, "serial": 2, "shipped": 0, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": null, "buyer_id": 1, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pPvTBIEReWr6GWAa_JEBQU1", "ready_at_ms": null, "cancellation": {"by": "seller", "state": "done", "reason": ""}, "placed_at_ms": 1798859935007, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 5, "lines": [{"sku": "LAMP", "name": "New lamp", "sale": 6, "price": 5200, "serial": 7, "shipped": 0, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": null, "buyer_id": 1, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "ptuiiiMv-7XQIcwnuyqbrsw", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859940006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "cancelled": 1}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 100, "adjustment": 0}}, "refunds": [], "remarks": null, "returns": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped", "answered": [{"serial": 15, "quantity": 1}]}, {"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859955009, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "untold_to": null, "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pOCG2RXkuhNgYgDO41ditr8", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798859955009, "postage_rate": {"first": 500, "further": 100}, "refund_count": 2, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 500, "rebates": null, "refunds": [], "remarks": null, "returns": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pIDCVf0aKtW5VTUJZrL_9qQ", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859970006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": true},
{"id": 8, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "state": "open", "is_due": true, "origin": null, "pickup": null, "postage": 600, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "refunds": [{"id": "order-8-1-p100", "kind": "cancellation", "lines": [{"serial": 15, "quantity": 1}], "reason": "The seller has cancelled this order.", "rebate": {"postage": 100, "adjustment": 0}, "isRestocked": true, "withPostage": false}], "remarks": null, "returns": [], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [], "untold_to": null, "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "p3ISz2gQEvBm6jLC5hULoV8", "ready_at_ms": null, "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798859970006, "postage_rate": {"first": 500, "further": 100}, "refund_count": 1, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 9, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 1, "cancelled": 0}], "state": "shipped", "is_due": true, "origin": null, "pickup": null, "postage": 500, "rebates": null, "refunds": [{"id": "r3gXR17ub4j_KvRqD50X_ks", "kind": "return", "lines": [{"serial": 15, "quantity": 1}], "reason": "", "sellerId": 2, "isRestocked": false, "withPostage": false}], "remarks": null, "returns": [], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798859970006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "apOyU2_G35-8u7KCw-b1TyQ", "is_restored": false, "purchase_id": "pmn_HFYvB0cHrKNTG39Ss4d", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798859970006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false}
]$rows$);
INSERT INTO state.sellers (seller_id, up, down, items_sold, items, picture_bytes) SELECT seller_id, up, down, items_sold, items, picture_bytes FROM jsonb_populate_recordset(NULL::state.sellers, $rows$[
{"up": 0, "down": 0, "items": 2, "seller_id": 0, "items_sold": 3, "picture_bytes": 0},
{"up": 1, "down": 1, "items": 9, "seller_id": 1, "items_sold": 6, "picture_bytes": 120},
{"up": 0, "down": 0, "items": 2, "seller_id": 2, "items_sold": 6, "picture_bytes": 80}
]$rows$);
INSERT INTO state.shelves (store_id, serial, seller_id, own, online, promised, recall, recall_online, sold, corrected, count_round, "position", stocked_position) SELECT store_id, serial, seller_id, own, online, promised, recall, recall_online, sold, corrected, count_round, "position", stocked_position FROM jsonb_populate_recordset(NULL::state.shelves, $rows$[
{"own": 5, "sold": 1, "online": 2, "recall": 0, "serial": 7, "position": 8, "promised": 2, "store_id": 1, "corrected": 0, "seller_id": 1, "count_round": 0, "recall_online": 0, "stocked_position": 3}
]$rows$);
INSERT INTO state.shipping (seller_id, zones, pickup) SELECT seller_id, zones, pickup FROM jsonb_populate_recordset(NULL::state.shipping, $rows$[
{"zones": [{"first": 500, "further": 100, "countries": ["US"]}], "pickup": [], "seller_id": 2}
]$rows$);
INSERT INTO state.skus (seller_id, sku, item_id) SELECT seller_id, sku, item_id FROM jsonb_populate_recordset(NULL::state.skus, $rows$[
{"sku": "pen", "item_id": "0-10", "seller_id": 0},
{"sku": "MUG 1", "item_id": "5-3", "seller_id": 1},
{"sku": "VASE", "item_id": "3-6", "seller_id": 1},
{"sku": "LAMP", "item_id": "4-7", "seller_id": 1},
{"sku": "KET-1", "item_id": "5-8", "seller_id": 1}
]$rows$);
INSERT INTO state.store_orders (id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms, order_id) SELECT id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms, order_id FROM jsonb_populate_recordset(NULL::state.store_orders, $rows$[
{"id": 5, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "order_id": 5, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "ptuiiiMv-7XQIcwnuyqbrsw", "placed_at_ms": 1798859940006}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 5, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "ccd21202d5e98434a9ad67da7d560cfd6b7c510901b9820a7cdcd0346ddeada8", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798859940006, "last_report": 3, "opened_at_ms": 1798859940006, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pJncoCaUuCJkmB12jLllmVY\",\"body\":\"{\\\"month\\\":\\\"2027-01\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"wordsHash\\\":\\\"N3sIl7gzmswX\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}],\\\"followsOrders\\\":true}\",\"headers\":{\"content-digest\":\"sha-256=:QvzsfdEEmCvFpHxRnvx3KvnTrSyF7GcRf/rv7cnO+s8=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"5955eacf-d697-4fbe-a3e9-1d768e3f15b7\",\"signature\":\"sig=:zrX5U3vPpqWbNB4hBV3ggVoAna3/aIlQB2Bk3LmnrZwvrZruY370ECtXvpfXPN6YYBR2aBbTBxontLs6LrK4Aw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798859936;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:UqVOlB4SpxCsxEBVsNVBxoTWA8uPI5j88ORQGtUY9pc=:\",\"signature\":\"sig=:VuggCf/VMdkiF/U5jD8lzn8+rZeTs0kTJyOETnfH9T32KT5lu91/T+OIYx5B//02GblHo/BwEFuxe4DVKX1nDA==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798859936;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1,\\\"price\\\":1190}],\\\"currencyDecimals\\\":2,\\\"parcels\\\":[{\\\"sellerId\\\":1,\\\"itemIds\\\":[\\\"6-10\\\"],\\\"postage\\\":0}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pJncoCaUuCJkmB12jLllmVY/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-10\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:W0aPSq0b45NNSVqrsqG+veVG3NqItcI3i+tpBJvjTC4=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"473d2d10-d817-4e6d-9abe-b2f3d91ad7f2\",\"signature\":\"sig=:B0M9sa/PcwLYvs4WqtQh7Gh9fkAF+4j0xOTCwCGKm88asg+15lCPjfpnbHXkD+AX/lymlt3YqVEqPfKeT4QXDg==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798859936;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:oQjHd8Hf3psFXaO439+LxkiiSp6ex5g9ElNVrKfZCOI=:\",\"signature\":\"sig=:a6c2RfLPi+/kY0QzGEPEQg899o2+9ay5fhwxGWJWIqRLbTou8nLF3mk48vME9MAnnx6dPQH4tfSD/+7zRD6DAw==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798859936;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1}],\\\"postageOf\\\":[]}\"}}"], "is_untold": false, "purchase_id": "pJncoCaUuCJkmB12jLllmVY"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pgsOE9f6R3LQQUemsRKwzOo\",\"headers\":{\"content-digest\":\"sha-256=:TQLx05glo1/RQUND0Y4zNg8q+VD/+UQD0JCU7V667JI=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"26321c02-684f-425f-bf19-5d748748bf38\",\"signature\":\"sig=:VCm/LlAN7BP3VZwEc0wfzXKckCg8qmPPWQI8Z11lB4goxTGo38qPosF0mo1uJds928VrVjfVF2V1f28k/N1LBQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798859937;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2027-01\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"wordsHash\\\":\\\"1HxWIDuLlrI4\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}],\\\"followsOrders\\\":true}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pgsOE9f6R3LQQUemsRKwzOo/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"687e7ca7-bae6-4bf4-860d-62faca6dd840\",\"signature\":\"sig=:bTDCycMLGCA6hVCgBDX2MyUwYJl8VtXvjfdtuarQAmTpxz59DJeZqfBQ0axKvC4+q4oJH5WwbE964cqJhuBrDg==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798859937;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "pgsOE9f6R3LQQUemsRKwzOo"}
]$rows$);
