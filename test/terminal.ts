/**
 * Runs a program on a pseudo-terminal, so that tests can type and read as a person does. The
 * terminal is that of script(1) from util-linux.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { stripVTControlCharacters } from 'node:util'
import { type Lack, need } from '../platform/testing/needs.ts'
import { until } from '../platform/until.ts'

/** Other systems have a script(1) with other flags. */
export const pseudoTerminal: Lack = need(
  'script of util-linux',
  String(spawnSync('script', ['--version']).stdout).includes('util-linux'),
)

export type Terminal = {
  /** `\t` is Tab, `\r` is Enter, `\u0003` is Ctrl-C. */
  type(keys: string): void
  /** Waits for `text` in the output since the last call, and returns all that output. */
  see(text: string | RegExp): Promise<string>
  /** Resolves with the exit code. */
  ended(): Promise<number>
  /** Ends the program if it still runs. */
  close(): Promise<void>
}

export type TerminalOptions = {
  readonly environment?: Readonly<Record<string, string>>
  readonly columns?: number
}

export function openTerminal(
  command: readonly string[],
  { environment = {}, columns = 100 }: TerminalOptions = {},
): Terminal {
  const words = command.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(' ')
  const line = `stty rows 40 columns ${columns}; exec ${words}`
  // The test runner sets FORCE_COLOR for itself, not for the program.
  const { FORCE_COLOR: _, ...inherited } = process.env
  const child = spawn('script', ['-qfec', line, '/dev/null'], {
    env: { ...inherited, NO_COLOR: '1', TERM: 'xterm', ...environment },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  let shown = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text
  })
  const gone = exitOf(child)
  return {
    type: (keys) => void child.stdin.write(keys),
    async see(text) {
      const found = (): boolean => {
        const plain = stripVTControlCharacters(shown)
        return typeof text === 'string' ? plain.includes(text) : text.test(plain)
      }
      await until(found).catch(() => {
        throw new Error(`Waited in vain for ${text} in:\n${shown}`)
      })
      const seen = stripVTControlCharacters(shown)
      shown = ''
      return seen
    },
    ended: () => gone,
    async close() {
      // Without its terminal the program gets SIGHUP, the only signal that a shell obeys.
      child.kill('SIGKILL')
      await gone
    },
  }
}

function exitOf(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('exit', (code) => resolve(code ?? -1))
  })
}
