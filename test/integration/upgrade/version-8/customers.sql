-- The database of customers-0 as version 8 of Agora wrote it, without its log and the identity of its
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
  ) WITH (fillfactor = 10); -- The state of the customers group. Runs at every start and creates what is missing.
CREATE SCHEMA IF NOT EXISTS state;
CREATE TABLE IF NOT EXISTS state.counters (
  name  text   COLLATE "C" PRIMARY KEY,
  value bigint NOT NULL
);
CREATE TABLE IF NOT EXISTS state.accounts (
  role            text   COLLATE "C" NOT NULL CHECK (role IN ('seller', 'buyer')),
  id              bigint NOT NULL,
  username        text   COLLATE "C" NOT NULL,
  username_key    text   COLLATE "C" NOT NULL,
  name            text   COLLATE "C" NOT NULL,
  password_hash   text   COLLATE "C" NOT NULL,
  items_purchased bigint NOT NULL CHECK (items_purchased >= 0),
  created_at_ms   bigint NOT NULL,
  tier            text   COLLATE "C" NOT NULL,
  PRIMARY KEY (role, id)
);
CREATE TABLE IF NOT EXISTS state.usernames (
  role         text   COLLATE "C" NOT NULL,
  username_key text   COLLATE "C" NOT NULL,
  account_id   bigint NOT NULL,
  PRIMARY KEY (role, username_key)
);
CREATE TABLE IF NOT EXISTS state.attempts (
  kind              text   COLLATE "C" NOT NULL,
  address           text   COLLATE "C" NOT NULL,
  role              text   COLLATE "C" NOT NULL,
  username_key      text   COLLATE "C" NOT NULL,
  count             bigint NOT NULL CHECK (count > 0),
  window_ends_at_ms bigint NOT NULL,
  PRIMARY KEY (kind, address, role, username_key)
);
CREATE INDEX IF NOT EXISTS attempts_by_end
  ON state.attempts (window_ends_at_ms, kind, address, role, username_key);
CREATE TABLE IF NOT EXISTS state.sessions (
  token_hash           text    COLLATE "C" PRIMARY KEY,
  role                 text    COLLATE "C" NOT NULL,
  account_id           bigint  NOT NULL,
  idle_timeout_seconds integer NOT NULL,
  last_activity_ms     bigint  NOT NULL,
  expires_at_ms        bigint  NOT NULL,
  started_at_ms        bigint  NOT NULL,
  address              text    COLLATE "C" NOT NULL,
  program              text    COLLATE "C" NOT NULL,
  id                   text    COLLATE "C" NOT NULL
    GENERATED ALWAYS AS (left(encode(sha256(decode(token_hash, 'hex')), 'hex'), 16)) STORED
);
CREATE INDEX IF NOT EXISTS sessions_by_expiry ON state.sessions (expires_at_ms, token_hash);
CREATE INDEX IF NOT EXISTS sessions_by_account
  ON state.sessions (role, account_id, started_at_ms, id);
CREATE TABLE IF NOT EXISTS state.carts (
  token_hash text  COLLATE "C" PRIMARY KEY,
  lines      jsonb NOT NULL,
  locked_by  text  COLLATE "C"
);
CREATE TABLE IF NOT EXISTS state.saved_carts (
  buyer_id bigint PRIMARY KEY,
  lines    jsonb  NOT NULL
);
CREATE TABLE IF NOT EXISTS state.purchases (
  id                  text   COLLATE "C" PRIMARY KEY,
  serial              bigint NOT NULL,
  buyer_id            bigint NOT NULL,
  token_hash          text   COLLATE "C" NOT NULL,
  state               text   COLLATE "C" NOT NULL,
  lines               jsonb  NOT NULL,
  total               jsonb  NOT NULL,
  card_last4          text   COLLATE "C" NOT NULL,
  authorization_id    text   COLLATE "C",
  failure_code        text   COLLATE "C",
  failure_message     text   COLLATE "C",
  transitions         jsonb  NOT NULL,
  stepped_at_ms       bigint NOT NULL,
  claim               bigint NOT NULL,
  claimed_by          text   COLLATE "C" NOT NULL,
  claim_expires_at_ms bigint NOT NULL,
  facts               text   COLLATE "C",
  screening           jsonb,
  ticket              jsonb,
  bought_together     jsonb
);
CREATE INDEX IF NOT EXISTS purchases_by_buyer ON state.purchases (buyer_id, serial);
CREATE INDEX IF NOT EXISTS purchases_standing ON state.purchases (stepped_at_ms, serial)
  WHERE state NOT IN ('completed', 'failed');
