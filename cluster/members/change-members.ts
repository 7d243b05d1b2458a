/** `./agora members products add|promote|remove|replace|transfer-leadership`, step by step. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { formatHostPort, type HostPort, type Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import { ConfigError } from '../../platform/config-reader.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import {
  belongsToGroup,
  memberOf,
  type RaftGroupStatus,
  type RaftMemberStatus,
} from '../../replication/operator/raft-status.ts'
import { say } from '../../roles/cli/output.ts'
import { type Cluster, productsOf } from '../cluster.ts'
import { formatMembers } from '../member-changes.ts'
import { runningSupervisor } from '../processes/running.ts'
import type { ProductsConnection } from './group.ts'
import {
  canRunHere,
  deleteReplicaData,
  processName,
  type StartResult,
  startMember,
  stopMember,
} from './member-process.ts'
import { change, type WaitOptions } from './request-change.ts'

export type Changing = {
  readonly cluster: Cluster
  readonly group: ProductsConnection
  readonly waiting: WaitOptions
}

/** Each command resolves with the exit code. */
export async function addMember(
  { cluster, group, waiting }: Changing,
  member: Member,
  { learner }: { readonly learner: boolean },
): Promise<ExitCode> {
  const { id } = member
  const view = await group.look()
  if (belongsToGroup(view, id)) {
    const { role, address } = memberOf(view, id) ?? {}
    say(`Member ${id} already belongs to the group, as a ${role} at ${address}.`)
    say(`If it has lost its disk: ./agora members ${productsOf(cluster).name} replace ${id}`)
    return exitCodes.conflict
  }
  const start = await ensureRunning(cluster, group, member)
  if (start.kind === 'failed') return failed(start.reason)
  const hint =
    `Member ${id} at ${formatHostPort(member)} does not ask for admission. See its log. It needs ` +
    `${productsOf(cluster).variable} with itself and the other members, and the ` +
    `CLUSTER_SECRET of the cluster.`
  const joining = { hint, timeoutMs: joinTimeoutMs(start) }
  const outcome = await change(group, { kind: 'add', member, learner }, { ...waiting, joining })
  if (outcome.kind === 'refused' && start.kind === 'started') {
    await start.undo()
    say(`${processName(cluster, id)} was stopped again.`)
  }
  if (outcome.kind === 'done') say(restartServers(productsOf(cluster).variable))
  return outcome.exitCode
}

export async function promoteMember(
  { cluster, group, waiting }: Changing,
  id: MemberId,
): Promise<ExitCode> {
  if (isUnknown(await group.look(), id)) return noSuchMember(cluster, id)
  return (await change(group, { kind: 'promote', id }, waiting)).exitCode
}

export async function removeMember(
  { cluster, group, waiting }: Changing,
  id: MemberId,
  { purge }: { readonly purge: boolean },
): Promise<ExitCode> {
  const view = await group.look()
  const member = memberOf(view, id)
  if (member === undefined || (member.role === 'removed' && member.address === '')) {
    return noSuchMember(cluster, id)
  }
  if (isUnknown(view, id)) say(`Member ${id} does not belong to the group.`)
  else {
    const outcome = await change(group, { kind: 'remove', id }, waiting)
    if (outcome.kind !== 'done') return outcome.exitCode
  }
  return await stopRemovedMember(cluster, id, { purge })
}

export async function replaceMember(
  { cluster, group, waiting }: Changing,
  id: MemberId,
  address: HostPort | undefined,
): Promise<ExitCode> {
  const view = await group.look()
  const name = processName(cluster, id)
  const member = memberOf(view, id)
  if (member === undefined || isUnknown(view, id)) return noSuchMember(cluster, id)
  if (address === undefined && isHealthy(view, member)) {
    say(`Member ${id} is healthy: it runs and has its data. There is nothing to replace.`)
    say(`To try how a lost disk is replaced: ./agora restart ${name} --wipe`)
    return exitCodes.error
  }
  const start = address && (await ensureRunning(cluster, group, { id, ...address }))
  if (start?.kind === 'failed') return failed(start.reason)
  const where = address === undefined ? member.address : formatHostPort(address)
  const how =
    runningSupervisor(cluster.directory) === undefined
      ? `start it at ${where} with an empty data directory`
      : `./agora restart ${name} --wipe`
  const hint = `Member ${id} must run with an empty disk before it can be replaced: ${how}`
  const joining = { hint, timeoutMs: joinTimeoutMs(start) }
  const outcome = await change(group, { kind: 'replace', id, address }, { ...waiting, joining })
  if (outcome.kind === 'refused' && start?.kind === 'started') {
    await start.undo()
    say(`${name} runs at its old address again.`)
  }
  if (outcome.kind === 'done' && address !== undefined)
    say(restartServers(productsOf(cluster).variable))
  return outcome.exitCode
}

