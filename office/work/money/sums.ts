/** What all sellers' ledgers add up to, and who a run would not pay. */
import { type Amounts, earnedIn, owedIn } from '../../../common/ledger/entries.ts'
import { percentOf } from '../../../common/ledger/rates.ts'
import type { Money } from '../../../common/money.ts'
import { pagesFrom } from '../../../common/pages.ts'
import { counted } from '../../../common/plural.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { BalanceList__Output, LedgerSums__Output } from '../../../db-products/api.ts'
import { paymentModeOf } from '../../../integrations/stripe/config.ts'
import { modeOfKey } from '../../../purchases/payments/other-mode.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { describeFields, printResult, say } from '../../../roles/cli/output.ts'
import { amountsIn } from '../../../seller/server/money/messages.ts'
import * as body from '../../api/money/bodies.ts'
import { owedToSellers } from '../../api/money/owed.ts'
import { missingFeesText } from '../../api/money/words.ts'
import { sayMissing, section } from '../../cli/print.ts'
import { leftOutColumns, moneyText } from '../../cli/terms.ts'
import { operationsOf } from '../define.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import { type OfficeCall, Parts } from '../office.ts'

const define = operationsOf('Balances')

const LEFT_OUT_MAX = 100
const MISSING_FEES_MAX = 1_000

export function moneyAt({ office }: OfficeCall): (amount: number) => Money {
  return (amount) => ({ amount, currency: office.config.currency })
}

export function totalsBody(call: OfficeCall, given: Amounts | null): body.TotalsBody {
  const [money, totals] = [moneyAt(call), amountsIn(given)]
  return {
    pending: money(totals.pending),
    available: money(totals.available),
    inTransit: money(totals.inTransit),
    owed: money(owedIn(totals)),
    paidOut: money(totals.paidOut),
    atPickup: money(totals.atPickup),
    paidIn: money(totals.paidIn),
    commission: money(totals.commission),
    adjusted: money(totals.adjusted),
  }
}

/** Nothing is payable in test mode, because no run is made then. */
export async function readSums(call: OfficeCall): Promise<LedgerSums__Output> {
  const sums = await call.office.products.getLedgerSums({ context: {} }, call.withDeadline())
  const isTest = !sums.isLive && paymentModeOf(call.office.config) === 'test'
  return isTest ? { ...sums, payable: 0, payableSellers: 0 } : sums
}

export function readBalances(
  call: OfficeCall,
  afterSellerId: number,
  limit = PAGE_LIMIT_MAX,
): Promise<BalanceList__Output> {
  return call.office.products.listBalances(
    { context: {}, afterSellerId, limit },
    call.withDeadline(),
  )
}

export const getSums = define({
  route: 'GET /v1/sums',
  summary: 'Show what is owed to sellers, what a run would pay, and the commission',
  answer: body.sums,
  async run(call) {
    const parts = new Parts(call)
    const [sums, leftOut = [], ordersWithoutFee = 0] = await Promise.all([
      readSums(call),
      parts.read('Who is left out', (part) => findLeftOut(part, 1)),
      parts.read('The number of orders without a fee', countMissingFees),
    ])
    const money = moneyAt(call)
    return {
      sellers: totalsBody(call, sums.sellers),
      house: money(earnedIn(amountsIn(sums.house))),
      fees: money(amountsIn(sums.house).fees),
      ordersWithoutFee,
      payable: money(sums.payable),
      payableSellers: sums.payableSellers,
      debts: money(sums.debts),
      debtors: sums.debtors,
      leftOut,
      commissionPercent: percentOf(sums.commissionPpm),
      holdDays: sums.holdMs / DAY_MS,
      isLocked: sums.isLocked,
      missing: parts.missing,
    }
  },
  command: {
    name: 'sums',
    description: 'show what is owed, what a run would pay, and the commission',
    isDefault: true,
    print(found, connection) {
      const { sellers, payable, payableSellers } = found
      const { owed, pending, available, inTransit } = owedToSellers(found)
      const money = moneyText.bind(undefined, connection)
      const fields = describeFields({
        'owed to sellers': [
          money(owed),
          `${money(pending)} pending, ${money(available)} available, ${money(inTransit)} in transit`,
        ],
        'payable now': `${money(payable)} to ${counted(payableSellers, 'seller')}`,
        ...(found.debtors > 0 && {
          'owed to you': `${money(found.debts)} by ${counted(found.debtors, 'seller')}`,
        }),
        'paid out': money(sellers.paidOut),
        'commission earned': money(sellers.commission),
        ...((found.fees.amount !== 0 || found.ordersWithoutFee > 0) && {
          "Stripe's fees": [money(found.fees), ...missingFeesText(found)],
        }),
        'adjustments given': money(sellers.adjusted),
        'own items sold': money(found.house),
      })
      const leftOut = section(connection, 'A run would leave out', found.leftOut, leftOutColumns)
      printResult(connection, found, [fields, ...leftOut].join('\n\n'))
      if (found.isLocked) say('Payouts are locked since a restore: ./agora payouts lock')
      sayMissing(found)
    },
  },
})

async function countMissingFees(call: OfficeCall): Promise<number> {
  const { config, productGroups } = call.office
  if (config.stripe === undefined) return 0
  const wanted = { context: {}, mode: modeOfKey(config.stripe), limit: MISSING_FEES_MAX }
  const lists = await Promise.all(
    productGroups.map((group) => group.listMissingFees(wanted, call.withDeadline())),
  )
  return lists.flatMap(({ orders }) => orders).length
}

/** The first sellers who have money available, and whom a run with this minimum does not pay. */
export async function findLeftOut(call: OfficeCall, minimum: number): Promise<body.LeftOutBody[]> {
  const found: Omit<body.LeftOutBody, 'seller'>[] = []
  const pages = pagesFrom(
    0,
    (after) => readBalances(call, after),
    ({ balances, hasMore }) => (hasMore ? balances.at(-1)?.sellerId : null),
  )
  for await (const page of pages) {
    for (const { sellerId, totals, obstacle: own, isUnclear } of page.balances) {
      const obstacle = isUnclear ? 'unclear' : own
      const available = totals?.available ?? 0
      if (available <= 0 || (obstacle === '' && available >= minimum)) continue
      const why = obstacle === '' ? 'below_minimum' : (obstacle as body.LeftOutBody['why'])
      found.push({ sellerId, available: moneyAt(call)(available), why })
    }
    if (found.length >= LEFT_OUT_MAX) break
  }
  const first = found.slice(0, LEFT_OUT_MAX)
  const nameOf = await lookUpNames(call, first.map(sellerOf))
  return first.map((one) => ({ ...one, seller: nameOf(sellerOf(one)) }))
}
