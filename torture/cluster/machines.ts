/** A cluster on several machines, each of them a network namespace. */
import { execFileSync } from 'node:child_process'
import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import type { Namespaces } from '../../bench/namespaces.ts'
import { readyReport } from '../../cluster/start/up.ts'
import { clusterSettings } from '../../deploy/cloudlab/cluster-settings.ts'
import { parseHosts } from '../../deploy/cloudlab/hosts-file.ts'
import { clusterConfig } from '../../cluster/config.ts'
import { ClusterDirectory } from '../../cluster/directory.ts'
import { isDatabaseGroup, planCluster } from '../../cluster/plan.ts'
import { loadConfig, processEnvironment } from '../../platform/config.ts'
import { type TortureCluster, readyOrThrow } from './cluster.ts'
import { hostsFile, type Layout } from './layout.ts'
import { logPlaces, moveLogs } from './logs.ts'
import { Machine } from './machine.ts'
import { planNeighbour } from './neighbour.ts'
import { Network } from './network.ts'
import type { Settings } from './settings.ts'

/**
 * Must be called in the last one of the namespaces, which is where the clients are. All files are
 * in `folder`. Whoever has created it and the namespaces removes them, with all that runs there.
 */
export async function startMachines(
  namespaces: Namespaces,
  layout: Layout,
  folder: string,
  given: Settings,
): Promise<TortureCluster> {
  // Each namespace gets a copy of our mounts. A disk that we unmount must go there, too.
  execFileSync('mount', ['--make-rshared', '/'])
  const planned = planNeighbour(namespaces.addresses.at(-1) ?? '', given)
  const hosts = hostsFile(layout, namespaces.addresses, { ...given, ...planned.settings })
  const directory = new ClusterDirectory(folder)
  const secret = directory.secret()
  const all = layout.slice(0, -1).map((_, index) => {
    const home = join(folder, `machine-${index}`)
    return new Machine({ namespaces, index, home, hosts, secret })
  })
  await Promise.all(all.map((machine) => machine.replaceDisk()))
  const settings = { ...clusterSettings(parseHosts(hosts)), CLUSTER_SECRET: secret }
  const config = loadConfig(clusterConfig, { ...processEnvironment(), ...settings })
  const plans = planCluster(config)
  const machineOf = (host: string): Machine => {
    const found = all.find(({ address }) => address === host)
    if (found === undefined) throw new Error(`There is no machine ${host}`)
    return found
  }
  for (const { name, group, host } of plans) {
    // The audit finds all databases in one folder.
    if (isDatabaseGroup(group)) symlinkSync(join(machineOf(host).dataDir, name), join(folder, name))
  }
  const report = readyReport({ config, directory, environment: settings }, [], '')
  const [neighbour] = await Promise.all([planned.start(report), bootAll(all)])
  return {
    report,
    processes: () => plans,
    pidOf: (name) => {
      const plan = plans.find((one) => one.name === name)
      return plan && machineOf(plan.host).pidOf(plan)
    },
    untilReady: (names) => readyOrThrow(plans.filter(({ name }) => names.includes(name))),
    hosts: all,
    logFolders: () => all.flatMap(({ disk, oldLogs }) => [...logPlaces(disk.path), oldLogs]),
    saveLogs: (to) => {
      for (const [index, { disk, oldLogs }] of all.entries()) {
        const folders = disk.isMounted ? [oldLogs, disk.path] : [oldLogs]
        for (const from of folders) moveLogs(from, join(to, `machine-${index}`))
      }
    },
    neighbour,
    remove: neighbour.remove,
    machines: { all, network: new Network(namespaces) },
  }
}

async function bootAll(all: readonly Machine[]): Promise<void> {
  const failed = (await Promise.all(all.map((one) => one.boot()))).filter(({ code }) => code !== 0)
  if (failed.length > 0) {
    throw new Error(`The machines did not come up:\n${failed.map(({ said }) => said).join('\n')}`)
  }
}
