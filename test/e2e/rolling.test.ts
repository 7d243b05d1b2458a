/** Upgrades every process of a marketplace from the last release, one by one, while people trade. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { packageRoot } from '../../platform/assets.ts'
import { until } from '../until.ts'
import { startCluster, type TestCluster } from './cluster.ts'
import { startWorkload } from './workload.ts'

const lastRelease = '9ef2140'
const isThere = spawnSync('git', ['cat-file', '-e', `${lastRelease}^{commit}`]).status === 0
if (!isThere) {
  console.error(`
  THE UPGRADE IS NOT TESTED: this clone does not have the last release, ${lastRelease}.
  To get it: git fetch --unshallow. Until then, this version is restarted instead.
`)
}

let folder: string
let cluster: TestCluster

const shell = (command: string): Buffer => execFileSync('bash', ['-o', 'pipefail', '-ec', command])

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'agora-release-'))
  if (isThere) {
    shell(`git archive ${lastRelease} | tar -x -C '${folder}'`)
    symlinkSync(join(packageRoot, 'node_modules'), join(folder, 'node_modules'))
    shell(`'${process.execPath}' '${folder}/scripts/prepare.mjs'`)
  }
  const flags = ['--customers', '3', '--products', '3', '--sellers', '2', '--buyers', '2']
  cluster = await startCluster({ flags, ...(isThere ? { version: folder } : {}) })
})
afterAll(async () => {
  await cluster?.remove()
  rmSync(folder, { recursive: true, force: true })
})

/** As `git pull` and a build would do it. */
function bringThisVersion(): void {
  shell(`git ls-files -zco --exclude-standard | tar -c --null -T - | tar -x -C '${folder}'`)
  cpSync(join(packageRoot, 'dist'), join(folder, 'dist'), { recursive: true })
}

it('an upgrade by a rolling restart fails no call and loses nothing [L5]', async () => {
  const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2 })
  await until(() => workload.acknowledged > 20, 'the clients work')
  const before = cluster.processes().map(({ pid }) => pid)
  bringThisVersion()
  const restart = ['restart', '--rolling', '--timeout', '600']
  const { status, stderr } = await cluster.agoraMeanwhile(restart)
  expect(stderr).toContain('payment is running again')
  expect(status).toBe(0)
  const now = cluster.processes().map(({ pid }) => pid)
  expect(now).toHaveLength(11)
  expect(now.filter((pid) => before.includes(pid))).toEqual([])
  await workload.stop()
  expect(workload.failures).toEqual([])
  expect(await workload.audit()).toEqual([])
})
