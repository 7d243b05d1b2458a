/**
 * The operator's decisions about a lost payment. Each is recorded before money moves, and each
 * step after that can be repeated. So the same decision finishes one that was interrupted.
 */
import { AppError } from '../../../../common/errors.ts'
import { HOUSE_SELLER } from '../../../../common/ids.ts'
import { type Credit, creditedIn, type LostState } from '../../../../common/lost-payments.ts'
import { formatMoney } from '../../../../common/money.ts'
import { groupOfItem } from '../../../../common/product-groups.ts'
import { paymentsOf } from '../../../../purchases/payments/providers.ts'
import { printResult } from '../../../../roles/cli/output.ts'
import { unkeyedContext } from '../../../../roles/server/groups.ts'
import type * as api from '../../../api/money/lost-payments.ts'
import {
  lostDecision,
  type LostDecisionBody,
  lostKeeping,
  lostKey,
  lostRefund,
} from '../../../api/money/lost-payments.ts'
import * as requests from '../../../api/requests.ts'
import type { Connection } from '../../../cli/connection.ts'
import { finishing, withAuditLog } from '../../audit-log.ts'
import { operationsOf } from '../../define.ts'
import type { OfficeCall } from '../../office.ts'
import { moneyAt } from '../sums.ts'
import { canBePaid, findLost, planFor } from './list.ts'
import { follow, type Followed, modeOf } from './provider.ts'
import { advanceLost, lastRefundId, type LostPayment } from './records.ts'
import { areCreditsOf, creditsOf, sellerIdIn, type Share, sumOfShares } from './shares.ts'
import { countLostUnits, takenText } from './stock.ts'

const define = operationsOf('Lost payments')

type Outcome = api.LostDecisionBody['outcome']

const shown = (call: OfficeCall, amount: number): string =>
  formatMoney(moneyAt(call)(amount), call.office.config.currencyDecimals)

const stateTexts: Readonly<Record<LostState, string>> = {
  open: 'has just changed. Look at it again',
  refunding: 'is being refunded',
  keeping: 'is being kept',
  disputed: "is disputed. Answer that in Stripe's Dashboard",
  refunded: 'is refunded already',
  kept: 'was kept',
  written_off: 'was written off',
}

/** Throws ILLEGAL_TRANSITION unless it has one of these states. */
export function requireState({ id, state }: LostPayment, ...wanted: readonly LostState[]): void {
  if (wanted.includes(state)) return
  const message = `Nothing was changed, because ${id} ${stateTexts[state]}.`
  throw new AppError('ILLEGAL_TRANSITION', { message })
}

/** PURCHASE_NOT_FOUND, or ILLEGAL_TRANSITION if its kind cannot have this outcome. */
async function find(call: OfficeCall, id: string, outcome: Outcome): Promise<LostPayment> {
  const lost = await findLost(call, id)
  if ((lost.kind === 'refund') === (outcome === 'written_off')) return lost
  const message =
    lost.kind === 'refund'
      ? `${id} is a refund, which can only be written off.`
      : `${id} is a payment. Keep it, or refund it.`
  throw new AppError('ILLEGAL_TRANSITION', { message })
}

function recorded<Result>(
  call: OfficeCall,
  { action, lost, note }: { action: string; lost: LostPayment; note: string },
  work: () => Promise<Result>,
): Promise<Result> {
  const subject = `${lost.id}, ${shown(call, lost.amountLeft)}`
  return withAuditLog(call, { action, subject, note }, work)
}

const repeats = 'A repeat changes nothing, or finishes one that was interrupted.'

const lostNote = { help: 'why; only for the record', default: '' }

