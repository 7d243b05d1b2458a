/**
 * Plans the way from what runs to what a hosts file says. It remembers nothing: deploy.sh takes
 * the first step, looks again, and plans again. So a change can be interrupted anywhere.
 */
import { type Group, groups, isDatabaseGroup } from '../../operations/cluster/plan.ts'
import { type GroupState, type MemberStep, memberSteps } from './change/members.ts'
import {
  groupOf,
  kindOf,
  namesAt,
  type Placement,
  placementWhere,
  replicasOf,
} from './change/placement.ts'

export type MachineState = {
  readonly host: string
  readonly isReached: boolean
  /** The processes of the groups that are started there. */
  readonly runs: readonly string[]
  /** Those of them that are held down. */
  readonly heldDown: readonly string[]
  /** Its servers that have other addresses of what they call than the hosts file has. */
  readonly outdated: readonly Group[]
  /** `./agora up` has run its data, and has not been replaced yet. */
  readonly hasUp: boolean
}

export type Situation = {
  /** Those of the hosts file, and those that have left it. */
  readonly machines: readonly MachineState[]
  readonly present: Placement
  /** The groups that have members. With the engine `postgres`, replicas are like servers. */
  readonly groups: readonly GroupState[]
  /** Whether all databases take writes. */
  readonly isWritable: boolean
  /** The machine that has the ledger, if the payment service cannot start with it where it should. */
  readonly ledgerFrom: string | undefined
  /** A machine that has handed the ledger over, and still has a copy. */
  readonly ledgerLeftOn: string | undefined
}

export type Change =
  | MemberStep
  /** Starts the marketplace as it is. */
  | { readonly kind: 'open' }
  /** Stops a replica that is no member any more. */
  | { readonly kind: 'retire'; readonly name: string; readonly host: string }
  | { readonly kind: 'ledger'; readonly from: string; readonly host: string }
  /** Deletes the copy that a move of the ledger has left. */
  | { readonly kind: 'forget'; readonly host: string }
  /** Makes a group of one machine run exactly `names`. */
  | {
      readonly kind: 'start' | 'restart' | 'stop'
      readonly group: Group
      readonly host: string
      readonly names: readonly string[]
    }

/** `placement` is what all machines are told before the step. */
export type Step = Change & { readonly placement: Placement }

/** Empty if nothing has to change its place. Throws UsageError if there is no safe way. */
export function planChanges(situation: Situation, wanted: Placement): Step[] {
  const { machines, present } = situation
  const reached = machines.filter(({ isReached }) => isReached)
  const ofMembers = changeMembers(situation, wanted)
  const steps = [...ofMembers, ...changeProcesses(situation, wanted)]
  // In a marketplace that is stopped, what is in its place only has to be started.
  const isInPlace =
    ofMembers.length === 0 && steps.every(({ kind }) => kind === 'start') && !situation.isWritable
  const open: Step = { kind: 'open', placement: present }
  if (reached.some(({ hasUp }) => hasUp)) return [open, ...(isInPlace ? [] : steps)]
  if (isInPlace) return []
  return situation.isWritable ? steps : [open, ...steps]
}

/** Whether a step comes before an upgrade: it brings back what is down, or ends what was begun. */
export function isUrgent(step: Step, { machines, groups }: Situation): boolean {
  if ('id' in step) {
    const group = groups.find(({ name }) => name === step.group)
    const seat = group?.seats.find(({ id }) => id === step.id)
    return seat !== undefined && (!seat.works || seat.isJoining)
  }
  if (step.kind === 'ledger') {
    return !machines.some(({ host, runs }) => host === step.from && runs.includes('payment'))
  }
  if (step.kind === 'start') return step.group === 'payment'
  if (step.kind === 'restart') return step.group === 'buyers'
  return step.kind === 'retire' || step.kind === 'forget'
}

/** The processes for which a restart of the others would wait in vain. */
export function absentIn({ machines, present, groups }: Situation): string[] {
  const at = (host: string | undefined): MachineState | undefined =>
    machines.find((one) => one.host === host && one.isReached)
  const members = groups.flatMap(({ name, seats }) =>
    seats.flatMap(({ id, host, works }) =>
      !works && at(host) === undefined ? `${name}-${id}` : [],
    ),
  )
  const servers = [...present].flatMap(([name, host]) =>
    groups.some((group) => group.name === kindOf(name)) || at(host)?.runs.includes(name)
      ? []
      : name,
  )
  return [...members, ...servers]
}

