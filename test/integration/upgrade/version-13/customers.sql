-- The database of customers-0 in version 13, without its log.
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
  standing jsonb,
  deletion text COLLATE "C",
  CONSTRAINT accounts_items_purchased_check CHECK ((items_purchased >= 0)),
  CONSTRAINT accounts_pkey PRIMARY KEY (role, id),
  CONSTRAINT accounts_role_check CHECK ((role = ANY (ARRAY['seller'::text, 'buyer'::text])))
);
CREATE INDEX accounts_by_standing ON state.accounts USING btree (role, ((standing ->> 'state'::text)), id) WHERE (standing IS NOT NULL);
CREATE INDEX accounts_to_delete ON state.accounts USING btree (role, id) WHERE (deletion = ANY (ARRAY['waiting'::text, 'erasing'::text]));
CREATE INDEX accounts_untold ON state.accounts USING btree (role, id) WHERE ((standing ->> 'isUntold'::text) = 'true'::text);
CREATE TABLE state.actions (
  serial bigint NOT NULL,
  at_ms bigint NOT NULL,
  operator text COLLATE "C" NOT NULL,
  action text COLLATE "C" NOT NULL,
  subject text COLLATE "C" NOT NULL,
  note text COLLATE "C" NOT NULL,
  role text COLLATE "C",
  account_id bigint,
  is_done boolean NOT NULL,
  CONSTRAINT actions_pkey PRIMARY KEY (serial)
);
CREATE INDEX actions_by_account ON state.actions USING btree (role, account_id, serial);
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
CREATE TABLE state.claims (
  work text COLLATE "C" NOT NULL,
  holder text COLLATE "C" NOT NULL,
  claimed_until_ms bigint NOT NULL,
  CONSTRAINT claims_pkey PRIMARY KEY (work)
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
CREATE TABLE state.emails (
  role text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  address text COLLATE "C",
  pending text COLLATE "C",
  revision bigint NOT NULL,
  CONSTRAINT emails_pkey PRIMARY KEY (role, account_id)
);
CREATE INDEX emails_by_address ON state.emails USING btree (role, lower(address), account_id);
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
CREATE TABLE state.item_reports (
  item_id text COLLATE "C" NOT NULL,
  buyer_id bigint NOT NULL,
  serial bigint NOT NULL,
  reason text COLLATE "C" NOT NULL,
  reported_at_ms bigint NOT NULL,
  CONSTRAINT item_reports_pkey PRIMARY KEY (item_id, buyer_id)
);
CREATE INDEX item_reports_by_age ON state.item_reports USING btree (serial);
CREATE INDEX item_reports_by_buyer ON state.item_reports USING btree (buyer_id);
CREATE TABLE state.legal_pages (
  slug text COLLATE "C" NOT NULL,
  title text COLLATE "C" NOT NULL,
  text text COLLATE "C" NOT NULL,
  CONSTRAINT legal_pages_pkey PRIMARY KEY (slug)
);
CREATE TABLE state.logos (
  hash text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  bytes bytea NOT NULL,
  CONSTRAINT logos_pkey PRIMARY KEY (hash)
);
CREATE TABLE state.mailed_before (
  id text COLLATE "C" NOT NULL,
  CONSTRAINT mailed_before_pkey PRIMARY KEY (id)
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
CREATE TABLE state.operator_sessions (
  token_hash text COLLATE "C" NOT NULL,
  username_key text COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL,
  CONSTRAINT operator_sessions_pkey PRIMARY KEY (token_hash)
);
CREATE TABLE state.operators (
  username_key text COLLATE "C" NOT NULL,
  username text COLLATE "C" NOT NULL,
  password_hash text COLLATE "C" NOT NULL,
  created_at_ms bigint NOT NULL,
  CONSTRAINT operators_pkey PRIMARY KEY (username_key)
);
CREATE TABLE state.outbox (
  message_id text COLLATE "C" NOT NULL,
  serial bigint NOT NULL,
  role text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  is_given_up boolean NOT NULL,
  sealed text COLLATE "C" NOT NULL,
  kept_at_ms bigint NOT NULL,
  CONSTRAINT outbox_pkey PRIMARY KEY (message_id)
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
CREATE INDEX purchases_ended ON state.purchases USING btree (serial) WHERE (state = ANY (ARRAY['completed'::text, 'failed'::text]));
CREATE INDEX purchases_screened ON state.purchases USING btree (serial) WHERE (screening IS NOT NULL);
CREATE INDEX purchases_standing ON state.purchases USING btree (stepped_at_ms, serial) WHERE (state <> ALL (ARRAY['completed'::text, 'failed'::text]));
CREATE INDEX purchases_under_review ON state.purchases USING btree (serial) WHERE (state = 'review'::text);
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
CREATE TABLE state.sales_by_hour (
  start_ms bigint NOT NULL,
  purchases bigint NOT NULL,
  amount bigint NOT NULL,
  refunded bigint NOT NULL,
  CONSTRAINT sales_by_hour_pkey PRIMARY KEY (start_ms)
);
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
CREATE TABLE state.settings (
  one boolean NOT NULL,
  name text COLLATE "C" NOT NULL,
  colour text COLLATE "C" NOT NULL,
  categories jsonb NOT NULL,
  sellers_need_approval boolean NOT NULL,
  logo_hash text COLLATE "C" NOT NULL,
  pages jsonb NOT NULL,
  CONSTRAINT settings_one_check CHECK (one),
  CONSTRAINT settings_pkey PRIMARY KEY (one)
);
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
{"one": true, "bytes": "\\x3d42bcc702b4deee95a4e3a203010100b4deee95a4e3a203010100b4deee95a4e3a2030100b4deee95a4e3a203000000", "generation": 0}
]$rows$);
INSERT INTO replica."position" (one, applied, context) SELECT one, applied, context FROM jsonb_populate_recordset(NULL::replica."position", $rows$[
{"one": true, "applied": 49, "context": "\\x020100b4deee95a4e3a2030e0101000001b4deee95a4e3a20331"}
]$rows$);
INSERT INTO replica.version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::replica.version, $rows$[
{"one": true, "version": 13}
]$rows$);
INSERT INTO state.accounts (role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier, standing, deletion) SELECT role, id, username, username_key, name, password_hash, items_purchased, created_at_ms, tier, standing, deletion FROM jsonb_populate_recordset(NULL::state.accounts, $rows$[
{"id": 1, "name": "bob", "role": "buyer", "tier": "standard", "deletion": null, "standing": null, "username": "bob", "username_key": "bob", "created_at_ms": 1798627701024, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$BBOJyHhfj4mx2i3Fs98Pww$nRmHitbeMXXjBY7uYej3fc2opBLLlDsIt6u8nXaS1qA", "items_purchased": 6},
{"id": 1, "name": "ann", "role": "seller", "tier": "standard", "deletion": null, "standing": null, "username": "ann", "username_key": "ann", "created_at_ms": 1798627701024, "password_hash": "$argon2id$v=19$m=19456,t=2,p=1$D7YYcheoTJRiXAMSymGG7w$iT7L2iyowXReHR+UufpEWyNKxa2rcjqm7OBT2c0+flo", "items_purchased": 0}
]$rows$);
INSERT INTO state.activity (subject, recent, expires_at_ms) SELECT subject, recent, expires_at_ms FROM jsonb_populate_recordset(NULL::state.activity, $rows$[
{"recent": "{\"periods\":[{\"startMs\":1798627500000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798627720006,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798627720006,\"declined\":false}]}", "subject": "account 1", "expires_at_ms": 1798631400000},
{"recent": "{\"periods\":[{\"startMs\":1798627500000,\"purchases\":4,\"declines\":1}],\"cards\":[{\"tag\":\"00024Q\",\"serial\":3,\"total\":1200,\"atMs\":1798627720006,\"declined\":true},{\"tag\":\"4242bG\",\"serial\":4,\"total\":3690,\"atMs\":1798627720006,\"declined\":false}]}", "subject": "address 127.0.0.1", "expires_at_ms": 1798631400000}
]$rows$);
INSERT INTO state.attempts (kind, address, role, username_key, count, window_ends_at_ms) SELECT kind, address, role, username_key, count, window_ends_at_ms FROM jsonb_populate_recordset(NULL::state.attempts, $rows$[
{"kind": "account_created", "role": "", "count": 2, "address": "127.0.0.1", "username_key": "", "window_ends_at_ms": 1798628001024}
]$rows$);
INSERT INTO state.carts (token_hash, lines, locked_by, base, delivery) SELECT token_hash, lines, locked_by, base, delivery FROM jsonb_populate_recordset(NULL::state.carts, $rows$[
{"base": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "delivery": null, "locked_by": null, "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009"}
]$rows$);
INSERT INTO state.changes (number, kind, op, key, data, owner, at_ms, characters) SELECT number, kind, op, key, data, owner, at_ms, characters FROM jsonb_populate_recordset(NULL::state.changes, $rows$[
{"op": "ADD", "key": "seller-1", "data": "{\"role\":\"seller\",\"id\":1,\"username\":\"ann\",\"name\":\"ann\",\"createdAt\":\"2026-12-30T10:48:21.024Z\"}", "kind": "account", "at_ms": 1798627701024, "owner": null, "number": 1, "characters": 0},
{"op": "ADD", "key": "buyer-1", "data": "{\"role\":\"buyer\",\"id\":1,\"username\":\"bob\",\"name\":\"bob\",\"createdAt\":\"2026-12-30T10:48:21.024Z\"}", "kind": "account", "at_ms": 1798627701024, "owner": null, "number": 2, "characters": 93},
{"op": "ADD", "key": "pMTEqX2Q5EEcsKAcRb7QkM8", "data": "{\"id\":\"pMTEqX2Q5EEcsKAcRb7QkM8\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 3, "characters": 185},
{"op": "UPDATE", "key": "pMTEqX2Q5EEcsKAcRb7QkM8", "data": "{\"id\":\"pMTEqX2Q5EEcsKAcRb7QkM8\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 4, "characters": 555},
{"op": "UPDATE", "key": "pMTEqX2Q5EEcsKAcRb7QkM8", "data": "{\"id\":\"pMTEqX2Q5EEcsKAcRb7QkM8\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 5, "characters": 929},
{"op": "UPDATE", "key": "pMTEqX2Q5EEcsKAcRb7QkM8", "data": "{\"id\":\"pMTEqX2Q5EEcsKAcRb7QkM8\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"6-12\",\"sellerId\":0,\"name\":\"Novel\",\"quantity\":1,\"price\":{\"amount\":1190,\"currency\":\"USD\"}},{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":1,\"price\":{\"amount\":2500,\"currency\":\"USD\"}}],\"total\":{\"amount\":3690,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 6, "characters": 1299},
{"op": "ADD", "key": "pUbhcW4slgu6lFqVjjPfrln", "data": "{\"id\":\"pUbhcW4slgu6lFqVjjPfrln\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 7, "characters": 1674},
{"op": "UPDATE", "key": "pUbhcW4slgu6lFqVjjPfrln", "data": "{\"id\":\"pUbhcW4slgu6lFqVjjPfrln\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 8, "characters": 2042},
{"op": "UPDATE", "key": "pUbhcW4slgu6lFqVjjPfrln", "data": "{\"id\":\"pUbhcW4slgu6lFqVjjPfrln\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 9, "characters": 2422},
{"op": "UPDATE", "key": "pUbhcW4slgu6lFqVjjPfrln", "data": "{\"id\":\"pUbhcW4slgu6lFqVjjPfrln\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"sellerId\":1,\"name\":\"Red shoe\",\"quantity\":2,\"price\":{\"amount\":2500,\"currency\":\"USD\"}},{\"itemId\":\"7-2\",\"sellerId\":1,\"name\":\"Résumé folder\",\"quantity\":1,\"price\":{\"amount\":950,\"currency\":\"USD\"}}],\"total\":{\"amount\":5950,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "purchase", "at_ms": 1798627715017, "owner": null, "number": 10, "characters": 2798},
{"op": "ADD", "key": "r6zpP04Jd6vgpFEmXYYYKXT", "data": "{\"id\":\"r6zpP04Jd6vgpFEmXYYYKXT\",\"purchaseId\":\"pUbhcW4slgu6lFqVjjPfrln\",\"sellerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "refund", "at_ms": 1798627715017, "owner": null, "number": 11, "characters": 3179},
{"op": "UPDATE", "key": "r6zpP04Jd6vgpFEmXYYYKXT", "data": "{\"id\":\"r6zpP04Jd6vgpFEmXYYYKXT\",\"purchaseId\":\"pUbhcW4slgu6lFqVjjPfrln\",\"sellerId\":1,\"state\":\"repaid\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "refund", "at_ms": 1798627720006, "owner": null, "number": 12, "characters": 3416},
{"op": "UPDATE", "key": "r6zpP04Jd6vgpFEmXYYYKXT", "data": "{\"id\":\"r6zpP04Jd6vgpFEmXYYYKXT\",\"purchaseId\":\"pUbhcW4slgu6lFqVjjPfrln\",\"sellerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"2-1\",\"quantity\":1}],\"total\":{\"amount\":2500,\"currency\":\"USD\"},\"restock\":true,\"createdAt\":\"2026-12-30T10:48:35.017Z\"}", "kind": "refund", "at_ms": 1798627720006, "owner": null, "number": 13, "characters": 3652},
{"op": "ADD", "key": "p_EdWKDJ6ZdAXIJ3-77KLP1", "data": "{\"id\":\"p_EdWKDJ6ZdAXIJ3-77KLP1\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":null,\"name\":null,\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 14, "characters": 3891},
{"op": "UPDATE", "key": "p_EdWKDJ6ZdAXIJ3-77KLP1", "data": "{\"id\":\"p_EdWKDJ6ZdAXIJ3-77KLP1\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 15, "characters": 4161},
{"op": "UPDATE", "key": "p_EdWKDJ6ZdAXIJ3-77KLP1", "data": "{\"id\":\"p_EdWKDJ6ZdAXIJ3-77KLP1\",\"buyerId\":1,\"state\":\"releasing\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 16, "characters": 4432},
{"op": "UPDATE", "key": "p_EdWKDJ6ZdAXIJ3-77KLP1", "data": "{\"id\":\"p_EdWKDJ6ZdAXIJ3-77KLP1\",\"buyerId\":1,\"state\":\"failed\",\"lines\":[{\"itemId\":\"9-4\",\"sellerId\":1,\"name\":\"华为手机壳\",\"quantity\":1,\"price\":{\"amount\":1200,\"currency\":\"USD\"}}],\"total\":{\"amount\":1200,\"currency\":\"USD\"},\"failureCode\":\"PAYMENT_DECLINED\",\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 17, "characters": 4718},
{"op": "ADD", "key": "pa2_93FMCX7CX8DqkE5LnXb", "data": "{\"id\":\"pa2_93FMCX7CX8DqkE5LnXb\",\"buyerId\":1,\"state\":\"pending\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":null,\"name\":null,\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 18, "characters": 5001},
{"op": "UPDATE", "key": "pa2_93FMCX7CX8DqkE5LnXb", "data": "{\"id\":\"pa2_93FMCX7CX8DqkE5LnXb\",\"buyerId\":1,\"state\":\"reserved\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 19, "characters": 5272},
{"op": "UPDATE", "key": "pa2_93FMCX7CX8DqkE5LnXb", "data": "{\"id\":\"pa2_93FMCX7CX8DqkE5LnXb\",\"buyerId\":1,\"state\":\"paid\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 20, "characters": 5547},
{"op": "UPDATE", "key": "pa2_93FMCX7CX8DqkE5LnXb", "data": "{\"id\":\"pa2_93FMCX7CX8DqkE5LnXb\",\"buyerId\":1,\"state\":\"completed\",\"lines\":[{\"itemId\":\"4-7\",\"sellerId\":1,\"name\":\"New lamp\",\"quantity\":2,\"price\":{\"amount\":5200,\"currency\":\"USD\"}}],\"total\":{\"amount\":10400,\"currency\":\"USD\"},\"failureCode\":null,\"createdAt\":\"2026-12-30T10:48:40.006Z\"}", "kind": "purchase", "at_ms": 1798627720006, "owner": null, "number": 21, "characters": 5818}
]$rows$);
INSERT INTO state.claims (work, holder, claimed_until_ms) SELECT work, holder, claimed_until_ms FROM jsonb_populate_recordset(NULL::state.claims, $rows$[
{"work": "mail", "holder": "buyer-0/fbe7c04c-d986-41a9-8a73-773c01f63cba", "claimed_until_ms": 1798627725017}
]$rows$);
INSERT INTO state.clock (member, stamp_ms, ahead_ms) SELECT member, stamp_ms, ahead_ms FROM jsonb_populate_recordset(NULL::state.clock, $rows$[
{"member": 0, "ahead_ms": 1, "stamp_ms": 1798627725017}
]$rows$);
INSERT INTO state.counters (name, value) SELECT name, value FROM jsonb_populate_recordset(NULL::state.counters, $rows$[
{"name": "buyer", "value": 1},
{"name": "purchase", "value": 4},
{"name": "refund", "value": 1},
{"name": "seller", "value": 1}
]$rows$);
INSERT INTO state.feed (one, epoch, first, last, characters) SELECT one, epoch, first, last, characters FROM jsonb_populate_recordset(NULL::state.feed, $rows$[
{"one": true, "last": 21, "epoch": 1798627701024, "first": 1, "characters": 6094}
]$rows$);
INSERT INTO state.group_time (one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms) SELECT one, unix_ms, gap_from_ms, gap_to_ms, forgotten_ms, corrected_ms FROM jsonb_populate_recordset(NULL::state.group_time, $rows$[
{"one": true, "unix_ms": 1798627725017, "gap_to_ms": 1798627701024, "gap_from_ms": 0, "corrected_ms": 0, "forgotten_ms": 0}
]$rows$);
INSERT INTO state.group_version (one, version) SELECT one, version FROM jsonb_populate_recordset(NULL::state.group_version, $rows$[
{"one": true, "version": 13}
]$rows$);
INSERT INTO state.purchases (id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together, delivery, postage) SELECT id, serial, buyer_id, token_hash, state, lines, total, card_last4, authorization_id, failure_code, failure_message, transitions, stepped_at_ms, claim, claimed_by, claim_expires_at_ms, facts, screening, ticket, bought_together, delivery, postage FROM jsonb_populate_recordset(NULL::state.purchases, $rows$[
{"id": "pMTEqX2Q5EEcsKAcRb7QkM8", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":13,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/87fb244d-9d30-4ba4-afe3-551e07a344d8", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}, {"atMs": 1798627715017, "state": "paid"}, {"atMs": 1798627715017, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798627715017, "bought_together": null, "failure_message": null, "authorization_id": "7b2e093582fffec9", "claim_expires_at_ms": 1798627723017},
{"id": "pUbhcW4slgu6lFqVjjPfrln", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":13,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "refunded": 1, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "refunded": 0, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/d5f7d8c1-b2e4-4f7e-a484-dd1f9de3433d", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}, {"atMs": 1798627715017, "state": "paid"}, {"atMs": 1798627715017, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798627715017, "bought_together": null, "failure_message": null, "authorization_id": "40dce0e2f09d7999", "claim_expires_at_ms": 1798627723017},
{"id": "p_EdWKDJ6ZdAXIJ3-77KLP1", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":18,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "0002", "claimed_by": "buyer-0/d0a87509-18ab-47ca-afe8-31fe5f532d00", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}, {"atMs": 1798627720006, "state": "releasing"}, {"atMs": 1798627720006, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798627720006, "bought_together": null, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798627728006},
{"id": "pa2_93FMCX7CX8DqkE5LnXb", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":18,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "ticket": null, "postage": null, "buyer_id": 1, "delivery": null, "screening": null, "card_last4": "4242", "claimed_by": "buyer-0/a4e54f1b-96eb-4f70-b4db-3fa7d90aba52", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}, {"atMs": 1798627720006, "state": "paid"}, {"atMs": 1798627720006, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798627720006, "bought_together": null, "failure_message": null, "authorization_id": "1e77723941e95224", "claim_expires_at_ms": 1798627728006}
]$rows$);
INSERT INTO state.refunds (id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason, failure, postage) SELECT id, serial, purchase_id, seller_id, state, lines, total, restock, opened_at_ms, reason, failure, postage FROM jsonb_populate_recordset(NULL::state.refunds, $rows$[
{"id": "r6zpP04Jd6vgpFEmXYYYKXT", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "reason": null, "serial": 1, "failure": null, "postage": null, "restock": true, "seller_id": 1, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "opened_at_ms": 1798627715017}
]$rows$);
INSERT INTO state.results (request_id, fingerprint, outcome, applied_at_ms, kept_until_ms) SELECT request_id, fingerprint, outcome, applied_at_ms, kept_until_ms FROM jsonb_populate_recordset(NULL::state.results, $rows$[
{"outcome": {"ok": true, "value": {"id": "p_EdWKDJ6ZdAXIJ3-77KLP1", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/d0a87509-18ab-47ca-afe8-31fe5f532d00", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798627720006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627728006}}, "request_id": "0umXkvwI22yADZaqsBHfYl5KHAGrmewb6DjUf2Csbuk", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {}}, "request_id": "26c33170-4e08-4259-b5f3-b4a250511236", "fingerprint": "", "applied_at_ms": 1798627725017, "kept_until_ms": 1798628685017},
{"outcome": {"ok": true, "value": {"id": "pUbhcW4slgu6lFqVjjPfrln", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d5f7d8c1-b2e4-4f7e-a484-dd1f9de3433d", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}, {"atMs": 1798627715017, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": "40dce0e2f09d7999", "claim_expires_at_ms": 1798627723017}}, "request_id": "2Lw85j9nHJTvVPBcduflIXHmoiBYZbBKhWIMZBtrZ_U", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"id": "p_EdWKDJ6ZdAXIJ3-77KLP1", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":18,\"ofAccount\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":3,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690,1200]}}", "lines": [{"name": null, "price": null, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/d0a87509-18ab-47ca-afe8-31fe5f532d00", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798627720006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627728006}}, "request_id": "3taJDqqzpgagXsng0q6HTgw3GY3L7g3-rOMylpPKbS8", "fingerprint": "BesVm7secZWzKxLEVg0YuqPT2SA5JOzwZXySzIRP5Uo", "applied_at_ms": 1798627720006, "kept_until_ms": 1798714480006},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798627701024, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "0eb30ff1f9ea7d63043fb32833648ef4a981531f3fc2f64dce61e2893c73f59d", "expires_at_ms": 1798628050017, "last_activity_ms": 1798627725017, "idle_timeout_seconds": 300}}}, "request_id": "46b2942f-8f4f-40dc-980c-4e4e1cb60637", "fingerprint": "", "applied_at_ms": 1798627725017, "kept_until_ms": 1798628685017},
{"outcome": {"ok": true, "value": {}}, "request_id": "4d11893f-59b1-4ccc-8192-cc2e30ad7b78", "fingerprint": "", "applied_at_ms": 1798627725017, "kept_until_ms": 1798628685017},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}, {"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "5pQbGBudeyluC59dv8YkgIxlf9YGgk2KqkYIzChyJWk", "fingerprint": "7udaeAN-yVrUOY2sxOam0T2PGIx7SCpsYwFBlCL3V3I", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {"id": "pMTEqX2Q5EEcsKAcRb7QkM8", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "paid", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/87fb244d-9d30-4ba4-afe3-551e07a344d8", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}, {"atMs": 1798627715017, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": "7b2e093582fffec9", "claim_expires_at_ms": 1798627723017}}, "request_id": "5vkWibMoFcXOM3p_LjpZZ5DXYnwy8ac5JgYKolkl_hM", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"id": "pa2_93FMCX7CX8DqkE5LnXb", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "completed", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a4e54f1b-96eb-4f70-b4db-3fa7d90aba52", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}, {"atMs": 1798627720006, "state": "paid"}, {"atMs": 1798627720006, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798627720006, "failure_message": null, "authorization_id": "1e77723941e95224", "claim_expires_at_ms": 1798627728006}}, "request_id": "5wmdiY_YY0V37D9tt2vzpUqW4N6JHD4_LzTt3723iRE", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798627701024, "items_purchased": 0}, "session": {"role": "buyer", "account_id": 1, "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "expires_at_ms": 1798628026024, "last_activity_ms": 1798627701024, "idle_timeout_seconds": 300}}}, "request_id": "638a46a5-0702-4007-a08f-db34275fb891", "fingerprint": "", "applied_at_ms": 1798627701024, "kept_until_ms": 1798628661024},
{"outcome": {"ok": true, "value": {"id": "p_EdWKDJ6ZdAXIJ3-77KLP1", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "failed", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/d0a87509-18ab-47ca-afe8-31fe5f532d00", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}, {"atMs": 1798627720006, "state": "releasing"}, {"atMs": 1798627720006, "state": "failed"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798627720006, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798627728006}}, "request_id": "6Jp6KPUQ25PAJxa9SbjFlJionF5FGLG97EwDnCkgwrY", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {}}, "request_id": "7661ea39-d741-4280-af89-bc67fd5667bb", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"id": "pUbhcW4slgu6lFqVjjPfrln", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":13,\"ofAccount\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":2,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": null}, {"name": null, "price": null, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d5f7d8c1-b2e4-4f7e-a484-dd1f9de3433d", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627723017}}, "request_id": "8VV8nY1cS0haOBjlQrItfoG2vrlXl2p1ZR0vXe9-DXI", "fingerprint": "rkOo7D1_THQlvUsWNtCS_N_EXhN1o9v7nUjmiGWuY5o", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {}}, "request_id": "8e4d83a0-b9c7-430b-8943-d102719a572d", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798627701024, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "0eb30ff1f9ea7d63043fb32833648ef4a981531f3fc2f64dce61e2893c73f59d", "expires_at_ms": 1798628026024, "last_activity_ms": 1798627701024, "idle_timeout_seconds": 300}}}, "request_id": "96509cd2-4f27-49e3-b855-afd16056e2ea", "fingerprint": "", "applied_at_ms": 1798627701024, "kept_until_ms": 1798628661024},
{"outcome": {"ok": true, "value": {}}, "request_id": "9877fbdd-ed84-40bc-898d-79fdc0731063", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}, {"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "BbCi7Iaso5bzLjfhbKVH-tUqlLLe1nm3XHPEg9kodZ4", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {"id": "pMTEqX2Q5EEcsKAcRb7QkM8", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/87fb244d-9d30-4ba4-afe3-551e07a344d8", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627723017}}, "request_id": "Co0LUzx-cLC1gmvJItVMAfaNAp1L2NVcw29R3VhiHpM", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"id": "pMTEqX2Q5EEcsKAcRb7QkM8", "claim": 1, "lines": [{"name": "Novel", "price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "soldBy": "nord", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": 0}, {"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/87fb244d-9d30-4ba4-afe3-551e07a344d8", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}, {"atMs": 1798627715017, "state": "paid"}, {"atMs": 1798627715017, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": "7b2e093582fffec9", "claim_expires_at_ms": 1798627723017}}, "request_id": "ESU5PrK8G_Ut3R2OYwR5xbU78UGtm3SHUzGpLd_K5ds", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "F1VN0i4wgvp20RGhZGddRS7kEASAFHtn_uJLsYI6zdo", "fingerprint": "g5NAcCb-7LzGy9Pbap9N9LP_OanBf7oLxOhn9I7Qx5w", "applied_at_ms": 1798627725017, "kept_until_ms": 1798714485017},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "G9YK167Q0QhNNjdivU5ZIdFVBWGm8Re_D2ZIxUz8W4M", "fingerprint": "3sF61eaGARYswbCGQQgOj62AXKVtEJtecetOqOZSxVs", "applied_at_ms": 1798627725017, "kept_until_ms": 1798714485017},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "saved": true, "lockedBy": null}}, "request_id": "GEZWdYjqSYlMdUf9_j6NanVozMXv2rmGE0VEnPm_gxE", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798627725017, "kept_until_ms": 1798714485017},
{"outcome": {"ok": true, "value": {"id": "r6zpP04Jd6vgpFEmXYYYKXT", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "pending", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "opened_at_ms": 1798627715017}}, "request_id": "IDQHedYM3_-D5skMBBc8lYko3q8H4nUUHCIPRni7FBo", "fingerprint": "zP9mCUhFCWoKSYieYmNSv0XtOPESOhGeUxiTBmSGfes", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "IduQ4suWuO8KTiSDKtuGTM90Bn_2_cLCFtKFWhyG-vk", "fingerprint": "KIIIOBTAJp_zDuHAjFn4otaThwOWwXJAu4SmwKg6IBM", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "quantity": 2}], "saved": false, "lockedBy": null}}, "request_id": "KfTlr3FAcD76alakJsLOKVFevHztpoEqUpi_Kdwoh0o", "fingerprint": "h4oKS51PV3ZWBck-pRCCGfWRWYD3vKdJqgyqBXr3I8o", "applied_at_ms": 1798627720006, "kept_until_ms": 1798714480006},
{"outcome": {"ok": true, "value": {"id": 1, "name": "bob", "role": "buyer", "username": "bob", "username_key": "bob", "created_at_ms": 1798627701024, "items_purchased": 0}}, "request_id": "N8htN_-4JX25Gw5VEDS_Rs-mieUCkNQAywrqsRE-tCQ", "fingerprint": "VQlb9KYIP2kh-jn1Is4FaCjadNVGQHud1nI5-1jh0EY", "applied_at_ms": 1798627701024, "kept_until_ms": 1798714461024},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1190, "currency": "USD"}, "itemId": "6-12", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "RJfC4FeJ7lvpAwCLIngSXV3HAuy_EZNGt-Cts82Z9vU", "fingerprint": "g6XZkc-huHqEpuho_RW_GH66Slcfy0fEmv7InY6JYY8", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {"id": "pa2_93FMCX7CX8DqkE5LnXb", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "paid", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a4e54f1b-96eb-4f70-b4db-3fa7d90aba52", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}, {"atMs": 1798627720006, "state": "paid"}], "failure_code": null, "stepped_at_ms": 1798627720006, "failure_message": null, "authorization_id": "1e77723941e95224", "claim_expires_at_ms": 1798627728006}}, "request_id": "U9C_wQ8oyvvt3ZYWYgeA2lxDLhwwbN39TvvCWXX0sRQ", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"lines": [{"price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "quantity": 1}], "saved": false, "lockedBy": null}}, "request_id": "VZ9ZYfO2H596xBty8SBjB6EvXnElMUSUbWD9IR4ySsY", "fingerprint": "9Z9ar7H7UL82DlUsYyvBbjDBnh-SwYDd2EEPGbCPODo", "applied_at_ms": 1798627720006, "kept_until_ms": 1798714480006},
{"outcome": {"ok": true, "value": {"id": "pUbhcW4slgu6lFqVjjPfrln", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "reserved", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d5f7d8c1-b2e4-4f7e-a484-dd1f9de3433d", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627723017}}, "request_id": "Z3rR4QoCfZW_rSEwZSwAPsY2w1AiV09WUMP50R889z4", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"account": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798627701024, "items_purchased": 0}, "session": {"role": "seller", "account_id": 1, "token_hash": "094b3fe04a2744f15de55bcad586839edb9a053b21b429ed06e2160b9a4bc371", "expires_at_ms": 1798628026024, "last_activity_ms": 1798627701024, "idle_timeout_seconds": 300}}}, "request_id": "af68e593-c027-4dc6-ae3b-ff907420ef35", "fingerprint": "", "applied_at_ms": 1798627701024, "kept_until_ms": 1798628661024},
{"outcome": {"ok": true, "value": {}}, "request_id": "b4b7e153-466d-40ba-b5c6-eb2189d031d1", "fingerprint": "", "applied_at_ms": 1798627725017, "kept_until_ms": 1798628685017},
{"outcome": {"ok": true, "value": {}}, "request_id": "d23c0752-fd88-4538-89d4-ae9eb380d44a", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"id": "pa2_93FMCX7CX8DqkE5LnXb", "claim": 1, "lines": [{"name": "New lamp", "price": {"amount": 5200, "currency": "USD"}, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": 1}], "state": "reserved", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a4e54f1b-96eb-4f70-b4db-3fa7d90aba52", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}], "failure_code": null, "stepped_at_ms": 1798627720006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627728006}}, "request_id": "hKUGb_3D0Bkt65OF3cWol0EWBUZCf63t_6v1AjhloI8", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"id": "pUbhcW4slgu6lFqVjjPfrln", "claim": 1, "lines": [{"name": "Red shoe", "price": {"amount": 2500, "currency": "USD"}, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 2, "sellerId": 1}, {"name": "Résumé folder", "price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "ceiling": {"amount": 950, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "completed", "total": {"amount": 5950, "currency": "USD"}, "serial": 2, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/d5f7d8c1-b2e4-4f7e-a484-dd1f9de3433d", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}, {"atMs": 1798627715017, "state": "reserved"}, {"atMs": 1798627715017, "state": "paid"}, {"atMs": 1798627715017, "state": "completed"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": "40dce0e2f09d7999", "claim_expires_at_ms": 1798627723017}}, "request_id": "m1fc7zsAqKUbJfVLZWWNt-I0srk7yWCyxwXb6kwq7_8", "fingerprint": "", "applied_at_ms": 1798627715017, "kept_until_ms": 1798628675017},
{"outcome": {"ok": true, "value": {"lines": [], "saved": true, "lockedBy": null}}, "request_id": "nb6eCMWhM8Q-APdiCZwRkqjDXCKwG6ypoROtbHjTBfw", "fingerprint": "krcGk9XHYEWv0zqYeKUei2AtfcNblTkpdjig9OGxRYo", "applied_at_ms": 1798627720006, "kept_until_ms": 1798714480006},
{"outcome": {"ok": true, "value": {"id": "pMTEqX2Q5EEcsKAcRb7QkM8", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":13,\"ofAccount\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":1,\"declines\":0,\"declinedCards\":0,\"cardTotals\":[3690]}}", "lines": [{"name": null, "price": null, "itemId": "6-12", "ceiling": {"amount": 1190, "currency": "USD"}, "quantity": 1, "sellerId": null}, {"name": null, "price": null, "itemId": "2-1", "ceiling": {"amount": 2500, "currency": "USD"}, "quantity": 1, "sellerId": null}], "state": "pending", "total": {"amount": 3690, "currency": "USD"}, "serial": 1, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/87fb244d-9d30-4ba4-afe3-551e07a344d8", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627715017, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798627715017, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627723017}}, "request_id": "qBYc2irhcqg8gGnUdEqDpYfYpNHTAfthS2MJ3TBz49E", "fingerprint": "miysez5JA1OVSOfLpMVX4JuoM01B8oSNFVPS9MOK6hY", "applied_at_ms": 1798627715017, "kept_until_ms": 1798714475017},
{"outcome": {"ok": true, "value": {"id": "r6zpP04Jd6vgpFEmXYYYKXT", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "completed", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "opened_at_ms": 1798627715017}}, "request_id": "qf9OjUYSgMD_5HJV4ACDnu_HzQZ4F5OKvbMeY7xcaIU", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"id": "r6zpP04Jd6vgpFEmXYYYKXT", "lines": [{"itemId": "2-1", "quantity": 1}], "state": "repaid", "total": {"amount": 2500, "currency": "USD"}, "serial": 1, "restock": true, "seller_id": 1, "purchase_id": "pUbhcW4slgu6lFqVjjPfrln", "opened_at_ms": 1798627715017}}, "request_id": "riDE8l_nOz0d_kRHVJvsqbpN3raSNdyUPd41-jxUEj8", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006},
{"outcome": {"ok": true, "value": {"id": "pa2_93FMCX7CX8DqkE5LnXb", "claim": 1, "facts": "{\"tier\":\"standard\",\"accountAgeSeconds\":18,\"ofAccount\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]},\"address\":\"127.0.0.1\",\"ofAddress\":{\"purchases\":4,\"declines\":1,\"declinedCards\":1,\"cardTotals\":[1200,3690]}}", "lines": [{"name": null, "price": null, "itemId": "4-7", "ceiling": {"amount": 5200, "currency": "USD"}, "quantity": 2, "sellerId": null}], "state": "pending", "total": {"amount": 10400, "currency": "USD"}, "serial": 4, "buyer_id": 1, "card_last4": "4242", "claimed_by": "buyer-0/a4e54f1b-96eb-4f70-b4db-3fa7d90aba52", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}], "failure_code": null, "stepped_at_ms": 1798627720006, "failure_message": null, "authorization_id": null, "claim_expires_at_ms": 1798627728006}}, "request_id": "uSbKGbRiKzfA9bCAEZq1jc16KunI7d0TfRTkwJeUquY", "fingerprint": "q4fg0ZVQDfY0FsCo2apuLuCRkEuxXchIAj1o3hBfH48", "applied_at_ms": 1798627720006, "kept_until_ms": 1798714480006},
{"outcome": {"ok": true, "value": {"id": 1, "name": "ann", "role": "seller", "username": "ann", "username_key": "ann", "created_at_ms": 1798627701024, "items_purchased": 0}}, "request_id": "x0qKcevNnOulXuB4WryJtdYDTEAJbKRnnJe-FjojIWk", "fingerprint": "E-u_4xjXWZwox9aQkTEFvxDe1dPSmgteJqEIsomsDmI", "applied_at_ms": 1798627701024, "kept_until_ms": 1798714461024},
{"outcome": {"ok": true, "value": {"id": "p_EdWKDJ6ZdAXIJ3-77KLP1", "claim": 1, "lines": [{"name": "华为手机壳", "price": {"amount": 1200, "currency": "USD"}, "itemId": "9-4", "ceiling": {"amount": 1200, "currency": "USD"}, "quantity": 1, "sellerId": 1}], "state": "releasing", "total": {"amount": 1200, "currency": "USD"}, "serial": 3, "buyer_id": 1, "card_last4": "0002", "claimed_by": "buyer-0/d0a87509-18ab-47ca-afe8-31fe5f532d00", "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "transitions": [{"atMs": 1798627720006, "state": "pending"}, {"atMs": 1798627720006, "state": "reserved"}, {"atMs": 1798627720006, "state": "releasing"}], "failure_code": "PAYMENT_DECLINED", "stepped_at_ms": 1798627720006, "failure_message": "The card was declined.", "authorization_id": null, "claim_expires_at_ms": 1798627728006}}, "request_id": "zzqSBpn4cwgsgguNL_acS4HiGqi_AohNWWkHchK0vGQ", "fingerprint": "", "applied_at_ms": 1798627720006, "kept_until_ms": 1798628680006}
]$rows$);
INSERT INTO state.sales_by_hour (start_ms, purchases, amount, refunded) SELECT start_ms, purchases, amount, refunded FROM jsonb_populate_recordset(NULL::state.sales_by_hour, $rows$[
{"amount": 20040, "refunded": 2500, "start_ms": 1798624800000, "purchases": 3}
]$rows$);
INSERT INTO state.saved_carts (buyer_id, lines) SELECT buyer_id, lines FROM jsonb_populate_recordset(NULL::state.saved_carts, $rows$[
{"lines": [{"price": {"amount": 950, "currency": "USD"}, "itemId": "7-2", "quantity": 1}, {"price": {"amount": 800, "currency": "USD"}, "itemId": "5-3", "quantity": 2}], "buyer_id": 1}
]$rows$);
INSERT INTO state.sessions (token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program) SELECT token_hash, role, account_id, idle_timeout_seconds, last_activity_ms, expires_at_ms, started_at_ms, address, program FROM jsonb_populate_recordset(NULL::state.sessions, $rows$[
{"role": "buyer", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "069a2ab8aa6ab8dc7d8f3141812ef5b8df21d32c7e346d0a47cfe174c63cb009", "expires_at_ms": 1798628050017, "started_at_ms": 1798627701024, "last_activity_ms": 1798627725017, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "094b3fe04a2744f15de55bcad586839edb9a053b21b429ed06e2160b9a4bc371", "expires_at_ms": 1798628026024, "started_at_ms": 1798627701024, "last_activity_ms": 1798627701024, "idle_timeout_seconds": 300},
{"role": "seller", "address": "127.0.0.1", "program": "Agora client (linux)", "account_id": 1, "token_hash": "0eb30ff1f9ea7d63043fb32833648ef4a981531f3fc2f64dce61e2893c73f59d", "expires_at_ms": 1798628050017, "started_at_ms": 1798627701024, "last_activity_ms": 1798627725017, "idle_timeout_seconds": 300}
]$rows$);
INSERT INTO state.usernames (role, username_key, account_id) SELECT role, username_key, account_id FROM jsonb_populate_recordset(NULL::state.usernames, $rows$[
{"role": "buyer", "account_id": 1, "username_key": "bob"},
{"role": "seller", "account_id": 1, "username_key": "ann"}
]$rows$);
