/** `./agora commission`, `legal-details` and `receipt`. */
import { counted } from '../../../common/plural.ts'
import type { HouseDetailsBody, ManagedBalanceBody } from '../../../office/api/money/bodies.ts'
import * as work from '../../../office/work/money/balances.ts'
import { getSums } from '../../../office/work/money/sums.ts'
import { getReceipt } from '../../../office/work/orders.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { wholeReceipt } from '../../../roles/api/order-client.ts'
import { describeReceipt } from '../../../roles/cli/orders/receipt.ts'
import { describeFields, printResult } from '../../../roles/cli/output.ts'
import { given } from '../../../roles/server/wire.ts'
import { describeLegal } from '../../../seller/cli/money/details.ts'
import type { Connection } from '../connection.ts'
import { moneyText, payeeText, type SellerFlags, sellerIdOf } from '../../../office/cli/terms.ts'

function printRate(connection: Connection, balance: ManagedBalanceBody): void {
  const whose = balance.hasOwnCommission ? 'a rate of their own' : "the marketplace's rate"
  const text = `From now on, ${payeeText(balance)} pays ${balance.commissionPercent} %, ${whose}.`
  printResult(connection, balance, text)
}

export async function commission(
  connection: Connection,
  { seller, id }: Partial<SellerFlags>,
): Promise<void> {
  if (seller !== undefined) {
    const sellerId = await sellerIdOf(connection, { seller, id: id === true })
    return printRate(connection, await work.getBalance(connection.call(), sellerId))
  }
  const { commissionPercent, holdDays, sellers } = await getSums(connection.call())
  const fields = describeFields({
    commission: `${commissionPercent} % (COMMISSION_PERCENT), unless a seller has another rate`,
    'holding time': `${counted(holdDays, 'day')} (PAYOUT_HOLD_DAYS)`,
    'earned so far': moneyText(connection, sellers.commission),
  })
  printResult(connection, { commissionPercent, holdDays, earned: sellers.commission }, fields)
}

export async function setRate(
  connection: Connection,
  flags: SellerFlags,
  percent?: number,
): Promise<void> {
  const id = await sellerIdOf(connection, flags)
  printRate(connection, await work.setCommission(connection.call(), id, percent))
}

const SET_LEGAL = './agora legal-details set --name NAME --address LINE... --tax-percent RATE'

function printLegal(connection: Connection, details: HouseDetailsBody): void {
  const none = `The marketplace's own receipts have no legal name. To enter one: ${SET_LEGAL}`
  printResult(connection, details, details.legal ? describeLegal(details.legal) : none)
}

export async function showLegal(connection: Connection): Promise<void> {
  printLegal(connection, await work.getLegalDetails(connection.call()))
}

type LegalFlags = {
  readonly name?: string
  readonly address?: string[]
  readonly taxId?: string
  readonly taxPercent?: number
  readonly trader?: true
}

export async function setLegal(connection: Connection, flags: LegalFlags): Promise<void> {
  const changes = given({
    name: flags.name,
    addressLines: flags.address,
    taxId: flags.taxId,
    taxPercent: flags.taxPercent,
    isTrader: flags.trader,
  })
  if (Object.keys(changes).length === 0) throw new UsageError(`Say what to change: ${SET_LEGAL}`)
  const { legal } = await work.getLegalDetails(connection.call())
  const { name, addressLines, taxId, taxPercent, isTrader } = { ...legal, ...changes }
  if (name === undefined || addressLines === undefined || taxPercent === undefined) {
    throw new UsageError(`The first time, give all three: ${SET_LEGAL}`)
  }
  const wanted = { name, addressLines, taxId, taxPercent, isTrader }
  printLegal(connection, await work.setLegalDetails(connection.call(), wanted))
}

export async function receipt(connection: Connection, orderId: number): Promise<void> {
  const found = await wholeReceipt((query) => getReceipt(connection.call(), orderId, query))
  printResult(connection, found, describeReceipt(found, connection.currencyDecimals))
}
