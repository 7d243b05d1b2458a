/** `./agora torture --grow` from data of the latest release. The faults hit three machines. */
import { expect, it, onTestFinished } from 'vitest'
import { needs } from '../../../platform/testing/needs.ts'
import { missingForHosts } from '../../../lab/torture/cluster/namespaces.ts'
import { kindNames } from '../../../lab/torture/faults/kinds.ts'
import { countByKind } from '../../../lab/torture/faults/schedule.ts'
import { latestRelease } from '../../releases.ts'
import { torture } from '../../run-torture.ts'
import { buildRelease, history } from '../upgrade/release.ts'
import { expectBusyAndDisturbed, flags, slowKinds } from './runs.ts'

const kindsOnHosts = kindNames.filter((name) => !slowKinds.includes(name))
const missing = missingForHosts()

it(
  'torture finds nothing while one machine becomes five, and each is replaced [P1, P2, P3, P4, P6, P7, P12, T1, T4, T9, K1, S4, R3, O11, U3, U11, J4, J11, M11, M17, E6]',
  needs(missing, history(latestRelease.commit)),
  async () => {
    const release = buildRelease(latestRelease.commit)
    onTestFinished(release.remove)
    const growth = ['--grow', '--from', release.folder]
    const report = await torture([...flags, ...growth, '--faults', kindsOnHosts.join(',')])
    const steps = { 'new machine': 4, 'moved machine': 5, 'old machines': 1 }
    expect(countByKind(report.faults)).toMatchObject(steps)
    expectBusyAndDisturbed(report, [...kindsOnHosts, ...Object.keys(steps)])
    expect(Math.max(...report.faults.flatMap((fault) => fault.packets ?? []))).toBeGreaterThan(0)
  },
)
