/** `./agora refuse GROUP POSITION`: lets a halted group go on without that entry. */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, isRetryable } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { adviceOn, describeHalt, isSameEntry } from '../../replication/halt/halt.ts'
import {
  isRefusedAlready,
  planRefusal,
  type RefusalPlan,
  refuse,
} from '../../replication/halt/refuse.ts'
import type { GroupAdmin } from '../../replication/operator/client.ts'
import type { MemberReport } from '../../replication/operator/report.ts'
import type { Halt } from '../../replication/replicated-log.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { withConnection } from '../members/group.ts'
import { adminOf } from '../members/present.ts'
import { replicaGroups } from '../plan.ts'

type Wanted = { readonly group: string; readonly position: string; readonly yes: boolean }

/** A slow member must not count as absent, because it may be the one that has applied the entry. */
const answerWithinMs = 10_000
const resumeWithinMs = 30_000
const pollMs = 200

/** Throws UsageError. */
export async function refuseEntry({ config }: Cluster, wanted: Wanted): Promise<ExitCode> {
  const groups = replicaGroups(config)
  const group = groups.find(({ name }) => name === wanted.group)
  if (group === undefined) {
    const names = groups.map(({ name }) => name).join(', ')
    throw new UsageError(`There is no group ${wanted.group}. The groups are: ${names}.`)
  }
  try {
    return await withConnection(adminOf(config, group), (admin) => refuseAt(admin, wanted))
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(error.message)
    return isRetryable(error) ? exitCodes.unavailable : exitCodes.error
  }
}

async function refuseAt(admin: GroupAdmin, { group, position, yes }: Wanted): Promise<ExitCode> {
  const answers = await admin.askAll(answerWithinMs)
  if (isRefusedAlready(answers, position)) {
    say(`The entry at ${position} is refused already.`)
    return exitCodes.ok
  }
  const plan = planRefusal(answers, group, position)
  say(`${group} has ${describeHalt(plan.halt)}`)
  if (plan.away.length > 0) {
    say(warningAbout(plan.away, group))
    if (!yes && !(await isConfirmed())) return exitCodes.error
  }
  const unsure = await refuse(plan, group, admin)
  const leftMeanwhile = unsure.filter((id) => !plan.away.includes(id))
  if (leftMeanwhile.length > 0) say(warningAbout(leftMeanwhile, group))
  say(`The entry at ${position} is refused.`)
  const next = await nextHalt(admin, plan)
  if (next === undefined) say(`${group} takes writes again.`)
  else if (next === 'slow') say(`${group} is still catching up. See ./agora status.`)
  else say(`${group} has ${describeHalt(next)}\n${adviceOn(next, group)}.`)
  return exitCodes.ok
}

function warningAbout(away: readonly MemberId[], group: string): string {
  const names = away.map((id) => `${group}-${id}`).join(', ')
  return (
    `No answer from ${names}. If such a member has applied the entry, the answers that it has ` +
    'given since then may be lost. It stops when it returns, and must be rebuilt.'
  )
}

async function isConfirmed(): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new UsageError('Nothing was refused. Start the missing members, or add --yes.')
  }
  const { confirm } = await import('@inquirer/prompts')
  return await confirm({ message: 'Refuse it anyway?', default: false }, { output: process.stderr })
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
