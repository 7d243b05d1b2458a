/** Gives a seller their share of a lost payment that the operator keeps (decision 0083). */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { modes } from '../../common/ledger/modes.ts'
import { shareOf, WHOLE_PPM } from '../../common/ledger/rates.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { command, type Context } from '../declare.ts'
import * as field from '../fields.ts'
import { findItem } from '../items/rows.ts'
import { spareOf, withMoreForSale } from '../items/stock.ts'
import { items } from '../items/tables.ts'
import { book, findPayee } from '../ledger/book.ts'
import { isLive, noteLive } from '../ledger/live.ts'

/** As many as a cart holds. */
const LINES_MAX = 100

const NOTE = 'A sale that a restore has lost'

const line = z
  .object({ itemId: field.itemReference, quantity: field.lineQuantity })
  .transform(field.withItem)

const lostCredit = ({ terms }: Context) =>
  z
    .object({
      paymentId: z.string().regex(/^[\x21-\x7e]{1,255}$/),
      purchaseId: field.purchaseId,
      sellerId: field.sellerId,
      goods: integer(0, AMOUNT_MAX),
      postage: integer(0, AMOUNT_MAX),
      lines: z.array(line).max(LINES_MAX),
      mode: z.enum(modes),
    })
    .transform((fields) => ({ ...fields, commissionPpm: terms.commissionPpm }))

type LostCredit = z.output<ReturnType<typeof lostCredit>>

type Taken = { itemId: string; quantity: number }

/** `taken`: for each line whose item is there, the units that have left the stock. */
type Credited = { isNew: boolean; commission: number; taken: Taken[] }

export const lostCreditCalls = {
  creditLostPayment: command('creditLostPayment', {
    since: 26,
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
  if ((await lastNumber(name, tables)) > 0 || (mode === 'test' && (await isLive(tables)))) {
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

/** Units that are held, sold again or in a store stay where they are. */
async function takeOffSale({ lines }: LostCredit, tables: TableSession): Promise<Taken[]> {
  const taken: Taken[] = []
  for (const line of lines) {
    const item = await findItem(line.item, tables)
    if (item === undefined || item.origin) continue
    const quantity = Math.min(line.quantity, spareOf(item))
    if (quantity > 0) {
      tables.put(items, withMoreForSale({ ...item, put_up: item.put_up - quantity }, -quantity))
    }
    taken.push({ itemId: itemId(item.category, item.serial), quantity })
  }
  return taken
}
