/**
 * Catching up with a log that is known to be right: a member durably drops what differs from it,
 * then fetches what is missing, entry by entry or as another member's snapshot. Recovery, a
 * lost disk and catching up from outside of a view differ only in what they store with the last
 * entry.
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import type { Position } from '../../replicated-log.ts'
import { haltedLast } from '../epochs/halts.ts'
import { decodeContext } from '../log/disk-format.ts'
import { planRecovery, type RecoveredLog, viewAt } from '../log/recovered-log.ts'
import type { Node } from '../node.ts'
import { type Missing, Repair, type SourceOf } from '../repair/repair.ts'
import { globalSequenceOf, logIndexOf, sameViewId, step } from '../view.ts'
import { chunkBytes, type Part, type RequestPart, type SequenceMessage } from '../wire/message.ts'
import type { CatchUp } from './states.ts'

/** How much is asked for at a time. More would not help: the others limit their answers. */
const missingMax = { sequences: 64, namedRequests: 256 }

export function startCatchUp(
  node: Node,
  target: RecoveredLog,
  atEnd: (() => void) | undefined,
): CatchUp {
  const { config, random, repairCounters: counters, self } = node
  const sourceOf = holderOf(() => catchUp.target, self)
  const repair = new Repair({ sourceOf, random, config, counters })
  const catchUp: CatchUp = { target, repair, atEnd, requestBytes: 0, stage: { kind: 'planning' } }
  return catchUp
}

/**
 * More of the same log is known now. Extends the target if the entries from here on are still
 * available.
 */
export function extendCatchUp({ log }: Node, catchUp: CatchUp, target: RecoveredLog): void {
  if (catchUp.stage.kind !== 'fetching' || target.end <= catchUp.target.end) return
  const needed = step(log.receivedUpTo, 1)
  const firstKnown = target.runs[0]?.first ?? step(target.end, 1)
  const isHeld = target.holders.some(({ firstRetained }) => firstRetained <= needed)
  if (firstKnown <= needed && isHeld) catchUp.target = target
}

export function catchUpOf({ state }: Node): CatchUp | undefined {
  return 'catchUp' in state ? state.catchUp : undefined
}

/** Called before each Ready. */
export function advanceCatchUp(node: Node): void {
  const { log, writes } = node
  const catchUp = catchUpOf(node)
  if (catchUp?.stage.kind === 'planning' && writes.isIdle) plan(node, catchUp)
  if (catchUp?.stage.kind !== 'fetching') return
  const isComplete = log.receivedUpTo >= catchUp.target.end
  if (isComplete && !writes.isBusy) finishCatchUp(catchUp)
  else askForMissing(node, catchUp)
}

function plan(node: Node, catchUp: CatchUp): void {
  const { delivery, log, self, voters, writes } = node
  const { target } = catchUp
  const found = planRecovery({ ...log.extent(), deliveredUpTo: delivery.deliveredUpTo }, target)
  if (found.kind === 'snapshot') {
    const { atLeast } = found
    // First those that hold the log. Then all others: whatever a member has applied is agreed for
    // good, and perhaps no holder is running any more.
    const holders = target.holders.map(({ id }) => id)
    const from = [...new Set([...holders, ...voters])].filter((id) => id !== self)
    node.wantedSnapshot = { from: haltedLast(node, from), atLeast: logIndexOf(atLeast) }
    node.fetchedSnapshot = undefined
    catchUp.stage = { kind: 'transferring', atLeast }
    return
  }
  const { keepUpTo } = found
  if (keepUpTo >= log.receivedUpTo) {
    log.cutTo(log.receivedUpTo, delivery.prefix)
    catchUp.stage = { kind: 'fetching' }
    return
  }
  log.cutTo(keepUpTo, delivery.prefix)
  writes.truncateFrom(step(keepUpTo, 1))
  catchUp.stage = { kind: 'truncating' }
  writes.whenDurable(() => {
    if (catchUp.stage.kind === 'truncating') catchUp.stage = { kind: 'fetching' }
  })
}

