/** The command `./agora audit`. */
import type { Command } from 'commander'
import { addClusterCommand } from '../cluster/flags.ts'

const help = `
It changes nothing, and trade goes on meanwhile. See docs/operating/audit.md.
Exit codes: 0 no difference, 5 differences, 7 none, but something was skipped: a replica, a partner
or a payment provider does not answer.`

export function addAuditCommand(program: Command): void {
  addClusterCommand(program, 'audit', 'check that payments, purchases, balances and stock agree')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', help)
    .action(async (flags) => {
      const { printAudit } = await import('./print.ts')
      process.exitCode = await printAudit(flags)
    })
}
