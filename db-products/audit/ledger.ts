/**
 * The views of the sellers' ledgers. Each entry is checked against the one before it, so no
 * statement has to add up a whole ledger.
 */
import { HOUSE_SELLER } from '../../common/ids.ts'
import { oneRow, sumOf, type View } from '../../replication/audit/views.ts'
import { audited } from './records.ts'

const latestTotals = (condition: string): string =>
  `(SELECT totals FROM state.ledger WHERE ${condition} ORDER BY at_ms DESC, id DESC LIMIT 1)`

export const entries: View = {
  keyType: 'bigint',
  keys: ['SELECT id FROM state.ledger'],
  fields: {
    entry: oneRow(
      `SELECT ${audited.entries},
         ${latestTotals('seller_id = entry.seller_id AND (at_ms, id) < (entry.at_ms, entry.id)')}
           AS totals_before,
         (SELECT amount FROM state.payouts
          WHERE seller_id = entry.seller_id AND run_id = split_part(entry.reference, '-', 1)
         ) AS payout
       FROM state.ledger entry WHERE id = asked.key`,
    ),
  },
}

/**
 * No order has booked a lost payment that the operator keeps, or the cash that a till reports too
 * late. So their commission is only in the ledger.
 */
const commissionWithoutOrder = sumOf(
  "(change ->> 'commission')::bigint",
  `state.ledger WHERE seller_id = asked.key AND order_id IS NULL
     AND kind IN ('adjustment', 'set_aside')`,
)

const bookedSums = audited.booked.map((name) => {
  const others = name === 'commission' ? ` + ${commissionWithoutOrder}` : ''
  return `coalesce(sum((booked ->> '${name}')::bigint), 0)${others} AS ${name}`
})

/** The marketplace's own ledger has the fees of all orders. */
const bookedFees = `CASE WHEN asked.key = ${HOUSE_SELLER} THEN ${sumOf(
  'fee.value::bigint',
  "state.seller_orders, jsonb_each_text(fees) AS fee WHERE mode IS DISTINCT FROM 'set_aside'",
)} ELSE 0 END`

const payoutsThatAre = (state: string): string =>
  sumOf('amount', `state.payouts WHERE seller_id = asked.key AND state = '${state}'`)

/**
 * A payout takes all that is available, so it has the test money that was available then. An unclear
 * adjustment that takes money may have taken that, so it counts until the operator has decided.
 */
const testMoneyPaid = `(
  SELECT max(test_money) FROM (
    SELECT kind, reference, sum((change ->> 'available')::bigint) FILTER (
      WHERE sale.mode = 'set_aside' OR entry.mode = 'set_aside'
        OR (entry.mode = 'unclear' AND (change ->> 'adjusted')::bigint < 0)
    ) OVER (ORDER BY at_ms, entry.id) AS test_money
    FROM state.ledger entry LEFT JOIN state.seller_orders sale ON sale.id = order_id
    WHERE entry.seller_id = asked.key AND EXISTS (
      SELECT FROM state.seller_orders WHERE mode = 'set_aside' AND seller_id = asked.key)
  ) entry JOIN state.payouts
    ON (run_id, seller_id) = (split_part(entry.reference, '-', 1), asked.key)
  WHERE kind = 'payout' AND state IN ('open', 'paid') AND test_money > 0)`

export const ledgers: View = {
  keyType: 'bigint',
  keys: ['balances', 'ledger', 'payouts', 'seller_orders'].map(
    (table) => `SELECT seller_id FROM state.${table}`,
  ),
  fields: {
    balance: '(SELECT totals FROM state.balances WHERE seller_id = asked.key)',
    latest: latestTotals('seller_id = asked.key'),
    booked: oneRow(
      `SELECT ${bookedSums}, nullif(sum((booked ->> 'atPickup')::bigint), 0) AS "atPickup"
       FROM state.seller_orders JOIN state.order_books ON order_id = id WHERE seller_id = asked.key`,
    ),
    fees: bookedFees,
    payouts: oneRow(
      `SELECT ${payoutsThatAre('open')} AS "inTransit", ${payoutsThatAre('paid')} AS "paidOut"`,
    ),
    test_money_paid: testMoneyPaid,
  },
}

export const partnerPayments: View = {
  keyType: 'text',
  keys: ['SELECT id FROM state.partner_payments'],
  fields: {
    payment: oneRow(
      `SELECT ${audited.partnerPayments} FROM state.partner_payments WHERE id = asked.key`,
    ),
  },
}
