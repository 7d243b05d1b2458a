/**
 * What each member of a group reports about itself and the others: the JSON of its status. A field
 * is undefined when a member of another version does not have it, or writes it differently.
 */
import { z } from 'zod'
import { unreachable } from '../../common/assert.ts'
import type { HostPort } from '../../common/host-port.ts'
import { jsonIn } from '../../common/json.ts'
import { type MemberId, memberId } from '../../common/member.ts'
import { haltSchema, reportedPromiseSchema } from '../halt/halt.ts'

/** Undefined when the value is missing or not as expected. */
function optional<Output, Input>(schema: z.ZodType<Output, Input>) {
  return schema.optional().catch(() => undefined)
}
/** Empty when the value is missing or not as expected. */
function list<Output, Input>(schema: z.ZodType<Output, Input>) {
  return z.array(schema).catch(() => [])
}

const id = z.number().int().nonnegative().transform(memberId)
const count = optional(z.number())
const text = optional(z.string())
const flag = optional(z.boolean())

const seat = z.object({
  id,
  host: z.string(),
  port: z.number(),
  role: z.enum(['voter', 'joining', 'learner']),
  disk: count,
})

const raftDetails = {
  term: count,
  role: text,
  firstIndex: count,
  lastIndex: count,
  commitIndex: count,
  configuration: optional(z.array(seat)),
  configurationIndex: count,
  configurationCommitted: flag,
  outsiders: list(z.object({ id, disk: count })),
  /** Why the reporting member is not part of the group. */
  outside: text,
  transferring: optional(z.union([id, z.boolean()])),
}

/** Numbered from 1. A protocol keeps only the last ones. */
export const transition = z.object({
  number: z.number(),
  msAgo: z.number(),
  from: z.string(),
  to: z.string(),
  reason: z.string(),
})

const sequencerDetails = {
  state: optional(
    z.enum(['starting', 'gather', 'rebuild', 'commit', 'recovery', 'operational'] as const),
  ),
  condition: optional(z.enum(['intact', 'lagging', 'empty', 'recovering', 'leaving'] as const)),
  quorum: count,
  /** The sequencer also has `configuration` and `outside`, as Raft does. */
  epoch: count,
  groupId: count,
  disk: count,
  /** A change is under way, or a member is joining. */
  changing: flag,
  viewId: text,
  viewMembers: list(id),
  nextGlobalSequence: count,
  nextSequencer: optional(id),
  receivedUpTo: count,
  stableUpTo: count,
  deliveredUpTo: count,
  promised: text,
  installed: text,
  incarnation: count,
  /** Latest last. */
  transitions: list(transition),
}

const identityDetails = {
  /** Of the group that the member's data belongs to (replication/identity/). */
  identity: text,
  isSealed: flag,
  /** The disk holds nothing of any group. */
  isEmpty: flag,
}

const postgresDetails = {
  /** Such as db2:5432. */
  primary: text,
}

/** What the reporting member knows about another one. */
const member = z.object({
  id,
  lastHeardMsAgo: count,
  details: z
    .object({
      role: text,
      state: text,
      matchIndex: count,
      diskLost: flag,
      isHeard: flag,
      damped: flag,
    })
    .default({}),
})

const bytes = z.number().default(0)
const stateTransfer = z.object({
  kind: z.enum(['preparing', 'fetching', 'fetched', 'installing']),
  receivedBytes: bytes,
  totalBytes: bytes,
  installedBytes: bytes,
})

const reportSchema = z.object({
  protocol: z.enum(['raft', 'sequencer', 'postgres']),
  self: id,
  writable: z.boolean(),
  reason: text,
  appliedIndex: z.number(),
  members: z.array(member),
  madeWith: optional(
    z.object({
      members: optional(z.array(id)),
      currency: text,
      currencyDecimals: optional(z.number()),
      productGroup: optional(z.number()),
    }),
  ),
  protocolDetails: z.object({
    ...raftDetails,
    ...sequencerDetails,
    ...identityDetails,
    ...postgresDetails,
  }),
  /** While the member fetches or installs the state of another one. */
  stateTransfer: optional(stateTransfer),
  halt: optional(haltSchema),
  blocked: optional(z.array(z.string())),
  promises: optional(z.array(reportedPromiseSchema)),
})

export type MemberReport = z.infer<typeof reportSchema>

/** Undefined when it is not the status of a member. */
export function parseReport(json: string): MemberReport | undefined {
  return reportSchema.safeParse(jsonIn(json)).data
}

/** What was heard from one address: a report, or the reason why there is none. */
export type MemberAnswer = HostPort & {
  readonly report: MemberReport | undefined
  readonly problem: string
  /** The replica there holds the data of another group, so its report is left out. */
  readonly isStranger?: boolean
}

/** The leader of the latest term. In a group without leaders: any member that answers. */
export function leaderAmong(answers: readonly MemberAnswer[]): MemberAnswer | undefined {
  const heard = answers.filter(({ report }) => report !== undefined)
  if (heard.some(({ report }) => report?.protocol !== 'raft')) return heard[0]
  const term = (answer: MemberAnswer): number => answer.report?.protocolDetails.term ?? 0
  return heard
    .filter(({ report }) => report?.protocolDetails.role === 'leader')
    .sort((a, b) => term(b) - term(a))[0]
}

export type OwnAnswer = {
  readonly report: MemberReport | undefined
  readonly problem: string
  /** Where the member answers. The group may still know an older address. */
  readonly at: HostPort | undefined
}

/** What the member `id` reports about itself. Another member may answer at its address. */
export function ownAnswer(
  answers: readonly MemberAnswer[],
  id: MemberId,
  at: HostPort | undefined,
): OwnAnswer {
  const there = answers.find(({ host, port }) => host === at?.host && port === at.port)
  const own = [there, ...answers].find((answer) => answer?.report?.self === id)
  if (own !== undefined) return { report: own.report, problem: '', at: own }
  const other = there?.report?.self
  const problem =
    other === undefined ? (there?.problem ?? '') : `member ${other} answers at its address`
  return { report: undefined, problem, at }
}

/** `fetching the state, 40 %`; undefined when the member does neither. */
export function describeTransfer(report: MemberReport | undefined): string | undefined {
  const transfer = report?.stateTransfer
  if (transfer === undefined) return undefined
  const { kind, receivedBytes, installedBytes, totalBytes } = transfer
  const percent = (part: number): number =>
    totalBytes <= 0 ? 0 : Math.min(100, Math.floor((100 * part) / totalBytes))
  switch (kind) {
    case 'preparing':
      return 'waiting for a copy of the state'
    case 'fetching':
      return `fetching the state, ${percent(receivedBytes)} %`
    case 'fetched':
      return 'about to install the state'
    case 'installing':
      return `installing the state, ${percent(installedBytes)} %`
    default:
      return unreachable(kind)
  }
}
