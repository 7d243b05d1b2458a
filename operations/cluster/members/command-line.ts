/** The commands and flags of `./agora members`. */
import { type Command, InvalidArgumentError, Option } from 'commander'
import { type HostPort, type Member, parseMember } from '../../../common/host-port.ts'
import { type MemberId, memberId } from '../../../common/member.ts'
import {
  groupNumbers,
  productGroupName,
  productGroupOf,
  SLOTS,
} from '../../../common/product-groups.ts'
import { identityPattern } from '../../../platform/rpc/members/pin.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import {
  aboutProducts,
  customersOf,
  existingCluster,
  operatorCluster,
  productsOf,
} from '../cluster.ts'
import { dataDirOption, outputOption, parseAddress, parseCount } from '../flags.ts'
import { membersVariable, type ReplicaGroup } from '../plan.ts'
import type { Changing } from './change-members.ts'

const showHelp = `
Exit code: 0 the group takes writes, 1 it does not.`

const changeHelp = `
The command reports progress until the change is finished. If it is interrupted, the group
continues by itself, and repeating the command does the rest.
Exit codes: 0 done, 1 refused or failed, 2 wrong usage, 4 no such member, 5 already a member,
7 not reachable, or not finished in time.`

const adoptHelp = `
A machine calls only the group that it has pinned. After a restore, run this on each machine
that has kept its data directory. Running servers follow.
Exit codes: 0 done, 1 several groups answer or it failed, 2 wrong usage, 4 no such group,
5 that group does not belong to the other parts, 7 no group answers.`

type Commands = typeof import('./change-members.ts')

type Flags = {
  readonly dataDir: string
  readonly wait: boolean
  readonly timeout: number
}

export function addMembersCommands(program: Command): void {
  const members = program
    .command('members')
    .description('show the members of a database group; add, remove or replace members')
    .addHelpText(
      'after',
      '\nTo change a group: ./agora members customers --help, ./agora members products --help\n' +
        'Further products groups are called products2, products3 and so on.',
    )
  for (const group of ['customers' as const, ...groupNumbers(SLOTS).map(productGroupName)]) {
    const parent = addShow(members, group)
    addChanges(parent, group)
    addAdopt(parent, group)
  }
}

function addChanges(parent: Command, groupName: ReplicaGroup['name']): void {
  const isCustomers = groupName === 'customers'
  const addChange = (name: string, description: string): Command =>
    parent
      .command(name)
      .description(description)
      .option('--no-wait', 'return once the group has agreed, before the change is finished')
      .option('--timeout <seconds>', 'how long to wait until it is finished', parseCount, 600)
      .addOption(dataDirOption())
      .addHelpText('after', changeHelp)
  const run = async (
    { dataDir, wait, timeout }: Flags,
    command: (commands: Commands, changing: Changing) => Promise<number>,
  ): Promise<void> => {
    const waiting = { wait, timeoutMs: timeout * 1_000 }
    const cluster = aboutProducts(operatorCluster(dataDir), productGroupOf(groupName))
    const replicas = isCustomers ? customersOf(cluster) : productsOf(cluster)
    if (cluster.config.engines[replicas.kind] === 'postgres') {
      process.stderr.write(`${sharingMembers(replicas)}\n`)
      process.exitCode = exitCodes.error
      return
    }
    const commands = await import('./change-members.ts')
    const { connectToCustomers, connectToProducts } = await import('../groups/connections.ts')
    using group = isCustomers ? connectToCustomers(cluster) : connectToProducts(cluster)
    process.exitCode = await command(commands, { cluster, replicas, group, waiting })
    if (process.exitCode !== exitCodes.ok) return
    const { rememberPresentMembers } = await import('../groups/present.ts')
    // It is only a cache. The servers of this machine fill it, too.
    await rememberPresentMembers(cluster.config, replicas).catch(() => {})
  }

  const example = isCustomers ? '5-127.0.0.1:6105' : '5-127.0.0.1:6205'
  addChange('add', 'add a member; also starts its process if it runs on this machine')
    .argument('<member>', `its id and address, such as ${example}`, parseNewMember)
    .addOption(
      new Option('--learner', 'without a vote, until it is promoted').hideHelp(isCustomers),
    )
    .action(
      async (member: Member, { learner = false, ...flags }: Flags & { learner?: boolean }) => {
        if (learner && isCustomers) refuseForCustomers('--learner', noLearners)
        else
          await run(flags, (commands, changing) =>
            commands.addMember(changing, member, { learner }),
          )
      },
    )
  addChange('remove', 'remove a member, running or not, and stop its process')
    .argument('<id>', 'the member', parseId)
    .option('--purge', 'also delete its data, without asking')
    .action((id: MemberId, flags: Flags & { purge?: boolean }) =>
      run(flags, (commands, changing) =>
        commands.removeMember(changing, id, { purge: flags.purge === true }),
      ),
    )
  addChange('replace', 'admit a member again after it has lost its disk, or at a new address')
    .argument('<id>', 'the member', parseId)
    .option('--address <host:port>', 'its new address, if it has one', parseAddress)
    .action((id: MemberId, flags: Flags & { address?: HostPort }) =>
      run(flags, (commands, changing) => commands.replaceMember(changing, id, flags.address)),
    )
  if (isCustomers) {
    addUnsupportedCommands(parent)
    return
  }
  addChange('promote', 'give a learner a vote')
    .argument('<id>', 'the member', parseId)
    .action((id: MemberId, flags: Flags) =>
      run(flags, (commands, changing) => commands.promoteMember(changing, id)),
    )
  addChange('transfer-leadership', 'make another member the leader')
    .option('--to <id>', 'the new leader; default: the member with the most recent log', parseId)
    .action((flags: Flags & { to?: MemberId }) =>
      run(flags, (commands, changing) => commands.transferLeadership(changing, flags.to)),
    )
}