/** All that is left of it. */
export const refundLostPayment = define({
  route: 'POST /v1/lost-payments/{id}/refund',
  summary: 'Give a lost payment back',
  description: repeats,
  params: lostKey,
  body: lostRefund,
  answer: lostDecision,
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'NOT_REFUNDABLE', 'PAYMENT_UNAVAILABLE'],
  async run(call, { id, note, restock }) {
    const found = await find(call, id, 'refunded')
    const done = { id: found.id, outcome: 'refunded' } as const
    if (found.state === 'refunded') return { ...done, steps: [] }
    const { lost, details } = await follow(call, found)
    if (lost.state === 'refunded') return { ...done, steps: [] }
    requireState(lost, 'open', 'refunding')
    return await recorded(call, { action: 'refund lost payment', lost, note }, async () => {
      const decided = lost.state === 'open' ? await advanceLost(call, lost, 'refunding') : lost
      if (decided.state === 'refunded') return { ...done, steps: [] }
      requireState(decided, 'refunding')
      const steps = await giveBack(call, decided, details.amountLeft)
      await finishing('The buyer has the money. Repeat the refund to finish it.', async () => {
        steps.push(...(await takeSalesBack(call, decided, restock)))
        const putting = { ...call, groups: call.office.productGroups, restock }
        if (restock) steps.push(...(await countLostUnits({ lost: decided, details }, putting)))
        await advanceLost(call, decided, 'refunded', { amountLeft: 0 })
      })
      return { ...done, steps }
    })
  },
  command: {
    name: 'refund',
    description: 'give the money back',
    arguments: { id: '' },
    flags: { note: lostNote, restock: 'put its units back on sale' },
    print: printDecision,
  },
})

async function giveBack(call: OfficeCall, lost: LostPayment, amount: number): Promise<string[]> {
  if (amount === 0) return []
  const { purchaseId, checkoutId: id } = lost
  const payments = paymentsOf(call.office.providers, id === '' ? undefined : { id })
  const refund = { reference: lastRefundId(purchaseId), paymentReference: purchaseId }
  const answer = await payments.refundPayment(
    { ...refund, amount: moneyAt(call)(amount) },
    call.withDeadline().deadline,
  )
  if (answer === 'REFUNDED') return [`gave ${shown(call, amount)} back`]
  await advanceLost(call, lost, 'open')
  const message = `The provider has declined the refund, so ${lost.id} still waits for a decision.`
  throw new AppError('NOT_REFUNDABLE', { message })
}

/** The sellers who have an order lose its money, as in any refund. */
async function takeSalesBack(
  call: OfficeCall,
  { purchaseId, booked }: LostPayment,
  restock: boolean,
): Promise<string[]> {
  const own = booked.lines.filter(({ sender }) => sellerIdIn(sender) !== undefined)
  if (own.length === 0) return []
  const postageOf = booked.postage.map(({ sender }) => sender)
  for (const [place, group] of call.office.productGroups.entries()) {
    const lines = own.filter(({ itemId }) => groupOfItem(itemId) === place + 1)
    if (lines.length === 0) continue
    const refund = { refundId: lastRefundId(purchaseId), purchaseId, lines, postageOf, restock }
    await group.countRefund({ context: unkeyedContext(), ...refund }, call.withDeadline())
  }
  const goods = own.map(({ itemId, quantity }) => `${quantity} × ${itemId}`).join(', ')
  return [`counted ${goods} as refunded, ${restock ? 'to be sold again' : 'without restocking'}`]
}

export const keepLostPayment = define({
  route: 'POST /v1/lost-payments/{id}/keep',
  summary: 'Keep a lost payment, and credit its sellers',
  description: `The commission is that of today. ${repeats}`,
  params: lostKey,
  body: lostKeeping,
  answer: lostDecision,
  problems: [
    'PURCHASE_NOT_FOUND',
    'ILLEGAL_TRANSITION',
    'ACCOUNT_NOT_FOUND',
    'PAYMENT_UNAVAILABLE',
  ],
  async run(call, { id, note, shares: named }) {
    const found = await find(call, id, 'kept')
    const isDecided = found.state === 'keeping' || found.state === 'kept'
    const followed = isDecided ? undefined : await follow(call, found)
    const lost = followed?.lost ?? found
    requireKeepable(lost, named, 'open')
    const done = { id: lost.id, outcome: 'kept' } as const
    if (lost.state === 'kept') return { ...done, steps: [] }
    const credits = followed && lost.state === 'open' && (await creditsFor(call, followed, named))
    return await recorded(call, { action: 'keep lost payment', lost, note }, async () => {
      const decided = credits ? await advanceLost(call, lost, 'keeping', { credits }) : lost
      requireKeepable(decided, named)
      if (decided.state === 'kept') return { ...done, steps: [] }
      return await finishing('The money is kept. Repeat that to finish it.', async () => {
        const steps = [`kept ${shown(call, decided.amountLeft)}`]
        for (const one of decided.credits) steps.push(...(await credit(call, decided, one)))
        await advanceLost(call, decided, 'kept')
        return { ...done, steps }
      })
    })
  },
})

