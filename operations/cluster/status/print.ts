/** Prints the result of a command once, or again and again until the user stops it. */
import { setTimeout as sleep } from 'node:timers/promises'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { outputClosed } from '../../../platform/terminal/output-end.ts'
import { canRedraw, terminalWidth, write } from '../../../platform/terminal/style.ts'

export type Result = { readonly text: string; readonly exitCode: number }

/** Resolves with the exit code. `width` is that of the terminal, if the output goes to one. */
export async function printResult(
  look: (width: number | undefined) => Promise<Result>,
  { everyMs }: { readonly everyMs: number | undefined },
): Promise<number> {
  const { stdout } = process
  for (;;) {
    const { text, exitCode } = await look(terminalWidth())
    if (everyMs !== undefined && canRedraw(stdout)) stdout.write('\u001b[2J\u001b[H')
    write('stdout', `${text}\n`)
    if (everyMs === undefined) return exitCode
    await sleep(everyMs, undefined, { signal: outputClosed }).catch(() => undefined)
    if (outputClosed.aborted) return exitCodes.ok
  }
}
