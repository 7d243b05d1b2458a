/**
 * The shells run this program for each Tab: `node complete.js - WORD...`. It prints the
 * words that can replace the last one, each followed by a tab and its description. `@file` and
 * `@folder` tell the shell to complete a path. It imports little, because the user waits for it.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { CommandNode } from '../../platform/terminal/command-tree.ts'
import { completeWords, findCommand } from '../../platform/terminal/complete-words.ts'
import { stateFolder } from '../../platform/terminal/state-folder.ts'
import { SeenIds } from '../../roles/cli/seen-ids.ts'

// Scripts that were saved from earlier releases pass the commands of their time instead of `-`.
const words = process.argv.slice(3)
const partial = words.pop() ?? ''
/** See all-commands.ts. */
const root: CommandNode = JSON.parse(
  readFileSync(join(import.meta.dirname, 'commands.json'), 'utf8'),
)
const found = completeWords(root, { before: words, partial }, (name) => valuesOf(name))
const { commands: subcommands, flags } = findCommand(root, words)
const lines = found.map((word) => {
  const node =
    subcommands.find(({ name }) => name === word) ?? flags.find(({ names }) => names.includes(word))
  return node === undefined ? word : `${word}\t${node.description}`
})
process.stdout.write(lines.join('\n'))

function valuesOf(name: string): readonly string[] {
  switch (name) {
    case 'file':
    case 'folder':
      process.stdout.write(`@${name}`)
      return []
    case 'process':
      return processNames()
    default: {
      const profile = words[words.indexOf('--profile') + 1]
      const user = `${words[0]}-${words.includes('--profile') ? profile : 'default'}`
      return new SeenIds(join(stateFolder(), `${user}.ids`)).after(name, partial)
    }
  }
}

/**
 * Each process has a log. The folder may be somebody else's, and a shell inserts the names into its
 * command line.
 */
function processNames(): string[] {
  try {
    return readdirSync(join(process.env.DATA_DIR || '.agora', 'logs')).flatMap(
      (name) => /^([\w-]+)\.log$/.exec(name)?.[1] ?? [],
    )
  } catch {
    return []
  }
}
