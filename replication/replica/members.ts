/**
 * Tells callers who the members of this replica's group are (platform/rpc/members/watch.ts), and
 * lets the machine remember them for the replica's next start. It pins the group there, too.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { formatMember, type Member } from '../../common/host-port.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { HOLD_MS, type Seat } from '../../platform/rpc/members/ask.ts'
import {
  type GroupOnMachine,
  knownMembers,
  knownMembersPath,
  Reminder,
} from '../../platform/rpc/members/known-members.ts'
import { Pin } from '../../platform/rpc/members/pin.ts'
import type { MembersReport__Output, Report__Output } from '../../platform/rpc/outage/gen/index.ts'
import type { Clock } from '../ports.ts'
import type { GroupStatus, ReplicatedLog } from '../replicated-log.ts'

const pollMs = 1_000
const barrierTimeoutMs = 1_000
const rememberEveryPolls = 10

type Report = Omit<MembersReport__Output, 'seats'> & { readonly seats: Seat[] }

type TellerOptions = {
  readonly group: GroupOnMachine
  readonly log: Pick<ReplicatedLog<never, never>, 'status' | 'barrier'>
  readonly availability: { report(): Pick<Report__Output, 'state'> }
  readonly clock: Pick<Clock, 'every' | 'nowMs' | 'nowUnixMs'>
  readonly logger: Logger
}

export type MemberTeller = {
  /** See `GetMembers` in availability.proto. Never rejects. */
  tell(knownTag: string): Promise<MembersReport__Output>
  /** Answers the questions that it holds back. */
  stop(): void
}

export function tellMembers(options: TellerOptions): MemberTeller {
  const { group, log, availability, clock, logger } = options
  const reminder = new Reminder(group, logger)
  const pin = new Pin(group, logger)
  const held = new Set<{ readonly tag: string; readonly untilMs: number; release(): void }>()
  let remembered: { readonly tag: string; readonly polls: number } = { tag: '', polls: 0 }
  let isStopped = false
  let hasWarned = false

  const isAvailable = (): boolean => !isStopped && availability.report().state === 'AVAILABLE'
  /** Undefined: this replica may not be up to date. */
  const steadyTag = (): string | undefined => (isAvailable() ? tagOf(log.status()) : undefined)

  const report = (state: Report['state']): Report => {
    const status = log.status()
    const seats = seatsIn(status) ?? []
    const about = { group: group.groupName, identity: identityIn(status) ?? '' }
    return { state, ...about, self: status.self, seats, tag: tagOf(status) }
  }

  /** The members of another group must not replace those of the pinned one. */
  const remember = ({ identity, seats }: Report): void => {
    pin.refresh()
    if (pin.offer(identity || undefined)) reminder.remember(seats)
    else if (identity !== '' && !hasWarned) {
      hasWarned = true
      logger.error({ identity, pinned: pin.identity }, notPinned(group.groupName, identity))
    }
  }

  const confirm = async (): Promise<Report> => {
    if (!isAvailable()) return report('DOUBTFUL')
    return await log.barrier({ atUnixMs: clock.nowUnixMs() + barrierTimeoutMs }).then(
      () => report('CURRENT'),
      () => report('DOUBTFUL'),
    )
  }

  const poll = async (): Promise<void> => {
    const tag = steadyTag()
    const dueMs = clock.nowMs() + pollMs
    for (const question of held) {
      if (question.tag === tag && dueMs < question.untilMs) continue
      held.delete(question)
      question.release()
    }
    if (tag === undefined) return
    remembered = { ...remembered, polls: remembered.polls + 1 }
    if (tag === remembered.tag && remembered.polls < rememberEveryPolls) return
    const told = tag === remembered.tag ? report('UNCHANGED') : await confirm()
    if (told.state === 'DOUBTFUL' || isStopped) return
    remembered = { tag: told.tag, polls: 0 }
    remember(told)
  }

  if (seatsIn(log.status()) === undefined) {
    return { tell: async () => report('NO_SEATS'), stop: () => undefined }
  }
  const timer = clock.every(pollMs, () => void poll())
  return {
    async tell(tag) {
      if (tag !== steadyTag()) return await confirm()
      const untilMs = clock.nowMs() + HOLD_MS
      await new Promise<void>((release) => held.add({ tag, untilMs, release }))
      return tag === steadyTag() ? report('UNCHANGED') : await confirm()
    },
    stop() {
      isStopped = true
      timer.cancel()
      for (const { release } of held) release()
    },
  }
}

/** Empty while an empty disk knows of no group. Undefined: the engine has no configuration. */
export function seatsIn({ protocolDetails }: GroupStatus): Seat[] | undefined {
  const seats = protocolDetails.configuration as (Member & { role: string })[] | null | undefined
  if (seats === null) return []
  return seats?.map(({ id, host, port, role }) => ({
    id,
    host,
    port,
    isJoining: role === 'joining',
  }))
}

/** Undefined: its disk belongs to no group that has one. */
export function identityIn({ protocolDetails: { identity } }: GroupStatus): string | undefined {
  return typeof identity === 'string' ? identity : undefined
}

/** Never empty. */
function tagOf(status: GroupStatus): string {
  const seats = seatsIn(status)?.map((seat) => `${formatMember(seat)}${seat.isJoining ? '?' : ''}`)
  return `[${seats?.join() ?? ''}]${identityIn(status) ?? ''}`
}

function notPinned(groupName: string, identity: string): string {
  return (
    `this replica is of another ${groupName} group than the one that this machine has pinned, so ` +
    'the servers here do not call it. If it has lost its data, bring that back. If it has ' +
    `your data, run this on each machine: ./agora members ${groupName} adopt ${identity}`
  )
}

/**
 * Whom a starting replica takes for its group. That is the configured list, unless the machine knows
 * better. Otherwise a replica that has lost its data would found a new, empty group with the members
 * that its list still names. Returns a sentence for the user if it must not start.
 */
export function membersAtStart(
  group: GroupOnMachine & { readonly configured: Member[] },
  self: Member,
): Member[] | string {
  const { configured, dataDir, groupName } = group
  const known = knownMembers(group)
  if (known === undefined) return configured
  const isListed = known.every(({ id }) => configured.some((member) => member.id === id))
  // With its data it knows the group, and a list with all ids may well have newer addresses.
  if (isListed && existsSync(join(dataDir, `${groupName}-${self.id}`))) return configured
  const others = known.filter(({ id }) => id !== self.id)
  if (others.length === 0 && !known.map(formatMember).includes(formatMember(self))) {
    return `The ${groupName} group has moved to ${known.map(formatMember).join()}. ${adviceOn(dataDir)}`
  }
  return [self, ...others].sort((a, b) => a.id - b.id)
}

/** For a replica that has begun with other members than the configured ones. */
export function withAdviceToForget(status: GroupStatus, dataDir: string): GroupStatus {
  const { reason, protocolDetails } = status
  if (reason === undefined || protocolDetails.configuration !== null) return status
  const advice = ` ${adviceOn(dataDir)}`
  const { outside } = protocolDetails
  return {
    ...status,
    reason: reason + advice,
    protocolDetails: { ...protocolDetails, outside: outside && `${outside}${advice}` },
  }
}

function adviceOn(dataDir: string): string {
  return (
    `This machine remembers the members in ${knownMembersPath(dataDir)}. Only to found a new, ` +
    'empty group, delete that file and restart this replica.'
  )
}
