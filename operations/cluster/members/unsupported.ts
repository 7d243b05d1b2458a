/** Changes that a group does not have. Each is refused with the reason and what to do instead. */
import type { Command } from 'commander'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { membersVariable, type ReplicaGroup } from '../plan.ts'

export function sharingMembers({ kind, name }: ReplicaGroup): string {
  return (
    `The processes of this group share a PostgreSQL (${kind.toUpperCase()}_ENGINE). They are no members that could be\n` +
    `changed: start and stop them as you like, and list them in ${membersVariable(name)}.`
  )
}

export const noLearners = 'It has no learners: a new member gets its vote once it has caught up.'

const reasons: Readonly<Record<string, string>> = {
  promote: noLearners,
  'transfer-leadership':
    'This group has no leader: its members take turns in numbering the messages.',
}

export function refuseForCustomers(what: string, reason: string): void {
  process.stderr.write(`The customers group does not support \`${what}\`. ${reason}\n`)
  process.exitCode = exitCodes.error
}

export function addUnsupportedCommands(customers: Command): void {
  for (const [name, reason] of Object.entries(reasons)) {
    customers
      .command(name, { hidden: true })
      .argument('[words...]')
      .allowUnknownOption()
      .action(() => refuseForCustomers(name, reason))
  }
}
