/** The office's response bodies about the marketplace as a whole, its operators and its mail. */
import { z } from 'zod'
import { category, fromZero, money, orNull, page, time } from '../../roles/api/bodies.ts'
import type { PaymentProvider } from '../../common/payment-state.ts'
import type { SiteSettings } from '../../roles/api/site-settings.ts'
import { accountName, missing } from './bodies.ts'

export const operator = z
  .object({
    username: z.string(),
    createdAt: time,
    hasTotp: z.boolean().meta({ description: 'Their login needs a one-time code.' }),
  })
  .meta({ id: 'Operator' })

export const totpSecret = z.object({
  totpSecret: z.string().meta({ description: 'In Base32, for SHA-1, 6 digits and 30 seconds.' }),
  uri: z.string().meta({ description: 'The same as an otpauth:// URI.' }),
  qrSvg: z.string().meta({ description: 'The URI as a QR code, in SVG.' }),
})

export const session = z.object({
  token: z.string().meta({ description: 'Send it as Authorization: Bearer.' }),
  operator,
  lastsSeconds: fromZero.meta({ description: 'Then it ends, whether or not it is used.' }),
})

const sales = {
  purchases: fromZero.meta({ description: 'Completed ones.' }),
  amount: money.meta({ description: 'What they have paid, with shipping.' }),
  refunded: money,
}

const counted = fromZero.meta({ description: 'It stops at 1,000.' })

export const overview = z.object({
  waiting: z.object({
    reviews: counted,
    unpaid: fromZero.meta({
      description: 'Purchases that wait for their buyers. It stops at 1,000.',
    }),
    reports: counted,
    unapprovedSellers: counted,
    lookAlikes: counted,
    mailsGivenUp: counted,
    mailsStuck: fromZero.meta({
      description: 'Postponed, or due for minutes. It stops at 100 for each group.',
    }),
    pausedPartners: z.array(z.string()),
    lateOrders: counted,
    claims: counted,
    failedRefunds: counted,
    lostDisputes: counted,
    payable: money.meta({ description: 'What a run of payouts would pay now.' }),
    openPayouts: fromZero,
    interruptedRuns: fromZero,
    payoutsLocked: z.boolean().meta({ description: 'Since a restore.' }),
    lostPayments: fromZero.meta({ description: 'A restore has lost their records.' }),
    lostAmount: money.meta({ description: 'Their sum.' }),
    paymentProblems: fromZero.nullable().meta({
      description: 'At Stripe, up to 15 minutes ago. Null: it has not answered.',
    }),
  }),
  timeZone: z.string(),
  days: z
    .array(z.object({ date: z.iso.date(), ...sales }))
    .meta({ description: 'Oldest first, with the empty ones. The last one is today.' }),
  total: z.object(sales),
  missing,
})

export const settings = z
  .object({
    name: z.string(),
    colour: z.string().nullable().meta({ description: '#rrggbb. Null: the default.' }),
    logo: z.string().nullable().meta({ description: 'A path at any office. It never changes.' }),
    categories: z.array(category).meta({ description: 'Until they are set: CATEGORY_NAMES.' }),
    sellersNeedApproval: z.boolean(),
    sellersNeedSetup: z.boolean(),
    front: z.object({
      headline: z.string(),
      text: z.string(),
      picture: z.string().optional().meta({ description: 'A path, like that of the logo.' }),
      sellWithUs: z.boolean(),
    }),
    pages: z.array(z.object({ slug: z.string(), title: z.string() })),
  })
  .meta({ id: 'Settings' })

export const legalPage = z.object({ slug: z.string(), title: z.string(), text: z.string() })

const keptMail = z.object({
  messageId: z.string(),
  keptAt: time,
  account: orNull(accountName),
  isGivenUp: z.boolean().meta({ description: 'False: there is no mail server.' }),
  canResend: z.boolean(),
  mail: z
    .object({
      to: z.string(),
      subject: z.string(),
      text: z.string(),
      html: z.string(),
      problem: z.string().nullable().meta({ description: 'Why it was given up.' }),
    })
    .nullable()
    .meta({ description: 'Null: it was sealed with another CLUSTER_SECRET.' }),
})

export const outbox = page(keptMail)

const dueMail = z.object({
  kind: z.string().meta({ examples: ['shipment'] }),
  account: orNull(accountName),
  causedAt: time,
  dueAt: time.meta({ description: 'Of the next attempt.' }),
  attempts: fromZero.meta({ description: 'That have failed.' }),
  problem: z.string().nullable().meta({ description: 'Of the last attempt.' }),
  isStuck: z.boolean(),
})

export const dueMails = z.object({
  items: z.array(dueMail).meta({ description: 'The first 100 of each group, oldest first.' }),
  count: fromZero.meta({ description: 'It stops at 10,000 for each group.' }),
  missing,
})

export type OperatorBody = z.infer<typeof operator>
export type TotpSecretBody = z.infer<typeof totpSecret>
export type OperatorSessionBody = z.infer<typeof session>
export type OverviewBody = z.infer<typeof overview>
export type SettingsBody = z.infer<typeof settings>
export type LegalPageBody = z.infer<typeof legalPage>
export type KeptMailBody = z.infer<typeof keptMail>
export type DueMailBody = z.infer<typeof dueMail>

/** What an office tells its page. It is part of the HTML, so it needs no login. */
export type OfficeSettings = Omit<SiteSettings, 'deskUrl' | 'shopUrl'> & {
  /** False: the first one has yet to be made, on the command line. */
  readonly hasOperators: boolean
  /** Then operators need one-time codes to move it. */
  readonly hasRealMoney: boolean
  readonly paymentProvider: PaymentProvider
  readonly shopUrl: string | null
  readonly deskUrl: string | null
}
