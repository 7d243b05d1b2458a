/**
 * `./agora members GROUP add|promote|remove|replace|transfer-leadership`, step by step. Each command
 * begins where the group is, so repeating it finishes an interrupted change.
 */
import { formatHostPort, type HostPort, type Member } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { wayOut } from '../../../replication/halted-voters.ts'
import { belongsToGroup } from '../../../replication/operator/raft-status.ts'
import { say } from '../../../roles/cli/output.ts'
import { fail } from '../fail.ts'
import { membersVariable } from '../plan.ts'
import { runningSupervisor } from '../processes/running.ts'
import {
  type ChangeableGroup,
  isHealthy,
  isJoining,
  isSequencer,
  lacks,
  seatOf,
} from './changeable.ts'
import { haltOf } from './halted.ts'
import {
  hasLeftData,
  keepsItsDisk,
  type LocalGroup,
  processName,
  type StartResult,
} from './member-process.ts'
import { change, resume, type WaitOptions } from './request-change.ts'
import {
  ensureRunning,
  prepareStart,
  stopMovedMember,
  stopRemovedMember,
} from './start-and-stop.ts'

export type Changing = LocalGroup & {
  readonly group: ChangeableGroup
  readonly waiting: WaitOptions
}

/** Each command resolves with the exit code. */
export async function addMember(
  changing: Changing,
  member: Member,
  { learner }: { readonly learner: boolean },
): Promise<ExitCode> {
  const { replicas, group, waiting } = changing
  const { id } = member
  const action = { kind: 'add', member, learner } as const
  const view = await group.look()
  const isUnderWay = isJoining(view, id, formatHostPort(member))
  if (!isUnderWay && belongsToGroup(view, id)) {
    const { role, address } = seatOf(view, id)
    say(`Member ${id} already belongs to the group: ${role} at ${address}.`)
    say(`If it has lost its disk, or has moved: ./agora members ${replicas.name} replace ${id}`)
    return exitCodes.conflict
  }
  const start = await ensureRunning(changing, group, member)
  if (start.kind === 'failed') return fail(start.reason)
  if (isUnderWay) return (await resume(group, action, waiting)).exitCode
  const hint =
    `Member ${id} at ${formatHostPort(member)} does not ask for admission. See its log. It needs ` +
    `${membersVariable(replicas.name)} with itself and the other members, and the ` +
    `CLUSTER_SECRET of the cluster.`
  const joining = { hint, timeoutMs: joinTimeoutMs(start) }
  const outcome = await change(group, action, { ...waiting, joining })
  if (outcome.kind === 'refused' && start.kind === 'started') {
    await start.undo()
    say(`${processName(changing, id)} was stopped again.`)
  }
  return outcome.exitCode
}

export async function promoteMember(changing: Changing, id: MemberId): Promise<ExitCode> {
  const { group, waiting } = changing
  if (lacks(await group.look(), id)) return noSuchMember(changing, id)
  return (await change(group, { kind: 'promote', id }, waiting)).exitCode
}

export async function removeMember(
  changing: Changing,
  id: MemberId,
  { purge }: { readonly purge: boolean },
): Promise<ExitCode> {
  const { group } = changing
  const action = { kind: 'remove', id } as const
  const view = await group.look()
  const isGone = lacks(view, id)
  if (isGone && !seatOf(view, id).address && !hasLeftData(changing, id)) {
    return noSuchMember(changing, id)
  }
  if (isGone) say(`Member ${id} does not belong to the group.`)
  // The next epoch may need the removed member until it has a view.
  const waiting = { ...changing.waiting, wait: changing.waiting.wait || isSequencer(view) }
  if (!isGone || isSequencer(view)) {
    const outcome = await (isGone ? resume : change)(group, action, waiting)
    if (outcome.kind !== 'done') return outcome.exitCode
  }
  return await stopRemovedMember(changing, id, { purge })
}

