/**
 * `npm run store-data -- COMMIT`: builds that commit, trades on a small marketplace of it, and
 * stores what it has written, for the tests of later versions. Run it once for each release.
 */
import { chmodSync, copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { assetPath } from '../../../../platform/assets.ts'
import {
  startCluster,
  type TestCluster,
} from '../../../../lab/torture/cluster/temporary-cluster.ts'
import {
  asPartnerOf,
  buildRelease,
  history,
  type Marketplace,
  type Release,
} from '../../../system/upgrade/release.ts'
import { firstPort } from '../../../../platform/testing/ports.ts'
import { groups, oldFile, oldSecret } from '../old-data.ts'
import { dumpReplica } from './dump.ts'
import { changeMembers } from './members.ts'
import { moneySettings } from './orders.ts'
import type { Scene } from './people.ts'
import { storeSealed } from './sealed.ts'
import { type Traded, trade } from './trade.ts'

const sud = { name: 'sud', secret: oldSecret, basePort: firstPort }
const nord = { name: 'nord', secret: `${oldSecret} in nord`, basePort: firstPort + 250 }
const flagsFor = (members: number): string[] =>
  `--customers ${members} --products ${members} --sellers 1 --buyers 1 --portals`.split(' ')

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text)
}

/** Returns the version of the data. The cluster must have stopped. */
async function storeGroups(dataDir: string, commit: string): Promise<number> {
  let version = 0
  for (const group of groups) {
    const dump = await dumpReplica(dataDir, group)
    version = dump.version
    const origin = `-- Written by \`npm run store-data -- ${commit}\`. Do not change it.\n`
    const about = `-- The database of ${group}-0 in version ${version}, without its log.\n`
    write(oldFile(version, `${group}.sql`), about + origin + dump.sql)
    write(oldFile(version, `${group}-commands.jsonl`), dump.commands)
    const purpose = `-- The tables of version ${version}. Its backups are migrated from them.\n`
    write(assetPath(`db-${group}/schemas/${version}.sql`), purpose + origin + dump.stateSchemaSql)
  }
  return version
}

function storeFiles(dataDir: string, version: number, traded: Traded): void {
  const copies = {
    'backup.gz': join(dataDir, 'backup.gz'),
    'ledger.jsonl': join(dataDir, 'payment', 'ledger.jsonl'),
    'members.json': join(dataDir, 'members.json'),
    'till-journal': join(traded.tillFolder, 'journal'),
  }
  for (const [name, source] of Object.entries(copies)) {
    copyFileSync(source, oldFile(version, name))
    chmodSync(oldFile(version, name), 0o644)
  }
  write(oldFile(version, 'till-key'), `${traded.storeKey}\n`)
  const answers = traded.answers.map((answer) => `${JSON.stringify(answer)}\n`)
  write(oldFile(version, 'answers.jsonl'), answers.join(''))
}

/** The stored commands come from the log, so the replicas of this copy must not trim it. */
function keepWholeLog({ folder }: Release): void {
  for (const group of groups) {
    const path = join(folder, `dist/db-${group}/main.bundle.cjs`)
    writeFileSync(path, readFileSync(path, 'utf8').replace('this.#writer.trim(ready.trimTo)', ''))
  }
}

async function storeData(release: Release, commit: string): Promise<void> {
  keepWholeLog(release)
  const clusters: TestCluster[] = []
  const start = async (
    own: Marketplace,
    other: Marketplace,
    members: number,
  ): Promise<TestCluster> => {
    const options = asPartnerOf(own, other)
    const cluster = await startCluster({
      ...options,
      environment: { ...options.environment, ...moneySettings },
      flags: flagsFor(members),
      version: release.folder,
    })
    clusters.push(cluster)
    return cluster
  }
  const agora: Scene['agora'] = (cluster, args, input) => {
    const { status, stdout, stderr } = release.agora(cluster, args, input)
    if (status !== 0) throw new Error(`./agora ${args.join(' ')} has failed: ${stderr}`)
    return stdout
  }
  try {
    const partner = await start(nord, sud, 1)
    const own = await start(sud, nord, 3)
    const { dataDir } = own.report
    const scene = { own, partner, agora }
    changeMembers(scene, firstPort + 500)
    const traded = await trade(scene)
    agora(own, ['backup', join(dataDir, 'backup.gz')])
    await own.stop()
    const version = await storeGroups(dataDir, commit)
    storeFiles(dataDir, version, traded)
    await partner.stop()
    await storeSealed(release, version)
    console.log(`Stored in ${dirname(oldFile(version, 'backup.gz'))} and in db-*/schemas/.`)
  } finally {
    for (const cluster of clusters) await cluster.remove()
  }
}

const [commit, ...more] = process.argv.slice(2)
if (commit === undefined || more.length > 0 || history(commit) !== undefined) {
  console.error('Expected a commit of this repository: npm run store-data -- COMMIT')
  process.exit(2)
}
const release = buildRelease(commit)
await storeData(release, commit).finally(release.remove)
