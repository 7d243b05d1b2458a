-- The database of products-0 as version 8 of Agora wrote it, without its log and the identity of its
-- cluster. Do not change it.
  CREATE SCHEMA IF NOT EXISTS replica;
  CREATE TABLE IF NOT EXISTS replica.version (
    one     boolean PRIMARY KEY CHECK (one),
    version integer NOT NULL
  );
  CREATE SCHEMA IF NOT EXISTS state;
  CREATE SCHEMA IF NOT EXISTS replica;
  CREATE TABLE IF NOT EXISTS state.results (
    request_id    text COLLATE "C" PRIMARY KEY,
    fingerprint   text COLLATE "C" NOT NULL,
    outcome       jsonb NOT NULL,
    applied_at_ms bigint NOT NULL,
    kept_until_ms bigint NOT NULL
  );
  CREATE INDEX IF NOT EXISTS results_by_end ON state.results (kept_until_ms);
  CREATE TABLE IF NOT EXISTS state.clock (
    member   integer PRIMARY KEY,
    stamp_ms bigint NOT NULL,
    ahead_ms bigint NOT NULL
  ) WITH (fillfactor = 10);
  CREATE TABLE IF NOT EXISTS state.group_time (
    one          boolean PRIMARY KEY CHECK (one),
    unix_ms      bigint NOT NULL,
    gap_from_ms  bigint NOT NULL,
    gap_to_ms    bigint NOT NULL,
    forgotten_ms bigint NOT NULL,
    corrected_ms bigint NOT NULL
  ) WITH (fillfactor = 10);
  CREATE TABLE IF NOT EXISTS state.group_version (
    one     boolean PRIMARY KEY CHECK (one),
    version integer NOT NULL
  );
  CREATE TABLE IF NOT EXISTS replica.position (
    one     boolean PRIMARY KEY CHECK (one),
    applied bigint NOT NULL,
    context bytea
  ) WITH (fillfactor = 10);
  INSERT INTO replica.position (one, applied, context) VALUES (true, 0, NULL)
    ON CONFLICT (one) DO NOTHING; 
  CREATE TABLE IF NOT EXISTS state.changes (
    number     bigint PRIMARY KEY,
    kind       text COLLATE "C" NOT NULL,
    op         text COLLATE "C" NOT NULL,
    key        text COLLATE "C" NOT NULL,
    data       text COLLATE "C" NOT NULL,
    owner      bigint,
    at_ms      bigint NOT NULL,
    characters bigint NOT NULL
  );
  CREATE TABLE IF NOT EXISTS state.feed (
    one        boolean PRIMARY KEY CHECK (one),
    epoch      bigint NOT NULL,
    first      bigint NOT NULL,
    last       bigint NOT NULL,
    characters bigint NOT NULL
  ) WITH (fillfactor = 10); -- The state of the products group. Runs at every start and creates what is missing.
