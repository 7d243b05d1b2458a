/**
 * Starts processes and restarts those that end, with a growing delay, unless `./agora kill` holds
 * them down. A full disk does not end the supervisor: what cannot be written is tried again.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, fstatSync } from 'node:fs'
import { backoff } from '../../../common/backoff.ts'
import { messageOf } from '../../../common/errors.ts'
import { shellEnvironment } from '../../../platform/config.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { serverMessages } from '../../../platform/next-process.ts'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import type { ClusterDirectory, ProcessRecord } from '../directory.ts'
import type { Group, PlannedProcess } from '../plan.ts'
import { causeOfCrash, lastFatalError } from './last-error.ts'
import { openLog, tendLogs } from './log-file.ts'
import { nodeFlags } from './runtime.ts'

const restartDelayMs = { first: 200, max: 5_000 }
/** After a process has run for this long, its next restart has the shortest delay again. */
const stableAfterMs = 10_000
const crashesOfLoop = 3
const pollMs = 250
/** Longer than a server waits for its requests. */
const stopTimeoutMs = 15_000
const stopOrder: readonly (readonly Group[])[] = [
  ['sellers', 'buyers', 'partners'],
  ['payment'],
  ['customers', 'products'],
]

export type Crash = {
  /** The signal, or the exit code: `exit code 1`. */
  readonly how: string
  /** What its log says. It may be empty, or have several lines. */
  readonly cause: string
}

type Supervised = {
  readonly plan: PlannedProcess
  child: ChildProcess | undefined
  identity: string | undefined
  state: ProcessRecord['state']
  restarts: number
  /** Counts since somebody last stopped it on purpose. */
  crashes: number
  lastCrash: Crash | undefined
  /** Where the log of its latest run begins. */
  logStartByte: number
  startedAtMs: number
  /** Since the process last ran for `stableAfterMs`. */
  restartsInARow: number
  restartTimer: NodeJS.Timeout | undefined
}

export type SupervisorOptions = {
  readonly directory: ClusterDirectory
  /**
   * For the process of this group and name, beside the variables of the shell. Called at every
   * start, because the addresses and settings of a cluster may change while it runs.
   */
  readonly environment: (group: Group, name: string) => Environment
  /** Tells the user one sentence. */
  readonly say: (line: string) => void
  /** Called after every change. If it throws, the user is told once, and it is called again. */
  readonly save?: (processes: readonly ProcessRecord[]) => void
  /** How often long logs are rotated, and deleted ones begin again. Default: 2 s. */
  readonly tendLogsEveryMs?: number
}

export class Supervisor {
  readonly #options: SupervisorOptions
  readonly #processes = new Map<string, Supervised>()
  /** Servers that leave their place to the next process and finish their requests. */
  readonly #leaving = new Set<Supervised>()
  readonly #timers: readonly NodeJS.Timeout[]
  /** What has failed and was reported, until it succeeds. */
  readonly #failing = new Set<string>()
  #isSaved = true
  #updates: Promise<void> = Promise.resolve()
  #isStopping = false

  constructor(options: SupervisorOptions) {
    this.#options = options
    this.#timers = [
      setInterval(() => this.#poll(), pollMs),
      setInterval(() => this.#tendLogs(), options.tendLogsEveryMs ?? 2_000),
    ]
  }

  /** Those that are `deferred` are only recorded, until startDeferred() is called. */
  start(plans: readonly PlannedProcess[], deferred: readonly PlannedProcess[] = []): void {
    for (const plan of plans) {
      const supervised: Supervised = {
        plan,
        child: undefined,
        identity: undefined,
        state: 'starting',
        restarts: 0,
        crashes: 0,
        lastCrash: undefined,
        logStartByte: 0,
        startedAtMs: 0,
        restartsInARow: 0,
        restartTimer: undefined,
      }
      this.#processes.set(plan.name, supervised)
      if (!deferred.includes(plan)) this.#start(supervised)
    }
    this.#save()
  }

  startDeferred(): void {
    for (const supervised of this.#processes.values()) {
      if (supervised.state === 'starting') this.#start(supervised)
    }
    this.#save()
  }

  /** The last crash of each process that has crashed several times and has not recovered, by name. */
  crashLoops(): Map<string, Crash> {
    const loops = new Map<string, Crash>()
    for (const [name, { child, crashes, lastCrash, startedAtMs }] of this.#processes) {
      const isStable = child !== undefined && performance.now() - startedAtMs > stableAfterMs
      if (lastCrash && crashes >= crashesOfLoop && !isStable) loops.set(name, lastCrash)
    }
    return loops
  }

  /**
   * Replaces the plan: starts new processes, stops those that are no longer in it, and restarts
   * those whose address has changed. Resolves when this is done.
   */
  update(plans: readonly PlannedProcess[]): Promise<void> {
    this.#updates = this.#updates.then(async () => {
      const gone = [...this.#processes.values()].filter(
        ({ plan }) => !plans.some((wanted) => isSame(wanted, plan)),
      )
      for (const { plan } of gone) this.#processes.delete(plan.name)
      await Promise.all(gone.map(stopProcess))
      if (!this.#isStopping) this.start(plans.filter(({ name }) => !this.#processes.has(name)))
    })
    return this.#updates
  }

