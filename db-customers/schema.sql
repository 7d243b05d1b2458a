-- The state of the customers group. Runs at every start and creates what is missing.
--
-- Commands read and write rows by primary key. The other indexes are for queries and
-- for sweep.ts. Columns have no defaults and no sequences, because they could differ between
-- replicas. Times are group time in Unix milliseconds. Money is {amount: minor units, currency}.

CREATE SCHEMA IF NOT EXISTS state;

-- The last number given out, one row for each kind of thing that is numbered.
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
  standing        jsonb,
  deletion        text   COLLATE "C",
  hidden          jsonb,
  PRIMARY KEY (role, id)
);
CREATE INDEX IF NOT EXISTS accounts_by_password ON state.accounts (password_hash)
  WHERE role = 'buyer';
CREATE INDEX IF NOT EXISTS accounts_by_standing ON state.accounts (role, (standing ->> 'state'), id)
  WHERE standing IS NOT NULL;
CREATE INDEX IF NOT EXISTS accounts_untold ON state.accounts (role, id)
  WHERE standing ->> 'isUntold' = 'true';
CREATE INDEX IF NOT EXISTS accounts_to_delete ON state.accounts (role, id)
  WHERE deletion IN ('waiting', 'erasing');

-- Makes usernames unique within a role, and finds an account by its username.
CREATE TABLE IF NOT EXISTS state.usernames (
  role         text   COLLATE "C" NOT NULL,
  username_key text   COLLATE "C" NOT NULL,
  account_id   bigint NOT NULL,
  PRIMARY KEY (role, username_key)
);

CREATE TABLE IF NOT EXISTS state.last_logins (
  buyer_id bigint PRIMARY KEY,
  at_ms    bigint NOT NULL
);

-- shops/tables.ts explains this table and the next.
CREATE TABLE IF NOT EXISTS state.shops (
  seller_id    bigint PRIMARY KEY,
  page         jsonb  NOT NULL,
  former_names jsonb  NOT NULL,
  revision     bigint NOT NULL
);
CREATE INDEX IF NOT EXISTS shops_by_revision ON state.shops (revision);

CREATE TABLE IF NOT EXISTS state.shop_logos (
  seller_id bigint PRIMARY KEY,
  hash      text   COLLATE "C" NOT NULL,
  type      text   COLLATE "C" NOT NULL,
  bytes     bytea  NOT NULL
);
CREATE INDEX IF NOT EXISTS shop_logos_by_hash ON state.shop_logos (hash);

-- Counts for rate limits: of new accounts, failed logins and mails with a link. Key columns that do
-- not apply are empty.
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
CREATE INDEX IF NOT EXISTS attempts_by_username
  ON state.attempts (role, username_key, count, address) WHERE kind = 'login_failed_for_username';

-- token_hash: the SHA-256 of the token, in hexadecimal. id: what the account's holder sees of it.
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

-- An empty cart without a base and a delivery has no row.
-- lines and base: [{itemId, quantity, price}].
CREATE TABLE IF NOT EXISTS state.carts (
  token_hash text  COLLATE "C" PRIMARY KEY,
  lines      jsonb NOT NULL,
  locked_by  text  COLLATE "C",
  base       jsonb,
  delivery   jsonb
);

-- Where parcels go. addresses/tables.ts explains the columns.
CREATE TABLE IF NOT EXISTS state.addresses (
  id        text   COLLATE "C" PRIMARY KEY,
  buyer_id  bigint,
  recipient jsonb  NOT NULL,
  place     bigint NOT NULL,
  purchases bigint NOT NULL
);
CREATE INDEX IF NOT EXISTS addresses_by_buyer ON state.addresses (buyer_id, place);

CREATE TABLE IF NOT EXISTS state.notes (
  kept_with   text    COLLATE "C" NOT NULL,
  place       integer NOT NULL,
  purchase_id text    COLLATE "C" NOT NULL,
  buyer_id    bigint  NOT NULL,
  text        text    COLLATE "C" NOT NULL,
  details     jsonb,
  PRIMARY KEY (kept_with, place)
);
CREATE INDEX IF NOT EXISTS notes_by_purchase ON state.notes (purchase_id);
CREATE INDEX IF NOT EXISTS notes_by_buyer ON state.notes (buyer_id);

CREATE TABLE IF NOT EXISTS state.dropped_addresses (
  id text COLLATE "C" PRIMARY KEY
);

-- An empty saved cart has no row.
CREATE TABLE IF NOT EXISTS state.saved_carts (
  buyer_id bigint PRIMARY KEY,
  lines    jsonb  NOT NULL
);

