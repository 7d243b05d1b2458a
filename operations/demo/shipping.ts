/** The shipping terms of the demo sellers. */
import { type Currency, fromHundredths, type Money } from '../../common/money.ts'
import { isAnywhereForFree } from '../../seller/api/orders.ts'
import type { SellerClient } from '../../seller/api.ts'

/** Amounts are hundredths. */
type Zone = readonly [countries: string, first: number, further: number, freeFrom?: number]

/** The first purchase of a newcomer is at `northlane`, so it ships to every country. */
const zonesOf: Readonly<Record<string, readonly Zone[]>> = {
  northlane: [
    ['US CA', 600, 100, 20_000],
    ['*', 1_500, 300],
  ],
  paperboat: [['*', 350, 100, 5_000]],
  kettle: [
    ['US', 500, 200, 7_500],
    ['*', 1_800, 400],
  ],
  sparkbay: [['*', 790, 0]],
  greenfoot: [['US', 900, 250]],
  // As without terms, but an operator can require that a seller has saved some.
  attic: [['*', 0, 0]],
}

/** Terms that somebody has set stay. */
export async function setTerms(
  client: SellerClient,
  username: string,
  { currency, currencyDecimals }: Currency,
): Promise<void> {
  const wanted = zonesOf[username]
  if (wanted === undefined) return
  const present = await client.shipping()
  if (!isAnywhereForFree(present.zones)) return
  const money = (hundredths: number): Money => ({
    amount: hundredths && fromHundredths(hundredths, currencyDecimals),
    currency,
  })
  const zones = wanted.map(([countries, first, further, freeFrom]) => ({
    countries: countries.split(' '),
    first: money(first),
    further: money(further),
    freeFrom: freeFrom === undefined ? undefined : money(freeFrom),
  }))
  await client.setShipping({ zones, pickup: present.pickup })
}

/** Opens a store without stock or till, unless there is one for pickup. Resolves with its id. */
export async function offerPickup(client: SellerClient): Promise<number> {
  const { zones, pickup } = await client.shipping()
  if (pickup[0] !== undefined) return pickup[0].storeId
  const name = 'Copper Street'
  const stores = await client.listStores()
  const { id } = stores.find((store) => store.name === name) ?? (await client.openStore({ name }))
  await client.setShipping({ zones, pickup: [{ storeId: id, where: '88 Copper Street, Boston' }] })
  return id
}
