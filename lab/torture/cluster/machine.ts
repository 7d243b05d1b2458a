/**
 * One machine of a torture run: a network namespace with an address, a disk, a clock, and the
 * processes that deploy/cloudlab/bootstrap.sh starts there.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { withoutBackups } from '../../../operations/cluster/config/backups.ts'
import type { Namespaces } from '../../bench/namespaces.ts'
import { type PlannedProcess, programs } from '../../../operations/cluster/plan.ts'
import { assetPath } from '../../../platform/assets.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { readOrEmpty } from '../../../platform/missing-files.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { Disk } from './disk.ts'
import { moveLogs } from './logs.ts'
import { type Settings, WrongClock } from './settings.ts'

export type MachineOptions = {
  readonly namespaces: Namespaces
  /** Of its namespace. */
  readonly index: number
  /** Where its disk is mounted. Its other files are beside that folder. */
  readonly home: string
  /** The hosts file, and the secret of the cluster. */
  readonly hosts: string
  readonly secret: string
}

export type Finished = { readonly code: number | null; readonly said: string }

/** Without `ready`, which would keep its lock while a member waits to be admitted. */
const stepsToStart = 'node project environment services'
/** Far longer than any fault, so that a slow machine fails no test. */
const onWithinMs = 600_000

export class Machine {
  readonly address: string
  readonly dataDir: string
  /** The logs from before its last power cut. */
  readonly oldLogs: string
  readonly disk: Disk
  readonly clock: WrongClock
  /** The hosts file for its next boot. */
  hosts: string
  readonly #options: MachineOptions
  #boot: ChildProcess | undefined
  /** Several faults can switch it off. It starts again when all of them are over. */
  #timesOff = 0
  #switching: Promise<unknown> = Promise.resolve()

  constructor(options: MachineOptions) {
    const { namespaces, index, home } = options
    this.#options = options
    this.address = namespaces.addresses[index] ?? ''
    this.hosts = options.hosts
    this.dataDir = join(home, 'data')
    this.oldLogs = `${home}.logs`
    this.disk = new Disk(home)
    this.clock = new WrongClock(`${home}.clock`)
  }

  /** Gives it an empty disk with the two files that somebody has to put there. It must be off. */
  replaceDisk(): Promise<void> {
    const { home, secret } = this.#options
    return this.#inTurn(async () => {
      await this.disk.losePower(() => this.#killAll())
      await this.disk.format()
      await this.disk.mount()
      mkdirSync(this.dataDir)
      this.#writeHosts()
      writeFileSync(join(this.dataDir, 'cluster-secret'), secret, { mode: 0o600 })
      spawnSync('sync', ['-f', home])
    })
  }

  /** Does what a machine does when it boots. With all steps, it waits until it is ready. */
  boot(steps = ''): Promise<Finished> {
    this.#boot = this.spawn(`'${assetPath('deploy/cloudlab/bootstrap.sh')}' ${steps}`)
    return finished(this.#boot)
  }

  /** Does these steps of bootstrap.sh. Rejects if one fails. */
  async bootstrap(steps: string): Promise<void> {
    const { code, said } = await this.boot(steps)
    if (code !== 0) throw new Error(`bootstrap.sh ${steps} has failed:\n${said}`)
  }

  /** Starts and stops processes as this hosts file says. */
  deploy(hosts: string): Promise<void> {
    this.hosts = hosts
    return this.#whileOn(async () => {
      this.#writeHosts()
      const isInstalled = existsSync(join(this.#options.home, 'project'))
      await this.bootstrap(isInstalled ? 'environment services' : stepsToStart)
    })
  }

  /** Of replicas that have stopped. */
  deleteData(names: readonly string[]): Promise<void> {
    const remove = async (): Promise<void> => {
      if (!this.disk.isMounted) throw new Error('It is off.')
      for (const path of names.map((name) => join(this.dataDir, name))) {
        await removePostgresData(path)
        rmSync(path, { recursive: true, force: true })
      }
      spawnSync('sync', ['-f', this.dataDir])
    }
    return this.#whileOn(() => this.#inTurn(remove))
  }

  /** Tries again while the machine is off, or its disk is full. */
  async #whileOn(work: () => Promise<void>): Promise<void> {
    for (const giveUpAtMs = performance.now() + onWithinMs; ; await sleep(1_000)) {
      try {
        if (this.#timesOff > 0 || !this.disk.isMounted) throw new Error('It is off.')
        return await work()
      } catch (error) {
        if (performance.now() > giveUpAtMs) throw new Error(`Machine ${this.address}: ${error}`)
      }
    }
  }

  #writeHosts(): void {
    writeFileAtomically(join(this.#options.home, 'hosts'), this.hosts)
  }

  /** Kills everything that runs on it. What was not durable on its disk is lost. */
  switchOff(): Promise<void> {
    this.#timesOff += 1
    return this.#inTurn(async () => {
      await this.#killAll()
      if (this.disk.isMounted) moveLogs(this.#options.home, this.oldLogs)
      await this.disk.losePower(() => this.#killAll())
    })
  }

  switchOn(): Promise<void> {
    this.#timesOff -= 1
    return this.#inTurn(async () => {
      if (this.#timesOff > 0) return
      if (!this.disk.isMounted) {
        await this.disk.mount()
        this.#writeHosts()
      }
      void this.#bootUntilUp()
    })
  }

  /** A boot fails while the disk is full. Then somebody tries again. */
  async #bootUntilUp(): Promise<void> {
    for (;;) {
      const booting = this.boot(stepsToStart)
      const own = this.#boot
      if ((await booting).code === 0) return
      await sleep(1_000)
      if (this.#timesOff > 0 || this.#boot !== own) return
    }
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#switching.then(work)
    this.#switching = done.catch(() => undefined)
    return done
  }

  async #killAll(): Promise<void> {
    // It may not have entered the namespace yet.
    this.#boot?.kill('SIGKILL')
    const { namespaces, index } = this.#options
    for (;;) {
      const pids = namespaces.pids(index)
      for (const pid of pids) sendSignal(pid, 'SIGKILL')
      await sleep(10)
      if (pids.length === 0) return
    }
  }

  /** Runs ./agora there. */
  agora(words: string): Promise<Finished> {
    return finished(this.spawn(`'${join(this.#options.home, 'agora')}' ${words}`))
  }

  /** Undefined while the process does not run. */
  pidOf({ group, argv }: PlannedProcess): number | undefined {
    const words = [programs[group], ...argv.slice(1)].join('\0')
    const { namespaces, index } = this.#options
    const isIt = (pid: number) => readOrEmpty(`/proc/${pid}/cmdline`).includes(`${words}\0`)
    return namespaces.pids(index).find(isIt)
  }

  /** Runs a command of the shell there. */
  spawn(shell: string, settings: Settings = {}): ChildProcess {
    const { namespaces, index, home } = this.#options
    // With `exec`, signals reach the program instead of the shell.
    const { command, arguments: words } = namespaces.inside(index, `exec ${shell}`)
    const env = {
      ...processEnvironment(),
      ...withoutBackups,
      OPERATOR_EMAIL: '',
      ...settings,
      ...this.clock.environment,
      AGORA_HOME: home,
      AGORA_NODE: dirname(dirname(process.execPath)),
      // That of this machine is not theirs.
      AGORA_SYSTEMD: 'no',
    }
    return spawn(command, words, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  }
}

export async function finished(child: ChildProcess): Promise<Finished> {
  let said = ''
  for (const output of [child.stdout, child.stderr]) {
    output?.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
  }
  const code = await new Promise<number | null>((resolve) => child.once('exit', resolve))
  return { code, said }
}
