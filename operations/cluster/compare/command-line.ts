/** The flags of `./agora compare`. */
import type { Command } from 'commander'
import { operatorCluster } from '../cluster.ts'
import { addClusterCommand } from '../flags.ts'

const help = `
The replicas do this by themselves, with 1 % of a core. This command does not wait for the result:
./agora status shows it. See docs/operating/troubleshooting.md.
Exit codes: 0 begun, 1 nothing can be compared, 2 wrong usage, 7 a group is not available.`

export function addCompareCommand(program: Command): void {
  addClusterCommand(program, 'compare', 'let the replicas compare all their rows now')
    .option('--background', 'begin the usual slow pass, instead of reading at full speed')
    .addHelpText('after', help)
    .action(async ({ dataDir, background = false }) => {
      const { compareGroups } = await import('./compare.ts')
      process.exitCode = await compareGroups(operatorCluster(dataDir), { inBackground: background })
    })
}
