/**
 * What every command of `./agora bench` does around its measurement: it prints the report, sets the
 * exit code, and removes what it has started, also after an error or Ctrl-C.
 */
import { writeFileSync } from 'node:fs'
import process from 'node:process'
import { type Command, Option } from 'commander'
import { messageOf } from '../../common/errors.ts'
import { positive, say } from './command-line.ts'

const EXIT_FAILED = 1
const EXIT_INTERRUPTED = 130

/** `signal` aborts on Ctrl-C. `stops` are carried out at the end, whatever happens. */
export type Scope = { readonly signal: AbortSignal; readonly stops: AsyncDisposableStack }

/** For `await using`: a scope that ends with the block. */
export function newScope(signal: AbortSignal): Scope & AsyncDisposable {
  const stops = new AsyncDisposableStack()
  return { signal, stops, [Symbol.asyncDispose]: () => stops.disposeAsync() }
}

/** For `stops.adopt(client, close)`. */
export const close = (client: { close(): void }): void => client.close()

export type Report = {
  readonly paragraphs: readonly string[]
  /** Gives the exit code 1. */
  readonly isFailed?: boolean
}

type Measure<Flags> = (flags: Flags, scope: Scope) => Promise<Report>

export function basePortOption(of = 'the cluster', first = 15_000): Option {
  return new Option('--base-port <port>', `first port of ${of}`).argParser(positive).default(first)
}

/** Gives the command the option --out, and `measure` as its action. */
export function benchmark<Flags>(measure: Measure<Flags>, command: Command): Command {
  return command
    .option('--out <file>', 'write the report to this file as well')
    .action(() => measureAndReport(measure, command.opts<Flags & { readonly out?: string }>()))
}

export async function measureAndReport<Flags>(
  measure: Measure<Flags>,
  flags: Flags & { readonly out?: string },
): Promise<void> {
  process.exitCode = await untilInterrupted(async (signal) => {
    await using scope = newScope(signal)
    const { paragraphs, isFailed } = await measure(flags, scope)
    const text = `${paragraphs.join('\n\n')}\n`
    process.stdout.write(text)
    if (flags.out !== undefined) writeFileSync(flags.out, text)
    return isFailed ? EXIT_FAILED : 0
  })
}

/** If cleaning up fails after another error, both are in a SuppressedError, which names neither. */
export function messagesOf(error: unknown): string {
  if (!(error instanceof SuppressedError)) return messageOf(error)
  return `${messagesOf(error.suppressed)}\n${messagesOf(error.error)}`
}

/**
 * Resolves with the exit code of `work`. Ctrl-C aborts the signal that `work` gets, so that it can
 * stop what it has started; the code is then 130. An error of `work` is printed, and the code is
 * 1.
 */
export async function untilInterrupted(
  work: (signal: AbortSignal) => Promise<number>,
): Promise<number> {
  const interruption = new AbortController()
  const interrupt = (name: string): void => {
    say(`${name}: stopping what was started ...`)
    interruption.abort(new Error(name))
  }
  process.on('SIGINT', interrupt)
  process.on('SIGTERM', interrupt)
  try {
    return await work(interruption.signal)
  } catch (error) {
    if (interruption.signal.aborted) return EXIT_INTERRUPTED
    say(messagesOf(error))
    return EXIT_FAILED
  } finally {
    process.off('SIGINT', interrupt)
    process.off('SIGTERM', interrupt)
  }
}
