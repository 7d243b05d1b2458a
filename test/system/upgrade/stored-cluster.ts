/** Starts a marketplace of this version from what an older version has stored. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { groups, loadOldData, oldFile, oldSecret } from '../../integration/upgrade/old-data.ts'

const flagsFor = (members: number): string[] =>
  `--customers ${members} --products ${members} --sellers 1 --buyers 1`.split(' ')

async function loadGroups(dataDir: string, version: number): Promise<void> {
  for (const group of groups) {
    const options = { dataDir: join(dataDir, `${group}-0`), runtimeName: 'restore' }
    const postgres = await startPostgres(options)
    const client = await postgres.connect('restore')
    await loadOldData(client, group, version)
    await client.end()
    await postgres.stop()
  }
}

export function copyInto(folder: string, source: string, name: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  copyFileSync(source, join(folder, name))
}

async function useOldSecret(dataDir: string): Promise<void> {
  writeFileSync(join(dataDir, 'cluster-secret'), oldSecret, { mode: 0o600 })
}

/** From version 20 on, each group began with three members, and members.json leaves one of them. */
export function startWithOldData(version: number): Promise<TestCluster> {
  const hasChangedMembers = version >= 20
  return startCluster({
    flags: flagsFor(hasChangedMembers ? 3 : 1),
    async prepare(dataDir) {
      await loadGroups(dataDir, version)
      // Of version 1, only the databases are stored.
      if (version < 9) return
      await useOldSecret(dataDir)
      copyInto(join(dataDir, 'payment'), oldFile(version, 'ledger.jsonl'), 'ledger.jsonl')
      if (hasChangedMembers) copyInto(dataDir, oldFile(version, 'members.json'), 'members.json')
    },
  })
}

/** The marketplace is empty, and has the secret of the stored backups. */
export function startForOldBackup(): Promise<TestCluster> {
  return startCluster({ flags: flagsFor(1), prepare: useOldSecret })
}
