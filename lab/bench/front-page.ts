/** `./agora bench front-page`: what Chromium transfers for the shop's front page with real photos. */
import { mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import type { Browser } from 'playwright-core'
import { messageOf } from '../../common/errors.ts'
import { lamp, signUp } from '../../operations/demo/people.ts'
import { createSellerClient } from '../../seller/api.ts'
import { shrinkPicture } from '../../seller/pictures/shrink.ts'
import { basePortOption, benchmark, type Report, type Scope } from './benchmark.ts'
import { say } from './command-line.ts'
import { NewCluster, smallestFlags, type Target } from './marketplace/cluster.ts'
import { sum, table } from './report.ts'
import { startChromium } from './chromium.ts'

/** As many as the front page shows of what is new. */
const PHOTOS = 18

const screens = [
  { name: 'phone', width: 390, height: 844, ratio: 1 },
  { name: 'phone', width: 390, height: 844, ratio: 2 },
  { name: 'phone', width: 390, height: 844, ratio: 3 },
  { name: 'desktop', width: 1440, height: 900, ratio: 1 },
  { name: 'desktop', width: 1440, height: 900, ratio: 2 },
] as const

type Flags = { readonly photos: string; readonly screenshots?: string; readonly basePort: number }

export function frontPageBench(): Command {
  const command = new Command('front-page')
    .description('count the bytes of the front page in Chromium, with and without thumbnails')
    .requiredOption('--photos <folder>', `its ${PHOTOS} largest photos are put up for sale`)
    .option('--screenshots <folder>', 'save what each screen shows')
    .addOption(basePortOption())
  return benchmark(measure, command)
}

async function measure(flags: Flags, scope: Scope): Promise<Report> {
  const photos = await readPhotos(flags.photos)
  if (flags.screenshots !== undefined) mkdirSync(flags.screenshots, { recursive: true })
  const browser = await startChromium()
  scope.stops.defer(() => browser.close())
  const target = await new NewCluster(scope, { flags: smallestFlags }).start(flags.basePort)
  if (target.ca !== undefined) throw new Error('This benchmark measures servers without TLS.')
  await putUp(photos, target, scope)
  const kB = (bytes: number): string => (bytes / 1_000).toFixed(0)
  const rows: string[][] = []
  for (const screen of screens) {
    scope.signal.throwIfAborted()
    const name = `${screen.name}, pixel ratio ${screen.ratio}`
    say(`${name} ...`)
    const visit = { url: target.buyers[0] ?? '', screen }
    const small = await load(browser, { ...visit, screenshots: flags.screenshots })
    const whole = await load(browser, { ...visit, withoutThumbnails: true })
    rows.push([name, kB(small.allBytes), kB(small.pictureBytes), kB(whole.allBytes)])
  }
  return {
    paragraphs: [
      `${PHOTOS} photos, stored with ${kB(sum(photos.map(({ length }) => length)))} kB.`,
      table(['screen', 'in all, kB', 'pictures, kB', 'without thumbnails, kB'], rows),
    ],
  }
}

/** As the seller's command line would send them. */
async function readPhotos(folder: string): Promise<Buffer[]> {
  const names = readdirSync(folder).filter((name) => /\.(jpe?g|png|webp)$/i.test(name))
  if (names.length < PHOTOS) {
    throw new Error(`${folder} has ${names.length} photos in JPEG, PNG or WebP, not ${PHOTOS}.`)
  }
  const photos: Buffer[] = []
  for (const name of names) {
    const photo = await shrinkPicture(readFileSync(join(folder, name))).catch((error: unknown) => {
      throw new Error(`${name} ${messageOf(error)}.`)
    })
    photos.push(photo)
  }
  return photos.sort((a, b) => b.length - a.length).slice(0, PHOTOS)
}

async function putUp(photos: readonly Buffer[], target: Target, scope: Scope): Promise<void> {
  const seller = createSellerClient({ servers: target.sellers, signal: () => scope.signal })
  scope.stops.defer(() => seller.close())
  await signUp(seller, 'photographer')
  const price = { ...lamp.price, currency: target.currency }
  for (const [at, photo] of photos.entries()) {
    const { item } = await seller.createItem({ ...lamp, name: `Photo ${at + 1}`, price })
    await seller.setPicture(item.id, photo.toString('base64'))
  }
}

type Visit = {
  readonly url: string
  readonly screen: (typeof screens)[number]
  readonly withoutThumbnails?: boolean
  readonly screenshots?: string | undefined
}

/** With an empty cache, until all pictures are there. Headers count, too. */
async function load(browser: Browser, { url, screen, withoutThumbnails, screenshots }: Visit) {
  const { name, width, height, ratio } = screen
  await using page = await browser.newPage({
    viewport: { width, height },
    deviceScaleFactor: ratio,
  })
  const answers: Promise<{ isPicture: boolean; bytes: number }>[] = []
  page.on('requestfinished', (request) => {
    const answer = request.sizes().then((sizes) => ({
      isPicture: request.url().includes('/pictures/'),
      bytes: sizes.responseHeadersSize + sizes.responseBodySize,
    }))
    answers.push(answer)
  })
  if (withoutThumbnails) {
    await page.route(/\?w\d+$/, (route) =>
      route.continue({ url: route.request().url().replace(/\?.*/, '') }),
    )
  }
  await page.goto(url)
  const last = page.locator('.tiles img').nth(PHOTOS - 1)
  await last.waitFor()
  // As if somebody had scrolled to the end.
  await page.evaluate(`Promise.all([...document.images].map((image) => {
      image.loading = 'eager'
      return image.decode()
    }))`)
  await page.waitForLoadState('networkidle')
  if (screenshots !== undefined) {
    await page.screenshot({ path: join(screenshots, `${name}-${ratio}x.png`), fullPage: true })
  }
  const all = await Promise.all(answers)
  return {
    allBytes: sum(all.map(({ bytes }) => bytes)),
    pictureBytes: sum(all.map(({ isPicture, bytes }) => (isPicture ? bytes : 0))),
  }
}
