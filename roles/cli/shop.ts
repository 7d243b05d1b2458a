/** How the command lines of sellers and operators show a shop's page. */
import type { ShopBody } from '../api/shops.ts'

/** For describeFields(): the lines of what is filled in, apart from the name. */
export function shopFields(shop: ShopBody): Record<string, string[]> {
  const { logo, text, place, hours, email, phone, dispatchDays, returnPolicy } = shop
  const terms = { 'dispatch days': dispatchDays?.toString(), 'return policy': returnPolicy }
  const fields = Object.entries({ logo, text, place, hours, email, phone, ...terms })
  return Object.fromEntries(
    fields.flatMap(([name, value]) => (value === undefined ? [] : [[name, value.split('\n')]])),
  )
}
