/** A member of the latest release halts alone, and the upgrade to this version ends the halt. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { needs } from '../../../platform/testing/needs.ts'
import { until } from '../../../platform/until.ts'
import { command } from '../../e2e/commands.ts'
import { kill } from '../../e2e/outages.ts'
import { latestRelease } from '../../releases.ts'
import { install, loginSettings } from '../upgrade/installation.ts'
import { history } from '../upgrade/release.ts'
import {
  correct,
  groups,
  refused,
  untilHalted,
  withBugInLast,
  writePoison,
} from './halted-member.ts'

describe(
  `a marketplace that runs ${latestRelease.commit}`,
  needs(history(latestRelease.commit)),
  () => {
    it('keeps its healthy members and fails no call while a halted one is upgraded', async () => {
      const environment = { ...withBugInLast.environment, ...loginSettings }
      const installation = await install(latestRelease.commit, { ...withBugInLast, environment })
      onTestFinished(installation.remove)
      const { cluster } = installation
      await writePoison(cluster)
      await installation.expectUpgrade(async () => {
        for (const group of groups) {
          const name = `${group}-2`
          await untilHalted(cluster, group)
          expect(await command(cluster, 'members', group, 'remove', '1')).toMatchObject(refused)
          // With this version and the same bug, it tells the older members of its halt.
          const { pid } = cluster.process(name)
          kill(cluster, name)
          cluster.directory.release(name)
          await until(() => (cluster.process(name).pid ?? pid) !== pid, `${name} starts again`)
          await untilHalted(cluster, group)
          await writePoison(cluster)
          correct(cluster.directory.path, name)
        }
        await installation.restart()
      })
      await installation.expectThisVersion()
    }, 900_000)
  },
)
