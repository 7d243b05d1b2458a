-- The database of customers-0 in version 11, without its log.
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
CREATE TABLE state.accounts (
  role text COLLATE "C" NOT NULL,
  id bigint NOT NULL,
  username text COLLATE "C" NOT NULL,
  username_key text COLLATE "C" NOT NULL,
  name text COLLATE "C" NOT NULL,
  password_hash text COLLATE "C" NOT NULL,
  items_purchased bigint NOT NULL,
  created_at_ms bigint NOT NULL,
  tier text COLLATE "C" NOT NULL,
  CONSTRAINT accounts_items_purchased_check CHECK ((items_purchased >= 0)),
  CONSTRAINT accounts_pkey PRIMARY KEY (role, id),
  CONSTRAINT accounts_role_check CHECK ((role = ANY (ARRAY['seller'::text, 'buyer'::text])))
);
CREATE TABLE state.activity (
  subject text COLLATE "C" NOT NULL,
  recent text COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL,
  CONSTRAINT activity_pkey PRIMARY KEY (subject)
);
CREATE INDEX activity_by_expiry ON state.activity USING btree (expires_at_ms, subject);
CREATE TABLE state.attempts (
  kind text COLLATE "C" NOT NULL,
  address text COLLATE "C" NOT NULL,
  role text COLLATE "C" NOT NULL,
  username_key text COLLATE "C" NOT NULL,
  count bigint NOT NULL,
  window_ends_at_ms bigint NOT NULL,
  CONSTRAINT attempts_count_check CHECK ((count > 0)),
  CONSTRAINT attempts_pkey PRIMARY KEY (kind, address, role, username_key)
);
CREATE INDEX attempts_by_end ON state.attempts USING btree (window_ends_at_ms, kind, address, role, username_key);
CREATE TABLE state.carts (
  token_hash text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  locked_by text COLLATE "C",
  base jsonb,
  CONSTRAINT carts_pkey PRIMARY KEY (token_hash)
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
CREATE TABLE state.purchases (
  id text COLLATE "C" NOT NULL,
  serial bigint NOT NULL,
  buyer_id bigint NOT NULL,
  token_hash text COLLATE "C" NOT NULL,
  state text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  total jsonb NOT NULL,
  card_last4 text COLLATE "C" NOT NULL,
  authorization_id text COLLATE "C",
  failure_code text COLLATE "C",
  failure_message text COLLATE "C",
  transitions jsonb NOT NULL,
  stepped_at_ms bigint NOT NULL,
  claim bigint NOT NULL,
  claimed_by text COLLATE "C" NOT NULL,
  claim_expires_at_ms bigint NOT NULL,
  facts text COLLATE "C",
  screening jsonb,
  ticket jsonb,
  bought_together jsonb,
  CONSTRAINT purchases_pkey PRIMARY KEY (id)
);
CREATE INDEX purchases_by_buyer ON state.purchases USING btree (buyer_id, serial);
CREATE INDEX purchases_screened ON state.purchases USING btree (serial) WHERE (screening IS NOT NULL);
CREATE INDEX purchases_standing ON state.purchases USING btree (stepped_at_ms, serial) WHERE (state <> ALL (ARRAY['completed'::text, 'failed'::text]));
CREATE TABLE state.queues (
  name text COLLATE "C" NOT NULL,
  lanes jsonb NOT NULL,
  CONSTRAINT queues_pkey PRIMARY KEY (name)
);
CREATE TABLE state.refunds (
  id text COLLATE "C" NOT NULL,
  serial bigint NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  seller_id bigint,
  state text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  total jsonb NOT NULL,
  restock boolean NOT NULL,
  opened_at_ms bigint NOT NULL,
  reason text COLLATE "C",
  failure text COLLATE "C",
  CONSTRAINT refunds_pkey PRIMARY KEY (id)
);
CREATE INDEX refunds_by_purchase ON state.refunds USING btree (purchase_id, serial);
CREATE INDEX refunds_open ON state.refunds USING btree (serial) WHERE (state = ANY (ARRAY['pending'::text, 'repaid'::text]));
CREATE TABLE state.results (
  request_id text COLLATE "C" NOT NULL,
  fingerprint text COLLATE "C" NOT NULL,
  outcome jsonb NOT NULL,
  applied_at_ms bigint NOT NULL,
  kept_until_ms bigint NOT NULL,
  CONSTRAINT results_pkey PRIMARY KEY (request_id)
);
CREATE INDEX results_by_end ON state.results USING btree (kept_until_ms);
CREATE TABLE state.saved_carts (
  buyer_id bigint NOT NULL,
  lines jsonb NOT NULL,
  CONSTRAINT saved_carts_pkey PRIMARY KEY (buyer_id)
);
CREATE TABLE state.sessions (
  token_hash text COLLATE "C" NOT NULL,
  role text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  idle_timeout_seconds integer NOT NULL,
  last_activity_ms bigint NOT NULL,
  expires_at_ms bigint NOT NULL,
  started_at_ms bigint NOT NULL,
  address text COLLATE "C" NOT NULL,
  program text COLLATE "C" NOT NULL,
  id text COLLATE "C" NOT NULL GENERATED ALWAYS AS ("left"(encode(sha256(decode(token_hash, 'hex'::text)), 'hex'::text), 16)) STORED,
  CONSTRAINT sessions_pkey PRIMARY KEY (token_hash)
);
CREATE INDEX sessions_by_account ON state.sessions USING btree (role, account_id, started_at_ms, id);
CREATE INDEX sessions_by_expiry ON state.sessions USING btree (expires_at_ms, token_hash);
CREATE TABLE state.tickets (
  tier text COLLATE "C" NOT NULL,
  number bigint NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  CONSTRAINT tickets_pkey PRIMARY KEY (tier, number)
);
CREATE TABLE state.usernames (
  role text COLLATE "C" NOT NULL,
  username_key text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  CONSTRAINT usernames_pkey PRIMARY KEY (role, username_key)
);
INSERT INTO replica.meta (one, bytes, generation) SELECT one, bytes, generation FROM jsonb_populate_recordset(NULL::replica.meta, $rows$[
{"one": true, "bytes": "\\x69c1ec6102c4b29bfcb0e1a203010100c4b29bfcb0e1a203010100c4b29bfcb0e1a2030100c4b29bfcb0e1a203000000", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 40, "context": "\\x020100c4b29bfcb0e1a2030e0101000001c4b29bfcb0e1a20328"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 11}
]$rows$);
INSERT INTO state.accounts (role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier) SELECT role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier FROM jsonb_populate_recordset(NULL::state.accounts, $rows$[
{"id": 1, "name": "bob", "role": "buyer", "tier": "standard", "username": "bob", "username_key": "bob", "created_at_ms": 1798563947536, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$+RffftCDoue7Gr1YhGY6lA$RBFKMDT+30wopAGewUEf2oO1iBOH3dSSoBIvAzjayqw", "items_purchased": 6},
{"id": 1, "name": "ann", "role": "seller", "tier": "standard", "username": "ann", "username_key": "ann", "created_at_ms": 1798563947536, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$XrZANbcU3FsksA7G9GI8DQ$U9u9r/xHCsIDRZmw5+MS9k1IMA5UnR/5yjt/rmjNwus", "items_purchased": 0}
]$rows$);
INSERT INTO state.activity (subject, recent, expires_at_ms) SELECT subject, recent, expires_at_ms FROM jsonb_populate_recordset(NULL::state.activity, $rows$[
{"recent": "{\"periods\":[{\"startMs\":1798563900000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798563960008,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798563960008,\"declined\":false}]}", "subject": "account 1", "expires_at_ms": 1798567800000},
{"recent": "{\"periods\":[{\"startMs\":1798563900000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798563960008,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798563960008,\"declined\":false}]}", "subject": "address 127.0.0.1", "expires_at_ms": 1798567800000}
]$rows$);
INSERT INTO state.attempts (kind, address, role, username_key, count, window_ends_at_ms) SELECT kind, address, role, username_key, count, window_ends_at_ms FROM jsonb_populate_recordset(NULL::state.attempts, $rows$[
{"kind": "account_created", "role": "", "count": 2, "address": "127.0.0.1", "username_key": "", "window_ends_at_ms": 1798564247536}
]$rows$);
INSERT INTO state.carts (token_hash, lines, locked_by, base) SELECT token_hash, lines, locked_by, base FROM jsonb_populate_recordset(NULL::state.carts, $rows$[
{"base": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "locked_by": null, "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590"}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "seller-1", "data": "{\"role\":\"seller\",\"id\":1,\"username\":\"ann\",\"name\":\"ann\",\"createdAt\":\"2026-12-29T17:05:47.536Z\"}", "kind": "account", "at_ms": 1798563947536, "owner": null, "number": 1, "characters": 0},
{"op": "ADD", "key": "buyer-1", "data": "{\"role\":\"buyer\",\"id\":1,\"username\":\"bob\",\"name\":\"bob\",\"createdAt\":\"2026-12-29T17:05:47.536Z\"}", "kind": "account", "at_ms": 1798563947536, "owner": null, "number": 2, "characters": 93},
{"op": "ADD", "key": "p8FzfkZP2_JFhvMW3bV1AyH", "data": "{\"id\":\"p8FzfkZP2_JFhvMW3bV1AyH\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 3, "characters": 185},
{"op": "UPDATE", "key": "p8FzfkZP2_JFhvMW3bV1AyH", "data": "{\"id\":\"p8FzfkZP2_JFhvMW3bV1AyH\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 4, "characters": 555},
{"op": "UPDATE", "key": "p8FzfkZP2_JFhvMW3bV1AyH", "data": "{\"id\":\"p8FzfkZP2_JFhvMW3bV1AyH\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 5, "characters": 929},
{"op": "UPDATE", "key": "p8FzfkZP2_JFhvMW3bV1AyH", "data": "{\"id\":\"p8FzfkZP2_JFhvMW3bV1AyH\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 6, "characters": 1299},
{"op": "ADD", "key": "pl2AHWBsNJrbFL3Q0Bdss0i", "data": "{\"id\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 7, "characters": 1674},
{"op": "UPDATE", "key": "pl2AHWBsNJrbFL3Q0Bdss0i", "data": "{\"id\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 8, "characters": 2042},
{"op": "UPDATE", "key": "pl2AHWBsNJrbFL3Q0Bdss0i", "data": "{\"id\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 9, "characters": 2422},
{"op": "UPDATE", "key": "pl2AHWBsNJrbFL3Q0Bdss0i", "data": "{\"id\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "purchase", "at_ms": 1798563955009, "owner": null, "number": 10, "characters": 2798},
{"op": "ADD", "key": "rGnfvNauQSxLdWMNSvXe4AZ", "data": "{\"id\":\"rGnfvNauQSxLdWMNSvXe4AZ\",\"purchaseId\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"sellerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "refund", "at_ms": 1798563955009, "owner": null, "number": 11, "characters": 3179},
{"op": "UPDATE", "key": "rGnfvNauQSxLdWMNSvXe4AZ", "data": "{\"id\":\"rGnfvNauQSxLdWMNSvXe4AZ\",\"purchaseId\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"sellerId\":1,\"state\":\"repaid\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "refund", "at_ms": 1798563960008, "owner": null, "number": 12, "characters": 3416},
{"op": "UPDATE", "key": "rGnfvNauQSxLdWMNSvXe4AZ", "data": "{\"id\":\"rGnfvNauQSxLdWMNSvXe4AZ\",\"purchaseId\":\"pl2AHWBsNJrbFL3Q0Bdss0i\",\"sellerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-29T17:05:55.009Z\"}", "kind": "refund", "at_ms": 1798563960008, "owner": null, "number": 13, "characters": 3652},
{"op": "ADD", "key": "prURgDRQI4KiYzoWyK_IhWC", "data": "{\"id\":\"prURgDRQI4KiYzoWyK_IhWC\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 14, "characters": 3891},
{"op": "UPDATE", "key": "prURgDRQI4KiYzoWyK_IhWC", "data": "{\"id\":\"prURgDRQI4KiYzoWyK_IhWC\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 15, "characters": 4161},
{"op": "UPDATE", "key": "prURgDRQI4KiYzoWyK_IhWC", "data": "{\"id\":\"prURgDRQI4KiYzoWyK_IhWC\",\"buyerId\":1,\"state\":\"releasing\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 16, "characters": 4432},
{"op": "UPDATE", "key": "prURgDRQI4KiYzoWyK_IhWC", "data": "{\"id\":\"prURgDRQI4KiYzoWyK_IhWC\",\"buyerId\":1,\"state\":\"failed\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 17, "characters": 4718},
{"op": "ADD", "key": "pJa8bpULJNLzFZjjFze9DgL", "data": "{\"id\":\"pJa8bpULJNLzFZjjFze9DgL\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 18, "characters": 5001},
{"op": "UPDATE", "key": "pJa8bpULJNLzFZjjFze9DgL", "data": "{\"id\":\"pJa8bpULJNLzFZjjFze9DgL\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 19, "characters": 5272},
{"op": "UPDATE", "key": "pJa8bpULJNLzFZjjFze9DgL", "data": "{\"id\":\"pJa8bpULJNLzFZjjFze9DgL\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 20, "characters": 5547},
{"op": "UPDATE", "key": "pJa8bpULJNLzFZjjFze9DgL", "data": "{\"id\":\"pJa8bpULJNLzFZjjFze9DgL\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T17:06:00.008Z\"}", "kind": "purchase", "at_ms": 1798563960008, "owner": null, "number": 21, "characters": 5818}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798563965006}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "buyer", "value": 1},
{"name": "purchase", "value": 4},
{"name": "refund", "value": 1},
{"name": "seller", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 21, "epoch": 1798563947536, "first": 1, "characters": 6094}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798563965006, "gap_to_ms": 1798563947536, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 11}
]$rows$);
INSERT INTO state.purchases (id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together) SELECT id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together FROM jsonb_populate_recordset(NULL::state.purchases, $rows$[
{"id": "p8FzfkZP2_JFhvMW3bV1AyH", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":7,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/d3e09cca-d7e8-4c3f-808d-629776584cba", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}, {"atMs": 1798563955009, "state": "paid"}, {"atMs": 1798563955009, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798563955009, "bought_together": null, "failure_message": null, "authorization_id": "eef2e679be32227f", "claim_expires_at_ms": 1798563963009},
{"id": "pJa8bpULJNLzFZjjFze9DgL", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/ee1ab38b-bfa3-49ed-a9b3-a9868e4566f3", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}, {"atMs": 1798563960008, "state": "paid"}, {"atMs": 1798563960008, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798563960008, "bought_together": null, "failure_message": null, "authorization_id": "89132f094606f6cb", "claim_expires_at_ms": 1798563968008},
{"id": "pl2AHWBsNJrbFL3Q0Bdss0i", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":7,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "refunded": 1, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "refunded": 0, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/7e68a052-d68d-4a1e-9fff-1797862e98a7", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}, {"atMs": 1798563955009, "state": "paid"}, {"atMs": 1798563955009, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798563955009, "bought_together": null, "failure_message": null, "authorization_id": "2bec89d94b7b6e15", "claim_expires_at_ms": 1798563963009},
{"id": "prURgDRQI4KiYzoWyK_IhWC", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "0002", "claimed_by": "buyer-0/6ff03eba-3aa0-48f3-96fd-b8df8623620f", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}, {"atMs": 1798563960008, "state": "releasing"}, {"atMs": 1798563960008, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798563960008, "bought_together": null, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798563968008}
]$rows$);
INSERT INTO state.refunds (id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason, failure) SELECT id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason, failure FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"id": "rGnfvNauQSxLdWMNSvXe4AZ", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "reason": null, "serial": 1, "failure": null, "restock": true, "seller_id": 1, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "opened_at_ms": 1798563955009}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "14AABaOFz67ka53fJnGttPtLfy1MNm9divNPVhW3m3s", "fingerprint": "9Z9ar7H7UL82DlUsYyvBbjDBnh-SwYDd2EEPGbCPODo", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798563947536, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "0c70928655477ebe5f7c9dba4fb3d3b3c43b7a7549c455c8f88819ab9499ba04", "expires_at_ms": 1798564272536, "last_activity_ms": 1798563947536, "idle_timeout_seconds": 300}}}, "request_id": "187e6788-e2e0-46cf-8bd4-69496373e4ae", "fingerprint": "", "applied_at_ms": 1798563947536, "kept_until_ms": 1798564907536},
{"outcome": {"ok": true, "value": {"id": "rGnfvNauQSxLdWMNSvXe4AZ", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "repaid", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "opened_at_ms": 1798563955009}}, "request_id": "3c_iTXtP49tDNyE4udPkpCRi2dzjJFRrRE73jqnT1XM", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798563947536, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "e448781526fcfa96506ce677299df71f08f4d0665faf0654d95140b72de2542a", "expires_at_ms": 1798564272536, "last_activity_ms": 1798563947536, "idle_timeout_seconds": 300}}}, "request_id": "46692863-7cb0-487d-abf5-c0a5f9a57eec", "fingerprint": "", "applied_at_ms": 1798563947536, "kept_until_ms": 1798564907536},
{"outcome": {"ok": true, "value": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798563947536, "items_purchased": 0}}, "request_id": "5c7aYUaOzTU61AdDwZFub0e2P5_wMWzRHp-tQqXNS7Q", "fingerprint": "VQlb9KYIP2kh-jn1Is4FaCjadNVGQHud1nI5-1jh0EY", "applied_at_ms": 1798563947536, "kept_until_ms": 1798650707536},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798563947536, "items_purchased": 0}, "session": {"role": "buyer", "account_id": 1, "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "expires_at_ms": 1798564272536, "last_activity_ms": 1798563947536, "idle_timeout_seconds": 300}}}, "request_id": "78551829-a836-4991-ab7c-1df165bf65a5", "fingerprint": "", "applied_at_ms": 1798563947536, "kept_until_ms": 1798564907536},
{"outcome": {"ok": true, "value": {"id": "pl2AHWBsNJrbFL3Q0Bdss0i", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/7e68a052-d68d-4a1e-9fff-1797862e98a7", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}, {"atMs": 1798563955009, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": "2bec89d94b7b6e15", "claim_expires_at_ms": 1798563963009}}, "request_id": "8Z6dbSKCuXZtT6TN4AoPXZzOsGWesE8n7AQCsvC42hY", "fingerprint": "", "applied_at_ms": 1798563955009, "kept_until_ms": 1798564915009},
{"outcome": {"ok": true, "value": {"id": "p8FzfkZP2_JFhvMW3bV1AyH", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":7,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "6-12", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": null}, {"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d3e09cca-d7e8-4c3f-808d-629776584cba", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563963009}}, "request_id": "8cRme5sTL6IoI1M5NS2A1zs1EoinUDFbpJFjV0WlU90", "fingerprint": "miysez5JA1OVSOfLpMVX4JuoM01B8oSNFVPS9MOK6hY", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009},
{"outcome": {"ok": true, "value": {"id": "pJa8bpULJNLzFZjjFze9DgL", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": null, "price": null, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": null}], "state": "pending", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/ee1ab38b-bfa3-49ed-a9b3-a9868e4566f3", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798563960008, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563968008}}, "request_id": "9cAs_4RwI45hIh6p_bDDARushI7OaD7W3V_mKffHQGY", "fingerprint": "q4fg0ZVQDfY0FsCo2apuLuCRkEuxXchIAj1o3hBfH48", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"lines": [], "saved": true, "lockedBy": null}}, "request_id": "Aa84ChsfiS5lUN5W5Das0swEUDIRXauX4G4ZCl4tYBM", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "CwmrwjNXTTyiSwsM0pWkKmSHBt_lBw2fFFP5SarbCqc", "fingerprint": "h4oKS51PV3ZWBck-pRCCGfWRWYD3vKdJqgyqBXr3I8o", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"id": "prURgDRQI4KiYzoWyK_IhWC", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "releasing", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/6ff03eba-3aa0-48f3-96fd-b8df8623620f", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}, {"atMs": 1798563960008, "state": "releasing"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798563960008, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798563968008}}, "request_id": "Ezq3Q30r0BOT5a-JV23Q4ub28pvIFQP8lA7yMjmtZCU", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}, {"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "FU5BU7jKdY36BIxga9qODXJAthMxfxh8w4QeW7vHWNY", "fingerprint": "7udaeAN-yVrUOY2sxOam0T2PGIx7SCpsYwFBlCL3V3I", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009},
{"outcome": {"ok": true, "value": {"id": "pl2AHWBsNJrbFL3Q0Bdss0i", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/7e68a052-d68d-4a1e-9fff-1797862e98a7", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563963009}}, "request_id": "KfA68J1BqoJu_R3Ns-j3beYwEjwTITM5lSPWvWJZOC8", "fingerprint": "", "applied_at_ms": 1798563955009, "kept_until_ms": 1798564915009},
{"outcome": {"ok": true, "value": {"id": "p8FzfkZP2_JFhvMW3bV1AyH", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d3e09cca-d7e8-4c3f-808d-629776584cba", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}, {"atMs": 1798563955009, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": "eef2e679be32227f", "claim_expires_at_ms": 1798563963009}}, "request_id": "LBqlSyKxf50wwkIBFUGK_6P3quoHLI1a8X2MUUF2zhY", "fingerprint": "", "applied_at_ms": 1798563955009, "kept_until_ms": 1798564915009},
{"outcome": {"ok": true, "value": {"id": "pl2AHWBsNJrbFL3Q0Bdss0i", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":7,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": null}, {"name": null, "price": null, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/7e68a052-d68d-4a1e-9fff-1797862e98a7", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563963009}}, "request_id": "LEwWLXHBUyxtmSctx9ZswiwmZlZuTHIFbNjWuIgcG6A", "fingerprint": "rkOo7D1_THQlvUsWNtCS_N_EXhN1o9v7nUjmiGWuY5o", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009},
{"outcome": {"ok": true, "value": {"id": "pJa8bpULJNLzFZjjFze9DgL", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "reserved", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/ee1ab38b-bfa3-49ed-a9b3-a9868e4566f3", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798563960008, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563968008}}, "request_id": "Og1v0Zpa5akx7-JTdK-2u9-zivyRxHBdVvjCz-DOz3g", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"id": "prURgDRQI4KiYzoWyK_IhWC", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/6ff03eba-3aa0-48f3-96fd-b8df8623620f", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}, {"atMs": 1798563960008, "state": "releasing"}, {"atMs": 1798563960008, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798563960008, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798563968008}}, "request_id": "RYcMhkguF8Yz9i-LlwQlWOb4yMsh2b6Er_-CfCVpnHU", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"id": "p8FzfkZP2_JFhvMW3bV1AyH", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d3e09cca-d7e8-4c3f-808d-629776584cba", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563963009}}, "request_id": "SR5cSSU4A1kPhqUJnoFicxZ5fuWfUz5drGj1QtlyG6A", "fingerprint": "", "applied_at_ms": 1798563955009, "kept_until_ms": 1798564915009},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}, {"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "WLKnT5v2LjI2fSiFNiJlFfGLWp5XnJ7u2r6wa6sq6s4", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009},
{"outcome": {"ok": true, "value": {"id": "pJa8bpULJNLzFZjjFze9DgL", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "paid", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/ee1ab38b-bfa3-49ed-a9b3-a9868e4566f3", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}, {"atMs": 1798563960008, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798563960008, "failure_message": null, "authorization_id": "89132f094606f6cb", "claim_expires_at_ms": 1798563968008}}, "request_id": "ZCjLX-GMKwWmXU0sa78jpIvTB32pZpVM5tCLgFtzXgg", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798563947536, "items_purchased": 0}}, "request_id": "azar1-0rnPEc1FHjKavcPa80Z_GA4BaaaYT-GSLxrqU", "fingerprint": "E-u_4xjXWZwox9aQkTEFvxDe1dPSmgteJqEIsomsDmI", "applied_at_ms": 1798563947536, "kept_until_ms": 1798650707536},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "bZlh1laMhNF6f64ntA_aHI98Jh7t52JY_FNERJCRt8Q", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"id": "pl2AHWBsNJrbFL3Q0Bdss0i", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/7e68a052-d68d-4a1e-9fff-1797862e98a7", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}, {"atMs": 1798563955009, "state": "paid"}, {"atMs": 1798563955009, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": "2bec89d94b7b6e15", "claim_expires_at_ms": 1798563963009}}, "request_id": "fqTCZmU2VGRumsL6MTqf_me3o0iUNMDTs3Xt62V8fR8", "fingerprint": "", "applied_at_ms": 1798563955009, "kept_until_ms": 1798564915009},
{"outcome": {"ok": true, "value": {"id": "p8FzfkZP2_JFhvMW3bV1AyH", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d3e09cca-d7e8-4c3f-808d-629776584cba", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563955009, "state": "pending"}, {"atMs": 1798563955009, "state": "reserved"}, {"atMs": 1798563955009, "state": "paid"}, {"atMs": 1798563955009, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798563955009, "failure_message": null, "authorization_id": "eef2e679be32227f", "claim_expires_at_ms": 1798563963009}}, "request_id": "l_TQTjXNM_tRfxrqFQ1o3pvKq4TpiCFDPmAKQ5vGvug", "fingerprint": "", "applied_at_ms": 1798563955009, "kept_until_ms": 1798564915009},
{"outcome": {"ok": true, "value": {"id": "rGnfvNauQSxLdWMNSvXe4AZ", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "pending", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "opened_at_ms": 1798563955009}}, "request_id": "mR3E9Qb6wPeTH52S1hR_Yk0-UaQPeQo2LY9O3FvJsGM", "fingerprint": "zP9mCUhFCWoKSYieYmNSv0XtOPESOhGeUxiTBmSGfes", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009},
{"outcome": {"ok": true, "value": {"id": "prURgDRQI4KiYzoWyK_IhWC", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/6ff03eba-3aa0-48f3-96fd-b8df8623620f", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798563960008, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563968008}}, "request_id": "mi-rm8A6swmLuH028qn_A9DqnjIdOx3cdRIyurjQtnE", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"id": "pJa8bpULJNLzFZjjFze9DgL", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/ee1ab38b-bfa3-49ed-a9b3-a9868e4566f3", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}, {"atMs": 1798563960008, "state": "reserved"}, {"atMs": 1798563960008, "state": "paid"}, {"atMs": 1798563960008, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798563960008, "failure_message": null, "authorization_id": "89132f094606f6cb", "claim_expires_at_ms": 1798563968008}}, "request_id": "oYvLNo-TZncfSV6aS-IgXJudZU-cchS4HwdMFLwQh88", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"id": "prURgDRQI4KiYzoWyK_IhWC", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": null, "price": null, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/6ff03eba-3aa0-48f3-96fd-b8df8623620f", "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "transitions": [{"atMs": 1798563960008, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798563960008, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798563968008}}, "request_id": "qz5jsMl3fdkWdshvyUDnt94qLQeoiH9aoRT4RTZ3YRI", "fingerprint": "BesVm7secZWzKxLEVg0YuqPT2SA5JOzwZXySzIRP5Uo", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"id": "rGnfvNauQSxLdWMNSvXe4AZ", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2AHWBsNJrbFL3Q0Bdss0i", "opened_at_ms": 1798563955009}}, "request_id": "rDlQMtnPoyDuup7FZuASsaGOAIN78ltFD1byZyxjHp0", "fingerprint": "", "applied_at_ms": 1798563960008, "kept_until_ms": 1798564920008},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "uNMrm-uVNbmDio4Z9_lv_kZ1eBAomA4jxIA9qE9kbdQ", "fingerprint": "3sF61eaGARYswbCGQQgOj62AXKVtEJtecetOqOZSxVs", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": true, "lockedBy": null}}, "request_id": "uveGB7aslrjbwkm9BvqjzfhTj24pOQDYxpt12oaeoos", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798563960008, "kept_until_ms": 1798650720008},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "xdz-pZ26J1vzC769s0xsoKaigLIKtOMcFauKZjq1-Pw", "fingerprint": "g6XZkc-huHqEpuho_RW_GH66Slcfy0fEmv7InY6JYY8", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "zQKh4wNlUkOjoNWHVEzgvLZzuB9UIB4lOhFe-3Lv3uE", "fingerprint": "KIIIOBTAJp_zDuHAjFn4otaThwOWwXJAu4SmwKg6IBM", "applied_at_ms": 1798563955009, "kept_until_ms": 1798650715009}
]$rows$);
INSERT INTO state.saved_carts (buyer_id, lines) SELECT buyer_id, lines FROM jsonb_populate_recordset(NULL::state.saved_carts, $rows$[
{"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "buyer_id": 1}
]$rows$);
INSERT INTO state.sessions (token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program) SELECT token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program FROM jsonb_populate_recordset(NULL::state.sessions, $rows$[
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "0c70928655477ebe5f7c9dba4fb3d3b3c43b7a7549c455c8f88819ab9499ba04", "expires_at_ms": 1798564272536, "started_at_ms": 1798563947536, "last_activity_ms": 1798563947536, "idle_timeout_seconds": 300},
{"role": "buyer", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "55540071dc7b4af42b930f24a1686616f39ef4d7b5fe2c160069796e61892590", "expires_at_ms": 1798564272536, "started_at_ms": 1798563947536, "last_activity_ms": 1798563947536, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "e448781526fcfa96506ce677299df71f08f4d0665faf0654d95140b72de2542a", "expires_at_ms": 1798564272536, "started_at_ms": 1798563947536, "last_activity_ms": 1798563947536, "idle_timeout_seconds": 300}
]$rows$);
INSERT INTO state.usernames (role, username_key, account_id) SELECT role, username_key, account_id FROM jsonb_populate_recordset(NULL::state.usernames, $rows$[
{"role": "buyer", "account_id": 1, "username_key": "bob"},
{"role": "seller", "account_id": 1, "username_key": "ann"}
]$rows$);
