/** What `./agora init` asks, in this order. Each answer can also be given as a flag. */

export type Topic =
  | 'name'
  | 'currency'
  | 'shop'
  | 'desk'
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
  /** For a secret: other users of the machine can see a flag, but not the environment. */
  readonly environment?: string
  readonly isMasked?: boolean
  readonly isAsked?: (earlier: Answers) => boolean
  readonly usual?: (earlier: Answers) => string
}

export const hasBucket = ({ backups = '' }: Answers): boolean => /^\w+:\/\//.test(backups)
const hasMail = ({ smtpUrl }: Answers): boolean => Boolean(smtpUrl)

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
  smtpUrl: {
    flag: '--smtp-url <url>',
    help: 'the mail server: smtps://user:password@host',
    prompt: 'Mail server, as smtps://user:password@host (or nothing):',
    variables: ['SMTP_URL'],
    environment: 'SMTP_URL',
    isMasked: true,
  },
  mailFrom: {
    flag: '--mail-from <address>',
    help: 'the sender of emails (default: shop@SHOP)',
    prompt: 'Sender of emails:',
    variables: ['MAIL_FROM'],
    isAsked: hasMail,
    usual: ({ shop }) => `shop@${hostIn(shop).replace(/^www\.|:\d+$/g, '')}`,
  },
  operatorEmail: {
    flag: '--operator-email <address>',
    help: 'gets an email when something waits or is wrong',
    prompt: 'Your own address, for warnings (or nothing):',
    variables: ['OPERATOR_EMAIL'],
    isAsked: hasMail,
  },
  backups: {
    flag: '--backups <place>',
    help: 'the URL of an S3 bucket, or a folder on another disk',
    prompt: 'Bucket URL or folder for backups (or nothing):',
    variables: ['BACKUP_S3_URL', 'BACKUP_DIR'],
  },
  backupRegion: {
    flag: '--backup-region <region>',
    help: "the bucket's region (default: us-east-1)",
    prompt: 'Region of the bucket:',
    variables: ['BACKUP_S3_REGION'],
    isAsked: hasBucket,
    usual: () => 'us-east-1',
  },
  backupAccessKey: {
    flag: '--backup-access-key <key>',
    help: "the bucket's access key",
    prompt: 'Access key:',
    variables: ['BACKUP_S3_ACCESS_KEY'],
    isRequired: true,
    environment: 'BACKUP_S3_ACCESS_KEY',
    isAsked: hasBucket,
  },
  backupSecretKey: {
    flag: '--backup-secret-key <key>',
    help: "the bucket's secret key",
    prompt: 'Secret key:',
    variables: ['BACKUP_S3_SECRET_KEY'],
    isRequired: true,
    environment: 'BACKUP_S3_SECRET_KEY',
    isMasked: true,
    isAsked: hasBucket,
  },
}
