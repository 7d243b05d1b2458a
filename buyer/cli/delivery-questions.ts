/** Asks at a terminal where the cart should go. */
import type { ZodType } from 'zod'
import { recipientLimits } from '../../common/orders/address.ts'
import { countryIn } from '../../common/orders/country-names.ts'
import { validateWith } from '../../platform/terminal/secrets.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { ShippingTermsBody } from '../../roles/api/orders.ts'
import { allZones, placeText } from '../../roles/cli/orders/show.ts'
import type { BuyerClient, CartBody, DeliveryRequest } from '../api.ts'
import { addressText } from './cart.ts'
import { questionContext } from '../../platform/terminal/questions.ts'

/** So that the output of the command can be piped. */

type SellerTerms = ShippingTermsBody & { readonly sellerId: number; readonly name: string }

/** Only a partner knows the terms of its own sellers. */
export function termsOfSellers(client: BuyerClient, cart: CartBody): Promise<SellerTerms[]> {
  const own = cart.sellers.flatMap(({ sellerId, soldBy, name }) =>
    sellerId === null || soldBy ? [] : { sellerId, name },
  )
  return Promise.all(
    own.map(async (one) => ({ ...one, ...(await client.sellerShipping(one.sellerId)) })),
  )
}

export async function askForDelivery(
  client: BuyerClient,
  cart: CartBody,
): Promise<DeliveryRequest> {
  const [remembered, sellers] = await Promise.all([
    client.addresses(),
    termsOfSellers(client, cart),
  ])
  const pickup: number[] = []
  for (const { name, ...terms } of sellers.filter((one) => one.pickup.length > 0)) {
    const [zones, places] = [allZones(terms), terms.pickup]
    const store = await pick(`How do you want the goods of ${name}?`, [
      ...(zones.length > 0 ? [['Ship them', undefined] as const] : []),
      ...places.map((place) => [`Collect at ${placeText(place)}`, place.storeId] as const),
    ])
    if (store !== undefined) pickup.push(store)
  }
  if (pickup.length > 0 && pickup.length === cart.sellers.length) return { pickup }
  const known = remembered
    .filter(({ replaced }) => !replaced)
    .map(({ id, address }) => [addressText(address), id] as const)
  const addressId =
    known.length > 0
      ? await pick('Deliver to', [...known, ['A new address', undefined]])
      : undefined
  return addressId ? { addressId, pickup } : { ...(await askForAddress()), pickup }
}

async function pick<Value>(
  question: string,
  options: readonly (readonly [name: string, value: Value | undefined])[],
): Promise<Value | undefined> {
  const { select } = await import('@inquirer/prompts')
  const choices = options.map(([name, value]) => ({ name: oneLine(name), value }))
  return await select({ message: oneLine(question), choices }, questionContext())
}

async function askForAddress(): Promise<DeliveryRequest> {
  const { input } = await import('@inquirer/prompts')
  const { address: rules, optionalFormText } = await import('../../roles/api/order-fields.ts')
  const { name, line1, line2, city, region, postalCode } = rules.shape
  const ask = (message: string, rule: ZodType): Promise<string> =>
    input({ message, validate: validateWith(rule) }, questionContext())
  const validate = (text: string): true | string =>
    countryIn(text) !== undefined || 'Give the name of a country, or a code such as US.'
  const address = {
    name: await ask('Deliver to (full name)', name),
    line1: await ask('Street and number', line1),
    line2: await ask('Flat, floor or company (optional)', line2),
    city: await ask('City', city),
    region: await ask('State or province (optional)', region),
    postalCode: await ask('Postal code (optional)', postalCode),
    country: countryIn(await input({ message: 'Country', validate }, questionContext())) ?? '',
  }
  const contactRule = optionalFormText(recipientLimits.contact, '')
  return { address, contact: await ask('Phone or email for the carrier (optional)', contactRule) }
}
