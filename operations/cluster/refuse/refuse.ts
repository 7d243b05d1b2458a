/** `./agora refuse GROUP POSITION`: lets a halted group go on without that entry. */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import type { MemberId } from '../../../common/member.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { adviceOn, describeHalt, isSameEntry } from '../../../replication/halt/halt.ts'
import { departedMembers } from '../../../replication/halt/loss.ts'
import {
  isRefusedAlready,
  planRefusal,
  type RefusalPlan,
  refuse,
} from '../../../replication/halt/refuse.ts'
import type { GroupAdmin } from '../../../replication/operator/client.ts'
import type { MemberAnswer, MemberReport } from '../../../replication/operator/report.ts'
import type { Halt } from '../../../replication/replicated-log.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import { refusal } from '../../../roles/parts/watch.ts'
import type { Cluster } from '../cluster.ts'
import { misfitsOf } from '../groups/parts.ts'
import { answerWithinMs, namesOf, withGroup } from './group.ts'

type Wanted = {
  readonly group: string
  readonly position: string
  /** Confirms that members are away. */
  readonly yes: boolean
  /** Also confirms that members have left. */
  readonly acceptLoss?: boolean
}

type Planned = RefusalPlan & { readonly departed: readonly MemberId[] }

const resumeWithinMs = 30_000
const pollMs = 200

/** Throws UsageError. */
export function refuseEntry(cluster: Cluster, wanted: Wanted): Promise<ExitCode> {
  return withGroup(cluster, wanted.group, (admin) => refuseAt(cluster, admin, wanted))
}

async function refuseAt(cluster: Cluster, admin: GroupAdmin, wanted: Wanted): Promise<ExitCode> {
  const { group, position } = wanted
  const answers = await admin.askAll(answerWithinMs)
  if (isRefusedAlready(answers, position)) {
    say(`The entry at ${position} is refused already.`)
    return exitCodes.ok
  }
  const plan = await confirmedPlan(admin, answers, wanted)
  if (plan === undefined) return exitCodes.error
  const unsure = await refuse(plan, group, admin)
  const leftMeanwhile = unsure.filter((id) => !plan.away.includes(id))
  if (leftMeanwhile.length > 0) say(warningAbout(leftMeanwhile, group))
  say(`The entry at ${position} is refused.`)
  const { type } = plan.halt
  if (!plan.heard.some(({ report }) => report.blocked?.includes(type))) {
    say('The same request with a new key would halt the group again. To prevent that:')
    say(`  ./agora block ${group} ${type}`)
  }
  const next = await nextHalt(admin, plan)
  if (next === undefined) say(await outlook(cluster, group))
  else if (next === 'slow') say(`${group} is still catching up. See ./agora status.`)
  else say(`${group} has ${describeHalt(next)}\n${adviceOn(next, group)}.`)
  return exitCodes.ok
}

/** Another part may have seen the lost write. Then the servers refuse the group, or ids would repeat. */
async function outlook(cluster: Cluster, group: string): Promise<string> {
  const misfit = (await misfitsOf(cluster)).get(group)
  return misfit === undefined ? `${group} takes writes again.` : refusal(misfit).message
}

/** Names what may be lost, and asks unless a flag answers. Undefined: the operator says no. */
async function confirmedPlan(
  admin: GroupAdmin,
  firstAnswers: readonly MemberAnswer[],
  { group, position, yes, acceptLoss = false }: Wanted,
): Promise<Planned | undefined> {
  const planWith = async (answers: readonly MemberAnswer[]): Promise<Planned> => {
    const plan = planRefusal(answers, group, position)
    return { ...plan, departed: await departedMembers(plan, answers, admin) }
  }
  const plan = await planWith(firstAnswers)
  const { halt, away, departed } = plan
  const mayLose = departed.length > 0
  say(`${group} has ${describeHalt(halt)}`)
  const silent = away.filter((id) => !departed.includes(id))
  if (silent.length > 0) say(warningAbout(silent, group))
  if (mayLose) say(describeLoss(departed, halt, group))
  if (acceptLoss || (!mayLose && (yes || away.length === 0))) return plan
  const advice = mayLose
    ? 'Install a corrected build, or add --accept-loss.'
    : 'Start the missing members, or add --yes.'
  if (!(await isConfirmed(advice))) return undefined
  // The question may have been open for long.
  const now = await planWith(await admin.askAll(answerWithinMs))
  if (String(now.departed) === String(departed)) return now
  const message = 'Nothing was refused, because the members have changed meanwhile. Try again.'
  throw new AppError('UNAVAILABLE', { message })
}

function warningAbout(away: readonly MemberId[], group: string): string {
  return (
    `No answer from ${namesOf(away, group)}. If such a member has applied the entry, the answers ` +
    'that it has given since then may be lost. It stops when it returns, and must be rebuilt.'
  )
}

function describeLoss(departed: readonly MemberId[], halt: Halt, group: string): string {
  return [
    `Removed, replaced or wiped since this entry was ordered: ${namesOf(departed, group)}.`,
    `Such a member may have applied this ${halt.type} and acknowledged it. That write would then be`,
    'lost, and later ones may have other results than their callers got.',
    'A corrected build loses nothing.',
  ].join(' ')
}

async function isConfirmed(advice: string): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new UsageError(`Nothing was refused. ${advice}`)
  }
  return await confirm('Refuse it anyway?')
}

/** The entries that were ordered meanwhile may have the same bug. Undefined: they are applied. */
async function nextHalt(admin: GroupAdmin, plan: RefusalPlan): Promise<Halt | 'slow' | undefined> {
  const look = async () => (await admin.askAll()).flatMap(({ report }) => report ?? [])
  let orderedIndex: number | undefined
  const giveUpAtMs = performance.now() + resumeWithinMs
  for (; performance.now() < giveUpAtMs; await sleep(pollMs)) {
    const reports = await look()
    if (reports.length === 0) continue
    orderedIndex ??= Math.max(...reports.map(agreedIndexOf))
    const failures = reports.flatMap(({ halt }) => (halt?.error === undefined ? [] : halt))
    const next = failures.find((halt) => !isSameEntry(halt, plan.halt))
    if (next !== undefined) return next
    const applied = reports.flatMap(({ writable, appliedIndex }) => (writable ? appliedIndex : []))
    if (Math.max(...applied) >= orderedIndex) return undefined
  }
  return 'slow'
}

/** The sequencer counts from 0. */
function agreedIndexOf({ protocolDetails }: MemberReport): number {
  return protocolDetails.commitIndex ?? (protocolDetails.deliveredUpTo ?? 0) + 1
}
