/** The flags of `./agora refuse`, `block` and `unblock`. */
import { type Command, InvalidArgumentError } from 'commander'
import { operatorCluster } from '../cluster.ts'
import { addClusterCommand } from '../flags.ts'

const help = `
The entry then has no effect, and a repeat of its request gets REQUEST_REFUSED. A corrected build
needs no refusal. See docs/operating/halts.md.
Exit codes: 0 done, 1 it cannot be refused, 2 wrong usage, 7 too few members answer.`

const blockHelp = `
Such requests then get REQUEST_REFUSED, and cannot halt the group. The block ends by itself when the
members run another build. See docs/operating/halts.md.
Exit codes: 0 done, 1 it cannot be blocked, 2 wrong usage, 7 too few members answer.`

const groups = 'customers, products, products2, ...'

export function addRefuseCommand(program: Command): void {
  addClusterCommand(program, 'refuse', 'let a halted group go on without the entry that stops it')
    .argument('<group>', groups)
    .argument('<position>', 'of the entry, as ./agora status names it', parsePosition)
    .option('--yes', 'do not ask, even if a member is away')
    .option('--accept-loss', 'do not ask, even if a member was removed, replaced or wiped since')
    .addHelpText('after', help)
    .action(async (group: string, position: string, { dataDir, yes = false, acceptLoss }) => {
      const { refuseEntry } = await import('./refuse.ts')
      process.exitCode = await refuseEntry(operatorCluster(dataDir), {
        group,
        position,
        yes,
        acceptLoss,
      })
    })
  addBlockCommand(
    program,
    'block',
    'keep a type of command that halts a group out of its log',
  ).addHelpText('after', blockHelp)
  addBlockCommand(program, 'unblock', 'end a block')
}

function addBlockCommand(program: Command, name: 'block' | 'unblock', summary: string): Command {
  return addClusterCommand(program, name, summary)
    .argument('<group>', groups)
    .argument('<type>', 'of the command, as ./agora status names it')
    .action(async (group: string, type: string, { dataDir }) => {
      const { changeBlock } = await import('./block.ts')
      const wanted = { group, type, isBlocked: name === 'block' }
      process.exitCode = await changeBlock(operatorCluster(dataDir), wanted)
    })
}

function parsePosition(text: string): string {
  if (/^[1-9]\d*(\.[1-9]\d*)?$/.test(text)) return text.replace(/\.1$/, '')
  throw new InvalidArgumentError('Expected a position such as 1234 or 1234.2.')
}
