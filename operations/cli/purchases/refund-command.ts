/** The flags of `./agora refund`, and which of them fit an order and which a purchase. */
import { type Command, InvalidArgumentError } from 'commander'
import { parseItemId } from '../../../common/ids.ts'
import type { UnitSource } from '../../../common/orders/refunds.ts'
import type { OrderUnits } from '../../../roles/api/orders.ts'
import {
  hasUnits,
  namesRefund,
  type RefundFlags,
  refundOptions,
} from '../../../roles/cli/orders/refund-flags.ts'
import { addRestockFlags } from '../../../roles/cli/orders/restock.ts'
import { unitSourceOption } from '../../../roles/cli/orders/unit-source.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { addOfficeCommand, collect, type OfficeFlags, runConnected } from '../flags.ts'

type Flags = OfficeFlags &
  Omit<RefundFlags, 'postage'> & {
    /** For an order it is an amount, and for a purchase these are sellers. */
    readonly postage?: string[]
    readonly line?: OrderUnits[number][]
    readonly from?: UnitSource
    readonly note?: string
    readonly again?: boolean
  }

/** Flags that do not fit, each with what to use instead. */
type Misfits = Readonly<Partial<Record<keyof Flags, string>>>

const notForOrders: Misfits = {
  line: 'Use --shipped or --open.',
  from: 'Use --shipped or --open.',
  note: 'Use --reason, which the buyer and the seller see.',
}

const notForPurchases: Misfits = {
  shipped: 'Use --line with --from shipped.',
  open: 'Use --line with --from open.',
  amount: 'To see the orders of a purchase: ./agora find PURCHASE',
  reason: 'Use --note, which only operators see.',
}

const help = `
Examples:
  ./agora refund 12 --shipped 2-1=1 --restock   one unit of order 12
  ./agora refund 12 --amount 2-1=3              3.00 off one of its lines
  ./agora refund 12 --postage 4.50              4.50 of its shipping
  ./agora refund PURCHASE                       all that is left of a purchase

To see what is left: ./agora decide show ORDER, or ./agora find PURCHASE`

export function addRefundCommand(program: Command): void {
  const command = addOfficeCommand(program, 'refund', 'refund a part of an order, or a purchase')
    .argument('<order|purchase>', "an order's number, or a purchase's id")
    .option(
      '--postage <amount|seller>',
      'of an order: so much of its shipping. Of a purchase: all the shipping of this seller, as in ' +
        '7 or nord/3; may be repeated',
      collect(String),
    )
  addRestockFlags(command)
  command
    .option('--again', 'do not ask if an operator has made the same refund within a day')
    .optionsGroup('For an order:')
  for (const option of refundOptions()) command.addOption(option)
  command
    .option('--reason <text>', 'why; the buyer and the seller see it')
    .optionsGroup('For a purchase (without --line and --postage: all that is left):')
    .option('--line <item=units>', 'only these, as in 2-1=3; may be repeated', collect(parseLine))
    .addOption(unitSourceOption())
    .option('--note <text>', 'why; only for the record')
    .addHelpText('after', help)
    // The id of a purchase begins with a letter.
    .action((operand: string, flags: Flags) =>
      /^\d+$/.test(operand)
        ? refundOrder(command, Number(operand), flags)
        : refundPurchase(command, operand, flags),
    )
}

function parseLine(text: string): OrderUnits[number] {
  const [, itemId = '', units = ''] = /^(.*)=(.*)$/.exec(text) ?? []
  if (parseItemId(itemId) !== undefined) return { itemId, quantity: wholeNumber(1)(units) }
  throw new InvalidArgumentError('Expected an item and its units, as in 2-1=3.')
}

function refuseMisfits(command: Command, misfits: Misfits, why: string): void {
  for (const [name, advice] of Object.entries(misfits)) {
    if (command.getOptionValue(name) !== undefined)
      command.error(`error: --${name} ${why}. ${advice}`)
  }
}

function refundOrder(command: Command, id: number, flags: Flags): Promise<void> {
  refuseMisfits(command, notForOrders, `is for a purchase, and ${id} is an order`)
  const [postage, another] = flags.postage ?? []
  const wanted = { ...flags, postage }
  if (another !== undefined) command.error('error: For an order, --postage takes one amount.')
  if (!namesRefund(wanted)) {
    command.error(
      `error: Say what to refund of order ${id}: --shipped, --open, --amount or --postage.`,
    )
  }
  if (flags.restock && !hasUnits(wanted))
    command.error('error: --restock needs --shipped or --open.')
  return runConnected(flags, async (to) => (await refunds()).refundPartOfOrder(to, id, wanted))
}

function refundPurchase(command: Command, id: string, flags: Flags): Promise<void> {
  refuseMisfits(command, notForPurchases, `is for an order, and ${id} is not an order's number`)
  const { line: lines, from, postage: postageOf, restock, note, again } = flags
  if (from && !lines) command.error('error: --from needs --line.')
  const wanted = { lines, from, postageOf, restock, note, again }
  return runConnected(flags, async (to) => (await refunds()).refundPurchase(to, id, wanted))
}

const refunds = () => import('./refunds.ts')
