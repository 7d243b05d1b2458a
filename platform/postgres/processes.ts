/** Other processes: whether they run, whose they are, and how to start one as another user. */
import {
  type ChildProcess,
  execFile,
  spawn,
  type SpawnOptions,
  spawnSync,
} from 'node:child_process'
import { statSync } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { readOrEmpty } from '../missing-files.ts'
import type { ServerUser } from './embedded/server-user.ts'

const run = promisify(execFile)

/** Whether a process with this id runs, whoever its user is. A zombie does not count. */
export function isAlive(pid: number): boolean {
  // In this order: a zombie that is collected between the two checks must fail the second.
  if (isZombie(pid)) return false
  try {
    return process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

/** False if there is no such process. */
export function sendSignal(pid: number, signal: NodeJS.Signals): boolean {
  try {
    return process.kill(pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ESRCH') return false
    throw error
  }
}

/** Whether the process has ended, but its parent has not yet collected its exit status. */
export function isZombie(pid: number): boolean {
  const state = process.platform === 'linux' ? procStat(pid)?.[0] : undefined
  // X is the state while the parent collects it.
  return state === 'Z' || state === 'X'
}

/** /proc/<pid>/stat from its third field (the state) on; undefined when it cannot be read. */
export function procStat(pid: number): string[] | undefined {
  const text = readOrEmpty(`/proc/${pid}/stat`)
  // The command name before it is in parentheses and may contain spaces.
  return text === '' ? undefined : text.slice(text.lastIndexOf(')') + 2).split(' ')
}

/**
 * Identifies a process forever, because the system reuses process ids: the id and the start time.
 * Undefined when there is no such process.
 */
export function processIdentity(pid: number): string | undefined {
  if (!isAlive(pid)) return undefined
  if (process.platform === 'linux') {
    const startedAt = procStat(pid)?.[19]
    // Start times count from the boot. Some containers hide its id; then they must do.
    const bootId = readOrEmpty('/proc/sys/kernel/random/boot_id').trim()
    return startedAt === undefined ? undefined : `${pid} ${startedAt} ${bootId}`
  }
  // The language and time zone of the caller must not matter.
  const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' }
  const { stdout } = spawnSync('ps', ['-o', 'lstart=', '-p', String(pid)], {
    env,
    encoding: 'utf8',
  })
  return stdout?.trim() ? `${pid} ${stdout.trim()}` : undefined
}

/** With spaces between the arguments. Undefined when the process has ended. */
export async function commandLine(pid: number): Promise<string | undefined> {
  if (!isAlive(pid)) return undefined
  if (process.platform !== 'linux') return ps(pid, 'command=')
  const raw = await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')
  return raw === '' ? undefined : raw.replaceAll('\0', ' ').trim()
}

/** The id of the user as whom the process runs. Undefined when it has ended. */
export function userOf(pid: number): number | undefined {
  if (process.platform === 'linux') {
    return statSync(`/proc/${pid}`, { throwIfNoEntry: false })?.uid
  }
  const { stdout } = spawnSync('ps', ['-o', 'uid=', '-p', String(pid)], { encoding: 'utf8' })
  return stdout?.trim() ? Number(stdout) : undefined
}

async function ps(pid: number, format: string): Promise<string | undefined> {
  try {
    const { stdout } = await run('ps', ['-ww', '-o', format, '-p', String(pid)])
    return stdout.trim() || undefined
  } catch {
    return undefined // ps exits with 1 when there is no such process
  }
}

/** Polls `condition`. Resolves with false when it is not true within `timeoutMs`. */
export async function waitFor(
  condition: () => boolean | Promise<boolean>,
  options: { readonly timeoutMs: number; readonly pollMs?: number },
): Promise<boolean> {
  const end = performance.now() + options.timeoutMs
  for (;;) {
    if (await condition()) return true
    if (performance.now() >= end) return false
    await sleep(options.pollMs ?? 20)
  }
}

/** Options that start a child process as this user, without the environment of this process. */
export function asUser(user: ServerUser): Pick<SpawnOptions, 'uid' | 'gid' | 'cwd' | 'env'> {
  const plain = { cwd: '/', env: { PATH: '/usr/bin:/bin:/usr/sbin:/sbin', LC_ALL: 'C', TZ: 'UTC' } }
  return user.switches ? { ...plain, uid: user.uid, gid: user.gid } : plain
}

/** Whether the user may enter `directory` and all directories above it. */
export async function canTraverse(user: ServerUser, directory: string): Promise<boolean> {
  return (await closedFolders(user, directory)).length === 0
}

/** Those among `directory` and the directories above it that the user may not enter. */
export async function closedFolders(user: ServerUser, directory: string): Promise<string[]> {
  const closed: string[] = []
  for (let path = resolve(directory); ; path = dirname(path)) {
    const { uid, gid, mode } = await stat(path)
    const bit = uid === user.uid ? 0o100 : gid === user.gid ? 0o010 : 0o001
    if ((mode & bit) === 0) closed.unshift(path)
    if (path === dirname(path)) return closed
  }
}

/** For a command that the user is told to run. */
export function shellWord(text: string): string {
  return /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`
}

/** Waits until the program ends. Rejects with its output when it fails. */
export async function runAs(
  user: ServerUser,
  file: string,
  args: readonly string[],
  cwd = '/',
): Promise<void> {
  const child = startAs(user, file, args, cwd)
  const output: Buffer[] = []
  child.stdout?.on('data', (chunk: Buffer) => output.push(chunk))
  child.stderr?.on('data', (chunk: Buffer) => output.push(chunk))
  const exit = await new Promise<number | string | null>((resolve, reject) => {
    child.once('error', reject)
    child.once('close', (code, signal) => resolve(code ?? signal))
  })
  if (exit === 0) return
  throw new Error(`${file} failed (${exit}): ${Buffer.concat(output).toString('utf8').trim()}`)
}

function startAs(
  user: ServerUser,
  file: string,
  args: readonly string[],
  cwd: string,
): ChildProcess {
  try {
    return spawn(file, args, { ...asUser(user), cwd, stdio: ['ignore', 'pipe', 'pipe'] })
  } catch (cause) {
    if (!user.switches) throw cause
    // Some containers have taken this right from root.
    throw new Error(
      'PostgreSQL does not run as root, and here root cannot start it as another user ' +
        `(${(cause as Error).message}). Start Agora as another user.`,
      { cause },
    )
  }
}

/** Makes the user the owner of a file or a whole directory, if this process is root. */
export async function giveTo(user: ServerUser, path: string): Promise<void> {
  if (user.switches) await run('chown', ['-R', `${user.uid}:${user.gid}`, path])
}
