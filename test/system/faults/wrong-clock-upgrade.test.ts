/** A marketplace of the latest release whose group time is ahead, after its upgrade and a restore. */
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { WrongClock } from '../../../lab/torture/cluster/settings.ts'
import { startCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { latestRelease } from '../../releases.ts'
import { install, loginSettings } from '../upgrade/installation.ts'
import { history } from '../upgrade/release.ts'
import { expectNoFutureDates, openShop, untilDatesAreAhead, yearMs } from './wrong-clocks.ts'

const folder = folderForAll()
const file = join(folder, 'ahead.gz')
const withHistory = needs(history(latestRelease.commit))

it(
  'its dates are real after a rolling upgrade, and the same in all replicas',
  withHistory,
  async () => {
    const clock = new WrongClock(join(folder, 'clock'))
    const environment = { ...loginSettings, ...clock.environment }
    const installation = await install(latestRelease.commit, { environment })
    onTestFinished(installation.remove)
    const { cluster } = installation
    const sell = await openShop(cluster)
    clock.set({ aheadMs: yearMs })
    await untilDatesAreAhead(sell, yearMs)
    clock.set({})
    expect(installation.release.agora(cluster, ['backup', file]).status).toBe(0)
    expect((await cluster.agoraMeanwhile(['status'])).stdout).toContain(
      'the date of products is ahead',
    )

    installation.bringThisVersion()
    await installation.restart()
    await untilDatesAreAhead(sell, 0)
    await expectNoFutureDates(cluster)
    await installation.expectThisVersion()
  },
)

it('and after a restore of its backup', withHistory, async () => {
  const flags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')
  const cluster = await startCluster({ flags })
  onTestFinished(cluster.remove)
  const { status, stderr } = await cluster.agoraMeanwhile(['restore', file])
  expect(status, stderr).toBe(0)
  await expectNoFutureDates(cluster)
})
