/** Starts and stops the process of a member if it runs here, and otherwise tells the user to. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { formatHostPort, isSameAddress, type Member } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { presentSeats } from '../../../replication/operator/present-members.ts'
import {
  leaderAmong,
  type MemberAnswer,
  type MemberReport,
} from '../../../replication/operator/report.ts'
import { say } from '../../../roles/cli/output.ts'
import { formatMembers } from '../directory/member-changes.ts'
import { fail } from '../fail.ts'
import { membersVariable } from '../plan.ts'
import { lastFatalError } from '../processes/last-error.ts'
import { runningSupervisor } from '../processes/running.ts'
import type { ChangeableGroup } from './changeable.ts'
import {
  canRunHere,
  deleteReplicaData,
  hasLeftData,
  type LocalGroup,
  processName,
  startMember,
  type StartResult,
  stopMember,
  whyCannotStart,
} from './member-process.ts'

const answerTimeoutMs = 60_000

/** Changes nothing. Resolves with what makes the member run, or with the reason why it cannot. */
export async function prepareStart(
  local: LocalGroup,
  { operator }: ChangeableGroup,
  member: Member,
): Promise<string | (() => Promise<StartResult>)> {
  operator.addAddress(member)
  const answers = await operator.askAll()
  const there = answers.find((answer) => isSameAddress(answer, member))
  const seats = presentSeats(answers, local.replicas.members)
  const unfit = (answer: MemberAnswer | undefined): string | undefined =>
    whyUnfit(
      answer,
      processName(local, member.id),
      seats?.some(({ id }) => id === member.id),
    )
  const unfitNow = unfit(there)
  if (unfitNow !== undefined) return unfitNow
  if (there?.report?.self === member.id) return async () => ({ kind: 'already running' })
  if (!(await canRunHere(local.cluster, member))) {
    return howToStart(local, seats ?? local.replicas.members, member, there?.problem)
  }
  const wasOutsider = answers.some(({ report }) =>
    report?.protocolDetails.outsiders.some(({ id }) => id === member.id),
  )
  const start = async (): Promise<StartResult> => {
    const name = processName(local, member.id)
    const hasData = existsSync(join(local.cluster.directory.path, name))
    const result = await startMember(local, member)
    if (result.kind !== 'started') return result
    say(`Started ${name}. Its log: ${local.cluster.directory.logPath(name)}`)
    // Until the new process asks, the leader would give the seat to the disk of the former one.
    if (!wasOutsider && !hasData) return result
    const first = await firstAnswer(local, operator, member)
    const reason = typeof first === 'string' ? `${name} does not start: ${first}` : unfit(first)
    if (reason === undefined) return result
    await result.undo()
    say(`${name} was stopped again.`)
    return { kind: 'failed', reason }
  }
  return (await whyCannotStart(local, member)) ?? start
}

/** Waits for a process that has just been started. A text is the error with which it has ended. */
async function firstAnswer(
  local: LocalGroup,
  operator: ChangeableGroup['operator'],
  member: Member,
): Promise<MemberAnswer | string | undefined> {
  const { directory } = local.cluster
  const name = processName(local, member.id)
  const restarts = (): number => directory.findProcess(name)?.restarts ?? 0
  const restartsBefore = restarts()
  let first: MemberAnswer | string | undefined
  const isKnown = async (): Promise<boolean> => {
    const answers = await operator.askAll()
    const answer = answers.find((one) => isSameAddress(one, member))
    if (answer?.isStranger || (answer?.report && !isMistaken(answer.report, answers)))
      first = answer
    else if (restarts() > restartsBefore)
      first = lastFatalError(directory.logPath(name), Date.now())
    return first !== undefined
  }
  await waitFor(isKnown, { timeoutMs: answerTimeoutMs, pollMs: 200 })
  return first
}

/** Whether Raft's leader still takes an earlier disk for that of this member. */
function isMistaken(own: MemberReport, answers: readonly MemberAnswer[]): boolean {
  const outsiders = leaderAmong(answers)?.report?.protocolDetails.outsiders ?? []
  return outsiders.some(({ id, disk }) => id === own.self && disk !== own.protocolDetails.disk)
}

/**
 * A newcomer begins empty, unless its identity proves that its data is of this group. `hasSeat` is
 * undefined if no member of the group answers.
 */
function whyUnfit(
  answer: MemberAnswer | undefined,
  name: string,
  hasSeat: boolean | undefined,
): string | undefined {
  const { report, problem, isStranger } = answer ?? {}
  const advice =
    `That data is unchanged. While ${name} is stopped, move its folder out of its data directory, ` +
    'and then repeat this command.'
  if (isStranger) return `${name} cannot join: ${problem}. ${advice}`
  const isUnproven = report?.appliedIndex && report.protocolDetails.identity === undefined
  if (!isUnproven || hasSeat !== false) return undefined
  return `${name} cannot join: it has data, and a new member begins empty. ${advice}`
}

export async function ensureRunning(
  local: LocalGroup,
  group: ChangeableGroup,
  member: Member,
): Promise<StartResult> {
  const start = await prepareStart(local, group, member)
  return typeof start === 'string' ? { kind: 'failed', reason: start } : await start()
}

function howToStart(
  { replicas: { kind, name } }: LocalGroup,
  present: readonly Member[],
  member: Member,
  problem = '',
): string {
  const others = present.filter(({ id }) => id !== member.id)
  // With a list of only itself, an empty disk would found a new group.
  if (others.length === 0) {
    return `Member ${member.id} is the only member. Add one with another id, then remove this one.`
  }
  const members = formatMembers([...others, member].sort((a, b) => a.id - b.id))
  return [
    `No member ${member.id} runs at ${formatHostPort(member)}${problem && ` (${problem})`}.`,
    'Start it on its machine, with an empty data directory, then repeat this command:',
    `  ${membersVariable(name)}=${members} \\`,
    `    CLUSTER_SECRET=… ./agora start-server-group ${kind}`,
  ].join('\n')
}

/** If the member has moved to another machine, stops the process that `up` still runs for it. */
export async function stopMovedMember(local: LocalGroup, member: Member): Promise<ExitCode> {
  const { directory } = local.cluster
  const running = directory.findProcess(processName(local, member.id))
  const isLeft = running !== undefined && !isSameAddress(running, member)
  if (!isLeft || runningSupervisor(directory) === undefined) return exitCodes.ok
  return await stopRemovedMember(local, member.id, { purge: false })
}

export async function stopRemovedMember(
  local: LocalGroup,
  id: MemberId,
  { purge }: { readonly purge: boolean },
): Promise<ExitCode> {
  const { cluster, replicas } = local
  const { directory } = cluster
  const name = processName(local, id)
  const variable = membersVariable(replicas.name)
  const isRunning = directory.findProcess(name) !== undefined
  const isHere = isRunning || hasLeftData(local, id)
  if (runningSupervisor(directory) === undefined || !isHere) {
    say(`Stop ${name} on its machine, and take it out of ${variable} there.`)
    return exitCodes.ok
  }
  // `up` cannot run a group without a replica: an empty list stands for the default one.
  if (replicas.members.every((member) => member.id === id)) {
    say(`${name} goes on running outside its group, because ./agora up has no other of them.`)
    say(`To stop it: ./agora down. Then set ${variable}, and use ./agora start-server-group.`)
    return exitCodes.ok
  }
  if (!(await stopMember(local, id))) {
    return fail(`${name} does not stop. Its data is kept. Its log: ${directory.logPath(name)}`)
  }
  if (isRunning) say(`Stopped ${name}.`)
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
  return await confirm(`Delete its data in ${path}?`)
}
