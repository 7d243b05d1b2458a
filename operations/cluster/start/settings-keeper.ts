/**
 * Keeps the settings of a supervisor's processes. A process gets other settings only when an
 * operator has asked for its start, and the whole `.env` has passed the checks. After a crash it
 * returns with those that it had, whatever the file says by then. If it does not stay up with
 * new ones, the command that has restarted it asks for the former ones again.
 */
import { randomBytes } from 'node:crypto'
import { messageOf } from '../../../common/errors.ts'
import { settingsAtStart, shellEnvironment } from '../../../platform/config.ts'
import { ConfigError, type Environment } from '../../../platform/config-reader.ts'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import {
  addValues,
  completeMark,
  mistakesIn,
  readValues,
  settingsPath,
} from '../../../platform/settings/env-file.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, givenTo, withSettings } from '../cluster.ts'
import { environmentOf } from '../processes/environment.ts'
import type { ClusterDirectory } from '../directory.ts'
import { type Group, membersVariable, replicaGroups } from '../plan.ts'
import { obstaclesTo } from '../preflight/changed-settings.ts'
import { reads } from '../settings/readers.ts'
import {
  differences,
  digestsOf,
  removeSettingsRecord,
  type SettingsRecord,
  writeSettingsRecord,
} from '../settings/record.ts'
import { type Answer, type Request, takeRequests } from '../settings/requests.ts'
import { addressVariables } from '../config/variables.ts'

const pollMs = 250

/** The values of `.env` at one moment, and the cluster that follows from them. */
type Settings = { readonly values: Environment; readonly cluster: Cluster }

export class SettingsKeeper {
  readonly #part: ClusterDirectory
  readonly #first: Cluster
  readonly #onOfficeChange: () => void
  readonly #shell = shellEnvironment()
  readonly #identity = processIdentity(process.pid)
  readonly #salt = randomBytes(16).toString('base64url')
  /** By the name of the process: what it has, and what it gets at its next start. */
  readonly #running = new Map<string, Settings>()
  readonly #pending = new Map<string, Settings>()
  /** By the name of the process: what it and the supervisor had before it was last given others. */
  readonly #former = new Map<string, { readonly own: Settings; readonly latest: Settings }>()
  readonly #timer = setInterval(() => void this.#answerRequests(), pollMs).unref()
  #latest: Settings
  /** The lists of members, once `./agora members` has changed one. They hold for all processes. */
  #members: Readonly<Record<string, string>> = {}
  #saved = ''
  #isAnswering = false

  /** `onOfficeChange` is called when `cluster` has got settings that the office reads. */
  constructor(part: ClusterDirectory, cluster: Cluster, onOfficeChange = (): void => {}) {
    this.#part = part
    this.#first = cluster
    this.#onOfficeChange = onOfficeChange
    this.#latest = { values: settingsAtStart(), cluster }
  }

  /** With the settings that a process has last been given. */
  get cluster(): Cluster {
    const { cluster } = this.#latest
    return { ...cluster, environment: { ...cluster.environment, ...this.#members } }
  }

  followMembers({ config, environment }: Cluster): void {
    const variables = replicaGroups(config).map(({ name }) => membersVariable(name))
    this.#members = Object.fromEntries(variables.map((name) => [name, environment[name] ?? '']))
  }

  /** Call it for each start of a process. The process then does not read `.env` itself. */
  environmentFor(group: Group, name: string): Environment {
    const asked = this.#pending.get(name)
    const settings = asked ?? this.#running.get(name) ?? this.#latest
    this.#pending.delete(name)
    this.#running.set(name, settings)
    if (asked !== undefined) this.#take(asked)
    const { cluster } = settings
    return {
      ...givenTo(cluster),
      ...environmentOf(cluster, group),
      ...this.#members,
      [completeMark]: 'yes',
    }
  }

  /** Tells other commands what each process has. Throws the error of the file system. */
  save(): void {
    const digests = (values: Environment) => digestsOf(this.#salt, values)
    const { environment, source } = this.#first
    const byFlags = addressVariables.filter((name) => !source?.fromEnvironment.includes(name))
    const record: SettingsRecord = {
      supervisorIdentity: this.#identity,
      file: settingsPath,
      salt: this.#salt,
      shell: digests(this.#shell),
      flags: digests(Object.fromEntries(byFlags.map((name) => [name, environment[name]]))),
      latest: digests(this.#latest.values),
      processes: Object.fromEntries(
        [...this.#running].map(([name, { values }]) => [name, digests(values)]),
      ),
      pending: [...this.#pending.keys()],
    }
    const text = JSON.stringify(record)
    if (text !== this.#saved) writeSettingsRecord(this.#part, record)
    this.#saved = text
  }

  close(): void {
    clearInterval(this.#timer)
    removeSettingsRecord(this.#part)
  }

  #take(settings: Settings): void {
    const changed = differences(givenTo(this.#latest.cluster), givenTo(settings.cluster))
    this.#latest = settings
    if (changed.some((variable) => reads('office', variable))) this.#onOfficeChange()
  }

  /** Never rejects, because that would end the supervisor. */
  async #answerRequests(): Promise<void> {
    if (this.#isAnswering) return
    this.#isAnswering = true
    try {
      for (const request of takeRequests(this.#part)) await this.#answer(request)
    } catch (error) {
      say(`A request to read ${settingsPath} again cannot be answered: ${messageOf(error)}`)
    } finally {
      this.#isAnswering = false
    }
  }

  #undo(name: string): void {
    const former = this.#former.get(name)
    if (former === undefined) return
    this.#pending.delete(name)
    this.#running.set(name, former.own)
    this.#take(former.latest)
    this.save()
  }

  async #answer({ name, isUndo, answer }: Request): Promise<void> {
    if (isUndo && name !== undefined) {
      this.#undo(name)
      return answer({})
    }
    const { settings, ...verdict } = await this.#judgeFile()
    if (name === undefined || settings === undefined) return answer(verdict)
    this.#former.set(name, { own: this.#running.get(name) ?? this.#latest, latest: this.#latest })
    this.#pending.set(name, settings)
    try {
      this.save()
      answer(verdict)
    } catch (error) {
      // The command gives up without an answer, so the process must keep its settings.
      this.#pending.delete(name)
      throw error
    }
  }

  /** `settings` is missing if the file is refused. */
  async #judgeFile(): Promise<Answer & { readonly settings?: Settings }> {
    try {
      const mistakes = mistakesIn(settingsPath)
      if (mistakes.length > 0) return { refusal: mistakes.join('\n') }
      const values = readValues(settingsPath)
      const given = { ...this.#shell }
      addValues(given, values)
      const cluster = withSettings(this.#first, given)
      const earlier = { first: this.#first, latest: this.#latest.cluster }
      const obstacles = await obstaclesTo(cluster, earlier, this.#part.group)
      if (obstacles.length > 0) return { refusal: obstacles.join('\n') }
      return { settings: { values, cluster } }
    } catch (error) {
      const advice = error instanceof ConfigError ? '\nCorrect that, and try again.' : ''
      return { refusal: messageOf(error) + advice }
    }
  }
}
