/** The help of `./agora`: one screen for the usual commands, and `help --all` for every one. */
import type { Command, HelpContext } from 'commander'
import { write } from '../platform/terminal/style.ts'

/** The commands that most people need, each with what it does in at most 67 columns. */
export const usualCommands: Readonly<Record<string, string>> = {
  up: 'start everything on this machine, and run it until Ctrl-C',
  down: 'stop it from another terminal',
  buyer: 'search and buy',
  seller: 'offer items for sale',
  init: 'set up a public marketplace, with HTTPS and backups',
  operators: "say who may log in at the office, the operators' site",
  status: 'show the state of all processes',
  doctor: 'check this machine and the cluster, and say how to solve problems',
  logs: 'show the log of a process',
  restart: 'restart processes, also to apply new settings',
  backup: 'copy the whole marketplace while it is used',
  restore: 'bring a marketplace back from a backup',
}

function shortHelp(program: Command): string {
  const lines = Object.entries(usualCommands).map(([name, does]) => `  ${name.padEnd(11)}${does}`)
  return `Usage: agora COMMAND [options]

${program.description()}

${lines.join('\n')}

To try it with demo items:  ./agora up --seed
More about a command:       ./agora help COMMAND
All commands:               ./agora help --all
The version:                ./agora --version
`
}

/** Runs the command that `words` name. */
export async function runWithHelp(program: Command, words: readonly string[]): Promise<void> {
  const [first = '', ...rest] = words
  const wantsAll = ['help', '--help', '-h'].includes(first) && rest[0] === '--all'
  // Only the output changes. Completion and suggestions still find every command.
  if (!wantsAll) {
    program.outputHelp = (context?: HelpContext | ((text: string) => string)): void => {
      const isError = typeof context === 'object' && context.error
      write(isError ? 'stderr' : 'stdout', shortHelp(program))
    }
  }
  // `help buyer add` is `buyer add --help`: only the buyer's own program knows its commands.
  const isAboutCommand = first === 'help' && rest.length > 0
  await program.parseAsync(isAboutCommand ? [...rest, '--help'] : words, { from: 'user' })
}
