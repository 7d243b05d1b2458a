/** Has the buyer complete a remembered address, which a program may have given without a postcode. */
import table from 'virtual:address-table'
import { useEffect, useState } from 'preact/hooks'
import type { CartBody } from '../../../buyer/api.ts'
import { missingIn } from './address-rules.ts'
import type { Delivering } from './use-delivery.ts'

/** While the cart's address lacks something, the form opens with it, and the payment waits. */
export function useCompletion({ delivery }: CartBody, delivering: Delivering): Delivering {
  /** The buyer has closed the form of this address, to choose another one. */
  const [closedId, setClosedId] = useState<string>()
  const { addressId, isAllCollected, written, write } = delivering
  const { address, contact } = delivery ?? {}
  // Whoever comes back to that address gets its form again.
  useEffect(() => setClosedId(undefined), [addressId])
  if (!address || isAllCollected || missingIn(address, table).length === 0) return delivering
  const incomplete = { ...address, contact, replaces: addressId }
  return {
    ...delivering,
    isFinal: false,
    written: written ?? (closedId === addressId ? undefined : incomplete),
    write(draft) {
      setClosedId(addressId)
      write(draft)
    },
  }
}
