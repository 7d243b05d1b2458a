/** The tests that every rolling upgrade must pass, whichever release it begins at. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { connectToCustomers } from '../../../operations/cluster/groups/connections.ts'
import { memberId } from '../../../common/member.ts'
import { eventually } from '../../../platform/until.ts'
import type { ClusterOptions } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { type Installation, install } from './installation.ts'
import { commandLineTests } from './older/command-lines.ts'

type Rolling = {
  readonly from: { readonly commit: string; readonly dataVersion: number }
  readonly options?: ClusterOptions
  /** Restarts all processes, and checks what works while two versions run side by side. */
  upgrade(installation: Installation): Promise<void>
  /** Declares further tests of the upgraded marketplace. */
  afterwards?(installation: () => Installation): void
}

/** With these settings, logins are cheap and last for all tests of a file. */
export const loginSettings = { SESSION_IDLE_SECONDS: '86400', ARGON2_MEMORY_KIB: '1024' } as const

export function rollingTests({ from, options, upgrade, afterwards }: Rolling): void {
  let installation: Installation
  beforeAll(async () => {
    const environment = { ...loginSettings, ...options?.environment }
    installation = await install(from.commit, { ...options, environment })
  })
  afterAll(() => installation?.remove())

  it('is backed up in its own version by the new program', () =>
    installation.expectBackupOfVersion(from.dataVersion))

  it('fails no call and loses nothing in a rolling upgrade', () => upgrade(installation))

  it('then has what is new, and the same rows in all replicas', () =>
    installation.expectThisVersion())

  afterwards?.(() => installation)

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
}
