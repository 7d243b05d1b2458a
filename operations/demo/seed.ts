/**
 * `./agora seed`: adds the demo sellers, their items and their orders to a marketplace, through its
 * REST servers.
 */
import { assert } from '../../common/assert.ts'
import { standardDecimals } from '../../common/money.ts'
import { closing } from '../../platform/closing.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { ServerAddresses } from '../../roles/cli/context.ts'
import { reportFailure } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { createSellerClient, type SellerClient } from '../../seller/api.ts'
import { sendItems } from '../../seller/import/send.ts'
import type { DemoServers } from './activity.ts'
import { generatedItem } from './generated.ts'
import { demoPassword, type DemoSeller, demoSellers } from './items.ts'
import { patient } from './patience.ts'
import { logInAsDemo } from './people.ts'
import { setTerms } from './shipping.ts'
import { stock } from './stock.ts'

export const itemsPerWarehouse = 10_000

/** Adds the whole demo, or else `count` generated items. Resolves with the exit code. */
export async function runSeed(servers: DemoServers, count?: number): Promise<number> {
  try {
    await (count === undefined ? seedAll(servers) : seedGenerated(servers.sellers, count))
    return exitCodes.ok
  } catch (error) {
    const exitCode = reportFailure(error, { json: false, inPrompt: false, role: 'seller' })
    if (error instanceof ApiProblem && error.code === 'ACCOUNT_RESTRICTED') {
      say(`The demo sellers have the password ${demoPassword}, which everybody knows.`)
      say('Unless this marketplace is a demo, delete them. To see them: ./agora accounts waiting')
      return exitCode
    }
    // The servers refuse the demo's password, so a repeat would not help.
    if (error instanceof ApiProblem && error.code === 'INVALID_ARGUMENT') return exitCode
    const flag = count === undefined ? '' : ` --items ${count}`
    say(`Not all of the demo was added. To add the rest: ./agora seed${flag}`)
    return exitCode
  }
}

/** The items with their pictures, and then the shops' pages and the orders. `takes`: see seed(). */
export async function seedAll(
  servers: DemoServers,
  takes = (_seller: number): boolean => true,
): Promise<void> {
  await seed(servers.sellers, { withPictures: true, takes })
  const { addActivity } = await import('./activity.ts')
  await addActivity(servers, takes)
}

/**
 * Adds nothing if the demo items are already there. `takes`: which demo sellers, by their place.
 */
export async function seed(
  { servers, ca }: ServerAddresses,
  { withPictures = false, takes = (_seller: number): boolean => true } = {},
): Promise<void> {
  const onCall = (): (() => void) => progress.begin(() => 'Adding the demo items')
  const startedAtMs = performance.now()
  const sellers = demoSellers().filter((_, place) => takes(place))
  const add = async (seller: DemoSeller): Promise<number> => {
    using client = closing(createSellerClient({ ...patient, servers, ca, onCall }))
    const currency = await logInAsDemo(client, { username: seller.username, name: seller.name })
    const currencyDecimals = client.currencyDecimals ?? standardDecimals(currency)
    const added = await stock(client, seller.offers, { currency, currencyDecimals, withPictures })
    await setTerms(client, seller.username, { currency, currencyDecimals })
    await setLegalDetails(client, seller)
    await client.logout()
    return added
  }
  const [first] = sellers
  // Alone, so that the first item always gets the id 2-1, which the examples in the help use.
  const counts = [
    first === undefined ? 0 : await add({ ...first, offers: first.offers.slice(0, 1) }),
  ]
  counts.push(...(await Promise.all(sellers.map(add))))
  const items = counts.reduce((sum, count) => sum + count, 0)
  const seconds = ((performance.now() - startedAtMs) / 1000).toFixed(1)
  say(
    items === 0
      ? 'The demo items are already there.'
      : `Added ${items} demo items in ${seconds} s. ` +
          `Their sellers are ${sellers.map(({ username }) => username).join(', ')}; ` +
          `the password of each is ${demoPassword}.`,
  )
}

/** Adds those of the first `count` generated items that are not there yet. */
export async function seedGenerated(
  { servers, ca }: ServerAddresses,
  count: number,
  signal = new AbortController().signal,
): Promise<void> {
  const startedAtMs = performance.now()
  const counts = { created: 0, existing: 0, invalid: 0 }
  const done = () => `${counts.created + counts.existing} of ${count} items`
  const client = createSellerClient({ ...patient, servers, ca, signal: () => signal })
  const end = progress.begin(done)
  try {
    for (let first = 0, seller = 1; first < count; first += itemsPerWarehouse, seller += 1) {
      if (first > 0 && first % 100_000 === 0) say(done())
      const account = { username: `warehouse-${seller}`, name: `Warehouse ${seller}` }
      const currency = await logInAsDemo(client, account)
      const length = Math.min(itemsPerWarehouse, count - first)
      const all = Array.from({ length }, (_, n) => ({ item: generatedItem(first + n, currency) }))
      await sendItems(client, all, ({ status }) => {
        counts[status] += 1
      })
      await client.logout()
    }
  } finally {
    end()
    client.close()
  }
  assert(counts.invalid === 0, 'generated items are valid')
  const seconds = (performance.now() - startedAtMs) / 1_000
  const before = counts.existing > 0 ? ` ${counts.existing} were already there.` : ''
  say(
    `Added ${counts.created} items in ${seconds.toFixed(1)} s, ` +
      `${Math.round(counts.created / seconds)} a second.${before} ` +
      `Their sellers are warehouse-1 and so on; the password of each is ${demoPassword}.`,
  )
}

type Business = readonly [street: string, town: string, taxPercent: number]

/** The made-up businesses of the demo sellers, for their receipts. None has a bank account. */
const businesses: Readonly<Record<string, Business>> = {
  northlane: ['14 North Lane', 'Boulder, CO 80302', 9.045],
  paperboat: ['3 Inkwell Row', 'New York, NY 10003', 8.875],
  kettle: ['88 Copper Street', 'Boston, MA 02108', 6.25],
  sparkbay: ['512 Relay Avenue', 'Austin, TX 78701', 8.25],
  greenfoot: ['7 Orchard Way', 'Madison, WI 53703', 5.5],
  attic: ['21 Gable Court', 'Portland, OR 97205', 0],
}

/** Details that somebody has set stay. */
async function setLegalDetails(
  client: SellerClient,
  { username, name }: Pick<DemoSeller, 'username' | 'name'>,
): Promise<void> {
  const business = businesses[username]
  if (business === undefined) return
  const [street, town, taxPercent] = business
  const details = {
    name: `${name} LLC`,
    addressLines: [street, town, 'United States'],
    taxId: `DEMO-${username.toUpperCase()}`,
    taxPercent,
    isTrader: true,
  }
  if ((await client.legalDetails()) === null) await client.setLegalDetails(details)
}
