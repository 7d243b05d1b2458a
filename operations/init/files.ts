/**
 * Writes the files that make a marketplace a public service, beside its `.env`: the systemd unit
 * and the Caddyfile. `init` and `restore` print the commands that install them.
 */
import { lstatSync, writeFileSync } from 'node:fs'
import { homedir, userInfo } from 'node:os'
import { dirname, join, relative, resolve } from 'node:path'
import type { HostPort } from '../../common/host-port.ts'
import { isPackage, packageRoot } from '../../platform/assets.ts'
import { ConfigError, ConfigReader, type Environment } from '../../platform/config-reader.ts'
import { shellWord } from '../../platform/postgres/processes.ts'
import { expandHome, settingsPath } from '../../platform/settings/env-file.ts'
import { caddyfileText, resendsBodies } from './caddyfile.ts'
import { unitText } from './unit.ts'

export type Installation = {
  /** The variables of `.env`. */
  readonly settings: Environment
  /** Where the servers listen. */
  readonly sellers: readonly HostPort[]
  readonly buyers: readonly HostPort[]
  /** The absolute path of the folder with `.env`. Default: that of this process. */
  readonly folder?: string
}

export type ServiceFile = {
  readonly path: string
  readonly text: string
  /** They install it, if they are typed in the current folder. Typing them twice does no harm. */
  readonly commands: readonly string[]
}

export const fileNames = { unit: 'agora.service', caddyfile: 'Caddyfile', key: 'agora-backup.key' }

export const isHostName = (text: string): boolean =>
  /^[a-z\d]([a-z\d-]*[a-z\d])?(\.[a-z\d]([a-z\d-]*[a-z\d])?)*(:\d+)?$/.test(text)

/** Also true for a link that leads nowhere. */
export const isTaken = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false }) !== undefined

/**
 * The unit, and the Caddyfile if the sites have addresses with https:// and the servers have no
 * certificates of their own. Throws ConfigError.
 */
export function serviceFiles(installation: Installation): ServiceFile[] {
  const { settings, sellers, buyers, folder = dirname(settingsPath) } = installation
  const read = new ConfigReader(settings)
  const pathOf = (text: string): string => resolve(folder, expandHome(text))
  const [unit, caddyfile] = [join(folder, fileNames.unit), join(folder, fileNames.caddyfile)]
  const backupDir = read.optional('BACKUP_DIR')
  const service = {
    user: userInfo(),
    folder,
    root: packageRoot,
    isClone: !isPackage,
    node: process.execPath,
    dataDir: pathOf(read.optional('DATA_DIR') ?? '.agora'),
    backupDir: backupDir && pathOf(backupDir),
    // Through the user's own systemd in /run/user, a process could start one that is not confined.
    hidden: [join(folder, fileNames.key), join(homedir(), '.ssh'), '/run/user'],
  }
  const proxy = {
    shop: { hosts: hostsIn(read, 'SHOP_URLS'), servers: buyers },
    desk: { hosts: hostsIn(read, 'DESK_URLS'), servers: sellers },
    isLocalAuthority: read.oneOf('HTTPS_AUTHORITY', ['public', 'local'], 'public') === 'local',
    resendsBodies: resendsBodies(),
  }
  if (read.problems().length > 0) throw new ConfigError(read.problems())
  const hasSites = proxy.shop.hosts.length + proxy.desk.hosts.length > 0
  const files = [{ path: unit, text: unitText(service), commands: unitCommands(unit) }]
  if (!hasSites || read.optional('TLS_CERT') !== undefined) return files
  return [
    ...files,
    { path: caddyfile, text: caddyfileText(proxy), commands: caddyCommands(caddyfile) },
  ]
}

/** Writes those of serviceFiles() that do not exist. The others are `kept` as they are. */
export function writeServiceFiles(installation: Installation): {
  readonly written: readonly string[]
  readonly kept: readonly string[]
  readonly commands: readonly string[]
} {
  const files = serviceFiles(installation)
  const kept = files.map(({ path }) => path).filter(isTaken)
  const missing = files.filter(({ path }) => !kept.includes(path))
  for (const { path, text } of missing) writeFileSync(path, text, { flag: 'wx', flush: true })
  const commands = files.flatMap((file) => file.commands)
  return { written: missing.map(({ path }) => path), kept, commands }
}

function hostsIn(read: ConfigReader, variable: string): string[] {
  const urls = read.list(variable, '').filter((one) => /^https:/i.test(one) && URL.canParse(one))
  return urls.map((url) => new URL(url).host).filter(isHostName)
}

/** A path as one types it in the current folder. */
export function typed(path: string): string {
  const near = relative('', path)
  return shellWord(/^(\.\.|-)/.test(near) ? path : near)
}

/** A copy, because systemd reads its units before a separate /home is mounted. */
const unitCommands = (path: string): string[] => [
  `sudo install -b -m 644 ${typed(path)} /etc/systemd/system/`,
  'sudo systemctl enable --now agora',
]

/** The machine's own Caddyfile keeps its sites, and gets one more line. */
const caddyCommands = (path: string): string[] => [
  `sudo install -b -m 644 ${typed(path)} /etc/caddy/agora.caddy`,
  `sudo sed -i -e '$a import agora.caddy' -e '/^import agora.caddy$/d' /etc/caddy/Caddyfile`,
  'sudo systemctl reload-or-restart caddy',
]
