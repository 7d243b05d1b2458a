/** The commands that say where the cart goes, and show the choices: addresses and sellers' terms. */
import { type Command, Option } from 'commander'
import type { Address } from '../../common/orders/address.ts'
import { countryIn } from '../../common/orders/country-names.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { oneLine, styled, terminalWidth } from '../../platform/terminal/style.ts'
import { formatTable } from '../../platform/terminal/table.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { allZones, placeText, zoneColumns } from '../../roles/cli/orders/show.ts'
import { printResult, printTable, type ShownColumn, withDecimals } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { BuyerClient, CartBody, RememberedAddressBody } from '../api.ts'
import { addressText, printCart } from './cart.ts'
import { askForDelivery, termsOfSellers } from './delivery-questions.ts'

type Context = CliContext<BuyerClient>

type Flags = Partial<Address> & {
  readonly contact?: string
  readonly address?: string
  readonly pickup?: number[]
  readonly clear?: true
}

const addressFlags = {
  name: ['--name <name>', 'who gets it'],
  line1: ['--line1 <text>', 'the street and the number'],
  line2: ['--line2 <text>', 'a flat, a floor or a company'],
  city: ['--city <name>', 'the city'],
  region: ['--region <name>', 'the state or province, if the post needs it'],
  postalCode: ['--postal-code <code>', 'if there is one'],
  country: ['--country <country>', 'its code or its name'],
  contact: ['--contact <text>', 'a phone number or an email address, for the carrier'],
} as const

export function addDeliveryCommands(program: Command, context: () => Context): void {
  const deliver = program
    .command('deliver')
    .description('choose an address or pickup, and see the shipping cost; without flags, it asks')
  for (const [flag, help] of Object.values(addressFlags)) deliver.option(flag, help)
  const fields = Object.keys(addressFlags)
  const addStore = (text: string, before: number[] = []) => [...before, wholeNumber(1)(text)]
  deliver
    .addOption(new Option('--address <address>', 'one that "addresses" shows').conflicts(fields))
    .option('--pickup <store...>', 'collect at these stores, which "shipping" shows', addStore)
    .addOption(
      new Option('--clear', 'take the choice back').conflicts([...fields, 'address', 'pickup']),
    )
    .addHelpText(
      'after',
      examples(
        'deliver',
        "deliver --name 'Ada Lovelace' --line1 '12 Main Street' --city Boulder --country US",
        'deliver --pickup 3',
      ),
    )
    .action(async (flags: Flags) => printCart(context(), await choose(context(), flags)))
  program
    .command('shipping')
    .argument('[seller]', 'default: those of the cart', wholeNumber(0))
    .description('show where sellers ship to and for how much, and where you can collect')
    .action((sellerId: number | undefined) => printTerms(context(), sellerId))
  addAddressCommands(program, context)
}

async function choose(context: Context, flags: Flags): Promise<CartBody> {
  const { client } = context
  const { clear, pickup, address: addressId, contact, ...fields } = flags
  if (clear) return await client.clearDelivery()
  if (addressId !== undefined) return await client.setDelivery({ addressId, pickup })
  if (contact !== undefined || Object.keys(fields).length > 0) {
    return await client.setDelivery({ address: addressOf(fields), contact, pickup })
  }
  if (pickup === undefined && process.stdin.isTTY !== true) {
    throw new UsageError('Give --name, --line1, --city and --country; or --address, or --pickup.')
  }
  const cart = await client.cart()
  // The goods of other sellers still go to the address.
  const kept = cart.delivery?.addressId ?? undefined
  return await client.setDelivery(
    pickup ? { addressId: kept, pickup } : await askForDelivery(client, cart),
  )
}

function addressOf(fields: Partial<Address>): Address {
  const missing = (['name', 'line1', 'city', 'country'] as const).filter((name) => !fields[name])
  if (missing.length > 0) {
    throw new UsageError(`The address also needs ${missing.map((name) => `--${name}`).join(', ')}.`)
  }
  const address = fields as Address
  const country = countryIn(address.country)
  if (country !== undefined) return { ...address, country }
  throw new UsageError(`${oneLine(address.country)} is not a country. Give a code such as US.`)
}

async function printTerms(context: Context, sellerId: number | undefined): Promise<void> {
  const { client } = context
  const sellers =
    sellerId === undefined
      ? await termsOfSellers(client, await client.cart())
      : [{ sellerId, name: `Seller ${sellerId}`, ...(await client.sellerShipping(sellerId)) }]
  const columns = withDecimals(zoneColumns, context.currencyDecimals)
  const texts = sellers.map(({ name, ...terms }) => {
    const [zones, { pickup }] = [allZones(terms), terms]
    return [
      styled('stdout', 'bold', oneLine(name)),
      zones.length > 0 ? formatTable(zones, columns, { width: terminalWidth() }) : 'Pickup only.',
      ...pickup.map((place) => oneLine(`Pickup at ${placeText(place)}`)),
    ].join('\n')
  })
  const none =
    'The cart has nothing of our own sellers. For the items of partners, choose an address: the ' +
    `cart then says who ships there. Or name a seller: ${asTyped(context, 'shipping SELLER')}`
  printResult(context, sellers, texts.join('\n\n') || none)
}

const addressColumns: readonly ShownColumn<RememberedAddressBody>[] = [
  { title: 'address', value: ({ id }) => id, idOf: 'address' },
  {
    title: 'to',
    value: ({ address, replaced }) => addressText(address) + (replaced ? ' (replaced)' : ''),
    mayCut: true,
    fit: wrap,
  },
  { title: 'contact', value: ({ contact }) => contact ?? '', mayDrop: true },
]

function addAddressCommands(program: Command, context: () => Context): void {
  const addresses = program
    .command('addresses')
    .description('list the addresses that you have used, or erase one')
  addresses
    .command('list', { isDefault: true })
    .description('list them, the latest first (the default)')
    .action(async () => {
      const all = await context().client.addresses()
      const none = `You have no addresses. Add one: ${asTyped(context(), 'deliver')}`
      printTable(context(), all, all, addressColumns, none)
    })
  addresses
    .command('erase <address>')
    .description('erase an address, also from its orders')
    .action(async (id: string) => {
      await context().client.eraseAddress(id)
      printResult(context(), { id }, 'The address is erased.')
    })
}
