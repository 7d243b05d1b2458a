/** Large imports, and many edits of the largest listings that there can be, while somebody buys. */
import { setTimeout as sleep } from 'node:timers/promises'
import { detailRules } from '../../../../common/item-details.ts'
import { VARIANTS_MAX } from '../../../../common/listings.ts'
import { seededRandom } from '../../../../common/random.ts'
import { LISTED_MAX } from '../../../../db-products/api.ts'
import { lamp, signUp } from '../../../../operations/demo/people.ts'
import type { SellerClient } from '../../../../seller/api.ts'
import { readResidentMiB } from '../../processor-time.ts'
import { median } from '../../report.ts'
import { importOfNewRows } from '../commands.ts'
import { type Market, newSeller, purchase, putUp } from '../market.ts'
import { check, type Figures, measured, type Row, stopwatch } from '../row.ts'

const bounds = { residentMiB: 600, delayMs: 1_000 }

export function catalogue(market: Market): Row[] {
  const [rows, edits] = [Math.ceil(market.size.items / 2), Math.ceil(market.size.items / 1_250)]
  return [
    measured(`${edits} edits of ${LISTED_MAX} variants at once`, () => editAtOnce(market, edits)),
    importOfNewRows(market, rows, 0),
    importOfNewRows(market, rows, 500),
  ]
}

/** Random kanji: three bytes each, and they do not compress. */
function japanese(seed: number): string {
  const random = seededRandom(seed)
  const kanji = (): string => String.fromCodePoint(0x4e00 + random.integer(0, 1_999))
  return Array.from({ length: detailRules.description.lengthMax }, kanji).join('')
}

/** Resolves with an item of each listing. */
async function createListings(seller: SellerClient, currency: string): Promise<string[]> {
  const ids: string[] = []
  for (let listing = 0; listing < LISTED_MAX / VARIANTS_MAX; listing += 1) {
    const variants = Array.from({ length: VARIANTS_MAX }, (_, size) => ({
      ...lamp,
      price: { ...lamp.price, currency },
      handle: `lamp-${listing}`,
      options: [{ name: 'Size', value: `${size}` }],
      // The others get it from their listing.
      ...(size === 0 && { description: japanese(listing) }),
    }))
    const results = await seller.createItems(variants)
    const created = results.flatMap((one) => (one.status === 'created' ? [one.id] : []))
    check(created.length === VARIANTS_MAX, results)
    ids.push(created[0] as string)
  }
  return ids
}

/** Resolves with the time of each purchase that was made until `work` has ended. */
async function buyDuring(work: Promise<unknown>, buy: Row): Promise<number[]> {
  const ended = Promise.allSettled([work])
  const tookMs: number[] = []
  do tookMs.push(Number(await buy.measure()))
  while (!(await Promise.race([ended, sleep(50)])))
  return tookMs
}

async function editAtOnce(market: Market, edits: number): Promise<Figures> {
  const { target, miss } = market
  const replicas = (await target.processes()).filter(({ kind }) => kind === 'products')
  // The edits take turns, so the last one waits for all others.
  const seller = newSeller(market, 60_000 + edits * 10_000)
  await signUp(seller, 'with-variants')
  const ids = await createListings(seller, target.currency)
  const buy = purchase('a purchase', market.buyer, await putUp(market))
  const usualMs = median(await buyDuring(sleep(market.loadMs / 2), buy))
  const edit = (_: unknown, round: number) =>
    seller.editItems(ids.map((id) => ({ id, keywords: [`round${round}`] })))
  const editing = stopwatch(() => Promise.all(Array.from({ length: edits }, edit)))
  // Followers and the search index may still be at work after the last answer.
  const delayMs =
    Math.max(
      ...(await buyDuring(
        editing.then(() => sleep(2_000)),
        buy,
      )),
    ) - usualMs
  const { result, tookMs } = await editing
  // A replica that has died has no peak.
  const peaks = replicas.map(({ pid }) => readResidentMiB(pid).peak)
  check(result.flat().every(({ status }) => status === 'edited') && !peaks.includes(0), {
    peaks,
    result,
  })
  const peakMiB = Math.max(0, ...peaks)
  if (peakMiB > bounds.residentMiB) miss(`a replica has at most ${bounds.residentMiB} MiB`)
  if (delayMs > bounds.delayMs) miss(`edits delay a purchase by at most ${bounds.delayMs} ms`)
  return {
    'all of them, s': tookMs / 1_000,
    'peak of a products replica (RSS), MiB': peakMiB,
    'longest delay of a purchase, ms': delayMs,
  }
}
