-- The tables of version 9. Its backups are migrated from them.
-- Written by `npm run store-data -- 56a6afd`. Do not change it.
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
CREATE TABLE state.carts (
  token_hash text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  locked_by text COLLATE "C",
  CONSTRAINT carts_pkey PRIMARY KEY (token_hash)
);
CREATE TABLE state.counters (
  name text COLLATE "C" NOT NULL,
  value bigint NOT NULL,
  CONSTRAINT counters_pkey PRIMARY KEY (name)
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
CREATE TABLE state.results (
  request_id text COLLATE "C" NOT NULL,
  fingerprint text COLLATE "C" NOT NULL,
  outcome jsonb NOT NULL,
  applied_at_ms bigint NOT NULL,
  kept_until_ms bigint NOT NULL,
  CONSTRAINT results_pkey PRIMARY KEY (request_id)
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
