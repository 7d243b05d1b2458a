/** The files in a data directory that the commands of a cluster share. */
import { randomBytes } from 'node:crypto'
import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { join, relative, resolve } from 'node:path'
import { refuseNewer } from '../../common/newer-data.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { processEnvironment } from '../../platform/config.ts'
import { rehearsalMarkIn } from '../../platform/public-config.ts'
import { expandHome } from '../../platform/settings/env-file.ts'
import {
  makePrivateFolder,
  passageMode,
  refuseForeign,
  whyForeign,
} from '../../platform/private-folder.ts'
import { readJson, readText } from '../../platform/text-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { fromFileKey } from './config/variables.ts'
import { type Group, groups } from './plan.ts'

/**
 * Of the records, and of members.json and trial.json beside them. Those two cannot name it, because
 * the supervisor of the previous release still reads them after a rolling upgrade.
 * A file without it is of version 1.
 */
export const directoryVersion = 2

export type ProcessRecord = {
  readonly name: string
  readonly group: Group
  readonly host: string
  readonly port: number
  readonly pid: number | undefined
  /** See processIdentity(). The id alone may belong to another process by now. */
  readonly identity?: string | undefined
  /**
   * `down`: held down by `./agora kill`. `stopping`: finishes its requests, while another process
   * with the same name has taken its place.
   */
  readonly state: 'starting' | 'running' | 'restarting' | 'down' | 'stopped' | 'stopping'
  readonly restarts: number
}

/**
 * What a running `./agora up` or `./agora start-server-group` tells other commands. `environment`
 * never contains the secret.
 */
export type ClusterRecord = {
  readonly supervisorPid: number
  readonly supervisorIdentity?: string | undefined
  readonly startedAtUnixMs: number
  readonly environment: Readonly<Record<string, string>>
  /** Older versions have not recorded it. */
  readonly secretDigest?: string
  readonly processes: readonly ProcessRecord[]
}

/** The file has CONSORTIUM under the name PARTNERS, also in the list of `fromFileKey`. */
function renamed(record: ClusterRecord, from: string, to: string): ClusterRecord {
  const entries = Object.entries(record.environment ?? {}).map(([name, value]) => [
    name === from ? to : name,
    name === fromFileKey ? value.replace(from, to) : value,
  ])
  return { ...record, environment: Object.fromEntries(entries) }
}

/** The directory of `--data-dir`, or else of DATA_DIR. It need not exist. Throws UsageError. */
export function openDirectory(dataDir: string | undefined): ClusterDirectory {
  const chosen = dataDir ?? (processEnvironment().DATA_DIR || undefined)
  const directory = findDirectory(chosen)
  // Otherwise they could give us a secret that they know, and processes to stop.
  const foreign =
    whyForeign(directory.path, { isDefault: chosen === undefined }) ?? directory.whyForeignFile()
  if (foreign === undefined) return directory
  throw new UsageError(`${directory.path} is not used: ${foreign}.
  Choose a folder with --data-dir. If this one is yours, change its owner.`)
}

function findDirectory(dataDir: string | undefined): ClusterDirectory {
  // As in --data-dir "$DATA" where DATA is not set: the folder would be the one where the user is.
  if (dataDir?.trim() === '') throw new UsageError('--data-dir is empty. Expected a folder.')
  try {
    return new ClusterDirectory(expandHome(dataDir ?? '.agora'))
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error && error.syscall === 'uv_cwd')) throw error
    throw new UsageError('The folder in which you are was deleted. Go to another one.')
  }
}

/** For clients of a cluster. Throws UsageError if there was never one. */
export function existingDirectory(dataDir: string | undefined): ClusterDirectory {
  const directory = openDirectory(dataDir)
  if (directory.exists()) return directory
  throw new UsageError(`There is no cluster in ${directory.path}.
  To start one:                        npm start
  To use one of another folder:        --data-dir FOLDER
  To buy or sell at a server anywhere: ./agora buyer --server http://HOST:PORT`)
}

