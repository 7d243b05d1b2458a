/** The flags of `./agora refuse`. */
import { type Command, InvalidArgumentError } from 'commander'
import { operatorCluster } from '../cluster.ts'
import { addClusterCommand } from '../flags.ts'

const help = `
The entry then has no effect, and a repeat of its request gets REQUEST_REFUSED. A corrected build
needs no refusal. See docs/operating/halts.md.
Exit codes: 0 done, 1 it cannot be refused, 2 wrong usage, 7 too few members answer.`

export function addRefuseCommand(program: Command): void {
  addClusterCommand(program, 'refuse', 'let a halted group go on without the entry that stops it')
    .argument('<group>', 'customers, products, products2, ...')
    .argument('<position>', 'of the entry, as ./agora status names it', parsePosition)
    .option('--yes', 'do not ask, even if a member is away')
    .addHelpText('after', help)
    .action(async (group: string, position: string, { dataDir, yes = false }) => {
      const { refuseEntry } = await import('./refuse.ts')
      process.exitCode = await refuseEntry(operatorCluster(dataDir), { group, position, yes })
    })
}

function parsePosition(text: string): string {
  if (/^[1-9]\d*(\.[1-9]\d*)?$/.test(text)) return text.replace(/\.1$/, '')
  throw new InvalidArgumentError('Expected a position such as 1234 or 1234.2.')
}
