/** The flags that say what to refund of an order, for its seller and for the operator. */
import { InvalidArgumentError, Option } from 'commander'
import { skuPattern } from '../../../common/ids.ts'
import type { OrderBody, OrderUnits } from '../../api/orders.ts'
import { UsageError } from '../failures.ts'
import { addUnits, itemIdIn, unitsOf } from './units.ts'

/** `item` is an id or a SKU. Without it, the amount is for the whole order. */
type TypedAmount = { readonly item: string | undefined; readonly text: string }

export type RefundFlags = {
  readonly shipped?: OrderUnits
  readonly open?: OrderUnits
  readonly amount?: readonly TypedAmount[]
  readonly postage?: string | undefined
  readonly restock?: boolean | undefined
  readonly reason?: string
  readonly force?: boolean
}

function addAmount(typed: string, before: readonly TypedAmount[] = []): TypedAmount[] {
  const [, item, text = typed] = /^(.*)=(.*)$/.exec(typed) ?? []
  if (item !== undefined && !skuPattern.test(item)) {
    throw new InvalidArgumentError('Expected an amount, or an item and its amount, as in 2-1=3.')
  }
  if (before.some((one) => one.item === item)) {
    throw new InvalidArgumentError(`Give only one amount for ${item ?? 'the whole order'}.`)
  }
  return [...before, { item, text }]
}

export const forceOption = (): Option =>
  new Option('--force', 'do not wait for a till that has accepted the units; they may have left')

/** `--shipped`, `--open`, `--amount` and `--force`. */
export function refundOptions(): Option[] {
  const units = (name: string, description: string): Option =>
    new Option(`--${name} <item=units>`, description).argParser(addUnits('seller'))
  return [
    units('shipped', 'shipped units, as in 2-1=3; may be repeated'),
    units('open', 'units that have not left; may be repeated'),
    new Option(
      '--amount <[item=]amount>',
      'money without units: 3 for the whole order, or 2-1=3 for one line; may be repeated',
    ).argParser(addAmount),
    forceOption(),
  ]
}

export const hasUnits = ({ shipped, open }: RefundFlags): boolean => (shipped ?? open) !== undefined

export const namesRefund = (flags: RefundFlags): boolean =>
  hasUnits(flags) || (flags.postage ?? flags.amount) !== undefined

type RefundRequest<Amount> = Record<'shipped' | 'open', OrderUnits[number][] | undefined> & {
  readonly postage: Amount | undefined
  readonly amount: Amount | undefined
  readonly amounts: { itemId: string; amount: Amount }[] | undefined
  readonly restock?: boolean
  readonly remark?: string
  readonly force?: boolean
}

/** `amountOf` reads an amount in the form that the API takes. Throws UsageError. */
export function refundRequest<Amount>(
  order: OrderBody,
  { shipped = [], open = [], amount: typed = [], postage, restock, reason, force }: RefundFlags,
  amountOf: (text: string) => Amount,
): RefundRequest<Amount> {
  const whole = typed.find(({ item }) => item === undefined)
  const amounts = typed.flatMap(({ item, text }) =>
    item === undefined ? [] : { itemId: itemIdIn(order, item), amount: amountOf(text) },
  )
  if (new Set(amounts.map(({ itemId }) => itemId)).size < amounts.length) {
    throw new UsageError('Give only one amount for each line.')
  }
  return {
    shipped: unitsOf(order, shipped)?.slice(),
    open: unitsOf(order, open)?.slice(),
    postage: postage === undefined ? undefined : amountOf(postage),
    amount: whole && amountOf(whole.text),
    amounts: amounts.length > 0 ? amounts : undefined,
    ...(restock && { restock }),
    ...(force && { force }),
    ...(reason !== undefined && { remark: reason }),
  }
}
