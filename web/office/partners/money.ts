/** Amounts on the pages about partners. */
import { type Currency, formatMoney } from '../../../common/money.ts'

/** As in the terminal, so that amounts can be compared with those of a statement there. */
export const moneyIn =
  ({ currency, currencyDecimals }: Currency) =>
  (amount: number) =>
    formatMoney({ amount, currency }, currencyDecimals)
