/** The commands of `./agora balances`, `commission` and `legal-details`. */
import type { Command } from 'commander'
import { counted } from '../../../common/plural.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { byId, moneyText, sellerIdOf } from '../../../office/cli/terms.ts'
import {
  adjustBalance,
  printRate,
  releaseBankAccount,
  resetCommission,
  setCommission,
} from '../../../office/work/money/adjustments.ts'
import {
  getBalance,
  getSellerStatement,
  listBalances,
  listEntries,
} from '../../../office/work/money/balances.ts'
import { recordSellerPayment, setOwnBankAccount } from '../../../office/work/money/debts.ts'
import { getLegalDetails, setLegalDetails } from '../../../office/work/money/legal-details.ts'
import { getSums } from '../../../office/work/money/sums.ts'
import { getYearlyReport, getYearlySales } from '../../../office/work/money/years.ts'
import { describeFields, printResult } from '../../../roles/cli/output.ts'
import { addDeclared, addOfficeCommand, connected } from '../flags.ts'

export function addCommands(group: Command): void {
  if (group.name() === 'balances') addBalanceCommands(group)
  else if (group.name() === 'commission') addCommissionCommands(group)
  else addDeclared(group, getLegalDetails, setLegalDetails)
}

function addBalanceCommands(group: Command): void {
  addDeclared(group, getSums, listBalances, getBalance, listEntries)
  addDeclared(group, getSellerStatement, getYearlyReport, getYearlySales)
  addDeclared(group, adjustBalance, recordSellerPayment, setOwnBankAccount, releaseBankAccount)
}

function addCommissionCommands(group: Command): void {
  const description = "show the marketplace's rate, or a seller's"
  addOfficeCommand(group, 'show [seller]', description, { isDefault: true })
    .option(byId.as, byId.help)
    .action(connected(commission))
  addDeclared(group, setCommission, resetCommission)
}

async function commission(
  connection: Connection,
  seller: string | undefined,
  { id }: { readonly id?: boolean },
): Promise<void> {
  if (seller !== undefined) {
    const sellerId = await sellerIdOf(connection, { seller, id: id === true })
    return printRate(await getBalance.perform(connection.call(), { id: sellerId }), connection)
  }
  const { commissionPercent, holdDays, sellers } = await getSums.perform(connection.call())
  const fields = describeFields({
    commission: `${commissionPercent} % (COMMISSION_PERCENT), unless a seller has another rate`,
    'holding time': `${counted(holdDays, 'day')} (PAYOUT_HOLD_DAYS)`,
    'earned so far': moneyText(connection, sellers.commission),
  })
  printResult(connection, { commissionPercent, holdDays, earned: sellers.commission }, fields)
}