-- lines: [{itemId, sellerId, quantity, ceiling, price, name}], transitions: [{state, atMs}].
-- serial: the order in which purchases were opened.
-- purchases/tables.ts describes the last six columns.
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
  bought_together     jsonb,
  delivery            jsonb,
  postage             jsonb,
  checkout            jsonb
);
CREATE INDEX IF NOT EXISTS purchases_by_buyer ON state.purchases (buyer_id, serial);
CREATE INDEX IF NOT EXISTS purchases_standing ON state.purchases (stepped_at_ms, serial)
  WHERE state NOT IN ('completed', 'failed');
CREATE INDEX IF NOT EXISTS purchases_ended ON state.purchases (serial)
  WHERE state IN ('completed', 'failed');
CREATE INDEX IF NOT EXISTS purchases_under_review ON state.purchases (serial) WHERE state = 'review';
CREATE INDEX IF NOT EXISTS purchases_screened ON state.purchases (serial)
  WHERE screening IS NOT NULL;
CREATE INDEX IF NOT EXISTS purchases_hosted ON state.purchases (serial)
  WHERE checkout IS NOT NULL AND state NOT IN ('completed', 'failed');

-- The purchases that may count towards what a buyer holds without paying.
CREATE TABLE IF NOT EXISTS state.unpaid_holds (
  buyer_id     bigint PRIMARY KEY,
  purchase_ids jsonb  NOT NULL
);

-- What each account and address has bought within the last hour, for screening.
CREATE TABLE IF NOT EXISTS state.activity (
  subject       text   COLLATE "C" PRIMARY KEY,
  recent        text   COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL
) WITH (fillfactor = 50);
CREATE INDEX IF NOT EXISTS activity_by_expiry ON state.activity (expires_at_ms, subject);

-- One row: the lanes of the queue of purchases (common/fair-queue.ts).
CREATE TABLE IF NOT EXISTS state.queues (
  name  text  COLLATE "C" PRIMARY KEY,
  lanes jsonb NOT NULL
) WITH (fillfactor = 10);

-- Which purchase has which number in its lane. Only those that are waiting.
CREATE TABLE IF NOT EXISTS state.tickets (
  tier        text   COLLATE "C" NOT NULL,
  number      bigint NOT NULL,
  purchase_id text   COLLATE "C" NOT NULL,
  PRIMARY KEY (tier, number)
);

-- lines: [{itemId, quantity}]. seller_id: null unless a seller has asked for it.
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
  reason       text    COLLATE "C",
  failure      text    COLLATE "C",
  postage      jsonb,
  checkout_id  text    COLLATE "C",
  decision     jsonb
);
CREATE INDEX IF NOT EXISTS refunds_by_purchase ON state.refunds (purchase_id, serial);
CREATE INDEX IF NOT EXISTS refunds_open ON state.refunds (serial)
  WHERE state IN ('pending', 'repaid');

-- The mails that are due. replication/mail/rows.ts explains the columns.
CREATE TABLE IF NOT EXISTS state.mails (
  id           bigint  PRIMARY KEY,
  role         text    COLLATE "C" NOT NULL,
  account_id   bigint  NOT NULL,
  cause        jsonb   NOT NULL,
  caused_at_ms bigint  NOT NULL,
  attempts     integer NOT NULL,
  due_at_ms    bigint  NOT NULL,
  problem      text    COLLATE "C" NOT NULL
);
CREATE INDEX IF NOT EXISTS mails_due ON state.mails (due_at_ms, id);

-- mail/tables.ts explains this table and the next four.
CREATE TABLE IF NOT EXISTS state.emails (
  role       text   COLLATE "C" NOT NULL,
  account_id bigint NOT NULL,
  address    text   COLLATE "C",
  pending    text   COLLATE "C",
  revision   bigint NOT NULL,
  PRIMARY KEY (role, account_id)
);
CREATE INDEX IF NOT EXISTS emails_by_address ON state.emails (role, lower(address), account_id);
CREATE INDEX IF NOT EXISTS emails_by_pending ON state.emails (role, lower(pending))
  WHERE address IS NULL;

CREATE TABLE IF NOT EXISTS state.sign_ups (
  buyer_id   bigint  PRIMARY KEY,
  address    text    COLLATE "C" NOT NULL,
  has_bought boolean NOT NULL
);
CREATE INDEX IF NOT EXISTS sign_ups_by_address
  ON state.sign_ups (lower(address), has_bought, buyer_id);

CREATE TABLE IF NOT EXISTS state.former_emails (
  role          text    COLLATE "C" NOT NULL,
  account_id    bigint  NOT NULL,
  number        integer NOT NULL,
  address       text    COLLATE "C" NOT NULL,
  expires_at_ms bigint  NOT NULL,
  PRIMARY KEY (role, account_id, number)
);
CREATE INDEX IF NOT EXISTS former_emails_by_expiry ON state.former_emails (expires_at_ms);

