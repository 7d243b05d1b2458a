/** Gives a seller their share of a lost payment that the operator keeps (decision 0083). */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { shareOf, WHOLE_PPM } from '../../common/ledger/rates.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { command, type Context } from '../declare.ts'
import * as field from '../fields.ts'
import { book, findPayee } from '../ledger/book.ts'
import { noteLive } from '../ledger/live.ts'
import { isTestAmongReal, lostSale, takeOffSale, type Units } from './lost-units.ts'

const NOTE = 'A sale that a restore has lost'

const lostCredit = ({ terms }: Context) =>
  lostSale
    .extend({
      paymentId: z.string().regex(/^[\x21-\x7e]{1,255}$/),
      sellerId: field.sellerId,
      goods: integer(0, AMOUNT_MAX),
      postage: integer(0, AMOUNT_MAX),
    })
    .transform((fields) => ({ ...fields, commissionPpm: terms.commissionPpm }))

type LostCredit = z.output<ReturnType<typeof lostCredit>>

/** `taken`: for each line whose item is there, the units that have left the stock. */
type Credited = { isNew: boolean; commission: number; taken: Units[] }

export const lostCreditCalls = {
  creditLostPayment: command('creditLostPayment', {
    mustApply: true,
    callers: onlyOperator,
    route: 'seller',
    shape: lostCredit,
    apply: credit,
    reply: (credited) => credited,
  }),
}

/** Once for each payment and seller. Test money never reaches a balance that is real. */
async function credit(
  command: LostCredit,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Credited>> {
  const { sellerId: seller_id, goods, postage, mode } = command
  const name = `lost payment ${command.paymentId} for ${seller_id}`
  if ((await lastNumber(name, tables)) > 0 || (await isTestAmongReal(mode, tables))) {
    return succeed({ isNew: false, commission: 0, taken: [] })
  }
  tables.put(counters, { name, value: 1 })
  if (mode === 'live') await noteLive(groupTimeMs, tables)
  const { commission_ppm } = await findPayee(seller_id, tables)
  const commission = shareOf(goods, commission_ppm ?? command.commissionPpm, WHOLE_PPM)
  const adjusted = goods + postage
  if (adjusted > 0) {
    const change = { adjusted, commission, available: adjusted - commission }
    const about = { reference: command.purchaseId, note: NOTE }
    await book({ seller_id, kind: 'adjustment', ...about, change }, tables)
  }
  return succeed({ isNew: true, commission, taken: await takeOffSale(command, tables) })
}