CREATE INDEX IF NOT EXISTS purchases_screened ON state.purchases (serial)
  WHERE screening IS NOT NULL;
CREATE TABLE IF NOT EXISTS state.activity (
  subject       text   COLLATE "C" PRIMARY KEY,
  recent        text   COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL
) WITH (fillfactor = 50);
CREATE INDEX IF NOT EXISTS activity_by_expiry ON state.activity (expires_at_ms, subject);
CREATE TABLE IF NOT EXISTS state.queues (
  name  text  COLLATE "C" PRIMARY KEY,
  lanes jsonb NOT NULL
) WITH (fillfactor = 10);
CREATE TABLE IF NOT EXISTS state.tickets (
  tier        text   COLLATE "C" NOT NULL,
  number      bigint NOT NULL,
  purchase_id text   COLLATE "C" NOT NULL,
  PRIMARY KEY (tier, number)
);
CREATE TABLE IF NOT EXISTS state.refunds (
  id           text    COLLATE "C" PRIMARY KEY,
  serial       bigint  NOT NULL,
  purchase_id  text    COLLATE "C" NOT NULL,
  seller_id    bigint,
  state        text    COLLATE "C" NOT NULL,
  lines        jsonb   NOT NULL,
  total        jsonb   NOT NULL,
  restock      boolean NOT NULL,
  opened_at_ms bigint  NOT NULL,
  reason       text    COLLATE "C"
);
CREATE INDEX IF NOT EXISTS refunds_by_purchase ON state.refunds (purchase_id, serial);
CREATE INDEX IF NOT EXISTS refunds_open ON state.refunds (serial)
  WHERE state IN ('pending', 'repaid');
;
    INSERT INTO replica.version (one, version) VALUES (true, 8)
      ON CONFLICT (one) DO UPDATE SET version = excluded.version;
