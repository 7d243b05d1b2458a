import type { ConfigReader } from '../platform/config-reader.ts'
import { ITEM_NAME_LENGTH_MAX } from '../common/unicode.ts'
import { shopConfig } from '../shop/config.ts'

export type SellerConfig = ReturnType<typeof sellerConfig>

export function sellerConfig(read: ConfigReader) {
  const fallback = '127.0.0.1:5000,127.0.0.1:5005,127.0.0.1:5010,127.0.0.1:5015'
  return {
    sellerServers: read.servers('SELLER_SERVERS', fallback),
    ...shopConfig(read),
    /** The longest name of a new item, in code points. */
    itemNameMax: read.integer('ITEM_NAME_MAX', 32, [32, ITEM_NAME_LENGTH_MAX]),
    /** Items of a seller. 0: any number. */
    itemsMax: read.integer('ITEMS_MAX', 100_000, [0, 1_000_000_000]),
    /** For all pictures of a seller. 0: no limit. */
    picturesMaxBytes: read.integer('PICTURES_MAX_MIB', 200, [0, 1_000_000]) * 2 ** 20,
  }
}
