/** The addresses that a buyer has used: their ids, and how answers show them. */
import { randomBytes } from 'node:crypto'
import type { Address__Output } from '../../db-customers/api.ts'
import { recipientFields } from '../../roles/server/order-bodies.ts'
import type { RememberedAddressBody } from '../api/delivery-bodies.ts'

/** Not derived from the idempotency key: once that has expired, it may come with another address. */
export function newAddressId(): string {
  return `a${randomBytes(16).toString('base64url')}`
}

export function rememberedBodies(addresses: readonly Address__Output[]): RememberedAddressBody[] {
  return addresses.flatMap(({ id, recipient, isReplaced }) =>
    recipient
      ? { id, ...recipientFields(recipient), ...(isReplaced && { replaced: true as const }) }
      : [],
  )
}
