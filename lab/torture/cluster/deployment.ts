/**
 * Which process runs on which machine, and how an operator changes that. Only the machines that get
 * or lose a process are touched. The others learn of the change from the groups.
 */
import { spawn } from 'node:child_process'
import { rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import type { Namespaces } from '../../bench/namespaces.ts'
import { type ClusterConfig, clusterConfig } from '../../../operations/cluster/config.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import {
  isDatabaseGroup,
  type PlannedProcess,
  planCluster,
} from '../../../operations/cluster/plan.ts'
import { clusterSettings } from '../../../deploy/cloudlab/cluster-settings.ts'
import { parseHosts } from '../../../deploy/cloudlab/hosts-file.ts'
import { assetPath } from '../../../platform/assets.ts'
import { loadConfig, processEnvironment } from '../../../platform/config.ts'
import { hostsFile, isReplica, type Layout, teamOf, withProcesses } from './layout.ts'
import { type Finished, finished, Machine } from './machine.ts'
import { admit, dismiss, type Members } from './members.ts'
import type { Settings } from './settings.ts'

export class Deployment implements Members {
  /** Without that of the clients. */
  readonly machines: readonly Machine[]
  /** It has the secret, and a link to the folder of each replica. */
  readonly directory: ClusterDirectory
  readonly #addresses: readonly string[]
  readonly #given: Settings
  readonly #operator: ClusterDirectory
  #layout: Layout
  #plans: readonly PlannedProcess[] = []
  /** What the operator's terminal has. It follows when a change is finished. */
  #settings: Settings

  constructor(namespaces: Namespaces, layout: Layout, folder: string, given: Settings) {
    this.directory = new ClusterDirectory(folder)
    this.#operator = new ClusterDirectory(join(folder, 'operator'))
    this.#operator.create()
    this.#addresses = namespaces.addresses
    this.#given = given
    this.#layout = layout
    this.#settings = this.#settingsOf(layout)
    const [hosts, secret] = [this.#hostsOf(layout), this.directory.secret()]
    this.machines = layout.slice(0, -1).map((_, index) => {
      const home = join(folder, `machine-${index}`)
      return new Machine({ namespaces, index, home, hosts, secret })
    })
    this.#expect(layout)
  }

  /** During a change, these three are already what it aims at. */
  get layout(): Layout {
    return this.#layout
  }

  get plans(): readonly PlannedProcess[] {
    return this.#plans
  }

  get config(): ClusterConfig {
    return loadConfig(clusterConfig, { ...processEnvironment(), ...this.#settingsOf(this.#layout) })
  }

  get settings(): Settings {
    return this.#settings
  }

  machineAt(address: string): Machine {
    const found = this.machines.find((one) => one.address === address)
    if (found === undefined) throw new Error(`There is no machine ${address}`)
    return found
  }

  /** Runs ./agora on the machine of the clients, which never fails. */
  agora(words: string): Promise<Finished> {
    const env = { ...processEnvironment(), ...this.#settings, DATA_DIR: this.#operator.path }
    const argv = [assetPath('dist/launcher/main.js'), ...words.split(' ')]
    return finished(spawn(process.execPath, argv, { env, stdio: ['ignore', 'pipe', 'pipe'] }))
  }

  add(name: string): Promise<void> {
    return this.move(name)
  }

  /** To the emptiest machine that has no member of its group. */
  move(name: string): Promise<void> {
    const [vacant] = [...this.#layout.slice(0, -1).entries()]
      .filter(([, names]) => !names.some((one) => teamOf(one) === teamOf(name)))
      .sort(([, a], [, b]) => a.length - b.length)
    if (vacant === undefined) throw new Error(`No machine has room for ${name}`)
    return this.changeTo(withProcesses(this.#layout, [name], vacant[0]))
  }

  remove(name: string): Promise<void> {
    return this.changeTo(withProcesses(this.#layout, [name], undefined))
  }

  /**
   * Starts the new processes, changes the groups, and then stops and deletes the old ones. At most
   * one member of each group may differ. `abandoned` is off, and keeps its disk as it is.
   */
  async changeTo(next: Layout, abandoned?: Machine): Promise<void> {
    const before = this.#layout
    const [arriving, leaving] = [without(next, before), without(before, next)]
    const hosts = this.#hostsOf(next)
    const having = (layout: Layout): Machine[] =>
      this.machines.filter((one, n) => one !== abandoned && layout[n]?.length)
    this.#expect(next)
    await Promise.all(having(arriving).map((machine) => machine.deploy(hosts)))
    const admitted = this.#plans.filter(({ name }) => arriving.flat().includes(name))
    const dismissed = leaving.flat().filter((name) => !next.flat().includes(name))
    await Promise.all([
      ...admitted
        .filter(({ group }) => isDatabaseGroup(group))
        .map((plan) => admit(this, before.flat().includes(plan.name) ? 'replace' : 'add', plan)),
      ...dismissed.filter(isReplica).map((name) => dismiss(this, name)),
    ])
    this.#settings = this.#settingsOf(next)
    for (const machine of having(next)) machine.hosts = hosts
    for (const machine of having(leaving)) {
      await machine.deploy(hosts)
      await machine.deleteData(leaving[this.machines.indexOf(machine)]?.filter(isReplica) ?? [])
    }
  }

  /** Gives the machine the present settings. It restarts what depends on them. */
  refresh(machine: Machine): Promise<void> {
    return machine.deploy(this.#hostsOf(this.#layout))
  }

  #expect(layout: Layout): void {
    this.#layout = layout
    this.#plans = planCluster(this.config)
    for (const { name, host } of this.#plans.filter(({ group }) => isDatabaseGroup(group))) {
      // The audit finds all databases in one folder.
      const link = join(this.directory.path, name)
      rmSync(link, { force: true })
      symlinkSync(join(this.machineAt(host).dataDir, name), link)
    }
  }

  #hostsOf(layout: Layout): string {
    return hostsFile(layout, this.#addresses, this.#given)
  }

  #settingsOf(layout: Layout): Settings {
    const settings = clusterSettings(parseHosts(this.#hostsOf(layout)))
    return { ...settings, CLUSTER_SECRET: this.directory.secret() }
  }
}

/** What each machine has in one layout, and not in the other. */
function without(layout: Layout, other: Layout): Layout {
  return layout.map((names, n) => names.filter((name) => !other[n]?.includes(name)))
}
