/** The commands `./agora settle` and `./agora replace-ledger`. */
import type { Command } from 'commander'
import { operatorCluster } from '../cluster/cluster.ts'
import { addClusterCommand } from '../cluster/flags.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { say } from '../../roles/cli/output.ts'

const help = `
It never gives back money for goods that may have been delivered. See docs/operating/salvage.md.
Exit codes: 0 done, 2 refused, 5 something is left to you, 7 a replica, a partner or a payment
provider does not answer.`

export function addSettleCommand(program: Command): void {
  addClusterCommand(program, 'settle', 'after a restore: make purchases, stock and payments agree')
    .option('--json', 'print the report as JSON')
    .option(
      '--void <checkout>',
      'give back a second payment at Stripe, which its purchase does not have; can be repeated',
      (id, earlier: string[] = []) => [...earlier, id],
    )
    .addHelpText('after', help)
    .action(async ({ dataDir, json = false, void: unwanted = [] }) => {
      const { settle } = await import('./settle.ts')
      const { withPresentMembers } = await import('../cluster/groups/present.ts')
      try {
        const cluster = await withPresentMembers(operatorCluster(dataDir))
        const { named, skipped } = await settle(cluster, {
          json,
          unwanted,
          isRecorded: true,
        })
        const ofRest = skipped.length > 0 ? exitCodes.unavailable : exitCodes.ok
        process.exitCode = named.length > 0 ? exitCodes.conflict : ofRest
      } catch (error) {
        report(error)
      }
    })
}

const ledgerHelp = `
For a ledger of the mock payment service that is damaged, empty, older or of another marketplace.
Run it on the machine of that service. See docs/operating/members.md.
Exit codes: 0 done, 2 refused, 7 a group or the payment service does not answer.`

export function addReplaceLedgerCommand(program: Command): void {
  addClusterCommand(program, 'replace-ledger', "go on after the loss of the mock's ledger")
    .option('--yes', 'do not ask')
    .addHelpText('after', ledgerHelp)
    .action(async ({ dataDir, yes = false }) => {
      const { replaceLedger } = await import('./replace-ledger.ts')
      const { withPresentMembers } = await import('../cluster/groups/present.ts')
      const cluster = await withPresentMembers(operatorCluster(dataDir))
      await replaceLedger(cluster, { yes }).catch(report)
    })
}

function report(error: unknown): void {
  if (!(error instanceof AppError)) throw error
  say(error.message)
  process.exitCode = isRetryable(error) ? exitCodes.unavailable : exitCodes.error
}
