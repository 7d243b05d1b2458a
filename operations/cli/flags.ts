/** What the definitions of the operator's commands share. It loads nothing that they need to run. */
import { Argument, type Command } from 'commander'
import { addClusterCommand } from '../cluster/flags.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import type { Connection } from './connection.ts'

export type OfficeFlags = { readonly dataDir?: string; readonly json?: boolean }

export type ListFlags = { readonly limit: number; readonly cursor?: string }

/** Adds a command that calls the groups. */
export function addOfficeCommand(parent: Command, name: string, description: string): Command {
  return addClusterCommand(parent, name, description).option('--json', 'print the result as JSON')
}

/** Adds a command that prints a list. Its action gets ListFlags. */
export function addListCommand(parent: Command, name: string, description: string): Command {
  return addOfficeCommand(parent, name, description)
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .option('--cursor <cursor>', 'go on where an earlier list has ended')
}

export function roleArgument(name = '<role>'): Argument {
  return new Argument(name).choices(['seller', 'buyer'])
}

/** For an option that may be repeated. */
export function collect<Value>(parse: (text: string) => Value) {
  return (text: string, others: readonly Value[] = []): Value[] => [...others, parse(text)]
}

/** Sets the exit code. */
export async function runConnected(
  flags: OfficeFlags,
  work: (connection: Connection) => Promise<void>,
): Promise<void> {
  const { withConnection } = await import('./connection.ts')
  process.exitCode = await withConnection(flags, work)
}
