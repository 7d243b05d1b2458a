/** Starts and fills the marketplaces that features are timed in. */
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import { demoPassword } from '../../../operations/demo/items.ts'
import { goodCard, lamp, password, signUp } from '../../../operations/demo/people.ts'
import { seedGenerated } from '../../../operations/demo/seed.ts'
import { assetPath } from '../../../platform/assets.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { type Seaweed, startSeaweed } from '../../../platform/s3/seaweed.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { close } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { startFilled } from '../history/fill.ts'
import { NewCluster, smallestFlags, type Target, thisBuild } from '../marketplace/cluster.ts'
import { Crowd, type Measured, type RunOptions } from '../marketplace/crowd.ts'
import { type MixName, mixes } from '../marketplace/mixes.ts'
import { type Row, type Side, timedAfter } from './row.ts'

/** The seller has all sales, and the first 10,000 items. */
export const logins = {
  seller: { username: 'warehouse-1', password: demoPassword },
  buyer: { username: 'buyer-1', password },
} as const

export type Market = Side & {
  readonly cluster: NewCluster
  readonly target: Target
  /** Both are logged in, also at the command line. */
  readonly seller: SellerClient
  readonly buyer: BuyerClient
  /** Runs `./agora` in `folder`, and resolves with all that it prints. Rejects if it fails. */
  readonly run: (words: string, about?: NewCluster) => Promise<string>
}

/** A marketplace is paused while another is measured, and its sessions must outlast that. */
const lasting = { SESSION_IDLE_SECONDS: '86400', ITEMS_MAX: '10000000' }

export function newSmallestCluster({ scope }: Side): NewCluster {
  // A comparison of all rows would slow down some runs of the large marketplace.
  const settings = { ...lasting, GROUP_CHECK_INTERVAL_MS: '0' }
  return new NewCluster(scope, { flags: [...smallestFlags, '--portals', '1'], settings })
}

/** It has traded for three years. */
export async function openFilled(side: Side, cluster = newSmallestCluster(side)): Promise<Market> {
  const { size, basePort, scope } = side
  return await logIn(side, cluster, await startFilled(cluster, { ...size, basePort }, scope.signal))
}

type Differences = {
  readonly settings?: Environment
  readonly flags?: readonly string[]
  readonly items?: number
}

/** It has all the processes of `npm start`. */
export function newWholeCluster(
  side: Side,
  { settings, flags = [] }: Differences = {},
): NewCluster {
  return new NewCluster(side.scope, {
    flags: [...(thisBuild.flags ?? []), ...flags],
    // Hundreds of buyers sign up, so their passwords are cheap to hash.
    settings: { ...lasting, ARGON2_MEMORY_KIB: '1024', PAYMENT_APPROVAL_RATE: '1', ...settings },
  })
}

/** It has some generated items, and no orders. */
export async function openWhole(side: Side, differences: Differences = {}): Promise<Market> {
  const { items = 1_000 } = differences
  say('Starting a marketplace ...')
  const cluster = newWholeCluster(side, differences)
  const target = await cluster.start(side.basePort)
  await seedGenerated({ ...target, servers: target.sellers }, items, side.scope.signal)
  await signUp(newBuyer({ ...side, target }), logins.buyer.username)
  return await logIn(side, cluster, target)
}

async function logIn(side: Side, cluster: NewCluster, target: Target): Promise<Market> {
  const { folder, scope } = side
  const run: Market['run'] = async (words, about = cluster) => {
    const env = { ...about.environment, XDG_STATE_HOME: folder }
    const options = { cwd: folder, env, signal: scope.signal, maxBuffer: Infinity }
    const said = await promisify(execFile)(assetPath('agora'), words.split(' '), options)
    return said.stdout + said.stderr
  }
  for (const [role, login] of Object.entries(logins)) {
    writeFileSync(join(folder, 'password'), login.password)
    await run(`${role} login ${login.username} --stay --password-file password`)
  }
  const [seller, buyer] = [newSeller({ scope, target }), newBuyer({ scope, target })]
  await Promise.all([seller.login(logins.seller), buyer.login(logins.buyer)])
  return { ...side, cluster, target, seller, buyer, run }
}

type Place = Pick<Market, 'scope' | 'target'>

/** `giveUpAfterMs`: for calls that wait long for their turn. */
export function newSeller({ scope, target }: Place, giveUpAfterMs = 60_000): SellerClient {
  const options = { servers: target.sellers, ca: target.ca, signal: () => scope.signal }
  return scope.stops.adopt(createSellerClient({ ...options, giveUpAfterMs }), close)
}

export function newBuyer({ scope, target }: Place): BuyerClient {
  const options = { servers: target.buyers, ca: target.ca, signal: () => scope.signal }
  return scope.stops.adopt(createBuyerClient(options), close)
}

/** Lets the crowd work. Between two such runs it waits. */
type Trade = (warmUpMs: number, measuredMs: RunOptions['measuredMs']) => Promise<Measured>

export async function gatherCrowd(market: Market, mix: MixName, count: number): Promise<Trade> {
  const { signal, stops } = market.scope
  const crowd = stops.adopt(new Crowd(market.target), close)
  await crowd.gather(mixes[mix], count, signal)
  return async (warmUpMs, measuredMs) => {
    const run = await crowd.run({ warmUpMs, measuredMs, signal })
    const errors = Object.keys(run.toTheEnd.errors)
    if (errors.length > 0) market.miss(`no call of the mix \`${mix}\` fails (${errors.join(', ')})`)
    return run
  }
}

/** Starts SeaweedFS, on ports that no marketplace uses. Resolves with the settings for pictures. */
export async function startBucket({ folder, basePort, scope }: Side): Promise<Seaweed['settings']> {
  const weed = await startSeaweed(join(folder, 'bucket'), basePort + 190)
  scope.stops.defer(() => weed.stop())
  return weed.settings
}

/** Puts up an item that never sells out, and resolves with its id. */
export async function putUp({ target, seller }: Market, name: string = lamp.name): Promise<string> {
  const price = { ...lamp.price, currency: target.currency }
  return (await seller.createItem({ ...lamp, name, price, quantity: 1_000_000 })).item.id
}

/** Times only the payment of a cart with one unit. */
export function purchase(title: string, buyer: BuyerClient, itemId: string): Row {
  return timedAfter(
    () => buyer.addToCart(itemId, 1),
    title,
    (cart) => buyer.buy(cart, goodCard),
    ({ state }) => state === 'completed',
  )
}
