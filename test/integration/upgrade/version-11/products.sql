-- The database of products-0 in version 11, without its log.
-- Written by `npm run store-data -- 6ae05ab3`. Do not change it.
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
  CONSTRAINT items_held_check CHECK ((held >= 0)),
  CONSTRAINT items_pkey PRIMARY KEY (serial),
  CONSTRAINT items_quantity_check CHECK ((quantity >= 0))
);
CREATE INDEX items_by_seller ON state.items USING btree (seller_id, serial);
CREATE TABLE state.listings (
  seller_id bigint NOT NULL,
  handle text COLLATE "C" NOT NULL,
  id bigint NOT NULL,
  serials jsonb NOT NULL,
  CONSTRAINT listings_pkey PRIMARY KEY (seller_id, handle)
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
CREATE TABLE state.skus (
  seller_id bigint NOT NULL,
  sku text COLLATE "C" NOT NULL,
  item_id text COLLATE "C" NOT NULL,
  CONSTRAINT skus_pkey PRIMARY KEY (seller_id, sku)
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
  CONSTRAINT trades_pkey PRIMARY KEY (partner, side, purchase_id)
);
CREATE INDEX trades_by_month ON state.trades USING btree (partner, month, side, purchase_id) INCLUDE (amount) WHERE (state = ANY (ARRAY['held'::text, 'sold'::text]));
CREATE INDEX trades_by_purchase ON state.trades USING btree (purchase_id);
CREATE INDEX trades_due ON state.trades USING btree (partner, side, purchase_id) WHERE is_due;
INSERT INTO replica.meta (one, bytes, generation) SELECT one, bytes, generation FROM jsonb_populate_recordset(NULL::replica.meta, $rows$[
{"one": true, "bytes": "\\x6e5e33d0020000c31d5454b285000000000000000100000100000000c31d5454b285012bac00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 68, "context": "\\x000000000000000100000000000000010100000000c31d5454b285012bac00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 11}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms, details FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "my8yj6ai.32", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563965004, "current_at_ms": 1798563965004}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 4, "characters": 709},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 5, "characters": 930},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 6, "characters": 1163},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 7, "characters": 1402},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"sku\":\"VASE\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 8, "characters": 1635},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563947508, "owner": 1, "number": 9, "characters": 1874},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"sku\":\"KET-1\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 10, "characters": 2113},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"handle\":\"tea-towel-1a124599\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 11, "characters": 2367},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 12, "characters": 2625},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 13, "characters": 3034},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\",\"pictures\":[\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 14, "characters": 3456},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 15, "characters": 3872},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\",\"pictures\":[\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"]}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 16, "characters": 4288},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 17, "characters": 4686},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 18, "characters": 4907},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 19, "characters": 5139},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"],\"sku\":\"MUG 1\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 20, "characters": 5555},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563950007, "owner": 1, "number": 21, "characters": 5977},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798563950007, "owner": null, "number": 22, "characters": 6197},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 23, "characters": 6234},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798563950007, "owner": null, "number": 24, "characters": 6484},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 25, "characters": 6713},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798563950007, "owner": null, "number": 26, "characters": 6963},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 27, "characters": 7197},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:05:50.007Z\"}", "kind": "sale", "at_ms": 1798563950007, "owner": 0, "number": 28, "characters": 7447},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 29, "characters": 7589},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798563950007, "owner": null, "number": 30, "characters": 7923},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"pen\",\"fields\":{}},\"sku\":\"pen\",\"olderOffer\":{\"name\":\"Ballpoint\",\"keywords\":[],\"condition\":\"new\"}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 31, "characters": 8158},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 32, "characters": 8492},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:50.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798563950007, "owner": 0, "number": 33, "characters": 8744},
{"op": "ADD", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798563955006, "owner": null, "number": 34, "characters": 8996},
{"op": "ADD", "key": "nord/0-12", "data": "{\"id\":\"0-14\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798563955006, "owner": null, "number": 35, "characters": 9038},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798563955006, "owner": null, "number": 36, "characters": 9080},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798563955006, "owner": null, "number": 37, "characters": 9122},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 38, "characters": 9164},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798563955006, "owner": null, "number": 39, "characters": 9572},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 40, "characters": 9614},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"p8FzfkZP2_JFhvMW3bV1AyH\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:05:55.006Z\"}", "kind": "sale", "at_ms": 1798563955006, "owner": 1, "number": 41, "characters": 10022},
{"op": "UPDATE", "key": "nord/6-10", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798563955006, "owner": null, "number": 42, "characters": 10185},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 43, "characters": 10227},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 44, "characters": 10635},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/pFs7p1cOeFbkXqJcPwQ6It8\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:05:55.006Z\"}", "kind": "sale", "at_ms": 1798563955006, "owner": 1, "number": 45, "characters": 11043},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 46, "characters": 11211},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 47, "characters": 11619},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 48, "characters": 11850},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:05:55.006Z\"}", "kind": "sale", "at_ms": 1798563955006, "owner": 1, "number": 49, "characters": 12258},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 50, "characters": 12421},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:05:55.006Z\"}", "kind": "sale", "at_ms": 1798563955006, "owner": 1, "number": 51, "characters": 12652},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 52, "characters": 12819},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563955006, "owner": 1, "number": 53, "characters": 13227},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:05:55.006Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798563960006, "owner": 1, "number": 54, "characters": 13458},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\",\"pictures\":[\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"]}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 55, "characters": 13647},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 56, "characters": 14055},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 57, "characters": 14275},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 58, "characters": 14495},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 59, "characters": 14910},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-29T17:05:47.508Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\",\"pictures\":[\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"],\"sku\":\"LAMP\"}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 60, "characters": 15325},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"pJa8bpULJNLzFZjjFze9DgL\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2026-12-29T17:06:00.006Z\"}", "kind": "sale", "at_ms": 1798563960006, "owner": 1, "number": 61, "characters": 15740},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-29T17:05:47.508Z\"}", "kind": "item", "at_ms": 1798563960006, "owner": 1, "number": 62, "characters": 15903}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798563965004}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 14},
{"name": "listing", "value": 1},
{"name": "offer", "value": 1},
{"name": "order", "value": 2},
{"name": "sale_serial", "value": 6},
{"name": "store", "value": 1},
{"name": "store_order", "value": 1},
{"name": "stores of 1", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 62, "epoch": 1798563947508, "first": 1, "characters": 16134}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798563965004, "gap_to_ms": 1798563947508, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 11}
]$rows$);
INSERT INTO state.items (serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin) SELECT serial, category, current_category, seller_id, name, keywords, condition, details, pictures, sku, listing, renamed, older_offer, price, quantity, held, put_up, count_id, up, down, version, created_at_ms, product, is_removed, stores, origin FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "sku": null, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "origin": null, "put_up": 10, "serial": 1, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 2, "count_id": "10", "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 2},
{"up": 0, "sku": null, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "origin": null, "put_up": 10, "serial": 2, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 7, "count_id": "10", "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 7},
{"up": 0, "sku": "MUG 1", "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "origin": null, "put_up": 15, "serial": 3, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 3, "category": 5, "count_id": "10", "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "origin": null, "put_up": 2, "serial": 4, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 9, "count_id": "10", "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 9},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "origin": null, "put_up": 0, "serial": 5, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 3},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "origin": null, "put_up": 0, "serial": 6, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 3, "count_id": "10", "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 3},
{"up": 0, "sku": "LAMP", "down": 0, "held": 0, "name": "New lamp", "price": 5200, "origin": null, "put_up": 10, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "details": {}, "listing": null, "product": null, "renamed": null, "version": 4, "category": 4, "count_id": "10", "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563947508, "current_category": 4},
{"up": 0, "sku": "KET-1", "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "origin": null, "put_up": 4, "serial": 8, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "4", "keywords": ["kettle", "kitchen"], "pictures": [], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563950007, "current_category": 5},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "origin": null, "put_up": 12, "serial": 9, "stores": null, "details": {}, "listing": {"id": 1, "name": "Tea towel", "handle": "tea-towel-1a124599", "options": []}, "product": null, "renamed": null, "version": 1, "category": 5, "count_id": "12", "keywords": ["towel"], "pictures": [], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "older_offer": null, "created_at_ms": 1798563950007, "current_category": 5},
{"up": 0, "sku": "pen", "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "origin": null, "put_up": 40, "serial": 10, "stores": null, "details": {}, "listing": null, "product": {"id": "pen", "fields": "{}"}, "renamed": {"from": "Pen", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": {"name": "Ballpoint", "isFinal": true, "keywords": [], "condition": "new"}, "created_at_ms": 1798563950007, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Crate", "price": 700, "origin": null, "put_up": 0, "serial": 11, "stores": null, "details": null, "listing": null, "product": {"id": "gone", "fields": "{}"}, "renamed": null, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "older_offer": null, "created_at_ms": 1798563950007, "current_category": 0},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "put_up": 9, "serial": 12, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 5, "category": 6, "count_id": null, "keywords": ["book"], "pictures": ["dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798563950007, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "origin": {"itemId": "6-11", "partner": "nord"}, "put_up": 0, "serial": 13, "stores": null, "details": {}, "listing": null, "product": null, "renamed": null, "version": 2, "category": 6, "count_id": null, "keywords": [], "pictures": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798563955006, "current_category": 6},
{"up": 0, "sku": null, "down": 0, "held": 0, "name": "Toner", "price": 300, "origin": {"itemId": "0-12", "partner": "nord"}, "put_up": 9, "serial": 14, "stores": null, "details": {}, "listing": null, "product": null, "renamed": {"from": "Ink", "count": 1}, "version": 2, "category": 0, "count_id": null, "keywords": [], "pictures": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "older_offer": null, "created_at_ms": 1798563955006, "current_category": 0}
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
{"refund_id": "rGnfvNauQSxLdWMNSvXe4AZ"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "bea7ee76f8aad279", "kind": "start", "sold": [], "at_ms": 1798563960801, "number": 1, "store_id": 1},
{"id": "492a42c1476c772b", "kind": "sale", "sold": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798563961368, "number": 2, "store_id": 1},
{"id": "31b3c9ea14b092d1", "kind": "accept", "sold": [], "at_ms": 1798563962800, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms) SELECT purchase_id, state, buyer_id, lines, changed_at_ms FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "purchase_id": "nord/pFs7p1cOeFbkXqJcPwQ6It8", "changed_at_ms": 1798563955006},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "purchase_id": "order:1", "changed_at_ms": 1798563950007},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "purchase_id": "order:2", "changed_at_ms": 1798563950007},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "state": "confirmed", "buyer_id": 1, "purchase_id": "p8FzfkZP2_JFhvMW3bV1AyH", "changed_at_ms": 1798563955006},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "purchase_id": "pJa8bpULJNLzFZjjFze9DgL", "changed_at_ms": 1798563960006},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "changed_at_ms": 1798563955006},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "purchase_id": "prURgDRQI4KiYzoWyK_IhWC", "changed_at_ms": 1798563960006}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "-HtfjQM7mHxKZmtTE4982du8dcba4pMDiMNYKenk7BM", "fingerprint": "gvS8kUhFqoDsQz5qESoevhdxn3InqcOYHgYtDYOfrbU", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "my8yj6ai.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798563950007, "current_at_ms": 1798563950007}}, "request_id": "15f756b2-53f5-484b-9cf8-fedd02bcb91d", "fingerprint": "", "applied_at_ms": 1798563950007, "kept_until_ms": 1798564910007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 3, "cursor": "my8yj6ai.27", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "188e6c80-7264-470d-8582-bb57a1326c12", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 3, "cursor": "my8yj6ai.18", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "1d94379f-df4f-4efa-b58c-92126c5cdeb6", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "my8yj6ai.6", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798563950007, "current_at_ms": 1798563950007}}, "request_id": "2196e81e-dbc7-4553-a97e-d2db8e618453", "fingerprint": "", "applied_at_ms": 1798563950007, "kept_until_ms": 1798564910007},
{"outcome": {"ok": true, "value": {}}, "request_id": "34caa9d87f8c4584602745e46d99621aa753032b6c750a58065ba2a683d6844e", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "my8yj6ai.0", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798563947508, "current_at_ms": 1798563947508}}, "request_id": "35138f21-6241-4edb-aafd-d084885ec7e0", "fingerprint": "", "applied_at_ms": 1798563947508, "kept_until_ms": 1798564907508},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 7}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798563955006, "kept_until_ms": 1798650715006},
{"outcome": {"ok": true, "value": {}}, "request_id": "4964439b-c298-4fcf-891a-b77536855b2d", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "4yt88JyAWA8bqtmNJYWicDOYHzzRcdu0_vGQxIFpBBQ", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 3, "cursor": "my8yj6ai.15", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "567053b4-de66-4ed9-85aa-817a1e7b1dff", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {}}, "request_id": "5eecb5a739be441978101e28eca5179623050d64148b42e7a5f724f86e275d86", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 3, "cursor": "my8yj6ai.32", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563965004, "current_at_ms": 1798563965004}}, "request_id": "6a7c3e47-10c6-40da-87f7-145cb056aa67", "fingerprint": "", "applied_at_ms": 1798563965004, "kept_until_ms": 1798564925004},
{"outcome": {"ok": true, "value": {}}, "request_id": "6dce8cb8f5229abef309c87b6ab9763a3a51b2b60fbedea84119ad3367e6a61e", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {}}, "request_id": "6ec47f33-17a7-49a3-8a47-5e8f6043b44e", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "6uXIkuv2DrV3dfsrywJIxxoTE7tOnXY_9vVV8fMZ1H0", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p8FzfkZP2_JFhvMW3bV1AyH"}}, "request_id": "77f95586-fa63-40c7-ab4e-39af37294f36", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 2, "cursor": "my8yj6ai.13", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "82137a54-d10b-4b4d-b258-a8fd2795296c", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "details": "due", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "82bde970-e049-40b4-afa6-908994f1e007", "fingerprint": "", "applied_at_ms": 1798563947508, "kept_until_ms": 1798564907508},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "p8FzfkZP2_JFhvMW3bV1AyH"}}, "request_id": "8b493eb9-c953-443f-8b37-3e16051c567c", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "my8yj6ai.9", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798563950007, "current_at_ms": 1798563950007}}, "request_id": "97e92540-2a10-48bc-9e0a-e5fa8ed48d55", "fingerprint": "", "applied_at_ms": 1798563950007, "kept_until_ms": 1798564910007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 2, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 7}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2026-12", "state": "confirmed"}}, "request_id": "BTz6_z__FU94MAralFmX6THCEBuvk3w_IYoPiZ8LeKk", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 2}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798563947508, "kept_until_ms": 1798650707508},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 3, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 5}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 7}}, "request_id": "GtunX9G2zc0ZKwj76Bsya39rnX0HGa-PHKJzMOFGxfU", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798563960006, "kept_until_ms": 1798650720006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed"}}, "request_id": "K54SNsJChj6f_CksCck2B4h0A3sHWTqpiQDj9FZfrGk", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798563947508, "kept_until_ms": 1798650707508},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "renamed": null, "version": 2, "category": 9, "keywords": ["手机"], "pictures": ["1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 9}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "details": {}, "listing": null, "renamed": null, "version": 1, "category": 7, "keywords": ["paper"], "pictures": [], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 7}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798563947508, "kept_until_ms": 1798650707508},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 3, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 9}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "details": {}, "listing": null, "renamed": null, "version": 4, "category": 9, "keywords": ["手机"], "pictures": [], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 9}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "XlhUHYr4TPab645NOpkd9HziXfyAs76LWE9eEAA3xak", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798563960006, "kept_until_ms": 1798650720006},
{"outcome": {"ok": true, "value": {"up": 1, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 2}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798563955006, "kept_until_ms": 1798650715006},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "held"}}, "request_id": "_AUm3jUIZ28xdiv75splRdAMbZ1WdlUw-zaJKwJ-HeQ", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798563960006, "kept_until_ms": 1798650720006},
{"outcome": {"ok": true, "value": {}}, "request_id": "a2cd94e991e4b82d8881b4dd15720d24705bf5c12a2cbcb794c64a837b1c53a4", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 3, "cursor": "my8yj6ai.21", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "a48b2942-c40c-493a-bdde-dab3e1692565", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {}}, "request_id": "af72621c6183562b53c0e17d0f4e7fe083a6b6679e838269342fbe886ca3d3df", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {}}, "request_id": "b9968a3b-dc43-45ad-bbf6-a73871cd10d5", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": true, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pFs7p1cOeFbkXqJcPwQ6It8"}}, "request_id": "c003f0dd-f50a-4177-a118-079a1295ae6c", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 3, "cursor": "my8yj6ai.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563960006, "current_at_ms": 1798563960006}}, "request_id": "c4361823-1a0e-459f-9cd6-2395b67546d6", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {}}, "request_id": "e26c1939b16c537f668bdef3b9f3d8ee80bd190578927a1698b433416bbf845c", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 3, "cursor": "my8yj6ai.14", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "e44f7a30-a10a-493e-a3dd-f24eab27bbeb", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {}}, "request_id": "e99d9750-bc70-4f4c-8757-b5c5e65b0dba", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 3, "cursor": "my8yj6ai.17", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563955006, "current_at_ms": 1798563955006}}, "request_id": "eb70a054-a303-4870-b2b0-c368c433042b", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {}}, "request_id": "eda80e781b9912cfd2663e470302ce3789255cae3fbd7b03a9ae1f187464a28f", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pFs7p1cOeFbkXqJcPwQ6It8"}}, "request_id": "f04af51d-d462-4521-b579-e11f9753869d", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {}}, "request_id": "f0d4dd50f66d9f1932916d46202575da701b35f3ff645043c7a9e0945df0e2c5", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 3, "cursor": "my8yj6ai.31", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798563960006, "current_at_ms": 1798563960006}}, "request_id": "f39e9766-8e95-42ca-b7c5-7c093f9b3d57", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 1, "cursor": "my8yj6ai.11", "details": "taken", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 1, "heard_at_ms": 1798563950007, "current_at_ms": 1798563950007}}, "request_id": "f98af7cd-ce0f-4274-8df1-c8e2c8e7872a", "fingerprint": "", "applied_at_ms": 1798563950007, "kept_until_ms": 1798564910007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": null, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 2}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "mCKmbwz72PWsG8vfi1aK9ozvgFFYi4p9v8vg-VPFC84", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "renamed": null, "version": 2, "category": 4, "keywords": ["lamp"], "pictures": ["b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 4}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-10", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0, "wordsHash": "N3sIl7gzmswX"}], "month": "2026-12", "state": "held"}}, "request_id": "nb9g0w9mNUj2X_UOCR1kgdjHoguyFysS809YjTQjIbc", "fingerprint": "", "applied_at_ms": 1798563955006, "kept_until_ms": 1798564915006},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798563947508, "kept_until_ms": 1798650707508},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 4, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 4}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "MUG 1", "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "details": {}, "listing": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "renamed": null, "version": 2, "category": 5, "keywords": ["mug"], "pictures": ["07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 5}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"up": 0, "sku": "LAMP", "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "details": {}, "listing": null, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "renamed": null, "version": 3, "category": 4, "keywords": ["lamp"], "pictures": ["c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798563947508, "current_category": 4}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798563950007, "kept_until_ms": 1798650710007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "wBjdq9VjgR5I332x1fhvVzORBbD5pqe79Zq9dFDnJCw", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798563947508, "kept_until_ms": 1798650707508},
{"outcome": {"ok": true, "value": {}}, "request_id": "ygQuU66O9cad1D2EQMDg17jxp5bMjDGBE7-We_tMhmo", "fingerprint": "", "applied_at_ms": 1798563960006, "kept_until_ms": 1798564920006}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798563950007, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798563955006, "purchase_id": "p8FzfkZP2_JFhvMW3bV1AyH", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798563955006, "purchase_id": "nord/pFs7p1cOeFbkXqJcPwQ6It8", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798563955006, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798563955006, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798563960006, "purchase_id": "pJa8bpULJNLzFZjjFze9DgL", "sale_serial": 6}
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
INSERT INTO state.store_orders (id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms) SELECT id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms FROM jsonb_populate_recordset(NULL::state.store_orders, $rows$[
{"id": 1, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "pJa8bpULJNLzFZjjFze9DgL", "placed_at_ms": 1798563960006}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 1, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "bd77187fef723a90ecb4df646ba21d8b90ab26a97e0f39a4a4ade374530a33b1", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798563960006, "last_report": 3, "opened_at_ms": 1798563960006, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-10", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p8FzfkZP2_JFhvMW3bV1AyH\",\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"wordsHash\\\":\\\"N3sIl7gzmswX\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}]}\",\"headers\":{\"content-digest\":\"sha-256=:xjMi9Hh0TE9VI3h3onqbDmk7Nw4ThVLxY6PtETOiQ3U=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"cfc27568-9a22-4b29-9ef3-c2b937877f7f\",\"signature\":\"sig=:hCaUVA1og3+Nr3JnoSzaG4LE8/n03HrK14/HnZ/Cq0ch8x8DgtqwxX+FwX3eGEwELJQuiX5p2wjgkttBmudvBg==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798563956;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:AWmxsi19q4EJ3XH/OdeslJeJcYGIpytRGCs/N5puJHk=:\",\"signature\":\"sig=:yRTnNDRHPQGjtpKkOv4Qrr/sYoHkAS4oGwx4UW3buUl2MwtduShVyOj+xiJinCh3q4XOxgg96jlofAFZwZPPCg==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798563956;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1,\\\"price\\\":1190}],\\\"currencyDecimals\\\":2}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/p8FzfkZP2_JFhvMW3bV1AyH/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-10\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:W0aPSq0b45NNSVqrsqG+veVG3NqItcI3i+tpBJvjTC4=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"3a76854f-b49f-4b71-9f61-813f0da469ca\",\"signature\":\"sig=:D90UomjsKWRFzlb/qQ5SxrUi8AQ9gKcxH0z8ENBDfW1i6gEGqRm/UIfdalAHJCKkrSIZ8xpM/Tb9kjs6NoeLCA==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798563956;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:31RtAoxSn7h9H0fsDNEzoq9t+0RSNBKT7QGG/5wJ8Xk=:\",\"signature\":\"sig=:P/S9Fs7ZRkjmg6zwnDh2zDk7ABlIlg4cJ9cjbsTcXi+i4wA74M1jcIrRzxcUnhnyRl0zhYv1cUTXRuAi6D8ACQ==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798563956;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-10\\\",\\\"quantity\\\":1}]}\"}}"], "is_untold": false, "purchase_id": "p8FzfkZP2_JFhvMW3bV1AyH"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pFs7p1cOeFbkXqJcPwQ6It8\",\"headers\":{\"content-digest\":\"sha-256=:jlqziU02HLkhqW4TjLDK3xPM/C2JGhAqSa3GS+PSguM=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"ac93ca44-32f5-40bd-ba2f-bad79a66c276\",\"signature\":\"sig=:kJgNGvQL5m8db7jLjSVYTnU0cXhvMieoDjly2nahh1D8QveVQ8z1HCKW6BPYPw6hH5P250CCkgOEUDyTJzbhAQ==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798563957;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"currencyDecimals\\\":2,\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"wordsHash\\\":\\\"1HxWIDuLlrI4\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pFs7p1cOeFbkXqJcPwQ6It8/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"a539ebdc-9d28-43bf-8747-432cfa546887\",\"signature\":\"sig=:zkkesBrmK2bmItlgiCqA3O3YF2vfhPqx3ghGqfCo6KmLIzWdfjaXX6fmG3kfH0+DVGi93c+/AW2pT6Q4nD+RBg==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798563957;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "pFs7p1cOeFbkXqJcPwQ6It8"}
]$rows$);
