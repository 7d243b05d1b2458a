/** `./agora metrics` and `./agora cluster-page`: small servers that show how a cluster is doing. */
import { type Command, Option } from 'commander'
import { say } from '../../../roles/cli/output.ts'
import { existingCluster } from '../cluster.ts'
import { addClusterCommand, parseAddress } from '../flags.ts'

export function addMonitoringCommands(program: Command): void {
  addClusterCommand(
    program,
    'metrics',
    'let Prometheus read the metrics of all processes, until Ctrl-C',
  )
    .addOption(listenOption('host:port for Prometheus', '127.0.0.1:9464'))
    .addHelpText('after', '\nSee docs/operating/monitoring.md.')
    .action(async ({ dataDir, listen }) => {
      const { serveMetrics } = await import('./serve-metrics.ts')
      await serveMetrics(existingCluster(dataDir), listen)
      await new Promise(() => undefined)
    })

  addClusterCommand(
    program,
    'cluster-page',
    'serve a page that shows all database groups at work, until Ctrl-C',
  )
    .addOption(listenOption('host:port for browsers', '127.0.0.1:9465'))
    .addHelpText(
      'after',
      '\nIt only watches. The page of ./agora up also has buttons. See docs/using/pages.md.',
    )
    .action(async ({ dataDir, listen: address }) => {
      const { serveClusterPage } = await import('../page/server.ts')
      const page = await serveClusterPage(existingCluster(dataDir), { address, hasControls: false })
      say(`The cluster page is at ${page.url}`)
      await new Promise(() => undefined)
    })
}

function listenOption(description: string, fallback: string): Option {
  return new Option('--listen <address>', description)
    .argParser(parseAddress)
    .default(parseAddress(fallback), fallback)
}
