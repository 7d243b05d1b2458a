/**
 * SQL that gives a filled marketplace what the office looks for: names, pickups, and cases for
 * operators. What is rare is among the oldest rows, where a scan finds it last.
 */

/** Entries on a page of the office. So many reviews and sellers wait, whatever the size. */
export const pageSize = 20

/** The buyer with the rare name has the purchases 6 to 10. The even ones were collected. */
export const known = { buyerId: 2, shippedOrder: 7, collectedOrder: 8 }

const firstNames = 'Anna Ben Clara David Émile Frida Greta Hugo Ida Jörg Karl Lena Maria Nils Olga'
const stems = 'Ba Dö Fi Gru Ha Ko Lü Ma Ne Pe Ri Schu Ta Vo We Zi'
const middles = 'ch ck ld ll mm nd rg rn st tz'
const endings = 'er el mann berg ner ing ke sen ski bach'

/** One of these words, by the buyer's id. It changes after `every` buyers. */
function oneOf(words: string, every: number): string {
  const all = words.split(' ')
  return `('{${all.join(',')}}'::text[])[1 + buyer_id / ${every} % ${all.length}]`
}

/** One of 15 first names, and one of 1,600 last names. */
const name = `CASE buyer_id WHEN ${known.buyerId} THEN 'Ulrike Jäger-Quandt' ELSE
  ${oneOf(firstNames, 1)} || ' ' || ${oneOf(stems, 1)} ||
  ${oneOf(middles, 16)} || ${oneOf(endings, 160)} END`

const json = (value: object): string => `'${JSON.stringify(value)}'::jsonb`
const standing = (state: string): string =>
  json({ state, reason: '', revision: 1, isUntold: false })
const undecided = { lackedFacts: false, approvesAtLimit: false, decidedBy: '', note: '' }
const screening = (verdict: string): string => json({ verdict, rule: 'bench', ...undecided })

/** A page of the rows that follow the known ones. */
const isEarly = (id: string): string => `${id} BETWEEN 11 AND ${10 + pageSize}`
/** These, and every fiftieth. */
const isCase = (id: string): string => `(${isEarly(id)} OR ${id} % 50 = 0)`

/** Leaves room for the numbers that the groups give out later. */
const gap = 1_000_000

export const inCustomers = (orders: number): string => `
  UPDATE state.accounts SET standing = ${standing('suspended')}
  WHERE role = 'buyer' AND ${isCase('id')};
  INSERT INTO state.accounts
  SELECT copy.* FROM state.accounts AS model, generate_series(1, ${pageSize}) AS n,
    jsonb_populate_record(model, jsonb_build_object('id', ${gap} + n, 'username', 'new-' || n,
      'username_key', 'new-' || n, 'standing', ${standing('unapproved')})) AS copy
  WHERE model.role = 'seller' AND model.id = 1;
  INSERT INTO state.emails (role, account_id, address, revision)
  SELECT role, id, username || '@mail.example', 1 FROM state.accounts WHERE role = 'buyer'
  ON CONFLICT DO NOTHING;
  UPDATE state.addresses SET recipient = recipient || jsonb_build_object('name', ${name})
  WHERE buyer_id > 1;
  INSERT INTO state.notes
  SELECT id, 0, id, buyer_id, '',
    jsonb_build_object('collector', ${name}, 'email', '', 'notes', '[]'::jsonb)
  FROM state.purchases WHERE serial % 2 = 0 AND serial <= ${orders};
  UPDATE state.purchases SET screening = ${screening('allow')} WHERE ${isCase('serial')};
  -- Their time limit is far off, so no buyer server decides them.
  UPDATE state.purchases
  SET state = 'review', screening = ${screening('review')}, claim_expires_at_ms = 2 * stepped_at_ms
  WHERE ${isEarly('serial - 20')};
  INSERT INTO state.actions
    (serial, at_ms, operator, action, subject, note, role, account_id, is_done)
  SELECT ${gap} + serial, stepped_at_ms, '', 'set tier', 'buyer ' || buyer_id, '',
    'buyer', buyer_id, true
  FROM state.purchases WHERE serial % 10 = 1`

export const inProducts = (orders: number): string => `
  UPDATE state.items SET hidden = ${json({ by: 'item', reason: 'Counterfeit.' })}
  WHERE ${isCase('serial')} AND serial <= ${orders};
  UPDATE state.seller_orders
  SET shipments = jsonb_set(shipments, '{0,trackingNumber}', to_jsonb('1Z 999 ' || id))
  WHERE id % 2 = 1 AND id <= ${orders};
  UPDATE state.seller_orders
  SET pickup = ${json({ storeId: 1, name: 'Quay', where: '' })}, address_id = NULL
  WHERE id % 2 = 0 AND id <= ${orders}`
