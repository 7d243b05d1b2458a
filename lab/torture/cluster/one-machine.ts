/** A cluster for torture runs without network namespaces: all of it on this machine. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { clusterConfig } from '../../../operations/cluster/config.ts'
import { type PlannedProcess, planCluster } from '../../../operations/cluster/plan.ts'
import { loadConfig, processEnvironment } from '../../../platform/config.ts'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import { startCluster } from './temporary-cluster.ts'
import { type Host, readyOrThrow, type TortureCluster } from './cluster.ts'
import { logPlaces, moveLogs } from './logs.ts'
import { membersOnOneMachine } from './members.ts'
import { planNeighbour } from './neighbour.ts'
import { type Settings, WrongClock } from './settings.ts'

const flags = '--customers 3 --products 3 --sellers 2 --buyers 2 --portals 1'.split(' ')

export async function startOnOneMachine(settings: Settings): Promise<TortureCluster> {
  const address = '127.0.0.1'
  const folder = mkdtempSync(join(tmpdir(), 'agora-torture-'))
  const clock = new WrongClock(join(folder, 'clock'))
  const planned = planNeighbour(address, settings)
  const environment = { ...settings, ...planned.settings, ...clock.environment }
  const started = await startCluster({ flags, environment }).catch((error: unknown) => {
    rmSync(folder, { recursive: true })
    throw error
  })
  const { report, directory } = started
  const removeOurs = async (): Promise<void> => {
    await started.remove()
    rmSync(folder, { recursive: true, force: true })
  }
  const neighbour = await planned.start(report).catch(async (error: unknown) => {
    await removeOurs()
    throw error
  })
  // `up` records the lists with the members that it runs at present.
  const processes = (): PlannedProcess[] =>
    planCluster(
      loadConfig(clusterConfig, {
        ...processEnvironment(),
        ...settings,
        ...directory.readRecord()?.environment,
        CLUSTER_SECRET: directory.secret(),
      }),
    )
  const agora: Host['agora'] = async (words) => {
    const { status, stdout, stderr } = await started.agoraMeanwhile(words.split(' '))
    return { code: status, said: stdout + stderr }
  }
  return {
    report,
    processes,
    pidOf: (name) => {
      const { pid, identity } = directory.findProcess(name) ?? {}
      return pid !== undefined && processIdentity(pid) === identity ? pid : undefined
    },
    untilReady: (names) => readyOrThrow(processes, names),
    hosts: [{ address, clock, agora }],
    operator: { agora },
    members: membersOnOneMachine({ agora }, processes),
    logFolders: () => logPlaces(report.dataDir),
    saveLogs: (to) => moveLogs(report.dataDir, to),
    neighbour,
    remove: async () => void (await Promise.all([removeOurs(), neighbour.remove()])),
    machines: undefined,
  }
}
