/** Runs `./agora bench` for one test, and finds what it leaves behind. That needs Linux's /proc. */
import { spawn } from 'node:child_process'
import { chmodSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { readOrEmpty } from '../../../platform/missing-files.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { firstPort } from '../../../platform/testing/ports.ts'

export type Bench = {
  readonly said: { readonly out: string; readonly err: string }
  /** With the exit code. */
  readonly ended: Promise<number | null>
  signal(name: NodeJS.Signals): void
  /** Waits for a line of its progress. Fails if it ends without one. */
  says(pattern: RegExp): Promise<void>
  /** What it has put into its folder for temporary files. */
  files(): string[]
  /** The ids of its processes, which name that folder. */
  processes(): string[]
}

const saidWithinMs = 600_000

export function bench(words: readonly string[], environment: Record<string, string> = {}): Bench {
  const folder = mkdtempSync(join(tmpdir(), 'agora-bench-test-'))
  // PostgreSQL runs as another user and must be able to enter.
  chmodSync(folder, 0o755)
  const [command = ''] = words
  const hasParentDir = ['raft', 'broadcast'].includes(command)
  const where = [
    ...(command === 'network' ? [] : ['--base-port', String(firstPort)]),
    ...(hasParentDir ? ['--parent-dir', folder] : []),
  ]
  const argv = [assetPath('dist/launcher/main.js'), 'bench', ...words, ...where]
  const env = { ...process.env, ...(!hasParentDir && { TMPDIR: folder }), ...environment }
  const child = spawn(process.execPath, argv, { env })
  const said = { out: '', err: '' }
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    said.out += text
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said.err += text
  })
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve))
  onTestFinished(async () => {
    child.kill('SIGINT')
    await ended
    rmSync(folder, { recursive: true, force: true })
  })
  return {
    said,
    ended,
    signal: (name) => child.kill(name),
    says: async (pattern) => {
      const isOver = (): boolean => pattern.test(said.err) || child.exitCode !== null
      await waitFor(isOver, { timeoutMs: saidWithinMs })
      expect(said.err).toMatch(pattern)
    },
    files: () => readdirSync(folder),
    processes: () => processesNaming(folder),
  }
}

function processesNaming(folder: string): string[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name))
  return pids.filter((pid) =>
    ['environ', 'cmdline'].some((file) => readOrEmpty(`/proc/${pid}/${file}`).includes(folder)),
  )
}
