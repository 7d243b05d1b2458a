-- The database of products-0 as version 4 of Agora wrote it, without its log and the identity of its
-- cluster. Do not change it.
CREATE SCHEMA replica;
CREATE TABLE replica.version (one boolean PRIMARY KEY CHECK (one), version integer NOT NULL);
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
  created_at_ms bigint NOT NULL
) WITH (fillfactor = 80);
CREATE INDEX IF NOT EXISTS items_by_seller ON state.items (seller_id, serial);
CREATE TABLE IF NOT EXISTS state.skus (
  seller_id bigint NOT NULL,
  sku       text COLLATE "C" NOT NULL,
  item_id   text COLLATE "C" NOT NULL,
  PRIMARY KEY (seller_id, sku)
);
CREATE TABLE IF NOT EXISTS state.sellers (
  seller_id  bigint PRIMARY KEY,
  up         bigint NOT NULL,
  down       bigint NOT NULL,
  items_sold bigint NOT NULL,
  items      bigint NOT NULL
);
CREATE TABLE IF NOT EXISTS state.reservations (
  purchase_id   text COLLATE "C" PRIMARY KEY,
  state         text COLLATE "C" NOT NULL,
  buyer_id      bigint,
  lines         jsonb NOT NULL,
  changed_at_ms bigint NOT NULL
) WITH (fillfactor = 60);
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
CREATE TABLE IF NOT EXISTS state.bought (
  buyer_id bigint NOT NULL,
  serial   bigint NOT NULL,
  vote     text COLLATE "C",
  PRIMARY KEY (buyer_id, serial)
);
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
DELETE FROM replica.position;
INSERT INTO replica.position (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica.position, $rows$[
{"one": true, "applied": 13, "context": null}
]$rows$);
DELETE FROM replica.version;
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 4}
]$rows$);
DELETE FROM search.changes;
INSERT INTO search.changes (slot, number, serial) SELECT slot, number, serial FROM jsonb_populate_recordset(NULL::search.changes, $rows$[
{"slot": 1, "number": 1, "serial": 2},
{"slot": 2, "number": 2, "serial": 1}
]$rows$);
DELETE FROM search.progress;
INSERT INTO search.progress (one, epoch, changes) SELECT one, epoch, changes FROM jsonb_populate_recordset(NULL::search.progress, $rows$[
{"one": true, "epoch": 1, "changes": 2}
]$rows$);
DELETE FROM state.bought;
INSERT INTO state.bought (buyer_id, serial, vote) SELECT buyer_id, serial, vote FROM jsonb_populate_recordset(NULL::state.bought, $rows$[
{"vote": null, "serial": 2, "buyer_id": 1},
{"vote": "up", "serial": 1, "buyer_id": 1}
]$rows$);
DELETE FROM state.clock;
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798103228220}
]$rows$);
DELETE FROM state.counters;
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "item_serial", "value": 4},
{"name": "sale_serial", "value": 2}
]$rows$);
DELETE FROM state.group_time;
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798103228220, "gap_to_ms": 1798103223207, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
DELETE FROM state.group_version;
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 4}
]$rows$);
DELETE FROM state.items;
INSERT INTO state.items (serial, category, seller_id, name, keywords, condition, price, quantity, held, up, down, version, created_at_ms) SELECT serial, category, seller_id, name, keywords, condition, price, quantity, held, up, down, version, created_at_ms FROM jsonb_populate_recordset(NULL::state.items, $rows$[
{"up": 0, "down": 0, "held": 0, "name": "Sold out lamp", "price": 5000, "serial": 4, "version": 1, "category": 3, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207},
{"up": 0, "down": 0, "held": 0, "name": "Résumé folder", "price": 950, "serial": 2, "version": 2, "category": 7, "keywords": ["paper"], "quantity": 2, "condition": "used", "seller_id": 1, "created_at_ms": 1798103223207},
{"up": 1, "down": 0, "held": 0, "name": "Red shoe", "price": 2500, "serial": 1, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 3, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207},
{"up": 0, "down": 0, "held": 0, "name": "华为手机壳", "price": 1200, "serial": 3, "version": 1, "category": 9, "keywords": ["手机"], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}
]$rows$);
DELETE FROM state.reservations;
INSERT INTO state.reservations (purchase_id, state, buyer_id, lines, changed_at_ms) SELECT purchase_id, state, buyer_id, lines, changed_at_ms FROM jsonb_populate_recordset(NULL::state.reservations, $rows$[
{"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed", "buyer_id": 1, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "changed_at_ms": 1798103223207},
{"lines": [{"name": "华为手机壳", "price": 1200, "serial": 3, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released", "buyer_id": 1, "purchase_id": "pF3mGI-bPBhyee_8xdu7fhr", "changed_at_ms": 1798103223207}
]$rows$);
DELETE FROM state.results;
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 5, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "dWHxl1o8kbvsGvjGx48Nz_8PVQJcWZfQAFQImZ9VeLc", "fingerprint": "6AwoF_klnTQVJAGewPnB7aQ-2kAPBH_b2ajK87fxsBI", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Résumé folder", "price": 900, "serial": 2, "version": 1, "category": 7, "keywords": ["paper"], "quantity": 3, "condition": "used", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "_elSSzS6-D8CCyH-ROxIYP1h5pPQRZyZ5HzPDpJaT9Y", "fingerprint": "WQca6xJl8d7MPerXfipZebntOQGxL0ClMge2yduT0E8", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "华为手机壳", "price": 1200, "serial": 3, "version": 1, "category": 9, "keywords": ["手机"], "quantity": 2, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "Tj8IhsaKHe9WFyuJAu2di52vvce4emLx793we2SzuXc", "fingerprint": "W--kqq_oaevzg2Ljhsdzc88C8TXGEGIVkolIZz0AgFg", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Sold out lamp", "price": 5000, "serial": 4, "version": 1, "category": 3, "keywords": [], "quantity": 0, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "YtrXz74v1Hjxv8A8G3anCUG6s-fX-Ow15jR8IT3UzKk", "fingerprint": "yC_kH1nlPhfn1FeCvg53kqUoPc_P6v8pTtj6VST2k8c", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"up": 0, "down": 0, "name": "Résumé folder", "price": 950, "serial": 2, "version": 2, "category": 7, "keywords": ["paper"], "quantity": 3, "condition": "used", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "Pi-7NvIPswiNyUP-frqlRl0Q4J18UG-9pcCdyNFtwR0", "fingerprint": "MZWxuKvw2ziroOU6kz3q8v28ufLz3M4PnvGgOb-42x4", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "4WkNgNqUeJkKA2VyEbX6SnrOuIvb0IXihutbiDePPtQ", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "Red shoe", "price": 2500, "serial": 1, "category": 2, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": 950, "serial": 2, "category": 7, "quantity": 1, "sellerId": 1}], "state": "confirmed"}}, "request_id": "DCwmLicFklWFBk8B67roLJj6IcN2UnBbmbgH7UeB5nc", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"up": 1, "down": 0, "name": "Red shoe", "price": 2500, "serial": 1, "version": 1, "category": 2, "keywords": ["red", "shoe"], "quantity": 3, "condition": "new", "seller_id": 1, "created_at_ms": 1798103223207}}, "request_id": "rQRya24GorP0vTQCusIBHQhoZ5Aes_mb9hmRBR_Qnv8", "fingerprint": "GEbjYeohNlH37HTOgv07yTTIK5Geri99steV0ONGRAU", "applied_at_ms": 1798103223207, "kept_until_ms": 1798189983207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 3, "category": 9, "quantity": 1, "sellerId": 1}], "state": "held"}}, "request_id": "OWpNQVxbMxlpXIm2oVZfw9lCtRMUIKiRVA6fzXkNUTw", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207},
{"outcome": {"ok": true, "value": {"lines": [{"name": "华为手机壳", "price": 1200, "serial": 3, "category": 9, "quantity": 1, "sellerId": 1}], "state": "released"}}, "request_id": "aO6GpAqyg42vVNwAyxACKyNxmCtPKCTvzseFOVu5QmA", "fingerprint": "", "applied_at_ms": 1798103223207, "kept_until_ms": 1798104183207}
]$rows$);
DELETE FROM state.sales;
INSERT INTO state.sales (sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms) SELECT sale_serial, purchase_id, serial, category, seller_id, buyer_id, name, quantity, price, sold_at_ms FROM jsonb_populate_recordset(NULL::state.sales, $rows$[
{"name": "Red shoe", "price": 2500, "serial": 1, "buyer_id": 1, "category": 2, "quantity": 2, "seller_id": 1, "sold_at_ms": 1798103223207, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "sale_serial": 1},
{"name": "Résumé folder", "price": 950, "serial": 2, "buyer_id": 1, "category": 7, "quantity": 1, "seller_id": 1, "sold_at_ms": 1798103223207, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "sale_serial": 2}
]$rows$);
DELETE FROM state.sellers;
INSERT INTO state.sellers (seller_id, up, down, items_sold, items) SELECT seller_id, up, down, items_sold, items FROM jsonb_populate_recordset(NULL::state.sellers, $rows$[
{"up": 1, "down": 0, "items": 4, "seller_id": 1, "items_sold": 3}
]$rows$);
