/** Sellers set their shipping terms, and buyers ask what a delivery would cost. */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { isCountry } from '../../common/orders/countries.ts'
import { areaProblem } from '../../common/orders/postcodes.ts'
import {
  anywhereForFree,
  type LocalZone,
  OTHER_COUNTRIES,
  type Rates,
  repeatedCountry,
  shippingLimits,
  type Zone,
} from '../../common/orders/shipping.ts'
import { findRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { splitByGroup, thoseThatAnswer } from '../ask-groups.ts'
import { command, query, rowsIn } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  DeliveryQuotes__Output,
  QuoteDeliveryRequest,
  SellerQuote__Output,
  ShippingTerms__Output,
} from '../gen/index.ts'
import { asMarked, readMarkings } from '../items/hidden.ts'
import { items } from '../items/tables.ts'
import type { ProductGroup } from '../route.ts'
import { shipping } from '../sellers/tables.ts'
import { addToSetup } from '../setup/review.ts'
import { serialNumber } from '../stores/access.ts'
import { notePlacesChanged } from '../stores/changed-places.ts'
import { destination, postageAmount } from './fields.ts'
import { areasHashOf } from './local-zones.ts'
import { type OfferedPlace, offerPlaces, placesOf, type WantedPlace } from './places.ts'
import { type Goods, type Quote, quote } from './quote.ts'

const rates = { first: postageAmount, further: postageAmount, freeFrom: postageAmount.optional() }

const zone = z.object({
  countries: z
    .array(z.string().refine((code) => code === OTHER_COUNTRIES || isCountry(code)))
    .min(1),
  ...rates,
})

const localZone = z
  .object({
    country: z.string().refine(isCountry),
    postcodes: z.array(z.string()).min(1),
    ...rates,
  })
  .refine(({ country, postcodes }) => !postcodes.some((area) => areaProblem(area, country)), {
    path: ['postcodes'],
    error: 'must be postcodes, their beginnings, or ranges',
  })

const localZones = z
  .array(localZone)
  .max(shippingLimits.localZones)
  .refine((zones) => zones.flatMap((one) => one.postcodes).length <= shippingLimits.postcodes, {
    error: `must have at most ${shippingLimits.postcodes} postcodes`,
  })

const place = z
  .object({
    storeId: unlessEmpty(serialNumber),
    where: field.textOrNone(shippingLimits.whereLength),
    name: unlessEmpty(field.text(shippingLimits.addressLength)),
    cancelsByRequest: z.boolean().optional(),
    takesPayment: z.boolean().optional(),
  })
  .refine(({ storeId, name }) => (storeId ?? name) !== undefined, 'must be a store or an address')
  .transform(({ name, ...fields }): WantedPlace => ({ ...fields, ...(name && { address: name }) }))

const newTerms = z.object({
  sellerId: field.accountId,
  zones: z
    .array(zone)
    .max(shippingLimits.zones)
    .refine((zones) => repeatedCountry(zones) === undefined, 'must name each country once'),
  pickup: z.array(place).max(shippingLimits.pickup),
  /** Undefined: they stay as they are. */
  localZones: unlessEmpty(z.object({ zones: localZones }).transform(({ zones }) => zones)),
})

const wanted = destination.extend({
  lines: z
    .array(z.object({ itemId: field.itemReference, quantity: field.lineQuantity }))
    .max(field.LINES_MAX),
  withoutHidden: z.boolean().optional(),
})

/** The results of old log entries lack `localZones`. */
type Terms = {
  readonly zones: readonly Zone[]
  readonly pickup: readonly OfferedPlace[]
  readonly localZones?: readonly LocalZone[]
}

const settingTerms = command('setShipping', {
  callers: ['sellers'],
  route: 'seller',
  refusals: ['STORE_NOT_FOUND', 'QUANTITY_LIMIT'],
  shape: newTerms,
  apply: setShipping,
  reply: termsMessage,
})

