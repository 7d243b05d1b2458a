import type { ConfigReader } from '../platform/config-reader.ts'
import { itemLimits } from '../common/listings.ts'
import { bucketUrl } from '../db-products/config.ts'
import { buyerServers, sellerServers, shopConfig } from '../roles/config.ts'

export type SellerConfig = ReturnType<typeof sellerConfig>

const IN_ROWS_MIB = 200

export function sellerConfig(read: ConfigReader) {
  const { itemNameMax, keywordsMax, keywordLengthMax } = itemLimits
  // In a bucket, 2,000 items with four of the largest pictures fit.
  const picturesMiB = bucketUrl(read) === undefined ? IN_ROWS_MIB : 2_048
  const picturesMaxBytes = read.integer('PICTURES_MAX_MIB', picturesMiB, [0, 1_000_000]) * 2 ** 20
  const isChosen = read.optional('PICTURES_MAX_MIB') !== undefined
  return {
    sellerServers: sellerServers(read),
    /** For the desk's link to the shop's page. */
    buyerServers: buyerServers(read),
    ...shopConfig(read),
    /** For names and keywords that sellers give from now on. Lengths are in code points. */
    itemLimits: {
      itemNameMax: read.integer('ITEM_NAME_MAX', itemNameMax, [32, itemNameMax]),
      keywordsMax: read.integer('KEYWORDS_MAX', keywordsMax, [5, keywordsMax]),
      keywordLengthMax: read.integer('KEYWORD_LENGTH_MAX', keywordLengthMax, [8, keywordLengthMax]),
    },
    /** Items of a seller. 0: any number. */
    itemsMax: read.integer('ITEMS_MAX', 100_000, [0, 1_000_000_000]),
    /** For all pictures of a seller. 0: no limit. */
    picturesMaxBytes,
    /** The same for an upload that goes into the rows instead of a bucket. */
    picturesInRowsMaxBytes: isChosen ? picturesMaxBytes : IN_ROWS_MIB * 2 ** 20,
  }
}