DELETE FROM replica.position;
INSERT INTO replica.position (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica.position, $rows$[
{"one": true, "applied": 34, "context": null}
]$rows$);
DELETE FROM replica.version;
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 8}
]$rows$);
DELETE FROM state.accounts;
INSERT INTO state.accounts (role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier) SELECT role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier FROM jsonb_populate_recordset(NULL::state.accounts, $rows$[
{"id": 1, "name": "Ann Lee", "role": "seller", "tier": "standard", "username": "Ann", "username_key": "ann", "created_at_ms": 1798103223235, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$N12cCqTGtf45sLr1ze1NtA$zUXyWy6UiXpSV6TFixDr3cil8f7FK2WJ/lWvEatfdKg", "items_purchased": 0},
{"id": 1, "name": "bob", "role": "buyer", "tier": "standard", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$Xk/Zr0jB10Asrj+E2pxf1Q$7WzbCxBu0ci4Xxf05Mnt3gSsohl97DGekpg+67obkrI", "items_purchased": 2}
]$rows$);
DELETE FROM state.attempts;
INSERT INTO state.attempts (kind, address, role, username_key, count, window_ends_at_ms) SELECT kind, address, role, username_key, count, window_ends_at_ms FROM jsonb_populate_recordset(NULL::state.attempts, $rows$[
{"kind": "account_created", "role": "", "count": 2, "address": "127.0.0.1", "username_key": "", "window_ends_at_ms": 1798103523235},
{"kind": "login_failed_at_address", "role": "", "count": 1, "address": "127.0.0.1", "username_key": "", "window_ends_at_ms": 1798103523235},
{"kind": "login_failed_for_username", "role": "buyer", "count": 1, "address": "127.0.0.1", "username_key": "bob", "window_ends_at_ms": 1798103523235}
]$rows$);
DELETE FROM state.carts;
INSERT INTO state.carts (token_hash, lines, locked_by) SELECT token_hash, lines, locked_by FROM jsonb_populate_recordset(NULL::state.carts, $rows$[
{"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "quantity": 1}, {"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 1}], "locked_by": null, "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b"},
{"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "quantity": 1}], "locked_by": null, "token_hash": "65f9e5d38bb244ac4dc8b70a4008d8a3406b262c5c1f104ca76e79ff46114b64"}
]$rows$);
DELETE FROM state.changes;
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "buyer-1", "data": "{\"role\":\"buyer\",\"id\":1,\"username\":\"bob\",\"name\":\"bob\",\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "account", "at_ms": 1798103223235, "owner": null, "number": 2, "characters": 97},
{"op": "ADD", "key": "pF3mGI-bPBhyee_8xdu7fhr", "data": "{\"id\":\"pF3mGI-bPBhyee_8xdu7fhr\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"9-3\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 7, "characters": 1694},
{"op": "ADD", "key": "paw20ZbfyCZlRZZiOAzrX9w", "data": "{\"id\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 3, "characters": 189},
{"op": "ADD", "key": "r1", "data": "{\"id\":\"r1\",\"purchaseId\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"sellerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "refund", "at_ms": 1798103223235, "owner": null, "number": 11, "characters": 2804},
{"op": "ADD", "key": "seller-1", "data": "{\"role\":\"seller\",\"id\":1,\"username\":\"Ann\",\"name\":\"Ann Lee\",\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "account", "at_ms": 1798103223235, "owner": null, "number": 1, "characters": 0},
{"op": "UPDATE", "key": "pF3mGI-bPBhyee_8xdu7fhr", "data": "{\"id\":\"pF3mGI-bPBhyee_8xdu7fhr\",\"buyerId\":1,\"state\":\"failed\",\"lines\":[{\"itemId\":\"9-3\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 10, "characters": 2521},
{"op": "UPDATE", "key": "pF3mGI-bPBhyee_8xdu7fhr", "data": "{\"id\":\"pF3mGI-bPBhyee_8xdu7fhr\",\"buyerId\":1,\"state\":\"releasing\",\"lines\":[{\"itemId\":\"9-3\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 9, "characters": 2235},
{"op": "UPDATE", "key": "pF3mGI-bPBhyee_8xdu7fhr", "data": "{\"id\":\"pF3mGI-bPBhyee_8xdu7fhr\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"9-3\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 8, "characters": 1964},
{"op": "UPDATE", "key": "paw20ZbfyCZlRZZiOAzrX9w", "data": "{\"id\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 6, "characters": 1313},
{"op": "UPDATE", "key": "paw20ZbfyCZlRZZiOAzrX9w", "data": "{\"id\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 5, "characters": 937},
{"op": "UPDATE", "key": "paw20ZbfyCZlRZZiOAzrX9w", "data": "{\"id\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "purchase", "at_ms": 1798103223235, "owner": null, "number": 4, "characters": 557},
{"op": "UPDATE", "key": "r1", "data": "{\"id\":\"r1\",\"purchaseId\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"sellerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "refund", "at_ms": 1798103223235, "owner": null, "number": 13, "characters": 3235},
{"op": "UPDATE", "key": "r1", "data": "{\"id\":\"r1\",\"purchaseId\":\"paw20ZbfyCZlRZZiOAzrX9w\",\"sellerId\":1,\"state\":\"repaid\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-24T09:07:03.235Z\"}", "kind": "refund", "at_ms": 1798103223235, "owner": null, "number": 12, "characters": 3020}
]$rows$);
DELETE FROM state.clock;
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798103228252}
]$rows$);
DELETE FROM state.counters;
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "buyer", "value": 1},
{"name": "purchase", "value": 2},
{"name": "refund", "value": 1},
{"name": "seller", "value": 1}
]$rows$);
DELETE FROM state.feed;
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 13, "epoch": 1798103223235, "first": 1, "characters": 3453}
]$rows$);
DELETE FROM state.group_time;
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798103228252, "gap_to_ms": 1798103223235, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
DELETE FROM state.group_version;
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 8}
]$rows$);
DELETE FROM state.purchases;
INSERT INTO state.purchases (id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together) SELECT id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together FROM jsonb_populate_recordset(NULL::state.purchases, $rows$[
{"id": "pF3mGI-bPBhyee_8xdu7fhr", "claim": 1, "facts": null, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 2, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "0002", "claimed_by": "buyer-0/75bcf5ae-fed5-4309-953a-f668a67344f8", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}, {"atMs": 1798103223235, "state": "releasing"}, {"atMs": 1798103223235, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798103223235, "bought_together": null, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798103233235},
{"id": "paw20ZbfyCZlRZZiOAzrX9w", "claim": 1, "facts": null, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "refunded": 1, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "refunded": 0, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 1, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/168bc353-70de-42c3-b80f-b691b21f20aa", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}, {"atMs": 1798103223235, "state": "paid"}, {"atMs": 1798103223235, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798103223235, "bought_together": null, "failure_message": null, "authorization_id": "8aedeb60d59e965f", "claim_expires_at_ms": 1798103233235}
]$rows$);
DELETE FROM state.refunds;
INSERT INTO state.refunds (id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason) SELECT id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"id": "r1", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "reason": null, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "opened_at_ms": 1798103223235}
]$rows$);
DELETE FROM state.results;
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "Ann Lee", "role": "seller", "username": "Ann", "username_key": "ann", "created_at_ms": 1798103223235, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "99d9dd9bf439240bc77b8b8bc1452f65b0d80faa61e33fef123651be875a7660", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "35f4637b-652f-4eb5-b3f1-a2266da14692", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 0}, "session": {"role": "buyer", "account_id": 1, "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "71e2b6b4-b3dc-42f9-8ce3-68752446b104", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 3}, "session": {"role": "buyer", "account_id": 1, "token_hash": "38332d8cf1d92e70eb4d3ccdb3bd590e7927001aa8f788be33b1f19893fc2929", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "08c84019-aa95-4feb-81ee-6c9bbdc2d1a4", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 3}, "session": {"role": "buyer", "account_id": 1, "token_hash": "65a7f62eed01f68e8746af44038153e148b1c998207c1037df90b2ec1192287e", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "7f5b6c7b-a0b6-4be8-845a-a922a150a86b", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 3}, "session": {"role": "buyer", "account_id": 1, "token_hash": "65f9e5d38bb244ac4dc8b70a4008d8a3406b262c5c1f104ca76e79ff46114b64", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "01dc7af7-ae25-402a-95b0-f4dea3ff7e29", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 3}, "session": {"role": "buyer", "account_id": 1, "token_hash": "821b5f9850ecfbcc10e224256802bacf13d289ad5360ce533bbb683232e47de0", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "99858bc8-3aa1-45b2-a468-484681c78ef3", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 3}, "session": {"role": "buyer", "account_id": 1, "token_hash": "972836d4bf2d92c9bb6346604670b6cb59585436da063a55ea7013e5a180a2c8", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "a5d322d2-12ae-4b71-9770-f6f32f24c82b", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 3}, "session": {"role": "buyer", "account_id": 1, "token_hash": "dc88148b15ad2dc7629cfd35c7a1a1233674565e07677603c28f99aa7703c15e", "expires_at_ms": 1798103548235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}}}, "request_id": "cf49363c-e2be-4b70-b8c6-479a03580c59", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"ended": 1}}, "request_id": "Z9Y1bS5l8uznxJcEp1FgKQ5mC-3jzmwsg4-jHqsFevo", "fingerprint": "Tv8gDHSALoREnp_ZxGBxk1xQcSfPwn0BMIL7ouDjdf8", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"ended": 2}}, "request_id": "pd86_2iQsst_wJxn26GMlV8OZLIIM4ZzTLnlo2K1qHU", "fingerprint": "Tv8gDHSALoREnp_ZxGBxk1xQcSfPwn0BMIL7ouDjdf8", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"id": "pF3mGI-bPBhyee_8xdu7fhr", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/75bcf5ae-fed5-4309-953a-f668a67344f8", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}, {"atMs": 1798103223235, "state": "releasing"}, {"atMs": 1798103223235, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798103223235, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798103233235}}, "request_id": "LSX_RvBPOKASNAqEiTsGSD7BABR3qa7_Gzyk53s-jkQ", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "pF3mGI-bPBhyee_8xdu7fhr", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "releasing", "total": {"amount": 1200, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/75bcf5ae-fed5-4309-953a-f668a67344f8", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}, {"atMs": 1798103223235, "state": "releasing"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798103223235, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798103233235}}, "request_id": "esnEdcB6JUHjRYZGuDYFH3Aj6eKGMTZ_pAVeiVVTpLg", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "pF3mGI-bPBhyee_8xdu7fhr", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 1200, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/75bcf5ae-fed5-4309-953a-f668a67344f8", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798103223235, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798103233235}}, "request_id": "RHQHwOkwg-o11VUiMEfwCcXlLFZkMZ6Z52zgfC0Asi0", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "pF3mGI-bPBhyee_8xdu7fhr", "claim": 1, "lines": [{"name": null, "price": null, "itemId": "9-3", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 1200, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/75bcf5ae-fed5-4309-953a-f668a67344f8", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798103223235, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798103233235}}, "request_id": "-w4b8D54l6YfZQu_K9jPmgZLMK58-wDImAR4IpOF1R8", "fingerprint": "_cr_QR5dcYFGpkztPWHxaMjWouCafXT6v6kKmDmCj3c", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"id": "paw20ZbfyCZlRZZiOAzrX9w", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/168bc353-70de-42c3-b80f-b691b21f20aa", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}, {"atMs": 1798103223235, "state": "paid"}, {"atMs": 1798103223235, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798103223235, "failure_message": null, "authorization_id": "8aedeb60d59e965f", "claim_expires_at_ms": 1798103233235}}, "request_id": "fJJ3eiKUVbwlOVhm8QCErZ0uOjWCe_McBRLEXz4GU0A", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "paw20ZbfyCZlRZZiOAzrX9w", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 5950, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/168bc353-70de-42c3-b80f-b691b21f20aa", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}, {"atMs": 1798103223235, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798103223235, "failure_message": null, "authorization_id": "8aedeb60d59e965f", "claim_expires_at_ms": 1798103233235}}, "request_id": "vORVRGmWrk0MnxehBRKiAk24bweE18N7ncLeq8Kkl0w", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "paw20ZbfyCZlRZZiOAzrX9w", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 5950, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/168bc353-70de-42c3-b80f-b691b21f20aa", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}, {"atMs": 1798103223235, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798103223235, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798103233235}}, "request_id": "rZoXunTF3dztFvGh48srmmaZ96PlL7y6eG5hqltMB_Q", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "paw20ZbfyCZlRZZiOAzrX9w", "claim": 1, "lines": [{"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": null}, {"name": null, "price": null, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 5950, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/168bc353-70de-42c3-b80f-b691b21f20aa", "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "transitions": [{"atMs": 1798103223235, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798103223235, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798103233235}}, "request_id": "H1k8ARO4oFvS7AKWr-L9aV2FruqqDKHh6z7j6x7MSpE", "fingerprint": "GdzRRCU0UUuSki4S7g0KONtyJ9zCOvPdSOzG99DcPlM", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"id": "r1", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "opened_at_ms": 1798103223235}}, "request_id": "refund-34", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "r1", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "pending", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "opened_at_ms": 1798103223235}}, "request_id": "refund-32", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": "r1", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "repaid", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "paw20ZbfyCZlRZZiOAzrX9w", "opened_at_ms": 1798103223235}}, "request_id": "refund-33", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {"id": 1, "name": "Ann Lee", "role": "seller", "username": "Ann", "username_key": "ann", "created_at_ms": 1798103223235, "items_purchased": 0}}, "request_id": "mEfqt0EHUhpMyDF3KYRi_EP4JGP7FNGBiEeffg2_BD8", "fingerprint": "zFpnrnO-dtkejKSJHzwnEh536TAz4cmZ3UBfMQL2LrQ", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798103223235, "items_purchased": 0}}, "request_id": "cr44RrXJv3gyBfY8BqfOE_thmq68T3oGwgHpOPiCrY8", "fingerprint": "-r3I8Lh052X9QwQUTcVRi2eVaBtqrBmHZLFrnX6oAtg", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "quantity": 1}, {"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "0sE0aGMqB5MSyL3Adt5-W9GzC9LL2U-AXi8hN_MznJw", "fingerprint": "R4H8e9Z0WiZ6EXFLQU3U97aZOWsjmbqnmQcUy8jRjx8", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "8mIXMWsDfLe7RohcaYR97yO9uvoGU_8rYbWXi65E6qQ", "fingerprint": "Tv8cgSs4QvkaURUOpuSKalnknZvwopkbwVyz8gsQ8cA", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "quantity": 1}], "saved": true, "lockedBy": null}}, "request_id": "r6qOIs71SemBNB7ZRSXqM0cEQh5GsIY4xhUtpSSqhsU", "fingerprint": "Tv8gDHSALoREnp_ZxGBxk1xQcSfPwn0BMIL7ouDjdf8", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}, {"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "f1qVs2HCrmmnuSuH8FR5WYZ0L7NykKCT5TgvnvQk6iQ", "fingerprint": "Mk10EnOIe97XO9QvyU3L3ZbqJtPoky9TSAMM9qc81DA", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}, {"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": true, "lockedBy": null}}, "request_id": "AAeHhYqzU_PCsmExybJk9jTHMRbnMk2yjA4phcAnSzs", "fingerprint": "Tv8gDHSALoREnp_ZxGBxk1xQcSfPwn0BMIL7ouDjdf8", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "QA4javrjUhC-BLFiUFCMJ4wHuMzji1myPRv89JfrOHg", "fingerprint": "bEZan6fsY8g3EGSi0tRXJP9YiXDUNkFEi7mhPLh8tHM", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {}}, "request_id": "2673f0b0-6a9d-4e9d-b208-3026862fa72c", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235},
{"outcome": {"ok": true, "value": {}}, "request_id": "P14JvJEKEoZgrFyV9sYZz9_3BQu32UhBjFmcqs-FBVk", "fingerprint": "Tv8gDHSALoREnp_ZxGBxk1xQcSfPwn0BMIL7ouDjdf8", "applied_at_ms": 1798103223235, "kept_until_ms": 1798189983235},
{"outcome": {"ok": true, "value": {}}, "request_id": "f7356ab7-87dd-48d7-aa61-9acdab5803d4", "fingerprint": "", "applied_at_ms": 1798103223235, "kept_until_ms": 1798104183235}
]$rows$);
DELETE FROM state.saved_carts;
INSERT INTO state.saved_carts (buyer_id, lines) SELECT buyer_id, lines FROM jsonb_populate_recordset(NULL::state.saved_carts, $rows$[
{"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-3", "quantity": 1}], "buyer_id": 1}
]$rows$);
DELETE FROM state.sessions;
INSERT INTO state.sessions (token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program) SELECT token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program FROM jsonb_populate_recordset(NULL::state.sessions, $rows$[
{"role": "buyer", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "65f9e5d38bb244ac4dc8b70a4008d8a3406b262c5c1f104ca76e79ff46114b64", "expires_at_ms": 1798103548235, "started_at_ms": 1798103223235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300},
{"role": "buyer", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "c4ac9df899603ebdb22d792429fdf04d80c3ad20d4148d9fd41e12eef9e5fb3b", "expires_at_ms": 1798103548235, "started_at_ms": 1798103223235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "99d9dd9bf439240bc77b8b8bc1452f65b0d80faa61e33fef123651be875a7660", "expires_at_ms": 1798103548235, "started_at_ms": 1798103223235, "last_activity_ms": 1798103223235, "idle_timeout_seconds": 300}
]$rows$);
DELETE FROM state.usernames;
INSERT INTO state.usernames (role, username_key, account_id) SELECT role, username_key, account_id FROM jsonb_populate_recordset(NULL::state.usernames, $rows$[
{"role": "buyer", "account_id": 1, "username_key": "bob"},
{"role": "seller", "account_id": 1, "username_key": "ann"}
]$rows$);
