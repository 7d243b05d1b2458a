-- The database of customers-0 in version 10, without its log.
-- Written by `npm run store-data -- 1c3a291e`. Do not change it.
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
{"one": true, "bytes": "\\x96b843b402a2a9ffa3e2e0a203010100a2a9ffa3e2e0a203010100a2a9ffa3e2e0a2030100a2a9ffa3e2e0a203000000", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 40, "context": "\\x020100a2a9ffa3e2e0a2030e0101000001a2a9ffa3e2e0a20328"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 10}
]$rows$);
INSERT INTO state.accounts (role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier) SELECT role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier FROM jsonb_populate_recordset(NULL::state.accounts, $rows$[
{"id": 1, "name": "bob", "role": "buyer", "tier": "standard", "username": "bob", "username_key": "bob", "created_at_ms": 1798543320005, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$rFjT43E+e7qNWoy5qMV+kw$437mUCYh355PBp/zSVSTtv1NhFun76eyf/y40DfFNL4", "items_purchased": 6},
{"id": 1, "name": "ann", "role": "seller", "tier": "standard", "username": "ann", "username_key": "ann", "created_at_ms": 1798543320005, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$vdcR8bps4ZUxNBB5rzkBUA$7+QGWDYP6hnM6AbIUevDBATySuBtmMVJF6/2Uz05CcA", "items_purchased": 0}
]$rows$);
INSERT INTO state.activity (subject, recent, expires_at_ms) SELECT subject, recent, expires_at_ms FROM jsonb_populate_recordset(NULL::state.activity, $rows$[
{"recent": "{\"periods\":[{\"startMs\":1798543200000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798543330005,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798543330005,\"declined\":false}]}", "subject": "account 1", "expires_at_ms": 1798547100000},
{"recent": "{\"periods\":[{\"startMs\":1798543200000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798543330005,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798543330005,\"declined\":false}]}", "subject": "address 127.0.0.1", "expires_at_ms": 1798547100000}
]$rows$);
INSERT INTO state.attempts (kind, address, role, username_key, count, window_ends_at_ms) SELECT kind, address, role, username_key, count, window_ends_at_ms FROM jsonb_populate_recordset(NULL::state.attempts, $rows$[
{"kind": "account_created", "role": "", "count": 2, "address": "127.0.0.1", "username_key": "", "window_ends_at_ms": 1798543620005}
]$rows$);
INSERT INTO state.carts (token_hash, lines, locked_by) SELECT token_hash, lines, locked_by FROM jsonb_populate_recordset(NULL::state.carts, $rows$[
{"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "locked_by": null, "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56"}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "seller-1", "data": "{\"role\":\"seller\",\"id\":1,\"username\":\"ann\",\"name\":\"ann\",\"createdAt\":\"2026-12-29T11:22:00.005Z\"}", "kind": "account", "at_ms": 1798543320005, "owner": null, "number": 1, "characters": 0},
{"op": "ADD", "key": "buyer-1", "data": "{\"role\":\"buyer\",\"id\":1,\"username\":\"bob\",\"name\":\"bob\",\"createdAt\":\"2026-12-29T11:22:00.005Z\"}", "kind": "account", "at_ms": 1798543320005, "owner": null, "number": 2, "characters": 93},
{"op": "ADD", "key": "pdIz-kdJxVjFPeEfb9BcSUv", "data": "{\"id\":\"pdIz-kdJxVjFPeEfb9BcSUv\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 3, "characters": 185},
{"op": "UPDATE", "key": "pdIz-kdJxVjFPeEfb9BcSUv", "data": "{\"id\":\"pdIz-kdJxVjFPeEfb9BcSUv\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 4, "characters": 555},
{"op": "UPDATE", "key": "pdIz-kdJxVjFPeEfb9BcSUv", "data": "{\"id\":\"pdIz-kdJxVjFPeEfb9BcSUv\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 5, "characters": 929},
{"op": "UPDATE", "key": "pdIz-kdJxVjFPeEfb9BcSUv", "data": "{\"id\":\"pdIz-kdJxVjFPeEfb9BcSUv\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 6, "characters": 1299},
{"op": "ADD", "key": "pl2fOaD9Npg-e5J3oTrW5V3", "data": "{\"id\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 7, "characters": 1674},
{"op": "UPDATE", "key": "pl2fOaD9Npg-e5J3oTrW5V3", "data": "{\"id\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 8, "characters": 2042},
{"op": "UPDATE", "key": "pl2fOaD9Npg-e5J3oTrW5V3", "data": "{\"id\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 9, "characters": 2422},
{"op": "UPDATE", "key": "pl2fOaD9Npg-e5J3oTrW5V3", "data": "{\"id\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "purchase", "at_ms": 1798543325013, "owner": null, "number": 10, "characters": 2798},
{"op": "ADD", "key": "rEyVA7yQNPWIMUd-C2Jm1Ow", "data": "{\"id\":\"rEyVA7yQNPWIMUd-C2Jm1Ow\",\"purchaseId\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"sellerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "refund", "at_ms": 1798543325013, "owner": null, "number": 11, "characters": 3179},
{"op": "UPDATE", "key": "rEyVA7yQNPWIMUd-C2Jm1Ow", "data": "{\"id\":\"rEyVA7yQNPWIMUd-C2Jm1Ow\",\"purchaseId\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"sellerId\":1,\"state\":\"repaid\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "refund", "at_ms": 1798543330005, "owner": null, "number": 12, "characters": 3416},
{"op": "UPDATE", "key": "rEyVA7yQNPWIMUd-C2Jm1Ow", "data": "{\"id\":\"rEyVA7yQNPWIMUd-C2Jm1Ow\",\"purchaseId\":\"pl2fOaD9Npg-e5J3oTrW5V3\",\"sellerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-29T11:22:05.013Z\"}", "kind": "refund", "at_ms": 1798543330005, "owner": null, "number": 13, "characters": 3652},
{"op": "ADD", "key": "p2cyoKIybcjJkL1grbI_oC-", "data": "{\"id\":\"p2cyoKIybcjJkL1grbI_oC-\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 14, "characters": 3891},
{"op": "UPDATE", "key": "p2cyoKIybcjJkL1grbI_oC-", "data": "{\"id\":\"p2cyoKIybcjJkL1grbI_oC-\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 15, "characters": 4161},
{"op": "UPDATE", "key": "p2cyoKIybcjJkL1grbI_oC-", "data": "{\"id\":\"p2cyoKIybcjJkL1grbI_oC-\",\"buyerId\":1,\"state\":\"releasing\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 16, "characters": 4432},
{"op": "UPDATE", "key": "p2cyoKIybcjJkL1grbI_oC-", "data": "{\"id\":\"p2cyoKIybcjJkL1grbI_oC-\",\"buyerId\":1,\"state\":\"failed\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 17, "characters": 4718},
{"op": "ADD", "key": "pJVC_gGOnJROjAb9-NAxC8k", "data": "{\"id\":\"pJVC_gGOnJROjAb9-NAxC8k\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 18, "characters": 5001},
{"op": "UPDATE", "key": "pJVC_gGOnJROjAb9-NAxC8k", "data": "{\"id\":\"pJVC_gGOnJROjAb9-NAxC8k\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 19, "characters": 5272},
{"op": "UPDATE", "key": "pJVC_gGOnJROjAb9-NAxC8k", "data": "{\"id\":\"pJVC_gGOnJROjAb9-NAxC8k\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 20, "characters": 5547},
{"op": "UPDATE", "key": "pJVC_gGOnJROjAb9-NAxC8k", "data": "{\"id\":\"pJVC_gGOnJROjAb9-NAxC8k\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-29T11:22:10.005Z\"}", "kind": "purchase", "at_ms": 1798543330005, "owner": null, "number": 21, "characters": 5818}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 0, "stamp_ms": 1798543335006}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "buyer", "value": 1},
{"name": "purchase", "value": 4},
{"name": "refund", "value": 1},
{"name": "seller", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 21, "epoch": 1798543319508, "first": 1, "characters": 6094}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798543335006, "gap_to_ms": 1798543319508, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 10}
]$rows$);
INSERT INTO state.purchases (id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together) SELECT id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together FROM jsonb_populate_recordset(NULL::state.purchases, $rows$[
{"id": "p2cyoKIybcjJkL1grbI_oC-", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":10,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "0002", "claimed_by": "buyer-0/fd54f6f0-b55c-4fc5-adde-a0ca647de2e4", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}, {"atMs": 1798543330005, "state": "releasing"}, {"atMs": 1798543330005, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798543330005, "bought_together": null, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798543338005},
{"id": "pJVC_gGOnJROjAb9-NAxC8k", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":10,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/feed6433-246c-4765-9924-d90062b07154", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}, {"atMs": 1798543330005, "state": "paid"}, {"atMs": 1798543330005, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798543330005, "bought_together": null, "failure_message": null, "authorization_id": "0b2ee5ffb1d6b65f", "claim_expires_at_ms": 1798543338005},
{"id": "pdIz-kdJxVjFPeEfb9BcSUv", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":5,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/f12b2ad3-1032-4741-95e6-226009edae9c", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}, {"atMs": 1798543325013, "state": "paid"}, {"atMs": 1798543325013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798543325013, "bought_together": null, "failure_message": null, "authorization_id": "9f15af86f434b962", "claim_expires_at_ms": 1798543333013},
{"id": "pl2fOaD9Npg-e5J3oTrW5V3", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":5,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "refunded": 1, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "refunded": 0, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "ticket": null, "buyer_id": 1, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/a42c2df0-c8e9-4742-b411-e69532dcf11b", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}, {"atMs": 1798543325013, "state": "paid"}, {"atMs": 1798543325013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798543325013, "bought_together": null, "failure_message": null, "authorization_id": "fb070ab39f1b1055", "claim_expires_at_ms": 1798543333013}
]$rows$);
INSERT INTO state.refunds (id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason) SELECT id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"id": "rEyVA7yQNPWIMUd-C2Jm1Ow", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "reason": null, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2fOaD9Npg-e5J3oTrW5V3", "opened_at_ms": 1798543325013}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "0exjy_fbE_mz_UMVvFMf22LqGF4TG9iGU2jk8zZNpgw", "fingerprint": "9Z9ar7H7UL82DlUsYyvBbjDBnh-SwYDd2EEPGbCPODo", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"id": "pdIz-kdJxVjFPeEfb9BcSUv", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":5,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "6-12", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": null}, {"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/f12b2ad3-1032-4741-95e6-226009edae9c", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543333013}}, "request_id": "2LHd90oLWzE6pY67glZ9THd_S0eL-udUtuvmQ-BjAlE", "fingerprint": "miysez5JA1OVSOfLpMVX4JuoM01B8oSNFVPS9MOK6hY", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"id": "pl2fOaD9Npg-e5J3oTrW5V3", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a42c2df0-c8e9-4742-b411-e69532dcf11b", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}, {"atMs": 1798543325013, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": "fb070ab39f1b1055", "claim_expires_at_ms": 1798543333013}}, "request_id": "2wGRnA51w3lCIcD7foRgcA6L8KLhw87cHCIMC4HLm2g", "fingerprint": "", "applied_at_ms": 1798543325013, "kept_until_ms": 1798544285013},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "3EQhlAcVp0I63ZAZ6lomGEpFzfGRP5vPLjvRZiDAUmI", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"id": "rEyVA7yQNPWIMUd-C2Jm1Ow", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "repaid", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2fOaD9Npg-e5J3oTrW5V3", "opened_at_ms": 1798543325013}}, "request_id": "3hxHRZOc6HL7dp7uVWMFQ3F33_myEfe9Nk4Ebjd2fvE", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": true, "lockedBy": null}}, "request_id": "4MfxprB1NuhBxFOYGtzmsDKeZDhadVRAleyH1P830kc", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"id": "pdIz-kdJxVjFPeEfb9BcSUv", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/f12b2ad3-1032-4741-95e6-226009edae9c", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}, {"atMs": 1798543325013, "state": "paid"}, {"atMs": 1798543325013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": "9f15af86f434b962", "claim_expires_at_ms": 1798543333013}}, "request_id": "4uGQsxKnfAB8OkGhamZZwr1ywBHyRdhRww3lMNyTP88", "fingerprint": "", "applied_at_ms": 1798543325013, "kept_until_ms": 1798544285013},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798543320005, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "732abe4a3a8c76ea6f0991037c870ac9700b6bdaad71aa1a40a798f4f026c74d", "expires_at_ms": 1798543645005, "last_activity_ms": 1798543320005, "idle_timeout_seconds": 300}}}, "request_id": "5d5aee5e-5194-44a7-a078-4b231a529700", "fingerprint": "", "applied_at_ms": 1798543320005, "kept_until_ms": 1798544280005},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798543320005, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "e9c7cb018e97c1de8e8295bbd971a6d0ef2a5557c0469b02ed8b97eeb33ab9eb", "expires_at_ms": 1798543645005, "last_activity_ms": 1798543320005, "idle_timeout_seconds": 300}}}, "request_id": "6728ad89-d782-4525-9722-75c9d2b08be3", "fingerprint": "", "applied_at_ms": 1798543320005, "kept_until_ms": 1798544280005},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "6atIka4hC9aMrzZenaWU7m2VC8_xy4i3Xzt3Xkpfhf4", "fingerprint": "KIIIOBTAJp_zDuHAjFn4otaThwOWwXJAu4SmwKg6IBM", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"id": "p2cyoKIybcjJkL1grbI_oC-", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/fd54f6f0-b55c-4fc5-adde-a0ca647de2e4", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798543330005, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543338005}}, "request_id": "BQrflAW2rv3evwl4BIy7FE3qHjutYk2A-T7c4kXQIkA", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "Cr2-fQQrbWj8CkCpJOOP8ITWsXtNxnfXzCsmzaWhDhc", "fingerprint": "3sF61eaGARYswbCGQQgOj62AXKVtEJtecetOqOZSxVs", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"id": "rEyVA7yQNPWIMUd-C2Jm1Ow", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2fOaD9Npg-e5J3oTrW5V3", "opened_at_ms": 1798543325013}}, "request_id": "EdfASRkiIxHZpQ9lsbgQx0_LTn-GYqVjJo3oJ_npkgg", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"id": "pl2fOaD9Npg-e5J3oTrW5V3", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a42c2df0-c8e9-4742-b411-e69532dcf11b", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543333013}}, "request_id": "HnwAXB0hEOPbY-7WQjKdfj1Uc0Jl44jjcyQ5sexcQ5o", "fingerprint": "", "applied_at_ms": 1798543325013, "kept_until_ms": 1798544285013},
{"outcome": {"ok": true, "value": {"lines": [], "saved": true, "lockedBy": null}}, "request_id": "I8vIi2hZkxR1gt8lOZW0XGXuSfm-QNxOs9uS9uHYu6k", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"id": "pl2fOaD9Npg-e5J3oTrW5V3", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a42c2df0-c8e9-4742-b411-e69532dcf11b", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}, {"atMs": 1798543325013, "state": "paid"}, {"atMs": 1798543325013, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": "fb070ab39f1b1055", "claim_expires_at_ms": 1798543333013}}, "request_id": "K9LncLggjVmYjggOF7O7FeJz47tvRsQZnleqoWXLGrI", "fingerprint": "", "applied_at_ms": 1798543325013, "kept_until_ms": 1798544285013},
{"outcome": {"ok": true, "value": {"id": "pJVC_gGOnJROjAb9-NAxC8k", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "reserved", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/feed6433-246c-4765-9924-d90062b07154", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798543330005, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543338005}}, "request_id": "LgIacHLZeKBq6cDO73OxrZ9GGdnWdgfi1bQ8xtGGmKw", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"id": "pJVC_gGOnJROjAb9-NAxC8k", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":10,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": null, "price": null, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": null}], "state": "pending", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/feed6433-246c-4765-9924-d90062b07154", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798543330005, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543338005}}, "request_id": "Vr7pKcqRw_5Ba8xw0vmbadAH2d1iQW3oiAqhghQXOw0", "fingerprint": "q4fg0ZVQDfY0FsCo2apuLuCRkEuxXchIAj1o3hBfH48", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}, {"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "aQRbgJ119cHRfijmMck3jFELxd4ujfFPdoAohHlG1AY", "fingerprint": "7udaeAN-yVrUOY2sxOam0T2PGIx7SCpsYwFBlCL3V3I", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"id": "p2cyoKIybcjJkL1grbI_oC-", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":10,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": null, "price": null, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/fd54f6f0-b55c-4fc5-adde-a0ca647de2e4", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798543330005, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543338005}}, "request_id": "afsWrsb1MhaqZnqyess0FcC41e9Us6unQCRu0bVpSqM", "fingerprint": "BesVm7secZWzKxLEVg0YuqPT2SA5JOzwZXySzIRP5Uo", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}, {"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "ez08kQznIVzBFjNrUlHMFT91GNO0w_HxjQFUnv9O1w4", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"id": "pdIz-kdJxVjFPeEfb9BcSUv", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/f12b2ad3-1032-4741-95e6-226009edae9c", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543333013}}, "request_id": "fWOUbNIqeHK2KNkFdDsKFbI1H9SFsuKsLTalETvPG5k", "fingerprint": "", "applied_at_ms": 1798543325013, "kept_until_ms": 1798544285013},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798543320005, "items_purchased": 0}, "session": {"role": "buyer", "account_id": 1, "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "expires_at_ms": 1798543645005, "last_activity_ms": 1798543320005, "idle_timeout_seconds": 300}}}, "request_id": "fba2f030-c7ce-4865-acbf-d46fb62ee07a", "fingerprint": "", "applied_at_ms": 1798543320005, "kept_until_ms": 1798544280005},
{"outcome": {"ok": true, "value": {"id": "pJVC_gGOnJROjAb9-NAxC8k", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/feed6433-246c-4765-9924-d90062b07154", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}, {"atMs": 1798543330005, "state": "paid"}, {"atMs": 1798543330005, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798543330005, "failure_message": null, "authorization_id": "0b2ee5ffb1d6b65f", "claim_expires_at_ms": 1798543338005}}, "request_id": "gKwJMuO217m88D-LrCMnGhA01sLhVStI0kPLtqMLUDw", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"id": "pJVC_gGOnJROjAb9-NAxC8k", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "paid", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/feed6433-246c-4765-9924-d90062b07154", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}, {"atMs": 1798543330005, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798543330005, "failure_message": null, "authorization_id": "0b2ee5ffb1d6b65f", "claim_expires_at_ms": 1798543338005}}, "request_id": "jXsr9TS61dvIA12jiUHamx9OcURhQBh_B7H5klDprY8", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"id": "pl2fOaD9Npg-e5J3oTrW5V3", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":5,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": null}, {"name": null, "price": null, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a42c2df0-c8e9-4742-b411-e69532dcf11b", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798543333013}}, "request_id": "nrlgkcHdupbiVwbX9sSHon7c0321HdvJd56_t53PKIg", "fingerprint": "rkOo7D1_THQlvUsWNtCS_N_EXhN1o9v7nUjmiGWuY5o", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"id": "rEyVA7yQNPWIMUd-C2Jm1Ow", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "pending", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pl2fOaD9Npg-e5J3oTrW5V3", "opened_at_ms": 1798543325013}}, "request_id": "oE-WUzsAedkOed0596O_Qj0KYFp0rGh-POYlSypVpM0", "fingerprint": "zP9mCUhFCWoKSYieYmNSv0XtOPESOhGeUxiTBmSGfes", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "pgs6CJsQ6jZWhWS2tJ3bAxqApQ454MlKZlaeD1pWX-I", "fingerprint": "g6XZkc-huHqEpuho_RW_GH66Slcfy0fEmv7InY6JYY8", "applied_at_ms": 1798543325013, "kept_until_ms": 1798630085013},
{"outcome": {"ok": true, "value": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798543320005, "items_purchased": 0}}, "request_id": "qMQOA-vOgfQ0IsMbs0nHR4li-SmNhqxM3_KIP6hpHK8", "fingerprint": "E-u_4xjXWZwox9aQkTEFvxDe1dPSmgteJqEIsomsDmI", "applied_at_ms": 1798543320005, "kept_until_ms": 1798630080005},
{"outcome": {"ok": true, "value": {"id": "p2cyoKIybcjJkL1grbI_oC-", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/fd54f6f0-b55c-4fc5-adde-a0ca647de2e4", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}, {"atMs": 1798543330005, "state": "releasing"}, {"atMs": 1798543330005, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798543330005, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798543338005}}, "request_id": "rFpB7hN3i4WBdgzho0iKltCO4DKCp8DZ6AV5wVxhVSQ", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"id": "pdIz-kdJxVjFPeEfb9BcSUv", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/f12b2ad3-1032-4741-95e6-226009edae9c", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543325013, "state": "pending"}, {"atMs": 1798543325013, "state": "reserved"}, {"atMs": 1798543325013, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798543325013, "failure_message": null, "authorization_id": "9f15af86f434b962", "claim_expires_at_ms": 1798543333013}}, "request_id": "s2HbRuk6Y950ALSpEMaL2JVKlPR9mHNVeiHkUheik20", "fingerprint": "", "applied_at_ms": 1798543325013, "kept_until_ms": 1798544285013},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "tcupV-473wXrElNCFWIaLBHH6GyaAmul2_uzo4zrubU", "fingerprint": "h4oKS51PV3ZWBck-pRCCGfWRWYD3vKdJqgyqBXr3I8o", "applied_at_ms": 1798543330005, "kept_until_ms": 1798630090005},
{"outcome": {"ok": true, "value": {"id": "p2cyoKIybcjJkL1grbI_oC-", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "releasing", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/fd54f6f0-b55c-4fc5-adde-a0ca647de2e4", "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "transitions": [{"atMs": 1798543330005, "state": "pending"}, {"atMs": 1798543330005, "state": "reserved"}, {"atMs": 1798543330005, "state": "releasing"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798543330005, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798543338005}}, "request_id": "tdwMW924Op3sVwM-zV0OifJeWMgu6wybe87XfBHKMIw", "fingerprint": "", "applied_at_ms": 1798543330005, "kept_until_ms": 1798544290005},
{"outcome": {"ok": true, "value": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798543320005, "items_purchased": 0}}, "request_id": "xC0T48ySBpYa4ME9kvenCjcNETwSUil1viFHi-4Eyas", "fingerprint": "VQlb9KYIP2kh-jn1Is4FaCjadNVGQHud1nI5-1jh0EY", "applied_at_ms": 1798543320005, "kept_until_ms": 1798630080005}
]$rows$);
INSERT INTO state.saved_carts (buyer_id, lines) SELECT buyer_id, lines FROM jsonb_populate_recordset(NULL::state.saved_carts, $rows$[
{"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "buyer_id": 1}
]$rows$);
INSERT INTO state.sessions (token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program) SELECT token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program FROM jsonb_populate_recordset(NULL::state.sessions, $rows$[
{"role": "buyer", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "0e27516e7bb21f87ffce0479d7fd7e23aa711ab7dbedf3e3dcb90c8ad3084c56", "expires_at_ms": 1798543645005, "started_at_ms": 1798543320005, "last_activity_ms": 1798543320005, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "732abe4a3a8c76ea6f0991037c870ac9700b6bdaad71aa1a40a798f4f026c74d", "expires_at_ms": 1798543645005, "started_at_ms": 1798543320005, "last_activity_ms": 1798543320005, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "e9c7cb018e97c1de8e8295bbd971a6d0ef2a5557c0469b02ed8b97eeb33ab9eb", "expires_at_ms": 1798543645005, "started_at_ms": 1798543320005, "last_activity_ms": 1798543320005, "idle_timeout_seconds": 300}
]$rows$);
INSERT INTO state.usernames (role, username_key, account_id) SELECT role, username_key, account_id FROM jsonb_populate_recordset(NULL::state.usernames, $rows$[
{"role": "buyer", "account_id": 1, "username_key": "bob"},
{"role": "seller", "account_id": 1, "username_key": "ann"}
]$rows$);
