/** This version trades with a partner that still runs the latest release. */
import { describe, expect, it, onTestFinished } from 'vitest'
import {
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { needs } from '../../../../platform/testing/needs.ts'
import { firstPort } from '../../../../platform/testing/ports.ts'
import { eventually } from '../../../../platform/until.ts'
import { paymentOf } from '../../../e2e/checkout/market.ts'
import { inUs, termsOf } from '../../../e2e/checkout/shopping.ts'
import { patientWith } from '../../../e2e/patience.ts'
import { newBuyer, newSeller } from '../../../e2e/people.ts'
import { latestRelease } from '../../../releases.ts'
import { loginSettings } from '../installation.ts'
import { asPartnerOf, buildRelease, history, type Marketplace } from '../release.ts'

const secret = 'a secret for tests, and for nothing else'
const sud = { name: 'sud', secret, basePort: firstPort }
const nord = { name: 'nord', secret: `${secret} in nord`, basePort: firstPort + 250 }
const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']

async function start(own: Marketplace, other: Marketplace, more = {}): Promise<TestCluster> {
  const options = asPartnerOf(own, other)
  const patience = patientWith('hold', 'partnerSilence')
  const environment = { ...options.environment, ...loginSettings, ...patience }
  const cluster = await startCluster({ ...options, environment, flags, ...more })
  onTestFinished(cluster.remove)
  return cluster
}

/** Two units at 10.00 are bought with 6.00 of shipping, and the seller cancels the order. */
async function expectTrade(owner: TestCluster, shop: TestCluster, name: string): Promise<void> {
  const [seller, buyer] = [await newSeller(owner.report), await newBuyer(shop.report)]
  await seller.setShipping(termsOf(500, 100))
  await seller.createItem({ ...lamp, name, price: usd(1_000) })
  const copy = async () => (await buyer.search({ keywords: [name] })).items[0]
  await eventually(async () =>
    expect(await copy()).toMatchObject({ name, quantity: lamp.quantity }),
  )
  await buyer.addToCart((await copy())?.id ?? '', 2)
  await buyer.setDelivery({ address: inUs })
  // A cart waits only a moment for the partner's shipping.
  await eventually(async () => {
    expect(await buyer.cart()).toMatchObject({ postage: usd(600), problems: [] })
  })
  const { id, total } = await buyer.buy(await buyer.cart(), goodCard)
  expect(total).toEqual(usd(2_600))
  const order = async () => (await seller.listOrders()).items[0]
  await eventually(async () => expect(await order()).toMatchObject({ address: inUs, total }))
  await seller.cancelOrder((await order())?.id ?? 0)
  await eventually(async () => expect(await paymentOf(shop, id)).toMatchObject({ refunded: 2_600 }))
}

describe(
  `a partner that runs ${latestRelease.commit}`,
  needs(history(latestRelease.commit)),
  () => {
    it('sells our items, has its items sold here, and both statements agree', async () => {
      const release = buildRelease(latestRelease.commit)
      onTestFinished(release.remove)
      const ours = await start(sud, nord)
      const theirs = await start(nord, sud, { version: release.folder })
      await expectTrade(ours, theirs, 'Globe')
      await expectTrade(theirs, ours, 'Atlas')
      await eventually(() => {
        expect(ours.agora(['consortium', 'statement', 'nord']).stdout).toContain('agree')
        expect(release.agora(theirs, ['consortium', 'statement', 'sud']).stdout).toContain('agree')
      })
    })
  },
)
