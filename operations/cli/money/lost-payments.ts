/** The commands of `./agora lost-payments`. */
import type { Command } from 'commander'
import { AppError } from '../../../common/errors.ts'
import type {
  LostKeepingRequest,
  LostPaymentBody,
} from '../../../office/api/money/lost-payments.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { type ListFlags, readList } from '../../../office/cli/print.ts'
import { amountIn, moneyText, payeeText, sellerIdOf } from '../../../office/cli/terms.ts'
import {
  keepLostPayment,
  printDecision,
  refundLostPayment,
  writeOffLostRefund,
} from '../../../office/work/money/lost/decide.ts'
import { listLostPayments, toCreditOf } from '../../../office/work/money/lost/list.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { describeFields, printResult, say, shownTime } from '../../../roles/cli/output.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { addDeclared, addOfficeCommand, collect, connected } from '../flags.ts'

const keepHelp = `
Stripe usually knows the sellers. If not, name them. Their shares must add up to the payment.
Examples:
  ./agora lost-payments keep ID
  ./agora lost-payments keep ID --seller mara                             all of it
  ./agora lost-payments keep ID --seller mara=20+4.50 --seller tom=12     4.50 is for shipping`

export function addCommands(group: Command): void {
  addOfficeCommand(group, 'list', 'list those that wait, with what the provider knows', {
    isDefault: true,
  })
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 100)
    .option('--cursor <cursor>', 'go on where an earlier list has ended')
    .action(connected(list))
  addOfficeCommand(
    group,
    'keep <id>',
    'credit its sellers, less commission, and take its units off sale',
  )
    .option('--note <text>', 'why; only for the record', '')
    .option(
      '--seller <seller[=amount[+shipping]]>',
      'who gets it; may be repeated',
      collect(String),
    )
    .option('--id', 'the sellers are given by number; 0 is the marketplace itself')
    .addHelpText('after', keepHelp)
    .action(connected(keep))
  addDeclared(group, refundLostPayment, writeOffLostRefund)
}

async function list(connection: Connection, flags: ListFlags): Promise<void> {
  const found = await readList(flags, (page) => listLostPayments.perform(connection.call(), page))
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

type KeepFlags = {
  /** Each is `NAME`, `NAME=AMOUNT` or `NAME=AMOUNT+SHIPPING`. */
  readonly seller?: readonly string[]
  readonly id?: boolean
  readonly note: string
}

async function keep(connection: Connection, id: string, flags: KeepFlags): Promise<void> {
  const shares = await sharesIn(connection, id, flags)
  const request = { note: flags.note, ...(shares && { shares }) }
  try {
    printDecision(await keepLostPayment.perform(connection.call(), { id, ...request }), connection)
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
