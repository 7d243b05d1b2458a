/**
 * A second marketplace, of which only the store of automatic backups is kept. It begins eight days
 * ago, so that a pickup can become overdue. That would make the first one forget its stored results.
 */
import { spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DAY_MS } from '../../../../common/time.ts'
import { WrongClock } from '../../../../lab/torture/cluster/settings.ts'
import {
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { readKeyFile } from '../../../../operations/backup/sealed/keys.ts'
import { goodCard } from '../../../../operations/demo/people.ts'
import { seldom, until } from '../../../../platform/until.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../../roles/api/orders.ts'
import { environmentFor, type Release } from '../../../system/upgrade/release.ts'
import { oldFile, oldKeyFile, oldPeople } from '../old-data.ts'
import { item, logIn, orderOf, signUp } from './people.ts'

const flags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')

export async function storeSealed(release: Release, version: number): Promise<void> {
  await using scratch = await mkdtempDisposable(join(tmpdir(), 'agora-sealed-'))
  const store = join(scratch.path, 'backups')
  mkdirSync(store)
  const clock = new WrongClock(join(scratch.path, 'clock'))
  clock.set({ aheadMs: -8 * DAY_MS })
  const backups = { BACKUP_DIR: store, BACKUP_KEY: (await readKeyFile(oldKeyFile)).setting }
  const environment = { ...clock.environment, ...backups, BACKUP_CHANGES_SECONDS: '2' }
  const cluster = await startCluster({ flags, environment, version: release.folder })
  try {
    const options = { env: { ...environmentFor(cluster), ...backups }, encoding: 'utf8' } as const
    const agora = (...words: string[]) => spawnSync(process.execPath, release.argv(words), options)
    const endPickup = await leaveUncollected(cluster, clock)
    const { status, stderr } = agora('backup', '--now')
    if (status !== 0) throw new Error(`./agora backup --now has failed: ${stderr}`)
    await endPickup()
    const isSaved = (): boolean => agora('status').stdout.includes('would lose nothing')
    await until(isSaved, 'the changes are stored', seldom)
    await cluster.stop()
    const kept = oldFile(version, 'backups')
    rmSync(kept, { recursive: true, force: true })
    for (const name of readdirSync(store)) cpSync(join(store, name), join(kept, name))
  } finally {
    await cluster.remove()
  }
}

/**
 * Two of ten cakes wait for their buyer until the pickup is overdue. Returns what happens after the
 * last backup: the seller ends the pickup, which refunds it, and the buyer buys three cakes.
 */
async function leaveUncollected(
  cluster: TestCluster,
  clock: WrongClock,
): Promise<() => Promise<void>> {
  let seller = await signUp(cluster, 'seller', oldPeople.seller)
  let buyer = await signUp(cluster, 'buyer', oldPeople.buyer)
  const { id: itemId } = await seller.send<ItemBody>('post', '/v1/items', item('Cake', 8, 600))
  const terms = { zones: [], pickup: [{ address: '3 Mill Lane' }] }
  type Terms = { pickup: { storeId: number }[] }
  const { pickup } = await seller.send<Terms>('put', '/v1/shipping', terms)
  const place = { pickup: pickup.map(({ storeId }) => storeId) }
  const path = await orderOf(buyer, { itemId, quantity: 2 }, place, { card: goodCard })
  await seller.send('post', `${path}/ready`, {})
  const order = (): Promise<OrderBody> => seller.send('get', path)
  for (const [stage, daysAgo] of Object.entries({ reminded: 4.5, overdue: 0 })) {
    // A group that sees its clocks jump would wait for an hour before it believes them.
    await cluster.stop()
    clock.set({ aheadMs: -daysAgo * DAY_MS })
    await cluster.start()
    seller = await logIn(cluster, 'seller', oldPeople.seller)
    await until(async () => (await order()).pickupWait?.stage === stage, `it is ${stage}`, seldom)
  }
  return async () => {
    await seller.send('post', `${path}/no-show`, {})
    await until(async () => (await order()).refunded.amount === 1_200, 'it is refunded', seldom)
    buyer = await logIn(cluster, 'buyer', oldPeople.buyer)
    await orderOf(buyer, { itemId, quantity: 3 }, place, { card: goodCard })
  }
}
