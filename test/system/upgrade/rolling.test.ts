/**
 * Two partners are upgraded process by process while people trade: first sud from the latest
 * release, then nord from 0.2.0. The programs of both releases go on with them.
 */
import { afterAll, beforeAll, describe, it } from 'vitest'
import { needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { patientWith } from '../../e2e/patience.ts'
import { latestRelease, releases } from '../../releases.ts'
import { type Installation, install } from './installation.ts'
import { commandLineTests } from './older/command-lines.ts'
import { beginOrderTrial, placeOrder } from './older/orders.ts'
import { copiesMax, partnerTests } from './older/partner.ts'
import { asPartnerOf, history, type Marketplace } from './release.ts'

const secret = 'a secret for tests, and for nothing else'
const atSud = { name: 'sud', secret, basePort: firstPort }
const atNord = { name: 'nord', secret: `${secret} in nord`, basePort: firstPort + 250 }

function start(commit: string, own: Marketplace, other: Marketplace): Promise<Installation> {
  const options = asPartnerOf(own, other)
  const environment = {
    ...options.environment,
    PARTNER_ITEMS_MAX: String(copiesMax),
    SESSION_IDLE_SECONDS: '86400',
    ARGON2_MEMORY_KIB: '1024',
    ...patientWith('hold', 'partnerSilence'),
  }
  return install(commit, { ...options, environment })
}

describe(
  'a rolling upgrade',
  needs(history(latestRelease.commit), history(releases['0.2.0'])),
  () => {
    let sud: Installation
    let nord: Installation
    afterAll(() => Promise.all([sud?.remove(), nord?.remove()]))

    describe('from the latest release', () => {
      beforeAll(async () => {
        sud = await start(latestRelease.commit, atSud, atNord)
      })

      it('begins with a backup in the old version', () =>
        sud.expectBackupOfVersion(latestRelease.dataVersion))

      it('fails no call and loses nothing, while an order goes its way', async () => {
        const order = await placeOrder(sud.cluster)
        await sud.expectUpgrade(async () => {
          // Out of turn, as after a crash: a process returns with the new version.
          for (const only of ['buyer-0', 'customers-0', 'products-0']) await sud.restart(only)
          await order.expectShipmentAndCancellation()
          await sud.restart()
        })
        await order.expectReturn()
      })

      it('ends with the same rows in all replicas', () => sud.expectThisVersion())

      describe('its command lines', () => commandLineTests(() => sud))
    })

    describe('from 0.2.0', () => {
      beforeAll(async () => {
        nord = await start(releases['0.2.0'], atNord, atSud)
      })

      describe('until then, as the partner of an upgraded marketplace, it', () => {
        afterAll(() => sud.cluster.stop())
        partnerTests(() => ({ cluster: sud.cluster, partner: nord.cluster, release: nord.release }))
      })

      it('begins with a backup in the old version', () => nord.expectBackupOfVersion(9))

      it('fails no call and loses nothing; only new sales are orders [J1, M9]', async () => {
        const trial = await beginOrderTrial(nord.cluster.report)
        await nord.expectUpgrade(async () => {
          await nord.restart('buyer-0')
          await trial.expectSaleWithoutOrder()
          for (const only of ['customers', 'products-0', 'products-1']) await nord.restart(only)
          await trial.expectSaleWithoutOrder()
          await nord.restart('products-2')
          await trial.expectOlderServerToGiveUp()
          for (const only of ['payment', 'seller', 'buyer-1']) await nord.restart(only)
        })
        await trial.expectOnlyNewSalesAsOrders()
        await trial.expectEarlierStoreOrderToBeRefunded()
      })

      it('ends with the same rows in all replicas', () => nord.expectThisVersion())

      describe('its command lines', () => commandLineTests(() => nord))
    })
  },
)
