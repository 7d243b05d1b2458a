/**
 * `./agora seed`: adds the demo sellers and their items to a marketplace, through its REST
 * servers.
 */
import { assert } from '../../common/assert.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { createSellerClient, type SellerClient } from '../../seller/api.ts'
import { sendItems } from '../../seller/import/send.ts'
import { ApiProblem } from '../../shop/api-problem.ts'
import type { ItemBody } from '../../shop/bodies.ts'
import type { ServerAddresses } from '../../shop/cli/context.ts'
import { reportFailure } from '../../shop/cli/failures.ts'
import { say } from '../../shop/cli/output.ts'
import { generatedItem } from './generated.ts'
import { type DemoItem, demoPassword, type DemoSeller, demoSellers } from './items.ts'

const parallelRequests = 8
const itemsPerWarehouse = 10_000

/** Adds the demo items, or else `count` generated ones. Resolves with the exit code. */
export async function runSeed(sellers: ServerAddresses, count?: number): Promise<number> {
  try {
    await (count === undefined
      ? seed(sellers, { withPictures: true })
      : seedGenerated(sellers, count))
    return exitCodes.ok
  } catch (error) {
    const exitCode = reportFailure(error, { json: false, inPrompt: false, role: 'seller' })
    const flag = count === undefined ? '' : ` --items ${count}`
    say(`Not all demo items were added. To add the others: ./agora seed${flag}`)
    return exitCode
  }
}

/**
 * Adds nothing if the demo items are already there. `takes`: which demo sellers, by their place.
 */
export async function seed(
  { servers, ca }: ServerAddresses,
  { withPictures = false, takes = (_seller: number): boolean => true } = {},
): Promise<void> {
  const onCall = (): (() => void) => progress.begin(() => 'Adding the demo items')
  const add = (seller: DemoSeller): Promise<number> =>
    addItems(createSellerClient({ servers, ca, onCall }), seller, withPictures)
  const startedAtMs = performance.now()
  const sellers = demoSellers().filter((_, place) => takes(place))
  const [first, ...others] = sellers
  // Alone, so that the first item always gets the id 2-1, which the examples in the help use.
  const counts = [first === undefined ? 0 : await add(first)]
  counts.push(...(await Promise.all(others.map(add))))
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

/**
 * Resolves with the number of items that were added. Each has an idempotency key, so that an
 * interrupted run can be repeated.
 */
async function addItems(
  client: SellerClient,
  { username, name, items }: DemoSeller,
  withPictures: boolean,
): Promise<number> {
  const currency = await logIn(client, { username, name })
  const missing = (await ownItems(client, items.length)).length >= items.length ? [] : items
  for (let from = 0, size = 1; from < missing.length; from += size, size = parallelRequests) {
    await Promise.all(
      missing.slice(from, from + size).map(({ amount, title: _, variant: __, ...item }, offset) => {
        const idempotencyKey = `seed-${username}-${from + offset}`
        return client.createItem({ ...item, price: { amount, currency } }, { idempotencyKey })
      }),
    )
  }
  if (withPictures) await addPictures(client, items)
  await client.logout()
  client.close()
  return missing.length
}

/** Also for the demo items of an earlier version, which had none. */
async function addPictures(client: SellerClient, items: readonly DemoItem[]): Promise<void> {
  const { drawingOf } = await import('./drawings/drawing.ts')
  const bare = (await ownItems(client, items.length)).filter(({ picture }) => picture === undefined)
  for (let from = 0; from < bare.length; from += parallelRequests) {
    await Promise.all(
      bare.slice(from, from + parallelRequests).map(({ id, name }) => {
        const demo = items.find((item) => item.name === name)
        return demo && client.setPicture(id, btoa(drawingOf(demo.title, demo.variant)))
      }),
    )
  }
}

/** At least `wanted`, if the seller has so many. */
async function ownItems(client: SellerClient, wanted: number): Promise<ItemBody[]> {
  let page = await client.listItems({ limit: 100 })
  const items = [...page.items]
  while (page.next !== null && items.length < wanted) {
    page = await client.nextPage(page.next)
    items.push(...page.items)
  }
  return items
}

/** Creates the account if it is missing. Resolves with the currency of the marketplace. */
async function logIn(client: SellerClient, seller: { username: string; name: string }) {
  try {
    await client.createAccount({ ...seller, password: demoPassword })
  } catch (error) {
    if (!(error instanceof ApiProblem && error.code === 'USERNAME_TAKEN')) throw error
  }
  return (await client.login({ username: seller.username, password: demoPassword })).currency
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
  const client = createSellerClient({ servers, ca, signal: () => signal })
  const end = progress.begin(done)
  try {
    for (let first = 0, seller = 1; first < count; first += itemsPerWarehouse, seller += 1) {
      if (first > 0 && first % 100_000 === 0) say(done())
      const account = { username: `warehouse-${seller}`, name: `Warehouse ${seller}` }
      const currency = await logIn(client, account)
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
