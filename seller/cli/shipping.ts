/** `./agora seller shipping`: shows the shipping terms, and changes one zone or store at a time. */
import type { Command } from 'commander'
import { countryIn } from '../../common/orders/country-names.ts'
import { OTHER_COUNTRIES } from '../../common/orders/shipping.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { ShippingTermsBody } from '../../roles/api/orders.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { amountFrom } from '../../roles/cli/items.ts'
import { placeText, zoneColumns } from '../../roles/cli/orders/show.ts'
import { printResult, printTable, say } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import { isAnywhereForFree } from '../api/orders.ts'
import type { SellerClient, ShippingRequest } from '../api.ts'

type Context = CliContext<SellerClient>
type Zones = ShippingRequest['zones']

export function addShippingCommand(program: Command, context: () => Context): void {
  const shipping = program
    .command('shipping')
    .description('show or set where you ship to, the postage, and where buyers can collect')
    .addHelpText(
      'after',
      examples(
        'shipping set US CA --first 5 --further 1 --free-from 50',
        "shipping set '*' --first 15 --further 3",
        'shipping remove CA',
        "shipping pickup 3 --where '12 Main Street, 9 to 5'",
      ),
    )
  shipping
    .command('show', { isDefault: true })
    .description('show your terms (the default)')
    .action(async () => printTerms(context(), await context().client.shipping()))
  addZoneCommands(shipping, context)
  addPickupCommand(shipping, context)
}

function printTerms(context: Context, terms: ShippingTermsBody): void {
  const { zones, pickup } = terms
  printTable(context, terms, zones, zoneColumns, 'You do not ship, so buyers must collect.')
  if (context.json) return
  for (const place of pickup) printResult(context, terms, oneLine(`Pickup at ${placeText(place)}`))
  const named = zones.flatMap(({ countries }) => countries)
  if (named.length > 0 && !named.includes(OTHER_COUNTRIES)) {
    const all = asTyped(context, "shipping set '*' --first AMOUNT")
    say(`You ship to no other country. To ship to all: ${all}`)
  }
}

async function change(
  context: Context,
  changed: (terms: ShippingTermsBody) => Partial<ShippingRequest>,
): Promise<void> {
  const before = await context.client.shipping()
  const { zones, pickup = [] } = { ...before, ...changed(before) }
  if (zones.length + pickup.length === 0) {
    const reset = asTyped(context, 'shipping reset')
    throw new UsageError(`Then nobody could get your goods. To ship anywhere for free: ${reset}`)
  }
  printTerms(context, await context.client.setShipping({ zones, pickup }))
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

function addZoneCommands(shipping: Command, context: () => Context): void {
  const countries = ['<countries...>', "codes or names; '*' stands for all others"] as const
  shipping
    .command('set')
    .argument(...countries)
    .description('set the postage for these countries')
    .requiredOption('--first <amount>', 'for the first unit of an order')
    .option('--further <amount>', 'for each further unit', '0')
    .option('--free-from <amount>', 'goods of this total are shipped for free')
    .action(async (words: string[], { first, further, freeFrom }) => {
      const zone = {
        countries: codesOf(words),
        first: await amountFrom(first, context()),
        further: await amountFrom(further, context()),
        freeFrom: freeFrom === undefined ? undefined : await amountFrom(freeFrom, context()),
      }
      // Who names the first countries does not mean to ship to all others for free.
      await change(context(), ({ zones }) => ({
        zones: [...without(isAnywhereForFree(zones) ? [] : zones, zone.countries), zone],
      }))
    })
  shipping
    .command('remove')
    .argument(...countries)
    .description('take these countries out of their zones')
    .action(async (words: string[]) => {
      const codes = codesOf(words)
      await change(context(), ({ zones }) => {
        const other = codes.find((code) => !zones.some((zone) => zone.countries.includes(code)))
        if (other !== undefined) throw new UsageError(`None of your zones names ${other}.`)
        return { zones: without(zones, codes) }
      })
    })
  shipping
    .command('reset')
    .description('ship anywhere for free; pickup stays as it is')
    .action(async () => {
      const free = await amountFrom('0', context())
      const zones = [{ countries: [OTHER_COUNTRIES], first: free, further: free }]
      await change(context(), () => ({ zones }))
    })
}

function addPickupCommand(shipping: Command, context: () => Context): void {
  shipping
    .command('pickup')
    .argument('<store>', 'the number that "stores" shows', wholeNumber(1))
    .description('let buyers collect their orders at one of your stores, for free')
    .option('--where <text>', 'its address and its hours')
    .option('--remove', 'offer no more pickup there')
    .action((storeId: number, { where, remove }) =>
      change(context(), ({ pickup }) => {
        const present = pickup.find((place) => place.storeId === storeId)
        const others = pickup.filter((place) => place !== present)
        if (!remove) return { pickup: [...others, { storeId, where: where ?? present?.where }] }
        if (present === undefined) throw new UsageError(`You offer no pickup at store ${storeId}.`)
        return { pickup: others }
      }),
    )
}
