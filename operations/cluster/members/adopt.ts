/** `./agora members GROUP adopt`: moves this machine's servers and commands to another group. */
import { messageOf } from '../../../common/errors.ts'
import { formatHostPort, type Member } from '../../../common/host-port.ts'
import type { Told } from '../../../platform/rpc/members/ask.ts'
import {
  type GroupOnMachine,
  pinnedIdentity,
  rememberMembers,
} from '../../../platform/rpc/members/known-members.ts'
import { answeringGroups, nameGroup } from '../../../platform/rpc/members/other-group.ts'
import { movePin, pinPath } from '../../../platform/rpc/members/pin.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Misfit } from '../../../roles/parts/judge.ts'
import { fail } from '../fail.ts'
import { membersVariable, type ReplicaGroup } from '../plan.ts'

/** `wanted`: the identity that the operator has named. Without one, only one group may answer. */
export async function adoptGroup(
  machine: GroupOnMachine,
  { kind, name }: Pick<ReplicaGroup, 'kind' | 'name'>,
  wanted: string | undefined,
  misfitOf: (members: readonly Member[]) => Promise<Misfit | undefined>,
): Promise<ExitCode> {
  const answering = await answeringGroups(machine, kind)
  const working = answering.filter(({ state }) => state !== 'DOUBTFUL')
  const list = working.map((told) => `\n  ${nameGroup(told)}`).join('')
  const [chosen, second] = working.filter(({ identity }) => (wanted ?? identity) === identity)
  if (working.length === 0) {
    say(
      `No ${name} group answers with a majority, so nothing was changed. Start it, and check ` +
        `that ${membersVariable(name)} names one of its members.`,
    )
    return exitCodes.unavailable
  }
  if (chosen === undefined) {
    return fail(
      `The group ${wanted} does not answer, so nothing was changed. These do:${list}`,
      exitCodes.notFound,
    )
  }
  if (second !== undefined) {
    say(`Several ${name} groups answer, so nothing was changed:${list}`)
    say(`Name the right one: ./agora members ${name} adopt IDENTITY`)
    return exitCodes.error
  }
  const pinned = pinnedIdentity(machine)
  const left = answering.find(({ identity, state }) => identity === pinned && state === 'DOUBTFUL')
  if (pinned !== undefined && left !== undefined) {
    say(
      `The group ${pinned} is not gone: a member answers at ${formatHostPort(left.from)}, and only ` +
        'lacks a majority. Nothing was changed. If that member has your latest data, start the ' +
        'others, or salvage it. If it is from before a restore, stop it, and repeat this command.',
    )
    return exitCodes.conflict
  }
  const misfit = await misfitOf(chosen.seats.length > 0 ? chosen.seats : machine.configured)
  if (misfit === undefined) return moveTo(chosen, machine)
  say(`Nothing was changed, because ${misfit.found}.\n  → ${misfit.advice}`)
  return exitCodes.conflict
}

function moveTo(chosen: Told, machine: GroupOnMachine): ExitCode {
  const { groupName: name } = machine
  const before = pinnedIdentity(machine)
  try {
    // Also if the file has this identity already, because a running process may hold another one.
    movePin(machine, chosen.identity, chosen.seats)
    if (chosen.seats.length > 0) rememberMembers(machine, chosen.seats)
  } catch (error) {
    return fail(`Cannot change ${pinPath(machine)}: ${messageOf(error)}`)
  }
  say(`The ${name} group of this machine is ${nameGroup(chosen)}.`)
  if (before !== undefined && before !== chosen.identity) {
    say(`Its servers follow within seconds. To go back: ./agora members ${name} adopt ${before}`)
  }
  return exitCodes.ok
}