CREATE TABLE IF NOT EXISTS state.mailed_before (
  id text COLLATE "C" PRIMARY KEY
);

CREATE TABLE IF NOT EXISTS state.outbox (
  message_id  text    COLLATE "C" PRIMARY KEY,
  serial      bigint  NOT NULL,
  role        text    COLLATE "C" NOT NULL,
  account_id  bigint  NOT NULL,
  is_given_up boolean NOT NULL,
  sealed      text    COLLATE "C" NOT NULL,
  kept_at_ms  bigint  NOT NULL
);

-- Which buyer server does a kind of work.
CREATE TABLE IF NOT EXISTS state.claims (
  work             text   COLLATE "C" PRIMARY KEY,
  holder           text   COLLATE "C" NOT NULL,
  claimed_until_ms bigint NOT NULL
) WITH (fillfactor = 10);

CREATE TABLE IF NOT EXISTS state.item_reports (
  item_id        text   COLLATE "C" NOT NULL,
  buyer_id       bigint NOT NULL,
  serial         bigint NOT NULL,
  reason         text   COLLATE "C" NOT NULL,
  reported_at_ms bigint NOT NULL,
  guest          jsonb,
  PRIMARY KEY (item_id, buyer_id)
);
CREATE INDEX IF NOT EXISTS item_reports_by_age ON state.item_reports (serial);
CREATE INDEX IF NOT EXISTS item_reports_by_buyer ON state.item_reports (buyer_id);

-- At most one row. settings/tables.ts explains this table and the next two.
CREATE TABLE IF NOT EXISTS state.settings (
  one                   boolean PRIMARY KEY CHECK (one),
  name                  text    COLLATE "C" NOT NULL,
  colour                text    COLLATE "C" NOT NULL,
  categories            jsonb   NOT NULL,
  sellers_need_approval boolean NOT NULL,
  logo_hash             text    COLLATE "C" NOT NULL,
  pages                 jsonb   NOT NULL,
  sellers_need_setup    boolean,
  front_page            jsonb
);

CREATE TABLE IF NOT EXISTS state.logos (
  hash  text  COLLATE "C" PRIMARY KEY,
  type  text  COLLATE "C" NOT NULL,
  bytes bytea NOT NULL
);

CREATE TABLE IF NOT EXISTS state.legal_pages (
  slug  text COLLATE "C" PRIMARY KEY,
  title text COLLATE "C" NOT NULL,
  text  text COLLATE "C" NOT NULL
);

-- lost-payments/tables.ts explains it.
CREATE TABLE IF NOT EXISTS state.lost_payments (
  id            text   COLLATE "C" PRIMARY KEY,
  kind          text   COLLATE "C" NOT NULL,
  purchase_id   text   COLLATE "C" NOT NULL,
  checkout_id   text   COLLATE "C" NOT NULL,
  refund_id     text   COLLATE "C" NOT NULL,
  amount        bigint NOT NULL,
  amount_left   bigint NOT NULL,
  charged_at_ms bigint NOT NULL,
  found_at_ms   bigint NOT NULL,
  booked        jsonb  NOT NULL,
  undone        jsonb,
  state         text   COLLATE "C" NOT NULL,
  credits       jsonb  NOT NULL
);
CREATE INDEX IF NOT EXISTS lost_payments_by_purchase ON state.lost_payments (purchase_id);

-- office/tables.ts explains this table and the rest.
CREATE TABLE IF NOT EXISTS state.operators (
  username_key  text   COLLATE "C" PRIMARY KEY,
  username      text   COLLATE "C" NOT NULL,
  password_hash text   COLLATE "C" NOT NULL,
  created_at_ms bigint NOT NULL
);

CREATE TABLE IF NOT EXISTS state.operator_sessions (
  token_hash    text   COLLATE "C" PRIMARY KEY,
  username_key  text   COLLATE "C" NOT NULL,
  expires_at_ms bigint NOT NULL
);

CREATE TABLE IF NOT EXISTS state.operator_totp (
  username_key     text   COLLATE "C" PRIMARY KEY,
  sealed           text   COLLATE "C" NOT NULL,
  used_step        bigint NOT NULL,
  wrong_codes      bigint NOT NULL,
  blocked_until_ms bigint NOT NULL
);

CREATE TABLE IF NOT EXISTS state.actions (
  serial     bigint  PRIMARY KEY,
  at_ms      bigint  NOT NULL,
  operator   text    COLLATE "C" NOT NULL,
  action     text    COLLATE "C" NOT NULL,
  subject    text    COLLATE "C" NOT NULL,
  note       text    COLLATE "C" NOT NULL,
  role       text    COLLATE "C",
  account_id bigint,
  is_done    boolean NOT NULL
);
CREATE INDEX IF NOT EXISTS actions_by_account ON state.actions (role, account_id, serial);
CREATE INDEX IF NOT EXISTS actions_by_subject ON state.actions (action, subject);

