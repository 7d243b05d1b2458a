/** `./agora`: runs the command that was typed, and turns its errors into an exit code. */
import { inspect } from 'node:util'
import { CommanderError } from 'commander'
import { NewerData } from '../common/newer-data.ts'
import { PartialSecretError } from '../platform/secrets/cluster-key.ts'
import { exitCodes } from '../platform/terminal/exit-codes.ts'
import { allowClosedOutput, exitAfterOutput } from '../platform/terminal/output-end.ts'
import { RefusedFile } from '../platform/text-file.ts'
import { UsageError } from '../roles/cli/failures.ts'
import { say } from '../roles/cli/output.ts'
import { runWithHelp } from './help.ts'
import { createProgram } from './program.ts'

/** Returns the exit code. */
function reportError(error: unknown): number {
  // commander has printed the message, or the help.
  if (error instanceof CommanderError) return error.exitCode === 0 ? exitCodes.ok : exitCodes.usage
  if (
    error instanceof UsageError ||
    error instanceof RefusedFile ||
    error instanceof NewerData ||
    error instanceof PartialSecretError
  ) {
    say(error.message)
    return exitCodes.usage
  }
  // A file or a network address that cannot be used is the user's to solve; anything else is a
  // bug.
  const isSystemError =
    error instanceof Error && [error, error.cause].some((one) => 'syscall' in Object(one))
  say(isSystemError ? error.message : inspect(error))
  return exitCodes.error
}

allowClosedOutput()
try {
  await runWithHelp(createProgram(), process.argv.slice(2))
} catch (error) {
  const exitCode = reportError(error)
  process.exitCode ??= exitCode
}
// Open connections must not delay the exit.
await exitAfterOutput(Number(process.exitCode ?? exitCodes.ok))
