/** What marketplaces of a consortium agree on (docs/operating/consortium.md). */

/** The name of a marketplace. It is part of paths, and of the ids of reservations. */
export const marketplaceNamePattern = /^[a-z][a-z0-9-]{0,31}$/
/** Ed25519, in base64url. */
export const publicKeyPattern = /^[\w-]{43}$/

/** Of the partners that are added by command. */
export const partnerLimits = {
  partnersMax: 100,
  urlsMax: 32,
  urlLengthMax: 300,
  unitsMax: 999_999_999,
} as const

export const monthPattern = /^\d{4}-(0[1-9]|1[0-2])$/

/** `2026-12`, in UTC. */
export function monthOf(unixMs: number): string {
  return new Date(unixMs).toISOString().slice(0, 7)
}

/** Oldest first, including the months of `fromMs` and `toMs`. */
export function monthsBetween(fromMs: number, toMs: number): string[] {
  const months: string[] = []
  const first = new Date(monthOf(fromMs))
  for (; first.getTime() <= toMs; first.setUTCMonth(first.getUTCMonth() + 1)) {
    months.push(monthOf(first.getTime()))
  }
  return months
}

/** `buying`: our buyer buys the partner's items. `selling`: its buyer buys ours. */
export type Side = 'buying' | 'selling'

/** How a purchase has ended. Only the buyer's marketplace decides it. */
export type TradeOutcome = 'sold' | 'released'

/** Why an owner holds nothing. `RELEASED`: it was told so before, or has revoked the hold. */
export const holdRefusals = [
  'OUT_OF_STOCK',
  'PRICE_CHANGED',
  'ITEM_NOT_FOUND',
  'QUANTITY_LIMIT',
  'RELEASED',
  'UNDELIVERABLE',
] as const

export type HoldRefusal = {
  readonly code: (typeof holdRefusals)[number]
  /** The items that are the reason, as they are now. */
  readonly lines: readonly { itemId: string; available: number; price: number }[]
}

/** The id under which an owner holds units for the purchase of a partner. */
export function reservationIdOf(partner: string, purchaseId: string): string {
  return `${partner}/${purchaseId}`
}

/** The partner at which a reservation's purchase was made. Undefined: it is ours, or a portal's. */
export function partnerOfReservation(id: string): string | undefined {
  return id.includes('/') ? id.split('/')[0] : undefined
}

/** The id under which an owner keeps the address for one order of a partner's purchase. */
export function addressIdOf(reservationId: string, sellerId: number): string {
  return `${reservationId}/${sellerId}`
}