CREATE TABLE IF NOT EXISTS state.sales_by_hour (
  start_ms  bigint PRIMARY KEY,
  purchases bigint NOT NULL,
  amount    bigint NOT NULL,
  refunded  bigint NOT NULL
);

-- The rest is for the office's search (office/search.ts). It has no rows of its own, so whatever
-- erases a name takes it out of these indexes, too.
--
-- A name without case, accents and punctuation, from one of its words on and then from its start:
-- "Anna Maria Müller" gives annamariamuller, mariamulleranna and mullerannamaria. The words 4 and 5
-- of a longer name are its last two. Null: it has no such word. The locale has no say in it.
-- Indexes keep its results, so a change needs a migration that drops it with CASCADE.
CREATE OR REPLACE FUNCTION state.name_key(name text, word integer) RETURNS text
LANGUAGE plpgsql IMMUTABLE STRICT AS $$
DECLARE
  plain text COLLATE "C" := name;
  words text[];
  place integer;
BEGIN
  IF octet_length(plain) > length(plain) THEN
    plain := regexp_replace(normalize(plain, NFKD),
      '[\u0300-\u036f\u0591-\u05bd\u0640\u064b-\u065f\u200b-\u200d\ufe00-\ufe0f]', '', 'g');
  END IF;
  IF octet_length(plain) > length(plain) THEN
    plain := translate(plain,
      'ØøĐđÐðĦħŁłŦŧƏəŊŋı’‘ʼʻΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩςکیى'
        'АБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЂЄЅІЈЉЊЋЏҐҒҚҢҮҰҺӘӨ'
        'ԱԲԳԴԵԶԷԸԹԺԻԼԽԾԿՀՁՂՃՄՅՆՇՈՉՊՋՌՍՎՏՐՑՒՓՔՕՖ',
      'ooddddhhlltteenni````αβγδεζηθικλμνξοπρστυφχψωσكيي'
        'абвгдежзиклмнопрстуфхцчшщъыьэюяђєѕіјљњћџґғқңүұһәө'
        'աբգդեզէըթժիլխծկհձղճմյնշոչպջռսվտրցւփքօֆ');
    plain := replace(replace(replace(replace(plain, 'ß', 'ss'), 'ẞ', 'ss'), 'Æ', 'ae'), 'æ', 'ae');
    plain := replace(replace(replace(replace(plain, 'Œ', 'oe'), 'œ', 'oe'), 'Þ', 'th'), 'þ', 'th');
  END IF;
  plain := regexp_replace(lower(plain), '[`\u0027]s(?![a-z])', 's', 'g');
  words := array_remove(string_to_array(regexp_replace(plain,
    '[-!"&()+,./:;?`|\u0027\u00ab\u00b7\u00bb\u2010-\u2027\u3001\u3002\u30fb]', ' ', 'g'), ' '), '');
  -- A shop may be called "!!!".
  IF cardinality(words) = 0 THEN words := ARRAY[nullif(plain, '')]; END IF;
  IF word > cardinality(words) OR words[1] IS NULL THEN RETURN NULL; END IF;
  place := CASE WHEN word > 3 THEN greatest(word, cardinality(words) - 5 + word) ELSE word END;
  -- Decomposing can make a name too long for an index.
  RETURN left(array_to_string(words[place:] || words[:place - 1], ''), 64);
END $$;

DO $$ BEGIN FOR word IN 1..5 LOOP EXECUTE format($indexes$
  CREATE INDEX IF NOT EXISTS accounts_by_name_%1$s
    ON state.accounts (role, state.name_key(name, %1$s) COLLATE "C", id)
    WHERE username_key <> '' AND name <> 'Customer' AND state.name_key(name, %1$s) IS NOT NULL;
  CREATE INDEX IF NOT EXISTS addresses_by_name_%1$s
    ON state.addresses (state.name_key(recipient ->> 'name', %1$s) COLLATE "C", buyer_id)
    WHERE buyer_id IS NOT NULL AND state.name_key(recipient ->> 'name', %1$s) IS NOT NULL;
  CREATE INDEX IF NOT EXISTS notes_by_name_%1$s
    ON state.notes (state.name_key(details ->> 'collector', %1$s) COLLATE "C", buyer_id)
    WHERE details ->> 'collector' <> '' AND state.name_key(details ->> 'collector', %1$s) IS NOT NULL
$indexes$, word); END LOOP; END $$;

CREATE INDEX IF NOT EXISTS notes_by_email
  ON state.notes (lower((details ->> 'email') COLLATE "C"), buyer_id) WHERE details ->> 'email' <> '';
CREATE INDEX IF NOT EXISTS former_emails_by_address
  ON state.former_emails (role, lower(address), account_id);
