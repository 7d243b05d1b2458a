/** The parts of the surface that only a running marketplace shows: keys of JSON, and metrics. */
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { formatPartner } from '../../../integrations/consortium/config.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import {
  type ClusterOptions,
  startCluster,
  type TestCluster,
} from '../../../lab/torture/cluster/temporary-cluster.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { patientWith } from '../../e2e/patience.ts'
import { folderOnDisk } from '../../runner/scratch.ts'
import { startStandIn } from '../../stripe/stand-in.ts'
import type { Manual } from '../manual.ts'
import { readMetrics } from './metrics.ts'
import { type Output, Shell } from './shell.ts'
import { bucket, startEmptyBucket } from './tour/bucket.ts'
import { backUp, goLive, lostPayments, restore, stripe } from './tour/money.ts'
import { failedRefunds } from './tour/orders.ts'
import { sceneAt } from './tour/scene.ts'
import { tour } from './tour/tour.ts'
import { screeningRules } from './tour/trade.ts'

const secret = 'the secret of both marketplaces'
const ports = { sud: firstPort, nord: firstPort + 250, bench: firstPort + 1_500 }

/** Keys that appear only if the machine is slow at the wrong moment. */
const byChance = /\.summary\.errors\.|\.replication\.reason$|\.damped$|\.checkPass\.current/

type Name = 'sud' | 'nord'

function settingsOf(name: Name, folder: string): Record<string, string> {
  const other = name === 'sud' ? 'nord' : 'sud'
  const urls = [`http://127.0.0.1:${ports[other] + 20}`]
  return {
    MARKETPLACE_NAME: name,
    CONSORTIUM: formatPartner({ ...identityOf(other, secret), urls, unitsMax: 9 }),
    SCREENING_RULES: join(folder, 'screening.yaml'),
    ARGON2_MEMORY_KIB: '1024',
    GROUP_CHECK_INTERVAL_MS: '20000',
    XDG_STATE_HOME: folder,
    SESSION_IDLE_SECONDS: '86400',
    ...patientWith('paymentPage', 'hold', 'partnerSilence'),
  }
}

export async function readRunning(root: string, manual: Manual) {
  const folder = mkdtempSync(join(folderOnDisk(), 'agora-surface-'))
  writeFileSync(join(folder, 'screening.yaml'), screeningRules)
  const cleanUps = [async () => rmSync(folder, { recursive: true })]
  const start = async (
    name: Name,
    replicas: string,
    more: Pick<ClusterOptions, 'flags' | 'environment'> = {},
  ) => {
    const sizes = ['--customers', replicas, '--products', replicas, '--sellers=1', '--buyers=1']
    const cluster = await startCluster({
      flags: [...sizes, ...(more.flags ?? [])],
      environment: { ...settingsOf(name, folder), ...more.environment },
      version: root,
      basePort: ports[name],
      prepare: async (dataDir) =>
        writeFileSync(join(dataDir, 'cluster-secret'), secret, { mode: 0o600 }),
    })
    cleanUps.unshift(cluster.remove)
    return cluster
  }
  try {
    const standIn = await startStandIn()
    cleanUps.unshift(standIn.close)
    const server = await startEmptyBucket()
    cleanUps.unshift(server.close)
    const cluster = await start('sud', '3', { flags: ['--portals', '1'] })
    const neighbour = await start('nord', '1', {
      environment: { ...standIn.variables, ...server.variables },
    })
    const settings = { ...settingsOf('sud', folder), DATA_DIR: cluster.report.dataDir }
    const shell = new Shell(root, { ...process.env, ...settings })
    cleanUps.unshift(() => shell.close())
    const sud = sceneAt(shell, cluster.report.dataDir, folder)
    const nord = sceneAt(shell, neighbour.report.dataDir, folder, {
      ...settingsOf('nord', folder),
      ...standIn.variables,
    })

    shell.note('up', cluster.report)
    await tour(sud, nord)
    await failedRefunds(sud, cluster)
    await stripe(nord, standIn)
    await lostPayments(nord, standIn)
    await bucket(nord)
    const live = { ...settingsOf('nord', folder), ...standIn.live.variables }
    await goLive(sceneAt(shell, neighbour.report.dataDir, folder, live))
    await neighbour.stop()
    const metrics = await readMetrics(root, settings, manual)
    await watchFailure(shell, cluster)
    await cluster.agoraMeanwhile(['kill', 'buyer-0'])
    await backUp(sud)
    await cluster.stop()
    const empty = await start('sud', '1')
    await restore(sceneAt(shell, empty.report.dataDir, folder))
    await empty.stop()
    await bench(shell)
    const json = shell.facts.filter((fact) => !byChance.test(fact) && isShown(fact, manual))
    return { json, metrics, commands: shell.commands, failures: shell.failures }
  } finally {
    for (const cleanUp of cleanUps) await cleanUp()
  }
}

function isShown(fact: string, manual: Manual): boolean {
  const [command = '', path = ''] = fact.split(': ')
  return manual.showsKey(command, path.slice(path.lastIndexOf('.') + 1))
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
  // `status` shows only a recent error. This one stays recent, however long the commands take.
  const time = new Date(Date.now() + 3_600_000).toISOString()
  const fatal = { level: 60, time, msg: 'the disk is on fire' }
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
