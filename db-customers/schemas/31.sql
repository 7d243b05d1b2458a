-- The tables of version 31. Its backups are migrated from them.
-- Written by `npm run store-data -- 89b2761d`. Do not change it.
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
  hidden jsonb,
  CONSTRAINT accounts_items_purchased_check CHECK ((items_purchased >= 0)),
  CONSTRAINT accounts_pkey PRIMARY KEY (role, id),
  CONSTRAINT accounts_role_check CHECK ((role = ANY (ARRAY['seller'::text, 'buyer'::text])))
);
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
CREATE TABLE state.activity (
  subject text COLLATE "C" NOT NULL,
  recent text COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL,
  CONSTRAINT activity_pkey PRIMARY KEY (subject)
);
CREATE TABLE state.addresses (
  id text COLLATE "C" NOT NULL,
  buyer_id bigint,
  recipient jsonb NOT NULL,
  place bigint NOT NULL,
  purchases bigint NOT NULL,
  CONSTRAINT addresses_pkey PRIMARY KEY (id)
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
CREATE TABLE state.binding (
  one boolean NOT NULL,
  marketplace text COLLATE "C" NOT NULL,
  former jsonb NOT NULL,
  is_restored boolean NOT NULL,
  reached jsonb NOT NULL,
  by_time bigint NOT NULL,
  CONSTRAINT binding_one_check CHECK (one),
  CONSTRAINT binding_pkey PRIMARY KEY (one)
);
CREATE TABLE state.carts (
  token_hash text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  locked_by text COLLATE "C",
  base jsonb,
  delivery jsonb,
  CONSTRAINT carts_pkey PRIMARY KEY (token_hash)
);
CREATE TABLE state.claims (
  work text COLLATE "C" NOT NULL,
  holder text COLLATE "C" NOT NULL,
  claimed_until_ms bigint NOT NULL,
  CONSTRAINT claims_pkey PRIMARY KEY (work)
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
CREATE TABLE state.former_emails (
  role text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  number integer NOT NULL,
  address text COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL,
  CONSTRAINT former_emails_pkey PRIMARY KEY (role, account_id, number)
);
CREATE TABLE state.item_reports (
  item_id text COLLATE "C" NOT NULL,
  buyer_id bigint NOT NULL,
  serial bigint NOT NULL,
  reason text COLLATE "C" NOT NULL,
  reported_at_ms bigint NOT NULL,
  guest jsonb,
  CONSTRAINT item_reports_pkey PRIMARY KEY (item_id, buyer_id)
);
CREATE TABLE state.last_logins (
  buyer_id bigint NOT NULL,
  at_ms bigint NOT NULL,
  CONSTRAINT last_logins_pkey PRIMARY KEY (buyer_id)
);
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
CREATE TABLE state.lost_payments (
  id text COLLATE "C" NOT NULL,
  kind text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  checkout_id text COLLATE "C" NOT NULL,
  refund_id text COLLATE "C" NOT NULL,
  amount bigint NOT NULL,
  amount_left bigint NOT NULL,
  charged_at_ms bigint NOT NULL,
  found_at_ms bigint NOT NULL,
  booked jsonb NOT NULL,
  undone jsonb,
  state text COLLATE "C" NOT NULL,
  credits jsonb NOT NULL,
  CONSTRAINT lost_payments_pkey PRIMARY KEY (id)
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
CREATE TABLE state.notes (
  kept_with text COLLATE "C" NOT NULL,
  place integer NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  buyer_id bigint NOT NULL,
  text text COLLATE "C" NOT NULL,
  details jsonb,
  CONSTRAINT notes_pkey PRIMARY KEY (kept_with, place)
);
CREATE TABLE state.operator_sessions (
  token_hash text COLLATE "C" NOT NULL,
  username_key text COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL,
  CONSTRAINT operator_sessions_pkey PRIMARY KEY (token_hash)
);
CREATE TABLE state.operator_totp (
  username_key text COLLATE "C" NOT NULL,
  sealed text COLLATE "C" NOT NULL,
  used_step bigint NOT NULL,
  wrong_codes bigint NOT NULL,
  blocked_until_ms bigint NOT NULL,
  CONSTRAINT operator_totp_pkey PRIMARY KEY (username_key)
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
  checkout jsonb,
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
  failure text COLLATE "C",
  postage jsonb,
  checkout_id text COLLATE "C",
  decision jsonb,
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
CREATE TABLE state.settings (
  one boolean NOT NULL,
  name text COLLATE "C" NOT NULL,
  colour text COLLATE "C" NOT NULL,
  categories jsonb NOT NULL,
  sellers_need_approval boolean NOT NULL,
  logo_hash text COLLATE "C" NOT NULL,
  pages jsonb NOT NULL,
  sellers_need_setup boolean,
  front_page jsonb,
  CONSTRAINT settings_one_check CHECK (one),
  CONSTRAINT settings_pkey PRIMARY KEY (one)
);
CREATE TABLE state.shop_logos (
  seller_id bigint NOT NULL,
  hash text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  bytes bytea NOT NULL,
  CONSTRAINT shop_logos_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.shops (
  seller_id bigint NOT NULL,
  page jsonb NOT NULL,
  former_names jsonb NOT NULL,
  revision bigint NOT NULL,
  CONSTRAINT shops_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.sign_ups (
  buyer_id bigint NOT NULL,
  address text COLLATE "C" NOT NULL,
  has_bought boolean NOT NULL,
  CONSTRAINT sign_ups_pkey PRIMARY KEY (buyer_id)
);
CREATE TABLE state.tickets (
  tier text COLLATE "C" NOT NULL,
  number bigint NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  CONSTRAINT tickets_pkey PRIMARY KEY (tier, number)
);
CREATE TABLE state.unpaid_holds (
  buyer_id bigint NOT NULL,
  purchase_ids jsonb NOT NULL,
  CONSTRAINT unpaid_holds_pkey PRIMARY KEY (buyer_id)
);
CREATE TABLE state.usernames (
  role text COLLATE "C" NOT NULL,
  username_key text COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  CONSTRAINT usernames_pkey PRIMARY KEY (role, username_key)
);
