/** The commands that read or use a running marketplace: the prompts of its people, and the feed. */
import { type Command, Option } from 'commander'
import { stateFolder } from '../platform/terminal/state-folder.ts'
import type { ServerFlags } from '../roles/cli/run.ts'
import { existingCluster } from '../cluster/cluster.ts'
import { findCurrency, findPortals, findServers } from '../cluster/servers.ts'

export function addPromptCommands(program: Command): void {
  /** Only the role's own program knows its commands and flags. */
  const add = (role: string, run: (words: string[], stateDir: string) => Promise<number>) =>
    program
      .command(role)
      .description(`open the ${role}'s prompt, or run one of its commands`)
      .helpOption(false)
      .allowUnknownOption()
      .passThroughOptions()
      .argument('[words...]')
      .action(async (words: string[]) => {
        process.exitCode = await run(words, stateFolder())
      })
  for (const role of ['seller', 'buyer'] as const) {
    add(role, async (words, stateDir) => {
      const { runCli } =
        role === 'seller' ? await import('../seller/cli.ts') : await import('../buyer/cli.ts')
      const locate = (flags: ServerFlags) => findServers(role, flags)
      return await runCli(words, { locate, findCurrency, stateDir })
    })
  }
  add('till', async (words, stateDir) => {
    const { runCli } = await import('../till/cli/run.ts')
    return await runCli(words, { locate: (flags) => findServers('seller', flags), stateDir })
  }).description("open the prompt of a store's till, or run one of its commands")
  add('partner', async (words, stateDir) => {
    const { runCli } = await import('../portals/cli/run.ts')
    return await runCli(words, { locate: findPortals, stateDir })
  })
}

export function addFeedCommand(addClusterCommand: (name: string, says: string) => Command): void {
  addClusterCommand(
    'feed',
    'print all that the marketplace has, then each change, as lines of JSON',
  )
    .addOption(new Option('--new', 'only what happens from now on').conflicts('cursor'))
    .option('--cursor <cursor>', 'go on after a cursor that it has printed')
    .addHelpText('after', '\nExit code 5: the cursor is too old. See docs/integrating/feed.md.')
    .action(async (flags) => {
      const { printFeed } = await import('../operator/feed/print-feed.ts')
      const cursor = flags.new ? 'now' : (flags.cursor ?? '')
      process.exitCode = await printFeed(existingCluster(flags.dataDir), cursor)
    })
}
