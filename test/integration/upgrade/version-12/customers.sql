-- The database of customers-0 in version 12, without its log.
-- Written by `npm run store-data -- 939595a7`. Do not change it.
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
CREATE TABLE state.addresses (
  id text COLLATE "C" NOT NULL,
  buyer_id bigint,
  recipient jsonb NOT NULL,
  place bigint NOT NULL,
  purchases bigint NOT NULL,
  CONSTRAINT addresses_pkey PRIMARY KEY (id)
);
CREATE INDEX addresses_by_buyer ON state.addresses USING btree (buyer_id, place);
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
  delivery jsonb,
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
CREATE TABLE state.dropped_addresses (
  id text COLLATE "C" NOT NULL,
  CONSTRAINT dropped_addresses_pkey PRIMARY KEY (id)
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
  delivery jsonb,
  postage jsonb,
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
  postage jsonb,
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
{"one": true, "bytes": "\\x0691a99202e3f7bbafc2e2a203010100e3f7bbafc2e2a203010100e3f7bbafc2e2a2030100e3f7bbafc2e2a203000000", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 43, "context": "\\x020100e3f7bbafc2e2a2030e0101000001e3f7bbafc2e2a2032b"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 12}
]$rows$);
INSERT INTO state.accounts (role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier) SELECT role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier FROM jsonb_populate_recordset(NULL::state.accounts, $rows$[
{"id": 1, "name": "bob", "role": "buyer", "tier": "standard", "username": "bob", "username_key": "bob", "created_at_ms": 1798602063008, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$B0ctAZHhA7kKge/bA2fIjw$ig9kMdXCcmMa4axr4+xp7grLmWl6HlnqLx3lNUqlLso", "items_purchased": 6},
{"id": 1, "name": "ann", "role": "seller", "tier": "standard", "username": "ann", "username_key": "ann", "created_at_ms": 1798602063008, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$LMa/SYipx3/dkJV2dU7Gvw$p9EAsqoN5OdnRrM0IJqDqOk3IHp7LZQTBgMupRpsvMI", "items_purchased": 0}
]$rows$);
INSERT INTO state.activity (subject, recent, expires_at_ms) SELECT subject, recent, expires_at_ms FROM jsonb_populate_recordset(NULL::state.activity, $rows$[
{"recent": "{\"periods\":[{\"startMs\":1798602000000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798602080006,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798602080006,\"declined\":false}]}", "subject": "account 1", "expires_at_ms": 1798605900000},
{"recent": "{\"periods\":[{\"startMs\":1798602000000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798602080006,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798602080006,\"declined\":false}]}", "subject": "address 127.0.0.1", "expires_at_ms": 1798605900000}
]$rows$);
INSERT INTO state.attempts (kind, address, role, username_key, count, window_ends_at_ms) SELECT kind, address, role, username_key, count, window_ends_at_ms FROM jsonb_populate_recordset(NULL::state.attempts, $rows$[
{"kind": "account_created", "role": "", "count": 2, "address": "127.0.0.1", "username_key": "", "window_ends_at_ms": 1798602363008}
]$rows$);
INSERT INTO state.carts (token_hash, lines, locked_by, base, delivery) SELECT token_hash, lines, locked_by, base, delivery FROM jsonb_populate_recordset(NULL::state.carts, $rows$[
{"base": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "delivery": null, "locked_by": null, "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c"}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "seller-1", "data": "{\"role\":\"seller\",\"id\":1,\"username\":\"ann\",\"name\":\"ann\",\"createdAt\":\"2026-12-30T03:41:03.008Z\"}", "kind": "account", "at_ms": 1798602063008, "owner": null, "number": 1, "characters": 0},
{"op": "ADD", "key": "buyer-1", "data": "{\"role\":\"buyer\",\"id\":1,\"username\":\"bob\",\"name\":\"bob\",\"createdAt\":\"2026-12-30T03:41:03.008Z\"}", "kind": "account", "at_ms": 1798602063008, "owner": null, "number": 2, "characters": 93},
{"op": "ADD", "key": "pmXjou_oKSCIcBCZoalJP9R", "data": "{\"id\":\"pmXjou_oKSCIcBCZoalJP9R\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 3, "characters": 185},
{"op": "UPDATE", "key": "pmXjou_oKSCIcBCZoalJP9R", "data": "{\"id\":\"pmXjou_oKSCIcBCZoalJP9R\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 4, "characters": 555},
{"op": "UPDATE", "key": "pmXjou_oKSCIcBCZoalJP9R", "data": "{\"id\":\"pmXjou_oKSCIcBCZoalJP9R\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 5, "characters": 929},
{"op": "UPDATE", "key": "pmXjou_oKSCIcBCZoalJP9R", "data": "{\"id\":\"pmXjou_oKSCIcBCZoalJP9R\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 6, "characters": 1299},
{"op": "ADD", "key": "pib-Gdd4GXBU9gUxURh8kry", "data": "{\"id\":\"pib-Gdd4GXBU9gUxURh8kry\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 7, "characters": 1674},
{"op": "UPDATE", "key": "pib-Gdd4GXBU9gUxURh8kry", "data": "{\"id\":\"pib-Gdd4GXBU9gUxURh8kry\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 8, "characters": 2042},
{"op": "UPDATE", "key": "pib-Gdd4GXBU9gUxURh8kry", "data": "{\"id\":\"pib-Gdd4GXBU9gUxURh8kry\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 9, "characters": 2422},
{"op": "UPDATE", "key": "pib-Gdd4GXBU9gUxURh8kry", "data": "{\"id\":\"pib-Gdd4GXBU9gUxURh8kry\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "purchase", "at_ms": 1798602075013, "owner": null, "number": 10, "characters": 2798},
{"op": "ADD", "key": "rfW0S1mTgdxvGie03cXFUE8", "data": "{\"id\":\"rfW0S1mTgdxvGie03cXFUE8\",\"purchaseId\":\"pib-Gdd4GXBU9gUxURh8kry\",\"sellerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "refund", "at_ms": 1798602075013, "owner": null, "number": 11, "characters": 3179},
{"op": "UPDATE", "key": "rfW0S1mTgdxvGie03cXFUE8", "data": "{\"id\":\"rfW0S1mTgdxvGie03cXFUE8\",\"purchaseId\":\"pib-Gdd4GXBU9gUxURh8kry\",\"sellerId\":1,\"state\":\"repaid\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "refund", "at_ms": 1798602080006, "owner": null, "number": 12, "characters": 3416},
{"op": "UPDATE", "key": "rfW0S1mTgdxvGie03cXFUE8", "data": "{\"id\":\"rfW0S1mTgdxvGie03cXFUE8\",\"purchaseId\":\"pib-Gdd4GXBU9gUxURh8kry\",\"sellerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-30T03:41:15.013Z\"}", "kind": "refund", "at_ms": 1798602080006, "owner": null, "number": 13, "characters": 3652},
{"op": "ADD", "key": "pUQfOfctv0S59FzWEAWGyGG", "data": "{\"id\":\"pUQfOfctv0S59FzWEAWGyGG\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 14, "characters": 3891},
{"op": "UPDATE", "key": "pUQfOfctv0S59FzWEAWGyGG", "data": "{\"id\":\"pUQfOfctv0S59FzWEAWGyGG\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 15, "characters": 4161},
{"op": "UPDATE", "key": "pUQfOfctv0S59FzWEAWGyGG", "data": "{\"id\":\"pUQfOfctv0S59FzWEAWGyGG\",\"buyerId\":1,\"state\":\"releasing\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 16, "characters": 4432},
{"op": "UPDATE", "key": "pUQfOfctv0S59FzWEAWGyGG", "data": "{\"id\":\"pUQfOfctv0S59FzWEAWGyGG\",\"buyerId\":1,\"state\":\"failed\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 17, "characters": 4718},
{"op": "ADD", "key": "pKbA5GgqYBfmNLy9AHatyhs", "data": "{\"id\":\"pKbA5GgqYBfmNLy9AHatyhs\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 18, "characters": 5001},
{"op": "UPDATE", "key": "pKbA5GgqYBfmNLy9AHatyhs", "data": "{\"id\":\"pKbA5GgqYBfmNLy9AHatyhs\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 19, "characters": 5272},
{"op": "UPDATE", "key": "pKbA5GgqYBfmNLy9AHatyhs", "data": "{\"id\":\"pKbA5GgqYBfmNLy9AHatyhs\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 20, "characters": 5547},
{"op": "UPDATE", "key": "pKbA5GgqYBfmNLy9AHatyhs", "data": "{\"id\":\"pKbA5GgqYBfmNLy9AHatyhs\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T03:41:20.006Z\"}", "kind": "purchase", "at_ms": 1798602080006, "owner": null, "number": 21, "characters": 5818}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798602090005}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "buyer", "value": 1},
{"name": "purchase", "value": 4},
{"name": "refund", "value": 1},
{"name": "seller", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 21, "epoch": 1798602063008, "first": 1, "characters": 6094}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798602090005, "gap_to_ms": 1798602063008, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 12}
]$rows$);
INSERT INTO state.purchases (id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together, delivery, postage) SELECT id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together, delivery, postage FROM jsonb_populate_recordset(NULL::state.purchases, $rows$[
{"id": "pKbA5GgqYBfmNLy9AHatyhs", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":16,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/146ac0dc-3999-46e7-810e-17a419bd0cdf", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}, {"atMs": 1798602080006, "state": "paid"}, {"atMs": 1798602080006, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798602080006, "bought_together": null, "failure_message": null, "authorization_id": "500defce2e859e92", "claim_expires_at_ms": 1798602088006},
{"id": "pUQfOfctv0S59FzWEAWGyGG", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":16,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "0002", "claimed_by": "buyer-0/95ad96fb-d115-45f0-8e6c-62b0080904be", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}, {"atMs": 1798602080006, "state": "releasing"}, {"atMs": 1798602080006, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798602080006, "bought_together": null, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798602088006},
{"id": "pib-Gdd4GXBU9gUxURh8kry", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "refunded": 1, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "refunded": 0, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/1a732b36-d126-48e5-a9b8-94826f7011a1", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}, {"atMs": 1798602075013, "state": "paid"}, {"atMs": 1798602075013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798602075013, "bought_together": null, "failure_message": null, "authorization_id": "c5cb895051affb4a", "claim_expires_at_ms": 1798602083013},
{"id": "pmXjou_oKSCIcBCZoalJP9R", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/c8ed2603-7419-4b06-a65e-b61d0dd2da90", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}, {"atMs": 1798602075013, "state": "paid"}, {"atMs": 1798602075013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798602075013, "bought_together": null, "failure_message": null, "authorization_id": "cd2f30bb24757869", "claim_expires_at_ms": 1798602083013}
]$rows$);
INSERT INTO state.refunds (id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason, failure, postage) SELECT id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason, failure, postage FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"id": "rfW0S1mTgdxvGie03cXFUE8", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "reason": null, "serial": 1, "failure": null, "postage": null, "restock": true, "seller_id": 1, "purchase_id": "pib-Gdd4GXBU9gUxURh8kry", "opened_at_ms": 1798602075013}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"id": "pib-Gdd4GXBU9gUxURh8kry", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/1a732b36-d126-48e5-a9b8-94826f7011a1", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}, {"atMs": 1798602075013, "state": "paid"}, {"atMs": 1798602075013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": "c5cb895051affb4a", "claim_expires_at_ms": 1798602083013}}, "request_id": "-1M7PezdSLV5yqJJvRyEtRS0hbp8Pdp9oGbsFYw0diA", "fingerprint": "", "applied_at_ms": 1798602075013, "kept_until_ms": 1798603035013},
{"outcome": {"ok": true, "value": {"id": "pUQfOfctv0S59FzWEAWGyGG", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "releasing", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/95ad96fb-d115-45f0-8e6c-62b0080904be", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}, {"atMs": 1798602080006, "state": "releasing"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798602080006, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798602088006}}, "request_id": "0ItRLj57WVqoh67aFzvbJ9OCTCGwvigVfahlywWsC1E", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"id": "pmXjou_oKSCIcBCZoalJP9R", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/c8ed2603-7419-4b06-a65e-b61d0dd2da90", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}, {"atMs": 1798602075013, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": "cd2f30bb24757869", "claim_expires_at_ms": 1798602083013}}, "request_id": "14GwW89hV9Z0JZ6MIVPPbrwjBWHvx6O8noJFZoyiLY4", "fingerprint": "", "applied_at_ms": 1798602075013, "kept_until_ms": 1798603035013},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798602063008, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "a9a7e77124b0cc6500909f7c52f619ba2e2a16aebbc5076f8f6096d9a18a0cbe", "expires_at_ms": 1798602388008, "last_activity_ms": 1798602063008, "idle_timeout_seconds": 300}}}, "request_id": "1658d637-d2ba-4a23-a7f8-7955634d84a6", "fingerprint": "", "applied_at_ms": 1798602063008, "kept_until_ms": 1798603023008},
{"outcome": {"ok": true, "value": {"id": "pib-Gdd4GXBU9gUxURh8kry", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/1a732b36-d126-48e5-a9b8-94826f7011a1", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602083013}}, "request_id": "53gb1NhT0ryhdT3ucTaTvEqHYeJ_X_Ma6Sncx2M6vaY", "fingerprint": "", "applied_at_ms": 1798602075013, "kept_until_ms": 1798603035013},
{"outcome": {"ok": true, "value": {"lines": [], "saved": true, "lockedBy": null}}, "request_id": "5FdUvDftGgx_L00SmiwDROzLxzYdwi3lezhj0r72Y70", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798602080006, "kept_until_ms": 1798688840006},
{"outcome": {"ok": true, "value": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798602063008, "items_purchased": 0}}, "request_id": "6IDEnhrzketdtEIERbduRELxF9wKYwxRMY8LmD9ugrU", "fingerprint": "E-u_4xjXWZwox9aQkTEFvxDe1dPSmgteJqEIsomsDmI", "applied_at_ms": 1798602063008, "kept_until_ms": 1798688823008},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798602063008, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "ae5bbc5d0b12efc9bee522bb491a69ec5903e891e0f9a3f9898dae79f0baa954", "expires_at_ms": 1798602390010, "last_activity_ms": 1798602065010, "idle_timeout_seconds": 300}}}, "request_id": "8a80e631-5ef4-47bc-9dfd-677cedbbc4d7", "fingerprint": "", "applied_at_ms": 1798602065010, "kept_until_ms": 1798603025010},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "8rTvVObkPzv0rkowCVpwXLPryCpaD9Xgwhz4mHd2weI", "fingerprint": "KIIIOBTAJp_zDuHAjFn4otaThwOWwXJAu4SmwKg6IBM", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"id": "rfW0S1mTgdxvGie03cXFUE8", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "pending", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pib-Gdd4GXBU9gUxURh8kry", "opened_at_ms": 1798602075013}}, "request_id": "9A-cRCn6eBIKw5gh5723FjD8q1PXkUb6uXxA3Ovepgg", "fingerprint": "zP9mCUhFCWoKSYieYmNSv0XtOPESOhGeUxiTBmSGfes", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"id": "rfW0S1mTgdxvGie03cXFUE8", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "repaid", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pib-Gdd4GXBU9gUxURh8kry", "opened_at_ms": 1798602075013}}, "request_id": "AEk2yivDrGREO9SefEYm-KTrvSysXT3-GNSem9Sa45Q", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"id": "pib-Gdd4GXBU9gUxURh8kry", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": null}, {"name": null, "price": null, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/1a732b36-d126-48e5-a9b8-94826f7011a1", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602083013}}, "request_id": "BOfa1aGgl3I3wdyYaqsRPTRk0MvM6Lsy4vyS4qlbEBg", "fingerprint": "rkOo7D1_THQlvUsWNtCS_N_EXhN1o9v7nUjmiGWuY5o", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"id": "pUQfOfctv0S59FzWEAWGyGG", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/95ad96fb-d115-45f0-8e6c-62b0080904be", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798602080006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602088006}}, "request_id": "BQp0klEZlznI03nImMy_MTUJ4xRadiTC5c8NXrFWRtw", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}, {"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "EkEDcrHatU9NSuG7vv0FwdkIYsfzJPeQIAyQZTLvNzc", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"id": "pUQfOfctv0S59FzWEAWGyGG", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":16,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": null, "price": null, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/95ad96fb-d115-45f0-8e6c-62b0080904be", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798602080006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602088006}}, "request_id": "NWnAqAPXQpxL9sWOm-7kvIMEM_uzB7WlHTHre73G1_M", "fingerprint": "BesVm7secZWzKxLEVg0YuqPT2SA5JOzwZXySzIRP5Uo", "applied_at_ms": 1798602080006, "kept_until_ms": 1798688840006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": true, "lockedBy": null}}, "request_id": "QLV8QhbX47elibIh4m6CosRTOlgT5lg2iO-AJDOh6dM", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798602085006, "kept_until_ms": 1798688845006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "RjRD0kRBqk0_vjremiY1Ahz-VbAO--nPMaXN4-PRXjI", "fingerprint": "9Z9ar7H7UL82DlUsYyvBbjDBnh-SwYDd2EEPGbCPODo", "applied_at_ms": 1798602080006, "kept_until_ms": 1798688840006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "RrsEer_twKNGoon_Qp78oe1J6MiQCbCnKQts08FPk7Y", "fingerprint": "g6XZkc-huHqEpuho_RW_GH66Slcfy0fEmv7InY6JYY8", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"id": "pmXjou_oKSCIcBCZoalJP9R", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/c8ed2603-7419-4b06-a65e-b61d0dd2da90", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}, {"atMs": 1798602075013, "state": "paid"}, {"atMs": 1798602075013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": "cd2f30bb24757869", "claim_expires_at_ms": 1798602083013}}, "request_id": "Us8eEHM1bxtvfMDz7lUtkSV9AKJIF2Zh2J1D5K3Jd7s", "fingerprint": "", "applied_at_ms": 1798602075013, "kept_until_ms": 1798603035013},
{"outcome": {"ok": true, "value": {"id": "pKbA5GgqYBfmNLy9AHatyhs", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "reserved", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/146ac0dc-3999-46e7-810e-17a419bd0cdf", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798602080006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602088006}}, "request_id": "cAERINftcMKPcMnOj1nLa6KD9FQddeQKJbYKV-uxpwU", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"id": "pmXjou_oKSCIcBCZoalJP9R", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":12,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "6-12", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": null}, {"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/c8ed2603-7419-4b06-a65e-b61d0dd2da90", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602083013}}, "request_id": "dF-TBidXPQQq87BmabK7vO99jLtjcV-zNmsvCBuVUn4", "fingerprint": "miysez5JA1OVSOfLpMVX4JuoM01B8oSNFVPS9MOK6hY", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798602063008, "items_purchased": 0}, "session": {"role": "buyer", "account_id": 1, "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "expires_at_ms": 1798602388008, "last_activity_ms": 1798602063008, "idle_timeout_seconds": 300}}}, "request_id": "db08f92e-6058-4dec-84d2-59252a9be757", "fingerprint": "", "applied_at_ms": 1798602063008, "kept_until_ms": 1798603023008},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798602063008, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "a9a7e77124b0cc6500909f7c52f619ba2e2a16aebbc5076f8f6096d9a18a0cbe", "expires_at_ms": 1798602410006, "last_activity_ms": 1798602085006, "idle_timeout_seconds": 300}}}, "request_id": "db4b775d-2731-4401-a304-8136472394c8", "fingerprint": "", "applied_at_ms": 1798602085006, "kept_until_ms": 1798603045006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}, {"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "ffsImng7JRSBOY33VI_2oC6rPJr9_4hJmDH-nt-jv-c", "fingerprint": "7udaeAN-yVrUOY2sxOam0T2PGIx7SCpsYwFBlCL3V3I", "applied_at_ms": 1798602075013, "kept_until_ms": 1798688835013},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "gSwBlSTms3PDQlEBBMlirUgowt05dp8sUPLA_bnLVSM", "fingerprint": "h4oKS51PV3ZWBck-pRCCGfWRWYD3vKdJqgyqBXr3I8o", "applied_at_ms": 1798602080006, "kept_until_ms": 1798688840006},
{"outcome": {"ok": true, "value": {"id": "pmXjou_oKSCIcBCZoalJP9R", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/c8ed2603-7419-4b06-a65e-b61d0dd2da90", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602083013}}, "request_id": "gz572kCZU0UxY_J3afcZACMBJaxJ0aXzKN6iNfReo7c", "fingerprint": "", "applied_at_ms": 1798602075013, "kept_until_ms": 1798603035013},
{"outcome": {"ok": true, "value": {"id": "pUQfOfctv0S59FzWEAWGyGG", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/95ad96fb-d115-45f0-8e6c-62b0080904be", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}, {"atMs": 1798602080006, "state": "releasing"}, {"atMs": 1798602080006, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798602080006, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798602088006}}, "request_id": "iOcBQtPP28X2W_sgiPQRcGSI72qZGVpnFs3Csg56oY0", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "jpAVi-6eK1io3gpB-WAex54w3o_UwPeGuyXwQDJyoDs", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798602085006, "kept_until_ms": 1798688845006},
{"outcome": {"ok": true, "value": {"id": "pKbA5GgqYBfmNLy9AHatyhs", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":16,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": null, "price": null, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": null}], "state": "pending", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/146ac0dc-3999-46e7-810e-17a419bd0cdf", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798602080006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798602088006}}, "request_id": "oHqUI0CsrrtVA0ABzSHWLyWzH1v2Wx-KSmuwWEqdpuo", "fingerprint": "q4fg0ZVQDfY0FsCo2apuLuCRkEuxXchIAj1o3hBfH48", "applied_at_ms": 1798602080006, "kept_until_ms": 1798688840006},
{"outcome": {"ok": true, "value": {"id": "pKbA5GgqYBfmNLy9AHatyhs", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "paid", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/146ac0dc-3999-46e7-810e-17a419bd0cdf", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}, {"atMs": 1798602080006, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798602080006, "failure_message": null, "authorization_id": "500defce2e859e92", "claim_expires_at_ms": 1798602088006}}, "request_id": "od9uh3b2k9zSqoGOy3N4X4rKsVEhvL6MF8l7mDdThBo", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"id": "pib-Gdd4GXBU9gUxURh8kry", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/1a732b36-d126-48e5-a9b8-94826f7011a1", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602075013, "state": "pending"}, {"atMs": 1798602075013, "state": "reserved"}, {"atMs": 1798602075013, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798602075013, "failure_message": null, "authorization_id": "c5cb895051affb4a", "claim_expires_at_ms": 1798602083013}}, "request_id": "oku5HoNg9aXpuDjTRFME8sjkWzCOvJtzM36mlp-4fdc", "fingerprint": "", "applied_at_ms": 1798602075013, "kept_until_ms": 1798603035013},
{"outcome": {"ok": true, "value": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798602063008, "items_purchased": 0}}, "request_id": "sJWVL1_Js7nNyHwgM9cdQcXcSjewEqM122VpmgyCwdo", "fingerprint": "VQlb9KYIP2kh-jn1Is4FaCjadNVGQHud1nI5-1jh0EY", "applied_at_ms": 1798602063008, "kept_until_ms": 1798688823008},
{"outcome": {"ok": true, "value": {"id": "rfW0S1mTgdxvGie03cXFUE8", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pib-Gdd4GXBU9gUxURh8kry", "opened_at_ms": 1798602075013}}, "request_id": "vbJy5qODVxu1E2Gi0HiZsLVX16gFjYGY7LkczzRaIN8", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"id": "pKbA5GgqYBfmNLy9AHatyhs", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/146ac0dc-3999-46e7-810e-17a419bd0cdf", "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "transitions": [{"atMs": 1798602080006, "state": "pending"}, {"atMs": 1798602080006, "state": "reserved"}, {"atMs": 1798602080006, "state": "paid"}, {"atMs": 1798602080006, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798602080006, "failure_message": null, "authorization_id": "500defce2e859e92", "claim_expires_at_ms": 1798602088006}}, "request_id": "veQCL4QJ1xWUqLTncVrW38jawimUi6bFRQ8IXAa5kVE", "fingerprint": "", "applied_at_ms": 1798602080006, "kept_until_ms": 1798603040006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "zDSfpy6vhiuPG4oic3k_qCMmxbOE8Wpp81hDV8giycI", "fingerprint": "3sF61eaGARYswbCGQQgOj62AXKVtEJtecetOqOZSxVs", "applied_at_ms": 1798602085006, "kept_until_ms": 1798688845006}
]$rows$);
INSERT INTO state.saved_carts (buyer_id, lines) SELECT buyer_id, lines FROM jsonb_populate_recordset(NULL::state.saved_carts, $rows$[
{"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "buyer_id": 1}
]$rows$);
INSERT INTO state.sessions (token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program) SELECT token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program FROM jsonb_populate_recordset(NULL::state.sessions, $rows$[
{"role": "buyer", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "22208fe494104c95eb9bed3e5c4db2413687373ee9656a6b7783b4439402a20c", "expires_at_ms": 1798602410006, "started_at_ms": 1798602063008, "last_activity_ms": 1798602085006, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "a9a7e77124b0cc6500909f7c52f619ba2e2a16aebbc5076f8f6096d9a18a0cbe", "expires_at_ms": 1798602410006, "started_at_ms": 1798602063008, "last_activity_ms": 1798602085006, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "ae5bbc5d0b12efc9bee522bb491a69ec5903e891e0f9a3f9898dae79f0baa954", "expires_at_ms": 1798602390010, "started_at_ms": 1798602065010, "last_activity_ms": 1798602065010, "idle_timeout_seconds": 300}
]$rows$);
INSERT INTO state.usernames (role, username_key, account_id) SELECT role, username_key, account_id FROM jsonb_populate_recordset(NULL::state.usernames, $rows$[
{"role": "buyer", "account_id": 1, "username_key": "bob"},
{"role": "seller", "account_id": 1, "username_key": "ann"}
]$rows$);
