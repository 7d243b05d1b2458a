-- The tables of version 9. Its backups are migrated from them.
-- Written by `npm run store-data -- 56a6afd`. Do not change it.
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
CREATE TABLE state.clients (
  id text COLLATE "C" NOT NULL,
  fields text COLLATE "C" NOT NULL,
  CONSTRAINT clients_pkey PRIMARY KEY (id)
);
CREATE TABLE state.counters (
  name text COLLATE "C" NOT NULL,
  value bigint NOT NULL,
  CONSTRAINT counters_pkey PRIMARY KEY (name)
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
CREATE TABLE state.offers (
  partner text COLLATE "C" NOT NULL,
  item_id text COLLATE "C" NOT NULL,
  copy_id text COLLATE "C" NOT NULL,
  former_id text COLLATE "C",
  load bigint,
  revision bigint NOT NULL,
  CONSTRAINT offers_pkey PRIMARY KEY (partner, item_id)
);
CREATE TABLE state.orders (
  id text COLLATE "C" NOT NULL,
  client_id text COLLATE "C" NOT NULL,
  state text COLLATE "C" NOT NULL,
  purchase_id text COLLATE "C" NOT NULL,
  lines jsonb NOT NULL,
  fields text COLLATE "C" NOT NULL,
  CONSTRAINT orders_pkey PRIMARY KEY (id)
);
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