/** The last entry is in the write that is handed out now, or was durable before. */
export function finishCatchUp(catchUp: CatchUp): void {
  catchUp.stage = { kind: 'done' }
  catchUp.atEnd?.()
}

/**
 * Asks for no more bytes than another member answers at once. More would only wait in the socket of
 * a slow member, until it takes them for lost, and asks for copies faster than it can read them.
 */
function askForMissing({ config, log, outbox, nowMs }: Node, catchUp: CatchUp): void {
  const { target, repair, requestBytes } = catchUp
  const fitting = Math.max(1, Math.floor(config.retransmitMaxBytes / requestBytes))
  const missing: Missing[] = log
    .missingSequences(target.end, missingMax.sequences)
    .map((k) => ({ kind: 'sequence', k, isSent: true }))
  for (const { id, k } of log.missingRequests(Math.min(fitting, missingMax.namedRequests))) {
    missing.push({ kind: 'namedRequest', id, k, isSent: true })
  }
  for (const { to, part } of repair.dueRequests(missing, nowMs)) outbox.send(to, [part])
}

/** Outside of a view, a member accepts only entries of the log that it is fetching. */
export function receiveEntries(node: Node, part: Part): void {
  const catchUp = catchUpOf(node)
  if (catchUp?.stage.kind !== 'fetching') return
  const { log, pool } = node
  catchUp.repair.partArrived(part)
  if (part.kind === 'sequence' && belongsTo(catchUp.target, part.sequence)) {
    log.offer(part.sequence)
  }
  if (part.kind !== 'request' || !log.isMissing(part.id)) return
  noteSize(catchUp, part)
  if (pool.add(part)) log.requestHeld(part.id)
}

/** Each chunk counts, so a few large requests among small ones weigh as much as their bytes do. */
function noteSize(catchUp: CatchUp, { bytes, chunks }: RequestPart): void {
  const sizeBytes = chunks === 1 ? bytes.length : chunks * chunkBytes
  catchUp.requestBytes += (sizeBytes - catchUp.requestBytes) / 8
}

function belongsTo({ end, runs }: RecoveredLog, { globalSequence: k, viewId }: SequenceMessage) {
  const issuer = viewAt(runs, k)
  return k <= end && issuer !== undefined && sameViewId(issuer, viewId)
}

/** A snapshot has arrived, and is stored beside the present state. */
export function snapshotFetched(node: Node, position: Position): void {
  const stage = catchUpOf(node)?.stage
  if (stage?.kind !== 'transferring' || node.wantedSnapshot !== undefined) return
  if (globalSequenceOf(position.index) >= stage.atLeast) node.fetchedSnapshot = position
}

/** The snapshot has durably replaced the state and the log. The promise is unchanged. */
export function snapshotInstalled(node: Node, { index, context }: Position): void {
  const { delivery, hardState, log, ownRequests, self } = node
  const k = globalSequenceOf(index)
  const { viewId, order, configuration } = decodeContext(context)
  assert(k > delivery.deliveredUpTo, 'a state is installed to go forward')
  delivery.resetTo(k, order.clone(), configuration)
  log.resetTo(k, viewId, order)
  if (k > node.stableUpTo) node.stableUpTo = k
  const next = order.next(self, hardState.incarnation)
  const message =
    'This member has replaced its data with that of another one, which may include the request.'
  for (const id of next === undefined ? [] : ownRequests.passOver(next)) {
    node.rejected.push({ kind: 'proposal', id, code: 'UNAVAILABLE', definite: false, message })
  }
  const catchUp = catchUpOf(node)
  if (catchUp?.stage.kind === 'transferring') catchUp.stage = { kind: 'planning' }
}

/** Asks the members that have the entry, one after the other. */
function holderOf(target: () => RecoveredLog, self: MemberId): SourceOf {
  return (missing, attempts) => {
    if (missing.kind === 'request') return undefined
    const { k } = missing
    const holders = target().holders.filter(
      (one) => one.id !== self && one.firstRetained <= k && k <= one.receivedUpTo,
    )
    return holders[attempts % Math.max(1, holders.length)]?.id
  }
}
