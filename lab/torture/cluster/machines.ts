/** A cluster on several machines, each of them a network namespace. */
import { execFileSync } from 'node:child_process'
import { join } from 'node:path'
import type { Namespaces } from '../../bench/namespaces.ts'
import { type ReadyReport, readyReport } from '../../../operations/cluster/start/up.ts'
import { readyOrThrow, type TortureCluster } from './cluster.ts'
import { Deployment } from './deployment.ts'
import type { Layout } from './layout.ts'
import { logPlaces, moveLogs } from './logs.ts'
import type { Machine } from './machine.ts'
import { planNeighbour } from './neighbour.ts'
import { Network } from './network.ts'
import type { Settings } from './settings.ts'

export type Place = { readonly namespaces: Namespaces; readonly folder: string }

/** Called before the machines boot. Resolves with the addresses that clients are to use. */
type Preparation = (deployment: Deployment, report: ReadyReport) => Promise<ReadyReport>

/**
 * Must be called in the last one of the namespaces, which is where the clients are. All files are
 * in `folder`. Whoever has created it and the namespaces removes them, with all that runs there.
 */
export async function startMachines(
  { namespaces, folder }: Place,
  layout: Layout,
  given: Settings,
  prepare: Preparation = async (_, report) => report,
): Promise<TortureCluster> {
  // Each namespace gets a copy of our mounts. A disk that we unmount must go there, too.
  execFileSync('mount', ['--make-rshared', '/'])
  const planned = planNeighbour(namespaces.addresses.at(-1) ?? '', given)
  const deployment = new Deployment(namespaces, layout, folder, { ...given, ...planned.settings })
  const { machines, config, directory, settings: environment } = deployment
  await Promise.all(machines.map((machine) => machine.replaceDisk()))
  const report = await prepare(deployment, readyReport({ config, directory, environment }, [], ''))
  const inUse = (): Machine[] => machines.filter((_, n) => deployment.layout[n]?.length)
  const [neighbour] = await Promise.all([planned.start(report), bootAll(inUse())])
  const processes = () => deployment.plans
  return {
    report,
    processes,
    pidOf: (name) => {
      const plan = processes().find((one) => one.name === name)
      return plan && deployment.machineAt(plan.host).pidOf(plan)
    },
    untilReady: (names) => readyOrThrow(processes, names),
    hosts: machines,
    operator: deployment,
    members: deployment,
    logFolders: () => machines.flatMap(({ disk, oldLogs }) => [...logPlaces(disk.path), oldLogs]),
    saveLogs: (to) => {
      for (const [index, { disk, oldLogs }] of machines.entries()) {
        const folders = disk.isMounted ? [oldLogs, disk.path] : [oldLogs]
        for (const from of folders) moveLogs(from, join(to, `machine-${index}`))
      }
    },
    neighbour,
    remove: neighbour.remove,
    machines: {
      get all() {
        return inUse()
      },
      network: new Network(namespaces),
    },
  }
}

export async function bootAll(all: readonly Machine[]): Promise<void> {
  const failed = (await Promise.all(all.map((one) => one.boot()))).filter(({ code }) => code !== 0)
  if (failed.length > 0) {
    throw new Error(`The machines did not come up:\n${failed.map(({ said }) => said).join('\n')}`)
  }
}