function changeMembers({ machines, present, groups }: Situation, wanted: Placement): Step[] {
  const reached = machines.filter(({ isReached }) => isReached)
  const isReached = (host: string | undefined): boolean => reached.some((one) => one.host === host)
  const placement = new Map(present)
  const steps: Step[] = []
  const take = (change: Change): void =>
    void steps.push({ ...change, placement: new Map(placement) })
  for (const group of groups) {
    for (const { host, runs, heldDown } of reached) {
      for (const name of runs.filter((one) => kindOf(one) === group.name)) {
        const belongs = [present, wanted].some((one) => one.get(name) === host)
        if (!belongs && !heldDown.includes(name)) take({ kind: 'retire', name, host })
      }
    }
    for (const step of memberSteps(group, replicasOf(wanted, group.name), isReached)) {
      const name = `${group.name}-${step.id}`
      if (step.kind !== 'remove') placement.set(name, step.host)
      take(step)
      if (step.kind !== 'remove') continue
      const host = placement.get(name)
      placement.delete(name)
      if (host !== undefined && isReached(host)) take({ kind: 'retire', name, host })
    }
  }
  return steps
}

/** The processes of one group on one machine, which start and stop together. */
type Part = {
  readonly group: Group
  readonly host: string
  /** Those that it should have. */
  readonly names: readonly string[]
  readonly gains: boolean
  readonly loses: boolean
  readonly isOutdated: boolean
}

function partsOf(situation: Situation, wanted: Placement): Part[] {
  const { machines, present, isWritable } = situation
  const isMember = (name: string): boolean =>
    situation.groups.some((group) => group.name === kindOf(name))
  const reached = machines.filter(({ isReached }) => isReached)
  return groups.flatMap((group) =>
    reached.map(({ host, runs, outdated }) => {
      const isOfGroup = (name: string): boolean => groupOf(name) === group
      const names = namesAt(wanted, host).filter(isOfGroup)
      const has = [...runs, ...(isWritable ? [] : namesAt(present, host))].filter(isOfGroup)
      const gains = names.some((name) => !isMember(name) && !has.includes(name))
      const loses = has.some((name) => !names.includes(name))
      return { group, host, names, gains, loses, isOutdated: outdated.includes(group) }
    }),
  )
}

/** What follows when the members are in place. New servers start before old ones stop. */
function changeProcesses(situation: Situation, wanted: Placement): Step[] {
  const { present, ledgerFrom, ledgerLeftOn } = situation
  const parts = partsOf(situation, wanted)
  const each = (
    kind: 'start' | 'restart' | 'stop',
    fits: (part: Part) => boolean,
    placement = wanted,
  ): Step[] =>
    parts.filter(fits).map(({ group, host, names }) => ({ kind, group, host, names, placement }))
  const host = wanted.get('payment') ?? ''
  const isPaymentMoving = present.get('payment') !== host
  const restarts = ({ group, names, gains, isOutdated }: Part): boolean =>
    names.length > 0 && ((group === 'buyers' && isPaymentMoving) || (isOutdated && !gains))
  const stops = (part: Part): boolean =>
    part.loses && !part.gains && !restarts(part) && !(isPayment(part) && part.host === ledgerFrom)
  // No machine may take the payment service for its own before it has the ledger.
  const before = new Map([...wanted, ...placementWhere(present, (name) => name === 'payment')])
  const steps = each('start', (part) => part.gains && !isPayment(part), before)
  if (ledgerFrom) steps.push({ kind: 'ledger', from: ledgerFrom, host, placement: before })
  const leftOn = ledgerFrom ?? ledgerLeftOn
  if (leftOn) steps.push({ kind: 'forget', host: leftOn, placement: wanted })
  return [
    ...steps,
    ...each('start', (part) => part.gains && isPayment(part)),
    ...each('restart', restarts),
    // Servers first, because they may still call the replicas.
    ...each('stop', (part) => stops(part) && !isDatabaseGroup(part.group)),
    ...each('stop', (part) => stops(part) && isDatabaseGroup(part.group)),
  ]
}

function isPayment({ group }: Part): boolean {
  return group === 'payment'
}
