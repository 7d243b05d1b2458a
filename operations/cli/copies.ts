/** The commands `./agora confirm-move` and `./agora rehearse`. */
import type { Command } from 'commander'
import { UsageError } from '../../roles/cli/failures.ts'
import { addClusterCommand } from '../cluster/flags.ts'

const help = '\nSee docs/reference/restore.md.\nExit codes: 0 done, 2 refused.'

export function addCopyCommands(program: Command): void {
  addClusterCommand(program, 'confirm-move', 'say that a data directory was moved, and is no copy')
    .addHelpText('after', help)
    .action(async ({ dataDir }) => (await import('../restore/copied.ts')).confirmMove(dataDir))
  addClusterCommand(program, 'rehearse', 'cut a copied data directory off from the outside')
    .addHelpText('after', help)
    .action(async ({ dataDir }) => {
      if (dataDir === undefined) throw new UsageError('Name the copy with --data-dir.')
      const { rehearseIn } = await import('../restore/copied.ts')
      rehearseIn(dataDir)
    })
}
