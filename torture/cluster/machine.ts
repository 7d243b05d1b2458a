/**
 * One machine of a torture run: a network namespace with an address, a disk, a clock, and the
 * processes that deploy/cloudlab/bootstrap.sh starts there.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Namespaces } from '../../bench/namespaces.ts'
import { type PlannedProcess, programs } from '../../cluster/plan.ts'
import { assetPath } from '../../platform/assets.ts'
import { processEnvironment } from '../../platform/config.ts'
import { readOrEmpty } from '../../platform/missing-files.ts'
import { sendSignal } from '../../platform/postgres/processes.ts'
import { Disk } from './disk.ts'
import { moveLogs } from './logs.ts'
import { WrongClock } from './settings.ts'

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

export class Machine {
  readonly address: string
  readonly dataDir: string
  /** The logs from before its last power cut. */
  readonly oldLogs: string
  readonly disk: Disk
  readonly clock: WrongClock
  readonly #options: MachineOptions
  #boot: ChildProcess | undefined
  /** Several faults can switch it off. It starts again when all of them are over. */
  #timesOff = 0
  #switching: Promise<unknown> = Promise.resolve()

  constructor(options: MachineOptions) {
    const { namespaces, index, home } = options
    this.#options = options
    this.address = namespaces.addresses[index] ?? ''
    this.dataDir = join(home, 'data')
    this.oldLogs = `${home}.logs`
    this.disk = new Disk(home)
    this.clock = new WrongClock(`${home}.clock`)
  }

  /** Gives it an empty disk with the two files that somebody has to put there. It must be off. */
  replaceDisk(): Promise<void> {
    const { home, hosts, secret } = this.#options
    return this.#inTurn(async () => {
      await this.disk.losePower(() => this.#killAll())
      await this.disk.format()
      await this.disk.mount()
      mkdirSync(this.dataDir)
      writeFileSync(join(home, 'hosts'), hosts)
      writeFileSync(join(this.dataDir, 'cluster-secret'), secret, { mode: 0o600 })
      spawnSync('sync', ['-f', home])
    })
  }

  /** Does what a machine does when it boots. Resolves when its processes are ready. */
  boot(): Promise<Finished> {
    this.#boot = this.#spawn(`'${assetPath('deploy/cloudlab/bootstrap.sh')}'`)
    return finished(this.#boot)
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
      if (!this.disk.isMounted) await this.disk.mount()
      void this.#bootUntilUp()
    })
  }

  /** A boot fails while the disk is full. Then somebody tries again. */
  async #bootUntilUp(): Promise<void> {
    for (;;) {
      const booting = this.boot()
      const own = this.#boot
      if ((await booting).code === 0) return
      await sleep(1_000)
      if (this.#timesOff > 0 || this.#boot !== own) return
    }
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#switching.then(work)
    this.#switching = done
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
    return finished(this.#spawn(`'${join(this.#options.home, 'agora')}' ${words}`))
  }

  /** Undefined while the process does not run. */
  pidOf({ group, argv }: PlannedProcess): number | undefined {
    const words = [programs[group], ...argv.slice(1)].join('\0')
    const { namespaces, index } = this.#options
    const isIt = (pid: number) => readOrEmpty(`/proc/${pid}/cmdline`).includes(`${words}\0`)
    return namespaces.pids(index).find(isIt)
  }

  #spawn(shell: string): ChildProcess {
    const { namespaces, index, home } = this.#options
    // With `exec`, signals reach the program instead of the shell.
    const { command, arguments: words } = namespaces.inside(index, `exec ${shell}`)
    const env = {
      ...processEnvironment(),
      ...this.clock.environment,
      AGORA_HOME: home,
      AGORA_NODE: dirname(dirname(process.execPath)),
      // That of this machine is not theirs.
      AGORA_SYSTEMD: 'no',
    }
    return spawn(command, words, { env, stdio: ['ignore', 'pipe', 'pipe'] })
  }
}

async function finished(child: ChildProcess): Promise<Finished> {
  let said = ''
  for (const output of [child.stdout, child.stderr]) {
    output?.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
  }
  const code = await new Promise<number | null>((resolve) => child.once('exit', resolve))
  return { code, said }
}
