/**
 * Creates the namespaces of a torture run, and starts this program again in that of the clients.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { createNamespaces, namespacesOf } from '../../bench/namespaces.ts'
import { passageMode } from '../../../platform/private-folder.ts'
import { layouts } from './layout.ts'

export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

const prefix = 'agora-hosts-'

const programs = {
  ip: 'iproute2',
  nft: 'nftables',
  python3: 'python3',
  'mkfs.ext4': 'e2fsprogs',
  fallocate: 'util-linux',
}

/** As it follows the word "needs". Undefined if machines can be made of namespaces here. */
export function missingForHosts(): string | undefined {
  if (process.platform !== 'linux') return 'Linux'
  if (process.getuid?.() !== 0) return 'root'
  if (!existsSync('/dev/loop-control')) return 'loop devices'
  const missing = Object.entries(programs).filter(([name]) => spawnSync(name, ['-V']).error)
  if (missing.length === 0) return undefined
  const [names, packages] = [missing.map(([name]) => name), missing.map(([, from]) => from)]
  return `${names.join(', ')} (apt-get install ${packages.join(' ')})`
}

/**
 * `machines` includes that of the clients.
 * Runs `words` with the flag `--inside FOLDER`, and resolves with its exit code. In the end it
 * removes the namespaces with all that runs there, whatever has happened.
 */
export async function runInside(machines: number, words: readonly string[]): Promise<number> {
  removeAbandoned()
  const folder = mkdtempSync(join(tmpdir(), `${prefix}${process.pid}-`))
  // PostgreSQL must be able to enter it.
  chmodSync(folder, passageMode)
  let child: ChildProcess | undefined
  for (const name of stopSignals) {
    process.on(name, () => child?.kill('SIGTERM'))
  }
  const namespaces = createNamespaces(basename(folder), machines)
  try {
    const quoted = [...words, '--inside', folder].map((one) => `'${one.replaceAll("'", `'\\''`)}'`)
    const inside = namespaces.inside(machines - 1, `exec ${quoted.join(' ')}`)
    // So the files of the tills and of the neighbour go with the folder.
    const env = { ...process.env, TMPDIR: folder }
    child = spawn(inside.command, inside.arguments, { env, stdio: 'inherit' })
    const [code] = await once(child, 'exit')
    return code ?? 1
  } finally {
    namespaces.remove()
    rmSync(folder, { recursive: true, force: true })
  }
}

/** What runs have left that were killed with -9. */
function removeAbandoned(): void {
  for (const name of readdirSync(tmpdir())) {
    const [, owner] = new RegExp(`^${prefix}(\\d+)-`).exec(name) ?? []
    if (owner === undefined || existsSync(`/proc/${owner}`)) continue
    namespacesOf(name, layouts.full.length).remove()
    rmSync(join(tmpdir(), name), { recursive: true, force: true })
  }
}
