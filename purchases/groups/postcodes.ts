/** Finds the local zones of a buyer's postcode, which the products groups must not learn (J7). */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Address } from '../../common/orders/address.ts'
import { localZoneOf } from '../../common/orders/postcodes.ts'
import type { Delivery } from '../../common/orders/shipping.ts'
import type { ZoneMatch } from '../../db-products/api.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'

/** A seller may change the terms between the comparison and its use. */
export const MATCHES_MAX = 3

type Matching = {
  readonly sellerIds: readonly number[]
  /** Undefined: it is erased. */
  readonly address: Pick<Address, 'country' | 'postalCode'> | undefined
}

/** One for each of these sellers, by their current terms. */
export function matchPostcode(
  products: Pick<ProductGroup, 'getShipping'>,
  { sellerIds, address }: Matching,
  deadline: Deadline,
): Promise<ZoneMatch[]> {
  const matchOf = async (sellerId: number): Promise<ZoneMatch> => {
    const request = { context: {}, sellerId }
    const { localZones, areasHash } = await products.getShipping(request, { deadline })
    if (!address?.postalCode) return { sellerId, areasHash }
    const found = localZoneOf(localZones, address)
    return { sellerId, areasHash, zone: found ? localZones.indexOf(found) + 1 : 0 }
  }
  return Promise.all(sellerIds.map(matchOf))
}

/** Later matches replace earlier ones of the same sellers. */
export function withMatches(
  earlier: readonly ZoneMatch[],
  later: readonly ZoneMatch[],
): ZoneMatch[] {
  return [...new Map([...earlier, ...later].map((one) => [one.sellerId, one])).values()]
}

export type AddressOf = (addressId: string, deadline: Deadline) => Promise<Address | undefined>

type Reserving = {
  readonly group: Pick<ProductGroup, 'getShipping'>
  readonly delivery: Delivery | undefined
  /** Without it, the postcode counts as unknown. */
  readonly addressOf: AddressOf | undefined
  readonly deadline: Deadline
}

const lackingMatches = z.object({ unmatched: z.array(z.number()) })

/**
 * Few sellers have local zones. So it reserves without matches first, and reads the address and the
 * terms only if the group asks for them.
 */
export async function withPostcode<Reply>(
  { group, delivery, addressOf, deadline }: Reserving,
  reserve: (matches: { sellers: ZoneMatch[] } | null) => Promise<Reply>,
): Promise<Reply> {
  if (!delivery?.addressId || addressOf === undefined) return await reserve(null)
  let sellers: ZoneMatch[] = []
  for (let round = 0; ; round += 1) {
    try {
      return await reserve({ sellers })
    } catch (error) {
      const asked = error instanceof AppError && lackingMatches.safeParse(error.details).data
      if (!asked || round === MATCHES_MAX) throw error
      const address = await addressOf(delivery.addressId, deadline)
      const matching = { sellerIds: asked.unmatched, address }
      sellers = withMatches(sellers, await matchPostcode(group, matching, deadline))
    }
  }
}
