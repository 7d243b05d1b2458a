/** The limits of what sellers say about their shops. The name's limit is that of any account. */

/** In code points. */
export const shopTextLimits = {
  text: 2_000,
  place: 200,
  hours: 300,
  phone: 32,
  returnPolicy: 2_000,
} as const

export const DISPATCH_DAYS_MAX = 90

/** All former names are kept, for receipts and for the operator. */
export const RENAMES_MAX = 50

/** An entry of the audit log with this action takes a shop off the list of look-alikes. */
export const acceptNameAction = 'accept name'

/** The subject of such an entry. It counts the seller's names, so it ends with the next rename. */
export const acceptedName = (sellerId: number, nameNumber: number, isLikeMarketplace: boolean) =>
  `seller ${sellerId} name ${nameNumber}${isLikeMarketplace ? ' like the marketplace' : ''}`

/** Of a search for a name. The rest is ignored. */
export const SHOP_SEARCH_LENGTH_MAX = 200

/** Each replica keeps the logos of all shops. */
export const SHOP_LOGO_MAX_BYTES = 64 * 1024
/** Clients shrink a logo to this. */
export const SHOP_LOGO_SIDE_PIXELS = 256

/** As people write it: `+49 (0)30 123-456`. */
export const isPhone = (text: string): boolean =>
  text.length <= shopTextLimits.phone && /^\+?[ ()./-]*(?:\d[ ()./-]*){3,}$/.test(text)
