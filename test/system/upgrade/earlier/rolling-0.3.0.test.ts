/**
 * A rolling upgrade from 0.3.0, during which drafts, one-time codes and changes of members must wait.
 * Then the programs of 0.2.0, and a partner that runs it, go on with the marketplace.
 */
import { afterAll, beforeAll, describe, expect } from 'vitest'
import { needs } from '../../../../platform/testing/needs.ts'
import { eventually } from '../../../../platform/until.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../../../e2e/commands.ts'
import { releases } from '../../../releases.ts'
import type { Installation } from '../installation.ts'
import { commandLineTests } from '../older/command-lines.ts'
import { expectDraftsToWait } from '../older/drafts.ts'
import { addOperator } from '../older/office.ts'
import { keepRefunding, placeOrder } from '../older/orders.ts'
import { buildRelease, history, type Release } from '../release.ts'
import { rollingTests } from '../rolling.ts'
import { oldPartnerTests, withOldPartner } from './consortium.ts'

const from = { commit: releases['0.3.0'], dataVersion: 14 }

/** A member of the release would not understand the change, and would count the old majority. */
async function expectChangeToBeRefused(cluster: TestCluster): Promise<void> {
  // On a busy machine, the member that is asked may be between two views.
  await eventually(async () => {
    const { status, stderr } = await command(cluster, 'members', 'customers', 'remove', '2')
    expect(stderr).toContain('until all of them run the new version. Finish the upgrade first.')
    expect(status).toBe(1)
  })
}

async function upgrade({ cluster, restart, expectUpgrade }: Installation): Promise<void> {
  const order = await placeOrder(cluster, { lowersPostage: false })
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

function afterwards(installation: () => Installation): void {
  oldPartnerTests(installation)

  describe('the command lines of 0.2.0', () => {
    let release: Release
    beforeAll(() => {
      release = buildRelease(releases['0.2.0'])
    })
    afterAll(() => release?.remove())
    commandLineTests(() => ({ ...installation(), release }))
  })
}

const hasHistory = needs(history(from.commit), history(releases['0.2.0']))

describe('a marketplace that runs 0.3.0', hasHistory, () =>
  rollingTests({ from, options: withOldPartner, upgrade, afterwards }),
)
