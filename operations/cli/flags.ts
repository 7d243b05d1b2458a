/** What the definitions of the operator's commands share. It loads nothing that they need to run. */
import type { Command } from 'commander'
import { assert } from '../../common/assert.ts'
import type { OfficeCommand } from '../../office/cli/command.ts'
import { addInputs } from '../../roles/cli/flags-from-shape.ts'
import { wholeNumber } from '../../roles/cli/program.ts'
import { dataDirOption } from '../cluster/flags.ts'
import type { ClusterConnection } from './connection.ts'

export type OfficeFlags = { readonly dataDir?: string; readonly json?: boolean }

/** Adds a command that calls the groups. `isDefault`: it also runs if only its group is named. */
export function addOfficeCommand(
  parent: Command,
  name: string,
  description: string,
  { isDefault = false } = {},
): Command {
  return parent
    .command(name, { isDefault })
    .description(isDefault ? `${description} (the default)` : description)
    .addOption(dataDirOption())
    .option('--json', 'print the result as JSON')
}

/** Adds a command that prints a list. Its action gets ListFlags. */
export function addListCommand(parent: Command, name: string, description: string): Command {
  return addOfficeCommand(parent, name, description)
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .option('--cursor <cursor>', 'go on where an earlier list has ended')
}

type Declared = OfficeCommand | { readonly command: OfficeCommand | undefined }

/** Adds the commands that these operations declare, in this order. */
export function addDeclared(parent: Command, ...all: readonly Declared[]): void {
  for (const one of all) {
    const declared = 'command' in one ? one.command : one
    assert(declared !== undefined, 'the operation declares a command')
    const command = addOfficeCommand(parent, declared.name, declared.description, declared)
    const read = addInputs(command, declared.shape, declared)
    if (declared.afterHelp !== undefined) command.addHelpText('after', declared.afterHelp)
    command.action(connected((connection) => declared.action(connection, read())))
  }
}

const unfilled = new WeakMap<Command, () => Promise<void>>()

/**
 * Adds a command such as `items`, which only holds others. `load` imports the module that
 * adds those. It runs only if the group is named, because their declarations are slow to load.
 */
export function addGroup(
  program: Command,
  name: string,
  load: () => Promise<{ addCommands(group: Command): void }>,
): Command {
  const group = program.command(name)
  unfilled.set(group, async () => (await load()).addCommands(group))
  program.hook('preSubcommand', (_, named) => (named === group ? fillGroup(group) : undefined))
  return group
}

/** Adds the commands of a group, unless it has them. It does nothing for any other command. */
export async function fillGroup(group: Command): Promise<void> {
  const fill = unfilled.get(group)
  unfilled.delete(group)
  await fill?.()
}

/** For an option that may be repeated. */
export function collect<Value>(parse: (text: string) => Value) {
  return (text: string, others: readonly Value[] = []): Value[] => [...others, parse(text)]
}

/** Sets the exit code. */
export async function runConnected(
  flags: OfficeFlags,
  work: (connection: ClusterConnection) => Promise<void>,
): Promise<void> {
  const { withConnection } = await import('./connection.ts')
  process.exitCode = await withConnection(flags, work)
}

/** Makes an action for commander. `work` gets the connection, the arguments, and then the flags. */
export function connected<Typed extends unknown[]>(
  work: (connection: ClusterConnection, ...typed: Typed) => Promise<void>,
): (this: Command, ...typed: Typed) => Promise<void> {
  return function (...typed) {
    return runConnected(this.opts(), (connection) => work(connection, ...typed))
  }
}
