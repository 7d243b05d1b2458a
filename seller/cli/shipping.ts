/** `./agora seller shipping`: shows the shipping terms, and changes one zone or place at a time. */
import type { Command } from 'commander'
import { countryIn } from '../../common/orders/country-names.ts'
import {
  areasIn,
  keyOfArea,
  pastedAreaProblem,
  tidyPostcode,
} from '../../common/orders/postcodes.ts'
import { OTHER_COUNTRIES } from '../../common/orders/shipping.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { ShippingTermsBody } from '../../roles/api/orders.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { amountFrom } from '../../roles/cli/items.ts'
import { allZones, placeText, zoneColumns } from '../../roles/cli/orders/show.ts'
import { printResult, printTable, say } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import { isAnywhereForFree } from '../api/orders.ts'
import type { SellerClient, ShippingRequest } from '../api.ts'

type Context = CliContext<SellerClient>
type Zones = ShippingRequest['zones']
type LocalZones = NonNullable<ShippingRequest['localZones']>

export function addShippingCommand(program: Command, context: () => Context): void {
  const shipping = program
    .command('shipping')
    .description('show or set where you ship to, the rates, and where buyers can collect')
    .addHelpText(
      'after',
      examples(
        'shipping set US CA --first 5 --further 1 --free-from 50',
        "shipping set '*' --first 15 --further 3",
        "shipping set US --postcodes '80302, 804*' --first 2",
        'shipping remove CA',
        "shipping pickup --address '12 Main Street' --hours 'Monday to Saturday, 7 to 12'",
        'shipping pickup-only',
      ),
    )
  shipping
    .command('show', { isDefault: true })
    .description('show your terms (the default)')
    .action(async () => printTerms(context(), await context().client.shipping()))
  addSet(shipping, context)
  addRemove(shipping, context)
  addResets(shipping, context)
  addPickupCommand(shipping, context)
}

function printTerms(context: Context, terms: ShippingTermsBody): void {
  const { zones, pickup } = terms
  printTable(
    context,
    terms,
    allZones(terms),
    zoneColumns,
    'You do not ship, so buyers must collect.',
  )
  if (context.json) return
  for (const place of pickup) printResult(context, terms, oneLine(`Pickup at ${placeText(place)}`))
  const named = zones.flatMap(({ countries }) => countries)
  if (named.length > 0 && !named.includes(OTHER_COUNTRIES)) {
    const all = asTyped(context, "shipping set '*' --first AMOUNT")
    say(`You ship to no other country. To ship to all: ${all}`)
  }
  if (pickup.length > 0 && isAnywhereForFree(zones)) {
    say(
      `You also ship anywhere for free. To stop that: ${asTyped(context, 'shipping pickup-only')}`,
    )
  }
}

async function change(
  context: Context,
  changed: (terms: ShippingTermsBody) => Partial<ShippingRequest>,
): Promise<void> {
  const before = await context.client.shipping()
  const { zones, localZones = [], pickup = [] } = { ...before, ...changed(before) }
  if (zones.length + localZones.length + pickup.length === 0) {
    const offer = asTyped(context, 'shipping pickup --address TEXT')
    const reset = asTyped(context, 'shipping reset')
    throw new UsageError(
      `Then nobody could get your goods. To offer pickup: ${offer}. To ship anywhere for free: ${reset}`,
    )
  }
  printTerms(context, await context.client.setShipping({ zones, localZones, pickup }))
}

/** The earlier ones are not kept, so the seller gets what she needs to enter them again. */
async function replaceZones(context: Context, wanted: Zones): Promise<void> {
  const before = await context.client.shipping()
  await change(context, () => ({ zones: wanted, localZones: [] }))
  const zones = allZones(before)
  if (context.json || zones.length === 0) return
  if (isAnywhereForFree(before.zones) && !before.localZones?.length) return
  say('These zones are deleted:')
  printTable(context, before, zones, zoneColumns, '')
}

function codesOf(words: readonly string[]): string[] {
  const codeOf = (word: string): string => {
    const code = word === OTHER_COUNTRIES ? word : countryIn(word)
    if (code !== undefined) return code
    throw new UsageError(
      `${oneLine(word)} is not a country. Give a code such as US, or '*' in quotes for all others.`,
    )
  }
  return [...new Set(words.flatMap((word) => word.split(',').filter(Boolean)).map(codeOf))]
}

function without(zones: Zones, codes: readonly string[]): Zones {
  return zones
    .map((zone) => ({ ...zone, countries: zone.countries.filter((one) => !codes.includes(one)) }))
    .filter(({ countries }) => countries.length > 0)
}

type Areas = Pick<LocalZones[number], 'country' | 'postcodes'>

function areasOf([country, other]: readonly string[], typed: string): Areas {
  if (country === undefined || other !== undefined || country === OTHER_COUNTRIES) {
    throw new UsageError('With --postcodes, name exactly one country.')
  }
  const postcodes = areasIn(typed).map((area) => tidyPostcode(area, country))
  if (postcodes.length === 0) throw new UsageError("Give postcodes, such as '80302, 804*'.")
  for (const area of postcodes) {
    const problem = pastedAreaProblem(area, country)
    if (problem) throw new UsageError(`${oneLine(area)} ${problem}.`)
  }
  return { country, postcodes }
}

function hasArea(zone: Areas, country: string, area: string): boolean {
  const keys = zone.country === country ? zone.postcodes.map((one) => keyOfArea(one, country)) : []
  return keys.includes(keyOfArea(area, country))
}

