-- The database of products-0 in version 15, without its log.
-- Written by `npm run store-data -- 8e3fe86d`. Do not change it.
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
{"one": true, "bytes": "\\x4df0af6a020000db60fb2afb98000000000000000100000100000000db60fb2afb98012bac00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 146, "context": "\\x000000000000000100000000000000010100000000db60fb2afb98012bac00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 15}
]$rows$);
INSERT INTO state.balances (seller_id, at_ms, totals) SELECT seller_id, at_ms, totals FROM jsonb_populate_recordset(NULL::state.balances, $rows$[
{"at_ms": 1798809405008, "totals": {"onAccount": 750}, "seller_id": 0},
{"at_ms": 1798809420006, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "seller_id": 1},
{"at_ms": 1798809465015, "totals": {"goods": 12000, "paidOut": 4400, "pending": 4200, "postage": 2400, "adjusted": 1200, "available": 4600, "inTransit": 1200, "commission": 1200}, "seller_id": 2}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1},
{"vote": null, "serial": 15, "buyer_id": 2}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 37, "swept": 1, "copies": 3, "cursor": "myd0o29o.44", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809470010, "current_at_ms": 1798809470010}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 4, "characters": 709},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 5, "characters": 930},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 6, "characters": 1163},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 7, "characters": 1402},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 8, "characters": 1635},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 9, "characters": 1874},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"sku\":\"KET-1\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 10, "characters": 2113},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"handle\":\"tea-towel-1a124599\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 11, "characters": 2367},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 12, "characters": 2625},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 13, "characters": 3034},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\",\"pictures\":[\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 14, "characters": 3456},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 15, "characters": 3872},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\",\"pictures\":[\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"]}", "kind": "item", "at_ms": 1798809400526, "owner": 1, "number": 16, "characters": 4288},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809405008, "owner": 1, "number": 17, "characters": 4686},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809405008, "owner": 1, "number": 18, "characters": 4907},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809405008, "owner": 1, "number": 19, "characters": 5139},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798809405008, "owner": 1, "number": 20, "characters": 5555},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809405008, "owner": 1, "number": 21, "characters": 5977},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798809405008, "owner": null, "number": 22, "characters": 6197},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798809405008, "owner": 0, "number": 23, "characters": 6234},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798809405008, "owner": null, "number": 24, "characters": 6484},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798809405008, "owner": 0, "number": 25, "characters": 6713},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798809405008, "owner": null, "number": 26, "characters": 6963},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798809405008, "owner": 0, "number": 27, "characters": 7197},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:16:45.008Z\"}", "kind": "sale", "at_ms": 1798809405008, "owner": 0, "number": 28, "characters": 7447},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798809405008, "owner": 0, "number": 29, "characters": 7589},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798809410008, "owner": null, "number": 30, "characters": 7923},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:45.008Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798809410008, "owner": 0, "number": 31, "characters": 8158},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:50.008Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798809410008, "owner": 0, "number": 32, "characters": 8492},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:50.008Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798809410008, "owner": 0, "number": 33, "characters": 8744},
{"op": "ADD", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798809410008, "owner": null, "number": 34, "characters": 8996},
{"op": "ADD", "key": "nord/0-12", "data": "{\"id\":\"0-14\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798809410008, "owner": null, "number": 35, "characters": 9038},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798809410008, "owner": null, "number": 36, "characters": 9080},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798809410008, "owner": null, "number": 37, "characters": 9122},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 38, "characters": 9164},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798809415005, "owner": null, "number": 39, "characters": 9572},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 40, "characters": 9614},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"p2qCdfTxBqRuFEFpeDPV6Rk\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:16:55.005Z\"}", "kind": "sale", "at_ms": 1798809415005, "owner": 1, "number": 41, "characters": 10022},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798809415005, "owner": null, "number": 42, "characters": 10185},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 43, "characters": 10227},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 44, "characters": 10635},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/p41X0yOsO4hupJHEP7MXFky\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:16:55.005Z\"}", "kind": "sale", "at_ms": 1798809415005, "owner": 1, "number": 45, "characters": 11043},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 46, "characters": 11211},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 47, "characters": 11619},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 48, "characters": 11850},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pXvhIHvUdU1T9MBnjpGunpZ\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:16:55.005Z\"}", "kind": "sale", "at_ms": 1798809415005, "owner": 1, "number": 49, "characters": 12258},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 50, "characters": 12421},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pXvhIHvUdU1T9MBnjpGunpZ\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:16:55.005Z\"}", "kind": "sale", "at_ms": 1798809415005, "owner": 1, "number": 51, "characters": 12652},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 52, "characters": 12819},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 53, "characters": 13227},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pXvhIHvUdU1T9MBnjpGunpZ\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:16:55.005Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798809415005, "owner": 1, "number": 54, "characters": 13458},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 55, "characters": 13647},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 56, "characters": 14055},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 57, "characters": 14275},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809415005, "owner": 1, "number": 58, "characters": 14495},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809420006, "owner": 1, "number": 59, "characters": 14910},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:16:40.526Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798809420006, "owner": 1, "number": 60, "characters": 15325},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"pRGSZuOYnt9f9KRTNAKP0lh\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:00.006Z\"}", "kind": "sale", "at_ms": 1798809420006, "owner": 1, "number": 61, "characters": 15740},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2027-01-01T13:16:40.526Z\"}", "kind": "item", "at_ms": 1798809425008, "owner": 1, "number": 62, "characters": 15903},
{"op": "ADD", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809425008, "owner": 2, "number": 63, "characters": 16134},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809425008, "owner": 2, "number": 64, "characters": 16516},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809425008, "owner": 2, "number": 65, "characters": 17075},
{"op": "ADD", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:15.006Z\"}", "kind": "item", "at_ms": 1798809435006, "owner": 2, "number": 66, "characters": 17711},
{"op": "UPDATE", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:15.006Z\",\"hidden\":{\"by\":\"item\"}}", "kind": "item", "at_ms": 1798809440005, "owner": 2, "number": 67, "characters": 17933},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":4,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809440005, "owner": 2, "number": 68, "characters": 18178},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809440005, "owner": 2, "number": 69, "characters": 18813},
{"op": "ADD", "key": "7", "data": "{\"purchaseId\":\"puCwgfundLHiTYYUMO9pc4x\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:20.005Z\"}", "kind": "sale", "at_ms": 1798809440005, "owner": 2, "number": 70, "characters": 19448},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"puCwgfundLHiTYYUMO9pc4x\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:20.005Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798809440005, "owner": 2, "number": 71, "characters": 19616},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809440005, "owner": 2, "number": 72, "characters": 19797},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"puCwgfundLHiTYYUMO9pc4x\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:20.005Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798809445006, "owner": 2, "number": 73, "characters": 20432},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"puCwgfundLHiTYYUMO9pc4x\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:20.005Z\",\"refunded\":2,\"returned\":1}", "kind": "sale", "at_ms": 1798809445006, "owner": 2, "number": 74, "characters": 20626},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809465015, "owner": 2, "number": 75, "characters": 20820},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809465015, "owner": 2, "number": 76, "characters": 21455},
{"op": "ADD", "key": "8", "data": "{\"purchaseId\":\"pXxPMe0aTg0Kby-KytTSCA7\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:45.015Z\"}", "kind": "sale", "at_ms": 1798809465015, "owner": 2, "number": 77, "characters": 22090},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809465015, "owner": 2, "number": 78, "characters": 22258},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809465015, "owner": 2, "number": 79, "characters": 22893},
{"op": "ADD", "key": "9", "data": "{\"purchaseId\":\"pHguzJAYT0wvNDgvZn_aR3_\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:45.015Z\"}", "kind": "sale", "at_ms": 1798809465015, "owner": 2, "number": 80, "characters": 23528},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809465015, "owner": 2, "number": 81, "characters": 23696},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809465015, "owner": 2, "number": 82, "characters": 24331},
{"op": "ADD", "key": "10", "data": "{\"purchaseId\":\"pEZiin_DFpnGhFg7kqHUf4R\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:45.015Z\"}", "kind": "sale", "at_ms": 1798809465015, "owner": 2, "number": 83, "characters": 24966},
{"op": "UPDATE", "key": "9", "data": "{\"purchaseId\":\"pHguzJAYT0wvNDgvZn_aR3_\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-01T13:17:45.015Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798809470010, "owner": 2, "number": 84, "characters": 25134},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-01T13:17:05.008Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798809470010, "owner": 2, "number": 85, "characters": 25315}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798809480005}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "credit notes of 1 in 0", "value": 1},
{"name": "credit notes of 2 in 0", "value": 2},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 16},
{"name": "latest run", "value": 1798809465015},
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
{"tax": 0, "lines": [{"serial": 1, "quantity": 1}], "number": "1-C000001", "postage": 0, "entry_id": 5, "order_id": 4, "issued_at_ms": 1798809415005},
{"tax": 334, "lines": [{"serial": 15, "quantity": 1}], "number": "2-C000001", "postage": 0, "entry_id": 11, "order_id": 6, "issued_at_ms": 1798809445006},
{"tax": 333, "lines": [{"serial": 15, "quantity": 1}], "number": "2-C000002", "postage": 0, "entry_id": 12, "order_id": 6, "issued_at_ms": 1798809445006}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 85, "epoch": 1798809400526, "first": 1, "characters": 25950}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798809480005, "gap_to_ms": 1798809400526, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 15}
]$rows$);
INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden) SELECT serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "sku": null, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "hidden": null, "origin": null, "put_up": 10, "serial": 1, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 2, "count_id": "10", "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 2},
{"up": 0, "sku": null, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "hidden": null, "origin": null, "put_up": 10, "serial": 2, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 7, "count_id": "10", "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 7},
{"up": 0, "sku": "MUG 1", "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "hidden": null, "origin": null, "put_up": 15, "serial": 3, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "hidden": null, "origin": null, "put_up": 2, "serial": 4, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 9, "count_id": "10", "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 9},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "hidden": null, "origin": null, "put_up": 0, "serial": 5, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 3},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "hidden": null, "origin": null, "put_up": 0, "serial": 6, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 3},
{"up": 0, "sku": "LAMP", "down": 0, "held": 0, "name": "New lamp", "price": 5200, "hidden": null, "origin": null, "put_up": 10, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 4, "count_id": "10", "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 4},
{"up": 0, "sku": "KET-1", "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "hidden": null, "origin": null, "put_up": 4, "serial": 8, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "4", "keywords": ["kettle", "kitchen"], "pictures": [], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "hidden": null, "origin": null, "put_up": 12, "serial": 9, "stores": null, "details": {}, "listing": {"id": 1, "name": "Tea towel", "handle": "tea-towel-1a124599", "options": []}, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "12", "keywords": ["towel"], "pictures": [], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798809400526, "current_category": 5},
{"up": 0, "sku": "pen", "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "hidden": null, "origin": null, "put_up": 40, "serial": 10, "stores": null, "details": {}, "listing": null, "product": {"id": "pen", "fields": "{}"}, "renamed": {"from": "Pen", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": {"name": "Ballpoint", "isFinal": true, "keywords": [], "condition": "new"}, "created_at_ms": 1798809405008, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Crate", "price": 700, "hidden": null, "origin": null, "put_up": 0, "serial": 11, "stores": null, "details": null, "listing": null, "product": {"id": "gone", "fields": "{}"}, "renamed": null, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "older_offer": null, "created_at_ms": 1798809410008, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Novel", "price": 1190, "hidden": null, "origin": {"itemId": "6-10", "partner": "nord"}, "put_up": 9, "serial": 12, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 5, "category": 6, "count_id": null, "keywords": ["book"], "pictures": ["dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798809410008, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "hidden": null, "origin": {"itemId": "6-11", "partner": "nord"}, "put_up": 0, "serial": 13, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 6, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798809410008, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Toner", "price": 300, "hidden": null, "origin": {"itemId": "0-12", "partner": "nord"}, "put_up": 9, "serial": 14, "stores": null, "details": {}, "listing": null, "product": null, "renamed": {"from": "Ink", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798809410008, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Teapot, blue", "price": 2000, "hidden": null, "origin": null, "put_up": 10, "serial": 15, "stores": null, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 4, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798809425008, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item", "reason": "It is brass."}, "origin": null, "put_up": 10, "serial": 16, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798809435006, "current_category": 3}
]$rows$);
INSERT INTO state.ledger (id, seller_id, at_ms, kind, order_id, reference, note, change, totals) SELECT id, seller_id, at_ms, kind, order_id, reference, note, change, totals FROM jsonb_populate_recordset(NULL::state.ledger, $rows$[
{"id": 1, "kind": "on_account", "note": "3 × Pen", "at_ms": 1798809405008, "change": {"onAccount": 750}, "totals": {"onAccount": 750}, "order_id": null, "reference": "order:1", "seller_id": 0},
{"id": 2, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798809415005, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 2500, "pending": 2250, "commission": 250}, "order_id": 1, "reference": "1-000001", "seller_id": 1},
{"id": 3, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798809415005, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 5000, "pending": 4500, "commission": 500}, "order_id": 3, "reference": "1-000002", "seller_id": 1},
{"id": 4, "kind": "sale", "note": "2 × Red shoe, 1 × Résumé folder", "at_ms": 1798809415005, "change": {"goods": 5950, "pending": 5355, "commission": 595}, "totals": {"goods": 10950, "pending": 9855, "commission": 1095}, "order_id": 4, "reference": "1-000003", "seller_id": 1},
{"id": 5, "kind": "refund", "note": "1 × Red shoe", "at_ms": 1798809415005, "change": {"goods": -2500, "pending": -2250, "commission": -250}, "totals": {"goods": 8450, "pending": 7605, "commission": 845}, "order_id": 4, "reference": "1-C000001", "seller_id": 1},
{"id": 6, "kind": "counter", "note": "1 × New lamp", "at_ms": 1798809420006, "change": {"atCounter": 5200}, "totals": {"goods": 8450, "pending": 7605, "atCounter": 5200, "commission": 845}, "order_id": null, "reference": "1/2", "seller_id": 1},
{"id": 7, "kind": "sale", "note": "2 × New lamp", "at_ms": 1798809420006, "change": {"goods": 10400, "pending": 9360, "commission": 1040}, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "order_id": 5, "reference": "1-000004", "seller_id": 1},
{"id": 8, "kind": "sale", "note": "4 × Teapot, blue", "at_ms": 1798809440005, "change": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "totals": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 9, "kind": "release", "note": "", "at_ms": 1798809440005, "change": {"pending": -6200, "available": 6200}, "totals": {"goods": 8000, "pending": 1800, "postage": 800, "available": 6200, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 10, "kind": "hold", "note": "", "at_ms": 1798809440005, "change": {"pending": 1800, "available": -1800}, "totals": {"goods": 8000, "pending": 3600, "postage": 800, "available": 4400, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 11, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798809445006, "change": {"goods": -2000, "pending": -1800, "commission": -200}, "totals": {"goods": 6000, "pending": 1800, "postage": 800, "available": 4400, "commission": 600}, "order_id": 6, "reference": "2-C000001", "seller_id": 2},
{"id": 12, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798809445006, "change": {"goods": -2000, "pending": -1800, "commission": -200}, "totals": {"goods": 4000, "postage": 800, "available": 4400, "commission": 400}, "order_id": 6, "reference": "2-C000002", "seller_id": 2},
{"id": 13, "kind": "payout", "note": "", "at_ms": 1798809445006, "change": {"available": -4400, "inTransit": 4400}, "totals": {"goods": 4000, "postage": 800, "inTransit": 4400, "commission": 400}, "order_id": null, "reference": "RKNQXS7FZ0-2", "seller_id": 2},
{"id": 14, "kind": "paid", "note": "Transfer 1", "at_ms": 1798809455009, "change": {"paidOut": 4400, "inTransit": -4400}, "totals": {"goods": 4000, "paidOut": 4400, "postage": 800, "commission": 400}, "order_id": null, "reference": "RKNQXS7FZ0-2", "seller_id": 2},
{"id": 15, "kind": "adjustment", "note": "A prize", "at_ms": 1798809460005, "change": {"adjusted": 1200, "available": 1200}, "totals": {"goods": 4000, "paidOut": 4400, "postage": 800, "adjusted": 1200, "available": 1200, "commission": 400}, "order_id": null, "reference": "", "seller_id": 2},
{"id": 16, "kind": "payout", "note": "", "at_ms": 1798809465015, "change": {"available": -1200, "inTransit": 1200}, "totals": {"goods": 4000, "paidOut": 4400, "postage": 800, "adjusted": 1200, "inTransit": 1200, "commission": 400}, "order_id": null, "reference": "RCJ28RK7KK-2", "seller_id": 2},
{"id": 17, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798809465015, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 6000, "paidOut": 4400, "pending": 2300, "postage": 1300, "adjusted": 1200, "inTransit": 1200, "commission": 600}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 18, "kind": "sale", "note": "2 × Teapot, blue", "at_ms": 1798809465015, "change": {"goods": 4000, "pending": 4200, "postage": 600, "commission": 400}, "totals": {"goods": 10000, "paidOut": 4400, "pending": 6500, "postage": 1900, "adjusted": 1200, "inTransit": 1200, "commission": 1000}, "order_id": 8, "reference": "2-000003", "seller_id": 2},
{"id": 19, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798809465015, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 12000, "paidOut": 4400, "pending": 8800, "postage": 2400, "adjusted": 1200, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2},
{"id": 20, "kind": "release", "note": "", "at_ms": 1798809465015, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4400, "pending": 6500, "postage": 2400, "adjusted": 1200, "available": 2300, "inTransit": 1200, "commission": 1200}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 21, "kind": "release", "note": "", "at_ms": 1798809465015, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4400, "pending": 4200, "postage": 2400, "adjusted": 1200, "available": 4600, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2}
]$rows$);
INSERT INTO state.listings (seller_id, handle, id, serials) SELECT seller_id, handle, id, serials FROM jsonb_populate_recordset(NULL::state.listings, $rows$[
{"id": 1, "handle": "tea-towel-1a124599", "serials": [9], "seller_id": 1},
{"id": 2, "handle": "teapot", "serials": [15], "seller_id": 2}
]$rows$);
INSERT INTO state.mails (id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem) SELECT id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem FROM jsonb_populate_recordset(NULL::state.mails, $rows$[
{"id": 22, "role": "buyer", "cause": {"by": "seller", "kind": "cancellation", "text": "Broken", "about": "8", "lines": [{"itemId": "5-15", "quantity": 1}]}, "problem": "", "attempts": 0, "due_at_ms": 1798809470010, "account_id": 2, "caused_at_ms": 1798809470010}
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
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798809425008, "bankCode": ""}, "legal": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "seller_id": 2, "has_bounced": false, "is_withheld": false, "commission_ppm": null}
]$rows$);
INSERT INTO state.payout_runs (id, made_at_ms, groups, minimum, after_seller_id, series) SELECT id, made_at_ms, groups, minimum, after_seller_id, series FROM jsonb_populate_recordset(NULL::state.payout_runs, $rows$[
{"id": "RCJ28RK7KK", "groups": 1, "series": 0, "minimum": 1, "made_at_ms": 1798809465015, "after_seller_id": null},
{"id": "RKNQXS7FZ0", "groups": 1, "series": 0, "minimum": 1, "made_at_ms": 1798809445006, "after_seller_id": null}
]$rows$);
INSERT INTO state.payouts (run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms) SELECT run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms FROM jsonb_populate_recordset(NULL::state.payouts, $rows$[
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798809425008, "bankCode": ""}, "state": "open", "amount": 1200, "reason": "", "run_id": "RCJ28RK7KK", "reference": "", "seller_id": 2, "made_at_ms": 1798809465015, "marked_at_ms": null},
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798809425008, "bankCode": ""}, "state": "paid", "amount": 4400, "reason": "", "run_id": "RKNQXS7FZ0", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798809445006, "marked_at_ms": 1798809455009}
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
{"refund_id": "rR-VXBLlMaMxbO5n_ts9HLe"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "6f0a780f469fbb08", "kind": "start", "sold": [], "at_ms": 1798809418811, "number": 1, "store_id": 1},
{"id": "27fb8d2a66b8a84a", "kind": "sale", "sold": [{"from": {"own": 1, "online": 0, "corrected": 0}, "name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798809420539, "number": 2, "store_id": 1},
{"id": "562d44f17735ce47", "kind": "accept", "sold": [], "at_ms": 1798809423186, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms, delivery) SELECT purchase_id, state, buyer_id, lines, changed_at_ms, delivery FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "nord/p41X0yOsO4hupJHEP7MXFky", "changed_at_ms": 1798809415005},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "order:1", "changed_at_ms": 1798809405008},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "delivery": null, "purchase_id": "order:2", "changed_at_ms": 1798809410008},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk", "changed_at_ms": 1798809415005},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "delivery": null, "purchase_id": "p9HFgwHUNjuD97lesFOvLnS", "changed_at_ms": 1798809415005},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}, "purchase_id": "pEZiin_DFpnGhFg7kqHUf4R", "changed_at_ms": 1798809465015},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 600, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}, "purchase_id": "pHguzJAYT0wvNDgvZn_aR3_", "changed_at_ms": 1798809465015},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pRGSZuOYnt9f9KRTNAKP0lh", "changed_at_ms": 1798809420006},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pXvhIHvUdU1T9MBnjpGunpZ", "changed_at_ms": 1798809415005},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}, "purchase_id": "pXxPMe0aTg0Kby-KytTSCA7", "changed_at_ms": 1798809465015},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 800, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "changed_at_ms": 1798809440005}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 3, "cursor": "myd0o29o.24", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809415005, "current_at_ms": 1798809415005}}, "request_id": "0212c362-bb02-48a3-9851-e79f6e830d4e", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 3, "cursor": "myd0o29o.17", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798809410008, "current_at_ms": 1798809410008}}, "request_id": "03169a28-2ebf-4df9-824b-9387b8824bd8", "fingerprint": "", "applied_at_ms": 1798809410008, "kept_until_ms": 1798810370008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 34, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809460005, "current_at_ms": 1798809460005}}, "request_id": "0761ff3e-3439-4bdc-a669-5c1031b217ca", "fingerprint": "", "applied_at_ms": 1798809460005, "kept_until_ms": 1798810420005},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "details": "due", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "0d1d710a-d7d5-4cc5-82d5-829f89e08515", "fingerprint": "", "applied_at_ms": 1798809400526, "kept_until_ms": 1798810360526},
{"outcome": {"ok": true, "value": {}}, "request_id": "0jZDiBZTrZ1M0DwH8PzwKMU8-7OYr8YzbhwvlstDqPc", "fingerprint": "JB3m-_ZqInd8eJGpS3dxdGeifrRT4Tsp7U9dXKIGDJo", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {}}, "request_id": "1137c585a918989f73800b71930c4485d9a9bee974e88a84f036a3c55a4d2f89", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798809410008, "kept_until_ms": 1798896170008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 3, "cursor": "myd0o29o.22", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809415005, "current_at_ms": 1798809415005}}, "request_id": "14001829-8995-4a23-9e33-a9d4f57ed6ca", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "myd0o29o.8", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798809405008, "current_at_ms": 1798809405008}}, "request_id": "1450eb64-27ea-4fef-9f1a-d77996ee1530", "fingerprint": "", "applied_at_ms": 1798809405008, "kept_until_ms": 1798810365008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 28, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809450005, "current_at_ms": 1798809450005}}, "request_id": "19237d45-6b94-430f-bf27-c8f76de9fb56", "fingerprint": "", "applied_at_ms": 1798809450005, "kept_until_ms": 1798810410005},
{"outcome": {"ok": true, "value": {}}, "request_id": "19e25c74-fae5-4699-b294-9ed1ef00b7fb", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {}}, "request_id": "232bc6ec-6940-4e27-82dd-f9234c55fded", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "held", "amount": 0, "is_due": true, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p41X0yOsO4hupJHEP7MXFky"}}, "request_id": "24ed05a5-793b-4705-b7bc-365ca13ca4e4", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {}}, "request_id": "29ftrQ6IhAjdyeZNucmx6-O4gBxS0jgwH_CmGWkZ2Bw", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 800, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": null, "placed_at_ms": 1798809440005, "postage_state": "paid", "cancel_request": null}}, "request_id": "2SpcgucjYAxdLXSRwWVD_J_Hsb-VcMKWUnXKMlZtt08", "fingerprint": "2cc5I-Kr6TwZhaBAWFPVp8q31_AbIzk3shQF1Vy1aUg", "applied_at_ms": 1798809440005, "kept_until_ms": 1798896200005},
{"outcome": {"ok": true, "value": {}}, "request_id": "2ae376e3651bf7d95321007df364db6092c59ded4c2a53cc0a4f87fbb9cf11c1", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798809410008, "kept_until_ms": 1798896170008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 600, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "2dl0bpSuu4_rJmv9iwYioRNSbnG66ei4UjH-oizPpU0", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {}}, "request_id": "2e07bb3673ec67a1bdbd04b464bc3cd5f86204b673a6d88659896cc6cb65074e", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 3, "cursor": "myd0o29o.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809420006, "current_at_ms": 1798809420006}}, "request_id": "376bf973-0749-466b-bf99-3976a1afab4c", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {}}, "request_id": "38057ee5-ff03-4874-b513-27faf13bf170", "fingerprint": "", "applied_at_ms": 1798809455009, "kept_until_ms": 1798810415009},
{"outcome": {"ok": true, "value": {}}, "request_id": "3abf9cfb-a3a7-4267-9c80-a2df487e4e60", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 23, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809435006, "current_at_ms": 1798809435006}}, "request_id": "3c61f8a2-0b51-4754-ac6d-e435c3ea3e58", "fingerprint": "", "applied_at_ms": 1798809435006, "kept_until_ms": 1798810395006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 7}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798809415005, "kept_until_ms": 1798896175005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 33, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809460005, "current_at_ms": 1798809460005}}, "request_id": "43a0407d-14d6-42c2-ac60-cfd9dc605e35", "fingerprint": "", "applied_at_ms": 1798809460005, "kept_until_ms": 1798810420005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 30, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809455009, "current_at_ms": 1798809455009}}, "request_id": "498ea522-613e-4ccf-a449-41befbe0b8bd", "fingerprint": "", "applied_at_ms": 1798809455009, "kept_until_ms": 1798810415009},
{"outcome": {"ok": true, "value": {}}, "request_id": "49980ffeab10a94a47bf4dd32b67deb29a6db697fdac4ac424604f3b71dd3200", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {}}, "request_id": "49wiRNsNagul6YblJO66VaTsIi58jh5QvGjOJg3vJ9E", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 1, "cursor": "myd0o29o.14", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 1, "heard_at_ms": 1798809410008, "current_at_ms": 1798809410008}}, "request_id": "4c92863c-8627-494c-b319-a4a108d8de46", "fingerprint": "", "applied_at_ms": 1798809410008, "kept_until_ms": 1798810370008},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "4wZfwgjOLVqHHd1nTWbh8-jKGMn_eARfY1khzEc1vMY", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798809415005, "kept_until_ms": 1798896175005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 29, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809450005, "current_at_ms": 1798809450005}}, "request_id": "54f504d5-eade-4f63-871a-3df7c98205ae", "fingerprint": "", "applied_at_ms": 1798809450005, "kept_until_ms": 1798810410005},
{"outcome": {"ok": true, "value": {}}, "request_id": "5e36f7d2-4f54-4cdf-9dd8-62844f913a39", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p41X0yOsO4hupJHEP7MXFky"}}, "request_id": "61be2fef-69cd-45bd-a024-67bf3b623f4f", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 17, "swept": 1, "copies": 3, "cursor": "myd0o29o.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809425008, "current_at_ms": 1798809425008}}, "request_id": "67ebd4de-871a-4de2-aac8-11265aec91d0", "fingerprint": "", "applied_at_ms": 1798809425008, "kept_until_ms": 1798810385008},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "6ce143ed-a3db-451e-8fa4-d54d97c63c9c", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 22, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809435006, "current_at_ms": 1798809435006}}, "request_id": "70e2199b-d980-495c-bbe7-71c90513f96c", "fingerprint": "", "applied_at_ms": 1798809435006, "kept_until_ms": 1798810395006},
{"outcome": {"ok": true, "value": {}}, "request_id": "70fea2ac85b32b6e1d916b0eaae3d8f73a0ce5711207b0f67dc53a933ea3c823", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {}}, "request_id": "74ff0c52-e36e-4d8b-bf17-aff8cdf96386", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 20, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809430010, "current_at_ms": 1798809430010}}, "request_id": "75a7a97a-3d95-402f-aa27-4e0ca0fcfbd5", "fingerprint": "", "applied_at_ms": 1798809430010, "kept_until_ms": 1798810390010},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "held", "amount": 0, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk"}}, "request_id": "7601d11a-a0c1-49ac-a88e-4eeb53af247c", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "held"}}, "request_id": "7GuY-ymXKrh9crxNbFub3gnoBHqjEOpx6fpBt-g_7Bk", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "7cde9c9d-72a2-44bc-8619-34fb107e5719", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {}}, "request_id": "839ce1901f10906c80c5b5a72365041bbf9d532318ce283000099ed5e3eaa4b7", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 0, "cursor": "myd0o29o.12", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798809410008, "current_at_ms": 1798809410008}}, "request_id": "86e210d0-c96f-4431-b3d5-4d6a92b60970", "fingerprint": "", "applied_at_ms": 1798809410008, "kept_until_ms": 1798810370008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "myd0o29o.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798809400526, "current_at_ms": 1798809400526}}, "request_id": "8860a15f-5aca-4325-b15a-1a4ddcfdb2c3", "fingerprint": "", "applied_at_ms": 1798809400526, "kept_until_ms": 1798810360526},
{"outcome": {"ok": true, "value": {"payout": {"state": "paid", "amount": 4400, "reason": "", "run_id": "RKNQXS7FZ0", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798809445006, "marked_at_ms": 1798809455009}, "isChanged": true}}, "request_id": "88aea795-a50f-4dec-ace9-27e28e8a7320", "fingerprint": "", "applied_at_ms": 1798809455009, "kept_until_ms": 1798810415009},
{"outcome": {"ok": true, "value": {"load": 1, "step": 21, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809430010, "current_at_ms": 1798809430010}}, "request_id": "88ebe777-b5bf-4aea-aa23-afc07e228c1f", "fingerprint": "", "applied_at_ms": 1798809430010, "kept_until_ms": 1798810390010},
{"outcome": {"ok": true, "value": {}}, "request_id": "8962d7cf-4940-4039-901d-5cffeb1bc646", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 3, "cursor": "myd0o29o.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809415005, "current_at_ms": 1798809415005}}, "request_id": "89fa2c71-8599-4e3c-a806-3359ca50ed3c", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {}}, "request_id": "8NYVROJ7b-isz7WT08k64q0lp9kAyrTCTZtTQ9i6orI", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 27, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809445006, "current_at_ms": 1798809445006}}, "request_id": "915770ee-6b0f-4c44-a212-b1b95c623469", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "myd0o29o.35", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809420006, "current_at_ms": 1798809420006}}, "request_id": "92a88f71-0cc3-4206-bd2c-9fc899e9b644", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 35, "swept": 1, "copies": 3, "cursor": "myd0o29o.42", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809465015, "current_at_ms": 1798809465015}}, "request_id": "92e968a7-526e-4bbe-846f-d01f635da74e", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {}}, "request_id": "9303a83783f948100718796b1cc6fb17d12bfdb9875d03dcc559904b772317bc", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798809410008, "kept_until_ms": 1798896170008},
{"outcome": {"ok": true, "value": {}}, "request_id": "961c277d-3f8d-45c9-9b78-bf70b4b32ec7", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {}}, "request_id": "9b0fd7dc5952dae0fe56761ca057c8815bfa7abf03d98335f848eb1fb63d8171", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk"}}, "request_id": "9e3e28c2-559b-48a3-9806-b66527def104", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "returns": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pXxPMe0aTg0Kby-KytTSCA7", "cancellation": null, "placed_at_ms": 1798809465015, "postage_state": "paid", "cancel_request": null}}, "request_id": "A94lVEe_HjJXKpNkaHSIkswRfzQAVfVdjry-neC2tf4", "fingerprint": "4XsAbpBjSkZYzez1qNyqSWXPzBoBlGvALTgi72JRxO8", "applied_at_ms": 1798809465015, "kept_until_ms": 1798896225015},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 7}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 600, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "B0S-bdiIRw3NuZzdZ65httZpNEsJmbHqV-_yryfhJUE", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "CXd4ucdWMgIbrr-eXS-qrAjKk_Z-RX3sEt4-xd7GrGk", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 800, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "DH71qkjWmh4Z2JpUoHGVVRtw3oKu-7cF9yT1-59EWh8", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 2}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 3, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 5}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "renamed": null, "version": 1, "category": 5, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798809425008, "current_category": 5}}, "request_id": "LG2ahJ-sLCjDwDSqsUry-f62eiU1Q7YUXq12oJUkbwI", "fingerprint": "jrzymauuRwSF7CSYlaQ8LnM0z8WhweIULnhUGABIYVg", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798809440005, "postage_state": "paid", "cancel_request": null}}, "request_id": "M4aLjU7xGXRQMgt0zi00hkcjvnDmLp3mNY99Or1HZio", "fingerprint": "NE7rsO4gFc84HZjMRFS7nuhnFvzEyH8HJH4g6Klu1rc", "applied_at_ms": 1798809440005, "kept_until_ms": 1798896200005},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2027-01", "state": "held"}}, "request_id": "MKe5bpudCC4y0OUw7DcFzQrbUmde0qyTrTsJ2elpvDo", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 3, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798809425008, "current_category": 5}}, "request_id": "N8gCjLdZhELsRCAfdyyUnQ7NhoPs_02Ti8SLOB9vQv8", "fingerprint": "pvPdQufkaN38foZwMj9e7amOTpnQTb4R3pY5H_i45sk", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 1, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}, {"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798809440005, "postage_state": "paid", "cancel_request": null}}, "request_id": "PMCTHyDc39tximiozw5TZdgzA2eW9Uwjzx6TMqHhFQg", "fingerprint": "gDjvpeGaycHxFlaOFSoiA-HCXd9-7eX563yr6E4C9XQ", "applied_at_ms": 1798809440005, "kept_until_ms": 1798896200005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 2, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798809425008, "current_category": 5}}, "request_id": "QA2lNxxaeWdCXVgg0rcmLzjpzWgLNMMH4ZuROjwsJpw", "fingerprint": "qaD88FpgDxGYrydh_j87fOMc8eLkvQOS9YYxHt052cM", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {"zones": [{"first": 500, "further": 100, "countries": ["US"]}], "pickup": []}}, "request_id": "RowZjDG-eZv9SoDM72yj2hZVrEaY8qhRmSPIOBFT8Yk", "fingerprint": "JmLcMa49IBFLRXlf97cXuvQsz7n49QfmGSJZpaeraug", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "renamed": null, "version": 2, "category": 9, "keywords": ["手机"], "pictures": ["1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 9}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 7}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 9}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 4, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 9}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"up": 1, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 2}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798809415005, "kept_until_ms": 1798896175005},
{"outcome": {"ok": true, "value": {"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pXxPMe0aTg0Kby-KytTSCA7", "cancellation": null, "placed_at_ms": 1798809465015, "postage_state": "paid", "cancel_request": null}}, "request_id": "Z0dpp2vitIvx59aA4uaNaZJhtK9r-Ml61fbPI-u172s", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798809465015, "kept_until_ms": 1798896225015},
{"outcome": {"ok": true, "value": {"id": 9, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "returns": [], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pEZiin_DFpnGhFg7kqHUf4R", "cancellation": null, "placed_at_ms": 1798809465015, "postage_state": "paid", "cancel_request": null}}, "request_id": "_jmoZ0vRJwdg8e7hkcHjVLBOvGKJZaR-KEBNmaIsSu0", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798809465015, "kept_until_ms": 1798896225015},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798809415005, "kept_until_ms": 1798896175005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 18, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809425008, "current_at_ms": 1798809425008}}, "request_id": "a4f4fc6e-0339-49b8-93aa-b7684c2bf13d", "fingerprint": "", "applied_at_ms": 1798809425008, "kept_until_ms": 1798810385008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "myd0o29o.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798809400526, "current_at_ms": 1798809400526}}, "request_id": "a57bef45-251a-4db6-9d10-6f0132c70136", "fingerprint": "", "applied_at_ms": 1798809400526, "kept_until_ms": 1798810360526},
{"outcome": {"ok": true, "value": {}}, "request_id": "a9091c8f-4ea4-4b5f-84bb-2210da411bfb", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2027-01", "state": "confirmed"}}, "request_id": "aWKxPHSykcm_8X51ZAZw4eyeiIFXNW10cRVNvgbZOT0", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {}}, "request_id": "af66aa2d-e6cc-40dd-a2d2-cfc7f13173ec", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}, {"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798809440005, "postage_state": "paid", "cancel_request": null}}, "request_id": "anIbpxfpeMvvCIS3FMR0-Lnvury4db5duDulSftkZRY", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798809440005, "kept_until_ms": 1798896200005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 3, "cursor": "myd0o29o.18", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798809410008, "current_at_ms": 1798809410008}}, "request_id": "b0e85c07-dc69-450f-a4ef-dabcb53b0455", "fingerprint": "", "applied_at_ms": 1798809410008, "kept_until_ms": 1798810370008},
{"outcome": {"ok": true, "value": {}}, "request_id": "bV3ua8Qv1HzApoItku9aOfwW-UeUkbeqFdY2L9Af50A", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 3, "cursor": "myd0o29o.20", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809410008, "current_at_ms": 1798809410008}}, "request_id": "baa6f7b3-37ec-494a-8a36-cd55049dfd96", "fingerprint": "", "applied_at_ms": 1798809410008, "kept_until_ms": 1798810370008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "myd0o29o.9", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798809405008, "current_at_ms": 1798809405008}}, "request_id": "c4bd20d5-975a-4ca7-a756-64fb25c57617", "fingerprint": "", "applied_at_ms": 1798809405008, "kept_until_ms": 1798810365008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 19, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809425008, "current_at_ms": 1798809425008}}, "request_id": "c54dac75-23c4-4daa-a8b1-4ab669bd97f0", "fingerprint": "", "applied_at_ms": 1798809425008, "kept_until_ms": 1798810385008},
{"outcome": {"ok": true, "value": {}}, "request_id": "cc525960-bc3c-4a56-9edb-2f6535f370ca", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {}}, "request_id": "cde57f6a-313e-4b9b-9b36-b7b687e864ed", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {}}, "request_id": "d2b536a1-6802-45df-8c8b-e2b7734ad98b_change", "fingerprint": "", "applied_at_ms": 1798809460005, "kept_until_ms": 1798810420005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item"}, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798809435006, "current_category": 3}}, "request_id": "d5590f13-c2e7-4ee2-b37c-6ecf0f534b35_hide-3-16", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 26, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809445006, "current_at_ms": 1798809445006}}, "request_id": "d9047234-b120-40d3-bb9f-66203e192c61", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "dryVWPq_u-rYSG3cp6fiA1KXT_tk643BeVrhU6D7Cns", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {"load": 1, "step": 31, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809455009, "current_at_ms": 1798809455009}}, "request_id": "e57603cd-aae6-4f79-a3ab-d4738060aea6", "fingerprint": "", "applied_at_ms": 1798809455009, "kept_until_ms": 1798810415009},
{"outcome": {"ok": true, "value": {}}, "request_id": "eXDkrSzXuARpk9GQT_gyi-F-9mmFt2PiLib3G9uEmjY", "fingerprint": "tKJnbEVVwVb7FKvSVjifKuv9fmuOKCNyMOkT9ChUqCE", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 37, "swept": 1, "copies": 3, "cursor": "myd0o29o.44", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809470010, "current_at_ms": 1798809470010}}, "request_id": "eae05963-c8f5-4063-a8d1-34f7fa2f216d", "fingerprint": "", "applied_at_ms": 1798809470010, "kept_until_ms": 1798810430010},
{"outcome": {"ok": true, "value": {}}, "request_id": "eb587bd0-4786-4803-b0d4-f9ee08af028c", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 32, "swept": 1, "copies": 3, "cursor": "myd0o29o.40", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809460005, "current_at_ms": 1798809460005}}, "request_id": "ecdc6200-df1a-4f14-ac16-0132f52687aa", "fingerprint": "", "applied_at_ms": 1798809460005, "kept_until_ms": 1798810420005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 2, "cursor": "myd0o29o.16", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809410008, "current_at_ms": 1798809410008}}, "request_id": "efeed770-311c-4f96-9f0a-1b0f01cc2ce7", "fingerprint": "", "applied_at_ms": 1798809410008, "kept_until_ms": 1798810370008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 24, "swept": 1, "copies": 3, "cursor": "myd0o29o.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809440005, "current_at_ms": 1798809440005}}, "request_id": "f479dce3-b013-4ec2-b6de-f928b3ba99f0", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {}}, "request_id": "f7df37ec-c6c7-4804-8013-a85bb00737dc", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 25, "swept": 1, "copies": 3, "cursor": "myd0o29o.39", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809440005, "current_at_ms": 1798809440005}}, "request_id": "f8ae97ae-60de-4b7b-9110-1764a858b855", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "fLahFS0vunSg-kKgpx9COGAukdQP7NKsJuMMlIb8CKY", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 7}}, "request_id": "fU4FQWGppiBQilAPFjGCL5cqtHEbD2I5hKRzVptRiDk", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798809425008, "kept_until_ms": 1798896185008},
{"outcome": {"ok": true, "value": {"load": 1, "step": 36, "swept": 1, "copies": 3, "cursor": "myd0o29o.44", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798809465015, "current_at_ms": 1798809465015}}, "request_id": "fbf636b0-a356-4fd1-8104-d762f78ba1a2", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {}}, "request_id": "fc4202ae-00e9-4c7a-8311-a380ce73205f", "fingerprint": "", "applied_at_ms": 1798809425008, "kept_until_ms": 1798810385008},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 2}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "kQHTF3DO0ly-hmFc1bOEVtpCGFFK4wUAm3N2ud_vgi8", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed"}}, "request_id": "nO3pogtVDKsFhsQYp8xoEJP98qmyPHqsAzu0_5pACZU", "fingerprint": "", "applied_at_ms": 1798809420006, "kept_until_ms": 1798810380006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "renamed": null, "version": 2, "category": 4, "keywords": ["lamp"], "pictures": ["b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 4}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "oUztC97ACUDFoxYTv61sL846UC96ElnoGGK3lola9DM", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 4, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 4}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798809405008, "kept_until_ms": 1798896165008},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "pxDlSEk1uz9_gK1eSQNr8XFAy_dI69QeVZg_WM_xYow", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "held", "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "qKv9ZdjvCWS20jgfAaIVnurGeE0GenDln0JQK_pQRp8", "fingerprint": "", "applied_at_ms": 1798809465015, "kept_until_ms": 1798810425015},
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "rw4YS6kb-LlU9Gkp47bI4eMOPuk83feQKvUyq_BUcIU", "fingerprint": "gvS8kUhFqoDsQz5qESoevhdxn3InqcOYHgYtDYOfrbU", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {}}, "request_id": "s1BAvfv7wkE5p4MYBpny0fVO5to61qWy8hfauBQbiRc", "fingerprint": "", "applied_at_ms": 1798809445006, "kept_until_ms": 1798810405006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 5}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798809435006, "current_category": 3}}, "request_id": "twQhlw63UmCrShUDTr2J7FKFnQjmQyf3urwHHFDpPQY", "fingerprint": "SY4FC-FRbPuq7L6leq9QlC9pwWvxWTxgrUn2yzySrn4", "applied_at_ms": 1798809435006, "kept_until_ms": 1798896195006},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798809440005, "postage_state": "paid", "cancel_request": null}}, "request_id": "tzFhJOEAM_90PhMj5KcKDeZ6yePb7P-MpWAyNKE11Xs", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798809440005, "kept_until_ms": 1798896200005},
{"outcome": {"ok": true, "value": {"id": 8, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 600, "returns": [], "sharing": null, "seller_id": 2, "shipments": [], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pHguzJAYT0wvNDgvZn_aR3_", "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798809465015, "postage_state": "paid", "cancel_request": null}}, "request_id": "uRh4kKeguMoLBvqeNaRStohCEowxIXgTyWg69wvYdug", "fingerprint": "rfjtTtus4mwy0jYKybRipnqCEs5Mq56OIM16mjoeoZk", "applied_at_ms": 1798809470010, "kept_until_ms": 1798896230010},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 3, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798809400526, "current_category": 4}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798809400526, "kept_until_ms": 1798896160526},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "xT6bW_0tVPVFUDkLrKWrEHyGl0tfrhSyFY1DRSqfepU", "fingerprint": "", "applied_at_ms": 1798809415005, "kept_until_ms": 1798810375005},
{"outcome": {"ok": true, "value": {"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "returns": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}], "sharing": null, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798809440005, "postage_state": "paid", "cancel_request": null}}, "request_id": "z028CDDJ4wXbpbuqao-d8_zRYP4Q9TWAFrbQQHc09uQ", "fingerprint": "FOUbEBWiOnLhUS2aXLpzKa4s0aYOxxcapEPcx6cFQSQ", "applied_at_ms": 1798809440005, "kept_until_ms": 1798896200005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "delivery": {"sellers": [{"postage": 800, "sellerId": 2}], "addressId": "aEznEs3r-5GRd8mw_fSJVdw"}}}, "request_id": "zYgo_8yZdIT1OjLdiPzWChAmWiD2ZoEUOGovzLwl1uo", "fingerprint": "", "applied_at_ms": 1798809440005, "kept_until_ms": 1798810400005}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798809405008, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798809415005, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798809415005, "purchase_id": "nord/p41X0yOsO4hupJHEP7MXFky", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798809415005, "purchase_id": "pXvhIHvUdU1T9MBnjpGunpZ", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798809415005, "purchase_id": "pXvhIHvUdU1T9MBnjpGunpZ", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798809420006, "purchase_id": "pRGSZuOYnt9f9KRTNAKP0lh", "sale_serial": 6},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "seller_id": 2, "sold_at_ms": 1798809440005, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "sale_serial": 7},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798809465015, "purchase_id": "pXxPMe0aTg0Kby-KytTSCA7", "sale_serial": 8},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 2, "refunded": 0, "returned": 1, "seller_id": 2, "sold_at_ms": 1798809465015, "purchase_id": "pHguzJAYT0wvNDgvZn_aR3_", "sale_serial": 9},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798809465015, "purchase_id": "pEZiin_DFpnGhFg7kqHUf4R", "sale_serial": 10}
]$rows$);
INSERT INTO state.seller_orders (id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms) SELECT id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms FROM jsonb_populate_recordset(NULL::state.seller_orders, $rows$[
{"id": 1, "lines": [{"sku": "", "name": "Red shoe", "sale": 2, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk", "cancellation": null, "placed_at_ms": 1798809415005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 2, "lines": [{"sku": "", "name": "Novel", "sale": null, "price": 1190, "serial": 12, "shipped": 0, "category": 6, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0, "idAtPartner": "6-10"}], "state": "open", "is_due": false, "origin": {"sender": "nord/1", "partner": "nord"}, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": {"side": "buying", "wish": {"lines": [], "number": 0, "reason": ""}, "heard": 0, "parts": [], "mustAsk": false, "partner": "nord", "returns": 0, "revision": 1, "sellerId": 1}, "buyer_id": 1, "seller_id": null, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk", "cancellation": null, "placed_at_ms": 1798809415005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 3, "lines": [{"sku": "", "name": "Red shoe", "sale": 3, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": {"side": "selling", "heard": 0, "partner": "nord", "revision": 1, "shipments": 0, "keepsAddress": false}, "buyer_id": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "nord/p41X0yOsO4hupJHEP7MXFky", "cancellation": null, "placed_at_ms": 1798809415005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 4, "lines": [{"sku": "", "name": "Red shoe", "sale": 4, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 2, "refunded": 1, "returned": 0, "cancelled": 1}, {"sku": "", "name": "Résumé folder", "sale": 5, "price": 950, "serial": 2, "shipped": 0, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pXvhIHvUdU1T9MBnjpGunpZ", "cancellation": {"by": "marketplace", "state": "done", "reason": "It was refunded before it was delivered."}, "placed_at_ms": 1798809415005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 5, "lines": [{"sku": "LAMP", "name": "New lamp", "sale": 6, "price": 5200, "serial": 7, "shipped": 0, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pRGSZuOYnt9f9KRTNAKP0lh", "cancellation": null, "placed_at_ms": 1798809420006, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "cancelled": 1}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 800, "refunds": [], "returns": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}, {"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [{"atMs": 1798809440005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "untold_to": null, "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "puCwgfundLHiTYYUMO9pc4x", "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798809440005, "refund_count": 2, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 500, "refunds": [], "returns": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pXxPMe0aTg0Kby-KytTSCA7", "cancellation": null, "placed_at_ms": 1798809465015, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": true},
{"id": 8, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "state": "open", "is_due": true, "origin": null, "pickup": null, "postage": 600, "refunds": [{"id": "order-8-1", "lines": [{"serial": 15, "quantity": 1}], "reason": "The seller has cancelled this order.", "isRestocked": true, "withPostage": false}], "returns": [], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [], "untold_to": null, "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pHguzJAYT0wvNDgvZn_aR3_", "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798809465015, "refund_count": 1, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 9, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 500, "refunds": [], "returns": [], "sharing": null, "buyer_id": 2, "seller_id": 2, "shipments": [{"atMs": 1798809465015, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "aEznEs3r-5GRd8mw_fSJVdw", "is_restored": false, "purchase_id": "pEZiin_DFpnGhFg7kqHUf4R", "cancellation": null, "placed_at_ms": 1798809465015, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false}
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
{"id": 5, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "order_id": 5, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "pRGSZuOYnt9f9KRTNAKP0lh", "placed_at_ms": 1798809420006}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 5, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "5e86d1e333ee931e84bca319a5741160422338c93476f638180a7b25bf90fe08", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798809420006, "last_report": 3, "opened_at_ms": 1798809415005, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p2qCdfTxBqRuFEFpeDPV6Rk\",\"body\":\"{\\\"month\\\":\\\"2027-01\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"wordsHash\\\":\\\"N3sIl7gzmswX\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}],\\\"followsOrders\\\":true}\",\"headers\":{\"content-digest\":\"sha-256=:QvzsfdEEmCvFpHxRnvx3KvnTrSyF7GcRf/rv7cnO+s8=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"cce11b60-a4a7-469c-a85e-88a3ae889829\",\"signature\":\"sig=:DCzSBtL8tp/U6XpNi7602YeIsOXR8Yjb3CZqCzBofHB6jL1VRzBkh3Y90/RsSL8pBuS0LeffH6TEgM6t7BbWBw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798809415;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:UqVOlB4SpxCsxEBVsNVBxoTWA8uPI5j88ORQGtUY9pc=:\",\"signature\":\"sig=:5q5CxF3vGJFLwFN5NZzAKYtCEDtC+CfpO7HJMnSwfsprk/lEOhlUWbfTdpMGJZrydX2w2swAuv5Z6BNC2e++CA==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798809415;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1,\\\"price\\\":1190}],\\\"currencyDecimals\\\":2,\\\"parcels\\\":[{\\\"sellerId\\\":1,\\\"itemIds\\\":[\\\"6-10\\\"],\\\"postage\\\":0}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p2qCdfTxBqRuFEFpeDPV6Rk/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-10\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:W0aPSq0b45NNSVqrsqG+veVG3NqItcI3i+tpBJvjTC4=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"69518bc6-9509-42cc-9575-ac53210ea62d\",\"signature\":\"sig=:1XbX+DZUHFV3ypCpMAqAYvK94nPIGIpOSJ9HtZ2CCRVmakDG7qi3y8lZVArA1Lv8xKLy0lvbJKG1bvCgNj3hBw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798809415;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:oQjHd8Hf3psFXaO439+LxkiiSp6ex5g9ElNVrKfZCOI=:\",\"signature\":\"sig=:hXL17NcmFwFGZyULY8fquIIY6nYHLqAS6ME2CElbFY1U5rj/j/57Wwa+ZCCrA8eGKcq7fbDAVN+AMnPm364IBg==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798809415;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1}],\\\"postageOf\\\":[]}\"}}"], "is_untold": false, "purchase_id": "p2qCdfTxBqRuFEFpeDPV6Rk"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p41X0yOsO4hupJHEP7MXFky\",\"headers\":{\"content-digest\":\"sha-256=:TQLx05glo1/RQUND0Y4zNg8q+VD/+UQD0JCU7V667JI=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"b331745c-2f24-4300-9625-f3561bfbcd8a\",\"signature\":\"sig=:OMCZeY0QYpks5a18BTpjrLl7AtlzZvFo/jgEmcPI2cIXr6qDus5ZHgOwdidOBax1qLn6EX2uB0iWai95uuNJBg==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798809416;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2027-01\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"wordsHash\\\":\\\"1HxWIDuLlrI4\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}],\\\"followsOrders\\\":true}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p41X0yOsO4hupJHEP7MXFky/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"4fe9c774-a089-4b93-a4ae-8f7e2f6f0c9e\",\"signature\":\"sig=:avejwSYnn9/qsuN3iQVPIEXNt+sLJTlAsNMcELvhnwzKjO21Q8OZKNtt8HyAXqWjOPAL/qxYTS0/K/Xm7fXiBw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798809416;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "p41X0yOsO4hupJHEP7MXFky"}
]$rows$);
