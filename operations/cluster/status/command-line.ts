/** The flags of `./agora status`. */
import type { Command } from 'commander'
import { existingCluster } from '../cluster.ts'
import { addClusterCommand, outputOption, parseCount } from '../flags.ts'

export function addStatusCommand(program: Command): void {
  addClusterCommand(program, 'status', 'show the state of all processes')
    .addOption(outputOption())
    .option('--watch', 'repeat every two seconds')
    .option(
      '--wait <seconds>',
      'first wait until every process works, for at most this long',
      parseCount,
    )
    .addHelpText(
      'after',
      '\nExit code: 0, or the sum of: 1 a database group takes no writes, 2 a buyer server is down,\n' +
        '4 a seller server is down, 8 the payment service is down, 16 --wait has waited in vain,\n' +
        '32 a portal is down. Without a cluster: 15.',
    )
    .action(async ({ dataDir, output, watch, wait }) => {
      const { nothingWorks, readStatus, statusExitCode } = await import('./status.ts')
      const { formatStatus } = await import('./format-status.ts')
      const { printResult } = await import('./print.ts')
      const { untilWhole } = await import('./problems.ts')
      const { warnedStatus } = await import('./warned.ts')
      const { toleratesFile, warnOfMistakes } = await import('../settings/mistakes.ts')
      // Also if there is no cluster.
      process.exitCode = nothingWorks
      const cluster = existingCluster(dataDir, toleratesFile)
      warnOfMistakes(cluster)
      const read = () => readStatus(cluster)
      const waited = wait === undefined ? undefined : await untilWhole(read, wait * 1_000)
      const incomplete = waited?.isWhole === false ? 16 : 0
      const seen = watch ? undefined : waited?.status
      const look = async (width: number | undefined) => {
        const status = await warnedStatus(cluster, seen)
        const text = output === 'json' ? JSON.stringify(status) : formatStatus(status, width)
        return { text, exitCode: statusExitCode(status) | incomplete }
      }
      process.exitCode = await printResult(look, { everyMs: watch ? 2_000 : undefined })
    })
}
