/**
 * Upgrades every process of a marketplace from the latest release, one by one, while people trade.
 * What that release can do must work throughout, whether or not the data version has risen since.
 * The upgrades from the releases before it are in earlier/.
 */
import { describe } from 'vitest'
import { needs } from '../../../platform/testing/needs.ts'
import { latestRelease } from '../../releases.ts'
import type { Installation } from './installation.ts'
import { keepRefunding, placeOrder } from './older/orders.ts'
import { beginAmounts, beginClaim, beginShop } from './older/side-by-side.ts'
import { history } from './release.ts'
import { rollingTests } from './rolling.ts'

async function upgrade({ cluster, restart, expectUpgrade }: Installation): Promise<void> {
  const order = await placeOrder(cluster, { lowersPostage: true })
  const trials = [await beginClaim(cluster), await beginShop(cluster), await beginAmounts(cluster)]
  const expectRefundsEndedOnce = await keepRefunding(cluster)
  await expectUpgrade(async () => {
    // Out of turn, as after a crash: a process returns with the new version.
    for (const only of ['buyer-0', 'seller-0', 'customers-0', 'products-0']) await restart(only)
    await order.expectShipmentAndCancellation()
    for (const trial of trials) await trial.expectSideBySide()
    await restart()
  })
  await order.expectReturn()
  for (const trial of trials) await trial.expectAfterwards()
  await expectRefundsEndedOnce()
}

describe(
  `a marketplace that runs ${latestRelease.commit}`,
  needs(history(latestRelease.commit)),
  () => rollingTests({ from: latestRelease, upgrade }),
)
