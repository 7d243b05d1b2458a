/** Gives the copies of fill.ts what a caller is found by. */

const firstNames = 'Anna Ben Clara David Émile Frida Greta Hugo Ida Jörg Karl Lena Maria Nils Olga'
const stems = 'Ba Dö Fi Gru Ha Ko Lü Ma Ne Pe Ri Schu Ta Vo We Zi'
const middles = 'ch ck ld ll mm nd rg rn st tz'
const endings = 'er el mann berg ner ing ke sen ski bach'

/** SQL for one of these words, by a hash of the buyer's id. */
function oneOf(words: string): string {
  const all = words.split(' ')
  const hash = `('x' || left(md5(copies.buyer_id || '${all[0]}'), 6))::bit(24)::int`
  return `('{${all.join(',')}}'::text[])[1 + ${hash} % ${all.length}]`
}

/** One of 15 first names, and one of 1,600 last names. The oldest buyer's name is unique. */
const name = `CASE WHEN n <= 5 THEN 'Ulrike Jäger-Quandt' ELSE
  ${oneOf(firstNames)} || ' ' || ${[stems, middles, endings].map(oneOf).join(' || ')} END`

const isPickup = 'n % 2 = 0'

/** Each buyer has an address, and collects every second purchase. */
export const callersInCustomers = [
  `UPDATE state.accounts SET name = 'Customer' FROM copies WHERE role = 'buyer' AND id = buyer_id`,
  `INSERT INTO state.addresses
   SELECT DISTINCT ON (copies.buyer_id) 'a' || copies.buyer_id, copies.buyer_id,
     recipient || jsonb_build_object('name', ${name}), 1, 1
   FROM copies, state.addresses`,
  `INSERT INTO state.notes SELECT purchase_id, 0, purchase_id, buyer_id, '',
     jsonb_build_object('collector', ${name}, 'email', '', 'notes', '[]'::jsonb)
   FROM copies WHERE ${isPickup}`,
]

export const callersInProducts = [
  `UPDATE state.seller_orders
   SET shipments = jsonb_set(shipments, '{0,trackingNumber}', to_jsonb('1Z 999 ' || serial))
   FROM copies WHERE id = serial AND NOT ${isPickup}`,
  `UPDATE state.seller_orders
   SET pickup = '{"storeId": 1, "name": "Quay", "where": ""}', address_id = NULL
   FROM copies WHERE id = serial AND ${isPickup}`,
]
