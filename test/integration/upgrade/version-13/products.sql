-- The database of products-0 in version 13, without its log.
-- Written by `npm run store-data -- 2fa59b88`. Do not change it.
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
{"one": true, "bytes": "\\x793bdb7f02000092d25a0a271400000000000000010000010000000092d25a0a2714012bac00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 76, "context": "\\x00000000000000010000000000000001010000000092d25a0a2714012bac00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 13}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 19, "swept": 1, "copies": 3, "cursor": "mya0hl9h.34", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627725014, "current_at_ms": 1798627725014}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 4, "characters": 709},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 5, "characters": 930},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 6, "characters": 1163},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 7, "characters": 1402},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 8, "characters": 1635},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627701010, "owner": 1, "number": 9, "characters": 1874},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"sku\":\"KET-1\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 10, "characters": 2113},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"handle\":\"tea-towel-1a124599\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 11, "characters": 2367},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 12, "characters": 2625},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 13, "characters": 3034},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\",\"pictures\":[\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 14, "characters": 3456},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 15, "characters": 3872},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\",\"pictures\":[\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"]}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 16, "characters": 4288},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 17, "characters": 4686},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 18, "characters": 4907},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 19, "characters": 5139},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 20, "characters": 5555},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627705012, "owner": 1, "number": 21, "characters": 5977},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798627705012, "owner": null, "number": 22, "characters": 6197},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798627705012, "owner": 0, "number": 23, "characters": 6234},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798627705012, "owner": null, "number": 24, "characters": 6484},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798627705012, "owner": 0, "number": 25, "characters": 6713},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798627705012, "owner": null, "number": 26, "characters": 6963},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798627705012, "owner": 0, "number": 27, "characters": 7197},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:25.012Z\"}", "kind": "sale", "at_ms": 1798627705012, "owner": 0, "number": 28, "characters": 7447},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798627710007, "owner": 0, "number": 29, "characters": 7589},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798627710007, "owner": null, "number": 30, "characters": 7923},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:25.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798627710007, "owner": 0, "number": 31, "characters": 8158},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:30.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798627710007, "owner": 0, "number": 32, "characters": 8492},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:30.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798627710007, "owner": 0, "number": 33, "characters": 8744},
{"op": "ADD", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798627710007, "owner": null, "number": 34, "characters": 8996},
{"op": "ADD", "key": "nord/0-12", "data": "{\"id\":\"0-14\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798627715005, "owner": null, "number": 35, "characters": 9038},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798627715005, "owner": null, "number": 36, "characters": 9080},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798627715005, "owner": null, "number": 37, "characters": 9122},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 38, "characters": 9164},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798627715005, "owner": null, "number": 39, "characters": 9572},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 40, "characters": 9614},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"pMTEqX2Q5EEcsKAcRb7QkM8\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:35.005Z\"}", "kind": "sale", "at_ms": 1798627715005, "owner": 1, "number": 41, "characters": 10022},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798627715005, "owner": null, "number": 42, "characters": 10185},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 43, "characters": 10227},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 44, "characters": 10635},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/pfFbK8q8RShtnYO90z-yNIU\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:35.005Z\"}", "kind": "sale", "at_ms": 1798627715005, "owner": 1, "number": 45, "characters": 11043},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 46, "characters": 11211},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 47, "characters": 11619},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 48, "characters": 11850},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pUbhcW4slgu6lFqVjjPfrln\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:35.005Z\"}", "kind": "sale", "at_ms": 1798627715005, "owner": 1, "number": 49, "characters": 12258},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 50, "characters": 12421},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pUbhcW4slgu6lFqVjjPfrln\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:35.005Z\"}", "kind": "sale", "at_ms": 1798627715005, "owner": 1, "number": 51, "characters": 12652},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 52, "characters": 12819},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627715005, "owner": 1, "number": 53, "characters": 13227},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pUbhcW4slgu6lFqVjjPfrln\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:35.005Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798627720005, "owner": 1, "number": 54, "characters": 13458},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798627720005, "owner": 1, "number": 55, "characters": 13647},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627720005, "owner": 1, "number": 56, "characters": 14055},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627720005, "owner": 1, "number": 57, "characters": 14275},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627720005, "owner": 1, "number": 58, "characters": 14495},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627720005, "owner": 1, "number": 59, "characters": 14910},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-30T10:48:21.010Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798627720005, "owner": 1, "number": 60, "characters": 15325},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"pa2_93FMCX7CX8DqkE5LnXb\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2026-12-30T10:48:40.005Z\"}", "kind": "sale", "at_ms": 1798627720005, "owner": 1, "number": 61, "characters": 15740},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-30T10:48:21.010Z\"}", "kind": "item", "at_ms": 1798627725014, "owner": 1, "number": 62, "characters": 15903}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798627725014}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 14},
{"name": "listing", "value": 1},
{"name": "mail", "value": 6},
{"name": "offer", "value": 1},
{"name": "order", "value": 2},
{"name": "sale_serial", "value": 6},
{"name": "store", "value": 1},
{"name": "store_order", "value": 5},
{"name": "stores of 1", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 62, "epoch": 1798627701010, "first": 1, "characters": 16134}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798627725014, "gap_to_ms": 1798627701010, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 13}
]$rows$);
INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden) SELECT serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin, hidden FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "sku": null, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "hidden": null, "origin": null, "put_up": 10, "serial": 1, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 2, "count_id": "10", "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 2},
{"up": 0, "sku": null, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "hidden": null, "origin": null, "put_up": 10, "serial": 2, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 7, "count_id": "10", "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 7},
{"up": 0, "sku": "MUG 1", "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "hidden": null, "origin": null, "put_up": 15, "serial": 3, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "hidden": null, "origin": null, "put_up": 2, "serial": 4, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 9, "count_id": "10", "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 9},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "hidden": null, "origin": null, "put_up": 0, "serial": 5, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 3},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "hidden": null, "origin": null, "put_up": 0, "serial": 6, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 3},
{"up": 0, "sku": "LAMP", "down": 0, "held": 0, "name": "New lamp", "price": 5200, "hidden": null, "origin": null, "put_up": 10, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 4, "count_id": "10", "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627701010, "current_category": 4},
{"up": 0, "sku": "KET-1", "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "hidden": null, "origin": null, "put_up": 4, "serial": 8, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "4", "keywords": ["kettle", "kitchen"], "pictures": [], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627705012, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "hidden": null, "origin": null, "put_up": 12, "serial": 9, "stores": null, "details": {}, "listing": {"id": 1, "name": "Tea towel", "handle": "tea-towel-1a124599", "options": []}, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "12", "keywords": ["towel"], "pictures": [], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798627705012, "current_category": 5},
{"up": 0, "sku": "pen", "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "hidden": null, "origin": null, "put_up": 40, "serial": 10, "stores": null, "details": {}, "listing": null, "product": {"id": "pen", "fields": "{}"}, "renamed": {"from": "Pen", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": {"name": "Ballpoint", "isFinal": true, "keywords": [], "condition": "new"}, "created_at_ms": 1798627705012, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Crate", "price": 700, "hidden": null, "origin": null, "put_up": 0, "serial": 11, "stores": null, "details": null, "listing": null, "product": {"id": "gone", "fields": "{}"}, "renamed": null, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "older_offer": null, "created_at_ms": 1798627710007, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Novel", "price": 1190, "hidden": null, "origin": {"itemId": "6-10", "partner": "nord"}, "put_up": 9, "serial": 12, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 5, "category": 6, "count_id": null, "keywords": ["book"], "pictures": ["dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798627710007, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "hidden": null, "origin": {"itemId": "6-11", "partner": "nord"}, "put_up": 0, "serial": 13, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 6, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798627710007, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Toner", "price": 300, "hidden": null, "origin": {"itemId": "0-12", "partner": "nord"}, "put_up": 9, "serial": 14, "stores": null, "details": {}, "listing": null, "product": null, "renamed": {"from": "Ink", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798627715005, "current_category": 0}
]$rows$);
INSERT INTO state.listings (seller_id, handle, id, serials) SELECT seller_id, handle, id, serials FROM jsonb_populate_recordset(NULL::state.listings, $rows$[
{"id": 1, "handle": "tea-towel-1a124599", "serials": [9], "seller_id": 1}
]$rows$);
INSERT INTO state.offers (partner, item_id, copy_id, former_id, load, revision) SELECT partner, item_id, copy_id, former_id, load, revision FROM jsonb_populate_recordset(NULL::state.offers, $rows$[
{"load": 1, "copy_id": "0-14", "item_id": "0-12", "partner": "nord", "revision": 2, "former_id": null},
{"load": null, "copy_id": "6-13", "item_id": "6-11", "partner": "nord", "revision": 2, "former_id": null},
{"load": 1, "copy_id": "6-12", "item_id": "6-10", "partner": "nord", "revision": 5, "former_id": null}
]$rows$);
INSERT INTO state.orders (id, client_id, state, purchase_id, lines, fields) SELECT id, client_id, state, purchase_id, lines, fields FROM jsonb_populate_recordset(NULL::state.orders, $rows$[
{"id": "o1", "lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0, "productId": "pen"}], "state": "delivered", "fields": "{}", "client_id": "c1", "purchase_id": "order:1"},
{"id": "o2", "lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0, "productId": "pen"}], "state": "open", "fields": "{}", "client_id": "c1", "purchase_id": "order:2"}
]$rows$);
INSERT INTO state.picture_uses (hash, size_bytes, items) SELECT hash, size_bytes, items FROM jsonb_populate_recordset(NULL::state.picture_uses, $rows$[
{"hash": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "items": 2, "size_bytes": 40},
{"hash": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "items": 1, "size_bytes": 40}
]$rows$);
INSERT INTO state.pictures (hash, type, bytes) SELECT hash, type, bytes FROM jsonb_populate_recordset(NULL::state.pictures, $rows$[
{"hash": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "type": "image/png", "bytes": "\\x89504e470d0a1a0a0000000d49484452000000090000000973686172656473686172656473686172"},
{"hash": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "type": "image/png", "bytes": "\\x89504e470d0a1a0a0000000d4948445200000009000000096c616d706c616d706c616d706c616d70"}
]$rows$);
INSERT INTO state.refunds (refund_id) SELECT refund_id FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"refund_id": "r6zpP04Jd6vgpFEmXYYYKXT"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "04cad25a901d0a72", "kind": "start", "sold": [], "at_ms": 1798627721152, "number": 1, "store_id": 1},
{"id": "f4298d3652b9e952", "kind": "sale", "sold": [{"from": {"own": 1, "online": 0, "corrected": 0}, "name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798627722145, "number": 2, "store_id": 1},
{"id": "5555446d245a84f3", "kind": "accept", "sold": [], "at_ms": 1798627724186, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms, delivery) SELECT purchase_id, state, buyer_id, lines, changed_at_ms, delivery FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "nord/pfFbK8q8RShtnYO90z-yNIU", "changed_at_ms": 1798627715005},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "delivery": null, "purchase_id": "order:1", "changed_at_ms": 1798627705012},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "delivery": null, "purchase_id": "order:2", "changed_at_ms": 1798627710007},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8", "changed_at_ms": 1798627715005},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "changed_at_ms": 1798627715005},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "delivery": null, "purchase_id": "p_EdWKDJ6ZdAXIJ3-77KLP1", "changed_at_ms": 1798627720005},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "delivery": null, "purchase_id": "pa2_93FMCX7CX8DqkE5LnXb", "changed_at_ms": 1798627720005}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "mya0hl9h.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798627701010, "current_at_ms": 1798627701010}}, "request_id": "0802f80c-450a-441e-a902-24406301cbc6", "fingerprint": "", "applied_at_ms": 1798627701010, "kept_until_ms": 1798628661010},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "details": "due", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "0e7f67bd-02f8-40ba-a620-212d28709d50", "fingerprint": "", "applied_at_ms": 1798627701010, "kept_until_ms": 1798628661010},
{"outcome": {"ok": true, "value": {"load": 1, "step": 17, "swept": 1, "copies": 3, "cursor": "mya0hl9h.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627720005, "current_at_ms": 1798627720005}}, "request_id": "1605a7f0-667d-4b3b-99c2-328e008094a7", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "1T9ZFrjyqUNzLR6-q4CsFPuV4zFJs1qv-_zQUt9qaiM", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 3, "cursor": "mya0hl9h.24", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627715005, "current_at_ms": 1798627715005}}, "request_id": "1ee6218d-3c01-49a5-af11-d8a9c512152c", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "1fa73f92-9b5b-485c-82e1-500500daa93b", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "23580c25-f1e6-4f53-99fd-154d125b1275", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 3, "cursor": "mya0hl9h.17", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798627715005, "current_at_ms": 1798627715005}}, "request_id": "23c1ea3b-6d6d-4835-911f-254b18f8bd09", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "2444519add88aeb45f9ed29cdc620a68fd437bc2b355bfd1390c3d8faf14f58d", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {}}, "request_id": "32c5b498-d3a7-4d84-9233-4f20c9951963", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": true, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pfFbK8q8RShtnYO90z-yNIU"}}, "request_id": "331e5fff-c0a7-4eed-af82-d4f6228a1ec8", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 7}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798627715005, "kept_until_ms": 1798714475005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "mya0hl9h.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798627701010, "current_at_ms": 1798627701010}}, "request_id": "40d6c212-9c72-459f-b7f9-e78edc990d3f", "fingerprint": "", "applied_at_ms": 1798627701010, "kept_until_ms": 1798628661010},
{"outcome": {"ok": true, "value": {}}, "request_id": "42b2e0720b59a253b533e86678d76377b5deeddff98e12ac73120ff7e8059145", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798627710007, "kept_until_ms": 1798714470007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 3, "cursor": "mya0hl9h.19", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627715005, "current_at_ms": 1798627715005}}, "request_id": "54ab9d7d-cb10-4bad-8f18-b2001bc5e4b3", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "5d20d604-3c2f-40a9-8d87-be7cbe795ae4", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 0, "cursor": "mya0hl9h.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798627710007, "current_at_ms": 1798627710007}}, "request_id": "640f5c8a-07fd-4df2-a0a5-66a7814af3a6", "fingerprint": "", "applied_at_ms": 1798627710007, "kept_until_ms": 1798628670007},
{"outcome": {"ok": true, "value": {}}, "request_id": "65ad8baea1bd135ddf18560cb45633871078291f93cb885f6921d45fc2147210", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "mya0hl9h.8", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798627705012, "current_at_ms": 1798627705012}}, "request_id": "8c8b40e0-3955-4e00-8620-9f98b6bb3b37", "fingerprint": "", "applied_at_ms": 1798627705012, "kept_until_ms": 1798628665012},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2026-12", "state": "confirmed"}}, "request_id": "8k9r4vbKlSYAytGiquzPdJq8LWSs7eH4ObSUXDMry-c", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 3, "cursor": "mya0hl9h.28", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627715005, "current_at_ms": 1798627715005}}, "request_id": "904f9e61-d073-454a-9d0e-e69584168bb4", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "925b8d1e40db7fa81987dd79923a91c58ba49b0fab04c24d84f2d8b88c9bda38", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798627710007, "kept_until_ms": 1798714470007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "mya0hl9h.7", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798627705012, "current_at_ms": 1798627705012}}, "request_id": "9ab4e19f-bf56-4e9b-8fee-5b189a6b0cb6", "fingerprint": "", "applied_at_ms": 1798627705012, "kept_until_ms": 1798628665012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 1, "cursor": "mya0hl9h.13", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 1, "heard_at_ms": 1798627710007, "current_at_ms": 1798627710007}}, "request_id": "9cf67f24-fc65-40b0-8730-1ee1aca0c82f", "fingerprint": "", "applied_at_ms": 1798627710007, "kept_until_ms": 1798628670007},
{"outcome": {"ok": true, "value": {}}, "request_id": "9d43679f-4707-4b3e-a642-f8a203dbc2e8", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 7}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 2}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798627701010, "kept_until_ms": 1798714461010},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 3, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 5}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed"}}, "request_id": "Jc95AFDKGMKeu3wHvEIAxeIcUOF4J6n5iLDtwONxG2g", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798627701010, "kept_until_ms": 1798714461010},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 7}}, "request_id": "OCzNyBgPOetjQK1EFVyvLkRYNud7On2DOJHIe2dq2d4", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798627725014, "kept_until_ms": 1798714485014},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "Qoe42HHsX_oxVY8OKcnLDRXdr0D9WBByre2BMIzV0f8", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "R302O-FCiSWzA8p3PJYjTVHWxcrtxqRzotonjd8VboI", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "renamed": null, "version": 2, "category": 9, "keywords": ["手机"], "pictures": ["1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 9}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 7}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798627701010, "kept_until_ms": 1798714461010},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 9}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 4, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 9}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"up": 1, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 2}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798627715005, "kept_until_ms": 1798714475005},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798627720005, "kept_until_ms": 1798714480005},
{"outcome": {"ok": true, "value": {}}, "request_id": "a1d97858c8754a30b705f8a1572d2f49b9b3b7032326fb39c4316f70594d545d", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {}}, "request_id": "b20cfce2-950d-4709-9030-7a5e0095ab00", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "bOjeqEgfRqaAM4qBRnEM5_ie-jZTmvJ4fKFHbZj2qxE", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 2, "cursor": "mya0hl9h.15", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627710007, "current_at_ms": 1798627710007}}, "request_id": "bcc5e2bc-ec53-40c9-aee7-516fcacf34ec", "fingerprint": "", "applied_at_ms": 1798627710007, "kept_until_ms": 1798628670007},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pfFbK8q8RShtnYO90z-yNIU"}}, "request_id": "bf9921f1-09ef-46b3-b27f-6f3274673707", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "c1oXFUcH02UkaVhvoq3HHUjzM1EIGSCW0h2_33Dvp04", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798627720005, "kept_until_ms": 1798714480005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "mya0hl9h.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627720005, "current_at_ms": 1798627720005}}, "request_id": "c46e681e-c6e8-44af-b515-0bd541fa6cdf", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {}}, "request_id": "c500485c25b1e827c067e43402f77a2db77c43fbaf91dcbe399afc645109540f", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798627710007, "kept_until_ms": 1798714470007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 3, "cursor": "mya0hl9h.21", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627715005, "current_at_ms": 1798627715005}}, "request_id": "ca45b4a8-2350-4320-8d35-f0542dcfcd4b", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {}}, "request_id": "d390b47e-3d73-43a3-a94e-cba462d585d5", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 18, "swept": 1, "copies": 3, "cursor": "mya0hl9h.33", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627725014, "current_at_ms": 1798627725014}}, "request_id": "d635ff36-6c9c-4bf3-8d53-4c4fb6e24222", "fingerprint": "", "applied_at_ms": 1798627725014, "kept_until_ms": 1798628685014},
{"outcome": {"ok": true, "value": {}}, "request_id": "d899c8d7be6f5495cc0d3915b32003fc58133552e60481da62debd421b1cd5b5", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798627710007, "kept_until_ms": 1798714470007},
{"outcome": {"ok": true, "value": {}}, "request_id": "dc54f510077695c6e434bf933b9617e33fcb216cef678c97b136620e517e8793", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 0, "cursor": "mya0hl9h.10", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798627710007, "current_at_ms": 1798627710007}}, "request_id": "e15fb136-5638-43bf-ac97-e1ed52cb1cfc", "fingerprint": "", "applied_at_ms": 1798627710007, "kept_until_ms": 1798628670007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 3, "cursor": "mya0hl9h.16", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798627715005, "current_at_ms": 1798627715005}}, "request_id": "ea0c58d4-254a-4d82-a661-7f2c20eb64f1", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"load": 1, "step": 19, "swept": 1, "copies": 3, "cursor": "mya0hl9h.34", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798627725014, "current_at_ms": 1798627725014}}, "request_id": "f1977b1a-50ea-4c5e-8cb8-ee7610ffb02b", "fingerprint": "", "applied_at_ms": 1798627725014, "kept_until_ms": 1798628685014},
{"outcome": {"ok": true, "value": {}}, "request_id": "fe5a82e2-5719-4bc4-a1db-143a39d627c7", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8"}}, "request_id": "ff6ee45f-bdc0-4992-9f52-9bc034f6371c", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8"}}, "request_id": "ff88e781-cbbf-4f35-ad49-9ab074238076", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 2}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2026-12", "state": "held"}}, "request_id": "iwL43AScEgnkuT6bF197m7ewXcT5kyUlWiAIbWhbp_8", "fingerprint": "", "applied_at_ms": 1798627715005, "kept_until_ms": 1798628675005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "m7Y2noqJXOnvQl7ciQZnlunNHVaeOohcXRgn-CjBp0g", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "held"}}, "request_id": "n1b-QdM0uoGGy1ACT1W6haZKjtKEDfmoV-51C6U2o8I", "fingerprint": "", "applied_at_ms": 1798627720005, "kept_until_ms": 1798628680005},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "renamed": null, "version": 2, "category": 4, "keywords": ["lamp"], "pictures": ["b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 4}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798627701010, "kept_until_ms": 1798714461010},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 4, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 4}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 5}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 3, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798627701010, "current_category": 4}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798627701010, "kept_until_ms": 1798714461010},
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "zSt3idWkrH8Ktz9nJYmh2a4RzX91r9z5oTFDQLdJ004", "fingerprint": "gvS8kUhFqoDsQz5qESoevhdxn3InqcOYHgYtDYOfrbU", "applied_at_ms": 1798627705012, "kept_until_ms": 1798714465012}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798627705012, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798627715005, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798627715005, "purchase_id": "nord/pfFbK8q8RShtnYO90z-yNIU", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798627715005, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798627715005, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798627720005, "purchase_id": "pa2_93FMCX7CX8DqkE5LnXb", "sale_serial": 6}
]$rows$);
INSERT INTO state.seller_orders (id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms) SELECT id, seller_id, origin, purchase_id, buyer_id, state, has_open_return, is_due, lines, postage, postage_state, address_id, pickup, shipments, cancel_request, cancellation, returns, refunds, refund_count, is_restored, sharing, untold_to, placed_at_ms FROM jsonb_populate_recordset(NULL::state.seller_orders, $rows$[
{"id": 1, "lines": [{"sku": "", "name": "Red shoe", "sale": 2, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8", "cancellation": null, "placed_at_ms": 1798627715005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 2, "lines": [{"sku": "", "name": "Novel", "sale": null, "price": 1190, "serial": 12, "shipped": 0, "category": 6, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0, "idAtPartner": "6-10"}], "state": "open", "is_due": false, "origin": {"sender": "nord/1", "partner": "nord"}, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": {"side": "buying", "wish": {"lines": [], "number": 0, "reason": ""}, "heard": 0, "parts": [], "mustAsk": false, "partner": "nord", "returns": 0, "revision": 1, "sellerId": 1}, "buyer_id": 1, "seller_id": null, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8", "cancellation": null, "placed_at_ms": 1798627715005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 3, "lines": [{"sku": "", "name": "Red shoe", "sale": 3, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": {"side": "selling", "heard": 0, "partner": "nord", "revision": 1, "shipments": 0, "keepsAddress": false}, "buyer_id": null, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "nord/pfFbK8q8RShtnYO90z-yNIU", "cancellation": null, "placed_at_ms": 1798627715005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 4, "lines": [{"sku": "", "name": "Red shoe", "sale": 4, "price": 2500, "serial": 1, "shipped": 0, "category": 2, "quantity": 2, "refunded": 1, "returned": 0, "cancelled": 1}, {"sku": "", "name": "Résumé folder", "sale": 5, "price": 950, "serial": 2, "shipped": 0, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "cancellation": {"by": "marketplace", "state": "done", "reason": "It was refunded before it was delivered."}, "placed_at_ms": 1798627715005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false},
{"id": 5, "lines": [{"sku": "LAMP", "name": "New lamp", "sale": 6, "price": 5200, "serial": 7, "shipped": 0, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "cancelled": 0}], "state": "open", "is_due": false, "origin": null, "pickup": null, "postage": 0, "refunds": [], "returns": [], "sharing": null, "buyer_id": 1, "seller_id": 1, "shipments": [], "untold_to": null, "address_id": null, "is_restored": false, "purchase_id": "pa2_93FMCX7CX8DqkE5LnXb", "cancellation": null, "placed_at_ms": 1798627720005, "refund_count": 0, "postage_state": "paid", "cancel_request": null, "has_open_return": false}
]$rows$);
INSERT INTO state.sellers (seller_id, up, down, items_sold, items, picture_bytes) SELECT seller_id, up, down, items_sold, items, picture_bytes FROM jsonb_populate_recordset(NULL::state.sellers, $rows$[
{"up": 0, "down": 0, "items": 2, "seller_id": 0, "items_sold": 3, "picture_bytes": 0},
{"up": 1, "down": 1, "items": 9, "seller_id": 1, "items_sold": 6, "picture_bytes": 120}
]$rows$);
INSERT INTO state.shelves (store_id, serial, seller_id, own, online, promised, recall, recall_online, sold, corrected, count_round, "position", stocked_position) SELECT store_id, serial, seller_id, own, online, promised, recall, recall_online, sold, corrected, count_round, "position", stocked_position FROM jsonb_populate_recordset(NULL::state.shelves, $rows$[
{"own": 5, "sold": 1, "online": 2, "recall": 0, "serial": 7, "position": 8, "promised": 2, "store_id": 1, "corrected": 0, "seller_id": 1, "count_round": 0, "recall_online": 0, "stocked_position": 3}
]$rows$);
INSERT INTO state.skus (seller_id, sku, item_id) SELECT seller_id, sku, item_id FROM jsonb_populate_recordset(NULL::state.skus, $rows$[
{"sku": "pen", "item_id": "0-10", "seller_id": 0},
{"sku": "MUG 1", "item_id": "5-3", "seller_id": 1},
{"sku": "VASE", "item_id": "3-6", "seller_id": 1},
{"sku": "LAMP", "item_id": "4-7", "seller_id": 1},
{"sku": "KET-1", "item_id": "5-8", "seller_id": 1}
]$rows$);
INSERT INTO state.store_orders (id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms, order_id) SELECT id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms, order_id FROM jsonb_populate_recordset(NULL::state.store_orders, $rows$[
{"id": 5, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "order_id": 5, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "pa2_93FMCX7CX8DqkE5LnXb", "placed_at_ms": 1798627720005}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 5, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "f3809909a8e1843aab433a74269b8490ce0fd01e0decf34e778809ce01c34d15", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798627720005, "last_report": 3, "opened_at_ms": 1798627720005, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence, parcels FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "parcels": [{"itemIds": ["6-10"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pMTEqX2Q5EEcsKAcRb7QkM8\",\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"wordsHash\\\":\\\"N3sIl7gzmswX\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}],\\\"followsOrders\\\":true}\",\"headers\":{\"content-digest\":\"sha-256=:xnUhL2n4njKpmq21aFiyiWh1S4SMiALZOAGksZsOn8M=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"2de32453-9002-4eaa-9f67-d3469b0d1776\",\"signature\":\"sig=:9XqJ3ern7e6ljYhUzzth9gcspinKQlaeODysHjcd360TJi0u9xVUB8iOWpd9gGahbi315u5C+0LdRmQjm6SGCA==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798627716;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:UqVOlB4SpxCsxEBVsNVBxoTWA8uPI5j88ORQGtUY9pc=:\",\"signature\":\"sig=:ZRe/Y/bY3BHSTNcn53P1P+mObf1YvE4U3hsWFvETx6DFci/6peye0v20OWCL4fXs9v+cTE1qZYNQCft0FqKaCg==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798627716;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1,\\\"price\\\":1190}],\\\"currencyDecimals\\\":2,\\\"parcels\\\":[{\\\"sellerId\\\":1,\\\"itemIds\\\":[\\\"6-10\\\"],\\\"postage\\\":0}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pMTEqX2Q5EEcsKAcRb7QkM8/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-10\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:W0aPSq0b45NNSVqrsqG+veVG3NqItcI3i+tpBJvjTC4=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"2747f725-4d4a-45f1-9186-97427fff24ae\",\"signature\":\"sig=:OsE2JI7rNT1xLjtG41rlM86aWqfiaTrjrUfZn95RLliuBRYO3TG9mFHE+GHb3/MHaTG1zEjdjoORaxPjxCPdBg==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798627717;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:oQjHd8Hf3psFXaO439+LxkiiSp6ex5g9ElNVrKfZCOI=:\",\"signature\":\"sig=:YavdK2CNeJs/aGnG1RlFOd9IZc473HLW7Qpg+BBBozOEvcaIoDBORi2qZ9tbt/7ttFGr4ZFB8vlMkdmaCUotAA==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798627717;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1}],\\\"postageOf\\\":[]}\"}}"], "is_untold": false, "purchase_id": "pMTEqX2Q5EEcsKAcRb7QkM8"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "parcels": [{"itemIds": ["2-1"], "postage": 0, "sellerId": 1}], "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pfFbK8q8RShtnYO90z-yNIU\",\"headers\":{\"content-digest\":\"sha-256=:qIifta3t/zbeS5o4Gr2iw7VTL3jVzmRUZDQwJSJ7poY=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"a2e50bab-4d12-4c34-aa4f-cd9bb451ed3c\",\"signature\":\"sig=:umkoDbTTs8h1zTHKW2e3BI6QurTHqmoLqnErRYFzQAuWUiCb3QYFPEGUG5UALzQPKv8BfXSVdyotSRXBQ9NhDQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798627717;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"wordsHash\\\":\\\"1HxWIDuLlrI4\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}],\\\"followsOrders\\\":true}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pfFbK8q8RShtnYO90z-yNIU/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"228e47f5-1ba7-4df9-9d2d-cdbc0f28cfb0\",\"signature\":\"sig=:zn/138/8p18p3HdKlOfVXh7nv3yekOVntmA2b+/VlGqj0VJhLk1/fDX+AzyYJSHEsJ/LtiP87tPdnrGQnj1cBQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798627717;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "pfFbK8q8RShtnYO90z-yNIU"}
]$rows$);
