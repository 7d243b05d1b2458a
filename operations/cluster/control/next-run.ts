/**
 * Follows the process that takes the place of a restarted one. A restart has succeeded only if that
 * process stays up. If it does not, it gets its former settings back.
 */
import { statSync } from 'node:fs'
import { connectionProblem } from '../../../platform/connection.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { isDatabaseGroup } from '../plan.ts'
import { causeOfCrash } from '../processes/last-error.ts'
import { type RecordedProcess, terminate } from '../processes/running.ts'
import { hasPendingSettings, takeSettingsBack } from '../settings/apply.ts'
import { whatRemains } from '../status/problems.ts'

/** How long it must go on running once it listens. New settings are the likeliest cause of a crash. */
const stayMs = { usual: 1_000, withNewSettings: 3_000 }
/** A replica may have a lot to read before it listens. After this time, running is enough. */
const loadingMs = 20_000
export const restartTimeoutMs = 30_000

export class NextRun {
  readonly name: string
  readonly hasNewSettings: boolean
  readonly #before: RecordedProcess
  readonly #logStartByte: number
  readonly #createdAtMs = performance.now()
  #pid: number | undefined
  #listensSinceMs: number | undefined

  /** Create it after handSettingsTo(), and before the process is stopped or released. */
  constructor({ part, process }: RecordedProcess) {
    this.name = process.name
    this.#before = { part, process: part.findProcess(this.name) ?? process }
    this.hasNewSettings = hasPendingSettings(this.#before)
    this.#logStartByte = statSync(part.logPath(this.name), { throwIfNoEntry: false })?.size ?? 0
  }

  /** Stops the present process, if there is one. The supervisor then starts the next. */
  begin(): this {
    const { part, process } = this.#before
    part.release(this.name)
    terminate(part, process)
    return this
  }

  hasEnded(): boolean {
    const { part, process: before } = this.#before
    const { pid, restarts = 0 } = part.findProcess(this.name) ?? {}
    if (pid !== before.pid) this.#pid ??= pid
    // The count also tells of a run that has begun and ended between two looks.
    return (this.#pid !== undefined && pid !== this.#pid) || restarts > before.restarts + 1
  }

  /**
   * Waits until it has stayed up, or has ended. `problems` tells what else must work first. Resolves
   * with the list of what is still wrong after the timeout.
   */
  async untilStable(
    timeoutMs = restartTimeoutMs,
    problems: () => Promise<ReadonlyMap<string, string>> = async () => new Map(),
  ): Promise<string | undefined> {
    const remaining = await whatRemains(timeoutMs, async () => {
      if (this.hasEnded()) return new Map()
      if (this.#listensSinceMs === undefined && !(await this.#listens())) {
        return new Map([[this.name, 'it has not started again']])
      }
      this.#listensSinceMs ??= performance.now()
      return await problems()
    })
    if (remaining !== undefined) return remaining
    const untilMs =
      (this.#listensSinceMs ?? 0) + stayMs[this.hasNewSettings ? 'withNewSettings' : 'usual']
    await waitFor(() => this.hasEnded(), { timeoutMs: untilMs - performance.now(), pollMs: 100 })
    return undefined
  }

  async #listens(): Promise<boolean> {
    const now = this.#before.part.findProcess(this.name)
    if (now?.state !== 'running' || now.pid === this.#before.process.pid) return false
    if (isDatabaseGroup(now.group) && performance.now() - this.#createdAtMs > loadingMs) return true
    return (await connectionProblem(now)) === ''
  }

  /** For one that has ended. Resolves with what has happened, for the user. */
  async rollBack(): Promise<string> {
    const logPath = this.#before.part.logPath(this.name)
    const cause = causeOfCrash(logPath, this.#logStartByte).split('\n').filter(Boolean)
    const ended = [`${this.name} has not stayed up. Its log: ${logPath}`, ...cause].join('\n  ')
    if (!this.hasNewSettings) return ended
    const advice = 'Correct .env, and restart it.'
    if (!(await takeSettingsBack(this.#before))) return `${ended}\n${advice}`
    const former = new NextRun(this.#before).begin()
    const isBack = (await former.untilStable()) === undefined && !former.hasEnded()
    const outcome = isBack
      ? 'It runs with its former settings.'
      : 'Its former settings do not help.'
    return `${ended}\n${outcome} ${advice}`
  }
}