/** For commands that need the files of a cluster. Throws UsageError. */
export function ownDirectory(dataDir: string | undefined): ClusterDirectory {
  const directory = existingDirectory(dataDir)
  if (!directory.isPrivate()) return directory
  throw new UsageError(
    `The cluster in ${directory.path} belongs to another user. Only they can do this.`,
  )
}

export class ClusterDirectory {
  readonly path: string
  /** Whose `start-server-group` writes the record. Undefined: `up` does. */
  readonly group: Group | undefined
  /** See directory/member-changes.ts. */
  readonly memberChanges: string
  /**
   * MARKETPLACE_NAME, and CONSORTIUM under the key PARTNERS, as JSON, if
   * `./agora up --consortium` has made this marketplace.
   */
  readonly trialSettings: string
  /** A folder. See settings/record.ts. */
  readonly runningSettings: string
  /** See directory/unfinished-restore.ts. */
  readonly restoreMark: string
  /** See directory/rehearsal.ts. */
  readonly rehearsalSettings: string
  readonly #record: string
  readonly #logs: string
  readonly #openLogs: string
  readonly #secret: string
  readonly #heldDown: string

  constructor(dataDir: string, group?: Group) {
    this.path = resolve(dataDir)
    this.group = group
    this.memberChanges = join(this.path, 'members.json')
    this.trialSettings = join(this.path, 'trial.json')
    this.runningSettings = join(this.path, 'running-settings')
    this.restoreMark = join(this.runningSettings, 'restore.json')
    this.rehearsalSettings = rehearsalMarkIn(this.path)
    this.#record = join(this.path, group === undefined ? 'cluster.json' : `cluster-${group}.json`)
    this.#logs = join(this.path, 'logs')
    this.#openLogs = join(this.path, 'open-logs')
    this.#secret = join(this.path, 'cluster-secret')
    this.#heldDown = join(this.path, 'drills')
  }

  /** The same directory with the record of `./agora start-server-group`. */
  ofGroup(group: Group): ClusterDirectory {
    return new ClusterDirectory(this.path, group)
  }

  /** This directory with each of its records, that of `up` first. */
  parts(): readonly ClusterDirectory[] {
    if (this.group !== undefined) return [this]
    return [this, ...groups.map((group) => this.ofGroup(group))]
  }

