/**
 * Commands that exist for the products group only. For customers, whose members are configured,
 * each is refused with the reason and with what to do instead.
 */
import type { Command } from 'commander'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'

export const sharingMembers =
  'The processes of this group share a PostgreSQL (PRODUCTS_ENGINE). They are no members that could be\n' +
  'changed: start and stop them as you like, and list them in PRODUCT_DBS.'

const fixedMembers =
  'Its members are the ones in CUSTOMER_DBS. A write is acknowledged once a majority of all of them\n' +
  'have it on disk, so the list cannot change while the group runs.'

const reasons: Readonly<Record<string, string>> = {
  add: fixedMembers,
  remove: `${fixedMembers}\nA member that is gone need not be removed: the others continue without it.`,
  promote: fixedMembers,
  replace:
    'Start a member that has lost its disk with an empty one: it fetches the data from the others by\n' +
    'itself. To try it: ./agora wipe customers-N',
  'transfer-leadership':
    'This group has no leader: its members take turns in numbering the messages.',
}

export function addUnsupportedCommands(customers: Command): void {
  for (const [name, reason] of Object.entries(reasons)) {
    customers
      .command(name, { hidden: true })
      .argument('[words...]')
      .allowUnknownOption()
      .action(() => {
        process.stderr.write(`The customers group does not support \`${name}\`. ${reason}\n`)
        process.exitCode = exitCodes.error
      })
  }
  customers.addHelpText(
    'after',
    '\nThe members of this group are configured (CUSTOMER_DBS), and it has no leader. A member that has\n' +
      'lost its disk comes back by itself.',
  )
}
