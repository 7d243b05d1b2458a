/** The commands of `./agora lost-payments`. */
import { AppError } from '../../../common/errors.ts'
import type {
  LostDecisionBody,
  LostKeepingRequest,
  LostPaymentBody,
  LostRefundRequest,
} from '../../../office/api/money/lost-payments.ts'
import * as decisions from '../../../office/work/money/lost/decide.ts'
import { listLostPayments, toCreditOf } from '../../../office/work/money/lost/list.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { describeFields, printResult, say, shownTime } from '../../../roles/cli/output.ts'
import type { Connection } from '../connection.ts'
import type { ListFlags } from '../flags.ts'
import { readList } from '../../../office/cli/print.ts'
import { amountIn, moneyText, payeeText, sellerIdOf } from '../../../office/cli/terms.ts'

export async function list(connection: Connection, flags: ListFlags): Promise<void> {
  const found = await readList(flags, (page) => listLostPayments(connection.call(), page))
  const { items, cursor } = found
  if (items.length === 0 && !connection.json) return say('No lost payment waits for a decision.')
  printResult(connection, found, items.map((one) => describe(connection, one)).join('\n\n'))
  if (connection.json) return
  for (const sentence of new Set(items.flatMap(({ missing }) => missing))) say(sentence)
  if (cursor !== null) say(`For more: --cursor '${cursor}'`)
}

function describe(connection: Connection, lost: LostPaymentBody): string {
  const { id, amount, charged, paidAt, cardLast4, buyer, address, shipping, shares, url } = lost
  const shown = (money: LostPaymentBody['amount']): string => moneyText(connection, money)
  const goods = lost.lines.map((line) => {
    const { quantity, name, itemId, price, sellerId, seller, onSale } = line
    const from = sellerId === null ? 'a partner' : payeeText({ sellerId, seller })
    return `${quantity} × ${name ?? 'item'} (${itemId}) at ${shown(price)}, from ${from}${onSale === null ? '' : `; ${onSale} for sale now`}`
  })
  if (shipping.amount > 0) goods.push(`${shown(shipping)} of shipping`)
  const credits = shares?.map((share) => `${shown(share.amount)} to ${payeeText(share)}`) ?? []
  const rest = amount.amount < charged.amount ? `, left of ${shown(charged)}` : ''
  const fields = {
    [lost.kind.replace('_', ' ')]: id,
    purchase: lost.purchaseId === id ? '' : lost.purchaseId,
    amount: `${shown(amount)}${rest}${lost.isTest ? ' (test money)' : ''}`,
    paid: [paidAt && shownTime(paidAt), cardLast4 && `card ending in ${cardLast4}`]
      .filter(Boolean)
      .join(', '),
    buyer: [buyer?.name, buyer?.email].filter(Boolean).join(', '),
    'ship to': address,
    for: lost.description ?? goods,
    'if kept': credits.length > 0 ? `${credits.join(', ')}, less commission` : '',
    'at Stripe': url ?? '',
    'what to do': [lost.advice, ...commandsFor(lost)],
  }
  return describeFields(Object.fromEntries(Object.entries(fields).filter(([, one]) => one.length)))
}

function commandsFor({ id, kind, state, shares }: LostPaymentBody): string[] {
  const command = (name: string): string => `./agora lost-payments ${name} ${id}`
  if (kind === 'refund') return [command('write-off')]
  if (state !== 'open') return [command(state === 'keeping' ? 'keep' : 'refund')]
  return [`${command('keep')}${shares === null ? ' --seller NAME' : ''}`, command('refund')]
}

function printDecision(connection: Connection, decision: LostDecisionBody): void {
  const { id, outcome, steps } = decision
  const before = `${id} was ${outcome.replace('_', ' ')} already, so nothing was changed.`
  printResult(connection, decision, steps.length > 0 ? `${id}: ${steps.join('; ')}.` : before)
}

export async function refund(
  connection: Connection,
  id: string,
  request: LostRefundRequest,
): Promise<void> {
  printDecision(connection, await decisions.refundLostPayment(connection.call(), id, request))
}

export async function writeOff(connection: Connection, id: string, note: string): Promise<void> {
  printDecision(connection, await decisions.writeOffLostRefund(connection.call(), id, { note }))
}

type KeepFlags = {
  /** Each is `NAME`, `NAME=AMOUNT` or `NAME=AMOUNT+SHIPPING`. */
  readonly seller?: readonly string[]
  readonly id?: boolean
  readonly note: string
}

export async function keep(connection: Connection, id: string, flags: KeepFlags): Promise<void> {
  const shares = await sharesIn(connection, id, flags)
  const request = { note: flags.note, ...(shares && { shares }) }
  try {
    printDecision(connection, await decisions.keepLostPayment(connection.call(), id, request))
  } catch (error) {
    const lacksShares = error instanceof AppError && error.fields[0]?.path === 'shares'
    if (!lacksShares || shares !== undefined) throw error
    throw new UsageError(`${error.message} Add --seller NAME, or --seller NAME=AMOUNT for each.`)
  }
}

async function sharesIn(
  connection: Connection,
  paymentId: string,
  { seller: given, id = false }: KeepFlags,
): Promise<LostKeepingRequest['shares']> {
  if (given === undefined) return undefined
  const shares = []
  for (const text of given) {
    const [, seller = text, goods, postage] = /^(.+)=([^=+]*)(?:\+([^=]*))?$/.exec(text) ?? []
    if (goods === undefined && given.length > 1) {
      throw new UsageError(`With several sellers, give each an amount, as in ${seller}=12.50.`)
    }
    const shipping = postage === undefined ? 0 : amountIn(postage, 'The shipping', connection)
    const amount =
      goods === undefined
        ? await toCreditOf(connection.call(), paymentId)
        : amountIn(goods, 'The share of a seller', connection) + shipping
    const sellerId = await sellerIdOf(connection, { seller, id })
    if (amount > 0) shares.push({ sellerId, amount, shipping })
  }
  return shares
}
