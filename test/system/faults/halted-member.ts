/** Groups of three in which only member 2 has a bug in `apply`, and halts alone. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { type ProcessStatus, readStatus } from '../../../operations/cluster/status/status.ts'
import { lamp, password } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import type { ClusterOptions, TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newSeller, uniqueName } from '../../e2e/people.ts'
import { withPlantedBug } from './halts.ts'

type Group = 'customers' | 'products'

export const groups: readonly Group[] = ['customers', 'products']

/** What a command answers if it would count on member 2. */
export const refused = { status: 1, stderr: expect.stringContaining('member 2 has halted') }

export const withBugInLast: ClusterOptions = {
  flags: ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1'],
  environment: { ARGON2_MEMORY_KIB: '1024', ...withPlantedBug },
  prepare: async (dataDir) => {
    for (const group of groups) for (const id of [0, 1]) correct(dataDir, `${group}-${id}`)
  },
}

/** For its next start. */
export function correct(dataDir: string, name: string): void {
  writeFileSync(join(dataDir, `corrected-${name}`), '')
}

/** Makes one acknowledged write in each group that member 2 cannot apply. */
export async function writePoison({ report }: TestCluster): Promise<void> {
  await (await newSeller(report)).createItem({ ...lamp, name: 'Poison createItem' })
  const buyer = createBuyerClient({ servers: report.buyers, giveUpAfterMs: 180_000 })
  await buyer.createAccount({ username: uniqueName('b'), password, name: 'Poison createAccount' })
}

export function statusIn({ directory }: TestCluster, group: Group): Promise<ProcessStatus[]> {
  return readStatus(existingCluster(directory.path), group)
}

/** Member 2 has halted, and is in the same view as the others, or follows their leader. */
export function untilHalted(cluster: TestCluster, group: Group): Promise<void> {
  return eventually(async () => {
    const status = (await statusIn(cluster, group)).map(({ replication }) => replication)
    expect(status.map((one) => one?.halt?.error)).toEqual([undefined, undefined, 'a planted bug'])
    const seen = status.map((one) => one?.protocolDetails.viewId ?? one?.protocolDetails.leader)
    expect([...new Set(seen)]).toEqual([expect.anything()])
  })
}
