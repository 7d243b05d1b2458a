/** The office's response bodies about balances, payouts, and problems at the payment provider. */
import { z } from 'zod'
import { paymentProviders } from '../../../common/payment-state.ts'
import { payoutObstacles, payoutStates } from '../../../common/ledger/payouts.ts'
import { fromOne, fromZero, money, orNull, purchaseId, time } from '../../../roles/api/bodies.ts'
import * as ofSellers from '../../../seller/api/money-bodies.ts'
import { accountName, missing } from '../bodies.ts'

const { signedMoney } = ofSellers
const percent = z
  .number()
  .min(0)
  .max(100)
  .meta({ examples: [7.5] })

const seller = orNull(accountName).meta({
  description: 'Null: the marketplace itself, or an account that a restore has lost.',
})

const totals = z
  .object({
    pending: signedMoney,
    available: signedMoney,
    inTransit: signedMoney.meta({ description: 'In payouts that are open.' }),
    owed: signedMoney.meta({ description: 'The sum of these three.' }),
    paidOut: signedMoney,
    atPickup: signedMoney.meta({ description: 'What buyers have paid to sellers at pickups.' }),
    paidIn: signedMoney.meta({ description: 'What sellers have paid the marketplace.' }),
    commission: signedMoney.meta({ description: 'What the marketplace has kept.' }),
    adjusted: signedMoney.meta({ description: 'What operators have added or taken.' }),
  })
  .meta({ id: 'LedgerTotals' })

const bankAccount = z.object({ ...ofSellers.bankAccount.shape, setAt: time })
const legalDetails = orNull(ofSellers.legalDetails)

export const houseDetails = z.object({
  legal: legalDetails.meta({ description: 'Null: they have not been entered.' }),
})

export const balance = z
  .object({
    sellerId: fromZero.meta({ description: '0: the marketplace itself.' }),
    seller,
    ...totals.shape,
    commissionPercent: percent.meta({ description: 'Of the next sale.' }),
    hasOwnCommission: z.boolean(),
    bank: bankAccount.nullable(),
    legal: legalDetails,
    obstacle: z.enum(payoutObstacles).nullable().meta({ description: 'Why runs leave it out.' }),
    payoutsWaitUntil: orNull(time).meta({ description: 'After a change of the bank account.' }),
  })
  .meta({ id: 'ManagedBalance' })

const leftOut = z
  .array(
    z.object({
      sellerId: fromOne,
      seller,
      available: money,
      why: z.enum([...payoutObstacles, 'below_minimum', 'unclear']),
    }),
  )
  .meta({ description: 'Sellers with available money whom a run does not pay. The first 100.' })

export const sums = z.object({
  sellers: totals,
  house: signedMoney.meta({ description: "What the marketplace's own items have earned." }),
  fees: signedMoney.meta({ description: 'What Stripe has charged for payments and disputes.' }),
  ordersWithoutFee: fromZero.meta({
    description: 'Orders whose fee is not booked yet. It stops at 1,000 in each products group.',
  }),
  payable: money.meta({ description: 'What a run without a minimum would pay now,' }),
  payableSellers: fromZero.meta({ description: 'and to how many.' }),
  debts: money.meta({ description: 'What sellers owe, such as the commission of pickups,' }),
  debtors: fromZero.meta({ description: 'and how many do.' }),
  leftOut,
  commissionPercent: percent.meta({ description: 'Of sellers without a rate of their own.' }),
  holdDays: z.number().min(0),
  isLocked: z.boolean().meta({ description: 'Payouts are locked since a restore.' }),
  missing,
})

export const payout = z
  .object({
    id: z.string().meta({ examples: ['R7K2M9XQ4T-7'] }),
    runId: z.string(),
    sellerId: fromOne,
    seller,
    amount: money,
    state: z.enum(payoutStates),
    bank: bankAccount.nullable().meta({
      description: 'As it was at the run. Null: it is erased, or the payout was entered later.',
    }),
    file: z.string().nullable().meta({ description: 'The bank file that has it. Null: none.' }),
    reference: z.string().meta({ description: 'Of the bank, once it is paid.' }),
    reason: z.string().meta({ description: 'Why it has bounced or was cancelled.' }),
    madeAt: time,
    markedAt: time.nullable(),
  })
  .meta({ id: 'ManagedPayout' })

const count = z.object({ payouts: fromZero, amount: money })

export const run = z
  .object({
    id: z.string().meta({ examples: ['R7K2M9XQ4T'] }),
    madeAt: time,
    minimum: money,
    isComplete: z.boolean().meta({ description: 'False: it was interrupted. Finish it.' }),
    isBeforeRestore: z.boolean().meta({
      description: 'It gets no file and cannot be finished. Its payouts may have been sent.',
    }),
    total: count,
    counts: z.object({ open: count, paid: count, bounced: count, cancelled: count }),
  })
  .meta({ id: 'PayoutRun' })

const fetched = z.object({
  serial: fromOne.meta({ description: 'Of its entry in the record.' }),
  at: time,
  operator: z.string().nullable().meta({ description: 'Null: the command line.' }),
  files: z.array(z.string()).nullable().meta({
    description:
      'Their names. Empty: it has not finished. Null: an earlier release has not recorded them.',
  }),
})

