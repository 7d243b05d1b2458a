/** The parts of the surface that only a running marketplace shows: keys of JSON, and metrics. */
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatPartner } from '../../../consortium/config.ts'
import { identityOf } from '../../../consortium/signatures.ts'
import { startCluster, type TestCluster } from '../../../torture/cluster/temporary-cluster.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { launcherOf, readVariables } from '../read/checkout.ts'
import { readMetrics } from './metrics.ts'
import { type Output, Shell } from './shell.ts'
import { screeningRules, tour } from './tour.ts'

const secret = 'the secret of both marketplaces'
const ports = { sud: firstPort, nord: firstPort + 250, bench: firstPort + 1_500 }

/** Keys that appear only if the machine is slow at the wrong moment. */
const byChance = /\.summary\.errors\.|\.replication\.reason$|\.damped$/

function settingsOf(name: 'sud' | 'nord', folder: string): Record<string, string> {
  const other = name === 'sud' ? 'nord' : 'sud'
  const urls = [`http://127.0.0.1:${ports[other] + 20}`]
  return {
    CLUSTER_SECRET: secret,
    MARKETPLACE_NAME: name,
    PARTNERS: formatPartner({ ...identityOf(other, secret), urls, unitsMax: 9 }),
    SCREENING_RULES: join(folder, 'screening.yaml'),
    ARGON2_MEMORY_KIB: '1024',
    GROUP_CHECK_INTERVAL_MS: '5000',
    XDG_STATE_HOME: folder,
  }
}

export async function readRunning(root: string) {
  const folder = mkdtempSync(join(tmpdir(), 'agora-surface-'))
  writeFileSync(join(folder, 'screening.yaml'), screeningRules)
  const cleanUps = [async () => rmSync(folder, { recursive: true })]
  const start = async (name: 'sud' | 'nord', replicas: string, ...more: string[]) => {
    const sizes = ['--customers', replicas, '--products', replicas, '--sellers=1', '--buyers=1']
    const options = { flags: [...sizes, ...more], environment: settingsOf(name, folder) }
    const cluster = await startCluster({ ...options, version: root, basePort: ports[name] })
    cleanUps.unshift(cluster.remove)
    return cluster
  }
  try {
    // It has no portals, no partners, and no `agora metrics`.
    const isFirstRelease = !readVariables(root).includes('PARTNERS')
    const cluster = await start('sud', '3', ...(isFirstRelease ? [] : ['--partners']))
    const neighbour = isFirstRelease ? undefined : await start('nord', '1')
    const settings = { ...settingsOf('sud', folder), DATA_DIR: cluster.report.dataDir }
    const shell = new Shell(launcherOf(root), { ...process.env, ...settings })
    cleanUps.unshift(() => shell.close())

    shell.note('up', cluster.report)
    await tour(shell, folder, neighbour?.report.dataDir)
    await neighbour?.stop()
    const metrics = isFirstRelease ? [] : await readMetrics(root, settings)
    await watchFailure(shell, cluster)
    await cluster.stop()
    await bench(shell)
    const json = shell.facts.filter((fact) => !byChance.test(fact))
    return { json, metrics, failures: shell.failures, seen: shell.latest }
  } finally {
    for (const cleanUp of cleanUps) await cleanUp()
  }
}

/** Some keys appear only while a process is down. */
async function watchFailure(shell: Shell, cluster: TestCluster): Promise<void> {
  const status = () => shell.run('status', ['status', '-o', 'json'])
  const members = (group: string) => shell.run(`members ${group}`, ['members', group, '--json'])
  // On a busy machine a probe may run out of time, and then says nothing about its process.
  const answering = (all: Output): Output[] => all.flatMap((one: Output) => one.replication ?? [])
  await shell.until(status, (all) => answering(all).filter((one) => one.lastCheck).length === 6)
  await shell.until(
    () => members('products'),
    (group) => group.leader !== undefined && group.members.every((one: Output) => !one.problem),
  )
  await cluster.agoraMeanwhile(['kill', 'customers-2'])
  await shell.until(
    () => members('customers'),
    ({ views, members: [first, second, third] }) =>
      views[0]?.members.length === 2 &&
      third.notHeardBy.length > 0 &&
      !(first.problem || second.problem),
  )
  const fatal = { level: 60, time: new Date().toISOString(), msg: 'the disk is on fire' }
  appendFileSync(cluster.directory.logPath('customers-2'), `${JSON.stringify(fatal)}\n`)
  await shell.until(status, (all) => answering(all).length === 5)
  await shell.run('doctor', ['doctor', '--json'])
}

/** Both protocols share this code. */
async function bench(shell: Shell): Promise<void> {
  const run = (command: string, flags: string) =>
    shell.run(command, `${command} ${flags} --base-port ${ports.bench} --json`.split(' '))
  await run(
    'bench broadcast',
    '--members 1 --seconds 1 --warm-up 1 --outstanding 1 --submit-at one',
  )
  await run('bench broadcast drills', 'member-pause --members 3 --clients 1 --pause 1')
}