/** Throws ILLEGAL_TRANSITION if it was decided otherwise, also if only for other sellers. */
function requireKeepable(
  lost: LostPayment,
  named: readonly Share[] | undefined,
  ...undecided: readonly LostState[]
): void {
  requireState(lost, 'keeping', 'kept', ...undecided)
  if (lost.state === 'open' || named === undefined || areCreditsOf(named, lost.credits)) return
  const message = `Nothing was changed, because ${lost.id} was kept with other shares. To correct them, adjust the balances.`
  throw new AppError('ILLEGAL_TRANSITION', { message })
}

async function creditsFor(
  call: OfficeCall,
  followed: Followed,
  named: readonly Share[] | undefined,
): Promise<Credit[]> {
  const { toCredit, shares: known, unbooked } = await planFor(call, followed)
  const invalid = (message: string): AppError =>
    new AppError('INVALID_ARGUMENT', { message, fields: [{ path: 'shares', message }] })
  const shares = named ?? known
  if (shares === undefined) {
    throw invalid(`It is not known which sellers get the ${shown(call, toCredit)}. Name them.`)
  }
  if (sumOfShares(shares) !== toCredit) {
    const sum = shown(call, sumOfShares(shares))
    throw invalid(`The shares come to ${sum}, but must come to ${shown(call, toCredit)}.`)
  }
  for (const { sellerId } of named ?? []) {
    if (await canBePaid(call, sellerId)) continue
    throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no seller ${sellerId}.` })
  }
  return creditsOf(shares, unbooked)
}

async function credit(call: OfficeCall, lost: LostPayment, one: Credit): Promise<string[]> {
  const about = { paymentId: lost.id, purchaseId: lost.purchaseId, mode: modeOf(lost) }
  const { isNew, commission, taken } = await call.office.products.creditLostPayment(
    { context: unkeyedContext(), ...about, ...one, lines: [...one.lines] },
    call.withDeadline(),
  )
  if (!isNew) return []
  const payee = one.sellerId === HOUSE_SELLER ? 'the marketplace' : `seller ${one.sellerId}`
  const net = creditedIn([one]) - commission
  const less = commission > 0 ? `, after ${shown(call, commission)} of commission` : ''
  const units = taken.map((units) => takenText(units, one.lines))
  const isPaid = creditedIn([one]) > 0
  return [...(isPaid ? [`credited ${shown(call, net)} to ${payee}${less}`] : []), ...units]
}

export const writeOffLostRefund = define({
  route: 'POST /v1/lost-payments/{id}/write-off',
  summary: 'Let the marketplace bear a refund whose record is lost',
  description: 'No money moves. A repeat changes nothing.',
  params: lostKey,
  body: requests.withNote,
  answer: lostDecision,
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  async run(call, { id, note }) {
    const lost = await find(call, id, 'written_off')
    const done = { id: lost.id, outcome: 'written_off' } as const
    if (lost.state === 'written_off') return { ...done, steps: [] }
    await recorded(call, { action: 'write off lost refund', lost, note }, () =>
      advanceLost(call, lost, 'written_off'),
    )
    return { ...done, steps: [`wrote ${shown(call, lost.amountLeft)} off`] }
  },
  command: {
    name: 'write-off',
    description: 'let the marketplace bear a refund whose record is lost',
    arguments: { id: '' },
    flags: { note: lostNote },
    print: printDecision,
  },
})

export function printDecision(decision: LostDecisionBody, connection: Connection): void {
  const { id, outcome, steps } = decision
  const before = `${id} was ${outcome.replace('_', ' ')} already, so nothing was changed.`
  printResult(connection, decision, steps.length > 0 ? `${id}: ${steps.join('; ')}.` : before)
}