  create(): void {
    mkdirSync(this.path, { recursive: true, mode: passageMode })
    for (const folder of [this.#logs, this.#openLogs, this.#heldDown]) makePrivateFolder(folder)
  }

  /** Whether a cluster was ever started here. */
  exists(): boolean {
    // Other programs have folders with logs, too, and perhaps a cluster.json.
    const isRecorded = this.readRecord()?.supervisorPid !== undefined
    return isRecorded || [this.#openLogs, this.#secret].some((path) => existsSync(path))
  }

  /** For hints. A trial or a rehearsal runs beside a marketplace with the same names of processes. */
  get flag(): string {
    const isBeside = [this.trialSettings, this.rehearsalSettings].some((path) => existsSync(path))
    return isBeside ? ` --data-dir ${relative('', this.path)}` : ''
  }

  /** The names of the folders in which replicas keep their data. */
  replicaFolders(): string[] {
    const pattern = new RegExp(`^(${this.group ?? 'customers|products'})\\d*-\\d+$`)
    return existsSync(this.path) ? readdirSync(this.path).filter((name) => pattern.test(name)) : []
  }

  logPath(name: string): string {
    return join(this.#logs, `${name}.log`)
  }

  /** A second name of the same file, while the process runs. */
  openLogPath(name: string): string {
    return join(this.#openLogs, `${name}.log`)
  }

  /** Undefined if no cluster was ever started here, or if it cannot be read. Throws NewerData. */
  readRecord(): ClusterRecord | undefined {
    let stored: ClusterRecord & { readonly version?: number }
    try {
      stored = Object(readJson(this.#record))
    } catch {
      return undefined
    }
    const { version: found = 1, ...record } = stored
    // The cluster.json of another program may have a version, too.
    if ('supervisorPid' in record) refuseNewer(this.#record, { found, known: directoryVersion })
    return isWellFormed(record) ? renamed(record, 'PARTNERS', 'CONSORTIUM') : undefined
  }

  /** The settings of the cluster that was started last. */
  recordedEnvironment(): Readonly<Record<string, string>> {
    const records = this.parts().flatMap((part) => part.readRecord() ?? [])
    const [latest] = records.sort((a, b) => b.startedAtUnixMs - a.startedAtUnixMs)
    return latest?.environment ?? {}
  }

  /** The id of the user who has written the record. */
  recordedBy(): number | undefined {
    return statSync(this.#record, { throwIfNoEntry: false })?.uid
  }

  writeRecord(record: ClusterRecord): void {
    const stored = { version: directoryVersion, ...renamed(record, 'CONSORTIUM', 'PARTNERS') }
    writeFileAtomically(this.#record, `${JSON.stringify(stored, undefined, 2)}\n`)
  }

  /** Those that are stopping come last. */
  processes(): readonly ProcessRecord[] {
    return this.readRecord()?.processes ?? []
  }

  findProcess(name: string): ProcessRecord | undefined {
    return this.processes().find((process) => process.name === name)
  }

  /** If everybody can create files in the directory, another user may have written one of ours. */
  whyForeignFile(): string | undefined {
    const records = this.parts().map((part) => part.#record)
    const settings = [this.trialSettings, this.restoreMark, this.rehearsalSettings]
    return [this.#secret, ...records, this.memberChanges, ...settings].flatMap(
      (path) => whyForeign(path) ?? [],
    )[0]
  }

  /** Whether it belongs to another user, who lets nobody else read its files. */
  isPrivate(): boolean {
    const user = process.getuid?.() ?? 0
    const secret = statSync(this.#secret, { throwIfNoEntry: false })
    if (user === 0 || secret === undefined || secret.uid === user) return false
    return (secret.mode & 0o044) === 0
  }

  /** The secret of the cluster. Undefined: it has none yet. */
  readSecret(): string | undefined {
    if (!existsSync(this.#secret)) return undefined
    refuseForeign(this.#secret)
    return readText(this.#secret).trim()
  }

  /** The same, but creates it on first use, readable by its owner only. Default: a random one. */
  secret(secret: string = randomBytes(32).toString('base64url')): string {
    const known = this.readSecret()
    if (known !== undefined) return known
    this.create()
    const draft = `${this.#secret}.${process.pid}`
    try {
      // Without it, the replicas would refuse their data after a power cut.
      writeFileSync(draft, `${secret}\n`, { mode: 0o600, flush: true })
      // Unlike a rename, this fails if another process was faster. Both then use its secret.
      linkSync(draft, this.#secret)
      return secret
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
      return this.secret()
    } finally {
      rmSync(draft, { force: true })
    }
  }

  /** The supervisor does not start this process again until release() is called. */
  holdDown(name: string): void {
    this.create()
    writeFileSync(join(this.#heldDown, name), '')
  }

  release(name: string): void {
    rmSync(join(this.#heldDown, name), { force: true })
  }

  isHeldDown(name: string): boolean {
    return existsSync(join(this.#heldDown, name))
  }
}

function isWellFormed({ supervisorPid, environment = {}, processes = [] }: ClusterRecord): boolean {
  const isText = (value: unknown): boolean => typeof value === 'string'
  return (
    Number.isInteger(supervisorPid) &&
    environment instanceof Object &&
    Object.values(environment).every(isText) &&
    Array.isArray(processes) &&
    processes.every((one) => isText(one?.name))
  )
}
