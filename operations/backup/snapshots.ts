/**
 * Takes snapshots of all groups and of the ledger that fit together.
 *
 * A purchase has its record in customers, its units in products and its charge in the ledger. Each
 * step is recorded before the next one is taken elsewhere. So the snapshots fit if customers comes
 * first, and nobody learns of a later write there until the others are taken: the customers group
 * pauses meanwhile. What was under way then is in the same state as after a crash of all servers,
 * and is finished in the same way once the backup is restored.
 */
import { randomUUID } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { AppError, errorTable } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import { isHalt } from '../../replication/halt/halt.ts'
import type { BegunExport } from '../../replication/transfer/exports.ts'
import type { Failures } from './any-member.ts'
import type { GroupCalls } from './group-calls.ts'
import type { LedgerSnapshot } from './payments.ts'

/** An export that this member is making. */
export type GroupSnapshot = BegunExport & Chosen

type Chosen = { readonly of: GroupCalls; readonly member: Member; readonly stateVersion: number }

export type Snapshots = {
  readonly groups: readonly GroupSnapshot[]
  readonly ledger: LedgerSnapshot
  readonly pausedMs: number
}

type Sources = {
  /** Customers first. */
  readonly groups: readonly GroupCalls[]
  readonly ledger: { open(timeoutMs: number): Promise<LedgerSnapshot> }
  /** These members are not asked again. */
  readonly failures?: Failures
}

/** Each replica counts this from when it stops, which is later than when we ask for the pause. */
const pauseMaxMs = 2_000
const attemptsMax = 5
const probeTimeoutMs = 3_000
/** If no member has answered a probe. On a busy machine, connecting alone can take seconds. */
const lastProbeTimeoutMs = 10_000

/** Rejects with an AppError. */
export async function takeSnapshots(sources: Sources): Promise<Snapshots> {
  const candidates = () => Promise.all(sources.groups.map((one) => usable(one, sources.failures)))
  let groups = await candidates()
  let reason = ''
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    const chosen = groups.map((up) => up[attempt % up.length] as Chosen)
    try {
      const taken = await tryOnce(chosen, sources.ledger)
      if (typeof taken === 'string') reason = taken
      else if (await haveSameVersions(chosen)) return taken
      else {
        reason = 'a replica was upgraded meanwhile'
        groups = await candidates()
      }
    } catch (error) {
      // Each attempt costs a pause, so only another member is worth one.
      const isPassing = error instanceof AppError && errorTable[error.code].retry === 'elsewhere'
      if (!isPassing) throw error
      reason = error.message
    }
  }
  const message = `The snapshots could not be taken at the same time: ${reason}`
  throw new AppError('UNAVAILABLE', { message })
}

async function usable(calls: GroupCalls, failures?: Failures): Promise<readonly Chosen[]> {
  const up = await answering(calls)
  const failureOf = ({ member }: Chosen) => failures?.get(`${calls.group}-${member.id}`)
  const left = up.filter((one) => failureOf(one) === undefined)
  if (left.length > 0) return left
  const reasons = up.map((one) => failureOf(one)?.message)
  const message = [`No member of ${calls.group} can make a backup.`, ...reasons].join('\n')
  throw new AppError('UNAVAILABLE', { message })
}

/** So that the group does not pause for a member that is down. */
async function answering(calls: GroupCalls): Promise<readonly Chosen[]> {
  const first = await probe(calls, probeTimeoutMs)
  const isSlow = first.up.length === 0 && first.errors.some(isTimeout)
  const { up, errors } = isSlow ? await probe(calls, lastProbeTimeoutMs) : first
  if (up.length > 0) return up
  throw errors.find(isHalt) ?? errors[0]
}

const isTimeout = (error: unknown): boolean =>
  error instanceof AppError && error.code === 'DEADLINE_EXCEEDED'

async function probe(
  calls: GroupCalls,
  timeoutMs: number,
): Promise<{ readonly up: readonly Chosen[]; readonly errors: readonly unknown[] }> {
  const answers = await Promise.all(
    calls.members.map((member) =>
      calls.stateVersionOf(member, timeoutMs).then(
        (stateVersion) => ({ up: [{ of: calls, member, stateVersion }], error: undefined }),
        (error: unknown) => ({ up: [], error }),
      ),
    ),
  )
  return { up: answers.flatMap(({ up }) => up), errors: answers.map(({ error }) => error) }
}

/** Versions only rise. So one that a member has before and after its snapshot is the snapshot's. */
async function haveSameVersions(chosen: readonly Chosen[]): Promise<boolean> {
  const now = await Promise.all(
    chosen.map(({ of, member }) => of.stateVersionOf(member, probeTimeoutMs)),
  )
  return chosen.every(({ stateVersion }, place) => stateVersion === now[place])
}

/** Returns a sentence if the snapshots may not fit. */
async function tryOnce(
  [customers, ...products]: readonly Chosen[],
  ledger: Sources['ledger'],
): Promise<Snapshots | string> {
  assert(customers !== undefined, 'there is a customers group')
  const pause = { id: randomUUID(), forMs: pauseMaxMs }
  const startedAtMs = performance.now()
  const snapshotOf = async (one: Chosen, request = {}) => {
    const begun = await one.of.ask(one.member, 'TakeSnapshot', request, pauseMaxMs)
    return { ...begun, ...one } as GroupSnapshot
  }
  let index = 0
  let pausedMs: number
  let taken: Omit<Snapshots, 'pausedMs'>
  let hasLeak: boolean
  try {
    const first = await snapshotOf(customers, { pause })
    index = first.index
    const [others, opened] = await Promise.all([
      Promise.all(products.map((one) => snapshotOf(one))),
      ledger.open(pauseMaxMs),
    ])
    taken = { groups: [first, ...others], ledger: opened }
    pausedMs = performance.now() - startedAtMs
  } finally {
    hasLeak = await endPause(customers.of, { pauseId: pause.id, index })
  }
  if (pausedMs >= pauseMaxMs) return `they took ${Math.round(pausedMs)} ms`
  return hasLeak ? 'a customers replica has restarted meanwhile' : { ...taken, pausedMs }
}

/**
 * Returns whether a member went on too early: one that restarts does not know of the pause. Those
 * that do not answer go on by themselves. Rejects if a member is of a version without pauses.
 */
async function endPause(
  calls: GroupCalls,
  request: { readonly pauseId: string; readonly index: number },
): Promise<boolean> {
  const answers = await Promise.all(
    calls.members.map(async (member) => {
      try {
        return (await calls.ask(member, 'Continue', request, pauseMaxMs)).tooEarly
      } catch (error) {
        if (error instanceof AppError && error.code !== 'INTERNAL') return false
        throw error
      }
    }),
  )
  return answers.includes(true)
}
