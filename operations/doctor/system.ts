/** Checks the operating system. Agora is tested on Linux with glibc (docs/operating/install.md). */
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

export type System = {
  readonly platform: NodeJS.Platform
  readonly arch: string
  /** The version that Node.js runs with. Undefined: another C library, such as musl. */
  readonly glibc: string | undefined
}

/** What is to run on this machine: its TCP ports, and how many embedded PostgreSQL servers. */
type Use = { readonly ports: readonly number[]; readonly databases: number }

const airPlayPort = 5000

export function thisSystem(): System {
  // Otherwise the report looks up the name of each address.
  Object.assign(process.report, { excludeNetwork: true })
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } }
  return { platform: process.platform, arch: process.arch, glibc: header.glibcVersionRuntime }
}

export function checkSystem(system: System, use: Use): Finding[] {
  switch (system.platform) {
    case 'linux':
      return [checkLinux(system, use)]
    case 'darwin':
      return checkMacOs(use)
    case 'win32':
      return [
        error(
          'system',
          'Windows lacks the signals, Unix sockets and file modes that a cluster needs',
          'run it on Linux, for example in WSL 2',
        ),
      ]
    default:
      return [warning('system', `${system.platform} is not tested`, 'use Linux for real data')]
  }
}

/** With musl, a PostgreSQL of the system may still run. The check of PostgreSQL finds that out. */
function checkLinux({ arch, glibc }: System, { databases }: Use): Finding {
  if (glibc !== undefined) return ok('system', `Linux ${arch}, glibc ${glibc}`)
  const found = `Linux ${arch} without glibc (Alpine has musl)`
  if (databases === 0) return warning('system', `${found} is not tested`, 'prefer one with glibc')
  return warning(
    'system',
    `${found}: the embedded PostgreSQL needs glibc`,
    'put the programs of PostgreSQL 17 on the PATH, or use a system with glibc, such as Debian',
  )
}

/** Only F_FULLFSYNC empties the cache of a drive there: see fsync(2) of macOS. */
function checkMacOs({ ports }: Use): Finding[] {
  const durability = warning(
    'system',
    'macOS is not tested, and O_DSYNC does not flush the drive there: a power cut can lose ' +
      'acknowledged writes',
    'use Linux for real data',
  )
  // Also if the port seems free: macOS lets us take 127.0.0.1 while AirPlay has all other addresses.
  const airPlay = warning(
    `port ${airPlayPort}`,
    'the AirPlay Receiver of macOS listens there, unless it is turned off',
    'turn it off in System Settings, or choose other ports: ./agora up --base-port 15000',
  )
  return ports.includes(airPlayPort) ? [durability, airPlay] : [durability]
}
