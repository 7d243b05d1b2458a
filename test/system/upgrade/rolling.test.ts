/**
 * Upgrades every process of a marketplace from the latest release, one by one, while people trade.
 * Then the programs of earlier releases, and a partner that runs 0.2.0, go on with it.
 * With UPGRADE_FROM=0.2.0, the marketplace begins at that release.
 */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { existingCluster } from '../../../cluster/cluster.ts'
import { connectToCustomers } from '../../../cluster/members/group.ts'
import { memberId } from '../../../common/member.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { eventually } from '../../../platform/until.ts'
import {
  type ClusterOptions,
  startCluster,
  type TestCluster,
} from '../../../torture/cluster/temporary-cluster.ts'
import { command } from '../../e2e/commands.ts'
import { patientWith } from '../../e2e/patience.ts'
import { latestRelease, releases } from '../../releases.ts'
import { type Installation, install } from './installation.ts'
import { commandLineTests } from './older/command-lines.ts'
import { expectDraftsToWait } from './older/drafts.ts'
import { addOperator } from './older/office.ts'
import { beginOrderTrial, keepRefunding, placeOrder } from './older/orders.ts'
import { copiesMax, partnerTests } from './older/partner.ts'
import { asPartnerOf, buildRelease, history, type Marketplace, type Release } from './release.ts'

const secret = 'a secret for tests, and for nothing else'
const atSud = { name: 'sud', secret, basePort: firstPort }
const atNord = { name: 'nord', secret: `${secret} in nord`, basePort: firstPort + 250 }

const fromOldest = process.env.UPGRADE_FROM === '0.2.0'
const from = fromOldest ? { commit: releases['0.2.0'], dataVersion: 9 } : latestRelease

function optionsOf(own: Marketplace, other: Marketplace): ClusterOptions {
  const options = asPartnerOf(own, other)
  const environment = {
    ...options.environment,
    PARTNER_ITEMS_MAX: String(copiesMax),
    SESSION_IDLE_SECONDS: '86400',
    ARGON2_MEMORY_KIB: '1024',
    ...patientWith('hold', 'partnerSilence'),
  }
  return { ...options, environment }
}

/** A member of the release would not understand the change, and would count the old majority. */
async function expectChangeToBeRefused(cluster: TestCluster): Promise<void> {
  // On a busy machine, the member that is asked may be between two views.
  await eventually(async () => {
    const { status, stderr } = await command(cluster, 'members', 'customers', 'remove', '2')
    expect(stderr).toContain('until all of them run the new version. Finish the upgrade first.')
    expect(status).toBe(1)
  })
}

async function upgradeWithOpenOrder({ cluster, restart, expectUpgrade }: Installation) {
  const order = await placeOrder(cluster)
  const operator = await addOperator(cluster)
  const expectRefundsEndedOnce = await keepRefunding(cluster)
  await expectUpgrade(async () => {
    // Out of turn, as after a crash: a process returns with the new version.
    for (const only of ['buyer-0', 'seller-0', 'customers-0', 'products-0']) await restart(only)
    await order.expectShipmentAndCancellation()
    await operator.expectLoginWithoutCodes()
    await expectDraftsToWait(cluster)
    await expectChangeToBeRefused(cluster)
    await restart('customers-1')
    await expectChangeToBeRefused(cluster)
    await restart()
  })
  await order.expectReturn()
  await expectRefundsEndedOnce()
  await operator.expectOlderOfficeToRefuse()
}

async function upgradeToOrders({ cluster, restart, expectUpgrade }: Installation) {
  const trial = await beginOrderTrial(cluster.report)
  await expectUpgrade(async () => {
    await restart('buyer-0')
    await trial.expectSaleWithoutOrder()
    for (const only of ['customers', 'products-0', 'products-1']) await restart(only)
    await trial.expectSaleWithoutOrder()
    await restart('products-2')
    await trial.expectOlderServerToGiveUp()
    for (const only of ['payment', 'seller', 'buyer-1']) await restart(only)
  })
  await trial.expectOnlyNewSalesAsOrders()
  await trial.expectEarlierStoreOrderToBeRefunded()
}

const hasHistory = needs(history(latestRelease.commit), history(releases['0.2.0']))

describe(`a marketplace that runs ${from.commit}`, hasHistory, () => {
  let sud: Installation
  let oldest: Release
  beforeAll(async () => {
    oldest = buildRelease(releases['0.2.0'])
    sud = await install(from.commit, optionsOf(atSud, atNord))
  })
  afterAll(async () => {
    await sud?.remove()
    oldest?.remove()
  })

  it('is backed up in its own version by the new program', () =>
    sud.expectBackupOfVersion(from.dataVersion))

  it('fails no call and loses nothing in a rolling upgrade', () =>
    fromOldest ? upgradeToOrders(sud) : upgradeWithOpenOrder(sud))

  it('then has what is new, and the same rows in all replicas', () => sud.expectThisVersion())

  describe('a partner that runs 0.2.0', () => {
    let partner: TestCluster
    beforeAll(async () => {
      const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
      partner = await startCluster({ ...optionsOf(atNord, atSud), flags, version: oldest.folder })
    })
    afterAll(() => partner?.remove())
    partnerTests(() => ({ cluster: sud.cluster, partner, release: oldest }))
  })

  describe('the command lines of 0.2.0', () =>
    commandLineTests(() => ({ ...sud, release: oldest })))

  if (!fromOldest) describe('its own command lines', () => commandLineTests(() => sud))

  it('changes the members of the customers group, now that all are upgraded', async () => {
    const group = connectToCustomers(existingCluster(sud.cluster.directory.path))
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
