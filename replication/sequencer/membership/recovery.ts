/**
 * Recovery: all members of a proposed view adopt its recovered log. They install the view in the
 * same write as the last missing entry. When all have confirmed, the representative enters the
 * view, and whatever it sends there announces the view to the others.
 */
import { assert } from '../../../common/assert.ts'
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'
import { ticksOf } from '../config.ts'
import type { RecoveredLog } from '../log/recovered-log.ts'
import type { Node } from '../node.ts'
import { compareViewIds, type ProposedView, sameViewId, step, viewIdText } from '../view.ts'
import type { RecoveredPart, RecoverPart } from '../wire/message.ts'
import { startCatchUp } from './catch-up.ts'
import { enterOperational } from './operational.ts'
import { abandonProposal, dampSilent, enterState, updateHardState } from './transitions.ts'
import type { Recovery } from './states.ts'

const repeatMs = 20

/** The representative starts the recovery once all members have promised the view. */
export function leadRecovery(node: Node, view: ProposedView, recovered: RecoveredLog): void {
  const reason = `all ${view.members.length} members have promised view ${viewIdText(view.id)}`
  enterRecovery(node, view, recovered, new Set(), reason)
}

export function receiveRecover(node: Node, from: MemberId, part: RecoverPart): void {
  const { state } = node
  if (from !== part.viewId.representative) return
  if (state.kind === 'recovery' && sameViewId(state.view.id, part.viewId)) {
    // The representative is still working on this view.
    state.deadlineTick = node.now + timeoutTicks(node)
    return
  }
  // Only the view that this member promised last is recovered.
  if (state.kind !== 'commit' || state.promise === undefined) return
  if (!sameViewId(state.view.id, part.viewId)) return
  enterRecovery(node, state.view, part.recovered, undefined, 'all have promised the view')
}

/** `confirmed`: at the representative only. */
function enterRecovery(
  node: Node,
  view: ProposedView,
  recovered: RecoveredLog,
  confirmed: Set<MemberId> | undefined,
  reason: string,
): void {
  const recovery: Recovery = {
    kind: 'recovery',
    view,
    recovered,
    catchUp: startCatchUp(node, recovered, () => install(node, recovery)),
    installed: undefined,
    deadlineTick: node.now + timeoutTicks(node),
    nextSendTick: node.now,
    confirmed,
    progress: new Map(),
  }
  enterState(node, recovery, reason)
  tickRecovery(node, recovery)
}

/**
 * Installs the view, in the same write as the last entry. Does nothing if another view was promised
 * or installed since.
 */
function install(node: Node, recovery: Recovery): void {
  const { hardState, joinTable, log, self, writes } = node
  const { id, members } = recovery.view
  const isPromised = hardState.promised !== undefined && sameViewId(hardState.promised, id)
  const isHigher = compareViewIds(id, hardState.installed?.id) > 0
  if (!isPromised || !isHigher) return
  const { end } = recovery.recovered
  assert(log.persistingUpTo === end, 'a member that installs a view has exactly its recovered log')
  const installed = { id, members, firstGlobal: step(end, 1) }
  updateHardState(node, { installed })
  joinTable.noteView(id)
  writes.whenDurable(() => {
    if (node.state !== recovery) return
    recovery.installed = installed
    if (recovery.confirmed === undefined) sendProgress(node, recovery)
    else confirm(node, recovery, self)
  })
}

export function receiveRecovered(node: Node, from: MemberId, part: RecoveredPart): void {
  const { state, outbox } = node
  if (state.kind === 'operational' && sameViewId(state.viewState.view.id, part.viewId)) {
    // That member has missed the announcement of the view. Any datagram of the view is one.
    outbox.send(from, [])
    return
  }
  if (state.kind !== 'recovery' || state.confirmed === undefined) return
  if (!sameViewId(state.view.id, part.viewId)) return
  const hasMoved = (state.progress.get(from) ?? -Infinity) < part.receivedUpTo
  state.progress.set(from, part.receivedUpTo)
  if (hasMoved || part.stage === 'transferring') state.deadlineTick = node.now + timeoutTicks(node)
  if (part.stage === 'installed') confirm(node, state, from)
}

function confirm(node: Node, recovery: Recovery, member: MemberId): void {
  const { confirmed, installed, view } = recovery
  if (confirmed === undefined) return
  if (!confirmed.has(member)) recovery.deadlineTick = node.now + timeoutTicks(node)
  confirmed.add(member)
  if (installed === undefined || confirmed.size < view.members.length) return
  enterOperational(node, installed, 'all have its recovered log')
}

export function tickRecovery(node: Node, recovery: Recovery): void {
  const { config, now, outbox, self } = node
  const { confirmed, recovered, view } = recovery
  if (now >= recovery.deadlineTick) {
    if (confirmed !== undefined) dampSilent(node, view, confirmed)
    abandonProposal(node, `the recovery of view ${viewIdText(view.id)} made no progress`)
    return
  }
  if (now < recovery.nextSendTick) return
  recovery.nextSendTick = now + ticksOf(repeatMs, config)
  if (confirmed === undefined) {
    sendProgress(node, recovery)
    return
  }
  for (const { id } of view.members) {
    if (id !== self) outbox.send(id, [{ kind: 'recover', viewId: view.id, recovered }])
  }
}

function sendProgress({ log, outbox }: Node, { catchUp, installed, view }: Recovery): void {
  const isTransferring = catchUp.stage.kind === 'transferring'
  const stage = installed !== undefined ? 'installed' : isTransferring ? 'transferring' : 'fetching'
  const part = {
    kind: 'recovered',
    viewId: view.id,
    receivedUpTo: log.receivedUpTo,
    stage,
  } as const
  outbox.send(view.id.representative, [part])
}

function timeoutTicks({ config, failedProposals }: Node): number {
  const first = config.recoveryTimeoutMs
  return ticksOf(backoff(failedProposals, { first, max: 16 * first }), config)
}
