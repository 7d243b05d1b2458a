/** The money that has moved for the statements of a consortium. The first products group has it. */
import { createHash } from 'node:crypto'
import { assert } from '../../../common/assert.ts'
import { AppError } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import { partnerCalled, readStatement } from '../../../integrations/consortium/operator.ts'
import type { PaidStatement, PartnerPayment } from '../../../integrations/consortium/views.ts'
import type { ProductGroup } from '../../../roles/server/groups.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { PartnerPaymentRequest } from '../../api/money/requests.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import type { OfficeCall } from '../office.ts'
import { keepTestMoneyOut } from './going-live.ts'
import { moneyAt } from './sums.ts'

/** `month`: in UTC, as in 2026-03. */
type StatementKey = { readonly name: string; readonly month: string }

function firstGroup({ office }: OfficeCall): ProductGroup {
  const [first] = office.productGroups
  assert(first !== undefined, 'there is a products group')
  return first
}

/** Oldest first. */
async function readPayments(
  call: OfficeCall,
  { name: partner, month }: StatementKey,
): Promise<PartnerPayment[]> {
  const request = { context: {}, partner, month }
  const { payments } = await firstGroup(call).listPartnerPayments(request, call.withDeadline())
  return payments.map(({ id, amount, reference, recordedAtMs }) => {
    return { id, amount, reference, recordedAt: timeOf(recordedAtMs) }
  })
}

export async function readPaidStatement(
  call: OfficeCall,
  key: StatementKey,
): Promise<PaidStatement> {
  const home = await call.office.home()
  await partnerCalled(home, key.name)
  // Not afterwards: a silent partner uses up the time of the request.
  const payments = await readPayments(call, key)
  const statement = await readStatement(home, key.name, key.month)
  const { buying, selling } = statement.ours
  const paid = payments.reduce((sum, { amount }) => sum + amount, 0)
  return { ...statement, payments, paid, left: buying.amount - selling.amount - paid }
}

/** The same amount in the other direction corrects a mistake. ID_TAKEN, PAYOUT_REFUSED. */
export async function bookPartnerPayment(
  call: OfficeCall,
  { direction, amount: size, reference, ...key }: StatementKey & PartnerPaymentRequest,
): Promise<PartnerPayment> {
  const { name: partner, month } = key
  await keepTestMoneyOut(call)
  await partnerCalled(await call.office.home(), partner)
  const amount = direction === 'paid' ? size : -size
  // So it also counts once if another operator enters it, too.
  const unique = createHash('sha256').update(JSON.stringify([partner, month, amount, reference]))
  const id = `p${unique.digest('base64url').slice(0, 22)}`
  const sum = formatMoney(moneyAt(call)(size), call.office.config.currencyDecimals)
  const note = `${direction} ${sum} for ${month}: ${reference}`
  const entry = { action: 'record payment', subject: `partner ${partner}`, note }
  const isKnown = (await readPayments(call, key)).some((one) => one.id === id)
  await withAuditLog(call, entry, async ({ context }) => {
    const write = { context: context('pay'), payment: { id, partner, month, amount, reference } }
    const { replayed } = await firstGroup(call).recordPartnerPayment(write, call.withDeadline())
    if (!isKnown || replayed) return
    const message = 'This payment is recorded already. If it is another, give another reference.'
    throw new AppError('ID_TAKEN', { message })
  })
  const payments = await finishing('The payment is recorded.', () => readPayments(call, key))
  const payment = payments.find((one) => one.id === id)
  assert(payment !== undefined, 'no payment is ever removed')
  return payment
}
