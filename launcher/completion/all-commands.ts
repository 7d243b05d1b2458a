/**
 * The commands of `./agora` with those of its prompts. The build writes them to commands.json for
 * complete.ts, because loading the programs would take too long for a Tab.
 */
import { commands as buyer } from '../../buyer/cli.ts'
import { type CommandNode, commandTree, withCommand } from '../../platform/terminal/command-tree.ts'
import { commands as portal } from '../../portals/cli/run.ts'
import { commands as seller } from '../../seller/cli.ts'
import { commands as till } from '../../till/cli/run.ts'
import { createProgram } from '../program.ts'

export function allCommands(): CommandNode {
  const outer = commandTree(createProgram(), { flagsPassDown: false })
  return [seller(), buyer(), portal(), till()].reduce(withCommand, outer)
}
