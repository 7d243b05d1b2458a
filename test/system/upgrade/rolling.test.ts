/**
 * Upgrades every process of a marketplace from the latest release, one by one, while people trade.
 * What that release can do must work throughout, whether or not the data version has risen since.
 * Earlier releases are stopped and started, which earlier/ tests.
 */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { connectToCustomers } from '../../../operations/cluster/groups/connections.ts'
import { memberId } from '../../../common/member.ts'
import { eventually } from '../../../platform/until.ts'
import { type Installation, install, loginSettings } from './installation.ts'
import { commandLineTests } from './older/command-lines.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { latestRelease } from '../../releases.ts'
import { keepRefunding, placeOrder } from './older/orders.ts'
import { beginReturn, beginImport, beginShop } from './older/side-by-side.ts'
import { history } from './release.ts'

const { commit, dataVersion } = latestRelease

async function upgrade({ cluster, restart, expectUpgrade }: Installation): Promise<void> {
  const order = await placeOrder(cluster)
  const trials = [await beginReturn(cluster), await beginShop(cluster), await beginImport(cluster)]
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

describe(`a marketplace that runs ${commit}`, needs(history(commit)), () => {
  let installation: Installation
  beforeAll(async () => {
    installation = await install(commit, { environment: loginSettings })
  })
  afterAll(() => installation?.remove())

  it('is backed up in its own version by the new program', () =>
    installation.expectBackupOfVersion(dataVersion))

  it('fails no call and loses nothing in a rolling upgrade', () => upgrade(installation))

  it('then has what is new, and the same rows in all replicas', () =>
    installation.expectThisVersion())

  describe('its own command lines', () => commandLineTests(() => installation))

  it('changes the members of the customers group, now that all are upgraded', async () => {
    const group = connectToCustomers(existingCluster(installation.cluster.directory.path))
    onTestFinished(group.close)
    // Not with the command, which would wait for the release's supervisor to stop the member.
    await eventually(() =>
      group.operator.administer(
        { kind: 'remove', id: memberId(2) },
        { atUnixMs: Date.now() + 60_000 },
      ),
    )
    await eventually(async () => {
      expect(await group.look()).toMatchObject({ writable: true, views: [{ entered: [0, 1] }] })
    })
  })
})
