/** How the operator's commands read accounts, reasons and amounts, and how they write them. */
import {
  AMOUNT_MAX,
  commaAdvice,
  type Currency,
  formatAmount,
  formatMoney,
  isAmount,
  type Money,
  parseAmount,
} from '../../common/money.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { moneyColumn, type ShownColumn } from '../../roles/cli/output.ts'
import type { AccountNameBody } from '../api/bodies.ts'
import type { LeftOutBody } from '../api/money/bodies.ts'
import { leftOutTexts } from '../api/money/words.ts'
import type { AccountKey } from '../api/requests.ts'
import { accountNamed } from '../work/accounts.ts'
import type { CommandInput } from './command.ts'
import type { Connection } from './connection.ts'

/** With `id`, `seller` is a number. A username may be all digits, so that cannot be guessed. */
type SellerFlags = { readonly seller: string; readonly id?: boolean }

/** ACCOUNT_NOT_FOUND */
export async function sellerIdOf(
  connection: Connection,
  { seller, id }: SellerFlags,
): Promise<number> {
  if (!id) return (await accountNamed(connection.call(), { role: 'seller', username: seller })).id
  if (/^\d{1,15}$/.test(seller)) return Number(seller)
  throw new UsageError('With --id, give the number of the seller.')
}

/** In minor units. `name` is that of the flag or the argument. Throws UsageError. */
export function amountIn(text: string, name: string, { currencyDecimals }: Currency): number {
  const amount = parseAmount(text, currencyDecimals)
  if (amount !== undefined && isAmount(amount)) return amount
  const [least, most] = [1, AMOUNT_MAX].map((one) => formatAmount(one, currencyDecimals))
  const advice = amount === undefined ? commaAdvice(text, currencyDecimals) : ''
  throw new UsageError(`${name} must be an amount from ${least} to ${most}.${advice}`)
}

export const moneyText = ({ currencyDecimals }: Currency, money: Money): string =>
  formatMoney(money, currencyDecimals)

type Named = { readonly sellerId: number; readonly seller: AccountNameBody | null }

export function payeeText({ sellerId, seller }: Named): string {
  return seller?.username || (sellerId === 0 ? 'the marketplace' : `seller ${sellerId}`)
}

export const payeeColumn: ShownColumn<Named> = { title: 'seller', value: payeeText }

export const leftOutColumns: readonly ShownColumn<LeftOutBody>[] = [
  payeeColumn,
  moneyColumn('available', ({ available }) => available),
  { title: 'why', value: ({ why }) => leftOutTexts[why] },
]

export const byId = {
  as: '--id',
  help: 'the seller is given by number; 0 is the marketplace itself',
}

export type TypedSeller = { readonly seller: string; readonly byId?: boolean }

/** The `input` of a command about a seller's money. */
export async function bySeller(
  { seller, byId = false }: TypedSeller,
  connection: Connection,
): Promise<{ readonly id: number }> {
  return { id: await sellerIdOf(connection, { seller, id: byId }) }
}

export type TypedAccount = { readonly role: string; readonly username: string }

/** The `input` of a command about an account. */
export function byUsername(
  { role, username }: TypedAccount,
  connection: Connection,
): Promise<AccountKey> {
  return accountNamed(connection.call(), { role, username })
}

/** `--reason` is an operation's `reason` if the owner sees it, and its `note` if only operators do. */
export const reasonFlag = (help: string): CommandInput => ({
  as: '--reason <text>',
  label: '--reason',
  help,
})

export const noteFlag = reasonFlag('why; only for the record')

export const referenceHelp = "the bank's reference; the seller sees it"

/** The last argument of a command that writes CSV. */
export const fileArgument = { help: 'where to write it', default: '-' }
