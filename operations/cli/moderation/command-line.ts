/** The commands and flags of `./agora items` and `./agora accounts`. */
import { type Command, Option } from 'commander'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import type { Connection } from '../connection.ts'
import {
  addOfficeCommand,
  addListCommand,
  type OfficeFlags,
  runConnected,
  roleArgument,
} from '../flags.ts'

const items = () => import('./items.ts')
const bucket = () => import('./bucket.ts')
const accounts = () => import('./accounts.ts')
const lookAlikes = () => import('./look-alikes.ts')

const forAuditLog = ['--reason <text>', 'why; only for the record'] as const
const wholeListing = ['--whole-listing', 'also its other variants'] as const

export function addModerationCommands(program: Command): void {
  addItemCommands(
    program
      .command('items')
      .description('see what buyers have reported, hide items, and look after pictures'),
  )
  addAccountCommands(
    program.command('accounts').description('find, approve, suspend and delete accounts'),
  )
}

function addItemCommands(parent: Command): void {
  addOfficeCommand(parent, 'hide <id>', 'take an item off sale, and close its reports')
    .requiredOption('--reason <text>', 'why; its seller sees it')
    .option(...wholeListing)
    .action((id: string, flags) =>
      runConnected(flags, async (connection) => (await items()).hide(connection, id, flags)),
    )
  addOfficeCommand(parent, 'unhide <id>', 'bring a hidden item back as it was')
    .option(...forAuditLog)
    .option(...wholeListing)
    .action((id: string, flags) =>
      runConnected(flags, async (connection) => (await items()).unhide(connection, id, flags)),
    )
  addOfficeCommand(parent, 'show <id>', 'show an item and its reports, also a hidden one').action(
    (id: string, flags) =>
      runConnected(flags, async (connection) => (await items()).show(connection, id)),
  )
  addListCommand(parent, 'list', 'list items, newest first')
    .option('--hidden', 'only the hidden ones')
    .option('--seller <id>', 'only those of the seller with this number', wholeNumber(1))
    .action((flags) =>
      runConnected(flags, async (connection) => (await items()).list(connection, flags)),
    )
  addListCommand(parent, 'reports [id]', 'list the reports that wait, oldest first').action(
    (id: string | undefined, flags) =>
      runConnected(flags, async (connection) => (await items()).reports(connection, id, flags)),
  )
  addOfficeCommand(parent, 'dismiss <id>', 'close the reports of an item, and leave it on sale')
    .option(...forAuditLog)
    .action((id: string, flags) =>
      runConnected(flags, async (connection) => (await items()).dismiss(connection, id, flags)),
    )
  addOfficeCommand(
    parent,
    'clean-pictures',
    'remove GPS positions and other metadata from pictures',
  )
    .option('--dry-run', 'list the pictures that have any, and change nothing')
    .action((flags) =>
      runConnected(flags, async (connection) => (await items()).clean(connection, flags)),
    )
  addBucketCommands(parent)
}

/** The command fails if `work` resolves with false. */
async function runChecking(
  flags: OfficeFlags,
  work: (connection: Connection) => Promise<boolean>,
): Promise<void> {
  let isFine = true
  await runConnected(flags, async (connection) => {
    isFine = await work(connection)
  })
  if (!isFine) process.exitCode = exitCodes.error
}

function addBucketCommands(parent: Command): void {
  addOfficeCommand(parent, 'move-pictures', 'move pictures from the rows into the bucket').action(
    (flags) => runChecking(flags, async (connection) => (await bucket()).move(connection)),
  )
  addOfficeCommand(parent, 'check-pictures', 'name the pictures that the bucket has lost')
    .option('--quick', 'only look for missing ones, without reading them')
    .option('--key <keyfile>', 'put them back from the store of backups, which this file opens')
    .action((flags) =>
      runChecking(flags, async (connection) => (await bucket()).check(connection, flags)),
    )
  addOfficeCommand(parent, 'prune-pictures', 'delete long unused pictures from the bucket')
    .option('--days <n>', 'how long they must have been unused', wholeNumber(0), 30)
    .option('--dry-run', 'count them, and change nothing')
    .option('--take-over', 'after a restore: the other marketplace is gone for good')
    .action((flags) =>
      runConnected(flags, async (connection) => (await bucket()).prune(connection, flags)),
    )
}

function addAccountCommands(parent: Command): void {
  type Work = 'show' | 'suspend' | 'reinstate' | 'approve' | 'refuse' | 'remove'
  const add = (name: string, work: Work, description: string): Command =>
    addOfficeCommand(parent, name, description)
      .addArgument(roleArgument())
      .argument('<username>')
      .action((role, username: string, flags) =>
        runConnected(flags, async (connection) =>
          (await accounts())[work](connection, { role, username }, flags),
        ),
      )

  add('suspend', 'suspend', 'keep an account from buying or selling').requiredOption(
    '--reason <text>',
    'why; its holder sees it',
  )
  add('reinstate', 'reinstate', 'end a suspension, or take a refusal back').option(...forAuditLog)
  addOfficeCommand(parent, 'recover', 'give an account back to a former or unproven email address')
    .addArgument(roleArgument())
    .argument('<username>')
    .argument('<address>', 'one that `accounts show` lists')
    .action((role, username: string, address: string, flags) =>
      runConnected(flags, async (connection) =>
        (await accounts()).recover(connection, { role, username }, address),
      ),
    )
  addListCommand(parent, 'waiting', 'list the new sellers who wait for approval').action((flags) =>
    runConnected(flags, async (connection) => (await accounts()).waiting(connection, flags)),
  )
  add('approve', 'approve', 'let a new seller offer items').option(...forAuditLog)
  add('refuse', 'refuse', 'turn a new seller down').requiredOption(
    '--reason <text>',
    'why; the seller sees it',
  )
  addListCommand(parent, 'look-alikes', 'list the shops whose names look like another').action(
    (flags) =>
      runConnected(flags, async (connection) => (await lookAlikes()).list(connection, flags)),
  )
  addOfficeCommand(parent, 'accept-name <username>', 'take a seller off that list')
    .option(...forAuditLog)
    .action((username: string, flags) =>
      runConnected(flags, async (connection) =>
        (await lookAlikes()).accept(connection, username, flags),
      ),
    )
  addOfficeCommand(parent, 'find <text>', 'find accounts by a name, email address or id').action(
    (text: string, flags) =>
      runConnected(flags, async (connection) => (await accounts()).find(connection, text)),
  )
  addListCommand(parent, 'list', 'list accounts, newest first')
    .addArgument(roleArgument())
    .option('--suspended', 'only the suspended ones')
    .action((role, flags) =>
      runConnected(flags, async (connection) => (await accounts()).list(connection, role, flags)),
    )
  add('show', 'show', 'show an account, with its latest purchases, items and orders')
  add(
    'delete',
    'remove',
    'erase an account for good, once its orders have ended and its balance is 0',
  )
    .addOption(new Option('--yes', 'confirm that this cannot be undone').makeOptionMandatory())
    .option(...forAuditLog)
}