const warnings = z
  .array(
    z.object({
      payoutId: z.string(),
      seller,
      why: z.enum(['recently_changed', 'changed_since_run', 'suspended', 'bounced']),
    }),
  )
  .meta({ description: 'Open payouts to look at before they go to the bank.' })

const sepaObstacle = z.enum([
  'no_iban',
  'outside_sepa',
  'outside_eea',
  'name_not_latin',
  'too_large',
])

const sepaReasons = z.array(z.object({ payoutId: z.string(), why: sepaObstacle }))

const runFile = z.object({
  name: z.string().meta({
    description: 'Without .xml or .csv: an earlier release has not recorded the format.',
    examples: ['payouts-R7K2M9XQ4T.xml'],
  }),
  total: count,
  open: count,
})

export const runDetail = z.object({
  run,
  files: z.array(runFile).meta({ description: 'Those that have payouts. No payout is in two.' }),
  unfiled: z.object({ ...count.shape, reasons: sepaReasons }).meta({
    description: 'The open payouts that are in no file. `reasons`: why SEPA cannot pay some.',
  }),
  fetches: z.array(fetched).meta({ description: 'Who has asked for its files. Newest first.' }),
  warnings,
})

export const runMade = z.object({
  run,
  nothingToPay: z.string().nullable().meta({ description: 'Why it has no payouts, if so.' }),
  leftOut,
  missing,
})

const restOfSepa = z.object({
  name: z.string().meta({ examples: ['payouts-R7K2M9XQ4T-rest.csv'] }),
  text: z.string().meta({ description: 'CSV. Save it as UTF-8.' }),
  ...count.shape,
  reasons: sepaReasons,
})

export const bankFile = z.object({
  name: z.string().meta({ examples: ['payouts-R7K2M9XQ4T.csv'] }),
  text: z.string().meta({ description: 'CSV, or with `sepa` pain.001.001.09. Save it as UTF-8.' }),
  ...count.shape,
  rest: restOfSepa.nullable().meta({
    description: 'A second file, with the payouts that SEPA cannot pay. Pay them in another way.',
  }),
  warnings,
})

export const payoutMarked = z.object({
  payout,
  isChanged: z.boolean().meta({ description: 'False: it was so already.' }),
})

export const lock = z.object({
  isLocked: z.boolean(),
  reason: z.string().nullable().meta({ description: 'Null unless payouts are locked.' }),
  runsInDoubt: z.array(run).meta({
    description: 'Those from before a restore with open payouts. Only the bank knows their fate.',
  }),
  advice: z.string().nullable().meta({ description: 'What to do about these runs, if any.' }),
})

export const payoutsEntered = z.object({
  entered: count.meta({ description: 'Those that are now booked as paid.' }),
  known: fromZero.meta({ description: 'How many were booked as paid already.' }),
  problems: z
    .array(z.object({ line: fromOne, payoutId: z.string(), problem: z.string() }))
    .meta({ description: 'The lines that were not entered.' }),
  ignoredColumns: z
    .array(z.string())
    .meta({ description: 'The columns of the file that were not read.' }),
})

const paymentProblem = z
  .object({
    id: z.string().meta({ description: 'Of the refund or the dispute, at Stripe.' }),
    kind: z.enum([
      'refund_pending',
      'refund_failed',
      'refund_foreign',
      'refund_repeated',
      'dispute',
    ]),
    purchaseId,
    amount: money,
    at: time,
    detail: z.string().meta({ description: "Stripe's status or reason." }),
    dueAt: time.nullable().meta({ description: 'Until when a dispute can be answered.' }),
    advice: z.string().meta({ description: 'What has happened, and what to do.' }),
    url: z.string().meta({ description: "Where Stripe's Dashboard has it." }),
  })
  .meta({ id: 'PaymentProblem' })

export const paymentProblems = z.object({
  provider: z.enum(paymentProviders),
  items: z.array(paymentProblem).meta({ description: 'Newest first.' }),
  refundsMissing: z.boolean().optional().meta({
    description: 'True while some refunds are yet to be read from Stripe. Ask again later.',
  }),
})

export type TotalsBody = z.infer<typeof totals>
export type ManagedBalanceBody = z.infer<typeof balance>
export type HouseDetailsBody = z.infer<typeof houseDetails>
export type LeftOutBody = z.infer<typeof leftOut>[number]
export type SumsBody = z.infer<typeof sums>
export type ManagedPayoutBody = z.infer<typeof payout>
export type RunBody = z.infer<typeof run>
export type FetchBody = z.infer<typeof fetched>
export type RunFileBody = z.infer<typeof runFile>
export type BankWarningBody = z.infer<typeof warnings>[number]
export type RunDetailBody = z.infer<typeof runDetail>
export type RunMadeBody = z.infer<typeof runMade>
export type SepaObstacle = z.infer<typeof sepaObstacle>
export type BankFileBody = z.infer<typeof bankFile>
export type PayoutMarkedBody = z.infer<typeof payoutMarked>
export type LockBody = z.infer<typeof lock>
export type PayoutsEnteredBody = z.infer<typeof payoutsEntered>
export type PaymentProblemBody = z.infer<typeof paymentProblem>
export type PaymentProblemsBody = z.infer<typeof paymentProblems>
