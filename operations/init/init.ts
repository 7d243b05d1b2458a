/** `./agora init`: writes all files of a public marketplace on one machine, or none. */
import { randomBytes } from 'node:crypto'
import * as fs from 'node:fs'
import { dirname, join } from 'node:path'
import { AppError, messageOf } from '../../common/errors.ts'
import { loadConfig, settingsAtStart } from '../../platform/config.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { write } from '../../platform/terminal/style.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { newKey } from '../backup/sealed/keys.ts'
import { backupsAmong } from '../backup/store/names.ts'
import { openStore } from '../backup/store/open.ts'
import { plannedCluster } from '../cluster/cluster.ts'
import { type ClusterConfig, clusterConfig } from '../cluster/config.ts'
import { openDirectory } from '../cluster/directory.ts'
import { runningParts } from '../cluster/processes/running.ts'
import { completeAnswers } from './answers.ts'
import { fileNames, isTaken, type ServiceFile, serviceFiles, typed } from './files.ts'
import type { Answers } from './questions.ts'
import { liveDataDir, settingsOf, settingsText } from './settings.ts'

export type InitFlags = Answers & {
  readonly basePort: number
  readonly localAuthority?: boolean
  readonly sharedStore?: boolean
}

type NewFile = { readonly path: string; readonly text: string; readonly isSecret?: boolean }

const bucketWaitMs = 15_000

/** `folder` gets the files. Throws UsageError, or the error of the file system. */
export async function init(flags: InitFlags, folder = dirname(settingsPath)): Promise<void> {
  const at = (name: string): string => join(folder, name)
  // Before the questions, so that nobody answers them in vain.
  refuseTaken(['.env', ...Object.values(fileNames)].map(at))
  refuseOtherMarketplaces(folder)
  const { key, text: keyText } = await newKey()
  const unasked = {
    secret: randomBytes(32).toString('base64url'),
    backupKey: key.setting,
    basePort: flags.basePort,
    isLocalAuthority: flags.localAuthority === true,
  }
  const answers = await completeAnswers(flags, unasked)
  const settings = settingsOf(answers, unasked)
  const config = loadConfig(clusterConfig, { ...settings, DATA_DIR: at(liveDataDir) })
  const { sellerServers: sellers, buyerServers: buyers, backups } = config
  const service = serviceFiles({ settings, sellers, buyers, folder })
  if (backups?.store.kind === 'folder') makeBackupFolder(backups.store.path)
  if (!flags.sharedStore) await refuseUsedStore(config)
  const warnings = [...(await backupWarnings(config, folder)), ...serviceWarnings(folder)]
  if (config.mail.smtp === undefined) warnings.push('Without SMTP_URL, no emails are sent.')
  const keyFile = { path: at(fileNames.key), text: keyText, isSecret: true }
  writeAll([
    { path: at('.env'), text: settingsText(answers, unasked), isSecret: true },
    ...service,
    ...(backups === undefined ? [] : [keyFile]),
  ])
  if (backups !== undefined) {
    say(`
Move ${typed(keyFile.path)} OFF THIS MACHINE, and keep it in two places. Note with it where
the backups are. Agora does not need it here, and without it nobody can restore a backup.`)
  }
  printCommands(service, warnings)
  say(`
The shop then opens at ${settings.SHOP_URLS}, and the desk at ${settings.DESK_URLS}.
To get into the office: ./agora operators add NAME`)
}

/** For a marketplace that has its settings already. Throws like init(). */
export function initFromEnv(): void {
  const folder = dirname(settingsPath)
  if (!isTaken(settingsPath)) {
    throw new UsageError(`There is no ${settingsPath}. ./agora init without flags writes one.`)
  }
  const { config } = plannedCluster(undefined)
  const { sellerServers: sellers, buyerServers: buyers, backups } = config
  const service = serviceFiles({ settings: settingsAtStart(), sellers, buyers })
  refuseTaken(service.map(({ path }) => path))
  if (backups?.store.kind === 'folder') makeBackupFolder(backups.store.path)
  const warnings = serviceWarnings(folder)
  if (service.length === 1) {
    warnings.push('A Caddyfile needs SHOP_URLS and DESK_URLS with https://, and no TLS_CERT.')
  } else if (config.trustedProxies.length === 0) {
    warnings.push('Set TRUSTED_PROXIES=loopback, or all clients share the limits of one address.')
  }
  writeAll(service)
  printCommands(service, warnings)
}