  processes(): ProcessRecord[] {
    return this.#all().map(({ plan, child, identity, state, restarts }) => ({
      name: plan.name,
      group: plan.group,
      host: plan.host,
      port: plan.port,
      pid: child?.pid,
      identity: child && identity,
      state,
      restarts,
    }))
  }

  /** In an order in which no process loses another one that it calls. */
  async stop(): Promise<void> {
    this.#isStopping = true
    for (const timer of this.#timers) clearInterval(timer)
    await this.#updates
    for (const groups of stopOrder) {
      const together = this.#all().filter(({ plan }) => groups.includes(plan.group))
      await Promise.all(together.map(stopProcess))
    }
    this.#save()
  }

  #all(): Supervised[] {
    return [...this.#processes.values(), ...this.#leaving]
  }

  #start(supervised: Supervised): void {
    if (this.#isStopping) return
    const { name } = supervised.plan
    if (this.#options.directory.isHeldDown(name)) {
      supervised.state = 'down'
      supervised.crashes = 0
      return
    }
    supervised.startedAtMs = performance.now()
    if (this.#attempt(`${name} cannot be started`, () => this.#spawn(supervised))) return
    this.#restartLater(supervised)
  }

  /** Throws if the log cannot be opened. */
  #spawn(supervised: Supervised): void {
    const { plan } = supervised
    const log = openLog(this.#options.directory, plan.name)
    try {
      supervised.logStartByte = fstatSync(log).size
      const child = spawn(process.execPath, [...nodeFlags, ...plan.argv], {
        env: { ...shellEnvironment(), ...this.#options.environment(plan.group, plan.name) },
        stdio: ['ignore', log, log, 'ipc'],
        // Ctrl-C at the terminal reaches the supervisor only, which stops the others in order.
        detached: true,
      })
      supervised.child = child
      supervised.identity = child.pid === undefined ? undefined : processIdentity(child.pid)
      supervised.state = 'running'
      child.once('error', (error) => this.#ended(supervised, child, error.message))
      child.once('exit', (code, signal) =>
        this.#ended(supervised, child, signal ?? `exit code ${code}`),
      )
      child.on('message', (message) => {
        if (message === serverMessages.leaving) this.#replace(supervised, child)
        if (message === serverMessages.loaded) this.#loaded(supervised)
      })
    } finally {
      closeSync(log)
    }
  }

  /** Starts the next process. `child` serves until that one has loaded. */
  #replace(supervised: Supervised, child: ChildProcess): void {
    const { name } = supervised.plan
    const isCurrent = this.#processes.get(name) === supervised && supervised.child === child
    if (this.#isStopping || !isCurrent) return
    const leaving: Supervised = { ...supervised, state: 'stopping' }
    this.#leaving.add(leaving)
    child.once('exit', () => {
      this.#leaving.delete(leaving)
      this.#save()
    })
    this.#options.say(`${name} is stopping. The next process takes its place.`)
    supervised.child = undefined
    supervised.restarts += 1
    this.#start(supervised)
    if (supervised.state === 'running') supervised.state = 'restarting'
    this.#save()
  }

  /** The process can serve, so the one before it closes its port. */
  #loaded(supervised: Supervised): void {
    for (const { plan, child } of this.#leaving) {
      if (plan.name === supervised.plan.name && child?.connected === true) child.disconnect()
    }
    if (supervised.state === 'restarting') supervised.state = 'running'
    this.#save()
  }

  #ended(supervised: Supervised, child: ChildProcess, how: string): void {
    const { name } = supervised.plan
    if (supervised.child !== child) return
    supervised.child = undefined
    supervised.state = 'stopped'
    if (this.#isStopping || this.#processes.get(name) !== supervised) return
    if (this.#options.directory.isHeldDown(name)) {
      supervised.state = 'down'
      supervised.crashes = 0
      const restart = `./agora restart ${name}${this.#options.directory.flag}`
      this.#options.say(`${name} is down (${how}). To start it again: ${restart}`)
    } else {
      const delayMs = this.#restartLater(supervised)
      const logPath = this.#options.directory.logPath(name)
      // `./agora restart` ends a process in one of these two ways.
      const isOnPurpose = child.exitCode === 0 || child.signalCode === 'SIGTERM'
      supervised.crashes = isOnPurpose ? 0 : supervised.crashes + 1
      supervised.lastCrash = { how, cause: causeOfCrash(logPath, supervised.logStartByte) }
      const reason = lastFatalError(logPath, Date.now())
      const why = reason === undefined ? '' : ` ${reason}`
      this.#options.say(`${name} has stopped (${how}) and is restarted in ${delayMs} ms.${why}`)
    }
    this.#save()
  }

  /** Returns the delay. */
  #restartLater(supervised: Supervised): number {
    if (performance.now() - supervised.startedAtMs > stableAfterMs) {
      supervised.restartsInARow = 0
    }
    const delayMs = backoff(supervised.restartsInARow, restartDelayMs)
    supervised.restartsInARow += 1
    supervised.state = 'restarting'
    supervised.restarts += 1
    supervised.restartTimer = setTimeout(() => {
      this.#start(supervised)
      this.#save()
    }, delayMs)
    return delayMs
  }

  #tendLogs(): void {
    for (const name of this.#processes.keys()) {
      this.#attempt(`The log of ${name} cannot be kept`, () =>
        tendLogs(this.#options.directory, name),
      )
    }
  }

  /** Starts processes that were released, and saves the state again if that has failed. */
  #poll(): void {
    for (const supervised of this.#processes.values()) {
      const { name } = supervised.plan
      if (supervised.state !== 'down' || this.#options.directory.isHeldDown(name)) continue
      this.#options.say(`${name} is started again.`)
      this.#start(supervised)
      this.#isSaved = false
    }
    if (!this.#isSaved) this.#save()
  }

  #save(): void {
    this.#isSaved = this.#attempt('The state of the processes cannot be saved', () =>
      this.#options.save?.(this.processes()),
    )
  }

  /** False if it fails. Says so the first time, not again until it has succeeded. */
  #attempt(failure: string, action: () => void): boolean {
    try {
      action()
      this.#failing.delete(failure)
      return true
    } catch (error) {
      if (!this.#failing.has(failure)) {
        const reason = messageOf(error)
        this.#options.say(`${failure}: ${reason}. This is tried again until it works.`)
      }
      this.#failing.add(failure)
      return false
    }
  }
}

function isSame(a: PlannedProcess, b: PlannedProcess): boolean {
  return a.name === b.name && a.host === b.host && a.port === b.port
}

/** SIGTERM, and SIGKILL to a process that does not stop in time. */
function stopProcess({ child, state, restartTimer }: Supervised): Promise<void> {
  clearTimeout(restartTimer)
  if (child === undefined || child.exitCode !== null || child.signalCode !== null) {
    return Promise.resolve()
  }
  return new Promise((resolve) => {
    const timer = setTimeout(() => child.kill('SIGKILL'), stopTimeoutMs)
    // There will be no next process.
    if (child.connected) child.disconnect()
    child.once('exit', () => {
      clearTimeout(timer)
      resolve()
    })
    // A second SIGTERM would end it at once.
    if (state !== 'stopping') child.kill('SIGTERM')
    // A paused process sees SIGTERM only once it runs again.
    child.kill('SIGCONT')
  })
}
