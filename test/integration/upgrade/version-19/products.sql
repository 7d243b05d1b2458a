-- The database of products-0 in version 19, without its log.
-- Written by `npm run store-data -- 04d54b9f`. Do not change it.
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
CREATE TABLE state.leftover_pictures (
  place bigint NOT NULL,
  hashes jsonb NOT NULL,
  CONSTRAINT leftover_pictures_pkey PRIMARY KEY (place)
);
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
CREATE TABLE state.picture_generation (
  one boolean NOT NULL,
  owner text COLLATE "C",
  number bigint NOT NULL,
  inherited jsonb NOT NULL,
  taken_over jsonb NOT NULL,
  CONSTRAINT picture_generation_one_check CHECK (one),
  CONSTRAINT picture_generation_pkey PRIMARY KEY (one)
);
CREATE TABLE state.picture_objects (
  hash text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  generation text COLLATE "C" NOT NULL,
  CONSTRAINT picture_objects_pkey PRIMARY KEY (hash)
);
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
CREATE TABLE state.released_objects (
  hash text COLLATE "C" NOT NULL,
  generation text COLLATE "C" NOT NULL,
  released_at_ms bigint NOT NULL,
  CONSTRAINT released_objects_pkey PRIMARY KEY (hash, generation)
);
CREATE INDEX released_objects_by_time ON state.released_objects USING btree (released_at_ms);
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
  holiday jsonb,
  CONSTRAINT sellers_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.setup_rule (
  one boolean NOT NULL,
  is_required boolean NOT NULL,
  reviewed_up_to bigint,
  CONSTRAINT setup_rule_one_check CHECK (one),
  CONSTRAINT setup_rule_pkey PRIMARY KEY (one)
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
{"one": true, "bytes": "\\xc6703e49020000e3a594aa6e97000000000000000100000100000000e3a594aa6e97012bac00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 133, "context": "\\x000000000000000100000000000000010100000000e3a594aa6e97012bac00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 19}
]$rows$);
INSERT INTO state.balances (seller_id, at_ms, totals) SELECT seller_id, at_ms, totals FROM jsonb_populate_recordset(NULL::state.balances, $rows$[
{"at_ms": 1798898015007, "totals": {"onAccount": 750}, "seller_id": 0},
{"at_ms": 1798898030005, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "seller_id": 1},
{"at_ms": 1798898055006, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8300, "postage": 2300, "adjusted": 1200, "available": 500, "inTransit": 1200, "commission": 1200}, "seller_id": 2}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1},
{"vote": null, "serial": 15, "buyer_id": 2}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 28, "swept": 1, "copies": 3, "cursor": "myehf6fu.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898055006, "current_at_ms": 1798898055006}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 4, "characters": 709},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 5, "characters": 930},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 6, "characters": 1163},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 7, "characters": 1402},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798898008006, "owner": 1, "number": 8, "characters": 1635},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 9, "characters": 1874},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"sku\":\"KET-1\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 10, "characters": 2113},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"handle\":\"tea-towel-1a124599\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 11, "characters": 2367},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 12, "characters": 2625},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 13, "characters": 3034},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\",\"pictures\":[\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 14, "characters": 3456},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 15, "characters": 3872},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\",\"pictures\":[\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"]}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 16, "characters": 4288},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 17, "characters": 4686},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 18, "characters": 4907},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 19, "characters": 5139},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 20, "characters": 5555},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898010011, "owner": 1, "number": 21, "characters": 5977},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798898010011, "owner": null, "number": 22, "characters": 6197},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798898010011, "owner": 0, "number": 23, "characters": 6234},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798898015007, "owner": null, "number": 24, "characters": 6484},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798898015007, "owner": 0, "number": 25, "characters": 6713},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798898015007, "owner": null, "number": 26, "characters": 6963},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798898015007, "owner": 0, "number": 27, "characters": 7197},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:35.007Z\"}", "kind": "sale", "at_ms": 1798898015007, "owner": 0, "number": 28, "characters": 7447},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798898015007, "owner": 0, "number": 29, "characters": 7589},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798898015007, "owner": null, "number": 30, "characters": 7923},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798898015007, "owner": 0, "number": 31, "characters": 8158},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:40.006Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798898020006, "owner": 0, "number": 32, "characters": 8492},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:40.006Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798898020006, "owner": 0, "number": 33, "characters": 8744},
{"op": "ADD", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798898020006, "owner": null, "number": 34, "characters": 8996},
{"op": "ADD", "key": "nord/0-12", "data": "{\"id\":\"0-14\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798898020006, "owner": null, "number": 35, "characters": 9038},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798898020006, "owner": null, "number": 36, "characters": 9080},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798898020006, "owner": null, "number": 37, "characters": 9122},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898020006, "owner": 1, "number": 38, "characters": 9164},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798898020006, "owner": null, "number": 39, "characters": 9572},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898020006, "owner": 1, "number": 40, "characters": 9614},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"pzNzCfUZo6vfPD8ynuu8FpM\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:40.006Z\"}", "kind": "sale", "at_ms": 1798898020006, "owner": 1, "number": 41, "characters": 10022},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798898020006, "owner": null, "number": 42, "characters": 10185},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898020006, "owner": 1, "number": 43, "characters": 10227},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 44, "characters": 10635},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/pFoVkk_qMprLaTIWbMZYIkH\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:45.006Z\"}", "kind": "sale", "at_ms": 1798898025006, "owner": 1, "number": 45, "characters": 11043},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 46, "characters": 11211},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 47, "characters": 11619},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 48, "characters": 11850},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pyIgibnocDyXl-U4xG3rZhr\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:45.006Z\"}", "kind": "sale", "at_ms": 1798898025006, "owner": 1, "number": 49, "characters": 12258},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 50, "characters": 12421},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pyIgibnocDyXl-U4xG3rZhr\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:45.006Z\"}", "kind": "sale", "at_ms": 1798898025006, "owner": 1, "number": 51, "characters": 12652},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 52, "characters": 12819},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 53, "characters": 13227},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pyIgibnocDyXl-U4xG3rZhr\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:45.006Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798898025006, "owner": 1, "number": 54, "characters": 13458},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 55, "characters": 13634},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pyIgibnocDyXl-U4xG3rZhr\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:45.006Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798898025006, "owner": 1, "number": 56, "characters": 14042},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 57, "characters": 14231},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 58, "characters": 14451},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898025006, "owner": 1, "number": 59, "characters": 14671},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898030005, "owner": 1, "number": 60, "characters": 15086},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:30.011Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798898030005, "owner": 1, "number": 61, "characters": 15501},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"pYcXSGr4pKN0myG2Txf3zAI\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:53:50.005Z\"}", "kind": "sale", "at_ms": 1798898030005, "owner": 1, "number": 62, "characters": 15916},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2027-01-02T13:53:28.006Z\"}", "kind": "item", "at_ms": 1798898035004, "owner": 1, "number": 63, "characters": 16079},
{"op": "ADD", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898035004, "owner": 2, "number": 64, "characters": 16310},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898035004, "owner": 2, "number": 65, "characters": 16692},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898035004, "owner": 2, "number": 66, "characters": 17251},
{"op": "ADD", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:54:00.006Z\"}", "kind": "item", "at_ms": 1798898040006, "owner": 2, "number": 67, "characters": 17887},
{"op": "UPDATE", "key": "3-16", "data": "{\"id\":\"3-16\",\"sellerId\":2,\"name\":\"Gold watch\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:54:00.006Z\",\"hidden\":{\"by\":\"item\"}}", "kind": "item", "at_ms": 1798898045005, "owner": 2, "number": 68, "characters": 18109},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":4,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898045005, "owner": 2, "number": 69, "characters": 18354},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898045005, "owner": 2, "number": 70, "characters": 18989},
{"op": "ADD", "key": "7", "data": "{\"purchaseId\":\"pQ2aEaMpXGrBZFDP4aGlXoR\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:05.005Z\"}", "kind": "sale", "at_ms": 1798898045005, "owner": 2, "number": 71, "characters": 19624},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"pQ2aEaMpXGrBZFDP4aGlXoR\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:05.005Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798898045005, "owner": 2, "number": 72, "characters": 19792},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898045005, "owner": 2, "number": 73, "characters": 19973},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"pQ2aEaMpXGrBZFDP4aGlXoR\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:05.005Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798898045005, "owner": 2, "number": 74, "characters": 20608},
{"op": "UPDATE", "key": "7", "data": "{\"purchaseId\":\"pQ2aEaMpXGrBZFDP4aGlXoR\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":4,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:05.005Z\",\"refunded\":2,\"returned\":1}", "kind": "sale", "at_ms": 1798898045005, "owner": 2, "number": 75, "characters": 20802},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 76, "characters": 20996},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 77, "characters": 21631},
{"op": "ADD", "key": "8", "data": "{\"purchaseId\":\"pgXqRsiQpVDkV5iGP6yCRKJ\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:15.006Z\"}", "kind": "sale", "at_ms": 1798898055006, "owner": 2, "number": 78, "characters": 22266},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 79, "characters": 22434},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 80, "characters": 23069},
{"op": "ADD", "key": "9", "data": "{\"purchaseId\":\"pZMcoa3o7gu7y7tdqlVl0Ai\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:15.006Z\"}", "kind": "sale", "at_ms": 1798898055006, "owner": 2, "number": 81, "characters": 23704},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 82, "characters": 23872},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 83, "characters": 24507},
{"op": "ADD", "key": "10", "data": "{\"purchaseId\":\"p1tLZmhSy7gsNyBGTODzMri\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":1,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:15.006Z\"}", "kind": "sale", "at_ms": 1798898055006, "owner": 2, "number": 84, "characters": 25142},
{"op": "UPDATE", "key": "9", "data": "{\"purchaseId\":\"pZMcoa3o7gu7y7tdqlVl0Ai\",\"itemId\":\"5-15\",\"name\":\"Teapot, blue\",\"quantity\":2,\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"soldAt\":\"2027-01-02T13:54:15.006Z\",\"returned\":1}", "kind": "sale", "at_ms": 1798898055006, "owner": 2, "number": 85, "characters": 25310},
{"op": "UPDATE", "key": "5-15", "data": "{\"id\":\"5-15\",\"sellerId\":2,\"name\":\"Teapot, blue\",\"category\":5,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":2000,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2027-01-02T13:53:55.004Z\",\"picture\":\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"description\":\"Holds a litre.\",\"barcode\":\"4006381333931\",\"pictures\":[\"/pictures/1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583\",\"/pictures/f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257\"],\"handle\":\"teapot\",\"listing\":{\"id\":\"2\",\"name\":\"Teapot\"},\"options\":[{\"name\":\"Colour\",\"value\":\"blue\"}]}", "kind": "item", "at_ms": 1798898055006, "owner": 2, "number": 86, "characters": 25491}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 1, "stamp_ms": 1798898060007}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "credit notes of 1 in 0", "value": 1},
{"name": "credit notes of 2 in 0", "value": 2},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 16},
{"name": "latest run", "value": 1798898055006},
{"name": "ledger_entry", "value": 27},
{"name": "listing", "value": 2},
{"name": "mail", "value": 25},
{"name": "next reminders", "value": 1798901625006},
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
{"tax": 0, "lines": [{"serial": 1, "quantity": 1}], "taxes": null, "number": "1-C000001", "postage": 0, "entry_id": 5, "order_id": 4, "adjustment": null, "issued_at_ms": 1798898025006},
{"tax": 350, "lines": [{"serial": 15, "quantity": 1}], "taxes": null, "number": "2-C000001", "postage": 100, "entry_id": 15, "order_id": 6, "adjustment": null, "issued_at_ms": 1798898045005},
{"tax": 334, "lines": [{"serial": 15, "quantity": 1}], "taxes": null, "number": "2-C000002", "postage": 0, "entry_id": 16, "order_id": 6, "adjustment": null, "issued_at_ms": 1798898045005}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 86, "epoch": 1798898008006, "first": 1, "characters": 26126}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798898060007, "gap_to_ms": 1798898008006, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 19}
]$rows$);
INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden) SELECT serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "sku": null, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "hidden": null, "origin": null, "put_up": 10, "serial": 1, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 2, "count_id": "10", "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898008006, "current_category": 2},
{"up": 0, "sku": null, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "hidden": null, "origin": null, "put_up": 10, "serial": 2, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 7, "count_id": "10", "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898008006, "current_category": 7},
{"up": 0, "sku": "MUG 1", "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "hidden": null, "origin": null, "put_up": 15, "serial": 3, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898008006, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "hidden": null, "origin": null, "put_up": 2, "serial": 4, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 9, "count_id": "10", "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898008006, "current_category": 9},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "hidden": null, "origin": null, "put_up": 0, "serial": 5, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798898008006, "current_category": 3},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "hidden": null, "origin": null, "put_up": 0, "serial": 6, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798898008006, "current_category": 3},
{"up": 0, "sku": "LAMP", "down": 0, "held": 0, "name": "New lamp", "price": 5200, "hidden": null, "origin": null, "put_up": 10, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 4, "count_id": "10", "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898010011, "current_category": 4},
{"up": 0, "sku": "KET-1", "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "hidden": null, "origin": null, "put_up": 4, "serial": 8, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "4", "keywords": ["kettle", "kitchen"], "pictures": [], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898010011, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "hidden": null, "origin": null, "put_up": 12, "serial": 9, "stores": null, "details": {}, "listing": {"id": 1, "name": "Tea towel", "handle": "tea-towel-1a124599", "options": []}, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "12", "keywords": ["towel"], "pictures": [], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798898010011, "current_category": 5},
{"up": 0, "sku": "pen", "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "hidden": null, "origin": null, "put_up": 40, "serial": 10, "stores": null, "details": {}, "listing": null, "product": {"id": "pen", "fields": "{}"}, "renamed": {"from": "Pen", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": {"name": "Ballpoint", "isFinal": true, "keywords": [], "condition": "new"}, "created_at_ms": 1798898010011, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Crate", "price": 700, "hidden": null, "origin": null, "put_up": 0, "serial": 11, "stores": null, "details": null, "listing": null, "product": {"id": "gone", "fields": "{}"}, "renamed": null, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "older_offer": null, "created_at_ms": 1798898020006, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Novel", "price": 1190, "hidden": null, "origin": {"itemId": "6-10", "partner": "nord"}, "put_up": 9, "serial": 12, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 5, "category": 6, "count_id": null, "keywords": ["book"], "pictures": ["dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798898020006, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "hidden": null, "origin": {"itemId": "6-11", "partner": "nord"}, "put_up": 0, "serial": 13, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 6, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798898020006, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Toner", "price": 300, "hidden": null, "origin": {"itemId": "0-12", "partner": "nord"}, "put_up": 9, "serial": 14, "stores": null, "details": {}, "listing": null, "product": null, "renamed": {"from": "Ink", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798898020006, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Teapot, blue", "price": 2000, "hidden": null, "origin": null, "put_up": 10, "serial": 15, "stores": null, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 4, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798898035004, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item", "reason": "It is brass."}, "origin": null, "put_up": 10, "serial": 16, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "is_removed": false, "older_offer": null, "created_at_ms": 1798898040006, "current_category": 3}
]$rows$);
INSERT INTO state.ledger (id, seller_id, at_ms, kind, order_id, reference, note, change, totals) SELECT id, seller_id, at_ms, kind, order_id, reference, note, change, totals FROM jsonb_populate_recordset(NULL::state.ledger, $rows$[
{"id": 1, "kind": "on_account", "note": "3 × Pen", "at_ms": 1798898015007, "change": {"onAccount": 750}, "totals": {"onAccount": 750}, "order_id": null, "reference": "order:1", "seller_id": 0},
{"id": 2, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798898020006, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 2500, "pending": 2250, "commission": 250}, "order_id": 1, "reference": "1-000001", "seller_id": 1},
{"id": 3, "kind": "sale", "note": "1 × Red shoe", "at_ms": 1798898025006, "change": {"goods": 2500, "pending": 2250, "commission": 250}, "totals": {"goods": 5000, "pending": 4500, "commission": 500}, "order_id": 3, "reference": "1-000002", "seller_id": 1},
{"id": 4, "kind": "sale", "note": "2 × Red shoe, 1 × Résumé folder", "at_ms": 1798898025006, "change": {"goods": 5950, "pending": 5355, "commission": 595}, "totals": {"goods": 10950, "pending": 9855, "commission": 1095}, "order_id": 4, "reference": "1-000003", "seller_id": 1},
{"id": 5, "kind": "refund", "note": "1 × Red shoe", "at_ms": 1798898025006, "change": {"goods": -2500, "pending": -2250, "commission": -250}, "totals": {"goods": 8450, "pending": 7605, "commission": 845}, "order_id": 4, "reference": "1-C000001", "seller_id": 1},
{"id": 6, "kind": "counter", "note": "1 × New lamp", "at_ms": 1798898025006, "change": {"atCounter": 5200}, "totals": {"goods": 8450, "pending": 7605, "atCounter": 5200, "commission": 845}, "order_id": null, "reference": "1/2", "seller_id": 1},
{"id": 7, "kind": "sale", "note": "2 × New lamp", "at_ms": 1798898030005, "change": {"goods": 10400, "pending": 9360, "commission": 1040}, "totals": {"goods": 18850, "pending": 16965, "atCounter": 5200, "commission": 1885}, "order_id": 5, "reference": "1-000004", "seller_id": 1},
{"id": 8, "kind": "sale", "note": "4 × Teapot, blue", "at_ms": 1798898045005, "change": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "totals": {"goods": 8000, "pending": 8000, "postage": 800, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 9, "kind": "release", "note": "", "at_ms": 1798898045005, "change": {"pending": -6200, "available": 6200}, "totals": {"goods": 8000, "pending": 1800, "postage": 800, "available": 6200, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 10, "kind": "hold", "note": "", "at_ms": 1798898045005, "change": {"pending": 100, "available": -100}, "totals": {"goods": 8000, "pending": 1900, "postage": 800, "available": 6100, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 11, "kind": "hold", "note": "", "at_ms": 1798898045005, "change": {"pending": 2500, "available": -2500}, "totals": {"goods": 8000, "pending": 4400, "postage": 800, "available": 3600, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 12, "kind": "release", "note": "", "at_ms": 1798898045005, "change": {"pending": -2500, "available": 2500}, "totals": {"goods": 8000, "pending": 1900, "postage": 800, "available": 6100, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 13, "kind": "hold", "note": "", "at_ms": 1798898045005, "change": {"pending": 2500, "available": -2500}, "totals": {"goods": 8000, "pending": 4400, "postage": 800, "available": 3600, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 14, "kind": "release", "note": "", "at_ms": 1798898045005, "change": {"pending": -700, "available": 700}, "totals": {"goods": 8000, "pending": 3700, "postage": 800, "available": 4300, "commission": 800}, "order_id": 6, "reference": "2-000001", "seller_id": 2},
{"id": 15, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798898045005, "change": {"goods": -2000, "pending": -1900, "postage": -100, "commission": -200}, "totals": {"goods": 6000, "pending": 1800, "postage": 700, "available": 4300, "commission": 600}, "order_id": 6, "reference": "2-C000001", "seller_id": 2},
{"id": 16, "kind": "refund", "note": "1 × Teapot, blue", "at_ms": 1798898045005, "change": {"goods": -2000, "pending": -1800, "commission": -200}, "totals": {"goods": 4000, "postage": 700, "available": 4300, "commission": 400}, "order_id": 6, "reference": "2-C000002", "seller_id": 2},
{"id": 17, "kind": "payout", "note": "", "at_ms": 1798898045005, "change": {"available": -4300, "inTransit": 4300}, "totals": {"goods": 4000, "postage": 700, "inTransit": 4300, "commission": 400}, "order_id": null, "reference": "REJ06N1TER-2", "seller_id": 2},
{"id": 18, "kind": "paid", "note": "Transfer 1", "at_ms": 1798898050010, "change": {"paidOut": 4300, "inTransit": -4300}, "totals": {"goods": 4000, "paidOut": 4300, "postage": 700, "commission": 400}, "order_id": null, "reference": "REJ06N1TER-2", "seller_id": 2},
{"id": 19, "kind": "adjustment", "note": "A prize", "at_ms": 1798898055006, "change": {"adjusted": 1200, "available": 1200}, "totals": {"goods": 4000, "paidOut": 4300, "postage": 700, "adjusted": 1200, "available": 1200, "commission": 400}, "order_id": null, "reference": "", "seller_id": 2},
{"id": 20, "kind": "payout", "note": "", "at_ms": 1798898055006, "change": {"available": -1200, "inTransit": 1200}, "totals": {"goods": 4000, "paidOut": 4300, "postage": 700, "adjusted": 1200, "inTransit": 1200, "commission": 400}, "order_id": null, "reference": "R92ARW2643-2", "seller_id": 2},
{"id": 21, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798898055006, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 6000, "paidOut": 4300, "pending": 2300, "postage": 1200, "adjusted": 1200, "inTransit": 1200, "commission": 600}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 22, "kind": "sale", "note": "2 × Teapot, blue", "at_ms": 1798898055006, "change": {"goods": 4000, "pending": 4200, "postage": 600, "commission": 400}, "totals": {"goods": 10000, "paidOut": 4300, "pending": 6500, "postage": 1800, "adjusted": 1200, "inTransit": 1200, "commission": 1000}, "order_id": 8, "reference": "2-000003", "seller_id": 2},
{"id": 23, "kind": "sale", "note": "1 × Teapot, blue", "at_ms": 1798898055006, "change": {"goods": 2000, "pending": 2300, "postage": 500, "commission": 200}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8800, "postage": 2300, "adjusted": 1200, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2},
{"id": 24, "kind": "release", "note": "", "at_ms": 1798898055006, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 6500, "postage": 2300, "adjusted": 1200, "available": 2300, "inTransit": 1200, "commission": 1200}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 25, "kind": "hold", "note": "", "at_ms": 1798898055006, "change": {"pending": 2300, "available": -2300}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8800, "postage": 2300, "adjusted": 1200, "inTransit": 1200, "commission": 1200}, "order_id": 7, "reference": "2-000002", "seller_id": 2},
{"id": 26, "kind": "release", "note": "", "at_ms": 1798898055006, "change": {"pending": -2300, "available": 2300}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 6500, "postage": 2300, "adjusted": 1200, "available": 2300, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2},
{"id": 27, "kind": "hold", "note": "", "at_ms": 1798898055006, "change": {"pending": 1800, "available": -1800}, "totals": {"goods": 12000, "paidOut": 4300, "pending": 8300, "postage": 2300, "adjusted": 1200, "available": 500, "inTransit": 1200, "commission": 1200}, "order_id": 9, "reference": "2-000004", "seller_id": 2}
]$rows$);
INSERT INTO state.listings (seller_id, handle, id, serials) SELECT seller_id, handle, id, serials FROM jsonb_populate_recordset(NULL::state.listings, $rows$[
{"id": 1, "handle": "tea-towel-1a124599", "serials": [9], "seller_id": 1},
{"id": 2, "handle": "teapot", "serials": [15], "seller_id": 2}
]$rows$);
INSERT INTO state.mails (id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem) SELECT id, role, account_id, cause, caused_at_ms, attempts, due_at_ms, problem FROM jsonb_populate_recordset(NULL::state.mails, $rows$[
{"id": 22, "role": "buyer", "cause": {"kind": "shipment", "about": "7", "number": 1}, "problem": "", "attempts": 0, "due_at_ms": 1798898055006, "account_id": 2, "caused_at_ms": 1798898055006},
{"id": 23, "role": "seller", "cause": {"kind": "return", "about": "7", "number": 1}, "problem": "", "attempts": 0, "due_at_ms": 1798898055006, "account_id": 2, "caused_at_ms": 1798898055006},
{"id": 24, "role": "buyer", "cause": {"kind": "shipment", "about": "9", "number": 1}, "problem": "", "attempts": 0, "due_at_ms": 1798898055006, "account_id": 2, "caused_at_ms": 1798898055006},
{"id": 25, "role": "buyer", "cause": {"by": "seller", "kind": "cancellation", "text": "Broken", "about": "8", "lines": [{"itemId": "5-15", "quantity": 1}]}, "problem": "", "attempts": 0, "due_at_ms": 1798898055006, "account_id": 2, "caused_at_ms": 1798898055006}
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
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798898035004, "bankCode": ""}, "legal": {"name": "Pots Ltd", "taxId": "", "taxPpm": 200000, "addressLines": ["Leeds"]}, "seller_id": 2, "has_bounced": false, "is_withheld": false, "commission_ppm": null, "waits_until_ms": null}
]$rows$);
INSERT INTO state.payout_runs (id, made_at_ms, groups, minimum, after_seller_id, series, fetches) SELECT id, made_at_ms, groups, minimum, after_seller_id, series, fetches FROM jsonb_populate_recordset(NULL::state.payout_runs, $rows$[
{"id": "R92ARW2643", "groups": 1, "series": 0, "fetches": null, "minimum": 1, "made_at_ms": 1798898055006, "after_seller_id": null},
{"id": "REJ06N1TER", "groups": 1, "series": 0, "fetches": [{"atMs": 1798898050010, "serial": 7, "operator": ""}], "minimum": 1, "made_at_ms": 1798898045005, "after_seller_id": null}
]$rows$);
INSERT INTO state.payouts (run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms) SELECT run_id, seller_id, amount, state, bank, reference, reason, made_at_ms, marked_at_ms FROM jsonb_populate_recordset(NULL::state.payouts, $rows$[
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798898035004, "bankCode": ""}, "state": "open", "amount": 1200, "reason": "", "run_id": "R92ARW2643", "reference": "", "seller_id": 2, "made_at_ms": 1798898055006, "marked_at_ms": null},
{"bank": {"holder": "Pots Ltd", "number": "DE89370400440532013000", "setAtMs": 1798898035004, "bankCode": ""}, "state": "paid", "amount": 4300, "reason": "", "run_id": "REJ06N1TER", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798898045005, "marked_at_ms": 1798898050010}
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
{"refund_id": "rwWy079LpyPw3wPuOi-Ovik"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "f2dd4bc4fd29324f", "kind": "start", "sold": [], "at_ms": 1798898028998, "number": 1, "store_id": 1},
{"id": "2776d9cba729fda9", "kind": "sale", "sold": [{"from": {"own": 1, "online": 0, "corrected": 0}, "name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798898029912, "number": 2, "store_id": 1},
{"id": "8adf2d35e3882bf1", "kind": "accept", "sold": [], "at_ms": 1798898032247, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms, delivery) SELECT purchase_id, state, buyer_id, lines, changed_at_ms, delivery FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "nord/pFoVkk_qMprLaTIWbMZYIkH", "changed_at_ms": 1798898025006},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "order:1", "changed_at_ms": 1798898015007},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "delivery": null, "purchase_id": "order:2", "changed_at_ms": 1798898015007},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a01OjpEIaGuxg-ywtr6Axag"}, "purchase_id": "p1tLZmhSy7gsNyBGTODzMri", "changed_at_ms": 1798898055006},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "delivery": null, "purchase_id": "p8ivmO-ZiuX7ks5byJz3i85", "changed_at_ms": 1798898025006},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 4, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 800, "sellerId": 2}], "addressId": "a01OjpEIaGuxg-ywtr6Axag"}, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "changed_at_ms": 1798898045005},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pYcXSGr4pKN0myG2Txf3zAI", "changed_at_ms": 1798898030005},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 2, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"rate": {"first": 500, "further": 100}, "postage": 600, "sellerId": 2}], "addressId": "a01OjpEIaGuxg-ywtr6Axag"}, "purchase_id": "pZMcoa3o7gu7y7tdqlVl0Ai", "changed_at_ms": 1798898055006},
{"lines": [{"name": "Teapot, blue", "price": 2000, "serial": 15, "category": 5, "quantity": 1, "sellerId": 2}], "state": "confirmed", "buyer_id": 2, "delivery": {"sellers": [{"postage": 500, "sellerId": 2}], "addressId": "a01OjpEIaGuxg-ywtr6Axag"}, "purchase_id": "pgXqRsiQpVDkV5iGP6yCRKJ", "changed_at_ms": 1798898055006},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pyIgibnocDyXl-U4xG3rZhr", "changed_at_ms": 1798898025006},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM", "changed_at_ms": 1798898020006}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"load": 1, "step": 26, "swept": 1, "copies": 3, "cursor": "myehf6fu.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898050010, "current_at_ms": 1798898050010}}, "request_id": "003914f4-27a9-46ee-8315-4f6a2723c56f", "fingerprint": "", "applied_at_ms": 1798898050010, "kept_until_ms": 1798899010010},
{"outcome": {"ok": true, "value": {}}, "request_id": "02be044903817d0d2e38482c879b014fc787cb37328af21b31fda2fa8a68d67a", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798898020006, "kept_until_ms": 1798984780006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "myehf6fu.5", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798898010011, "current_at_ms": 1798898010011}}, "request_id": "02e1cef3-f718-4bbb-b474-1138e4649937", "fingerprint": "", "applied_at_ms": 1798898010011, "kept_until_ms": 1798898970011},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 0, "cursor": "myehf6fu.7", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798898015007, "current_at_ms": 1798898015007}}, "request_id": "043141ee-4087-4cdc-a5c0-ae096ca88338", "fingerprint": "", "applied_at_ms": 1798898015007, "kept_until_ms": 1798898975007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 24, "swept": 1, "copies": 3, "cursor": "myehf6fu.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898045005, "current_at_ms": 1798898045005}}, "request_id": "051e75bc-7e5e-4ff8-8f9b-b6685b96a0b8", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {}}, "request_id": "0dab033d-a364-48cb-bfd9-338bad088855", "fingerprint": "", "applied_at_ms": 1798898055006, "kept_until_ms": 1798899015006},
{"outcome": {"ok": true, "value": {}}, "request_id": "0vI5HCA8LjdHG5X-K8o3oBQHbNOeaaEQy9FxII8s2t0", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {}}, "request_id": "1a9ebd9f7ade64fca8e1698db3ef83a75b3334b46c031703e659f0cee24efceb", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 2, "cursor": "myehf6fu.13", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "1c69b42e-18e0-4165-84f8-bcef41780617", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {}}, "request_id": "1efb0eae15c06c549dc42c0fe17c71d53716bc8b4bbdcde118bf77fa149c621d", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798898015007, "kept_until_ms": 1798984775007},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pFoVkk_qMprLaTIWbMZYIkH"}}, "request_id": "23546b2d-6355-4b58-9493-0fdde334b858", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {}}, "request_id": "29ftrQ6IhAjdyeZNucmx6-O4gBxS0jgwH_CmGWkZ2Bw", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {}}, "request_id": "2c9c9ceb-de6b-4e54-8e6f-e536543fb82b_change", "fingerprint": "", "applied_at_ms": 1798898055006, "kept_until_ms": 1798899015006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 19, "swept": 1, "copies": 3, "cursor": "myehf6fu.32", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898035004, "current_at_ms": 1798898035004}}, "request_id": "2e27f76d-f510-48c6-b963-9a02cb460869", "fingerprint": "", "applied_at_ms": 1798898035004, "kept_until_ms": 1798898995004},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 3, "cursor": "myehf6fu.22", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "32c34d74-4d37-4900-8023-c369799247c5", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 3, "cursor": "myehf6fu.26", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898025006, "current_at_ms": 1798898025006}}, "request_id": "3797c320-09dc-4742-804c-1d3af6b74262", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 28, "swept": 1, "copies": 3, "cursor": "myehf6fu.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898055006, "current_at_ms": 1798898055006}}, "request_id": "386947de-d447-4311-8c1f-b97c51e499e0", "fingerprint": "", "applied_at_ms": 1798898055006, "kept_until_ms": 1798899015006},
{"outcome": {"ok": true, "value": {}}, "request_id": "3bee7451-fd84-405f-b2a2-6fd92568a84c", "fingerprint": "", "applied_at_ms": 1798898030005, "kept_until_ms": 1798898990005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 7}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798898025006, "kept_until_ms": 1798984785006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 21, "swept": 1, "copies": 3, "cursor": "myehf6fu.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898040006, "current_at_ms": 1798898040006}}, "request_id": "41d100f9-1abd-4969-870b-e104563f953a", "fingerprint": "", "applied_at_ms": 1798898040006, "kept_until_ms": 1798899000006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 3, "cursor": "myehf6fu.14", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "43080e9a-9c8c-46cc-af02-d4190e837c52", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 22, "swept": 1, "copies": 3, "cursor": "myehf6fu.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898040006, "current_at_ms": 1798898040006}}, "request_id": "49aedb17-313b-472f-9b3e-ef8e1c6645b8", "fingerprint": "", "applied_at_ms": 1798898040006, "kept_until_ms": 1798899000006},
{"outcome": {"ok": true, "value": {}}, "request_id": "49wiRNsNagul6YblJO66VaTsIi58jh5QvGjOJg3vJ9E", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {}}, "request_id": "52079d6f-77aa-469f-95b2-f627e7156792", "fingerprint": "", "applied_at_ms": 1798898030005, "kept_until_ms": 1798898990005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "myehf6fu.29", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898025006, "current_at_ms": 1798898025006}}, "request_id": "57cd65a9-2263-43f7-836b-03411193a15f", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {}}, "request_id": "59840550-d0e3-44e7-b7c0-77349e0f4fc6", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {}}, "request_id": "5c7b33f0ba7fa9cdc0b7810f766ccdacccddcba5f00b543991b722c5c98a34b3", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798898015007, "kept_until_ms": 1798984775007},
{"outcome": {"ok": true, "value": {}}, "request_id": "5f906e71-a82c-4a3d-9e13-6ecb257a6ac0", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM"}}, "request_id": "60ca53e3-51ce-4652-a521-8d121ab5a663", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {}}, "request_id": "658e2ad825e174e6e7012b2fc457bdd055c4c699c62f41f689d39458a9150367", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "myehf6fu.5", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798898015007, "current_at_ms": 1798898015007}}, "request_id": "69de117c-fc55-4596-b95e-1d11c6d201d9", "fingerprint": "", "applied_at_ms": 1798898015007, "kept_until_ms": 1798898975007},
{"outcome": {"ok": true, "value": {"payout": {"state": "paid", "amount": 4300, "reason": "", "run_id": "REJ06N1TER", "reference": "Transfer 1", "seller_id": 2, "made_at_ms": 1798898045005, "marked_at_ms": 1798898050010}, "isChanged": true}}, "request_id": "70ac1c22-1fb8-4dc6-b67a-a8c8a5d91929", "fingerprint": "", "applied_at_ms": 1798898050010, "kept_until_ms": 1798899010010},
{"outcome": {"ok": true, "value": {}}, "request_id": "72d7ace04353a01d6325a62bb4f8386e302b6b69990ab345448b360d597bfdde", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798898015007, "kept_until_ms": 1798984775007},
{"outcome": {"ok": true, "value": {}}, "request_id": "743ced73-5ba9-414d-b50d-78fa0c6711af", "fingerprint": "", "applied_at_ms": 1798898050010, "kept_until_ms": 1798899010010},
{"outcome": {"ok": true, "value": {}}, "request_id": "7500310297a8a18d023194edd821972e6329879f7e65c937e34f2917698d0114", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798898015007, "kept_until_ms": 1798984775007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 17, "swept": 1, "copies": 3, "cursor": "myehf6fu.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898030005, "current_at_ms": 1798898030005}}, "request_id": "84e73470-68bd-4460-988b-ece310e8c784", "fingerprint": "", "applied_at_ms": 1798898030005, "kept_until_ms": 1798898990005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 0, "cursor": "myehf6fu.9", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "8657ce1d-3e81-47e7-b57f-3066285a8f47", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 20, "swept": 1, "copies": 3, "cursor": "myehf6fu.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898035004, "current_at_ms": 1798898035004}}, "request_id": "8b99d156-e7bf-47d6-afd7-4d25286abf35", "fingerprint": "", "applied_at_ms": 1798898035004, "kept_until_ms": 1798898995004},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "8ecedde1-cdc4-433b-90e3-3ae0a43c5f10", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 27, "swept": 1, "copies": 3, "cursor": "myehf6fu.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898050010, "current_at_ms": 1798898050010}}, "request_id": "8f6ec923-8195-448a-b3a2-cf041742d057", "fingerprint": "", "applied_at_ms": 1798898050010, "kept_until_ms": 1798899010010},
{"outcome": {"ok": true, "value": {}}, "request_id": "90d85077-c76e-4572-ab0a-f0271777334f", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "myehf6fu.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798898010011, "current_at_ms": 1798898010011}}, "request_id": "96651ae0-3735-43a7-89b6-765540a653bc", "fingerprint": "", "applied_at_ms": 1798898010011, "kept_until_ms": 1798898970011},
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 3, "cursor": "myehf6fu.19", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "9c705884-a77b-4427-abc2-12328f30e201", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {}}, "request_id": "9e50a958-90d7-4463-b85c-c2376be25494", "fingerprint": "", "applied_at_ms": 1798898050010, "kept_until_ms": 1798899010010},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 7}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 2}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798898008006, "kept_until_ms": 1798984768006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 3, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 5}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"refund": {"id": "rwWy079LpyPw3wPuOi-Ovik", "lines": [{"itemId": "2-1", "quantity": 1}], "reason": "", "restock": true, "decision": {"kind": "cancellation", "rebate": null, "orderId": 4, "isPaidElsewhere": false}, "sellerId": 1, "postageOf": [], "purchaseId": "pyIgibnocDyXl-U4xG3rZhr"}}}, "request_id": "HREm6DJ5tMCzyqHPVemptrMgWsttIEr7SMYKAbM6qkE", "fingerprint": "zP9mCUhFCWoKSYieYmNSv0XtOPESOhGeUxiTBmSGfes", "applied_at_ms": 1798898025006, "kept_until_ms": 1798984785006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "renamed": null, "version": 1, "category": 5, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798898035004, "current_category": 5}}, "request_id": "LG2ahJ-sLCjDwDSqsUry-f62eiU1Q7YUXq12oJUkbwI", "fingerprint": "jrzymauuRwSF7CSYlaQ8LnM0z8WhweIULnhUGABIYVg", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {}}, "request_id": "Md7xJgwc3yjrf7YRmmxZZFE4OpvhOhY4r6yxUJKq0PM", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 3, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "f98b7a48ff89cc622caa58801f8b8e8c85b690fe5c43a9fa78512e3f72b82257"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798898035004, "current_category": 5}}, "request_id": "N8gCjLdZhELsRCAfdyyUnQ7NhoPs_02Ti8SLOB9vQv8", "fingerprint": "pvPdQufkaN38foZwMj9e7amOTpnQTb4R3pY5H_i45sk", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "NkI3gYAXoy3IZVcQZuo5SgrwQaorDZfZS-85lY8wD5g", "fingerprint": "FOUbEBWiOnLhUS2aXLpzKa4s0aYOxxcapEPcx6cFQSQ", "applied_at_ms": 1798898045005, "kept_until_ms": 1798984805005},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "OymfeYoLWSoSUOaUTe_iMu3ezva9Kw0oWG39Zg3OwFs", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798898025006, "kept_until_ms": 1798984785006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Teapot, blue", "price": 2000, "serial": 15, "details": {"barcode": "4006381333931", "description": "Holds a litre."}, "listing": {"id": 2, "name": "Teapot", "handle": "teapot", "options": [{"name": "Colour", "value": "blue"}]}, "picture": "1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583", "renamed": null, "version": 2, "category": 5, "keywords": [], "pictures": ["1e73da0e9e267ab2957a4a94971cc43bc032b0901b57192d8a1ee58ae940b583"], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798898035004, "current_category": 5}}, "request_id": "QA2lNxxaeWdCXVgg0rcmLzjpzWgLNMMH4ZuROjwsJpw", "fingerprint": "qaD88FpgDxGYrydh_j87fOMc8eLkvQOS9YYxHt052cM", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {"id": 8, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 600, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pZMcoa3o7gu7y7tdqlVl0Ai", "ready_at_ms": null, "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798898055006, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "Qu3AftoaFwLjwH-n5ZwK41eZkl6NIEIkA2Izai3HkRg", "fingerprint": "rfjtTtus4mwy0jYKybRipnqCEs5Mq56OIM16mjoeoZk", "applied_at_ms": 1798898055006, "kept_until_ms": 1798984815006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "renamed": null, "version": 2, "category": 9, "keywords": ["手机"], "pictures": ["1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 9}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 7}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798898008006, "kept_until_ms": 1798984768006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 9}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "V_r6-6Q6GezyOVYv1WopvuVzuehasUmOnTrQGvdRG_c", "fingerprint": "NE7rsO4gFc84HZjMRFS7nuhnFvzEyH8HJH4g6Klu1rc", "applied_at_ms": 1798898045005, "kept_until_ms": 1798984805005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 4, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 9}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"up": 1, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 2}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798898025006, "kept_until_ms": 1798984785006},
{"outcome": {"ok": true, "value": {}}, "request_id": "YkRIf8l3EtPXrTjLIHwfufwNnxsoiMlmFWJ5iP6KAf4", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {"refund": {"id": "rvo8SJK5MNCFTJ_grR9JtNB", "lines": [{"itemId": "5-15", "quantity": 1}], "reason": "", "restock": false, "decision": {"kind": "return", "rebate": null, "orderId": 9, "isPaidElsewhere": false}, "sellerId": 2, "postageOf": [], "purchaseId": "p1tLZmhSy7gsNyBGTODzMri"}}}, "request_id": "ZnDmLugKjO-0nyydgLJKUsUISE1s6lphPCllnmQXW3I", "fingerprint": "qzSDMa_HhIyTh5iEMiHf6fQTbfed3SB2AyNhg3J7Ubk", "applied_at_ms": 1798898055006, "kept_until_ms": 1798984815006},
{"outcome": {"ok": true, "value": {"id": 7, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "rebates": null, "remarks": null, "returns": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pgXqRsiQpVDkV5iGP6yCRKJ", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898055006, "postage_rate": null, "postage_state": "paid", "cancel_request": null}}, "request_id": "_l-pc9QCgDQUMmD4YAIbeznGVQINTUZ3IUXT9-V2yPk", "fingerprint": "4XsAbpBjSkZYzez1qNyqSWXPzBoBlGvALTgi72JRxO8", "applied_at_ms": 1798898055006, "kept_until_ms": 1798984815006},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798898025006, "kept_until_ms": 1798984785006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "hidden": {"by": "item"}, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798898040006, "current_category": 3}}, "request_id": "a3c4427c-2fa7-4db0-adea-d783aa1f4dc6_hide-3-16", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 2, "cursor": "myehf6fu.12", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "a94bbe42-cecf-45b8-bd20-28578917ecb1", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "aUO_KRCCJykQiEYhFTtOnisaxyvGO4Oq2DGYGg5xaME", "fingerprint": "gvS8kUhFqoDsQz5qESoevhdxn3InqcOYHgYtDYOfrbU", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"load": 1, "step": 18, "swept": 1, "copies": 3, "cursor": "myehf6fu.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898030005, "current_at_ms": 1798898030005}}, "request_id": "b0456f04-a5f3-4bd1-a28a-6196d3cc1f8c", "fingerprint": "", "applied_at_ms": 1798898030005, "kept_until_ms": 1798898990005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 25, "swept": 1, "copies": 3, "cursor": "myehf6fu.36", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898045005, "current_at_ms": 1798898045005}}, "request_id": "b2610c07-515a-4613-b6c2-82ada7dc8e7b", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 3, "cursor": "myehf6fu.17", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "be05fb52-f1d6-4524-a9a7-6db9a6bb6339", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {}}, "request_id": "be92a738180fd736aac6f70eb45b9de9ec8142ed90b0295e787b32726d9d7a93", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798898020006, "kept_until_ms": 1798984780006},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "held", "amount": 0, "is_due": true, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pFoVkk_qMprLaTIWbMZYIkH"}}, "request_id": "cba6c2a8-7bfe-4eff-97c1-f25b13faf36e", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {}}, "request_id": "ce6dc225-0cc0-4368-8b63-4f83e195d917", "fingerprint": "", "applied_at_ms": 1798898035004, "kept_until_ms": 1798898995004},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "details": "due", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "cff5231c-6785-48d2-bdca-320f29f36439", "fingerprint": "", "applied_at_ms": 1798898008006, "kept_until_ms": 1798898968006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Gold watch", "price": 900, "serial": 16, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 3, "keywords": [], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 2, "created_at_ms": 1798898040006, "current_category": 3}}, "request_id": "dWA_JbrHJ-XRdB5k5oWmUCpiq64_07mIeSvjGbthVmY", "fingerprint": "SY4FC-FRbPuq7L6leq9QlC9pwWvxWTxgrUn2yzySrn4", "applied_at_ms": 1798898040006, "kept_until_ms": 1798984800006},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "held", "amount": 0, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM"}}, "request_id": "da92b144-2ed9-4f54-89b8-3e068251260d", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {}}, "request_id": "deb7f3d3-4e5a-4845-aba2-aa90fa4c0930", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {}}, "request_id": "df5acf58-38c5-4d86-ab17-1508ea6f27f7", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 23, "swept": 1, "copies": 3, "cursor": "myehf6fu.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798898045005, "current_at_ms": 1798898045005}}, "request_id": "e42f7090-5337-4667-b2d5-8dd439349be8", "fingerprint": "", "applied_at_ms": 1798898045005, "kept_until_ms": 1798899005005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 3, "cursor": "myehf6fu.15", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798898020006, "current_at_ms": 1798898020006}}, "request_id": "ec03c9fa-ef5f-4af7-b2a6-c4ec72aee1f1", "fingerprint": "", "applied_at_ms": 1798898020006, "kept_until_ms": 1798898980006},
{"outcome": {"ok": true, "value": {"id": 7, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "rebates": null, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pgXqRsiQpVDkV5iGP6yCRKJ", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898055006, "postage_rate": null, "postage_state": "paid", "cancel_request": null}}, "request_id": "edWiGxuQi3LCyPy_NREvnQWBd8Ftw0mYaZzlwlDTB88", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798898055006, "kept_until_ms": 1798984815006},
{"outcome": {"ok": true, "value": {}}, "request_id": "ettY72VQED806_f3irq1KYydmJ_mUO7WwHeWESOqUpk", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {"isComplete": true}}, "request_id": "f29df81f-f0dd-499b-80dc-bacd61135bad", "fingerprint": "", "applied_at_ms": 1798898055006, "kept_until_ms": 1798899015006},
{"outcome": {"ok": true, "value": {}}, "request_id": "f4e9c9a9-6462-44c0-9a87-b92c8a0c83ab", "fingerprint": "", "applied_at_ms": 1798898025006, "kept_until_ms": 1798898985006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "myehf6fu.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798898008006, "current_at_ms": 1798898008006}}, "request_id": "fdec9c01-758e-4657-8f2f-e1428a1ca572", "fingerprint": "", "applied_at_ms": 1798898008006, "kept_until_ms": 1798898968006},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "open", "origin": null, "pickup": null, "postage": 800, "rebates": null, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "gK0CoZyw0Xh43o6scNljvL2KXFOkED6Amy41ZfekHrw", "fingerprint": "2cc5I-Kr6TwZhaBAWFPVp8q31_AbIzk3shQF1Vy1aUg", "applied_at_ms": 1798898045005, "kept_until_ms": 1798984805005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 7}}, "request_id": "hOleHmjZ_ghVGelcwhCzwYx1e2SnsnS1vy_g2BFur1c", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 2}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"id": 9, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 500, "rebates": null, "remarks": null, "returns": [], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "p1tLZmhSy7gsNyBGTODzMri", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898055006, "postage_rate": null, "postage_state": "paid", "cancel_request": null}}, "request_id": "j4OFK3s5aRrtvNyvlVUCahwjYuwc5JGhS5TVO9SOTDk", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798898055006, "kept_until_ms": 1798984815006},
{"outcome": {"ok": true, "value": {}}, "request_id": "jK7M9nYW6JpGR7j-sRqFUBZTzxYvqkCS2fHL2ay83Ss", "fingerprint": "JB3m-_ZqInd8eJGpS3dxdGeifrRT4Tsp7U9dXKIGDJo", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "mSmmMjSrjqmU7qNkY8rAC8jSFXETmxiL_Uao7LFCjeg", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798898045005, "kept_until_ms": 1798984805005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "renamed": null, "version": 2, "category": 4, "keywords": ["lamp"], "pictures": ["b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898010011, "current_category": 4}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798898008006, "kept_until_ms": 1798984768006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 4, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898010011, "current_category": 4}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"zones": [{"first": 500, "further": 100, "countries": ["US"]}], "pickup": []}}, "request_id": "r-gmdxN2jYMhwpw9UjuMoBT208CChonf-Pmi-nmCL-w", "fingerprint": "JmLcMa49IBFLRXlf97cXuvQsz7n49QfmGSJZpaeraug", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {}}, "request_id": "rsVHf98U4Q3ux9xuerEoRbHPtQ18l2R9JfIiJMiPJQw", "fingerprint": "tKJnbEVVwVb7FKvSVjifKuv9fmuOKCNyMOkT9ChUqCE", "applied_at_ms": 1798898035004, "kept_until_ms": 1798984795004},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898008006, "current_category": 5}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 3, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798898010011, "current_category": 4}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798898010011, "kept_until_ms": 1798984770011},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798898008006, "kept_until_ms": 1798984768006},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 0, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped", "answered": [{"serial": 15, "quantity": 1}]}, {"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "xZlTKoWMw8xmxxVbsasVSk_-2dAcFbCG4vLcnKnhc4I", "fingerprint": "f7Q5U0AVUNGj8o1WJfNrVkL8yCxLQiM-mviSPNZCJzg", "applied_at_ms": 1798898045005, "kept_until_ms": 1798984805005},
{"outcome": {"ok": true, "value": {"id": 6, "owed": 0, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 0, "returned": 1, "cancelled": 1}], "parts": [], "state": "shipped", "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "remarks": null, "returns": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped", "answered": [{"serial": 15, "quantity": 1}]}, {"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "postage_state": "paid", "cancel_request": null}}, "request_id": "yZXRMK-9sF6K28AoA8FBQEF_I3HsVb0TiRXiGJPNVbM", "fingerprint": "gDjvpeGaycHxFlaOFSoiA-HCXd9-7eX563yr6E4C9XQ", "applied_at_ms": 1798898045005, "kept_until_ms": 1798984805005}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798898015007, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798898020006, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798898025006, "purchase_id": "nord/pFoVkk_qMprLaTIWbMZYIkH", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798898025006, "purchase_id": "pyIgibnocDyXl-U4xG3rZhr", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798898025006, "purchase_id": "pyIgibnocDyXl-U4xG3rZhr", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798898030005, "purchase_id": "pYcXSGr4pKN0myG2Txf3zAI", "sale_serial": 6},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "seller_id": 2, "sold_at_ms": 1798898045005, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "sale_serial": 7},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798898055006, "purchase_id": "pgXqRsiQpVDkV5iGP6yCRKJ", "sale_serial": 8},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 2, "refunded": 0, "returned": 1, "seller_id": 2, "sold_at_ms": 1798898055006, "purchase_id": "pZMcoa3o7gu7y7tdqlVl0Ai", "sale_serial": 9},
{"name": "Teapot, blue", "price": 2000, "serial": 15, "buyer_id": 2, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 2, "sold_at_ms": 1798898055006, "purchase_id": "p1tLZmhSy7gsNyBGTODzMri", "sale_serial": 10}
]$rows$);
INSERT INTO state.seller_orders (id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms, postage_rate, rebates, remarks, disputes, ready_at_ms, reminded_at_ms) SELECT id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms, postage_rate, rebates, remarks, disputes, ready_at_ms, reminded_at_ms FROM jsonb_populate_recordset(NULL::state.seller_orders, $rows$[
{"id": 1, "lines": [{"sku": "", "name": "Red shoe", "sale": 2, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": null, "buyer_id": 1, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898020006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 2, "lines": [{"sku": "", "name": "Novel", "sale": null, "price": 1190, "serial": 12, "shipped": 0, "category": 6, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0, "idAtPartner": "6-10"}], "state": "open", "is_due": false, "origin": {"sender": "nord/1", "partner": "nord"}, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": {"side": "buying", "wish": {"lines": [], "number": 0, "reason": ""}, "heard": 0, "parts": [], "mustAsk": false, "partner": "nord", "returns": 0, "revision": 1, "sellerId": 1}, "buyer_id": 1, "disputes": null, "seller_id": null, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898020006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 3, "lines": [{"sku": "", "name": "Red shoe", "sale": 3, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": {"side": "selling", "heard": 0, "partner": "nord", "revision": 1, "shipments": 0, "keepsAddress": false}, "buyer_id": null, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "nord/pFoVkk_qMprLaTIWbMZYIkH", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898025006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 4, "lines": [{"sku": "", "name": "Red shoe", "sale": 4, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 2, "refunded": 1, "returned": 0, "cancelled": 1}, {"sku": "", "name": "Résumé folder", "sale": 5, "price": 950, "serial": 2, "shipped": 0, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": null, "buyer_id": 1, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pyIgibnocDyXl-U4xG3rZhr", "ready_at_ms": null, "cancellation": {"by": "seller", "state": "done", "reason": ""}, "placed_at_ms": 1798898025006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 5, "lines": [{"sku": "LAMP", "name": "New lamp", "sale": 6, "price": 5200, "serial": 7, "shipped": 0, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "rebates": null, "refunds": [], "remarks": null, "returns": [], "sharing": null, "buyer_id": 1, "disputes": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pYcXSGr4pKN0myG2Txf3zAI", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898030005, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 6, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 7, "price": 2000, "serial": 15, "shipped": 3, "category": 5, "quantity": 4, "refunded": 2, "returned": 1, "cancelled": 1}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 800, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 100, "adjustment": 0}}, "refunds": [], "remarks": null, "returns": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "declined", "answer": "", "reason": "It is chipped", "answered": [{"serial": 15, "quantity": 1}]}, {"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 1}], "state": "refunded", "answer": "", "reason": "It is chipped"}], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898045005, "lines": [{"serial": 15, "quantity": 3}], "store": null, "carrier": "USPS", "trackingNumber": "9400"}], "untold_to": null, "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pQ2aEaMpXGrBZFDP4aGlXoR", "ready_at_ms": null, "cancellation": {"by": "buyer", "state": "done", "reason": "Three are enough"}, "placed_at_ms": 1798898045005, "postage_rate": {"first": 500, "further": 100}, "refund_count": 2, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 7, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 8, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "shipped", "is_due": false, "origin": null, "pickup": null, "postage": 500, "rebates": null, "refunds": [], "remarks": null, "returns": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "state": "requested", "answer": "", "reason": "The wrong colour"}], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pgXqRsiQpVDkV5iGP6yCRKJ", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898055006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": true},
{"id": 8, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 9, "price": 2000, "serial": 15, "shipped": 0, "category": 5, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 1}], "state": "open", "is_due": true, "origin": null, "pickup": null, "postage": 600, "rebates": {"granted": {"postage": 100, "adjustment": 0}, "refunded": {"postage": 0, "adjustment": 0}}, "refunds": [{"id": "order-8-1-p100", "kind": "cancellation", "lines": [{"serial": 15, "quantity": 1}], "reason": "The seller has cancelled this order.", "rebate": {"postage": 100, "adjustment": 0}, "isRestocked": true, "withPostage": false}], "remarks": null, "returns": [], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [], "untold_to": null, "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "pZMcoa3o7gu7y7tdqlVl0Ai", "ready_at_ms": null, "cancellation": {"by": "seller", "state": "done", "reason": "Broken"}, "placed_at_ms": 1798898055006, "postage_rate": {"first": 500, "further": 100}, "refund_count": 1, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false},
{"id": 9, "lines": [{"sku": "", "name": "Teapot, blue", "sale": 10, "price": 2000, "serial": 15, "shipped": 1, "category": 5, "quantity": 1, "refunded": 0, "returned": 1, "cancelled": 0}], "state": "shipped", "is_due": true, "origin": null, "pickup": null, "postage": 500, "rebates": null, "refunds": [{"id": "rvo8SJK5MNCFTJ_grR9JtNB", "kind": "return", "lines": [{"serial": 15, "quantity": 1}], "reason": "", "sellerId": 2, "isRestocked": false, "withPostage": false}], "remarks": null, "returns": [], "sharing": null, "buyer_id": 2, "disputes": null, "seller_id": 2, "shipments": [{"atMs": 1798898055006, "lines": [{"serial": 15, "quantity": 1}], "store": null, "carrier": "", "trackingNumber": ""}], "untold_to": null, "address_id": "a01OjpEIaGuxg-ywtr6Axag", "is_restored": false, "purchase_id": "p1tLZmhSy7gsNyBGTODzMri", "ready_at_ms": null, "cancellation": null, "placed_at_ms": 1798898055006, "postage_rate": null, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "reminded_at_ms": null, "has_open_return": false}
]$rows$);
INSERT INTO state.sellers (seller_id, up, down, items_sold, items, picture_bytes, holiday) SELECT seller_id, up, down, items_sold, items, picture_bytes, holiday FROM jsonb_populate_recordset(NULL::state.sellers, $rows$[
{"up": 0, "down": 0, "items": 2, "holiday": null, "seller_id": 0, "items_sold": 3, "picture_bytes": 0},
{"up": 1, "down": 1, "items": 9, "holiday": null, "seller_id": 1, "items_sold": 6, "picture_bytes": 120},
{"up": 0, "down": 0, "items": 2, "holiday": null, "seller_id": 2, "items_sold": 6, "picture_bytes": 80}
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
{"id": 5, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "order_id": 5, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "pYcXSGr4pKN0myG2Txf3zAI", "placed_at_ms": 1798898030005}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 5, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "8c82bf1596fc408a8651c2487c786a5caff5949643d4faddaebd7d7fca06771c", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798898030005, "last_report": 3, "opened_at_ms": 1798898025006, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pzNzCfUZo6vfPD8ynuu8FpM\",\"body\":\"{\\\"month\\\":\\\"2027-01\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"wordsHash\\\":\\\"N3sIl7gzmswX\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}],\\\"followsOrders\\\":true}\",\"headers\":{\"content-digest\":\"sha-256=:QvzsfdEEmCvFpHxRnvx3KvnTrSyF7GcRf/rv7cnO+s8=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"a018bda6-1d01-4194-a52a-90c8619cfddb\",\"signature\":\"sig=:uJv+IgwaDIHZnqYXHP5fFPNBJbU4AeeS4IUU4IGDdRjZG0t+3/FFhWsN1dseuD5mpSSnl/n/zo+pi8CaLVUjDQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798898024;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:UqVOlB4SpxCsxEBVsNVBxoTWA8uPI5j88ORQGtUY9pc=:\",\"signature\":\"sig=:djxwJ9yHnndAJ676x38wB1BqLkNkEWbb12TPoko86GJBt1WBG4XAqf1NpAWGRkibx5rLsBkgXL7sKe0SZ9obDQ==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798898024;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1,\\\"price\\\":1190}],\\\"currencyDecimals\\\":2,\\\"parcels\\\":[{\\\"sellerId\\\":1,\\\"itemIds\\\":[\\\"6-10\\\"],\\\"postage\\\":0}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pzNzCfUZo6vfPD8ynuu8FpM/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-10\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:W0aPSq0b45NNSVqrsqG+veVG3NqItcI3i+tpBJvjTC4=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"c172f8db-cb3e-4903-b2b6-d882cbfc279e\",\"signature\":\"sig=:Dod0Bo1FZrkQ47q9Haz3r3e40A7hmU6/L/jXyzYkoyxhkieEELDWpv0TWQQWJ10bRW4UmAJXO3Y8Ym1h/4awAQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798898024;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:oQjHd8Hf3psFXaO439+LxkiiSp6ex5g9ElNVrKfZCOI=:\",\"signature\":\"sig=:6i8DuIjoPyGNIA1cXDFLtao8zc0lc/viKSd8iCVJbLDND29ElJ0eb4WLaMECRcmZbXi9U3nmsw3QKqDp5N02AQ==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798898024;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1}],\\\"postageOf\\\":[]}\"}}"], "is_untold": false, "purchase_id": "pzNzCfUZo6vfPD8ynuu8FpM"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2027-01", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pFoVkk_qMprLaTIWbMZYIkH\",\"headers\":{\"content-digest\":\"sha-256=:TQLx05glo1/RQUND0Y4zNg8q+VD/+UQD0JCU7V667JI=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"9d30ca32-7c4e-4c18-a57d-291f364edd51\",\"signature\":\"sig=:fRtKMsdM5pW0mCZAjZlZIIXMS/9eum/yU+kjY6JC2i5PtQyDy7dx4Nulsy4hWKGB+76ZRMp2zmBjpSdTXK1FCA==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798898024;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2027-01\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"wordsHash\\\":\\\"1HxWIDuLlrI4\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}],\\\"followsOrders\\\":true}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pFoVkk_qMprLaTIWbMZYIkH/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"717b065e-c97d-4893-b9f2-0bf663d94fd3\",\"signature\":\"sig=:n3XRkwXTftXeW0Hwo59HJyJWtsO/9soyAOh1LTYVGzfvIiYTukkRwjmfA6xy8sAZlKWMaS/1smdMUXZgDB5RCw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798898025;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "pFoVkk_qMprLaTIWbMZYIkH"}
]$rows$);
