/** The prompt: reads commands, runs them, and shows who is logged in at which server. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Command } from 'commander'
import { type CommandNode, commandTree } from '../../platform/terminal/command-tree.ts'
import type { ValuesOf } from '../../platform/terminal/complete-words.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import type { HistoryFile } from '../../platform/terminal/history-file.ts'
import { shown, styled } from '../../platform/terminal/style.ts'
import { inputLines } from '../../platform/text-file.ts'
import { ApiProblem } from '../api/api-problem.ts'
import { type CliContext, forgetSession } from './context.ts'
import { Interrupted } from './failures.ts'
import { dropTypedAhead, promptLines } from './lines.ts'
import { say } from './output.ts'
import { completeLine, filesLike, shellWords } from './typed-line.ts'

const SESSION_WITHIN_MS = 500

type Commands = {
  readonly history: HistoryFile
  readonly program: () => Command
  readonly runOne: (words: readonly string[]) => Promise<{ code: ExitCode; understood: boolean }>
}

export type PromptParts = Commands & {
  readonly context: CliContext
  readonly beforePrompt: () => Promise<void>
}

/** The prompt of a seller or a buyer. Resolves as readCommands() does. */
export async function runPrompt({ context, beforePrompt, ...commands }: PromptParts) {
  if (process.stdin.isTTY) {
    await forgetEndedSession(context)
    say(greeting(context))
  }
  const text = (): string => promptText(context)
  const valuesOf: ValuesOf = (name, partial) => context.seen.after(name, partial)
  // A slow server tells the cart only after the prompt is shown.
  return await readCommands({ ...commands, text, valuesOf, beforePrompt, redrawsEveryMs: 500 })
}

export type CommandReader = Commands & {
  /** What stands before the cursor. */
  readonly text: () => string | Promise<string>
  /** Runs before each line is asked for, and not at a redraw. */
  readonly beforePrompt?: () => Promise<void>
  /** For a text that changes by itself. Default: never. */
  readonly redrawsEveryMs?: number
  /** See PromptOptions. */
  readonly alerts?: () => readonly string[]
  /** The ids that Tab offers for an operand of this name. */
  readonly valuesOf: ValuesOf
  /** Gets each line first, as it was typed. Undefined: it is left to the commands. */
  readonly runOther?: (line: string) => Promise<ExitCode | undefined>
}

/** Returns 0 at a terminal. For a script on standard input: the exit code of its last command. */
export async function readCommands(parts: CommandReader): Promise<ExitCode> {
  const { history, runOne } = parts
  const isTerminal = process.stdin.isTTY === true
  let last: ExitCode = exitCodes.ok
  for await (const line of isTerminal ? typedLines(parts) : inputLines()) {
    const other = await parts.runOther?.(line)
    last = other ?? last
    if (other !== undefined) continue
    const words = shellWords(line)
    if (words === undefined) {
      say('A quote is not closed.')
      last = exitCodes.usage
      continue
    }
    if (words.length === 0 || words[0]?.startsWith('#') === true) continue
    if (words[0] === 'exit' || words[0] === 'quit') break
    const { code, understood } = await runOne(words)
    last = code
    // A line that is not a command may be a password that was typed too early.
    if (isTerminal && understood) keep(history, line)
  }
  return isTerminal ? exitCodes.ok : last
}

/** The session of an earlier run may have ended. This is not worth a long wait. */
async function forgetEndedSession(context: CliContext): Promise<void> {
  const { client } = context
  if (client.token === undefined) return
  const reading = client.me().catch((error: unknown) => {
    // The next command reports any other problem.
    if (error instanceof ApiProblem && error.status === 401) forgetSession(context, client.token)
  })
  await Promise.race([reading, sleep(SESSION_WITHIN_MS)])
}

function keep(history: HistoryFile, line: string): void {
  try {
    history.add(line)
  } catch {
    // This prompt still has its lines. If the session cannot be stored either, the user is told.
  }
}

function typedLines(reader: CommandReader) {
  const { history, program, text, beforePrompt, redrawsEveryMs, alerts, valuesOf } = reader
  const tree = withExit(commandTree(program(), { flagsPassDown: true }))
  return promptLines({
    text: async () => shown(await text()),
    beforePrompt,
    redrawsEveryMs,
    alerts,
    history: history.read(),
    complete: (line) =>
      completeLine(tree, line, (name, partial) =>
        name === 'file' ? filesLike(partial) : valuesOf(name, partial),
      ),
  })
}

/** Shows the user, the number of units in the cart, and the server. */
export function promptText(context: CliContext): string {
  const { role, username, unitsInCart, client } = context
  const who = username === undefined ? '(not logged in)' : styled('stderr', 'green', username)
  const parts = [
    `${styled('stderr', 'bold', role)} ${who}`,
    ...(unitsInCart === undefined || username === undefined ? [] : [`${unitsInCart} in cart`]),
    styled('stderr', 'dim', client.server.replace(/^https?:\/\//, '')),
  ]
  return `${parts.join(' · ')}> `
}

function greeting({ username }: CliContext): string {
  if (username !== undefined) return `You are logged in as ${username}. Type help for all commands.`
  return 'Type create-account NAME or login NAME to begin, or help for all commands.'
}

function withExit(tree: CommandNode): CommandNode {
  const exit = { name: 'exit', description: 'exit', flags: [], operands: [], commands: [] }
  return { ...tree, commands: [...tree.commands, exit] }
}

/** At a terminal, Ctrl-C ends the command but not the prompt. */
export class Interruption {
  #abort = new AbortController()

  /** For the requests of the command under way. */
  readonly signal = (): AbortSignal => this.#abort.signal

  async during<T>(command: () => Promise<T>): Promise<T> {
    if (process.stdin.isTTY !== true) return command()
    const interrupt = (): void => {
      dropTypedAhead(process.stdin)
      this.#abort.abort(new Interrupted())
    }
    process.on('SIGINT', interrupt)
    try {
      return await command()
    } finally {
      process.off('SIGINT', interrupt)
      // Later requests, for example for the cart in the prompt, are not aborted.
      this.#abort = new AbortController()
    }
  }
}
