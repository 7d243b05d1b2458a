/** Servers store an international domain as punycode. Its owner should read what she has typed. */
import { toUnicode } from 'punycode.js'

export function readableEmail<Address extends string | null | undefined>(
  address: Address,
): Address | string {
  try {
    return address && toUnicode(address)
  } catch {
    return address
  }
}
