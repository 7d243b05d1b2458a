/** `./agora secret` and `./agora payment-key`: print what is derived from the cluster's secret. */
import type { Command } from 'commander'
import { paymentTls } from '../../../payment-soap/config.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { write } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { existingCluster } from '../cluster.ts'
import { addClusterCommand, parseGroup } from '../flags.ts'
import type { Group } from '../plan.ts'

export function addSecretCommands(program: Command): void {
  addClusterCommand(
    program,
    'secret',
    'print the part of the secret that the processes of a group need',
  )
    .argument(
      '<group>',
      'seller, buyer, customers, products, payment, portals or monitoring',
      (text) => (text === 'monitoring' ? text : parseGroup(text)),
    )
    .addHelpText(
      'after',
      '\nFor a machine that runs only this group: set it there as CLUSTER_SECRET.\n' +
        'The one for monitoring is enough for ./agora metrics and ./agora cluster-page.',
    )
    .action((group: Group | 'monitoring', { dataDir }) =>
      write('stdout', `${secretFor(group, existingCluster(dataDir).config.clusterSecret)}\n`),
    )

  addClusterCommand(
    program,
    'payment-key',
    'print the key that callers of the payment service need',
  )
    .addHelpText(
      'after',
      '\nCallers send it in the header X-Api-Key. See docs/integrating/payment.md.',
    )
    .option('--ca', 'print the authority that signed its certificate instead')
    .action(({ dataDir, ca }) => {
      const { payment, paymentUrl, tls } = existingCluster(dataDir).config
      if (!ca) return write('stdout', `${payment.apiKey}\n`)
      const found = paymentTls(paymentUrl, tls, payment.clusterSecret)
      if (found === undefined)
        throw new UsageError(
          'The payment service does not encrypt: PAYMENT_URL begins with http://.',
        )
      write('stdout', found.trusted.ca)
    })
}
