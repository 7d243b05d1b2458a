/**
 * The commands of `./agora` with those of its prompts. The build writes them to commands.json for
 * complete.ts, because loading the programs would take too long for a Tab.
 */
import { commands as buyer } from '../../buyer/cli.ts'
import { fillGroup } from '../../operations/cli/flags.ts'
import { type CommandNode, commandTree, withCommand } from '../../platform/terminal/command-tree.ts'
import { findCommand } from '../../platform/terminal/complete-words.ts'
import { commands as portal } from '../../portals/cli/run.ts'
import { commands as seller } from '../../seller/cli.ts'
import { commands as till } from '../../seller/till/cli/run.ts'
import { createProgram } from '../program.ts'

export async function allCommands(): Promise<CommandNode> {
  const program = createProgram()
  await Promise.all(program.commands.map(fillGroup))
  const outer = commandTree(program, { flagsPassDown: false })
  // commander makes the command `help`, and launcher/help.ts gives it this flag.
  const all = { names: ['--all'], description: 'list every command', value: undefined }
  const help = { ...findCommand(outer, ['help']), flags: [all] }
  return [seller(), buyer(), portal(), till(), help].reduce(withCommand, outer)
}
