/** The changes that take one group of replicas from its present members to the wanted ones. */
import { type MemberId, quorumOf } from '../../../common/member.ts'
import { seatsMax as productsMax } from '../../../replication/raft/membership/configuration.ts'
import { UsageError } from '../../../roles/cli/failures.ts'

export type Seat = {
  readonly id: MemberId
  /** Undefined: it does not answer, and nothing tells where it was. */
  readonly host: string | undefined
  readonly isJoining: boolean
  /** It answers, with the disk that the group knows. */
  readonly works: boolean
}

export type GroupState = {
  /** `customers`, `products`, `products2` and so on. */
  readonly name: string
  readonly seats: readonly Seat[]
}

export type MemberStep = { readonly group: string; readonly id: MemberId } & (
  | { readonly kind: 'add'; readonly host: string }
  /** Stops it at `from`, starts it at `host`, and replaces it. */
  | { readonly kind: 'move'; readonly host: string; readonly from: string | undefined }
  /** It has its seat, and must run until it has a vote. */
  | { readonly kind: 'await'; readonly host: string }
  | { readonly kind: 'remove' }
)

const customersMax = 8

/**
 * One member at a time. What is unfinished or dead comes first, and members that work leave last.
 * `isReached`: whether a process on that host can be stopped. Throws UsageError.
 */
export function memberSteps(
  { name: group, seats: present }: GroupState,
  wanted: ReadonlyMap<MemberId, string>,
  isReached: (host: string | undefined) => boolean,
): MemberStep[] {
  const steps: MemberStep[] = []
  for (let seats = present; ;) {
    const step = nextStep({ name: group, seats }, wanted, isReached)
    if (step === undefined) return steps
    steps.push(step)
    seats = seats.filter(({ id }) => id !== step.id)
    if (step.kind === 'remove') continue
    seats = [...seats, { id: step.id, host: step.host, isJoining: false, works: true }]
  }
}

function nextStep(
  state: GroupState,
  wanted: ReadonlyMap<MemberId, string>,
  isReached: (host: string | undefined) => boolean,
): MemberStep | undefined {
  const { name: group, seats } = state
  const stepFor = (seat: Seat): MemberStep => {
    const { id } = seat
    const host = wanted.get(id)
    if (host === undefined) return { kind: 'remove', group, id }
    return host === seat.host
      ? { kind: 'await', group, id, host }
      : move(state, seat, host, isReached)
  }
  const misplaced = seats.filter(({ id, host }) => host === undefined || wanted.get(id) !== host)
  const moving = misplaced.filter(({ id }) => wanted.has(id))
  const leaving = misplaced.filter(({ id }) => !wanted.has(id))
  // While a member joins, the customers group allows no change of another.
  const urgent = seats.find(({ isJoining }) => isJoining) ?? moving.find(({ works }) => !works)
  if (urgent !== undefined) return stepFor(urgent)
  const missing = [...wanted].find(([id]) => !seats.some((seat) => seat.id === id))
  const isFull = seats.length >= (group === 'customers' ? customersMax : productsMax)
  if (missing !== undefined && !(isFull && leaving.length > 0)) {
    return { kind: 'add', group, id: missing[0], host: missing[1] }
  }
  const next = leaving.find(({ works }) => !works) ?? moving[0] ?? leaving[0]
  return next && stepFor(next)
}

function stillRuns(name: string, host = 'a machine'): UsageError {
  return new UsageError(
    `${name} still runs on ${host}, which ssh does not reach. Stop it there, and run this again.`,
  )
}

/** Two processes with one id would disturb each other, so the old one stops first. */
function move(
  { name: group, seats }: GroupState,
  { id, host: from, works, isJoining }: Seat,
  host: string,
  isReached: (host: string | undefined) => boolean,
): MemberStep {
  const name = `${group}-${id}`
  if (works && !isReached(from)) throw stillRuns(name, from)
  const others = seats.filter((seat) => seat.id !== id && !seat.isJoining)
  const working = others.filter((seat) => seat.works).length
  const quorum = quorumOf(others.length + 1)
  // The members on a machine start together, so those on `host` restart while this one is stopped.
  const undisturbed = others.filter((seat) => seat.works && seat.host !== host).length
  if (works && !isJoining && working >= quorum && undisturbed === quorum - 1) {
    throw new UsageError(
      `${name} cannot move to ${host}: the member there would restart meanwhile, and too few would ` +
        `be left. Give it a new number: that member is added, and then ${name} is removed.`,
    )
  }
  if (isJoining || working >= quorum) return { kind: 'move', group, id, host, from }
  if (others.length === 0) {
    throw new UsageError(
      `${name} is the only member of its group, so it cannot move. Write ${group}-${id + 1} in its ` +
        `place: that member is added, and then ${name} is removed.`,
    )
  }
  // The others are a majority only once it has left. A later step adds it again.
  if (works && working >= quorumOf(others.length)) return { kind: 'remove', group, id }
  throw new UsageError(`${name} cannot move while so few other members work. Start those first.`)
}
