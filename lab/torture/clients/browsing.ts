/**
 * Sellers keep raising the prices of some items, while people look at them and search for them with
 * `Cache-Control: max-stale`, at random servers. checks/ages.ts judges what they see.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { pick } from '../../../common/random.ts'
import { lamp, signUp } from '../../../operations/demo/people.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { Look, Watched } from '../checks/ages.ts'
import { AnyServer, type Round, type Stage, withOwnRandom } from './people.ts'

export type Browsing = { readonly looks: readonly Look[]; readonly rounds: readonly Round[] }

/** Only this item has its keyword. */
type Item = Watched & { readonly keyword: string }

const sellers = 2
const browsers = 2
/** Then the seller makes a new item, which no cache has. */
const writesEach = 20
/** From none to longer than any outage. */
const maxStaleChoices = [0, 1, 2, 5, 600]

export async function openBrowsing(stage: Stage): Promise<Browsing> {
  const [items, looks, rounds]: [Item[], Look[], Round[]] = [[], [], []]
  for (let n = 0; n < sellers; n += 1) {
    const seller = createSellerClient({ servers: stage.report.sellers })
    await signUp(seller, `gravel-${n}`)
    const person = withOwnRandom(stage)
    let made = 0
    const putUpNext = async (): Promise<Item> => {
      made += 1
      const item = await putUp(seller, `g${n}x${made}x`, person)
      items.push(item)
      return item
    }
    let item = await putUpNext()
    rounds.push(async () => {
      await sleep(person.random.integer(200, 1_200))
      if (item.writes.length < writesEach) await raisePrice(seller, item, person)
      else item = await putUpNext()
    })
  }
  for (let n = 0; n < browsers; n += 1) {
    const person = withOwnRandom(stage)
    const via = new AnyServer(person)
    rounds.push(async () => {
      await sleep(person.random.integer(20, 300))
      const look = await lookAt(pick(items.slice(-2 * sellers), person.random), via, person)
      if (look !== undefined) looks.push(look)
    })
  }
  return { looks, rounds }
}

async function putUp(seller: SellerClient, keyword: string, stage: Stage): Promise<Item> {
  const invokedAtMs = performance.now()
  const wanted = { ...lamp, name: 'Gravel', keywords: [keyword], price: stage.money(1) }
  const made = await stage.history.require('put an item up', (key) =>
    seller.createItem(wanted, key),
  )
  return { id: made.item.id, keyword, writes: [{ invokedAtMs, returnedAtMs: performance.now() }] }
}

async function raisePrice(seller: SellerClient, { id, writes }: Item, stage: Stage) {
  const write = { invokedAtMs: performance.now(), returnedAtMs: Infinity }
  const price = stage.money(writes.push(write))
  await stage.history.require('raise a price', (key) => seller.changePrice(id, price, key))
  write.returnedAtMs = performance.now()
}

/** Undefined: there was no answer, or none that says anything about the item. */
async function lookAt(item: Item, via: AnyServer, stage: Stage): Promise<Look | undefined> {
  const { random, history } = stage
  const maxStaleSeconds = pick(maxStaleChoices, random)
  let ageSeconds = Number.NaN
  const onAge = (seconds: number): void => {
    ageSeconds = seconds
  }
  const options = { maxStaleSeconds, onAge }
  const get = async () => (await via.buyer(undefined).getItem(item.id, options)).price.amount
  const search = async () => {
    const found = await via.buyer(undefined).search({ keywords: [item.keyword] }, options)
    const price = found.items.find(({ id }) => id === item.id)?.price.amount
    return price ?? (found.incomplete ? undefined : 0)
  }
  const about = `${item.id}, max-stale=${maxStaleSeconds}`
  const called = await history.callOnce('browse', random.next() < 0.7 ? get : search, { about })
  if (called === undefined) return undefined
  const { outcome, ...span } = called
  if (!outcome.ok && outcome.code !== 'ITEM_NOT_FOUND') {
    throw new Error(`"browse" was refused unexpectedly: ${outcome.code}`)
  }
  const price = outcome.ok ? outcome.value : 0
  return price === undefined ? undefined : { ...span, item, price, ageSeconds, maxStaleSeconds }
}
