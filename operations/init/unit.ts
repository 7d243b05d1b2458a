/** The systemd unit of a marketplace on one machine. */
import { dirname, join } from 'node:path'
import { withoutLinks } from '../cluster/directory/mounts.ts'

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

/** systemd replaces specifiers such as %h in all settings that have a path. */
const literal = (text: string): string => text.replaceAll('%', '%%')
const quoted = (text: string): string => `"${literal(text).replace(/["\\]/g, '\\$&')}"`
/** In a command, it also replaces variables. */
const argument = (text: string): string => quoted(text).replaceAll('$', () => '$$')

/** The units that could mount a disk at or above this path, named as systemd-escape does. */
function mountUnitsOf(path: string): string[] {
  if (path === dirname(path)) return []
  const name = Buffer.from(path.slice(1))
    .toString('latin1')
    .replace(/^\.|[^\w:./]/g, (one) => `\\x${one.charCodeAt(0).toString(16).padStart(2, '0')}`)
  return [...mountUnitsOf(dirname(path)), `${name.replaceAll('/', '-')}.mount`]
}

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
