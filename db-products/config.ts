/** The variables of the products groups: for their replicas, and for processes that call them. */
import { parsePercent } from '../common/ledger/rates.ts'
import {
  groupNumbers,
  productDbsVariable,
  productPortOffset,
  SLOTS,
} from '../common/product-groups.ts'
import type { ProcessConfig } from '../platform/config.ts'
import type { ConfigReader } from '../platform/config-reader.ts'
import { currencyConfig } from '../platform/currency-config.ts'
import type { BucketConfig } from '../platform/s3/s3-client.ts'
import {
  localMembers,
  raftConfig,
  readMembers,
  replicaConfig,
} from '../replication/replica/config.ts'
import type { SaleTerms } from './declare.ts'

export function productsGroupConfig(read: ConfigReader) {
  const membersOf = (number: number) =>
    readMembers(read, productDbsVariable(number), {
      group: 'products',
      fallback: localMembers(5000 + productPortOffset(number)),
    })
  return {
    /** The members of the first group. */
    productDbs: membersOf(1),
    /** The members of each group. */
    productGroups: groupNumbers(read.integer('PRODUCT_GROUPS', 1, [1, SLOTS])).map(membersOf),
  }
}

export type ProductsReplicaConfig = ProcessConfig & ReturnType<typeof productsReplicaConfig>

export function productsReplicaConfig(read: ConfigReader) {
  return {
    ...productsGroupConfig(read),
    ...replicaConfig(read),
    ...raftConfig(read),
    ...currencyConfig(read),
    saleTerms: saleTermsConfig(read),
    pictureBucket: bucketConfig(read),
  }
}

export function bucketUrl(read: ConfigReader): string | undefined {
  const url = read.url('PICTURES_S3_URL', ['https', 'http'])
  if (url === undefined || /^https?:\/\/[^/@?#]+(\/[\w.-]+)?\/?$/.test(url)) return url
  read.refuse('PICTURES_S3_URL', 'the URL of a bucket, without a login, a folder or a query')
  return undefined
}

/** Machines without a products replica have no keys, so only `requireBucketKeys` insists on them. */
function bucketConfig(read: ConfigReader): BucketConfig | undefined {
  const url = bucketUrl(read)
  const [accessKey = '', secretKey = ''] = bucketKeys.map((name) => read.optional(name))
  if (accessKey !== '' || secretKey !== '') requireBucketKeys(read)
  const region = read.optional('PICTURES_S3_REGION') ?? 'us-east-1'
  if (!/^[\w-]+$/.test(region)) read.refuse('PICTURES_S3_REGION', 'a name such as eu-central-1')
  return url === undefined ? undefined : { url, region, accessKey, secretKey }
}

const bucketKeys = ['PICTURES_S3_ACCESS_KEY', 'PICTURES_S3_SECRET_KEY']

export function requireBucketKeys(read: ConfigReader): void {
  if (bucketUrl(read) === undefined) return
  for (const name of bucketKeys) {
    if (!/^[!-~]+$/.test(read.optional(name) ?? '')) {
      read.refuse(name, 'a key of the object store, because PICTURES_S3_URL is set')
    }
  }
}

const DAY_MS = 86_400_000

function saleTermsConfig(read: ConfigReader): SaleTerms {
  const commissionPpm = parsePercent(read.optional('COMMISSION_PERCENT') ?? '0')
  if (commissionPpm === undefined) {
    read.refuse('COMMISSION_PERCENT', 'a number from 0 to 100 with at most four decimals')
  }
  const holdMs = Math.round(read.fraction('PAYOUT_HOLD_DAYS', 7, [0, 365]) * DAY_MS)
  return { commissionPpm: commissionPpm ?? 0, holdMs }
}