/**
 * Why the members of a group whose engine is `postgres` cannot be changed, and what to do instead.
 */
function sharingMembers({ kind, name }: ReplicaGroup): string {
  return (
    `The processes of this group share a PostgreSQL (${kind.toUpperCase()}_ENGINE). They are no members that could be\n` +
    `changed: start and stop them as you like, and list them in ${membersVariable(name)}.`
  )
}

const noLearners = 'It has no learners: a new member gets its vote once it has caught up.'

const reasons: Readonly<Record<string, string>> = {
  promote: noLearners,
  'transfer-leadership':
    'This group has no leader: its members take turns in numbering the messages.',
}

function refuseForCustomers(what: string, reason: string): void {
  process.stderr.write(`The customers group does not support \`${what}\`. ${reason}\n`)
  process.exitCode = exitCodes.error
}

/** Changes that a group does not have. Each is refused with the reason and what to do instead. */
export function addUnsupportedCommands(customers: Command): void {
  for (const [name, reason] of Object.entries(reasons)) {
    customers
      .command(name, { hidden: true })
      .argument('[words...]')
      .allowUnknownOption()
      .action(() => refuseForCustomers(name, reason))
  }
}

function addAdopt(parent: Command, groupName: ReplicaGroup['name']): void {
  parent
    .command('adopt')
    .description("move this machine's servers to another group, such as a restored one")
    .argument('[identity]', 'of that group; default: the only one that answers', parseIdentity)
    .addOption(dataDirOption())
    .addHelpText('after', adoptHelp)
    .action(async (identity: string | undefined, { dataDir }: Pick<Flags, 'dataDir'>) => {
      const { adoptGroup } = await import('./adopt.ts')
      const { onMachine } = await import('../groups/present.ts')
      const { misfitInPlace } = await import('../groups/parts.ts')
      // A machine of servers has only their part of the secret.
      const cluster = aboutProducts(existingCluster(dataDir), productGroupOf(groupName))
      const group = groupName === 'customers' ? customersOf(cluster) : productsOf(cluster)
      process.exitCode = await adoptGroup(
        onMachine(cluster.config, group),
        group,
        identity,
        (members) => misfitInPlace(cluster, { name: groupName, members }),
      )
    })
}

function addShow(members: Command, group: ReplicaGroup['name']): Command {
  const number = productGroupOf(group)
  return members
    .command(group, { hidden: number > 1 })
    .description(`show the members of the ${group} group`)
    .enablePositionalOptions()
    .addOption(outputOption())
    .option('--json', 'the same as -o json')
    .option('--watch', 'repeat every second')
    .addOption(dataDirOption())
    .addHelpText('after', showHelp)
    .action(async ({ dataDir, output, json, watch }) => {
      const { showMembers } = await import('./show.ts')
      const cluster = aboutProducts(operatorCluster(dataDir), number)
      const options = { json: json === true || output === 'json', watch: watch === true }
      process.exitCode = await showMembers(
        cluster,
        group === 'customers' ? group : 'products',
        options,
      )
    })
}

function parseNewMember(text: string): Member {
  const member = parseMember(text)
  if (member === undefined) throw new InvalidArgumentError('Expected id-host:port.')
  return member
}

function parseIdentity(text: string): string {
  if (!identityPattern.test(text)) throw new InvalidArgumentError('Expected 12 hex digits.')
  return text
}

function parseId(text: string): MemberId {
  if (!/^\d{1,2}$/.test(text)) throw new InvalidArgumentError('Expected the id of a member.')
  return memberId(Number(text))
}
