-- The database of products-0 in version 9, without its log.
-- Written by `npm run store-data -- 56a6afd`. Do not change it.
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
  seller_id bigint NOT NULL,
  name text COLLATE "C" NOT NULL,
  keywords jsonb NOT NULL,
  condition text COLLATE "C" NOT NULL,
  price bigint NOT NULL,
  quantity bigint NOT NULL,
  held bigint NOT NULL,
  up bigint NOT NULL,
  down bigint NOT NULL,
  version bigint NOT NULL,
  created_at_ms bigint NOT NULL,
  product jsonb,
  picture text COLLATE "C",
  is_removed boolean NOT NULL,
  stores jsonb,
  origin jsonb,
  CONSTRAINT items_held_check CHECK ((held >= 0)),
  CONSTRAINT items_pkey PRIMARY KEY (serial),
  CONSTRAINT items_quantity_check CHECK ((quantity >= 0))
);
CREATE INDEX items_by_seller ON state.items USING btree (seller_id, serial);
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
CREATE INDEX trades_due ON state.trades USING btree (partner, side, purchase_id) WHERE is_due;
INSERT INTO replica.meta (one, bytes, generation) SELECT one, bytes, generation FROM jsonb_populate_recordset(NULL::replica.meta, $rows$[
{"one": true, "bytes": "\\xabc472af02000075430bc5f05100000000000000010000010000000075430bc5f051012bac00093132372e302e302e31", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 70, "context": "\\x00000000000000010000000000000001010000000075430bc5f051012bac00093132372e302e302e31"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 9}
]$rows$);
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": "down", "serial": 2, "buyer_id": 1},
{"vote": null, "serial": 7, "buyer_id": 1},
{"vote": null, "serial": 12, "buyer_id": 1}
]$rows$);
INSERT INTO state.catalogues (partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms) SELECT partner, cursor, step, follower, load, swept, copies, for_sale, problem, heard_at_ms, current_at_ms FROM jsonb_populate_recordset(NULL::state.catalogues, $rows$[
{"load": 1, "step": 17, "swept": 1, "copies": 4, "cursor": "my7vzm4s.33", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499230007, "current_at_ms": 1798499230007}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 2, "characters": 232},
{"op": "ADD", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 3, "characters": 464},
{"op": "ADD", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 4, "characters": 695},
{"op": "ADD", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 5, "characters": 916},
{"op": "ADD", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 6, "characters": 1136},
{"op": "DELETE", "key": "3-5", "data": "{\"id\":\"3-5\",\"sellerId\":1,\"name\":\"Old lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 7, "characters": 1362},
{"op": "DELETE", "key": "3-6", "data": "{\"id\":\"3-6\",\"sellerId\":1,\"name\":\"Withdrawn vase\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":1500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 8, "characters": 1582},
{"op": "ADD", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 9, "characters": 1808},
{"op": "ADD", "key": "5-8", "data": "{\"id\":\"5-8\",\"sellerId\":1,\"name\":\"Blue kettle\",\"category\":5,\"keywords\":[\"kettle\",\"kitchen\"],\"condition\":\"new\",\"price\":{\"amount\":3150,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 10, "characters": 2034},
{"op": "ADD", "key": "5-9", "data": "{\"id\":\"5-9\",\"sellerId\":1,\"name\":\"Tea towel\",\"category\":5,\"keywords\":[\"towel\"],\"condition\":\"used\",\"price\":{\"amount\":400,\"currency\":\"USD\"},\"quantity\":12,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 11, "characters": 2274},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 12, "characters": 2502},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 13, "characters": 2821},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 14, "characters": 3139},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5500,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 15, "characters": 3452},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 16, "characters": 3765},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 17, "characters": 4073},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 18, "characters": 4294},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":10,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 19, "characters": 4526},
{"op": "UPDATE", "key": "5-3", "data": "{\"id\":\"5-3\",\"sellerId\":1,\"name\":\"Mug \\\"Tab\\\\le\\\"\",\"category\":5,\"keywords\":[\"mug\"],\"condition\":\"new\",\"price\":{\"amount\":800,\"currency\":\"USD\"},\"quantity\":15,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 20, "characters": 4839},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499210031, "owner": 1, "number": 21, "characters": 5157},
{"op": "ADD", "key": "c1", "data": "{\"id\":\"c1\",\"fields\":{\"name\":\"Kiosk\"}}", "kind": "client", "at_ms": 1798499210031, "owner": null, "number": 22, "characters": 5377},
{"op": "ADD", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":40,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:55.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499215012, "owner": 0, "number": 23, "characters": 5414},
{"op": "ADD", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798499215012, "owner": null, "number": 24, "characters": 5664},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":3,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:55.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499215012, "owner": 0, "number": 25, "characters": 5893},
{"op": "UPDATE", "key": "o1", "data": "{\"id\":\"o1\",\"clientId\":\"c1\",\"state\":\"delivered\",\"purchaseId\":\"order:1\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":750,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798499215012, "owner": null, "number": 26, "characters": 6143},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Pen\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:55.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499215012, "owner": 0, "number": 27, "characters": 6377},
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"order:1\",\"itemId\":\"0-10\",\"name\":\"Pen\",\"quantity\":3,\"price\":{\"amount\":250,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:06:55.012Z\"}", "kind": "sale", "at_ms": 1798499215012, "owner": 0, "number": 28, "characters": 6627},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":37,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:55.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499215012, "owner": 0, "number": 29, "characters": 6769},
{"op": "ADD", "key": "o2", "data": "{\"id\":\"o2\",\"clientId\":\"c1\",\"state\":\"open\",\"purchaseId\":\"order:2\",\"lines\":[{\"productId\":\"pen\",\"itemId\":\"0-10\",\"name\":\"Ballpoint\",\"quantity\":2,\"price\":{\"amount\":250,\"currency\":\"USD\"}}],\"total\":{\"amount\":500,\"currency\":\"USD\"},\"fields\":{}}", "kind": "order", "at_ms": 1798499215012, "owner": null, "number": 30, "characters": 7025},
{"op": "UPDATE", "key": "0-10", "data": "{\"id\":\"0-10\",\"sellerId\":0,\"name\":\"Ballpoint\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":250,\"currency\":\"USD\"},\"quantity\":35,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:55.012Z\",\"product\":{\"id\":\"pen\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499215012, "owner": 0, "number": 31, "characters": 7260},
{"op": "ADD", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:07:00.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499220007, "owner": 0, "number": 32, "characters": 7516},
{"op": "DELETE", "key": "0-11", "data": "{\"id\":\"0-11\",\"sellerId\":0,\"name\":\"Crate\",\"category\":0,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":1,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:07:00.007Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798499220007, "owner": 0, "number": 33, "characters": 7768},
{"op": "ADD", "key": "nord/6-11", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798499220007, "owner": null, "number": 34, "characters": 8020},
{"op": "ADD", "key": "nord/0-13", "data": "{\"id\":\"0-15\",\"formerId\":\"0-14\",\"soldBy\":\"nord\",\"revision\":1}", "kind": "offer", "at_ms": 1798499220007, "owner": null, "number": 35, "characters": 8062},
{"op": "ADD", "key": "nord/6-12", "data": "{\"id\":\"6-13\",\"soldBy\":\"nord\",\"revision\":2}", "kind": "offer", "at_ms": 1798499220007, "owner": null, "number": 36, "characters": 8122},
{"op": "UPDATE", "key": "nord/6-11", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":3}", "kind": "offer", "at_ms": 1798499220007, "owner": null, "number": 37, "characters": 8164},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499220007, "owner": 1, "number": 38, "characters": 8206},
{"op": "UPDATE", "key": "nord/6-11", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":4}", "kind": "offer", "at_ms": 1798499225004, "owner": null, "number": 39, "characters": 8524},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 40, "characters": 8566},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"pqI-J8FzfpnT26fo2neSozI\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:07:05.004Z\"}", "kind": "sale", "at_ms": 1798499225004, "owner": 1, "number": 41, "characters": 8884},
{"op": "UPDATE", "key": "nord/6-11", "data": "{\"id\":\"6-12\",\"soldBy\":\"nord\",\"revision\":5}", "kind": "offer", "at_ms": 1798499225004, "owner": null, "number": 42, "characters": 9047},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 43, "characters": 9089},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":8,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 44, "characters": 9407},
{"op": "ADD", "key": "3", "data": "{\"purchaseId\":\"nord/pzhRB90l6gEtrB2YQoapdn_\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:07:05.004Z\"}", "kind": "sale", "at_ms": 1798499225004, "owner": 1, "number": 45, "characters": 9725},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 46, "characters": 9893},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 47, "characters": 10211},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 48, "characters": 10442},
{"op": "ADD", "key": "4", "data": "{\"purchaseId\":\"pz3YnLF5WrzWgklOvuQn7sg\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:07:05.004Z\"}", "kind": "sale", "at_ms": 1798499225004, "owner": 1, "number": 49, "characters": 10760},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 50, "characters": 10923},
{"op": "ADD", "key": "5", "data": "{\"purchaseId\":\"pz3YnLF5WrzWgklOvuQn7sg\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:07:05.004Z\"}", "kind": "sale", "at_ms": 1798499225004, "owner": 1, "number": 51, "characters": 11154},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":6,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 52, "characters": 11321},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 53, "characters": 11639},
{"op": "UPDATE", "key": "4", "data": "{\"purchaseId\":\"pz3YnLF5WrzWgklOvuQn7sg\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:07:05.004Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798499225004, "owner": 1, "number": 54, "characters": 11870},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":7,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 55, "characters": 12059},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 56, "characters": 12377},
{"op": "UPDATE", "key": "9-4", "data": "{\"id\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 57, "characters": 12597},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"}", "kind": "item", "at_ms": 1798499225004, "owner": 1, "number": 58, "characters": 12817},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"}", "kind": "item", "at_ms": 1798499230007, "owner": 1, "number": 59, "characters": 13129},
{"op": "UPDATE", "key": "4-7", "data": "{\"id\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"category\":4,\"keywords\":[\"lamp\"],\"condition\":\"new\",\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-28T23:06:50.031Z\",\"picture\":\"/pictures/c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3\"}", "kind": "item", "at_ms": 1798499230007, "owner": 1, "number": 60, "characters": 13441},
{"op": "ADD", "key": "6", "data": "{\"purchaseId\":\"p80rE8doxW2zkvPhWIGCoaG\",\"itemId\":\"4-7\",\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"},\"soldAt\":\"2026-12-28T23:07:10.007Z\"}", "kind": "sale", "at_ms": 1798499230007, "owner": 1, "number": 61, "characters": 13753},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":990,\"currency\":\"USD\"},\"quantity\":9,\"held\":0,\"feedback\":{\"up\":0,\"down\":1},\"createdAt\":\"2026-12-28T23:06:50.031Z\"}", "kind": "item", "at_ms": 1798499230007, "owner": 1, "number": 62, "characters": 13916}
]$rows$);
INSERT INTO state.clients (id, fields) SELECT id, fields FROM jsonb_populate_recordset(NULL::state.clients, $rows$[
{"id": "c1", "fields": "{\"name\":\"Kiosk\"}"}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 1, "stamp_ms": 1798499235007}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "client", "value": 1},
{"name": "held by nord", "value": 0},
{"name": "item_serial", "value": 15},
{"name": "offer", "value": 1},
{"name": "order", "value": 2},
{"name": "sale_serial", "value": 6},
{"name": "store", "value": 1},
{"name": "store_order", "value": 1},
{"name": "stores of 1", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 62, "epoch": 1798499210031, "first": 1, "characters": 14147}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798499235007, "gap_to_ms": 1798499210031, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 9}
]$rows$);
INSERT INTO state.items (serial, category, seller_id, name, keywords, condition, price, quantity, held, up, down, version, created_at_ms, product, picture, is_removed, stores, origin) SELECT serial, category, seller_id, name, keywords, condition, price, quantity, held, up, down, version, created_at_ms, product, picture, is_removed, stores, origin FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 1, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "origin": null, "serial": 1, "stores": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "product": null, "version": 2, "category": 2, "keywords": ["red", "shoe"], "quantity": 7, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 1, "held": 0, "name": "Résumé folder", "price": 990, "origin": null, "serial": 2, "stores": null, "picture": null, "product": null, "version": 3, "category": 7, "keywords": ["paper"], "quantity": 9, "condition": "used", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "Mug \"Tab\\le\"", "price": 800, "origin": null, "serial": 3, "stores": null, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "product": null, "version": 3, "category": 5, "keywords": ["mug"], "quantity": 15, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "origin": null, "serial": 4, "stores": null, "picture": null, "product": null, "version": 4, "category": 9, "keywords": ["手机"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "Old lamp", "price": 5000, "origin": null, "serial": 5, "stores": null, "picture": null, "product": null, "version": 2, "category": 3, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "Withdrawn vase", "price": 1500, "origin": null, "serial": 6, "stores": null, "picture": null, "product": null, "version": 2, "category": 3, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": true, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "New lamp", "price": 5200, "origin": null, "serial": 7, "stores": {"ids": [1], "short": 0, "online": 2, "waiting": 0}, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "product": null, "version": 4, "category": 4, "keywords": ["lamp"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "Blue kettle", "price": 3150, "origin": null, "serial": 8, "stores": null, "picture": null, "product": null, "version": 1, "category": 5, "keywords": ["kettle", "kitchen"], "quantity": 4, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 0, "name": "Tea towel", "price": 400, "origin": null, "serial": 9, "stores": null, "picture": null, "product": null, "version": 1, "category": 5, "keywords": ["towel"], "quantity": 12, "condition": "used", "seller_id": 1, "is_removed": false, "created_at_ms": 1798499210031},
{"up": 0, "down": 0, "held": 2, "name": "Ballpoint", "price": 250, "origin": null, "serial": 10, "stores": null, "picture": null, "product": {"id": "pen", "fields": "{}"}, "version": 2, "category": 0, "keywords": [], "quantity": 35, "condition": "new", "seller_id": 0, "is_removed": false, "created_at_ms": 1798499215012},
{"up": 0, "down": 0, "held": 0, "name": "Crate", "price": 700, "origin": null, "serial": 11, "stores": null, "picture": null, "product": {"id": "gone", "fields": "{}"}, "version": 2, "category": 0, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "created_at_ms": 1798499220007},
{"up": 0, "down": 0, "held": 0, "name": "Novel", "price": 1190, "origin": {"itemId": "6-11", "partner": "nord"}, "serial": 12, "stores": null, "picture": "dd23eeaaee98afd14837f401e5470660568e7ce0b9e7251078d987ba4c68d03a", "product": null, "version": 5, "category": 6, "keywords": ["book"], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "created_at_ms": 1798499220007},
{"up": 0, "down": 0, "held": 0, "name": "Atlas", "price": 3000, "origin": {"itemId": "6-12", "partner": "nord"}, "serial": 13, "stores": null, "picture": null, "product": null, "version": 2, "category": 6, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "created_at_ms": 1798499220007},
{"up": 0, "down": 0, "held": 0, "name": "Ink", "price": 300, "origin": {"itemId": "0-13", "partner": "nord"}, "serial": 14, "stores": null, "picture": null, "product": null, "version": 2, "category": 0, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "created_at_ms": 1798499220007},
{"up": 0, "down": 0, "held": 0, "name": "Toner", "price": 300, "origin": {"itemId": "0-13", "partner": "nord"}, "serial": 15, "stores": null, "picture": null, "product": null, "version": 1, "category": 0, "keywords": [], "quantity": 9, "condition": "new", "seller_id": 0, "is_removed": false, "created_at_ms": 1798499220007}
]$rows$);
INSERT INTO state.offers (partner, item_id, copy_id, former_id, load, revision) SELECT partner, item_id, copy_id, former_id, load, revision FROM jsonb_populate_recordset(NULL::state.offers, $rows$[
{"load": 1, "copy_id": "0-15", "item_id": "0-13", "partner": "nord", "revision": 1, "former_id": "0-14"},
{"load": null, "copy_id": "6-13", "item_id": "6-12", "partner": "nord", "revision": 2, "former_id": null},
{"load": 1, "copy_id": "6-12", "item_id": "6-11", "partner": "nord", "revision": 5, "former_id": null}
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
{"refund_id": "r8RxwQssBMUav5aNZ-0eNnE"}
]$rows$);
INSERT INTO state.reports (store_id, number, id, kind, at_ms, sold) SELECT store_id, number, id, kind, at_ms, sold FROM jsonb_populate_recordset(NULL::state.reports, $rows$[
{"id": "b3484c7179def94f", "kind": "start", "sold": [], "at_ms": 1798499229118, "number": 1, "store_id": 1},
{"id": "a63188d2fcf14183", "kind": "sale", "sold": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 1}], "at_ms": 1798499229903, "number": 2, "store_id": 1},
{"id": "0f20ce5c3dadef5a", "kind": "accept", "sold": [], "at_ms": 1798499231788, "number": 3, "store_id": 1}
]$rows$);
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms) SELECT purchase_id, state, buyer_id, lines, changed_at_ms FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": null, "purchase_id": "nord/pzhRB90l6gEtrB2YQoapdn_", "changed_at_ms": 1798499225004},
{"lines": [{"name": "Pen", "price": 250, "serial": 10, "category": 0, "quantity": 3, "sellerId": 0}], "state": "confirmed", "buyer_id": null, "purchase_id": "order:1", "changed_at_ms": 1798499215012},
{"lines": [{"name": "Ballpoint", "price": 250, "serial": 10, "category": 0, "quantity": 2, "sellerId": 0}], "state": "held", "buyer_id": null, "purchase_id": "order:2", "changed_at_ms": 1798499215012},
{"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "purchase_id": "p80rE8doxW2zkvPhWIGCoaG", "changed_at_ms": 1798499230007},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "purchase_id": "pXWgC8NRVAjUUGlLTd-bY3S", "changed_at_ms": 1798499225004},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-11", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0}], "state": "confirmed", "buyer_id": 1, "purchase_id": "pqI-J8FzfpnT26fo2neSozI", "changed_at_ms": 1798499225004},
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "purchase_id": "pz3YnLF5WrzWgklOvuQn7sg", "changed_at_ms": 1798499225004}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {}}, "request_id": "086aeb3a4e4c35d52697e4ddf471a76f769e24f27ec1e167cc4cc79236f15d76", "fingerprint": "43017ee224f12979b4f1dcc0ad1e30bce35b48d75aa68757c12fc85e788bac1b", "applied_at_ms": 1798499215012, "kept_until_ms": 1798585975012},
{"outcome": {"ok": true, "value": {"load": 1, "step": 14, "swept": 1, "copies": 4, "cursor": "my7vzm4s.28", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499225004, "current_at_ms": 1798499225004}}, "request_id": "0f96575c-bf41-4da8-b6b3-c59c7a34fa68", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-11", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pqI-J8FzfpnT26fo2neSozI"}}, "request_id": "10678bec-a122-4788-b510-36b682801a4b", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "held", "amount": 0, "is_due": true, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pzhRB90l6gEtrB2YQoapdn_"}}, "request_id": "1352e251-46b0-4dc1-b4e3-6d738eb196fc", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {}}, "request_id": "14b16484eb963bceb181bf65955702829ad5196cb1c57b1be6c86cdadcfb5827", "fingerprint": "b545556e6b2755665edf343fb0daace3f806ce2e28f8fc5d13d92ef07aa59f7d", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {}}, "request_id": "150cd92f2aaa0a17d15f17718da6efc07c8fbef2253bef8a1636892bf0410bdd", "fingerprint": "1a4a0dc776bd1bd1ce72443804c842e75409b5eab543898537bf1955de588e68", "applied_at_ms": 1798499215012, "kept_until_ms": 1798585975012},
{"outcome": {"ok": true, "value": {"load": 0, "step": 1, "swept": 0, "copies": 0, "cursor": "", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 0, "current_at_ms": 0}}, "request_id": "17c23595-90c8-4627-89f0-5208d4574e9e", "fingerprint": "", "applied_at_ms": 1798499210031, "kept_until_ms": 1798500170031},
{"outcome": {"ok": true, "value": {"load": 1, "step": 9, "swept": 1, "copies": 3, "cursor": "my7vzm4s.15", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798499220007, "current_at_ms": 1798499220007}}, "request_id": "24f9563e-7d4f-4c14-8dfc-8e02fcf84b25", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 13, "swept": 1, "copies": 4, "cursor": "my7vzm4s.22", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499225004, "current_at_ms": 1798499225004}}, "request_id": "26ca89b6-f8b0-46e7-b8a5-001d790144ec", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {}}, "request_id": "28af3b2c-4408-497e-bf6d-98c17eeb5d21", "fingerprint": "", "applied_at_ms": 1798499230007, "kept_until_ms": 1798500190007},
{"outcome": {"ok": true, "value": {}}, "request_id": "2b86612d66313dd5827c9f87c668aa6f6f5c2fc0fca55fb3679d6b9a402c40a3", "fingerprint": "579860a0d30ac108a9d60e439493601c9c9795e7f061899dd0d4c68f2a1c892f", "applied_at_ms": 1798499215012, "kept_until_ms": 1798585975012},
{"outcome": {"ok": true, "value": {}}, "request_id": "30abcfd12346485a92768ed8dd25f3b71532c3fa684c8ee3294fb263c7c6bb02", "fingerprint": "900157b9ef2777adacebdbe3c3192a4a9a4e6c2782eb565aa3e8e80790633f7a", "applied_at_ms": 1798499215012, "kept_until_ms": 1798585975012},
{"outcome": {"ok": true, "value": {"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pzhRB90l6gEtrB2YQoapdn_"}}, "request_id": "3eda2037-a6e4-4229-8d33-e7926d73eeb9", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"up": 0, "down": 1, "name": "Résumé folder", "price": 950, "serial": 2, "version": 2, "category": 7, "keywords": ["paper"], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "3pmgPTH_NAxJOzvTIfpDW9SerI6OxBmBY9AAnunypvQ", "fingerprint": "CZEX3IIC486uX8w5VzXjFeNPsPPhDA-iNHEnnZxce7E", "applied_at_ms": 1798499225004, "kept_until_ms": 1798585985004},
{"outcome": {"ok": true, "value": {"load": 1, "step": 5, "swept": 1, "copies": 0, "cursor": "my7vzm4s.8", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798499215012, "current_at_ms": 1798499215012}}, "request_id": "41d7fb7a-cf66-4c10-9c5f-f8ec93f82061", "fingerprint": "", "applied_at_ms": 1798499215012, "kept_until_ms": 1798500175012},
{"outcome": {"ok": true, "value": {}}, "request_id": "4278ea48-1deb-44ee-b403-1af6fad3150a", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {}}, "request_id": "49ba583d3fd04b12b0d65985c92b76fc77f1b943278adf75a5c253fc1a021727", "fingerprint": "efc5bd806e6eaaf53fee9ad190b5015b968d705bbea1fe7ab7f9f5aae3d05cd8", "applied_at_ms": 1798499215012, "kept_until_ms": 1798585975012},
{"outcome": {"ok": true, "value": {}}, "request_id": "4fe21ba4-0065-49c8-856f-4cbfec33876e", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"load": 1, "step": 8, "swept": 1, "copies": 2, "cursor": "my7vzm4s.14", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499220007, "current_at_ms": 1798499220007}}, "request_id": "5327d340-79d6-44d5-bc25-3842771607af", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 12, "swept": 1, "copies": 4, "cursor": "my7vzm4s.20", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499225004, "current_at_ms": 1798499225004}}, "request_id": "53fc4007-f267-4202-a9c7-b2968347cbec", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {}}, "request_id": "54d5591a-337b-4ff3-81d9-bdd69ea88a32", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"load": 1, "step": 17, "swept": 1, "copies": 4, "cursor": "my7vzm4s.33", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499230007, "current_at_ms": 1798499230007}}, "request_id": "57350ee2-a46f-47bc-adef-5abe0a1af08c", "fingerprint": "", "applied_at_ms": 1798499230007, "kept_until_ms": 1798500190007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 16, "swept": 1, "copies": 4, "cursor": "my7vzm4s.32", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499230007, "current_at_ms": 1798499230007}}, "request_id": "58215fab-be7d-48f6-9bb4-04c851dd00fb", "fingerprint": "", "applied_at_ms": 1798499230007, "kept_until_ms": 1798500190007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 7, "swept": 1, "copies": 2, "cursor": "my7vzm4s.13", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499220007, "current_at_ms": 1798499220007}}, "request_id": "7347c876-578b-4d7b-930f-6ead9130ce27", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 10, "swept": 1, "copies": 4, "cursor": "my7vzm4s.16", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 3, "heard_at_ms": 1798499220007, "current_at_ms": 1798499220007}}, "request_id": "73625c22-241b-45ba-9a47-fc663d089e77", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 15, "swept": 1, "copies": 4, "cursor": "my7vzm4s.31", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499230007, "current_at_ms": 1798499230007}}, "request_id": "77dd2400-bc6f-4298-9a5c-fe02e119b7f3", "fingerprint": "", "applied_at_ms": 1798499230007, "kept_until_ms": 1798500190007},
{"outcome": {"ok": true, "value": {"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-11", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "is_untold": false, "purchase_id": "pqI-J8FzfpnT26fo2neSozI"}}, "request_id": "7c56df65-3bca-420b-86c0-9eabfb701345", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"load": 1, "step": 3, "swept": 1, "copies": 0, "cursor": "my7vzm4s.0", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798499210031, "current_at_ms": 1798499210031}}, "request_id": "960ed629-9f19-47f1-9643-a9600dd2bf2c", "fingerprint": "", "applied_at_ms": 1798499210031, "kept_until_ms": 1798500170031},
{"outcome": {"ok": true, "value": {"load": 1, "step": 11, "swept": 1, "copies": 4, "cursor": "my7vzm4s.18", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 2, "heard_at_ms": 1798499220007, "current_at_ms": 1798499220007}}, "request_id": "9c79ef73-cbbf-4c5b-879c-69b99451c3de", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "version": 2, "category": 7, "keywords": ["paper"], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "AAD9yZtGGUtTSfDj0SvCTvqb8ghF-MANBEPUAdcTcvA", "fingerprint": "s8eTkskDbDOitUoy2fAUWnELC2MJmGz9YKujVRfmBC4", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "EVXzOwML0495aGFUIV1cRXT6XjD-095wNJrOXZDjNUo", "fingerprint": "pZY-RJOd4gvRFA-DR_Yi9OJ1b5hf2mmnDr_m3EGCMB0", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "EfNNoClqmAvWCiZ0KFCzikhWMlIX3k1yWb1s6jIKemY", "fingerprint": "su9dfYHMqK48rPoyO_pZ283RQc-nvkAp9Ba9YJythak", "applied_at_ms": 1798499225004, "kept_until_ms": 1798585985004},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "version": 3, "category": 5, "keywords": ["mug"], "quantity": 15, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "GKG0HSTfz2nlKzW5-HwembeioYZIGG7QAOs0IHaPTf8", "fingerprint": "N4fue1uDFauENa7R6fQ-dmGt9pbfieV1-rNiv5hQgwQ", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 1, "name": "Résumé folder", "price": 990, "serial": 2, "version": 3, "category": 7, "keywords": ["paper"], "quantity": 9, "condition": "used", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "KoVsyHmSQmAPyIviZNJM5OXCwUcR7C2hakiwnDUWGH4", "fingerprint": "BBFaKbRpgx114dIAddhjY9W5P71C4xeAoIzlfrh3DB8", "applied_at_ms": 1798499230007, "kept_until_ms": 1798585990007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "confirmed"}}, "request_id": "KuXAvyITOtWIt-4avqMheFV7QXtDCQ4RKu7dcbxU3P4", "fingerprint": "", "applied_at_ms": 1798499230007, "kept_until_ms": 1798500190007},
{"outcome": {"ok": true, "value": {"ids": ["4-7", "5-3"], "existing": [1]}}, "request_id": "M5VcAyrbbiskcPoBQV3B6MJdr2PI189BGsmsq_Zyx9M", "fingerprint": "2JqnutBoxK3-Ndza0G40LNzu8uscNkagEBb1CmgfWbg", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "picture": "1923bb92db404eb2e35cf4b0dac4f959edd4af11bde7abf86a27a8fa9c5dd698", "version": 2, "category": 9, "keywords": ["手机"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "RyCt70167Dnb_mZsSMMrCo4N5vsxhoU0bwE6JL2h4Vg", "fingerprint": "VBjQMYR40E3DX0dkhoDNiQupEdlqkJGQRMdB200wpK0", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "version": 1, "category": 7, "keywords": ["paper"], "quantity": 10, "condition": "used", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "TJucxJvmBEeMqE2st0-DGpg2P8RYeTPt9_skhd3Qo-s", "fingerprint": "NqiZsl-BstEj5MWcn6JRL0NUWMXJ5xPvF7Gozogb-YI", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "version": 3, "category": 9, "keywords": ["手机"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "UPAyUJZh5nBy2b5ZrB5sr6r50hjkQrRuEEXGU4vywfA", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 4, "version": 4, "category": 9, "keywords": ["手机"], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "WCTy50AtbgDZY8kNFfemdC-mwveWLYGrO1kqsUXveg4", "fingerprint": "SWdQgmg1bp2WnRJdkI6pR64_f2qT1cqqJqFwLF7e7hE", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 1, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "version": 2, "category": 2, "keywords": ["red", "shoe"], "quantity": 6, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "YFmnZj6dfz9hsplYSZHYVXfOF_VmFrJytWbjr9rRLkI", "fingerprint": "h9PPyQFwNsHYxARpyJ0hlMvL78RooQNLRJoPdrx0o4A", "applied_at_ms": 1798499225004, "kept_until_ms": 1798585985004},
{"outcome": {"ok": true, "value": {"held": 0, "name": "New lamp", "short": 0, "itemId": "4-7", "forSale": 4, "shelves": [{"own": 6, "sold": 0, "online": 4, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 0}}, "request_id": "_o_DOst79wHHKcCqSKDv2apetq0jH5liAliySnK-U_c", "fingerprint": "w7TJ7Cr6jr82kDkFqHZnB741KkFK6ukN9kvF_7k7FeY", "applied_at_ms": 1798499225004, "kept_until_ms": 1798585985004},
{"outcome": {"ok": true, "value": {"load": 1, "step": 6, "swept": 1, "copies": 0, "cursor": "my7vzm4s.10", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798499220007, "current_at_ms": 1798499220007}}, "request_id": "a3e07e08-a165-4f0f-9d82-0f20caf467b4", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {}}, "request_id": "a5b756db1e28e9dfd234e856f60d9ee7ef5a8fea80d55983493abc407a96d58d", "fingerprint": "b4ea21d1f5c55cef5997fa10234afaf1f8922a43341efe1413daddb4f0680651", "applied_at_ms": 1798499220007, "kept_until_ms": 1798585980007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 2, "swept": 1, "copies": 0, "cursor": "my7vzm4s.0", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798499210031, "current_at_ms": 1798499210031}}, "request_id": "d9ac601d-c35e-4780-ba43-b15e0c390bfd", "fingerprint": "", "applied_at_ms": 1798499210031, "kept_until_ms": 1798500170031},
{"outcome": {"ok": true, "value": {}}, "request_id": "e86a7e769257e1041962d234761f39cb51abd932b6ded72e34e9c7c199fcf632", "fingerprint": "4ebb87193d3e65f8cf20904bbe84ff55cd4f28c79b11c3f14ca4358549492673", "applied_at_ms": 1798499220007, "kept_until_ms": 1798585980007},
{"outcome": {"ok": true, "value": {"load": 1, "step": 4, "swept": 1, "copies": 0, "cursor": "my7vzm4s.6", "partner": "nord", "problem": null, "follower": "buyer-0", "for_sale": 0, "heard_at_ms": 1798499215012, "current_at_ms": 1798499215012}}, "request_id": "eb37edb8-6864-45e0-bd84-c3e24d4a2a92", "fingerprint": "", "applied_at_ms": 1798499215012, "kept_until_ms": 1798500175012},
{"outcome": {"ok": true, "value": {"lines": [{"name": "New lamp", "price": 5200, "serial": 7, "category": 4, "quantity": 2, "sellerId": 1}], "state": "held"}}, "request_id": "f2OslxOc5WpC2p3m8YYwy-dvxAJAGUCanBmJhM9aoUM", "fingerprint": "", "applied_at_ms": 1798499230007, "kept_until_ms": 1798500190007},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "gt-Psna0YORqJAQeCXaw95VDj1UbtvmakqE2a8f-Weo", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-11", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0}], "month": "2026-12", "state": "held"}}, "request_id": "h8hnQB__gyW2geo691AY_hIP_Xw5mOPdxESrV2y6XrA", "fingerprint": "", "applied_at_ms": 1798499220007, "kept_until_ms": 1798500180007},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "version": 2, "category": 2, "keywords": ["red", "shoe"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "iAWRQ5b0E0j3nLAEryHHQ2Gn_EQRfv3BBhqdnfnYNNk", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 1, "sellerId": 1}, {"name": "Novel", "price": 1190, "origin": {"itemId": "6-11", "partner": "nord"}, "serial": 12, "category": 6, "quantity": 1, "sellerId": 0}], "month": "2026-12", "state": "confirmed"}}, "request_id": "lcWjEUrs05jsY-hNjYgBxrMvmRBESslgohT43vsf3u0", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "picture": "b5b1273bb6bb26ec76b282971240fb2f1463eb5e8c4deb801761d3ef69f35067", "version": 2, "category": 4, "keywords": ["lamp"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "nSbI9xljJZR7FQTXYXkkcO_JhNFPSBcAsEZ-D7x0TQ8", "fingerprint": "lm0TMIWVptLTy0Xf_DkIrbtCcET_WjKdIoga6caYUzg", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"removed": 2}}, "request_id": "nmBhLV2gklCAlifEyRsnh-nXSC2K2FN_ROVKdnBa1FE", "fingerprint": "w8QSFClMU_ZsdlKctEyKn3AXOsD0g6mvgembuynK3IE", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "New lamp", "price": 5200, "serial": 7, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "version": 4, "category": 4, "keywords": ["lamp"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "pPHnWdTBTGWaspFJy6xKqkVSXKWS2li_1AdqOvsBK54", "fingerprint": "J8-BaNJRcqd0vebHxi4d19TVfLUtC0uyPR4apODUIqk", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "s9eJKIZqcNuyeqT33cZqvcfLFtW2t3xjvIvKdUCqO9Y", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {}}, "request_id": "sPH8sNRyuqJuG6cSZZWbJGdUeYKXwuUT9A-75Lzc4jM", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Mug \"Tab\\le\"", "price": 800, "serial": 3, "picture": "07fbcb348a605ec9304321451a2ab0719923208f815c7a185eac41ba57b15f78", "version": 2, "category": 5, "keywords": ["mug"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "trJO9l-lTk-_UX4pZxSlTYq8vbEfGwlWqPsmcC5isUg", "fingerprint": "vT4f0ty5NTsDCttytdip0A_keDatQ5WtwNGNPsXYOIg", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 4, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "uFOovH01wKdRzzqyvQKGx56PtbSbfzfmsWxTbSCTYv4", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "New lamp", "price": 5500, "serial": 7, "picture": "c684357a8883bab836fa03e6e5b15dba2eaaaefd12d9af1bd0645cfa46f2ceb3", "version": 3, "category": 4, "keywords": ["lamp"], "quantity": 10, "condition": "new", "seller_id": 1, "created_at_ms": 1798499210031}}, "request_id": "vD49_3AQ4mzaykb-kXTmdAtAFY6NdpE8yiZmF-AKX0c", "fingerprint": "LImxVjuS9T8TVByu_TsVQI42MTYPBRVMuKGU5sYZ6mE", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"ids": ["5-3", "9-4", "3-5", "3-6"], "existing": []}}, "request_id": "wehPGKPJC81Of2q2A8KUGi1wUo3c6iwUPiYqHdEIJug", "fingerprint": "V-7z5B688ZNoeSJs3GGEE15Zl5kW9ajuRvzFFvNLHm4", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"ids": ["5-8", "5-9"], "existing": []}}, "request_id": "x73BOITICGaMz66a3ILtpN810l5dt4lPFl5ZMDX4hGo", "fingerprint": "cwyKWAZRVZYSkMNMAhhtjQGTIEJ-oVof4KL_bJDUk5U", "applied_at_ms": 1798499210031, "kept_until_ms": 1798585970031},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "xUH8eYNsVIkkHTuIh3rS8tSSXoFd1R4nUTQBPXfSxgs", "fingerprint": "", "applied_at_ms": 1798499225004, "kept_until_ms": 1798500185004}
]$rows$);
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Pen", "price": 250, "serial": 10, "buyer_id": null, "category": 0, "quantity": 3, "refunded": 0, "returned": 0, "seller_id": 0, "sold_at_ms": 1798499215012, "purchase_id": "order:1", "sale_serial": 1},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798499225004, "purchase_id": "pqI-J8FzfpnT26fo2neSozI", "sale_serial": 2},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": null, "category": 2, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798499225004, "purchase_id": "nord/pzhRB90l6gEtrB2YQoapdn_", "sale_serial": 3},
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798499225004, "purchase_id": "pz3YnLF5WrzWgklOvuQn7sg", "sale_serial": 4},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798499225004, "purchase_id": "pz3YnLF5WrzWgklOvuQn7sg", "sale_serial": 5},
{"name": "New lamp", "price": 5200, "serial": 7, "buyer_id": 1, "category": 4, "quantity": 2, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798499230007, "purchase_id": "p80rE8doxW2zkvPhWIGCoaG", "sale_serial": 6}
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
{"sku": "KET-1", "item_id": "5-8", "seller_id": 1},
{"sku": "GhJFmQN4PJch8KrU", "item_id": "5-9", "seller_id": 1}
]$rows$);
INSERT INTO state.store_orders (id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms) SELECT id, seller_id, purchase_id, state, store_id, offer, lines, passed_by, setback, placed_at_ms, due_at_ms FROM jsonb_populate_recordset(NULL::state.store_orders, $rows$[
{"id": 1, "lines": [{"name": "New lamp", "sale": 6, "serial": 7, "category": 4, "quantity": 2}], "offer": 1, "state": "accepted", "setback": null, "store_id": 1, "due_at_ms": null, "passed_by": [], "seller_id": 1, "purchase_id": "p80rE8doxW2zkvPhWIGCoaG", "placed_at_ms": 1798499230007}
]$rows$);
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, "position", shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [{"id": 1, "lines": 1}], "wait_s": 86400, "shelves": 1, "key_hash": "b2b5710b99ab7714637e5a0ebba082343ebbb1b50380088e19af469c0ce3534f", "position": 11, "seller_id": 1, "last_offer": 1, "count_round": 0, "heard_at_ms": 1798499230007, "last_report": 3, "opened_at_ms": 1798499225004, "answer_within_s": 300}
]$rows$);
INSERT INTO state.trades (partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence) SELECT partner, side, purchase_id, month, state, lines, amount, refusal, is_untold, refunds, is_due, evidence FROM jsonb_populate_recordset(NULL::state.trades, $rows$[
{"side": "buying", "lines": [{"price": 1190, "copyId": "6-12", "itemId": "6-11", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 1190, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pqI-J8FzfpnT26fo2neSozI\",\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"lines\\\":[{\\\"itemId\\\":\\\"6-11\\\",\\\"quantity\\\":1,\\\"ceiling\\\":1190}]}\",\"headers\":{\"content-digest\":\"sha-256=:obF+1owIvEsUNzAZoCSDGsxUzWUhcB8WZOcMC8x5QoY=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"013f3b2b-4fb4-4214-8885-a30bb4ff5a94\",\"signature\":\"sig=:dw/hwahk10Xeg9YrJnaEUpI4IK+/qPLFV5H3ZYZwXNGq9MpIY3cBps8q8PGQuNN/AoNTpvEbH/6wDUVYRvrAAw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798499224;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:154VQcStOhG2hcrH4flW8CF1xC1ZG7QDKYp4CE7hS98=:\",\"signature\":\"sig=:mfL5TSY13Znm/cqauBKRJL9+uNz7PtWJQHxFHpLXp4BQzOTdSiVhEgGVlNiMn0MombVZc9mXAoBkSynGxBMSCA==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798499225;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"held\\\":[{\\\"itemId\\\":\\\"6-11\\\",\\\"quantity\\\":1,\\\"price\\\":1190}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pqI-J8FzfpnT26fo2neSozI/outcome\",\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"6-11\\\"]}\",\"headers\":{\"content-digest\":\"sha-256=:cEWFRMY4utibPGFMulQAdb6/CWvJH6Osjx8K7rtiRDU=:\",\"agora-to\":\"nord\",\"agora-nonce\":\"cc5e8478-d33e-492c-9165-2cd3b9227c64\",\"signature\":\"sig=:TlmONyyrB2AV6P9XosdHY0Jukmg8vYlgvwcC5xAu5pmtfm3qr3NN2j+eoo2Wlg4NYGjxaBlQ2sGm7rK0jGUKBw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798499225;keyid=\\\"sud\\\";alg=\\\"ed25519\\\"\"}},\"answer\":{\"status\":200,\"headers\":{\"content-digest\":\"sha-256=:A4ERVvMACVNsF7Ra/lRQqmxhCIvA9Cmf5ni5FTPzGjs=:\",\"signature\":\"sig=:joGO9uC6pAJmgwwiPpydTXZi/4tdokw3mwNF02uOvlKlcLYv6rjlXsNYCfii6Z5muVfShj2msBpz/AqG3dcGCQ==:\",\"signature-input\":\"sig=(\\\"@status\\\" \\\"content-digest\\\" \\\"@method\\\";req \\\"@path\\\";req \\\"@query\\\";req \\\"content-digest\\\";req \\\"agora-to\\\";req \\\"agora-nonce\\\";req);created=1798499225;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"delivers\\\":[{\\\"itemId\\\":\\\"6-11\\\",\\\"quantity\\\":1}]}\"}}"], "is_untold": false, "purchase_id": "pqI-J8FzfpnT26fo2neSozI"},
{"side": "selling", "lines": [{"price": 2500, "itemId": "2-1", "quantity": 1, "cancelled": 0}], "month": "2026-12", "state": "sold", "amount": 2500, "is_due": false, "partner": "nord", "refunds": [], "refusal": null, "evidence": ["{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pzhRB90l6gEtrB2YQoapdn_\",\"headers\":{\"content-digest\":\"sha-256=:8f492mbOFKClbD/FE6fJmM5a+s2kvoQqOavTmBhucLo=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"1786dcd2-77c8-4ad8-ba43-804d086b8510\",\"signature\":\"sig=:LtvJT73BifxGe7BMUYqiVGBkeYM1Ju8kjW6tPd0Ha6rj/e8WFwLXnOWAWew77XO/9ojSUDBHEROnXlHXeD9BAw==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798499225;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"month\\\":\\\"2026-12\\\",\\\"currency\\\":\\\"USD\\\",\\\"lines\\\":[{\\\"itemId\\\":\\\"2-1\\\",\\\"quantity\\\":1,\\\"ceiling\\\":2500}]}\"}}", "{\"request\":{\"method\":\"PUT\",\"target\":\"/consortium/v1/holds/pzhRB90l6gEtrB2YQoapdn_/outcome\",\"headers\":{\"content-digest\":\"sha-256=:l8hJCKcx4KvnIvfmmvTcCvc9KhYU+z7uRrEZ8nARFD0=:\",\"agora-to\":\"sud\",\"agora-nonce\":\"aa7573f7-093f-4aff-bd4e-77ce56a8b7b1\",\"signature\":\"sig=:EuRGHm4czblOEE1TRSvJ3nEqoVLft8y1DksTyZyLLrkv2qSh74Xrmpdfh+tGI6VCwE5L6axbriyZMIc0Vrw9Ag==:\",\"signature-input\":\"sig=(\\\"@method\\\" \\\"@path\\\" \\\"@query\\\" \\\"content-digest\\\" \\\"agora-to\\\" \\\"agora-nonce\\\");created=1798499226;keyid=\\\"nord\\\";alg=\\\"ed25519\\\"\"},\"body\":\"{\\\"outcome\\\":\\\"sold\\\",\\\"itemIds\\\":[\\\"2-1\\\"]}\"}}"], "is_untold": false, "purchase_id": "pzhRB90l6gEtrB2YQoapdn_"}
]$rows$);