export const shippingCalls = {
  setShipping: settingTerms,

  getShipping: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: z.object({ sellerId: field.sellerId }),
    async answer({ sellerId }, source) {
      const rows = rowsIn(source)
      const terms = await rows.get(shipping, { seller_id: sellerId })
      const pickup = await placesOf(terms?.pickup ?? [], rows)
      const localZones = terms?.local_zones ?? []
      return termsMessage({ zones: terms?.zones ?? anywhereForFree, localZones, pickup })
    },
  }),

  /** It leaves out unknown items, and those of a group that is down. */
  quoteDelivery: query({
    callers: ['buyers'],
    route: quoteInGroups,
    shape: wanted,
    async answer({ lines, withoutHidden, ...to }, source) {
      const due = withoutHidden ? await readMarkings(source) : []
      const keys = lines.map(({ itemId: { serial } }) => ({ serial }))
      const found = await findRows(source, items, keys)
      const goods = lines.flatMap(({ itemId: { category }, quantity }, place): Goods[] => {
        const item = found[place]
        if (item?.category !== category) return []
        return withoutHidden && asMarked(item, due).hidden ? [] : [{ item, quantity }]
      })
      const unquoted = goods.flatMap(({ item: { category, serial, origin } }) =>
        origin ? { itemId: itemId(category, serial), idAtPartner: origin.itemId } : [],
      )
      return { quotes: (await quote(goods, to, rowsIn(source))).map(quoteMessage), unquoted }
    },
  }),
}

async function quoteInGroups(
  groups: readonly ProductGroup[],
  request: QuoteDeliveryRequest,
  deadline: Deadline,
): Promise<DeliveryQuotes__Output> {
  const ids = request.lines?.map((line) => line.itemId ?? '') ?? []
  const replies = await thoseThatAnswer(splitByGroup(groups, ids), deadline, ({ group }, options) =>
    group.quoteDelivery(request, options),
  )
  return {
    quotes: replies.flatMap((reply) => reply?.quotes ?? []),
    unquoted: replies.flatMap((reply) => reply?.unquoted ?? []),
  }
}

async function setShipping(
  { sellerId, zones, pickup: wanted, localZones: given }: z.output<typeof newTerms>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Terms>> {
  const was = await tables.get(shipping, { seller_id: sellerId })
  const before = await placesOf(was?.pickup ?? [], tables)
  const offering = { sellerId, wanted, before: was?.pickup ?? [] }
  const offered = await offerPlaces(offering, tables, groupTimeMs)
  if (!offered.ok) return offered
  const localZones = given ?? was?.local_zones ?? []
  const local_zones = localZones.length > 0 ? localZones : null
  await addToSetup(sellerId, tables, () =>
    tables.put(shipping, { seller_id: sellerId, zones, pickup: offered.value, local_zones }),
  )
  const pickup = await placesOf(offered.value, tables)
  if (was && !isDeepStrictEqual(pickup, before)) await notePlacesChanged(sellerId, tables)
  return succeed({ zones, pickup, ...(local_zones && { localZones }) })
}

const ratesMessage = ({ first, further, freeFrom }: Rates) => ({
  first,
  further,
  ...(freeFrom !== undefined && { freeFrom }),
})

function termsMessage(
  { zones, pickup, localZones = [] }: Terms,
  replayed = false,
): ShippingTerms__Output {
  return {
    zones: zones.map((zone) => ({ countries: [...zone.countries], ...ratesMessage(zone) })),
    localZones: localZones.map(({ country, postcodes, ...zone }) => {
      return { country, postcodes: [...postcodes], ...ratesMessage(zone) }
    }),
    areasHash: areasHashOf(localZones),
    pickup: pickup.map(({ isPlain: _, ...place }) => place),
    plainPlaces: pickup.flatMap(({ isPlain, storeId }) => (isPlain ? storeId : [])),
    replayed,
  }
}

function quoteMessage({ sellerId, goods, postage, ...terms }: Quote): SellerQuote__Output {
  return {
    sellerId,
    itemIds: goods.map(({ item }) => itemId(item.category, item.serial)),
    postage,
    ...(terms.freeFrom !== undefined && { freeFrom: terms.freeFrom }),
    pickup: terms.pickup ?? null,
    obstacle: terms.obstacle ?? '',
    lacksMatch: terms.lacksMatch ?? false,
  }
}
