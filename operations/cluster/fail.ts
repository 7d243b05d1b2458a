/** Ends a command that cannot do its work. */
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { say } from '../../roles/cli/output.ts'

/** Tells the operator why, and returns the command's exit code. */
export function fail(reason: string, exitCode: ExitCode = exitCodes.error): ExitCode {
  say(reason)
  return exitCode
}