export async function transferLeadership(
  { cluster, group, waiting }: Changing,
  to: MemberId | undefined,
): Promise<ExitCode> {
  const view = await group.look()
  if (to !== undefined && isUnknown(view, to)) return noSuchMember(cluster, to)
  if (to !== undefined && view.leader === to) {
    say(`Member ${to} is already the leader.`)
    return exitCodes.ok
  }
  return (await change(group, { kind: 'transfer', to }, waiting)).exitCode
}

/**
 * Whether the member runs with the disk that the group knows, and no other process asks for
 * admission under its id.
 */
function isHealthy({ outsiders }: RaftGroupStatus, member: RaftMemberStatus): boolean {
  const { id, role, state, outside, problem } = member
  const isHeard = role === 'leader' || state === 'replicate' || state === 'probe'
  return isHeard && outside === undefined && problem === '' && !outsiders.includes(id)
}

const restartServers = (variable: string): string =>
  `The servers call the members that ${variable} contained when they were started.\n` +
  'To make them call this member, too, restart them one after the other.\n' +
  `On several machines, change ${variable} first.`

/** A new process first creates a PostgreSQL cluster. On a busy machine that takes many seconds. */
function joinTimeoutMs(start: StartResult | undefined): number {
  return start?.kind === 'started' ? 60_000 : 10_000
}

function failed(reason: string): ExitCode {
  say(reason)
  return exitCodes.error
}

/** False without a leader: the members are not known then, and the group checks the request. */
function isUnknown(view: RaftGroupStatus, id: MemberId): boolean {
  return view.leader !== undefined && !belongsToGroup(view, id)
}

function noSuchMember(cluster: Cluster, id: MemberId): ExitCode {
  say(`There is no member ${id}. To list the members: ./agora members ${productsOf(cluster).name}`)
  return exitCodes.notFound
}

/** Starts the member if it can run here. If not, tells the user to start it. */
async function ensureRunning(
  cluster: Cluster,
  group: ProductsConnection,
  member: Member,
): Promise<StartResult> {
  group.operator.addAddress(member)
  const answers = await group.operator.askAll()
  const there = answers.find(({ host, port }) => host === member.host && port === member.port)
  if (there?.report?.self === member.id) return { kind: 'already running' }
  if (!(await canRunHere(cluster, member))) {
    return { kind: 'failed', reason: howToStart(cluster, member, there?.problem) }
  }
  try {
    const start = await startMember(cluster, member)
    const name = processName(cluster, member.id)
    if (start.kind === 'started')
      say(`Started ${name}. Its log: ${cluster.directory.logPath(name)}`)
    return start
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return { kind: 'failed', reason: error.message }
  }
}

function howToStart(cluster: Cluster, member: Member, problem = ''): string {
  const others = productsOf(cluster).members.filter(({ id }) => id !== member.id)
  const members = formatMembers([...others, member].sort((a, b) => a.id - b.id))
  return [
    `No member ${member.id} runs at ${formatHostPort(member)}${problem && ` (${problem})`}.`,
    'Start it on its machine, with an empty data directory, then repeat this command:',
    `  ${productsOf(cluster).variable}=${members} \\`,
    '    CLUSTER_SECRET=… ./agora start-server-group products',
  ].join('\n')
}

async function stopRemovedMember(
  cluster: Cluster,
  id: MemberId,
  { purge }: { readonly purge: boolean },
): Promise<ExitCode> {
  const name = processName(cluster, id)
  const { directory } = cluster
  if (runningSupervisor(directory) === undefined || directory.findProcess(name) === undefined) {
    const { variable, members } = productsOf(cluster)
    const rest = formatMembers(members.filter((member) => member.id !== id))
    say(`Stop ${name} on its machine, and set ${variable}=${rest} on all machines.`)
    return exitCodes.ok
  }
  if (!(await stopMember(cluster, id))) {
    say(`${name} does not stop. Its data is kept. Its log: ${directory.logPath(name)}`)
    return exitCodes.error
  }
  say(`Stopped ${name}.`)
  const path = join(directory.path, name)
  if (!existsSync(path)) return exitCodes.ok
  if (purge || (await confirmDeletion(path))) {
    await deleteReplicaData(cluster, name)
    say(`Deleted its data in ${path}.`)
  } else say(`Its data is kept in ${path}.`)
  return exitCodes.ok
}

async function confirmDeletion(path: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) return false
  const { confirm } = await import('@inquirer/prompts')
  return await confirm(
    { message: `Delete its data in ${path}?`, default: false },
    { output: process.stderr },
  )
}
