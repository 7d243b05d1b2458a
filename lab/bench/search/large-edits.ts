/**
 * `./agora bench catalogue --edits`: a seller edits the largest listings that there can be, many times
 * at once, while somebody else buys.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { createBuyerClient } from '../../../buyer/api.ts'
import { detailRules } from '../../../common/item-details.ts'
import { VARIANTS_MAX } from '../../../common/listings.ts'
import { seededRandom } from '../../../common/random.ts'
import { LISTED_MAX } from '../../../db-products/api.ts'
import { goodCard, lamp, signUp } from '../../../operations/demo/people.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { Report, Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { NewCluster, type Target } from '../marketplace/cluster.ts'
import { readResidentMiB } from '../processor-time.ts'
import { machineLine, median, table } from '../report.ts'

type EditFlags = Readonly<Record<'edits' | 'products' | 'warmUp' | 'basePort', number>>

const bounds = { residentMiB: 600, delayMs: 1_000 }
const pauseMs = 50

/** Random kanji: three bytes each, and they do not compress. */
function japanese(seed: number): string {
  const random = seededRandom(seed)
  const { lengthMax: length } = detailRules.description
  return Array.from({ length }, () => String.fromCodePoint(0x4e00 + random.integer(0, 1_999))).join(
    '',
  )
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
    if (created.length < VARIANTS_MAX) throw new Error('A variant was not put up.')
    ids.push(created[0] as string)
  }
  return ids
}

/** Resolves with a function that buys until `work` has ended, and says how long each purchase took. */
async function openBuyer({ sellers, buyers, ca, currency }: Target, { signal }: Scope) {
  const seller = createSellerClient({ servers: sellers, ca, signal: () => signal })
  const buyer = createBuyerClient({ servers: buyers, ca, signal: () => signal })
  await Promise.all([signUp(seller, 'bystander'), signUp(buyer, 'bystander')])
  const offer = { ...lamp, price: { ...lamp.price, currency }, quantity: 1_000_000 }
  const { item } = await seller.createItem(offer)
  return async (work: Promise<unknown>): Promise<number[]> => {
    let isOver = false
    const ended = Promise.allSettled([work]).then(() => {
      isOver = true
    })
    const tookMs: number[] = []
    while (!isOver) {
      const cart = await buyer.addToCart(item.id, 1)
      const startedAtMs = performance.now()
      await buyer.buy(cart, goodCard)
      tookMs.push(performance.now() - startedAtMs)
      await Promise.race([sleep(pauseMs), ended])
    }
    await work
    return tookMs
  }
}

export async function measureLargeEdits(flags: EditFlags, scope: Scope): Promise<Report> {
  const { signal } = scope
  say('Starting a marketplace ...')
  const cluster = new NewCluster(scope, { flags: ['--products', String(flags.products)] })
  const target = await cluster.start(flags.basePort)
  const replicas = (await target.processes()).filter(({ kind }) => /^products[^']*$/.test(kind))
  if (replicas.length === 0) throw new Error('This needs Linux, and databases of its own.')
  const seller = createSellerClient({
    servers: target.sellers,
    ca: target.ca,
    signal: () => signal,
    // The edits take turns, so the last one waits for all others.
    giveUpAfterMs: flags.edits * 10_000,
  })
  await signUp(seller, 'with-variants')
  const ids = await createListings(seller, target.currency)
  const buyDuring = await openBuyer(target, scope)
  say('Warming up ...')
  const usualMs = median(await buyDuring(sleep(flags.warmUp * 1_000, undefined, { signal })))
  const electionsBefore = await target.elections()

  say(`Sending ${flags.edits} edits ...`)
  const startedAtMs = performance.now()
  const edits = Array.from({ length: flags.edits }, (_, round) =>
    seller.editItems(ids.map((id) => ({ id, keywords: [`round${round}`] }))),
  )
  const ended = Promise.allSettled(edits)
  const editingMs = ended.then(() => performance.now() - startedAtMs)
  // Followers and the search index may still be at work after the last answer.
  const tookMs = await buyDuring(ended.then(() => sleep(2_000)))
  const failed = (await ended).filter(
    (one) => one.status === 'rejected' || one.value.some(({ status }) => status !== 'edited'),
  ).length
  const delayMs = Math.max(...tookMs) - usualMs
  // A replica that has died has none.
  const peaks = replicas.map(({ pid }) => readResidentMiB(pid).peak)
  const rows = [
    ['edits that failed', String(failed)],
    ['all edits, s', ((await editingMs) / 1_000).toFixed(1)],
    ['peak of each products replica (RSS), MiB', peaks.map((peak) => peak.toFixed(0)).join(', ')],
    ['a purchase before, median ms', usualMs.toFixed(0)],
    [`the ${tookMs.length} purchases meanwhile, median ms`, median(tookMs).toFixed(0)],
    ['their longest delay, ms', delayMs.toFixed(0)],
    ['elections', String((await target.elections()) - electionsBefore)],
  ]
  const isOutOfBounds = peaks.some((peak) => peak === 0 || peak > bounds.residentMiB)
  const about = `At most ${bounds.residentMiB} MiB and a delay of ${bounds.delayMs} ms are allowed.`
  return {
    paragraphs: [machineLine(), table([`${flags.edits} edits at once`, ''], rows), about],
    isFailed: failed > 0 || isOutOfBounds || delayMs > bounds.delayMs,
  }
}
