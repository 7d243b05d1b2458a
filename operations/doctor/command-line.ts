/** The flags of `./agora doctor`. */
import type { Command } from 'commander'
import { write } from '../../platform/terminal/style.ts'
import { plannedCluster } from '../cluster/cluster.ts'
import { addClusterCommand } from '../cluster/flags.ts'

export function addDoctorCommand(program: Command): void {
  addClusterCommand(
    program,
    'doctor',
    'check this machine and the cluster, and say how to solve problems',
  )
    .option('--json', 'print the results as JSON')
    .addHelpText('after', '\nExit code: 0, or 1 if there are errors.')
    .action(async ({ dataDir, json }) => {
      const { checkAll } = await import('./doctor.ts')
      const { doctorExitCode, formatFindings } = await import('../cluster/preflight/finding.ts')
      const { toleratesFile } = await import('../cluster/settings/mistakes.ts')
      const findings = await checkAll(plannedCluster(dataDir, toleratesFile))
      const text = json === true ? JSON.stringify(findings) : formatFindings(findings)
      write('stdout', `${text}\n`)
      process.exitCode = doctorExitCode(findings)
    })
}
