-- The database of products-0 in version 14, without its log.
-- Written by `npm run store-data -- 04731d39`. Do not change it.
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
  CONSTRAINT payees_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.payout_runs (
  id text COLLATE "C" NOT NULL,
  made_at_ms bigint NOT NULL,
  groups integer NOT NULL,
  minimum bigint NOT NULL,
  after_seller_id bigint,
  series bigint,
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
  CONSTRAINT seller_orders_pkey PRIMARY KEY (id)
);
CREATE INDEX seller_orders_by_buyer ON state.seller_orders USING btree (buyer_id, placed_at_ms, id);
CREATE INDEX seller_orders_by_purchase ON state.seller_orders USING btree (purchase_id);
CREATE INDEX seller_orders_by_seller ON state.seller_orders USING btree (seller_id, placed_at_ms, id);
CREATE INDEX seller_orders_by_time ON state.seller_orders USING btree (placed_at_ms, id);
CREATE INDEX seller_orders_due ON state.seller_orders USING btree (id) WHERE is_due;
CREATE INDEX seller_orders_ended ON state.seller_orders USING btree (seller_id, state, placed_at_ms, id) WHERE (state <> 'open'::text);
CREATE INDEX seller_orders_erasable ON state.seller_orders USING btree (id) WHERE ((state <> 'open'::text) AND ((sharing ->> 'keepsAddress'::text) = 'true'::text));
CREATE INDEX seller_orders_open ON state.seller_orders USING btree (seller_id, placed_at_ms, id) WHERE (state = 'open'::text);
CREATE INDEX seller_orders_returning ON state.seller_orders USING btree (seller_id, placed_at_ms, id) WHERE has_open_return;
CREATE INDEX seller_orders_untold ON state.seller_orders USING btree (untold_to, id) WHERE (untold_to IS NOT NULL);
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
{"one": true, "bytes": "\\x1f8c7f6d0200007fbb85d385220000000000000001000001000000007fbb85d385220152bc00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 188, "context": "\\x0000000000000001000000000000000101000000007fbb85d385220152bc00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 14}
]$rows$);
INSERT INTO state.balances (seller_id, at_ms, totals) SELECT seller_id, at_ms, totals FROM jsonb_populate_recordset(NULL::state.balances, $rows$[
{"at_ms": 1798702930008, "totals": {"onAccount": 750}, "seller_id": 0},
{"at_ms": 1798702955005, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "seller_id": 1},
{"at_ms": 1798703050014, "totals": {"goods": 12000, "paidOut": 4400, "pending": 4200, "postage": 2400, "adjusted": 1200, "available": 4600, "inTransit": 1200, "commission": 1200}, "seller_id": 2}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1},
{"vote": null, "serial": 15, "buyer_id": 2}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 62, "swept": 1, "copies": 3, "cursor": "myb99s0s.45", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703055018, "current_at_ms": 1798703055018}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 4, "characters": 709},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 5, "characters": 930},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 6, "characters": 1163},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 7, "characters": 1402},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 8, "characters": 1635},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702925007, "owner": 1, "number": 9, "characters": 1874},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"sku\":\"KET-1\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 10, "characters": 2113},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"handle\":\"tea-towel-1a124599\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 11, "characters": 2367},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 12, "characters": 2625},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 13, "characters": 3034},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\",\"pictures\":[\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 14, "characters": 3456},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 15, "characters": 3872},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\",\"pictures\":[\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"]}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 16, "characters": 4288},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 17, "characters": 4686},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 18, "characters": 4907},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 19, "characters": 5139},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 20, "characters": 5555},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702930008, "owner": 1, "number": 21, "characters": 5977},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798702930008, "owner": null, "number": 22, "characters": 6197},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798702930008, "owner": 0, "number": 23, "characters": 6234},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798702930008, "owner": null, "number": 24, "characters": 6484},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798702930008, "owner": 0, "number": 25, "characters": 6713},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798702930008, "owner": null, "number": 26, "characters": 6963},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798702930008, "owner": 0, "number": 27, "characters": 7197},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:10.008Z\"}", "kind": "sale", "at_ms": 1798702930008, "owner": 0, "number": 28, "characters": 7447},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798702930008, "owner": 0, "number": 29, "characters": 7589},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798702935019, "owner": null, "number": 30, "characters": 7923},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:10.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798702935019, "owner": 0, "number": 31, "characters": 8158},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:20.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798702940007, "owner": 0, "number": 32, "characters": 8492},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:20.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798702940007, "owner": 0, "number": 33, "characters": 8744},
{"op": "ADD", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798702945014, "owner": null, "number": 34, "characters": 8996},
{"op": "ADD", "key": "nord/0-12", "data": "{\"id\":\"0-14\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798702945014, "owner": null, "number": 35, "characters": 9038},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798702945014, "owner": null, "number": 36, "characters": 9080},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798702945014, "owner": null, "number": 37, "characters": 9122},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702945014, "owner": 1, "number": 38, "characters": 9164},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798702950007, "owner": null, "number": 39, "characters": 9572},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 40, "characters": 9614},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"phUZLUCwzPCttI-UOA-dOzn\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:30.007Z\"}", "kind": "sale", "at_ms": 1798702950007, "owner": 1, "number": 41, "characters": 10022},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798702950007, "owner": null, "number": 42, "characters": 10185},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 43, "characters": 10227},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 44, "characters": 10635},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/p3lTzSljMMdo9NkTJ7CkzHy\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:30.007Z\"}", "kind": "sale", "at_ms": 1798702950007, "owner": 1, "number": 45, "characters": 11043},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 46, "characters": 11211},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 47, "characters": 11619},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 48, "characters": 11850},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pd-ENY6TEpz7VIym7p1Y70z\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:30.007Z\"}", "kind": "sale", "at_ms": 1798702950007, "owner": 1, "number": 49, "characters": 12258},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 50, "characters": 12421},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pd-ENY6TEpz7VIym7p1Y70z\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:30.007Z\"}", "kind": "sale", "at_ms": 1798702950007, "owner": 1, "number": 51, "characters": 12652},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 52, "characters": 12819},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 53, "characters": 13227},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pd-ENY6TEpz7VIym7p1Y70z\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:30.007Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798702950007, "owner": 1, "number": 54, "characters": 13458},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 55, "characters": 13647},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 56, "characters": 14055},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 57, "characters": 14275},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702950007, "owner": 1, "number": 58, "characters": 14495},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702955005, "owner": 1, "number": 59, "characters": 14910},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:05.007Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798702955005, "owner": 1, "number": 60, "characters": 15325},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"p4zWMcrHthZLzeump_lMgTg\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:42:35.005Z\"}", "kind": "sale", "at_ms": 1798702955005, "owner": 1, "number": 61, "characters": 15740},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-31T07:42:05.007Z\"}", "kind": "item", "at_ms": 1798702960005, "owner": 1, "number": 62, "characters": 15903},
{"op": "ADD", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798702965009, "owner": 2, "number": 63, "characters": 16134},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798702965009, "owner": 2, "number": 64, "characters": 16516},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798702965009, "owner": 2, "number": 65, "characters": 17075},
{"op": "ADD", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:43:00.012Z\"}", "kind": "item", "at_ms": 1798702980012, "owner": 2, "number": 66, "characters": 17711},
{"op": "UPDATE", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:43:00.012Z\",\"hidden\":{\"by\":\"item\"}}", "kind": "item", "at_ms": 1798703000010, "owner": 2, "number": 67, "characters": 17933},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":4,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703010007, "owner": 2, "number": 68, "characters": 18178},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703010007, "owner": 2, "number": 69, "characters": 18813},
{"op": "ADD", "key": "7", "data": "{\"purchaseId\":\"poauPtdTZoa7FmNgnetSrEz\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:43:30.007Z\"}", "kind": "sale", "at_ms": 1798703010007, "owner": 2, "number": 70, "characters": 19448},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"poauPtdTZoa7FmNgnetSrEz\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:43:30.007Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798703010007, "owner": 2, "number": 71, "characters": 19616},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703010007, "owner": 2, "number": 72, "characters": 19797},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"poauPtdTZoa7FmNgnetSrEz\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:43:30.007Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798703015016, "owner": 2, "number": 73, "characters": 20432},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"poauPtdTZoa7FmNgnetSrEz\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:43:30.007Z\",\"refunded\":2,\"returned\":1}", "kind": "sale", "at_ms": 1798703015016, "owner": 2, "number": 74, "characters": 20626},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703050014, "owner": 2, "number": 75, "characters": 20820},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703050014, "owner": 2, "number": 76, "characters": 21455},
{"op": "ADD", "key": "8", "data": "{\"purchaseId\":\"piqPV-tzsX7OZPvbVgITkXW\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:44:10.014Z\"}", "kind": "sale", "at_ms": 1798703050014, "owner": 2, "number": 77, "characters": 22090},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703050014, "owner": 2, "number": 78, "characters": 22258},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703050014, "owner": 2, "number": 79, "characters": 22893},
{"op": "ADD", "key": "9", "data": "{\"purchaseId\":\"poxpGdaNeLwrlzT_7m-jBf9\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:44:10.014Z\"}", "kind": "sale", "at_ms": 1798703050014, "owner": 2, "number": 80, "characters": 23528},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703050014, "owner": 2, "number": 81, "characters": 23696},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703050014, "owner": 2, "number": 82, "characters": 24331},
{"op": "ADD", "key": "10", "data": "{\"purchaseId\":\"pv-B-gaJRafjdE-RXLcDVQo\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:44:10.014Z\"}", "kind": "sale", "at_ms": 1798703050014, "owner": 2, "number": 83, "characters": 24966},
{"op": "UPDATE", "key": "9", "data": "{\"purchaseId\":\"poxpGdaNeLwrlzT_7m-jBf9\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2026-12-31T07:44:10.014Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798703055018, "owner": 2, "number": 84, "characters": 25134},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-31T07:42:45.009Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798703055018, "owner": 2, "number": 85, "characters": 25315}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798703060007}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "credit notes of 1 in 0", "value": 1},
{"name": "credit notes of 2 in 0", "value": 2},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 16},
{"name": "latest run", "value": 1798703045007},
{"name": "ledger_entry", "value": 21},
{"name": "listing", "value": 2},
{"name": "mail", "value": 22},
{"name": "offer", "value": 1},
{"name": "order", "value": 2},
{"name": "receipts of 1 in 0", "value": 4},
{"name": "receipts of 2 in 0", "value": 4},
{"name": "sale_serial", "value": 10},
{"name": "store", "value": 1},
{"name": "store_order", "value": 9},
{"name": "stores of 1", "value": 1}
]$rows$);
INSERT INTO state.credit_notes (order_id, entry_id, number, issued_at_ms, lines, postage, tax) SELECT order_id, entry_id, number, issued_at_ms, lines, postage, tax FROM jsonb_populate_recordset(NULL::state.credit_notes, $rows$[
{"tax": 0, "lines": [{"serial": 1, "quantity": 1}], "number": "1-C000001", "postage": 0, "entry_id": 5, "order_id": 4, "issued_at_ms": 1798702950007},
{"tax": 334, "lines": [{"serial": 15, "quantity": 1}], "number": "2-C000001", "postage": 0, "entry_id": 11, "order_id": 6, "issued_at_ms": 1798703015016},
{"tax": 333, "lines": [{"serial": 15, "quantity": 1}], "number": "2-C000002", "postage": 0, "entry_id": 12, "order_id": 6, "issued_at_ms": 1798703015016}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 85, "epoch": 1798702924195, "first": 1, "characters": 25950}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798703060007, "gap_to_ms": 1798702924195, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 14}
]$rows$);
INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden) SELECT serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "sku": null, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "hidden": null, "origin": null, "put_up": 10, "serial": 1, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 2, "count_id": "10", "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 2},
{"up": 0, "sku": null, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "hidden": null, "origin": null, "put_up": 10, "serial": 2, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 7, "count_id": "10", "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 7},
{"up": 0, "sku": "MUG 1", "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "hidden": null, "origin": null, "put_up": 15, "serial": 3, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "hidden": null, "origin": null, "put_up": 2, "serial": 4, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 9, "count_id": "10", "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 9},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "hidden": null, "origin": null, "put_up": 0, "serial": 5, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 3},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "hidden": null, "origin": null, "put_up": 0, "serial": 6, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 3},
{"up": 0, "sku": "LAMP", "down": 0, "held": 0, "name": "New lamp", "price": 5200, "hidden": null, "origin": null, "put_up": 10, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 4, "count_id": "10", "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702925007, "current_category": 4},
{"up": 0, "sku": "KET-1", "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "hidden": null, "origin": null, "put_up": 4, "serial": 8, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "4", "keywords": ["kettle", "kitchen"], "pictures": [], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702930008, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "hidden": null, "origin": null, "put_up": 12, "serial": 9, "stores": null, "details": {}, "listing": {"id": 1, "name": "Tea towel", "handle": "tea-towel-1a124599", "options": []}, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "12", "keywords": ["towel"], "pictures": [], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798702930008, "current_category": 5},
{"up": 0, "sku": "pen", "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "hidden": null, "origin": null, "put_up": 40, "serial": 10, "stores": null, "details": {}, "listing": null, "product": {"id": "pen", "fields": "{}"}, "renamed": {"from": "Pen", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": {"name": "Ballpoint", "isFinal": true, "keywords": [], "condition": "new"}, "created_at_ms": 1798702930008, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Crate", "price": 700, "hidden": null, "origin": null, "put_up": 0, "serial": 11, "stores": null, "details": null, "listing": null, "product": {"id": "gone", "fields": "{}"}, "renamed": null, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "older_offer": null, "created_at_ms": 1798702940007, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Novel", "price": 1190, "hidden": null, "origin": {"itemId": "6-10", "partner": "nord"}, "put_up": 9, "serial": 12, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 5, "category": 6, "count_id": null, "keywords": ["book"], "pictures": ["dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798702945014, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "hidden": null, "origin": {"itemId": "6-11", "partner": "nord"}, "put_up": 0, "serial": 13, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 6, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798702945014, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Toner", "price": 300, "hidden": null, "origin": {"itemId": "0-12", "partner": "nord"}, "put_up": 9, "serial": 14, "stores": null, "details": {}, "listing": null, "product": null, "renamed": {"from": "Ink", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798702945014, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Teapot, blue", "price": 2000, "hidden": null, "origin": null, "put_up": 10, "serial": 15, "stores": null, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 4, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798702965009, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item", "reason": "It is brass."}, "origin": null, "put_up": 10, "serial": 16, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798702980012, "current_category": 3}
]$rows$);
INSERT INTO state.ledger (id, seller_id, at_ms, kind, order_id, reference, note, change, totals) SELECT id, seller_id, at_ms, kind, order_id, reference, note, change, totals FROM jsonb_populate_recordset(NULL::state.ledger, $rows$[
{"id": 1, "kind": "on_account", "note": "3 × Pen", "at_ms": 1798702930008, "change": {"onAccount": 750}, "totals": {"onAccount": 750}, "order_id": null, "reference": "order:1", "seller_id": 0},
{"id": 2, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798702950007, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 2500, "pending": 2250, "commission": 250}, "order_id": 1, "reference": "1-000001", "seller_id": 1},
{"id": 3, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798702950007, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 5000, "pending": 4500, "commission": 500}, "order_id": 3, "reference": "1-000002", "seller_id": 1},
{"id": 4, "kind": "sale", "note": "2 × Red shoe, 1 × Résumé folder", "at_ms": 1798702950007, "change": {"goods": 5950, "pending": 5355, "commission": 595}, "totals": {"goods": 10950, "pending": 9855, "commission": 1095}, "order_id": 4, "reference": "1-000003", "seller_id": 1},
{"id": 5, "kind": "refund", "note": "1 × Red shoe", "at_ms": 1798702950007, "change": {"goods": -2500, "pending": -2250, "commission": -250}, "totals": {"goods": 8450, "pending": 7605, "commission": 845}, "order_id": 4, "reference": "1-C000001", "seller_id": 1},
{"id": 6, "kind": "counter", "note": "1 × New lamp", "at_ms": 1798702955005, "change": {"atCounter": 5200}, "totals": {"goods": 8450, "pending": 7605, "atCounter": 5200, "commission": 845}, "order_id": null, "reference": "1/2", "seller_id": 1},
{"id": 7, "kind": "sale", "note": "2 × New lamp", "at_ms": 1798702955005, "change": {"goods": 10400, "pending": 9360, "commission": 1040}, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "order_id": 5, "reference": "1-000004", "seller_id": 1},
{"id": 8, "kind": "sale", "note": "4 × Teapot, blue", "at_ms": 1798703010007, "change": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "totals": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 9, "kind": "release", "note": "", "at_ms": 1798703010007, "change": {"pending": -6200, "available": 6200}, "totals": {"goods": 8000, "pending": 1800, "postage": 800, "available": 6200, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 10, "kind": "hold", "note": "", "at_ms": 1798703010007, "change": {"pending": 1800, "available": -1800}, "totals": {"goods": 8000, "pending": 3600, "postage": 800, "available": 4400, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 11, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798703015016, "change": {"goods": -2000, "pending": -1800, "commission": -200}, "totals": {"goods": 6000, "pending": 1800, "postage": 800, "available": 4400, "commission": 600}, "order_id": 6, "reference": "2-C000001", "seller_id": 2},
{"id": 12, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798703015016, "change": {"goods": -2000, "pending": -1800, "commission": -200}, "totals": {"goods": 4000, "postage": 800, "available": 4400, "commission": 400}, "order_id": 6, "reference": "2-C000002", "seller_id": 2},
{"id": 13, "kind": "payout", "note": "", "at_ms": 1798703025018, "change": {"available": -4400, "inTransit": 4400}, "totals": {"goods": 4000, "postage": 800, "inTransit": 4400, "commission": 400}, "order_id": null, "reference": "RXN0E3K7H7-2", "seller_id": 2},
{"id": 14, "kind": "paid", "note": "Transfer 1", "at_ms": 1798703035024, "change": {"paidOut": 4400, "inTransit": -4400}, "totals": {"goods": 4000, "paidOut": 4400, "postage": 800, "commission": 400}, "order_id": null, "reference": "RXN0E3K7H7-2", "seller_id": 2},
{"id": 15, "kind": "adjustment", "note": "A prize", "at_ms": 1798703045007, "change": {"adjusted": 1200, "available": 1200}, "totals": {"goods": 4000, "paidOut": 4400, "postage": 800, "adjusted": 1200, "available": 1200, "commission": 400}, "order_id": null, "reference": "", "seller_id": 2},
{"id": 16, "kind": "payout", "note": "", "at_ms": 1798703045007, "change": {"available": -1200, "inTransit": 1200}, "totals": {"goods": 4000, "paidOut": 4400, "postage": 800, "adjusted": 1200, "inTransit": 1200, "commission": 400}, "order_id": null, "reference": "RA3QRRD6Z0-2", "seller_id": 2},
{"id": 17, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798703050014, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 6000, "paidOut": 4400, "pending": 2300, "postage": 1300, "adjusted": 1200, "inTransit": 1200, "commission": 600}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 18, "kind": "sale", "note": "2 × Teapot, blue", "at_ms": 1798703050014, "change": {"goods": 4000, "pending": 4200, "postage": 600, "commission": 400}, "totals": {"goods": 10000, "paidOut": 4400, "pending": 6500, "postage": 1900, "adjusted": 1200, "inTransit": 1200, "commission": 1000}, "order_id": 8, "reference": "2-000003", "seller_id": 2},
{"id": 19, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798703050014, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 12000, "paidOut": 4400, "pending": 8800, "postage": 2400, "adjusted": 1200, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2},
{"id": 20, "kind": "release", "note": "", "at_ms": 1798703050014, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4400, "pending": 6500, "postage": 2400, "adjusted": 1200, "available": 2300, "inTransit": 1200, "commission": 1200}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 21, "kind": "release", "note": "", "at_ms": 1798703050014, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4400, "pending": 4200, "postage": 2400, "adjusted": 1200, "available": 4600, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2}
]$rows$);
INSERT INTO state.listings (seller_id, handle, id, serials) SELECT seller_id, handle, id, serials FROM jsonb_populate_recordset(NULL::state.listings, $rows$[
{"id": 1, "handle": "tea-towel-1a124599", "serials": [9], "seller_id": 1},
{"id": 2, "handle": "teapot", "serials": [15], "seller_id": 2}
]$rows$);
INSERT INTO state.mails (id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem) SELECT id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem FROM jsonb_populate_recordset(NULL::state.mails, $rows$[
{"id": 22, "role": "buyer", "cause": {"by": "seller", "kind": "cancellation", "text": "Broken", "about": "8", "lines": [{"itemId": "5-15", "quantity": 1}]}, "problem": "", "attempts": 0, "due_at_ms": 1798703055018, "account_id": 2, "caused_at_ms": 1798703055018}
]$rows$);
INSERT INTO state.offers (partner, item_id, copy_id, former_id, load, revision) SELECT partner, item_id, copy_id, former_id, load, revision FROM jsonb_populate_recordset(NULL::state.offers, $rows$[
{"load": 1, "copy_id": "0-14", "item_id": "0-12", "partner": "nord", "revision": 2, "former_id": null},
{"load": null, "copy_id": "6-13", "item_id": "6-11", "partner": "nord", "revision": 2, "former_id": null},
{"load": 1, "copy_id": "6-12", "item_id": "6-10", "partner": "nord", "revision": 5, "former_id": null}
]$rows$);
INSERT INTO state.order_books (order_id, commissions, hold_ms, receipt_number, issuer, shipments, released, credited, booked) SELECT order_id, commissions, hold_ms, receipt_number, issuer, shipments, released, credited, booked FROM jsonb_populate_recordset(NULL::state.order_books, $rows$[
{"booked": {"goods": 2500, "pending": 2250, "commission": 250}, "issuer": null, "hold_ms": 0, "credited": [0], "order_id": 1, "released": 0, "shipments": 0, "commissions": [250], "receipt_number": "1-000001"},
{"booked": {"goods": 2500, "pending": 2250, "commission": 250}, "issuer": null, "hold_ms": 0, "credited": [0], "order_id": 3, "released": 0, "shipments": 0, "commissions": [250], "receipt_number": "1-000002"},
{"booked": {"goods": 3450, "pending": 3105, "commission": 345}, "issuer": null, "hold_ms": 0, "credited": [1, 0], "order_id": 4, "released": 0, "shipments": 0, "commissions": [500, 95], "receipt_number": "1-000003"},
{"booked": {"goods": 10400, "pending": 9360, "commission": 1040}, "issuer": null, "hold_ms": 0, "credited": [0], "order_id": 5, "released": 0, "shipments": 0, "commissions": [1040], "receipt_number": "1-000004"},
{"booked": {"goods": 4000, "postage": 800, "available": 4400, "commission": 400}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [2], "order_id": 6, "released": 1, "shipments": 1, "commissions": [800], "receipt_number": "2-000001"},
{"booked": {"goods": 2000, "postage": 500, "available": 2300, "commission": 200}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [0], "order_id": 7, "released": 1, "shipments": 1, "commissions": [200], "receipt_number": "2-000002"},
{"booked": {"goods": 4000, "pending": 4200, "postage": 600, "commission": 400}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [0], "order_id": 8, "released": 0, "shipments": 0, "commissions": [400], "receipt_number": "2-000003"},
{"booked": {"goods": 2000, "postage": 500, "available": 2300, "commission": 200}, "issuer": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "hold_ms": 0, "credited": [0], "order_id": 9, "released": 1, "shipments": 1, "commissions": [200], "receipt_number": "2-000004"}
]$rows$);
INSERT INTO state.orders (id, client_id, state, purchase_id, lines, fields) SELECT id, client_id, state, purchase_id, lines, fields FROM jsonb_populate_recordset(NULL::state.orders, $rows$[
{"id": "o1", "lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0, "productId": "pen"}], "state": "delivered", "fields": "{}", "client_id": "c1", "purchase_id": "order:1"},
{"id": "o2", "lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0, "productId": "pen"}], "state": "open", "fields": "{}", "client_id": "c1", "purchase_id": "order:2"}
]$rows$);
INSERT INTO state.payees (seller_id, commission_ppm, bank, has_bounced, is_withheld, legal) SELECT seller_id, commission_ppm, bank, has_bounced, is_withheld, legal FROM jsonb_populate_recordset(NULL::state.payees, $rows$[
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798702965009, "bankCode": ""}, "legal": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "seller_id": 2, "has_bounced": false, "is_withheld": false, "commission_ppm": null}
]$rows$);
INSERT INTO state.payout_runs (id, made_at_ms, groups, minimum, after_seller_id, series) SELECT id, made_at_ms, groups, minimum, after_seller_id, series FROM jsonb_populate_recordset(NULL::state.payout_runs, $rows$[
{"id": "RA3QRRD6Z0", "groups": 1, "series": 0, "minimum": 1, "made_at_ms": 1798703045007, "after_seller_id": null},
{"id": "RXN0E3K7H7", "groups": 1, "series": 0, "minimum": 1, "made_at_ms": 1798703025018, "after_seller_id": null}
]$rows$);
INSERT INTO state.payouts (run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms) SELECT run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms FROM jsonb_populate_recordset(NULL::state.payouts, $rows$[
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798702965009, "bankCode": ""}, "state": "open", "amount": 1200, "reason": "", "run_id": "RA3QRRD6Z0", "reference": "", "seller_id": 2, "made_at_ms": 1798703045007, "marked_at_ms": null},
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798702965009, "bankCode": ""}, "state": "paid", "amount": 4400, "reason": "", "run_id": "RXN0E3K7H7", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798703025018, "marked_at_ms": 1798703035024}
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
{"refund_id": "order-6-1"},
{"refund_id": "order-6-2"},
{"refund_id": "rvilkk-zFYHdmnzBjDIYSPJ"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "6b0ad31dc1cd4550", "kind": "start", "sold": [], "at_ms": 1798702954584, "number": 1, "store_id": 1},
{"id": "d4600492992e85c1", "kind": "sale", "sold": [{"from": {"own": 1, "online": 0, "corrected": 0}, "name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798702956586, "number": 2, "store_id": 1},
{"id": "baa9278e2b7d92b1", "kind": "accept", "sold": [], "at_ms": 1798702961194, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms, delivery) SELECT purchase_id, state, buyer_id, lines, changed_at_ms, delivery FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "nord/p3lTzSljMMdo9NkTJ7CkzHy", "changed_at_ms": 1798702950007},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "order:1", "changed_at_ms": 1798702930008},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "delivery": null, "purchase_id": "order:2", "changed_at_ms": 1798702935019},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "p4zWMcrHthZLzeump_lMgTg", "changed_at_ms": 1798702955005},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "delivery": null, "purchase_id": "pNe_edCDZoZY1iQtdCRFpkz", "changed_at_ms": 1798702950007},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pd-ENY6TEpz7VIym7p1Y70z", "changed_at_ms": 1798702950007},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn", "changed_at_ms": 1798702950007},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}, "purchase_id": "piqPV-tzsX7OZPvbVgITkXW", "changed_at_ms": 1798703050014},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 800, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "changed_at_ms": 1798703010007},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 600, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}, "purchase_id": "poxpGdaNeLwrlzT_7m-jBf9", "changed_at_ms": 1798703050014},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}, "purchase_id": "pv-B-gaJRafjdE-RXLcDVQo", "changed_at_ms": 1798703050014}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {}}, "request_id": "02aebbdf-f239-4d82-adf5-55f814526db3", "fingerprint": "", "applied_at_ms": 1798702965009, "kept_until_ms": 1798703925009},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p3lTzSljMMdo9NkTJ7CkzHy"}}, "request_id": "04249242-c876-42ca-abd3-a9f31e474b8b", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 3, "cursor": "myb99s0s.16", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "053d368b-114c-492a-81c8-448a0ff95da9", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {}}, "request_id": "07b78fe381cedf661fecd710eac7cfd64c4f1bb507a5f1172fe29689750e0331", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {}}, "request_id": "0a7e0a2d-90f6-4351-b9a0-8ac602c95099", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 22, "swept": 1, "copies": 3, "cursor": "myb99s0s.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702960005, "current_at_ms": 1798702960005}}, "request_id": "0b252cac-2ffa-4346-b88c-9b72a663b082", "fingerprint": "", "applied_at_ms": 1798702960005, "kept_until_ms": 1798703920005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 45, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703015016, "current_at_ms": 1798703015016}}, "request_id": "0c294a1a-2779-4369-b2a0-95ced589d46e", "fingerprint": "", "applied_at_ms": 1798703015016, "kept_until_ms": 1798703975016},
{"outcome": {"ok": true, "value": {}}, "request_id": "0eb159bb-3667-4103-8aac-fd21da2516f4", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {}}, "request_id": "104d1163-5475-4833-ab23-390af554fc36", "fingerprint": "", "applied_at_ms": 1798702955005, "kept_until_ms": 1798703915005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 52, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703030011, "current_at_ms": 1798703030011}}, "request_id": "1b15b657-20f5-4367-a907-dcd94dec6ad5", "fingerprint": "", "applied_at_ms": 1798703030011, "kept_until_ms": 1798703990011},
{"outcome": {"ok": true, "value": {"load": 1, "step": 24, "swept": 1, "copies": 3, "cursor": "myb99s0s.34", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702960005, "current_at_ms": 1798702960005}}, "request_id": "1c608abc-f5d9-4cb3-8a89-f4e137c9b7c2", "fingerprint": "", "applied_at_ms": 1798702960005, "kept_until_ms": 1798703920005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 25, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702965009, "current_at_ms": 1798702965009}}, "request_id": "212ef719-7c7f-4456-bdab-237f6aaf84ed", "fingerprint": "", "applied_at_ms": 1798702965009, "kept_until_ms": 1798703925009},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "details": "due", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "21d7ebfe-3af1-40b7-ae79-acb4bda2b0a2", "fingerprint": "", "applied_at_ms": 1798702924195, "kept_until_ms": 1798703884195},
{"outcome": {"ok": true, "value": {"load": 1, "step": 27, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702970010, "current_at_ms": 1798702970010}}, "request_id": "247e661a-539c-454d-897d-8a9979357337", "fingerprint": "", "applied_at_ms": 1798702970010, "kept_until_ms": 1798703930010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 54, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703035024, "current_at_ms": 1798703035024}}, "request_id": "25d30ed1-648e-4b0f-bdad-50d463ffc0a0", "fingerprint": "", "applied_at_ms": 1798703035024, "kept_until_ms": 1798703995024},
{"outcome": {"ok": true, "value": {}}, "request_id": "2744b540-675c-4254-afcd-d1fcf9dc2199", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 20, "swept": 1, "copies": 3, "cursor": "myb99s0s.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702955005, "current_at_ms": 1798702955005}}, "request_id": "27cb3252-65b3-4e81-a60c-f2816f5c523a", "fingerprint": "", "applied_at_ms": 1798702955005, "kept_until_ms": 1798703915005},
{"outcome": {"ok": true, "value": {}}, "request_id": "29ftrQ6IhAjdyeZNucmx6-O4gBxS0jgwH_CmGWkZ2Bw", "fingerprint": "", "applied_at_ms": 1798703015016, "kept_until_ms": 1798703975016},
{"outcome": {"ok": true, "value": {}}, "request_id": "2a3c2c2940af9ce34de834b4c5b3b9fec6b5c56f819f3b1c1745bd50d7e93ae1", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798702940007, "kept_until_ms": 1798789700007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 0, "cursor": "myb99s0s.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "2acdf17d-ec02-4eb0-8262-8381cc91135e", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798702980012, "current_category": 3}}, "request_id": "2d_QPPIS0apvo1rKMX716D8vdH1KJ4q1oSLeXjqgQfk", "fingerprint": "SY4FC-FRbPuq7L6leq9QlC9pwWvxWTxgrUn2yzySrn4", "applied_at_ms": 1798702980012, "kept_until_ms": 1798789740012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "myb99s0s.19", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "34f83d91-9784-4d91-9bcc-578efa71f516", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 43, "swept": 1, "copies": 3, "cursor": "myb99s0s.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703010007, "current_at_ms": 1798703010007}}, "request_id": "3f4f997b-f5c0-4c52-b151-237e2114598c", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 1, "cursor": "myb99s0s.13", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 1, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "3fa19e5e-a470-44f5-b20f-ba98fca5a8d9", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 7}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798702950007, "kept_until_ms": 1798789710007},
{"outcome": {"ok": true, "value": {}}, "request_id": "42640a79-cc2b-49d8-bb53-f4b5e8b03496", "fingerprint": "", "applied_at_ms": 1798702955005, "kept_until_ms": 1798703915005},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "4422cc77-c679-4183-b55f-4630a9831898", "fingerprint": "", "applied_at_ms": 1798703045007, "kept_until_ms": 1798704005007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 56, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703040010, "current_at_ms": 1798703040010}}, "request_id": "473c6076-6d2e-471b-8635-c30f3f90616b", "fingerprint": "", "applied_at_ms": 1798703040010, "kept_until_ms": 1798704000010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 0, "cursor": "myb99s0s.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702940007, "current_at_ms": 1798702940007}}, "request_id": "493e2589-a6ba-435a-b31c-0cb7a79246c4", "fingerprint": "", "applied_at_ms": 1798702940007, "kept_until_ms": 1798703900007},
{"outcome": {"ok": true, "value": {}}, "request_id": "49wiRNsNagul6YblJO66VaTsIi58jh5QvGjOJg3vJ9E", "fingerprint": "", "applied_at_ms": 1798703015016, "kept_until_ms": 1798703975016},
{"outcome": {"ok": true, "value": {"load": 1, "step": 58, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703045007, "current_at_ms": 1798703045007}}, "request_id": "4e7afd91-8c8e-49a2-8260-9bb8b5ebce2a", "fingerprint": "", "applied_at_ms": 1798703045007, "kept_until_ms": 1798704005007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 38, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702995005, "current_at_ms": 1798702995005}}, "request_id": "53ef95bb-ae93-4807-86fe-4ef38507d798", "fingerprint": "", "applied_at_ms": 1798702995005, "kept_until_ms": 1798703955005},
{"outcome": {"ok": true, "value": {}}, "request_id": "55a0ba6f85459b3c2d8dd963d029026c923d7d2ddf5fcdaa7480d0e4420a3bec", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798702935019, "kept_until_ms": 1798789695019},
{"outcome": {"ok": true, "value": {"load": 1, "step": 19, "swept": 1, "copies": 3, "cursor": "myb99s0s.30", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702950007, "current_at_ms": 1798702950007}}, "request_id": "56a18ce3-bcd7-4a60-8eb9-dfc8a1e1ba16", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 62, "swept": 1, "copies": 3, "cursor": "myb99s0s.45", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703055018, "current_at_ms": 1798703055018}}, "request_id": "5884fcf7-3b3a-43d9-b06a-10ba862877f3", "fingerprint": "", "applied_at_ms": 1798703055018, "kept_until_ms": 1798704015018},
{"outcome": {"ok": true, "value": {"load": 1, "step": 17, "swept": 1, "copies": 3, "cursor": "myb99s0s.20", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702950007, "current_at_ms": 1798702950007}}, "request_id": "59380a6a-1e89-4122-b76f-90b1f467690e", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 21, "swept": 1, "copies": 3, "cursor": "myb99s0s.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702955005, "current_at_ms": 1798702955005}}, "request_id": "5a3e8ed2-4b3f-4b1d-bc93-6f6b72426519", "fingerprint": "", "applied_at_ms": 1798702955005, "kept_until_ms": 1798703915005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 42, "swept": 1, "copies": 3, "cursor": "myb99s0s.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703005027, "current_at_ms": 1798703005027}}, "request_id": "5bba7a6c-7b03-47ec-90e1-e741c7a1c466", "fingerprint": "", "applied_at_ms": 1798703005027, "kept_until_ms": 1798703965027},
{"outcome": {"ok": true, "value": {}}, "request_id": "5fc2e281-dd95-4f9d-a412-8f3140bbc1c6", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 34, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702985016, "current_at_ms": 1798702985016}}, "request_id": "614e37e7-7f1c-4410-9630-d0fa8a36a6dd", "fingerprint": "", "applied_at_ms": 1798702985016, "kept_until_ms": 1798703945016},
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "myb99s0s.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702925007, "current_at_ms": 1798702925007}}, "request_id": "6373ced1-2181-4fb8-8e4f-985c236fda32", "fingerprint": "", "applied_at_ms": 1798702925007, "kept_until_ms": 1798703885007},
{"outcome": {"ok": true, "value": {}}, "request_id": "651da8f3827c76763ad47d0ce955a475b9131a78f89ba4e6ef99fd800915b272", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {}}, "request_id": "67c91b3d-b376-4afb-a81f-93e5842ddbcc", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 28, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702970010, "current_at_ms": 1798702970010}}, "request_id": "68c6fac7-9581-4f47-9e15-95ee51c895c2", "fingerprint": "", "applied_at_ms": 1798702970010, "kept_until_ms": 1798703930010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 0, "cursor": "myb99s0s.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702935019, "current_at_ms": 1798702935019}}, "request_id": "6eddba26-37dc-4e13-9d75-07c99816c1be", "fingerprint": "", "applied_at_ms": 1798702935019, "kept_until_ms": 1798703895019},
{"outcome": {"ok": true, "value": {"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "piqPV-tzsX7OZPvbVgITkXW", "cancellation": null, "placed_at_ms": 1798703050014, "postage_state": "paid", "cancel_request": null}}, "request_id": "6gpslQyaFTIFL3dRS8JmCQHZ7zbHIdDqt0X_9V2WCaY", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798703050014, "kept_until_ms": 1798789810014},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "6qjwkyB_6QVvYgrwbwg0b9KCQB2VHlIUAEGeAw2qzSE", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 49, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703025018, "current_at_ms": 1798703025018}}, "request_id": "719c761c-4792-444d-bb98-b41ef46ad588", "fingerprint": "", "applied_at_ms": 1798703025018, "kept_until_ms": 1798703985018},
{"outcome": {"ok": true, "value": {"load": 1, "step": 48, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703020015, "current_at_ms": 1798703020015}}, "request_id": "73463bdc-bf37-4230-80e1-6f0e7560e508", "fingerprint": "", "applied_at_ms": 1798703020015, "kept_until_ms": 1798703980015},
{"outcome": {"ok": true, "value": {"load": 1, "step": 41, "swept": 1, "copies": 3, "cursor": "myb99s0s.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703005027, "current_at_ms": 1798703005027}}, "request_id": "73653122-5beb-4486-9317-b96868b4a96f", "fingerprint": "", "applied_at_ms": 1798703005027, "kept_until_ms": 1798703965027},
{"outcome": {"ok": true, "value": {}}, "request_id": "757f0082-73a1-47a2-9aa3-f64c2005051a", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {}}, "request_id": "75846b36-57ed-470f-b199-e81108073f45", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 0, "cursor": "myb99s0s.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702935019, "current_at_ms": 1798702935019}}, "request_id": "78b85f74-849a-40ad-882e-902a2a22fbeb", "fingerprint": "", "applied_at_ms": 1798702935019, "kept_until_ms": 1798703895019},
{"outcome": {"ok": true, "value": {}}, "request_id": "7e4bc2c1-7f79-4629-9950-0928fca9c303", "fingerprint": "", "applied_at_ms": 1798703035024, "kept_until_ms": 1798703995024},
{"outcome": {"ok": true, "value": {"load": 1, "step": 46, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703015016, "current_at_ms": 1798703015016}}, "request_id": "8252e6dd-7752-4f75-9a30-e8f8a2f4a843", "fingerprint": "", "applied_at_ms": 1798703015016, "kept_until_ms": 1798703975016},
{"outcome": {"ok": true, "value": {}}, "request_id": "83b12e23-533b-4d47-810a-80336b1a2889", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 60, "swept": 1, "copies": 3, "cursor": "myb99s0s.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703050014, "current_at_ms": 1798703050014}}, "request_id": "88380e6a-02ac-41b4-899a-6c2b7d45fae1", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {}}, "request_id": "8NYVROJ7b-isz7WT08k64q0lp9kAyrTCTZtTQ9i6orI", "fingerprint": "", "applied_at_ms": 1798703015016, "kept_until_ms": 1798703975016},
{"outcome": {"ok": true, "value": {"load": 1, "step": 51, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703025018, "current_at_ms": 1798703025018}}, "request_id": "8d056b7d-f206-4d44-b158-8deaf36d8cd6", "fingerprint": "", "applied_at_ms": 1798703025018, "kept_until_ms": 1798703985018},
{"outcome": {"ok": true, "value": {"id": 8, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 600, "returns": [], "sharing": null, "seller_id": 2, "shipments": [], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poxpGdaNeLwrlzT_7m-jBf9", "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798703050014, "postage_state": "paid", "cancel_request": null}}, "request_id": "8h91LRkx0MjZI0Jn0JiCUYCJRRiu4V5arL6WIeTJr9s", "fingerprint": "rfjtTtus4mwy0jYKybRipnqCEs5Mq56OIM16mjoeoZk", "applied_at_ms": 1798703055018, "kept_until_ms": 1798789815018},
{"outcome": {"ok": true, "value": {"load": 1, "step": 40, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703000010, "current_at_ms": 1798703000010}}, "request_id": "91f967fa-4802-4aee-b203-28b42323da18", "fingerprint": "", "applied_at_ms": 1798703000010, "kept_until_ms": 1798703960010},
{"outcome": {"ok": true, "value": {"payout": {"state": "paid", "amount": 4400, "reason": "", "run_id": "RXN0E3K7H7", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798703025018, "marked_at_ms": 1798703035024}, "isChanged": true}}, "request_id": "948880a0-5105-4c30-9b69-0b7f320f6568", "fingerprint": "", "applied_at_ms": 1798703035024, "kept_until_ms": 1798703995024},
{"outcome": {"ok": true, "value": {"load": 1, "step": 39, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703000010, "current_at_ms": 1798703000010}}, "request_id": "9c218c7a-39c2-476a-b398-654e55a61e88", "fingerprint": "", "applied_at_ms": 1798703000010, "kept_until_ms": 1798703960010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 35, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702990012, "current_at_ms": 1798702990012}}, "request_id": "9c7e4ccd-a721-431f-b332-0065926902f5", "fingerprint": "", "applied_at_ms": 1798702990012, "kept_until_ms": 1798703950012},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn"}}, "request_id": "9d8f28e5-87af-4d40-9489-51d0e07f02ea", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 47, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703020015, "current_at_ms": 1798703020015}}, "request_id": "9e7b0c70-f67d-4bae-a127-136dedd7ff8f", "fingerprint": "", "applied_at_ms": 1798703020015, "kept_until_ms": 1798703980015},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 7}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "E5OmKx1-kK_m-XPf4o06FbVGf7VpXgqZ9jcZx02OQVs", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 2}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798702925007, "kept_until_ms": 1798789685007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "Eo5fMQwGRDyYvh4njOEDlv6OOmO1oNnH-32nDkbIRyg", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "FOoB1yuEWdRuGPUa3sLuWdfibBKGF3Tv0yyYR5eqlQk", "fingerprint": "gvS8kUhFqoDsQz5qESoevhdxn3InqcOYHgYtDYOfrbU", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 600, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "G8EIhytM-_KXdNk-XmZJ2jr6HqHoYgDqgErIm_IRWYE", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 3, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 5}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 1, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}, {"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798703010007, "postage_state": "paid", "cancel_request": null}}, "request_id": "JfDmS6Btkim5prKKcZhuxkSh5IQmRMEB0bVWXLXoIu8", "fingerprint": "gDjvpeGaycHxFlaOFSoiA-HCXd9-7eX563yr6E4C9XQ", "applied_at_ms": 1798703010007, "kept_until_ms": 1798789770007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "renamed": null, "version": 1, "category": 5, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798702965009, "current_category": 5}}, "request_id": "LG2ahJ-sLCjDwDSqsUry-f62eiU1Q7YUXq12oJUkbwI", "fingerprint": "jrzymauuRwSF7CSYlaQ8LnM0z8WhweIULnhUGABIYVg", "applied_at_ms": 1798702965009, "kept_until_ms": 1798789725009},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798702925007, "kept_until_ms": 1798789685007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 3, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798702965009, "current_category": 5}}, "request_id": "N8gCjLdZhELsRCAfdyyUnQ7NhoPs_02Ti8SLOB9vQv8", "fingerprint": "pvPdQufkaN38foZwMj9e7amOTpnQTb4R3pY5H_i45sk", "applied_at_ms": 1798702965009, "kept_until_ms": 1798789725009},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798703010007, "postage_state": "paid", "cancel_request": null}}, "request_id": "Ng_FxPqjuERIQWvxEGjrOFKpxiRRMJDyEb5koRznHpw", "fingerprint": "FOUbEBWiOnLhUS2aXLpzKa4s0aYOxxcapEPcx6cFQSQ", "applied_at_ms": 1798703010007, "kept_until_ms": 1798789770007},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798703010007, "postage_state": "paid", "cancel_request": null}}, "request_id": "ODOPofdH1NkovS5c1KW15N88d24Kmvy7MXW3C2WO-78", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798703010007, "kept_until_ms": 1798789770007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 2, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798702965009, "current_category": 5}}, "request_id": "QA2lNxxaeWdCXVgg0rcmLzjpzWgLNMMH4ZuROjwsJpw", "fingerprint": "qaD88FpgDxGYrydh_j87fOMc8eLkvQOS9YYxHt052cM", "applied_at_ms": 1798702965009, "kept_until_ms": 1798789725009},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "renamed": null, "version": 2, "category": 9, "keywords": ["手机"], "pictures": ["1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 9}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 7}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798702925007, "kept_until_ms": 1798789685007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 9}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 800, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": null, "placed_at_ms": 1798703010007, "postage_state": "paid", "cancel_request": null}}, "request_id": "W5aEfSGNNsTPHBmN5eyYF9Gp6Ec2oXWkZj3egsq2JaM", "fingerprint": "2cc5I-Kr6TwZhaBAWFPVp8q31_AbIzk3shQF1Vy1aUg", "applied_at_ms": 1798703010007, "kept_until_ms": 1798789770007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 4, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 9}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "WNfSsJjhDDxmwmCYOKxNgnyguTlzeRAekOVmHcdIeu4", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798702950007, "kept_until_ms": 1798789710007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 800, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "WhNRLbldZ-vcBAKWXYBGGUrmEt2OyVlSkijcRPRMgEs", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"up": 1, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 2}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798702950007, "kept_until_ms": 1798789710007},
{"outcome": {"ok": true, "value": {}}, "request_id": "Za0Q4HNVOHthuFbqGEEoQ7RNGvBWIYdmXpl75bslFGs", "fingerprint": "JB3m-_ZqInd8eJGpS3dxdGeifrRT4Tsp7U9dXKIGDJo", "applied_at_ms": 1798702965009, "kept_until_ms": 1798789725009},
{"outcome": {"ok": true, "value": {}}, "request_id": "_ie9yC2Tl3Bk7ZsmIwaCbju7DWBwBkte9f-nrdoZQmo", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "held"}}, "request_id": "_mWQkKqk0ZKuXcljWK3A9UFO7qoWRvW_kYxGmDwKVms", "fingerprint": "", "applied_at_ms": 1798702955005, "kept_until_ms": 1798703915005},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798702950007, "kept_until_ms": 1798789710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 32, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702980012, "current_at_ms": 1798702980012}}, "request_id": "a734a730-f4aa-4c02-aac1-e7da5b1c6fc8", "fingerprint": "", "applied_at_ms": 1798702980012, "kept_until_ms": 1798703940012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 36, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702990012, "current_at_ms": 1798702990012}}, "request_id": "a7c6765b-b223-4f7f-8b8b-8b395423d14a", "fingerprint": "", "applied_at_ms": 1798702990012, "kept_until_ms": 1798703950012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 18, "swept": 1, "copies": 3, "cursor": "myb99s0s.23", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702950007, "current_at_ms": 1798702950007}}, "request_id": "a7e384b7-665a-4521-ba18-a039e6444cce", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {}}, "request_id": "a9e53317-2320-4bf7-b547-e97d0689ed5b", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2026-12", "state": "held"}}, "request_id": "aSW6kJngGgX_R0jDorp7UVlTHqHoHAklkMxFJO8lTHM", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 57, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703040010, "current_at_ms": 1798703040010}}, "request_id": "aab1ed17-c6a9-4c46-8587-87aac57f1b7e", "fingerprint": "", "applied_at_ms": 1798703040010, "kept_until_ms": 1798704000010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 50, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703025018, "current_at_ms": 1798703025018}}, "request_id": "ab611fdf-f5c9-4dba-b8b6-89962bcbe712", "fingerprint": "", "applied_at_ms": 1798703025018, "kept_until_ms": 1798703985018},
{"outcome": {"ok": true, "value": {}}, "request_id": "ac8e38a7-9a04-42a6-913e-cd421bad7a79", "fingerprint": "", "applied_at_ms": 1798702960005, "kept_until_ms": 1798703920005},
{"outcome": {"ok": true, "value": {}}, "request_id": "adc0d943-b61e-413d-86e2-27cf17097b37", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 26, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702965009, "current_at_ms": 1798702965009}}, "request_id": "b077eddb-6291-479c-8482-20972a8ef5a9", "fingerprint": "", "applied_at_ms": 1798702965009, "kept_until_ms": 1798703925009},
{"outcome": {"ok": true, "value": {}}, "request_id": "b2b791e3-94a6-4ec8-887d-8344a3cf828f", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 23, "swept": 1, "copies": 3, "cursor": "myb99s0s.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702960005, "current_at_ms": 1798702960005}}, "request_id": "b46392e4-9b14-403f-b677-e208054a755f", "fingerprint": "", "applied_at_ms": 1798702960005, "kept_until_ms": 1798703920005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 3, "cursor": "myb99s0s.17", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "b6660b91-9193-4651-a94e-14fa8bbf6b0b", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 37, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702995005, "current_at_ms": 1798702995005}}, "request_id": "b7057815-0a9b-4379-91fe-ed032decee2c", "fingerprint": "", "applied_at_ms": 1798702995005, "kept_until_ms": 1798703955005},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": true, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p3lTzSljMMdo9NkTJ7CkzHy"}}, "request_id": "b80267e2-7aee-4b2a-9067-26597b60cfc0", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 0, "cursor": "myb99s0s.10", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702930008, "current_at_ms": 1798702930008}}, "request_id": "ba570a90-4a04-401c-ab19-b21d59ba8e22", "fingerprint": "", "applied_at_ms": 1798702930008, "kept_until_ms": 1798703890008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 61, "swept": 1, "copies": 3, "cursor": "myb99s0s.45", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703050014, "current_at_ms": 1798703050014}}, "request_id": "bcf01fa0-7c6b-4af7-bae6-14d0ce646bc1", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 30, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702975006, "current_at_ms": 1798702975006}}, "request_id": "bda4d617-55bd-4e94-9101-41d9a4327ffa", "fingerprint": "", "applied_at_ms": 1798702975006, "kept_until_ms": 1798703935006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 29, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702975006, "current_at_ms": 1798702975006}}, "request_id": "c1e76fe4-5b32-4582-9fdd-4871d95c4ea8", "fingerprint": "", "applied_at_ms": 1798702975006, "kept_until_ms": 1798703935006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 3, "cursor": "myb99s0s.18", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "c2693856-0e42-4b29-b0bf-0a893e6c3915", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {}}, "request_id": "c8034ccf-ff4c-4406-b0b7-55475c9a6029", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 55, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703035024, "current_at_ms": 1798703035024}}, "request_id": "d091d4ee-f68f-4e76-96ab-9624ee2c219c", "fingerprint": "", "applied_at_ms": 1798703035024, "kept_until_ms": 1798703995024},
{"outcome": {"ok": true, "value": {}}, "request_id": "d4303da6-8390-4352-82cd-0ae0986c2c23", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 33, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702985016, "current_at_ms": 1798702985016}}, "request_id": "d59c2e0b-7e25-48af-84f9-923978f26de3", "fingerprint": "", "applied_at_ms": 1798702985016, "kept_until_ms": 1798703945016},
{"outcome": {"ok": true, "value": {"load": 1, "step": 59, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703045007, "current_at_ms": 1798703045007}}, "request_id": "da464a43-bf47-4bc3-b6d0-d4e3a240d140", "fingerprint": "", "applied_at_ms": 1798703045007, "kept_until_ms": 1798704005007},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "df31f28c-0e78-481a-b6be-aaf89ec9f346", "fingerprint": "", "applied_at_ms": 1798703025018, "kept_until_ms": 1798703985018},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item"}, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798702980012, "current_category": 3}}, "request_id": "e01adde6-c84e-4bdd-81aa-b55328c0d6c8_hide-3-16", "fingerprint": "", "applied_at_ms": 1798703000010, "kept_until_ms": 1798703960010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "myb99s0s.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702930008, "current_at_ms": 1798702930008}}, "request_id": "e0812691-36f7-4f3b-8fe9-a065b8ed869d", "fingerprint": "", "applied_at_ms": 1798702930008, "kept_until_ms": 1798703890008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "myb99s0s.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702925007, "current_at_ms": 1798702925007}}, "request_id": "e6467045-a5dc-423d-9fd6-f4583c073883", "fingerprint": "", "applied_at_ms": 1798702925007, "kept_until_ms": 1798703885007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 2, "cursor": "myb99s0s.15", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702945014, "current_at_ms": 1798702945014}}, "request_id": "e931c0bf-77a2-4fdf-817e-03236f82c8e7", "fingerprint": "", "applied_at_ms": 1798702945014, "kept_until_ms": 1798703905014},
{"outcome": {"ok": true, "value": {"load": 1, "step": 44, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703010007, "current_at_ms": 1798703010007}}, "request_id": "ebc4fd6b-788d-40aa-bbb8-8abe04f71ac6", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {}}, "request_id": "ed4e28a89d4502528755bda0668cbbd66d1777a78c5e04e29f7deff8933242c1", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798702940007, "kept_until_ms": 1798789700007},
{"outcome": {"ok": true, "value": {}}, "request_id": "ed5a71d3-2b66-4e21-a6bd-b3fc806cbebb", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 31, "swept": 1, "copies": 3, "cursor": "myb99s0s.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798702980012, "current_at_ms": 1798702980012}}, "request_id": "edea1e05-015e-44c0-9b74-b91dff199682", "fingerprint": "", "applied_at_ms": 1798702980012, "kept_until_ms": 1798703940012},
{"outcome": {"ok": true, "value": {}}, "request_id": "ef662636a23f5f8a704ebb3f7cbd8bc68ccaa742a0a39ee495b4119a6a56cafc", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 600, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "esjsCMSDFZcNgZCQ9ECd5BXLBKTD-OTt7YXQ9wKYAIY", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2026-12", "state": "confirmed"}}, "request_id": "exBvyk-JMhti2O4xZrlFCeaWH9Hu06MHd4trtdv4EP4", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "myb99s0s.7", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798702930008, "current_at_ms": 1798702930008}}, "request_id": "f3c596c4-90a8-4e4b-90a2-3ed5aaf770f5", "fingerprint": "", "applied_at_ms": 1798702930008, "kept_until_ms": 1798703890008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 53, "swept": 1, "copies": 3, "cursor": "myb99s0s.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798703030011, "current_at_ms": 1798703030011}}, "request_id": "f46dde35-caa2-47f9-a3a8-7f40d79c8ed2", "fingerprint": "", "applied_at_ms": 1798703030011, "kept_until_ms": 1798703990011},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn"}}, "request_id": "f490747c-d7a9-4538-af97-be5650bca3a6", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {}}, "request_id": "f9e98d9d4a39ee12f67caa2cfcbd9992c9885be80ca5ab1148102a49a3fd6679", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {}}, "request_id": "fb8fb88a-b656-4a37-85ed-0783051760db_change", "fingerprint": "", "applied_at_ms": 1798703045007, "kept_until_ms": 1798704005007},
{"outcome": {"ok": true, "value": {}}, "request_id": "fc6600aa-70aa-4e0b-b356-54b963da782f", "fingerprint": "", "applied_at_ms": 1798703005027, "kept_until_ms": 1798703965027},
{"outcome": {"ok": true, "value": {}}, "request_id": "fe600dc0e27963b878508e92536c032b445f38f1763f6627ce03bc66b9c85ad3", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed"}}, "request_id": "hyfUJlyK-O43JO76_YwJCjRYxUVq3QrA8LqM6TjOf-I", "fingerprint": "", "applied_at_ms": 1798702955005, "kept_until_ms": 1798703915005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 2}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "returns": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "piqPV-tzsX7OZPvbVgITkXW", "cancellation": null, "placed_at_ms": 1798703050014, "postage_state": "paid", "cancel_request": null}}, "request_id": "ii5pnpEXNJyvJB_DYDkAxf_Wnz5tG5R1QTzZF9Zhd6U", "fingerprint": "4XsAbpBjSkZYzez1qNyqSWXPzBoBlGvALTgi72JRxO8", "applied_at_ms": 1798703050014, "kept_until_ms": 1798789810014},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "ill0S9B5ZMEDuJ_5lwiMTFbrud6nCyiHfReshY3EUvI", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "lZEaBF-Bjj0MFMqXpbnkS4u3Hne2aBrfuIxGUm8R5mg", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "renamed": null, "version": 2, "category": 4, "keywords": ["lamp"], "pictures": ["b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 4}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798702925007, "kept_until_ms": 1798789685007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 7}}, "request_id": "o4dSzeg9xWFr5ZSM7dQ-blXW3WApcDVDHF6nqoFlgDY", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798702960005, "kept_until_ms": 1798789720005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 800, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "ooLZtqsSXiYMIRfmCXWQt0JI4JkahXczS0L1XHyBFPg", "fingerprint": "", "applied_at_ms": 1798703010007, "kept_until_ms": 1798703970007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "pMTnj1d3i19Exe1T3DCi4iJpIZ6MXIBXdI7rXmDZKQ8", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 4, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 4}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a2XjDe0k9qBTwNJsK0UKXIQ"}}}, "request_id": "rdZ_aR_r4gO7ZM3qSR4DzkjYe9c7igY3hWEeTl5udXY", "fingerprint": "", "applied_at_ms": 1798703050014, "kept_until_ms": 1798704010014},
{"outcome": {"ok": true, "value": {}}, "request_id": "s1BAvfv7wkE5p4MYBpny0fVO5to61qWy8hfauBQbiRc", "fingerprint": "", "applied_at_ms": 1798703015016, "kept_until_ms": 1798703975016},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798703010007, "postage_state": "paid", "cancel_request": null}}, "request_id": "sNEyWfII4Dx4JidN7_A3XknIIiS7eV2xkvre_QJgJ0U", "fingerprint": "NE7rsO4gFc84HZjMRFS7nuhnFvzEyH8HJH4g6Klu1rc", "applied_at_ms": 1798703010007, "kept_until_ms": 1798789770007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 5}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 3, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798702925007, "current_category": 4}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798702930008, "kept_until_ms": 1798789690008},
{"outcome": {"ok": true, "value": {"zones": [{"first": 500, "further": 100, "countries": ["US"]}], "pickup": []}}, "request_id": "wWyrRCJNVTflRRwL9Iox3TqOgHM3-95NKwBQq-MtlzM", "fingerprint": "JmLcMa49IBFLRXlf97cXuvQsz7n49QfmGSJZpaeraug", "applied_at_ms": 1798702965009, "kept_until_ms": 1798789725009},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798702925007, "kept_until_ms": 1798789685007},
{"outcome": {"ok": true, "value": {}}, "request_id": "x-7SV3j0qw5W58ou1UcKUYYxfSKJJSQw3Vb931GoKw8", "fingerprint": "tKJnbEVVwVb7FKvSVjifKuv9fmuOKCNyMOkT9ChUqCE", "applied_at_ms": 1798702965009, "kept_until_ms": 1798789725009},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "y1WAw51UTZUm_sMS0x-ZMkszTcL07CG7667EAtg8Wy4", "fingerprint": "", "applied_at_ms": 1798702950007, "kept_until_ms": 1798703910007},
{"outcome": {"ok": true, "value": {"id": 9, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "pv-B-gaJRafjdE-RXLcDVQo", "cancellation": null, "placed_at_ms": 1798703050014, "postage_state": "paid", "cancel_request": null}}, "request_id": "y8MdIb8nTuJBhnuiNi2293p_k31q7sWOQE-B-u_Ldpw", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798703050014, "kept_until_ms": 1798789810014},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}, {"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798703010007, "postage_state": "paid", "cancel_request": null}}, "request_id": "z9jXkJ9RL3zqy6A7Gh4ZX1Pg2rfCMTZSsbrpLWAmfTQ", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798703010007, "kept_until_ms": 1798789770007}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798702930008, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798702950007, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798702950007, "purchase_id": "nord/p3lTzSljMMdo9NkTJ7CkzHy", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798702950007, "purchase_id": "pd-ENY6TEpz7VIym7p1Y70z", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798702950007, "purchase_id": "pd-ENY6TEpz7VIym7p1Y70z", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798702955005, "purchase_id": "p4zWMcrHthZLzeump_lMgTg", "sale_serial": 6},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "seller_id": 2, "sold_at_ms": 1798703010007, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "sale_serial": 7},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798703050014, "purchase_id": "piqPV-tzsX7OZPvbVgITkXW", "sale_serial": 8},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 2, "refunded": 0, "returned": 1, "seller_id": 2, "sold_at_ms": 1798703050014, "purchase_id": "poxpGdaNeLwrlzT_7m-jBf9", "sale_serial": 9},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798703050014, "purchase_id": "pv-B-gaJRafjdE-RXLcDVQo", "sale_serial": 10}
]$rows$);
INSERT INTO state.seller_orders (id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms) SELECT id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms FROM jsonb_populate_recordset(NULL::state.seller_orders, $rows$[
{"id": 1, "lines": [{"sku": "", "name": "Red shoe", "sale": 2, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn", "cancellation": null, "placed_at_ms": 1798702950007, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 2, "lines": [{"sku": "", "name": "Novel", "sale": null, "price": 1190, "serial": 12, "shipped": 0, "category": 6, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0, "idAtPartner": "6-10"}], "state": "open", "is_due": false, "origin": {"sender": "nord/1", "partner": "nord"}, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": {"side": "buying", "wish": {"lines": [], "number": 0, "reason": ""}, "heard": 0, "parts": [], "mustAsk": false, "partner": "nord", "returns": 0, "revision": 1, "sellerId": 1}, "buyer_id": 1, "seller_id": null, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn", "cancellation": null, "placed_at_ms": 1798702950007, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 3, "lines": [{"sku": "", "name": "Red shoe", "sale": 3, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": {"side": "selling", "heard": 0, "partner": "nord", "revision": 1, "shipments": 0, "keepsAddress": false}, "buyer_id": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "nord/p3lTzSljMMdo9NkTJ7CkzHy", "cancellation": null, "placed_at_ms": 1798702950007, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 4, "lines": [{"sku": "", "name": "Red shoe", "sale": 4, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 2, "refunded": 1, "returned": 0, "cancelled": 1}, {"sku": "", "name": "Résumé folder", "sale": 5, "price": 950, "serial": 2, "shipped": 0, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pd-ENY6TEpz7VIym7p1Y70z", "cancellation": {"by": "marketplace", "state": "done", "reason": "It was refunded before it was delivered."}, "placed_at_ms": 1798702950007, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 5, "lines": [{"sku": "LAMP", "name": "New lamp", "sale": 6, "price": 5200, "serial": 7, "shipped": 0, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "p4zWMcrHthZLzeump_lMgTg", "cancellation": null, "placed_at_ms": 1798702955005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "cancelled": 1}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 800, "refunds": [], "returns": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}, {"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [{"atMs": 1798703010007, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "untold_to": null, "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poauPtdTZoa7FmNgnetSrEz", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798703010007, "refund_count": 2, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 500, "refunds": [], "returns": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "piqPV-tzsX7OZPvbVgITkXW", "cancellation": null, "placed_at_ms": 1798703050014, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": true},
{"id": 8, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "state": "open", "is_due": true, "origin": null, "pickup": null, "postage": 600, "refunds": [{"id": "order-8-1", "lines": [{"serial": 15, "quantity": 1}], "reason": "The seller has cancelled this order.", "isRestocked": true, "withPostage": false}], "returns": [], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [], "untold_to": null, "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "poxpGdaNeLwrlzT_7m-jBf9", "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798703050014, "refund_count": 1, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 9, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 500, "refunds": [], "returns": [], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [{"atMs": 1798703050014, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "a2XjDe0k9qBTwNJsK0UKXIQ", "is_restored": false, "purchase_id": "pv-B-gaJRafjdE-RXLcDVQo", "cancellation": null, "placed_at_ms": 1798703050014, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false}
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
{"id": 5, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "order_id": 5, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "p4zWMcrHthZLzeump_lMgTg", "placed_at_ms": 1798702955005}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 5, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "87a79536fa7ec542bfc4a5235e515fe854a3b9d5b6bc42c367e6eb99549b9fc3", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798702960005, "last_report": 3, "opened_at_ms": 1798702950007, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/phUZLUCwzPCttI-UOA-dOzn\",\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"wordsHash\\\":\\\"N3sIl7gzmswX\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}],\\\"followsOrders\\\":true}\",\"headers\":{\"content-digest\":\"sha-256=:xnUhL2n4njKpmq21aFiyiWh1S4SMiALZOAGksZsOn8M=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"2073e63c-fe07-4298-b731-ac4d5c76b0ae\",\"signature\":\"sig=:YkefUIzdmoB/+/ezgcmZom6yzm2pZZM10wbI3+HjLzXZvYhqQj6sSZgYSCeIJ9yb5egxKXCbQchTHUcMl0yxBA==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798702949;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:UqVOlB4SpxCsxEBVsNVBxoTWA8uPI5j88ORQGtUY9pc=:\",\"signature\":\"sig=:jQoe3qzAsnfFae2aR1j/wOj4Y3rz/vPqzh5HoktN+CwGVbA3sW3IC4zotdgSOCF02kZs+MEzp4ri2Gx5oQHzCg==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798702950;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1,\\\"price\\\":1190}],\\\"currencyDecimals\\\":2,\\\"parcels\\\":[{\\\"sellerId\\\":1,\\\"itemIds\\\":[\\\"6-10\\\"],\\\"postage\\\":0}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/phUZLUCwzPCttI-UOA-dOzn/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-10\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:W0aPSq0b45NNSVqrsqG+veVG3NqItcI3i+tpBJvjTC4=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"34234419-4b9d-4be9-bc68-62612d082e15\",\"signature\":\"sig=:1nWpFDWHGhUExD1jLYbBNmYZLVxozNbdlr9v05Ug4cbQgK2LxzF6uXFPrSzlFrqigXTutVwjV9pz3FPqDAtOAA==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798702950;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:oQjHd8Hf3psFXaO439+LxkiiSp6ex5g9ElNVrKfZCOI=:\",\"signature\":\"sig=:NPL8JtYMUt+esp0cuvWXBhJ4xpzgv0C3JMHSJx5Xp2VQbBO0VmuC1lVsjgv8k1d/stkgFF9Q/It6Juy5yboGCg==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798702950;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1}],\\\"postageOf\\\":[]}\"}}"], "is_untold": false, "purchase_id": "phUZLUCwzPCttI-UOA-dOzn"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p3lTzSljMMdo9NkTJ7CkzHy\",\"headers\":{\"content-digest\":\"sha-256=:qIifta3t/zbeS5o4Gr2iw7VTL3jVzmRUZDQwJSJ7poY=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"12b7f4d8-f284-4aac-ad94-9ee3ec527732\",\"signature\":\"sig=:L/ZifRrcllzkoIXZ4hsy49jRxylabec59pdZGsH4PnN1I+XiX1owph2JekzAkbkkL1/4RsEYdPQCxJokv7x7DQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798702951;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"wordsHash\\\":\\\"1HxWIDuLlrI4\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}],\\\"followsOrders\\\":true}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p3lTzSljMMdo9NkTJ7CkzHy/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"73520d02-8be8-48e2-bd0a-995bf94f4fd4\",\"signature\":\"sig=:/xDgX1E24WBObotCqmILYecY0c91hdJwMJQYPamBPbaQHp8t74sFfuSMSnmw9ZALxwVVb0c1txTChJKQfhcaBQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798702951;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "p3lTzSljMMdo9NkTJ7CkzHy"}
]$rows$);