function refuseTaken(paths: readonly string[]): void {
  const taken = paths.filter(isTaken)
  if (taken.length === 0) return
  const other = taken.some((path) => path.endsWith('.env'))
    ? `\nFor only a unit and a Caddyfile that suit your .env: ./agora init --from-env`
    : ''
  const names = taken.map(typed).join(' ')
  throw new UsageError(
    `Nothing was written, because init overwrites nothing. First move away: ${names}${other}`,
  )
}

function refuseOtherMarketplaces(folder: string): void {
  const dataDir = join(folder, liveDataDir)
  // An empty folder may be a disk that is meant for the data.
  if (fs.existsSync(dataDir) && fs.readdirSync(dataDir).some((name) => name !== 'lost+found')) {
    throw new UsageError(
      `Nothing was written, because ${typed(dataDir)} has the data of a marketplace, which a new ` +
        'secret would lock. Put its .env back, or move that folder away.',
    )
  }
  // With the new .env, ./agora down would no longer find it.
  if (runningParts(openDirectory(join(folder, '.agora'))).length > 0) {
    throw new UsageError(`Nothing was written, because the demo is running. Stop it: ./agora down`)
  }
}

/** The service can write only to a folder that exists when it starts. */
function makeBackupFolder(path: string): void {
  try {
    fs.mkdirSync(path, { recursive: true, mode: 0o700 })
    fs.accessSync(path, fs.constants.W_OK)
  } catch (error) {
    throw new UsageError(
      `Backups need a folder that you can write to (${messageOf(error)}).\nNothing was written.`,
    )
  }
}

/** After a dead disk, a new marketplace and a second key file are the last thing she needs. */
async function refuseUsedStore({ backups }: ClusterConfig): Promise<void> {
  if (backups === undefined) return
  const store = openStore(backups.store, AbortSignal.timeout(bucketWaitMs))
  // backupWarnings() tells of a store that fails.
  if (backupsAmong(await store.list().catch(() => [])).length === 0) return
  throw new UsageError(`Nothing was written, because ${store.place} has backups of a marketplace.
  To bring that one back:      ./agora restore --key KEYFILE, as in docs/operating/backup.md
  To open a new one beside it: add --shared-store, and keep the two key files apart`)
}

async function backupWarnings({ backups }: ClusterConfig, folder: string): Promise<string[]> {
  if (backups === undefined) {
    return ['No backups are made: see docs/operating/backup.md. Until then, keep a copy of .env.']
  }
  const { store } = backups
  if (store.kind === 'folder') {
    const isSameDisk = fs.statSync(store.path).dev === fs.statSync(folder).dev
    const warning = `${store.path} is on the same disk as the data, and would die with it.`
    return [...(isSameDisk ? [warning] : []), ...serviceWarnings(store.path)]
  }
  try {
    await openStore(store, AbortSignal.timeout(bucketWaitMs)).list()
    return []
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`${error.message}. Until then, no backup is stored. The settings are in .env.`]
  }
}

function serviceWarnings(path: string): string[] {
  if (!/^(\/var)?\/tmp(\/|$)/.test(path)) return []
  return [`The service has temporary folders of its own, so it will not find ${path}.`]
}

/** If one cannot be written, as on a full disk, the others are removed again. */
function writeAll(files: readonly NewFile[]): void {
  const created: string[] = []
  try {
    for (const { path, text, isSecret } of files) {
      const file = fs.openSync(path, 'wx', isSecret ? 0o600 : 0o644)
      created.push(path)
      try {
        fs.writeFileSync(file, text)
        fs.fsyncSync(file)
      } finally {
        fs.closeSync(file)
      }
    }
  } catch (error) {
    for (const path of created) fs.rmSync(path)
    throw new Error(`Nothing was written: ${messageOf(error)}`, { cause: error })
  }
  say(`Written: ${created.map(typed).join(' ')}`)
}

/** Only the commands go to standard output. */
function printCommands(service: readonly ServiceFile[], warnings: readonly string[]): void {
  if (warnings.length > 0) say(`\n${warnings.map((text) => `warning: ${text}`).join('\n')}`)
  say('\nThese commands install and start it:')
  for (const command of service.flatMap(({ commands }) => commands)) {
    write('stdout', `  ${command}\n`)
  }
}
