/** A process with a log file that can be killed, paused and started again. */
import { type ChildProcess, spawn } from 'node:child_process'
import { closeSync, existsSync, openSync, readFileSync } from 'node:fs'

export type ProcessPlan = {
  /** For messages. */
  readonly name: string
  readonly command: string
  readonly arguments: readonly string[]
  readonly environment: Readonly<Record<string, string | undefined>>
  readonly logPath: string
}

/** From SIGTERM to SIGKILL. */
const stopPatienceMs = 10_000
const lastLines = 15

export class MemberProcess {
  readonly #plan: ProcessPlan
  #child: ChildProcess | undefined
  #gone: Promise<void> = Promise.resolve()

  constructor(plan: ProcessPlan) {
    this.#plan = plan
  }

  /** Undefined when it does not run. */
  get pid(): number | undefined {
    return this.#child?.pid
  }

  /** `settings`: further variables, for this start. */
  start(settings: ProcessPlan['environment'] = {}): void {
    if (this.#child !== undefined) throw new Error(`${this.#plan.name} is already running`)
    const { command, environment, logPath } = this.#plan
    const log = openSync(logPath, 'a')
    const child = spawn(command, this.#plan.arguments, {
      env: { ...environment, ...settings },
      // An open standard input: when it ends, the process knows that this one is gone.
      stdio: ['pipe', log, log],
      // Ctrl-C at the terminal must reach this process alone, which then stops the others.
      detached: true,
    })
    closeSync(log)
    this.#child = child
    this.#gone = new Promise((resolve) => {
      const ended = (): void => {
        if (this.#child === child) this.#child = undefined
        resolve()
      }
      child.once('exit', ended)
      child.once('error', ended)
    })
  }

  /** SIGKILL; resolves when the process is gone. */
  async kill(): Promise<void> {
    this.#child?.kill('SIGKILL')
    await this.#gone
  }

  /** SIGSTOP, until resume(). */
  pause(): void {
    this.#child?.kill('SIGSTOP')
  }

  resume(): void {
    this.#child?.kill('SIGCONT')
  }

  /** SIGTERM, even when it is paused; resolves when the process is gone. */
  async stop(): Promise<void> {
    const child = this.#child
    if (child === undefined) return
    child.kill('SIGTERM')
    child.kill('SIGCONT')
    const force = setTimeout(() => child.kill('SIGKILL'), stopPatienceMs)
    await this.#gone
    clearTimeout(force)
  }

  /** The end of its log, for error messages. */
  logTail(): string {
    const { name, logPath } = this.#plan
    const log = existsSync(logPath) ? readFileSync(logPath, 'utf8') : ''
    return `${name}: ${log.trimEnd().split('\n').slice(-lastLines).join('\n')}`
  }
}
