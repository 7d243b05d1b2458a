/** A rolling upgrade from 0.2.0, which has neither orders nor a ledger. Its partner stays behind. */
import { describe } from 'vitest'
import { needs } from '../../../../platform/testing/needs.ts'
import { releases } from '../../../releases.ts'
import type { Installation } from '../installation.ts'
import { beginOrderTrial } from '../older/orders.ts'
import { history } from '../release.ts'
import { rollingTests } from '../rolling.ts'
import { oldPartnerTests, withOldPartner } from './consortium.ts'

const from = { commit: releases['0.2.0'], dataVersion: 9 }

async function upgrade({ cluster, restart, expectUpgrade }: Installation): Promise<void> {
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

describe('a marketplace that runs 0.2.0', needs(history(from.commit)), () =>
  rollingTests({ from, options: withOldPartner, upgrade, afterwards: oldPartnerTests }),
)
