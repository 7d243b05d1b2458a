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
import { withoutLinks } from '../cluster/directory/mounts.ts'
import { caddyfileText, resendsBodies } from './caddyfile.ts'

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

export type Service = {
  /** The operator. With any other user, her commands could not read the data directory. */
  readonly user: { readonly username: string; readonly uid: number; readonly gid: number }
  /** Has `.env`. All paths are absolute. */
  readonly folder: string
  /** The clone, or the installed package. */
  readonly root: string
  readonly isClone: boolean
  readonly node: string
  readonly dataDir: string
  readonly backupDir: string | undefined
  /** What the service may not even read. */
  readonly hidden: readonly string[]
}

/**
 * A test keeps these equal to those in deploy/cloudlab/machine/services.sh, which says why nothing
 * may mount /proc anew.
 */
const confinement = `NoNewPrivileges=yes
ProtectSystem=strict
ProtectHome=read-only
PrivateTmp=yes
PrivateDevices=yes
ProtectClock=yes
ProtectHostname=yes
ProtectKernelModules=yes
LockPersonality=yes
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallErrorNumber=EPERM`

/** Root runs PostgreSQL as another user, and must look after that user's files and processes. */
const capabilitiesOfRoot = 'CAP_CHOWN CAP_DAC_OVERRIDE CAP_FOWNER CAP_KILL CAP_SETGID CAP_SETUID'

const systemPath = ['/usr/local/bin', '/usr/bin', '/bin']

/** The systemd unit of a marketplace on one machine. */
export function unitText(service: Service): string {
  const { user, folder, root, dataDir, backupDir } = service
  const path = [...new Set([dirname(service.node), ...systemPath])].join(':')
  const writable = backupDir === undefined ? [dataDir] : [dataDir, backupDir]
  const ifPresent = (paths: readonly string[]) => paths.map((one) => quoted(`-${one}`)).join(' ')
  // With +, a command runs outside the confinement, but as root.
  const outside = `ExecStartPre=+setpriv --reuid=${user.uid} --regid=${user.gid} --init-groups`
  const build = `# After git pull, this builds the new code, which the service cannot do.
${outside} node ${argument(join(root, 'scripts/prepare.mjs'))}
TimeoutStartSec=15min
`
  // systemd does not follow links when it looks for mounts.
  const needed = new Set([root, dataDir].flatMap((one) => [one, withoutLinks(one)]))
  const backupDisk = backupDir
    ? `# It waits for the disk of the backups, but also sells without it.
After=${mountUnitsOf(withoutLinks(backupDir)).join(' ')}
`
    : ''
  return `# Written by agora init. The settings are in .env, in the working directory.
[Unit]
Description=Agora
Wants=network-online.target
After=network-online.target remote-fs.target
RequiresMountsFor=${[...needed].map(quoted).join(' ')}
${backupDisk}# The disks of a machine may come late.
StartLimitIntervalSec=0

[Service]
User=${user.username}
WorkingDirectory=${literal(folder)}
Environment=${quoted(`PATH=${path}`)}
${service.isClone ? build : ''}ExecStart=/bin/sh ${argument(join(root, 'agora'))} up
# Not after ./agora down, which may be deleting the data.
Restart=on-failure
RestartSec=2
# The command stops its processes in order.
KillMode=mixed
# If the kernel kills a process for its memory, the others go on, and the command restarts it.
OOMPolicy=continue
LimitNOFILE=65536
# Without its data directory, it notes here that it has mailed the operator.
RuntimeDirectory=agora
RuntimeDirectoryPreserve=yes

# The service can write only here. Change this line with DATA_DIR and BACKUP_DIR.
ReadWritePaths=${ifPresent(writable)}
InaccessiblePaths=${ifPresent(service.hidden)}
CapabilityBoundingSet=${user.uid === 0 ? capabilitiesOfRoot : ''}
${confinement}

[Install]
WantedBy=multi-user.target
`
}

/** The units that could mount a disk at or above this path, named as systemd-escape does. */
function mountUnitsOf(path: string): string[] {
  if (path === dirname(path)) return []
  const name = Buffer.from(path.slice(1))
    .toString('latin1')
    .replace(/^\.|[^\w:./]/g, (one) => `\\x${one.charCodeAt(0).toString(16).padStart(2, '0')}`)
  return [...mountUnitsOf(dirname(path)), `${name.replaceAll('/', '-')}.mount`]
}

/** systemd replaces specifiers such as %h in all settings that have a path. */
const literal = (text: string): string => text.replaceAll('%', '%%')
const quoted = (text: string): string => `"${literal(text).replace(/["\\]/g, '\\$&')}"`
/** In a command, it also replaces variables. */
const argument = (text: string): string => quoted(text).replaceAll('$', () => '$$')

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
