/** The money that has moved for the statements of a consortium. The first group records it. */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { NOTE_LENGTH_MAX } from '../../common/ledger/entries.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import { month, partner } from '../trades/trades.ts'
import { changedReply, signedAmount } from './payees.ts'
import { type PartnerPaymentRow, partnerPayments } from './tables.ts'

const payment = z.object({
  id: field.purchaseId,
  partner,
  month,
  amount: signedAmount,
  reference: field.text(NOTE_LENGTH_MAX),
})

/** Operators enter them by hand, a few in a month. */
const paymentsSql = `
  SELECT * FROM state.partner_payments WHERE $1 IN ('', partner) AND $2 IN ('', month)
  ORDER BY recorded_at_ms, id`

export const partnerPaymentCalls = {
  /** None is ever removed. The opposite amount corrects a mistake. */
  recordPartnerPayment: command('recordPartnerPayment', {
    mustApply: true,
    callers: onlyOperator,
    route: 'chosen',
    shape: z.object({ payment }),
    async apply({ payment }, tables, recorded_at_ms) {
      const known = await tables.get(partnerPayments, { id: payment.id })
      if (known === undefined) tables.put(partnerPayments, { ...payment, recorded_at_ms })
      return succeed({})
    },
    reply: changedReply,
  }),

  listPartnerPayments: query({
    callers: onlyOperator,
    route: 'chosen',
    shape: z.object({ partner: partner.or(z.literal('')), month: month.or(z.literal('')) }),
    async answer(request, { pool }) {
      const values = [request.partner, request.month]
      const found = await selectRows<PartnerPaymentRow>(
        pool,
        'partner payments',
        paymentsSql,
        values,
      )
      return {
        payments: found.map(({ recorded_at_ms, ...one }) => ({
          ...one,
          recordedAtMs: recorded_at_ms,
        })),
      }
    },
  }),
}
