/** The machine of the drill: it runs a marketplace, is disturbed, dies, and is restored. */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { familyOf, findProcesses } from '../../../lab/bench/processor-time.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { readOrEmpty } from '../../../platform/missing-files.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { isAlive, sendSignal } from '../../../platform/postgres/processes.ts'
import { until } from '../../../platform/until.ts'
import { Machine, type Running, type Settings } from '../../system/faults/machines.ts'

export class Victim extends Machine {
  readonly directory = new ClusterDirectory(join(this.folder, '.agora'))
  #last: [flags: readonly string[], shell: Settings] = [[], {}]

  readonly #started: Running[] = []
  #isRemoved = false

  override start(words: readonly string[], shell?: Settings): Running {
    if (this.#isRemoved) throw new Error('The drill is over')
    const running = super.start(words, shell)
    this.#started.push(running)
    return running
  }

  override up(flags: readonly string[] = [], shell: Settings = {}): Promise<ReadyReport> {
    this.#last = [flags, shell]
    return super.up(flags, shell)
  }

  async restart(): Promise<void> {
    await this.succeed(['down'])
    await this.up(...this.#last)
  }

  /** Its supervisor starts it again. */
  kill(name: string): void {
    const { pid } = this.directory.findProcess(name) ?? {}
    if (pid === undefined) throw new Error(`${name} is not running`)
    sendSignal(pid, 'SIGKILL')
  }

  /** Adds members to both groups until each has three. */
  async grow({ customers, products }: ReadyReport): Promise<void> {
    for (const [group, [first = '', ...others]] of Object.entries({ customers, products })) {
      const port = Number(first.split(':').at(-1))
      for (let id = 1 + others.length; id < 3; id += 1) {
        await this.succeed(['members', group, 'add', `${id}-127.0.0.1:${port + 5 * id}`])
      }
    }
  }

  /**
   * Kills all processes with SIGKILL, and deletes the data and the settings. Resolves with the
   * moment of the death, by performance.now().
   */
  async destroy(): Promise<number> {
    const found = await findProcesses(this.directory)
    const diedAtMs = performance.now()
    // The database of a replica that was killed earlier is nobody's child.
    const roots = found.filter(({ kind, isDatabase }) => kind === 'launcher' || isDatabase)
    // So that the supervisor starts nothing while its children are looked up.
    for (const { pid } of roots) sendSignal(pid, 'SIGSTOP')
    const pids = roots.flatMap(({ pid }) => familyOf(pid))
    for (const pid of pids) sendSignal(pid, 'SIGKILL')
    await until(() => pids.every((pid) => !isAlive(pid)), 'all processes are dead')
    for (const name of this.directory.replicaFolders()) {
      freeSharedMemory(join(this.directory.path, name))
      await removePostgresData(join(this.directory.path, name))
    }
    for (const path of [this.directory.path, this.envPath]) {
      rmSync(path, { recursive: true, force: true })
    }
    return diedAtMs
  }

  /** Also in the middle of a round. */
  async remove(): Promise<void> {
    this.#isRemoved = true
    for (const { child } of this.#started) child.kill()
    await Promise.all(this.#started.map(({ ended }) => ended))
    if (existsSync(this.directory.path)) await super.start(['down', '--purge']).ended
  }
}

/** A killed PostgreSQL leaves a segment behind, whose id is in the seventh line of its lock file. */
function freeSharedMemory(replica: string): void {
  const line = readOrEmpty(join(replica, 'postgres', 'postmaster.pid')).split('\n')[6]
  const id = line?.trim().split(/\s+/)[1]
  if (id !== undefined) spawnSync('ipcrm', ['-m', id])
}
