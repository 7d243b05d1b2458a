/**
 * `./agora start-clients seller -n 3`: several prompts side by side in tmux. Each has its own
 * profile, and so its own session and history.
 */
import { execFileSync, spawnSync } from 'node:child_process'
import { resolve } from 'node:path'
import { assetPath } from '../platform/assets.ts'
import { processEnvironment } from '../platform/config.ts'
import { exitCodes } from '../platform/terminal/exit-codes.ts'
import type { Role } from '../roles/cli/context.ts'
import { say } from '../roles/cli/output.ts'
import type { ServerFlags } from '../roles/cli/run.ts'

type ClientsOptions = ServerFlags & { readonly number: number }

/**
 * Set for each prompt, because a tmux server that is already running gives new panes its own
 * environment.
 */
const passedOn = ['SELLER_SERVERS', 'BUYER_SERVERS', 'TLS_CA', 'XDG_STATE_HOME', 'NO_COLOR']

/** Returns the exit code: when the user leaves tmux or, without a terminal, at once. */
export function startClients(role: Role, options: ClientsOptions): number {
  const prompts = promptWords(role, options)
  if (spawnSync('tmux', ['-V']).error !== undefined) {
    say('tmux is not installed. Run each of these in its own terminal:')
    for (const words of prompts) say(`  ./agora ${words.join(' ')}`)
    return exitCodes.error
  }
  const commands = prompts.map(paneCommand)
  if ((processEnvironment().TMUX ?? '') !== '') {
    openPanes(commands, ['new-window', '-n', `${role}s`])
    return 0
  }
  const session = freeSessionName(`agora-${role}`)
  const { columns = 200, rows = 50 } = process.stdout
  const size = ['-x', String(columns), '-y', String(rows)]
  openPanes(commands, ['new-session', '-d', '-s', session, ...size])
  if (process.stdin.isTTY && process.stdout.isTTY) {
    const { status } = spawnSync('tmux', ['attach-session', '-t', `=${session}`], {
      stdio: 'inherit',
    })
    return status ?? exitCodes.error
  }
  say(`Opened ${options.number} prompts. To see them: tmux attach -t ${session}`)
  return 0
}

/** The words after `./agora`, for each prompt. */
function promptWords(role: Role, { number, server, ca, dataDir }: ClientsOptions): string[][] {
  const where = [
    ...(server === undefined ? [] : ['--server', server]),
    ...(ca === undefined ? [] : ['--ca', resolve(ca)]),
    ...(dataDir === undefined ? [] : ['--data-dir', resolve(dataDir)]),
  ]
  return Array.from({ length: number }, (_, index) => {
    return [role, '--profile', `${role}-${index + 1}`, ...where]
  })
}

/** The command of each pane, as words. */
function paneCommand(words: readonly string[]): string[] {
  const environment = processEnvironment()
  const set = passedOn.flatMap((name) => {
    const value = environment[name]
    return value === undefined ? [] : [`${name}=${value}`]
  })
  return ['env', ...set, process.execPath, assetPath('dist/launcher/main.js'), ...words]
}

/** `place` opens a window or a session for the first command. The others get panes beside it. */
function openPanes(commands: readonly (readonly string[])[], place: readonly string[]): void {
  const [first = [], ...others] = commands
  // The id finds the pane, whatever its window is called.
  const pane = tmux([...place, '-P', '-F', '#{pane_id}', '--', ...first])
  for (const command of others) {
    tmux(['split-window', '-t', pane, '--', ...command])
    // After each split, or there is soon no room for the next.
    tmux(['select-layout', '-t', pane, 'tiled'])
  }
  tmux(['select-pane', '-t', pane])
}

function freeSessionName(wanted: string): string {
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? wanted : `${wanted}-${number}`
    // With `=`, the name must match exactly.
    if (spawnSync('tmux', ['has-session', '-t', `=${name}`]).status !== 0) return name
  }
}

/** Returns what tmux prints. Throws if it fails. */
function tmux(args: readonly string[]): string {
  return execFileSync('tmux', args, { encoding: 'utf8' }).trim()
}
