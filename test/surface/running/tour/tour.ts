/**
 * Uses every command that prints JSON, so that lists have entries and optional fields have values.
 * test/system/surface.test.ts names a command that is missing here.
 */
import { accounts, deletion, email } from './accounts.ts'
import { money } from './money.ts'
import { duties, moderation, operators, settings } from './office.ts'
import { orders, ownOrders } from './orders.ts'
import { consortium, portals, stores } from './outlets.ts'
import { paidAtPickup } from './pickup.ts'
import type { Scene } from './scene.ts'
import { items, purchases, reviews } from './trade.ts'

/** `neighbour` is the partner `nord`. */
export async function tour(scene: Scene, neighbour: Scene): Promise<void> {
  const { shell, seller, buyer } = scene
  for (const role of ['seller', 'buyer'] as const) {
    await accounts(scene, scene[role])
    await email(scene, role)
  }
  const lamp = await items(scene)
  await purchases(scene, lamp)
  await reviews(scene, lamp)
  await orders(scene, lamp)
  await stores(scene, lamp)
  const portal = shell.prompt('portal')
  await portals(scene, portal)
  await ownOrders(scene, portal)
  await consortium(scene, neighbour)
  await paidAtPickup(scene)
  await money(scene)
  await settings(scene)
  await moderation(scene, lamp)
  await operators(scene)
  await duties(scene)
  await shell.run('seller watch', ['seller', 'watch', '--json'], /Watching/)
  await shell.run('feed', ['feed'], /Watching/)
  for (const role of [seller, buyer]) await deletion(scene, role)
}