export async function replaceMember(
  changing: Changing,
  id: MemberId,
  address: HostPort | undefined,
): Promise<ExitCode> {
  const view = await changing.group.look()
  if (lacks(view, id)) return noSuchMember(changing, id)
  const wanted = address && formatHostPort(address)
  const isThere = wanted === undefined || wanted === seatOf(view, id).seatAddress
  const isUnderWay = isJoining(view, id, wanted)
  if (isThere && !isUnderWay && isHealthy(view, id)) {
    if (haltOf(view, id) !== undefined) {
      return fail(`Member ${id} has halted, but its disk is not lost. ${wayOut}`)
    }
    say(`Member ${id} is healthy: it runs and has its data. There is nothing to replace.`)
    if (address !== undefined) return await stopMovedMember(changing, { id, ...address })
    say(`To try how a lost disk is replaced: ./agora restart ${processName(changing, id)} --wipe`)
    return exitCodes.error
  }
  const hint = emptyDiskHint(changing, id, wanted ?? seatOf(view, id).address)
  if (isSequencer(view) && address === undefined && !isUnderWay) {
    // The group would take its vote, and wait for it.
    if (view.members.some((one) => one.id === id && one.problem !== '')) return fail(hint)
  }
  if (!isSequencer(view) && isHealthy(view, id) && (await keepsItsDisk(changing, id, address))) {
    return fail(
      `Member ${id} has its data, but needs an empty disk at its new address. Add a member there ` +
        `and remove this one, or first run: ./agora wipe ${processName(changing, id)}`,
    )
  }
  const replace = isUnderWay || isSequencer(view) ? seatThenStart : startThenSeat
  const code = await replace(changing, { id, address, hint, isUnderWay })
  if (code !== exitCodes.ok || address === undefined) return code
  return await stopMovedMember(changing, { id, ...address })
}

type Replacement = {
  readonly id: MemberId
  readonly address: HostPort | undefined
  readonly hint: string
  readonly isUnderWay: boolean
}

/** Raft admits the disk that asks for the seat, so the process must run at its new address. */
async function startThenSeat(
  changing: Changing,
  { id, address, hint }: Replacement,
): Promise<ExitCode> {
  const { group, waiting } = changing
  const run = address && (await prepareStart(changing, group, { id, ...address }))
  if (typeof run === 'string') return fail(run)
  // A leader cannot give its own seat away.
  if (run !== undefined && seatOf(await group.look(), id).role === 'leader') {
    const transfer = { kind: 'transfer', to: undefined } as const
    const handover = await change(group, transfer, { ...waiting, wait: true })
    if (handover.kind !== 'done') return handover.exitCode
  }
  const start = await run?.()
  if (start?.kind === 'failed') return fail(start.reason)
  const joining = { hint, timeoutMs: joinTimeoutMs(start) }
  const outcome = await change(group, { kind: 'replace', id, address }, { ...waiting, joining })
  if (outcome.kind === 'refused' && start?.kind === 'started') {
    await start.undo()
    say(`${processName(changing, id)} runs at its old address again.`)
  }
  return outcome.exitCode
}

/** The process moves only after the group has agreed, because that may need its vote. */
async function seatThenStart(
  changing: Changing,
  { id, address, isUnderWay }: Replacement,
): Promise<ExitCode> {
  const { group, waiting } = changing
  const action = { kind: 'replace', id, address } as const
  const start = address && (await prepareStart(changing, group, { id, ...address }))
  if (typeof start === 'string') return fail(start)
  const onAgreed = async (): Promise<boolean> => {
    const result = await start?.()
    if (result?.kind === 'failed') say(result.reason)
    return result?.kind !== 'failed'
  }
  if (!isUnderWay) return (await change(group, action, { ...waiting, onAgreed })).exitCode
  return (await onAgreed()) ? (await resume(group, action, waiting)).exitCode : exitCodes.error
}

function emptyDiskHint(local: LocalGroup, id: MemberId, where: string | undefined): string {
  const how =
    runningSupervisor(local.cluster.directory) === undefined
      ? `start it at ${where} with an empty data directory`
      : `./agora restart ${processName(local, id)} --wipe`
  return `Member ${id} must run with an empty disk before it can be replaced: ${how}`
}

export async function transferLeadership(
  changing: Changing,
  to: MemberId | undefined,
): Promise<ExitCode> {
  const { group, waiting } = changing
  const view = await group.look()
  if (to !== undefined && lacks(view, to)) return noSuchMember(changing, to)
  if (to !== undefined && seatOf(view, to).role === 'leader') {
    say(`Member ${to} is already the leader.`)
    return exitCodes.ok
  }
  return (await change(group, { kind: 'transfer', to }, waiting)).exitCode
}

/** A new process first creates a PostgreSQL cluster. On a busy machine that takes many seconds. */
function joinTimeoutMs(start: StartResult | undefined): number {
  return start?.kind === 'started' ? 60_000 : 10_000
}

function noSuchMember({ replicas }: LocalGroup, id: MemberId): ExitCode {
  say(`There is no member ${id}. To list the members: ./agora members ${replicas.name}`)
  return exitCodes.notFound
}