CREATE SCHEMA IF NOT EXISTS state;
CREATE TABLE IF NOT EXISTS state.counters (
  name  text COLLATE "C" PRIMARY KEY,
  value bigint NOT NULL
);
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
  created_at_ms bigint NOT NULL,
  product       jsonb,
  picture       text COLLATE "C",
  is_removed    boolean NOT NULL,
  stores        jsonb
) WITH (fillfactor = 80);
CREATE INDEX IF NOT EXISTS items_by_seller ON state.items (seller_id, serial);
CREATE TABLE IF NOT EXISTS state.skus (
  seller_id bigint NOT NULL,
  sku       text COLLATE "C" NOT NULL,
  item_id   text COLLATE "C" NOT NULL,
  PRIMARY KEY (seller_id, sku)
);
CREATE TABLE IF NOT EXISTS state.pictures (
  hash  text COLLATE "C" PRIMARY KEY,
  type  text COLLATE "C" NOT NULL,
  bytes bytea NOT NULL
);
CREATE TABLE IF NOT EXISTS state.picture_uses (
  hash       text COLLATE "C" PRIMARY KEY,
  size_bytes integer NOT NULL,
  items      bigint NOT NULL
);
CREATE TABLE IF NOT EXISTS state.sellers (
  seller_id     bigint PRIMARY KEY,
  up            bigint NOT NULL,
  down          bigint NOT NULL,
  items_sold    bigint NOT NULL,
  items         bigint NOT NULL,
  picture_bytes bigint NOT NULL
);
CREATE TABLE IF NOT EXISTS state.reservations (
  purchase_id   text COLLATE "C" PRIMARY KEY,
  state         text COLLATE "C" NOT NULL,
  buyer_id      bigint,
  lines         jsonb NOT NULL,
  changed_at_ms bigint NOT NULL
) WITH (fillfactor = 60); -- each row is updated once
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
CREATE TABLE IF NOT EXISTS state.refunds (
  refund_id text COLLATE "C" PRIMARY KEY
);
CREATE TABLE IF NOT EXISTS state.bought (
  buyer_id bigint NOT NULL,
  serial   bigint NOT NULL,
  vote     text COLLATE "C",
  PRIMARY KEY (buyer_id, serial)
);
CREATE TABLE IF NOT EXISTS state.clients (
  id     text COLLATE "C" PRIMARY KEY,
  fields text COLLATE "C" NOT NULL
);
CREATE TABLE IF NOT EXISTS state.orders (
  id          text COLLATE "C" PRIMARY KEY,
  client_id   text COLLATE "C" NOT NULL,
  state       text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  lines       jsonb NOT NULL,
  fields      text COLLATE "C" NOT NULL
) WITH (fillfactor = 80);
CREATE INDEX IF NOT EXISTS orders_by_client ON state.orders (client_id, id);
CREATE TABLE IF NOT EXISTS state.bookmarks (
  name             text COLLATE "C" PRIMARY KEY,
  cursor           text COLLATE "C" NOT NULL,
  holder           text COLLATE "C" NOT NULL,
  claimed_until_ms bigint NOT NULL
) WITH (fillfactor = 50);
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
  orders          jsonb NOT NULL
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
  due_at_ms    bigint
);
CREATE INDEX IF NOT EXISTS store_orders_by_seller ON state.store_orders (seller_id, id);
CREATE INDEX IF NOT EXISTS store_orders_open ON state.store_orders (seller_id, id)
  WHERE state IN ('waiting', 'offered', 'accepted', 'warehouse');
CREATE INDEX IF NOT EXISTS store_orders_open_by_purchase ON state.store_orders (purchase_id)
  WHERE state IN ('waiting', 'offered', 'accepted', 'warehouse');
CREATE INDEX IF NOT EXISTS store_orders_due ON state.store_orders (due_at_ms, id)
  WHERE due_at_ms IS NOT NULL;
CREATE INDEX IF NOT EXISTS store_orders_refunding ON state.store_orders (id)
  WHERE state = 'refunding';
CREATE TABLE IF NOT EXISTS state.reports (
  store_id bigint NOT NULL,
  number   bigint NOT NULL,
  id       text COLLATE "C" NOT NULL,
  kind     text COLLATE "C" NOT NULL,
  at_ms    bigint NOT NULL,
  sold     jsonb NOT NULL,
  PRIMARY KEY (store_id, number, id)
);
;
    INSERT INTO replica.version (one, version) VALUES (true, 8)
      ON CONFLICT (one) DO UPDATE SET version = excluded.version;
