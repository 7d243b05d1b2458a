/** The flags of `./agora feed`. */
import { type Command, Option } from 'commander'
import { existingCluster } from '../../cluster/cluster.ts'
import { addClusterCommand } from '../../cluster/flags.ts'

export function addFeedCommand(program: Command): void {
  addClusterCommand(
    program,
    'feed',
    'print all that the marketplace has, then each change, as lines of JSON',
  )
    .addOption(new Option('--new', 'only what happens from now on').conflicts('cursor'))
    .option('--cursor <cursor>', 'go on after a cursor that it has printed')
    .addHelpText('after', '\nExit code 5: the cursor is too old. See docs/integrating/feed.md.')
    .action(async (flags) => {
      const { printFeed } = await import('./print-feed.ts')
      const cursor = flags.new ? 'now' : (flags.cursor ?? '')
      process.exitCode = await printFeed(existingCluster(flags.dataDir), cursor)
    })
}
