/** 0.5.0 kept its dates ahead after a wrong clock. Its upgrade corrects them, and so does a restore. */
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { WrongClock } from '../../../lab/torture/cluster/settings.ts'
import { startCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { releases } from '../../releases.ts'
import { install, loginSettings } from '../upgrade/installation.ts'
import { history } from '../upgrade/release.ts'
import { expectNoFutureDates, openShop, untilDatesAreAhead, yearMs } from './wrong-clocks.ts'

const folder = folderForAll()
const file = join(folder, 'ahead.gz')
const withHistory = needs(history(releases['0.5.0']))

it('its dates are real after an upgrade, and the same in all replicas', withHistory, async () => {
  const clock = new WrongClock(join(folder, 'clock'))
  const environment = { ...loginSettings, ...clock.environment }
  const installation = await install(releases['0.5.0'], { environment })
  onTestFinished(installation.remove)
  const { cluster } = installation
  const sell = await openShop(cluster)
  clock.set({ aheadMs: yearMs })
  await untilDatesAreAhead(sell, yearMs)
  clock.set({})
  expect(installation.release.agora(cluster, ['backup', file]).status).toBe(0)
  await untilDatesAreAhead(sell, yearMs)

  await cluster.stop()
  installation.bringThisVersion()
  await cluster.start()
  await untilDatesAreAhead(sell, 0)
  await expectNoFutureDates(cluster)
  await installation.expectThisVersion()
})

it('and after a restore of its backup', withHistory, async () => {
  const flags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')
  const cluster = await startCluster({ flags })
  onTestFinished(cluster.remove)
  const { status, stderr } = await cluster.agoraMeanwhile(['restore', file])
  expect(status, stderr).toBe(0)
  await expectNoFutureDates(cluster)
})