DELETE FROM replica.position;
INSERT INTO replica.position (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica.position, $rows$[
{"one": true, "applied": 19, "context": null}
]$rows$);
DELETE FROM replica.version;
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 8}
]$rows$);
DELETE FROM state.bought;
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": "up", "serial": 1, "buyer_id": 1},
{"vote": null, "serial": 2, "buyer_id": 1}
]$rows$);
DELETE FROM state.changes;
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "1", "data": "{\"purchaseId\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "sale", "at_ms": 1798103223207, "owner": 1, "number": 9, "characters": 1830},
{"op": "ADD", "key": "2", "data": "{\"purchaseId\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"itemId\":\"7-2\",\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"},\"soldAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "sale", "at_ms": 1798103223207, "owner": 1, "number": 11, "characters": 2224},
{"op": "ADD", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":5,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 1, "characters": 0},
{"op": "ADD", "key": "3-4", "data": "{\"id\":\"3-4\",\"sellerId\":1,\"name\":\"Sold out lamp\",\"category\":3,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":5000,\"currency\":\"USD\"},\"quantity\":0,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 4, "characters": 682},
{"op": "ADD", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":900,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 2, "characters": 231},
{"op": "ADD", "key": "8-5", "data": "{\"id\":\"8-5\",\"sellerId\":0,\"name\":\"Crate, kept\",\"category\":8,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":0,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\",\"product\":{\"id\":\"kept\",\"fields\":{}}}", "kind": "item", "at_ms": 1798103223207, "owner": 0, "number": 15, "characters": 3062},
{"op": "ADD", "key": "8-6", "data": "{\"id\":\"8-6\",\"sellerId\":0,\"name\":\"Crate, gone\",\"category\":8,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":0,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798103223207, "owner": 0, "number": 16, "characters": 3319},
{"op": "ADD", "key": "9-3", "data": "{\"id\":\"9-3\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 3, "characters": 462},
{"op": "DELETE", "key": "8-6", "data": "{\"id\":\"8-6\",\"sellerId\":0,\"name\":\"Crate, gone\",\"category\":8,\"keywords\":[],\"condition\":\"new\",\"price\":{\"amount\":700,\"currency\":\"USD\"},\"quantity\":0,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\",\"product\":{\"id\":\"gone\",\"fields\":{}}}", "kind": "item", "at_ms": 1798103223207, "owner": 0, "number": 17, "characters": 3576},
{"op": "UPDATE", "key": "1", "data": "{\"purchaseId\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"itemId\":\"2-1\",\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"soldAt\":\"2026-12-24T09:07:03.207Z\",\"refunded\":1,\"returned\":1}", "kind": "sale", "at_ms": 1798103223207, "owner": 1, "number": 18, "characters": 3833},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 8, "characters": 1599},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 12, "characters": 2391},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 20, "characters": 4253},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":3,\"held\":2,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 6, "characters": 1137},
{"op": "UPDATE", "key": "2-1", "data": "{\"id\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"category\":2,\"keywords\":[\"red\",\"shoe\"],\"condition\":\"new\",\"price\":{\"amount\":2500,\"currency\":\"USD\"},\"quantity\":4,\"held\":0,\"feedback\":{\"up\":1,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 19, "characters": 4022},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 10, "characters": 1993},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":2,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 7, "characters": 1368},
{"op": "UPDATE", "key": "7-2", "data": "{\"id\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"category\":7,\"keywords\":[\"paper\"],\"condition\":\"used\",\"price\":{\"amount\":950,\"currency\":\"USD\"},\"quantity\":3,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 5, "characters": 906},
{"op": "UPDATE", "key": "9-3", "data": "{\"id\":\"9-3\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":1,\"held\":1,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 13, "characters": 2622},
{"op": "UPDATE", "key": "9-3", "data": "{\"id\":\"9-3\",\"sellerId\":1,\"name\":\"华为手机壳\",\"category\":9,\"keywords\":[\"手机\"],\"condition\":\"new\",\"price\":{\"amount\":1200,\"currency\":\"USD\"},\"quantity\":2,\"held\":0,\"feedback\":{\"up\":0,\"down\":0},\"createdAt\":\"2026-12-24T09:07:03.207Z\"}", "kind": "item", "at_ms": 1798103223207, "owner": 1, "number": 14, "characters": 2842}
]$rows$);
DELETE FROM state.clock;
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798103228220}
]$rows$);
DELETE FROM state.counters;
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "item_serial", "value": 6},
{"name": "sale_serial", "value": 2},
{"name": "store", "value": 1},
{"name": "stores of 1", "value": 1}
]$rows$);
DELETE FROM state.feed;
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 20, "epoch": 1798103223207, "first": 1, "characters": 4484}
]$rows$);
DELETE FROM state.group_time;
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798103228220, "gap_to_ms": 1798103223207, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
DELETE FROM state.group_version;
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 8}
]$rows$);
DELETE FROM state.items;
INSERT INTO state.items (serial, category, seller_id, name, keywords, condition, price, quantity, held, up, down, version, created_at_ms, product, picture, is_removed, stores) SELECT serial, category, seller_id, name, keywords, condition, price, quantity, held, up, down, version, created_at_ms, product, picture, is_removed, stores FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 0, "down": 0, "held": 0, "name": "Crate, gone", "price": 700, "serial": 6, "stores": null, "picture": null, "product": {"id": "gone", "fields": "{}"}, "version": 2, "category": 8, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": true, "created_at_ms": 1798103223207},
{"up": 0, "down": 0, "held": 0, "name": "Crate, kept", "price": 700, "serial": 5, "stores": null, "picture": null, "product": {"id": "kept", "fields": "{}"}, "version": 1, "category": 8, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 0, "is_removed": false, "created_at_ms": 1798103223207},
{"up": 0, "down": 0, "held": 0, "name": "Résumé folder", "price": 950, "serial": 2, "stores": null, "picture": null, "product": null, "version": 2, "category": 7, "keywords": ["paper"], "quantity": 2, "condition": "used", "seller_id": 1, "is_removed": false, "created_at_ms": 1798103223207},
{"up": 0, "down": 0, "held": 0, "name": "Sold out lamp", "price": 5000, "serial": 4, "stores": null, "picture": null, "product": null, "version": 1, "category": 3, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798103223207},
{"up": 0, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "serial": 3, "stores": null, "picture": null, "product": null, "version": 1, "category": 9, "keywords": ["手机"], "quantity": 2, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798103223207},
{"up": 1, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "serial": 1, "stores": {"ids": [1], "short": 0, "online": 1, "waiting": 0}, "picture": null, "product": null, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 3, "condition": "new", "seller_id": 1, "is_removed": false, "created_at_ms": 1798103223207}
]$rows$);
DELETE FROM state.refunds;
INSERT INTO state.refunds (refund_id) SELECT refund_id FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"refund_id": "r1"}
]$rows$);
DELETE FROM state.reservations;
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms) SELECT purchase_id, state, buyer_id, lines, changed_at_ms FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "changed_at_ms": 1798103223207},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 3, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "purchase_id": "pF3mGI-bPBhyee_8xdu7fhr", "changed_at_ms": 1798103223207}
]$rows$);
DELETE FROM state.results;
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"held": 0, "name": "Red shoe", "short": 0, "itemId": "2-1", "forSale": 3, "shelves": [{"own": 1, "sold": 0, "online": 1, "recall": 0, "storeId": 1, "promised": 0, "corrected": 0}], "warehouse": 2}}, "request_id": "store-19", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"id": 1}}, "request_id": "store-18", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "DCwmLicFklWFBk8B67roLJj6IcN2UnBbmbgH7UeB5nc", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "4WkNgNqUeJkKA2VyEbX6SnrOuIvb0IXihutbiDePPtQ", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 3, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "OWpNQVxbMxlpXIm2oVZfw9lCtRMUIKiRVA6fzXkNUTw", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 3, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "aO6GpAqyg42vVNwAyxACKyNxmCtPKCTvzseFOVu5QmA", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 5, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "dWHxl1o8kbvsGvjGx48Nz_8PVQJcWZfQAFQImZ9VeLc", "fingerprint": "6AwoF_klnTQVJAGewPnB7aQ-2kAPBH_b2ajK87fxsBI", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "version": 1, "category": 7, "keywords": ["paper"], "quantity": 3, "condition": "used", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "_elSSzS6-D8CCyH-ROxIYP1h5pPQRZyZ5HzPDpJaT9Y", "fingerprint": "WQca6xJl8d7MPerXfipZebntOQGxL0ClMge2yduT0E8", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "version": 2, "category": 7, "keywords": ["paper"], "quantity": 3, "condition": "used", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "Pi-7NvIPswiNyUP-frqlRl0Q4J18UG-9pcCdyNFtwR0", "fingerprint": "MZWxuKvw2ziroOU6kz3q8v28ufLz3M4PnvGgOb-42x4", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Sold out lamp", "price": 5000, "serial": 4, "version": 1, "category": 3, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "YtrXz74v1Hjxv8A8G3anCUG6s-fX-Ow15jR8IT3UzKk", "fingerprint": "yC_kH1nlPhfn1FeCvg53kqUoPc_P6v8pTtj6VST2k8c", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 3, "version": 1, "category": 9, "keywords": ["手机"], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "Tj8IhsaKHe9WFyuJAu2di52vvce4emLx793we2SzuXc", "fingerprint": "W--kqq_oaevzg2Ljhsdzc88C8TXGEGIVkolIZz0AgFg", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 1, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 3, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "rQRya24GorP0vTQCusIBHQhoZ5Aes_mb9hmRBR_Qnv8", "fingerprint": "GEbjYeohNlH37HTOgv07yTTIK5Geri99steV0ONGRAU", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {}}, "request_id": "portal-14", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {}}, "request_id": "portal-15", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {}}, "request_id": "portal-16", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {}}, "request_id": "refund-17", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207}
]$rows$);
DELETE FROM state.sales;
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms, refunded, returned FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "refunded": 1, "returned": 1, "seller_id": 1, "sold_at_ms": 1798103223207, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "sale_serial": 1},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "refunded": 0, "returned": 0, "seller_id": 1, "sold_at_ms": 1798103223207, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "sale_serial": 2}
]$rows$);
DELETE FROM state.sellers;
INSERT INTO state.sellers (seller_id, up, down, items_sold, items, picture_bytes) SELECT seller_id, up, down, items_sold, items, picture_bytes FROM jsonb_populate_recordset(NULL::state.sellers, $rows$[
{"up": 0, "down": 0, "items": 2, "seller_id": 0, "items_sold": 0, "picture_bytes": 0},
{"up": 1, "down": 0, "items": 4, "seller_id": 1, "items_sold": 2, "picture_bytes": 0}
]$rows$);
DELETE FROM state.shelves;
INSERT INTO state.shelves (store_id, serial, seller_id, own, online, promised, recall, recall_online, sold, corrected, count_round, position, stocked_position) SELECT store_id, serial, seller_id, own, online, promised, recall, recall_online, sold, corrected, count_round, position, stocked_position FROM jsonb_populate_recordset(NULL::state.shelves, $rows$[
{"own": 1, "sold": 0, "online": 1, "recall": 0, "serial": 1, "position": 4, "promised": 0, "store_id": 1, "corrected": 0, "seller_id": 1, "count_round": 0, "recall_online": 0, "stocked_position": 3}
]$rows$);
DELETE FROM state.skus;
INSERT INTO state.skus (seller_id, sku, item_id) SELECT seller_id, sku, item_id FROM jsonb_populate_recordset(NULL::state.skus, $rows$[
{"sku": "kept", "item_id": "8-5", "seller_id": 0}
]$rows$);
DELETE FROM state.stores;
INSERT INTO state.stores (id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, position, shelves, orders) SELECT id, seller_id, name, key_hash, answer_within_s, wait_s, opened_at_ms, heard_at_ms, last_offer, last_report, count_round, position, shelves, orders FROM jsonb_populate_recordset(NULL::state.stores, $rows$[
{"id": 1, "name": "Main Street", "orders": [], "wait_s": 600, "shelves": 1, "key_hash": "abababababababababababababababababababababababababababababababab", "position": 4, "seller_id": 1, "last_offer": 0, "count_round": 0, "heard_at_ms": null, "last_report": 0, "opened_at_ms": 1798103223207, "answer_within_s": 60}
]$rows$);
