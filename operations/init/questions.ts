/** What `./agora init` asks, in this order. Each answer can also be given as a flag. */
import { isTestKey } from '../../integrations/stripe/config.ts'

export type Topic =
  | 'name'
  | 'currency'
  | 'shop'
  | 'desk'
  | 'payments'
  | 'stripeKey'
  | 'stripeWebhookSecret'
  | 'commission'
  | 'smtpUrl'
  | 'mailFrom'
  | 'operatorEmail'
  | 'backups'
  | 'backupRegion'
  | 'backupAccessKey'
  | 'backupSecretKey'

/** Empty or missing: none. */
export type Answers = Readonly<Partial<Record<Topic, string>>>

export type Question = {
  readonly flag: string
  readonly help: string
  readonly prompt: string
  /** The variables that it sets. Their problems are problems of this answer. */
  readonly variables: readonly string[]
  readonly isRequired?: boolean
  /** Checks what the configuration cannot. Returns what was expected instead. */
  readonly check?: (answer: string, earlier: Answers) => string | undefined
  /** For a secret: other users of the machine can see a flag, but not the environment. */
  readonly environment?: string
  readonly isMasked?: boolean
  /** Without it, it is always asked. `needs` is for the message about a needless flag. */
  readonly only?: { readonly when: (earlier: Answers) => boolean; readonly needs: string }
  readonly usual?: (earlier: Answers) => string
}

export const hasBucket = ({ backups = '' }: Answers): boolean => /^\w+:\/\//.test(backups)
export const hasStripe = ({ payments }: Answers): boolean => payments === 'stripe'

export function withoutRepository(answers: Answers): Answers {
  const { backups, backupRegion, backupAccessKey, backupSecretKey, ...others } = answers
  return others
}

const withBucket = { when: hasBucket, needs: 'a bucket in --backups' }
const withStripe = { when: hasStripe, needs: '--payments stripe' }
const withMail = { when: ({ smtpUrl }: Answers) => Boolean(smtpUrl), needs: '--smtp-url' }

/** `shop.example` for what somebody has copied from a browser: `https://Shop.example/`. */
export const hostIn = (answer = ''): string =>
  answer.toLowerCase().replace(/^https:\/\/|(:443)?\/?$/g, '')

export const questions: Readonly<Record<Topic, Question>> = {
  name: {
    flag: '--name <name>',
    help: 'the name in pages and emails',
    prompt: 'Name of the marketplace:',
    variables: ['SHOP_NAME'],
    isRequired: true,
  },
  currency: {
    flag: '--currency <code>',
    help: 'such as EUR; it can never change',
    prompt: 'Currency, such as EUR (it can never change):',
    variables: ['CURRENCY'],
    isRequired: true,
  },
  shop: {
    flag: '--shop <host>',
    help: 'the host name of the shop',
    prompt: 'Host name of the shop:',
    variables: ['SHOP_URLS'],
    isRequired: true,
  },
  desk: {
    flag: '--desk <host>',
    help: "the host name of the sellers' desk (default: desk.SHOP)",
    prompt: "Host name of the sellers' desk:",
    variables: ['DESK_URLS'],
    isRequired: true,
    usual: ({ shop }) => `desk.${hostIn(shop).replace(/^www\./, '')}`,
  },
  payments: {
    flag: '--payments <how>',
    help: 'pickup (they pay the sellers), stripe, or test; without it, nobody can buy',
    prompt: 'How buyers pay: pickup, stripe, or test for made-up cards (or nothing: no sales yet):',
    // Stripe does not take every currency.
    variables: ['CURRENCY'],
    check: (answer) =>
      ['', 'pickup', 'stripe', 'test'].includes(answer) ? undefined : 'pickup, stripe or test',
  },
  stripeKey: {
    flag: '--stripe-key <key>',
    help: "Stripe's secret or restricted key; a live one takes real money",
    prompt: "Stripe's secret or restricted key:",
    variables: ['STRIPE_SECRET_KEY'],
    isRequired: true,
    environment: 'STRIPE_SECRET_KEY',
    isMasked: true,
    only: withStripe,
  },
  stripeWebhookSecret: {
    flag: '--stripe-webhook-secret <secret>',
    help: "the signing secret of Stripe's webhook for https://SHOP/webhooks/stripe",
    prompt: 'Signing secret of its webhook (see docs/operating/stripe.md):',
    variables: ['STRIPE_WEBHOOK_SECRET'],
    isRequired: true,
    environment: 'STRIPE_WEBHOOK_SECRET',
    isMasked: true,
    only: withStripe,
  },
  commission: {
    flag: '--commission <percent>',
    help: 'your share of each sale (default: 0, but Stripe needs an answer)',
    prompt: 'Your commission in percent, which must cover any fees for cards:',
    variables: ['COMMISSION_PERCENT'],
    isRequired: true,
    // Stripe's fees are the operator's, so with 0 every sale would cost her money.
    usual: (earlier) => (hasStripe(earlier) ? '' : '0'),
  },
  smtpUrl: {
    flag: '--smtp-url <url>',
    help: 'the mail server: smtps://user:password@host',
    prompt: 'Mail server, as smtps://user:password@host (or nothing):',
    variables: ['SMTP_URL'],
    check: (answer, { payments, stripeKey }) =>
      answer === '' && (payments === 'pickup' || (stripeKey && !isTestKey(stripeKey)))
        ? 'a mail server, because sellers must hear of real orders and of changes to their accounts'
        : undefined,
    environment: 'SMTP_URL',
    isMasked: true,
  },
  mailFrom: {
    flag: '--mail-from <address>',
    help: 'the sender of emails (default: shop@SHOP)',
    prompt: 'Sender of emails:',
    variables: ['MAIL_FROM'],
    only: withMail,
    usual: ({ shop }) => `shop@${hostIn(shop).replace(/^www\.|:\d+$/g, '')}`,
  },
  operatorEmail: {
    flag: '--operator-email <address>',
    help: 'gets an email when something waits or is wrong',
    prompt: 'Your own address, for warnings (or nothing):',
    variables: ['OPERATOR_EMAIL'],
    only: withMail,
  },
  backups: {
    flag: '--backups <place>',
    help: 'the URL of an S3 bucket, or a folder on another disk',
    prompt: 'Bucket URL or folder for backups (or nothing):',
    variables: ['BACKUP_S3_URL', 'BACKUP_DIR'],
    // Otherwise s3.example/mine would become a folder on the disk of the data.
    check: (answer) =>
      /^[\w-]+[.:]/.test(answer) && !hasBucket({ backups: answer })
        ? 'a URL that begins with https://, or the full path of a folder'
        : undefined,
  },
  backupRegion: {
    flag: '--backup-region <region>',
    help: "the bucket's region (default: us-east-1)",
    prompt: 'Region of the bucket:',
    variables: ['BACKUP_S3_REGION'],
    only: withBucket,
    usual: () => 'us-east-1',
  },
  backupAccessKey: {
    flag: '--backup-access-key <key>',
    help: "the bucket's access key",
    prompt: 'Access key:',
    variables: ['BACKUP_S3_ACCESS_KEY'],
    isRequired: true,
    environment: 'BACKUP_S3_ACCESS_KEY',
    only: withBucket,
  },
  backupSecretKey: {
    flag: '--backup-secret-key <key>',
    help: "the bucket's secret key",
    prompt: 'Secret key:',
    variables: ['BACKUP_S3_SECRET_KEY'],
    isRequired: true,
    environment: 'BACKUP_S3_SECRET_KEY',
    isMasked: true,
    only: withBucket,
  },
}
