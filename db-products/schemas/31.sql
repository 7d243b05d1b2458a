-- The tables of version 31. Its backups are migrated from them.
-- Written by `npm run store-data -- 89b2761d`. Do not change it.
CREATE SCHEMA state;
CREATE TABLE state.balances (
  seller_id bigint NOT NULL,
  at_ms bigint NOT NULL,
  totals jsonb NOT NULL,
  CONSTRAINT balances_pkey PRIMARY KEY (seller_id)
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
  details text COLLATE "C",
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
CREATE TABLE state.credit_notes (
  order_id bigint NOT NULL,
  entry_id bigint NOT NULL,
  number text COLLATE "C" NOT NULL,
  issued_at_ms bigint NOT NULL,
  lines jsonb NOT NULL,
  postage bigint NOT NULL,
  tax bigint NOT NULL,
  adjustment bigint,
  taxes jsonb,
  amounts jsonb,
  is_reversal boolean,
  CONSTRAINT credit_notes_pkey PRIMARY KEY (order_id, entry_id)
);
CREATE TABLE state.items (
  serial bigint NOT NULL,
  category integer NOT NULL,
  current_category integer NOT NULL,
  seller_id bigint NOT NULL,
  name text COLLATE "C" NOT NULL,
  keywords jsonb NOT NULL,
  condition text COLLATE "C" NOT NULL,
  details jsonb,
  pictures jsonb NOT NULL,
  sku text COLLATE "C",
  listing jsonb,
  renamed jsonb,
  older_offer jsonb,
  price bigint NOT NULL,
  quantity bigint NOT NULL,
  held bigint NOT NULL,
  put_up bigint NOT NULL,
  count_id text COLLATE "C",
  counted jsonb,
  imported jsonb,
  up bigint NOT NULL,
  down bigint NOT NULL,
  version bigint NOT NULL,
  created_at_ms bigint NOT NULL,
  product jsonb,
  is_removed boolean NOT NULL,
  stores jsonb,
  origin jsonb,
  hidden jsonb,
  CONSTRAINT items_held_check CHECK ((held >= 0)),
  CONSTRAINT items_pkey PRIMARY KEY (serial),
  CONSTRAINT items_quantity_check CHECK ((quantity >= 0))
);
CREATE TABLE state.ledger (
  id bigint NOT NULL,
  seller_id bigint NOT NULL,
  at_ms bigint NOT NULL,
  kind text COLLATE "C" NOT NULL,
  order_id bigint,
  reference text COLLATE "C" NOT NULL,
  note text COLLATE "C" NOT NULL,
  change jsonb NOT NULL,
  totals jsonb NOT NULL,
  mode text COLLATE "C",
  CONSTRAINT ledger_pkey PRIMARY KEY (id)
);
CREATE TABLE state.leftover_pictures (
  place bigint NOT NULL,
  hashes jsonb NOT NULL,
  CONSTRAINT leftover_pictures_pkey PRIMARY KEY (place)
);
CREATE TABLE state.listings (
  seller_id bigint NOT NULL,
  handle text COLLATE "C" NOT NULL,
  id bigint NOT NULL,
  serials jsonb NOT NULL,
  CONSTRAINT listings_pkey PRIMARY KEY (seller_id, handle)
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
CREATE TABLE state.markings (
  one boolean NOT NULL,
  sellers jsonb NOT NULL,
  CONSTRAINT markings_one_check CHECK (one),
  CONSTRAINT markings_pkey PRIMARY KEY (one)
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
CREATE TABLE state.order_books (
  order_id bigint NOT NULL,
  commissions jsonb NOT NULL,
  hold_ms bigint NOT NULL,
  receipt_number text COLLATE "C" NOT NULL,
  issuer jsonb,
  shipments integer NOT NULL,
  released integer NOT NULL,
  credited jsonb NOT NULL,
  booked jsonb NOT NULL,
  held jsonb,
  tax_rates jsonb,
  taxes_left jsonb,
  credited_amounts jsonb,
  CONSTRAINT order_books_pkey PRIMARY KEY (order_id)
);
CREATE TABLE state.order_parts (
  purchase_id text COLLATE "C" NOT NULL,
  revision bigint NOT NULL,
  CONSTRAINT order_parts_pkey PRIMARY KEY (purchase_id)
);
CREATE TABLE state.order_revisions (
  purchase_id text COLLATE "C" NOT NULL,
  order_id text COLLATE "C" NOT NULL,
  number bigint NOT NULL,
  is_attempt boolean NOT NULL,
  groups jsonb NOT NULL,
  due_at_ms bigint NOT NULL,
  CONSTRAINT order_revisions_pkey PRIMARY KEY (purchase_id)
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
CREATE TABLE state.partner_payments (
  id text COLLATE "C" NOT NULL,
  partner text COLLATE "C" NOT NULL,
  month text COLLATE "C" NOT NULL,
  amount bigint NOT NULL,
  reference text COLLATE "C" NOT NULL,
  recorded_at_ms bigint NOT NULL,
  CONSTRAINT partner_payments_pkey PRIMARY KEY (id)
);
CREATE TABLE state.payees (
  seller_id bigint NOT NULL,
  commission_ppm integer,
  bank jsonb,
  has_bounced boolean NOT NULL,
  is_withheld boolean NOT NULL,
  legal jsonb,
  waits_until_ms bigint,
  CONSTRAINT payees_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.payout_runs (
  id text COLLATE "C" NOT NULL,
  made_at_ms bigint NOT NULL,
  groups integer NOT NULL,
  minimum bigint NOT NULL,
  after_seller_id bigint,
  series bigint,
  fetches jsonb,
  CONSTRAINT payout_runs_pkey PRIMARY KEY (id)
);
CREATE TABLE state.payouts (
  run_id text COLLATE "C" NOT NULL,
  seller_id bigint NOT NULL,
  amount bigint NOT NULL,
  state text COLLATE "C" NOT NULL,
  bank jsonb,
  reference text COLLATE "C" NOT NULL,
  reason text COLLATE "C" NOT NULL,
  made_at_ms bigint NOT NULL,
  marked_at_ms bigint,
  file text COLLATE "C",
  CONSTRAINT payouts_amount_check CHECK ((amount > 0)),
  CONSTRAINT payouts_pkey PRIMARY KEY (run_id, seller_id)
);
CREATE TABLE state.picture_generation (
  one boolean NOT NULL,
  owner text COLLATE "C",
  number bigint NOT NULL,
  inherited jsonb NOT NULL,
  taken_over jsonb NOT NULL,
  CONSTRAINT picture_generation_one_check CHECK (one),
  CONSTRAINT picture_generation_pkey PRIMARY KEY (one)
);
CREATE TABLE state.picture_history (
  hash text COLLATE "C" NOT NULL,
  generation text COLLATE "C" NOT NULL,
  upload bigint NOT NULL,
  unused_after bigint,
  CONSTRAINT picture_history_pkey PRIMARY KEY (hash)
);
CREATE TABLE state.picture_objects (
  hash text COLLATE "C" NOT NULL,
  type text COLLATE "C" NOT NULL,
  generation text COLLATE "C" NOT NULL,
  CONSTRAINT picture_objects_pkey PRIMARY KEY (hash)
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
CREATE TABLE state.released_objects (
  hash text COLLATE "C" NOT NULL,
  generation text COLLATE "C" NOT NULL,
  released_at_ms bigint NOT NULL,
  CONSTRAINT released_objects_pkey PRIMARY KEY (hash, generation)
);
CREATE TABLE state.releases (
  order_id bigint NOT NULL,
  shipment integer NOT NULL,
  due_at_ms bigint NOT NULL,
  CONSTRAINT releases_pkey PRIMARY KEY (order_id, shipment)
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
  delivery jsonb,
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
CREATE TABLE state.roster (
  id bigint NOT NULL,
  roster jsonb NOT NULL,
  CONSTRAINT roster_pkey PRIMARY KEY (id)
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
CREATE TABLE state.seller_orders (
  id bigint NOT NULL,
  seller_id bigint,
  origin jsonb,
  purchase_id text COLLATE "C" NOT NULL,
  buyer_id bigint,
  state text COLLATE "C" NOT NULL,
  has_open_return boolean NOT NULL,
  is_due boolean NOT NULL,
  lines jsonb NOT NULL,
  postage bigint NOT NULL,
  postage_state text COLLATE "C" NOT NULL,
  address_id text COLLATE "C",
  pickup jsonb,
  shipments jsonb NOT NULL,
  cancel_request jsonb,
  cancellation jsonb,
  returns jsonb NOT NULL,
  refunds jsonb NOT NULL,
  refund_count bigint NOT NULL,
  is_restored boolean NOT NULL,
  sharing jsonb,
  untold_to text COLLATE "C",
  placed_at_ms bigint NOT NULL,
  postage_rate jsonb,
  rebates jsonb,
  remarks jsonb,
  disputes jsonb,
  ready_at_ms bigint,
  pickup_wait jsonb,
  later_words jsonb,
  reminded_at_ms bigint,
  repayments jsonb,
  at_pickup jsonb,
  mode text COLLATE "C",
  withdrawals jsonb,
  fees jsonb,
  CONSTRAINT seller_orders_pkey PRIMARY KEY (id)
);
CREATE TABLE state.sellers (
  seller_id bigint NOT NULL,
  up bigint NOT NULL,
  down bigint NOT NULL,
  items_sold bigint NOT NULL,
  items bigint NOT NULL,
  picture_bytes bigint NOT NULL,
  holiday jsonb,
  CONSTRAINT sellers_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.setup_rule (
  one boolean NOT NULL,
  is_required boolean NOT NULL,
  reviewed_up_to bigint,
  CONSTRAINT setup_rule_one_check CHECK (one),
  CONSTRAINT setup_rule_pkey PRIMARY KEY (one)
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
CREATE TABLE state.shipping (
  seller_id bigint NOT NULL,
  zones jsonb NOT NULL,
  pickup jsonb NOT NULL,
  local_zones jsonb,
  CONSTRAINT shipping_pkey PRIMARY KEY (seller_id)
);
CREATE TABLE state.skus (
  seller_id bigint NOT NULL,
  sku text COLLATE "C" NOT NULL,
  item_id text COLLATE "C" NOT NULL,
  CONSTRAINT skus_pkey PRIMARY KEY (seller_id, sku)
);
CREATE TABLE state.standings (
  seller_id bigint NOT NULL,
  state text COLLATE "C" NOT NULL,
  revision bigint NOT NULL,
  CONSTRAINT standings_pkey PRIMARY KEY (seller_id)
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
  order_id bigint,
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
  till_id text COLLATE "C",
  CONSTRAINT stores_pkey PRIMARY KEY (id)
);
CREATE TABLE state.traded_refunds (
  id text COLLATE "C" NOT NULL,
  sale_serial bigint NOT NULL,
  quantity bigint NOT NULL,
  restock boolean NOT NULL,
  cancelled bigint NOT NULL,
  opened_at_ms bigint NOT NULL,
  CONSTRAINT traded_refunds_pkey PRIMARY KEY (id)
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
  parcels jsonb,
  mode text COLLATE "C",
  CONSTRAINT trades_pkey PRIMARY KEY (partner, side, purchase_id)
);
