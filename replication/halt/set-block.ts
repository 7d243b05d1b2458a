/** The operator's side of blocks.ts: stores a block, or its end, at a majority. */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { MemberAnswer } from '../operator/report.ts'
import { attendanceOf, type Heard, heardAmong, noReply, requireMajority } from './attendance.ts'
import { type Block, isInForce, type KnownBlocks } from './blocks.ts'
import { inTouchMs, runbook } from './halt.ts'

type Known = KnownBlocks & { readonly types: readonly string[] }

/** The rpc of halt.proto. It rejects with an AppError. */
export type BlockCalls = {
  exchangeBlocks(at: MemberAnswer, blocks: readonly Block[]): Promise<Known>
}

export type WantedBlock = {
  readonly group: string
  readonly type: string
  readonly isBlocked: boolean
}

/** Resolves with the members that have not confirmed it, and learn it later. Throws AppError. */
export async function setBlock(
  answers: readonly MemberAnswer[],
  { group, type, isBlocked }: WantedBlock,
  calls: BlockCalls,
  wait: (durationMs: number) => Promise<unknown> = sleep,
): Promise<MemberId[]> {
  const all = heardAmong(answers, group)
  if (all.some(({ report }) => report.protocol === 'postgres')) {
    const message = `${group} has no log, so it never halts, and needs no block.`
    throw new AppError('FORBIDDEN', { message })
  }
  const { heard, voters, away } = attendanceOf(all)
  const exchange = async (blocks: readonly Block[]): Promise<(Heard & Known)[]> => {
    const ask = async (at: Heard) => ({ ...at, ...(await calls.exchangeBlocks(at, blocks)) })
    const replies = heard.map((at) => ask(at).catch(noReply))
    return (await Promise.all(replies)).filter((reply) => reply !== undefined)
  }
  const before = await exchange([])
  requireMajority(before, voters, 'answer')
  const earlier = before.flatMap(({ blocks }) => blocks.filter((block) => block.type === type))
  if (isBlocked || !earlier.some(isInForce)) requireRefusable(before, group, type)
  const revision = Math.max(0, ...earlier.map((block) => block.revision)) + 1
  const stored = await exchange([
    { type, revision, builds: isBlocked ? faultyBuilds(before, type) : [] },
  ])
  requireMajority(stored, voters, 'have confirmed the change, which may still take effect')
  const isSilent = (id: MemberId): boolean => !stored.some(({ report }) => report.self === id)
  const silent = [...away, ...heard.map(({ report }) => report.self).filter(isSilent)]
  // By then the others have told them, or they ask before they order anything.
  if (isBlocked && silent.length > 0) await wait(inTouchMs)
  return silent
}

/** Only a halt shows which builds have the bug. Without one, all that run are suspect. */
function faultyBuilds(members: readonly (Heard & Known)[], type: string): string[] {
  const failed = members.filter(({ report: { halt } }) => halt?.type === type && halt.error)
  return [...new Set((failed.length > 0 ? failed : members).map(({ build }) => build))].sort()
}

function requireRefusable(members: readonly Known[], group: string, type: string): void {
  const types = [...new Set(members.flatMap((one) => one.types))].sort()
  if (types.includes(type)) return
  const message =
    `${group} has no command ${type} that can be blocked (${runbook}). ` +
    `These can: ${types.join(', ')}.`
  throw new AppError('FORBIDDEN', { message })
}
