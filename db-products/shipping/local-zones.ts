/**
 * Zones that are limited to postcodes. This group must not learn a buyer's postcode (J7). So the
 * buyer server compares it with the seller's terms, and sends only which zone has it.
 */
import { createHash } from 'node:crypto'
import type { LocalZone } from '../../common/orders/shipping.ts'

export type ZoneMatch = {
  readonly sellerId: number
  /** Of the zones that the server has compared with. */
  readonly areasHash: string
  /** The number of the local zone, from 1. 0: none has the postcode. Undefined: it is not known. */
  readonly zone?: number | undefined
}

/** It changes with all that decides a match, but not with the postage. */
export function areasHashOf(zones: readonly LocalZone[]): string {
  const areas = JSON.stringify(zones.map(({ country, postcodes }) => [country, postcodes]))
  return createHash('sha256').update(areas).digest('base64url').slice(0, 22)
}