function withoutAreas(zones: LocalZones, areas: Areas): LocalZones {
  return zones
    .map((zone) => {
      const postcodes = zone.postcodes.filter((area) => !hasArea(areas, zone.country, area))
      return { ...zone, postcodes }
    })
    .filter(({ postcodes }) => postcodes.length > 0)
}

const countries = ['<countries...>', "codes or names; '*' stands for all others"] as const

function addSet(shipping: Command, context: () => Context): void {
  shipping
    .command('set')
    .argument(...countries)
    .description('set the shipping rates for these countries')
    .requiredOption('--first <amount>', 'for the first unit of an order')
    .option('--further <amount>', 'for each further unit', '0')
    .option('--free-from <amount>', 'goods of this total are shipped for free')
    .option('--postcodes <list>', "only for these of the country: '80302, 804*, 80501-80504'")
    .action(async (words: string[], { first, further, freeFrom, postcodes }) => {
      const countries = codesOf(words)
      const areas = postcodes === undefined ? undefined : areasOf(countries, postcodes)
      const rates = {
        first: await amountFrom(first, context()),
        further: await amountFrom(further, context()),
        freeFrom: freeFrom === undefined ? undefined : await amountFrom(freeFrom, context()),
      }
      await change(context(), ({ zones: before, localZones = [] }) => {
        // Who names the first places does not mean to ship to all others for free.
        const zones = isAnywhereForFree(before) && localZones.length === 0 ? [] : before
        return areas
          ? { zones, localZones: [...withoutAreas(localZones, areas), { ...areas, ...rates }] }
          : { zones: [...without(zones, countries), { countries, ...rates }] }
      })
    })
}

function addRemove(shipping: Command, context: () => Context): void {
  shipping
    .command('remove')
    .argument(...countries)
    .description('take these countries out of their zones')
    .option('--postcodes <list>', 'only these entries of its local zones')
    .action(async (words: string[], { postcodes }) => {
      const codes = codesOf(words)
      const areas = postcodes === undefined ? undefined : areasOf(codes, postcodes)
      await change(context(), ({ zones, localZones = [] }) => {
        const named = zones.flatMap(({ countries }) => countries)
        const other = areas
          ? areas.postcodes.find(
              (area) => !localZones.some((one) => hasArea(one, areas.country, area)),
            )
          : codes.find(
              (code) => ![...named, ...localZones.map((one) => one.country)].includes(code),
            )
        if (other !== undefined) throw new UsageError(`None of your zones names ${other}.`)
        if (areas) return { localZones: withoutAreas(localZones, areas) }
        // So a seller can go from a whole country to some of its postcodes.
        const isKept = ({ country }: Areas) => named.includes(country) || !codes.includes(country)
        return { zones: without(zones, codes), localZones: localZones.filter(isKept) }
      })
    })
}

function addResets(shipping: Command, context: () => Context): void {
  shipping
    .command('reset')
    .description('ship anywhere for free; pickup stays as it is')
    .action(async () => {
      const free = await amountFrom('0', context())
      const zones = [{ countries: [OTHER_COUNTRIES], first: free, further: free }]
      await replaceZones(context(), zones)
    })
  shipping
    .command('pickup-only')
    .description('delete all zones, so that buyers must collect')
    .action(() => replaceZones(context(), []))
}

type PickupFlags = {
  readonly address?: string
  readonly hours?: string
  readonly where?: string
  readonly cancelByRequest?: boolean
  readonly payment?: boolean
  readonly remove?: true
}

function addPickupCommand(shipping: Command, context: () => Context): void {
  shipping
    .command('pickup')
    .argument(
      '[store]',
      'the number of a store or of a place; not for a new address',
      wholeNumber(1),
    )
    .description('let buyers collect their orders, for free')
    .option('--address <text>', 'where they collect')
    .option('--hours <text>', 'when they can come')
    .option('--where <text>', 'for a store: its address and its hours')
    .option('--cancel-by-request', 'buyers need your agreement to cancel an order that is ready')
    .option('--no-cancel-by-request', 'they can cancel until they collect (the default)')
    .option('--payment', 'buyers can pay you there, instead of by card')
    .option('--no-payment', 'they pay by card when they order (the default, if cards are taken)')
    .option('--remove', 'offer no more pickup there')
    .action((storeId: number | undefined, flags: PickupFlags) =>
      change(context(), ({ pickup }) => ({ pickup: withPlace(pickup, storeId, flags) })),
    )
}

function withPlace(
  pickup: ShippingTermsBody['pickup'],
  storeId: number | undefined,
  { address, hours, where, cancelByRequest, payment, remove }: PickupFlags,
): NonNullable<ShippingRequest['pickup']> {
  const isUnnamed = storeId === undefined && address === undefined
  if (isUnnamed && pickup.length !== 1) {
    throw new UsageError('Give --address, or the number of a store or of a place.')
  }
  const present = pickup.find((one) =>
    storeId === undefined ? isUnnamed || one.address === address?.trim() : one.storeId === storeId,
  )
  if (remove) {
    if (present) return pickup.filter((one) => one !== present)
    throw new UsageError(
      `You offer no pickup at ${address ? oneLine(address) : `store ${storeId}`}.`,
    )
  }
  const place = {
    storeId: storeId ?? present?.storeId,
    address,
    where: hours ?? where ?? present?.where,
    cancelsByRequest: cancelByRequest,
    takesPayment: payment,
  }
  return present ? pickup.map((one) => (one === present ? place : one)) : [...pickup, place]
}
