/** Sellers set their shipping terms, and buyers ask what a delivery would cost. */
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { isCountry } from '../../common/orders/countries.ts'
import {
  anywhereForFree,
  OTHER_COUNTRIES,
  repeatedCountry,
  shippingLimits,
  type Zone,
} from '../../common/orders/shipping.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { awaitsUpgrade } from '../../replication/state-machine/versions.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  DeliveryQuotes__Output,
  QuoteDeliveryRequest,
  SellerQuote__Output,
  ShippingTerms__Output,
} from '../gen/index.ts'
import { splitByGroup, thoseThatAnswer } from '../groups/ask.ts'
import type { ProductGroup } from '../groups/route.ts'
import { items } from '../items/tables.ts'
import { asMarked, readMarkings } from '../office/hidden.ts'
import { addToSetup } from '../setup/review.ts'
import { noStore, serialNumber } from '../stores/access.ts'
import { stores } from '../stores/tables.ts'
import { destination, postageAmount } from './fields.ts'
import { type Goods, quote, type Quote, type Rows } from './quote.ts'
import { type PickupPlace, type PickupTerms, shipping } from './tables.ts'

const zone = z.object({
  countries: z
    .array(z.string().refine((code) => code === OTHER_COUNTRIES || isCountry(code)))
    .min(1),
  first: postageAmount,
  further: postageAmount,
  freeFrom: postageAmount.optional(),
})

const newTerms = z.object({
  sellerId: field.accountId,
  zones: z
    .array(zone)
    .max(shippingLimits.zones)
    .refine((zones) => repeatedCountry(zones) === undefined, 'must name each country once'),
  pickup: z
    .array(z.object({ storeId: serialNumber, where: field.textOrNone(shippingLimits.whereLength) }))
    .max(shippingLimits.pickup),
})

const wanted = destination.extend({
  lines: z
    .array(z.object({ itemId: field.itemReference, quantity: field.lineQuantity }))
    .max(field.LINES_MAX),
  withoutHidden: z.boolean().optional(),
})

type Terms = { readonly zones: readonly Zone[]; readonly pickup: readonly PickupPlace[] }

export const shippingCalls = {
  setShipping: command('setShipping', {
    since: 12,
    callers: ['sellers'],
    route: 'seller',
    refusals: ['STORE_NOT_FOUND'],
    shape: newTerms,
    apply: setShipping,
    reply: termsMessage,
  }),

  getShipping: query({
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: z.object({ sellerId: field.sellerId }),
    async answer({ sellerId }, source) {
      const rows = rowsIn(source)
      const terms = await rows.get(shipping, { seller_id: sellerId })
      const pickup = await placesOf(terms?.pickup ?? [], sellerId, rows)
      return termsMessage({ zones: terms?.zones ?? anywhereForFree, pickup })
    },
  }),

  /** It leaves out unknown items, and those of a group that is down. */
  quoteDelivery: query({
    callers: ['buyers'],
    route: quoteInGroups,
    shape: wanted,
    async answer({ lines, withoutHidden, ...to }, source, { groupVersion }) {
      // It would refuse to reserve what it has quoted.
      if (groupVersion() < 12) throw awaitsUpgrade()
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

export function rowsIn(source: ReadSource): Rows {
  return { get: async (table, key) => (await findRows(source, table, [key]))[0] }
}

async function setShipping(
  { sellerId, zones, pickup }: z.output<typeof newTerms>,
  tables: TableSession,
): Promise<Outcome<Terms>> {
  const places = await placesOf(pickup, sellerId, tables)
  const unknown = pickup.find(({ storeId }) => !places.some((place) => place.storeId === storeId))
  if (unknown) return refuse('STORE_NOT_FOUND', noStore(unknown.storeId))
  await addToSetup(sellerId, tables, () =>
    tables.put(shipping, { seller_id: sellerId, zones, pickup }),
  )
  return succeed({ zones, pickup: places })
}

/** It leaves out the stores of other sellers. */
async function placesOf(
  pickup: readonly PickupTerms[],
  sellerId: number,
  rows: Rows,
): Promise<PickupPlace[]> {
  const places: PickupPlace[] = []
  for (const terms of pickup) {
    const store = await rows.get(stores, { id: terms.storeId })
    if (store?.seller_id === sellerId) places.push({ ...terms, name: store.name })
  }
  return places
}

function termsMessage({ zones, pickup }: Terms, replayed = false): ShippingTerms__Output {
  return {
    zones: zones.map(({ countries, first, further, freeFrom }) => ({
      countries: [...countries],
      first,
      further,
      ...(freeFrom !== undefined && { freeFrom }),
    })),
    pickup: [...pickup],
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
  }
}
