/**
 * Rebuild: this member's disk was lost. Until its data is restored, the member counts in no quorum,
 * and a durable mark says so. Q other members durably fence its earlier incarnations. From their
 * answers it takes the highest promise, and the log of those with the highest installed view,
 * including the end that is not delivered yet.
 */
import type { MemberId } from '../../../common/member.ts'
import { ticksOf } from '../config.ts'
import { isEmptyDisk } from '../log/disk-format.ts'
import { recoverLog } from '../log/recovered-log.ts'
import type { Node } from '../node.ts'
import {
  compareViewIds,
  higherViewId,
  type Incarnation,
  incarnationIn,
  noneGlobal,
  type View,
  type ViewId,
  viewIdText,
} from '../view.ts'
import type { RebuildAnswerPart } from '../wire/message.ts'
import { startCatchUp } from './catch-up.ts'
import { knownIncarnation } from './joins.ts'
import { enterState, updateHardState } from './transitions.ts'
import { type Rebuild, viewOf } from './states.ts'
import { diskOfSeat } from '../epochs/seats.ts'

const askEveryMs = 50

export function enterRebuild(node: Node, reason: string): void {
  const { hardState, now, writes } = node
  const rebuild: Rebuild = {
    kind: 'rebuild',
    round: 0,
    answers: new Map(),
    catchUp: undefined,
    nextAskTick: now,
    deadlineTick: now,
  }
  enterState(node, rebuild, reason)
  if (!hardState.isRecovering) updateHardState(node, { isRecovering: true })
  writes.whenDurable(() => {
    if (node.state === rebuild) beginRound(node, rebuild)
  })
}

function beginRound(node: Node, rebuild: Rebuild): void {
  const { delivery, log } = node
  rebuild.round += 1
  rebuild.answers.clear()
  rebuild.catchUp = undefined
  node.wantedSnapshot = undefined
  node.fetchedSnapshot = undefined
  if (log.orderedUpTo > log.persistingUpTo) log.cutTo(log.persistingUpTo, delivery.prefix)
  extendRebuildDeadline(node, rebuild)
  ask(node, rebuild)
}

/** They may have come from another group. */
export function forgetAnswers(node: Node): void {
  if (node.state.kind === 'rebuild' && node.state.round > 0) beginRound(node, node.state)
}

function ask({ config, now, outbox, self, voters }: Node, rebuild: Rebuild): void {
  rebuild.nextAskTick = now + ticksOf(askEveryMs, config)
  for (const id of voters) {
    if (id === self || rebuild.answers.has(id)) continue
    outbox.send(id, [{ kind: 'rebuildAsk', round: rebuild.round }])
  }
}

export function tickRebuild(node: Node, rebuild: Rebuild): void {
  const { now, writes } = node
  if (rebuild.round === 0) return
  const stage = rebuild.catchUp?.stage.kind
  // The driver fetches the snapshot, and repeats failed attempts.
  if (stage === 'transferring') extendRebuildDeadline(node, rebuild)
  if (now >= rebuild.deadlineTick && writes.isIdle && stage !== 'done') beginRound(node, rebuild)
  else if (rebuild.catchUp === undefined && now >= rebuild.nextAskTick) ask(node, rebuild)
}

/** Call this when something arrives that this member has asked for. */
export function extendRebuildDeadline({ config, now }: Node, rebuild: Rebuild): void {
  rebuild.deadlineTick = now + ticksOf(config.recoveryTimeoutMs, config)
}

/** Another member has lost its disk, and runs as a new incarnation. */
export function receiveRebuildAsk(
  node: Node,
  from: MemberId,
  incarnation: Incarnation,
  round: number,
): void {
  const { hardState, state } = node
  if (state.kind === 'starting' || hardState.isRecovering || isEmptyDisk(hardState)) return
  if (knownIncarnation(node, from) <= incarnation) {
    if (hardState.fenced.get(from) !== incarnation) {
      updateHardState(node, { fenced: new Map([...hardState.fenced, [from, incarnation]]) })
    }
    // What the lost incarnation sent long ago must not complete a quorum now.
    const inView = incarnationIn(viewOf(state), from)
    if (inView !== undefined && inView < incarnation) {
      node.returnToGather(`member ${from} has lost its disk`)
    }
  }
  answerRebuild(node, from, incarnation, round)
}

/** Tells the member what to continue from, or that it needs a higher incarnation. */
export function answerRebuild(
  node: Node,
  from: MemberId,
  incarnation: Incarnation,
  round: number,
): void {
  const { log, outbox, writes } = node
  writes.whenDurable(() => {
    const { installed, promised, isRecovering, configuration } = node.hardState
    if (isRecovering) return
    // A later incarnation may have asked during the write.
    const known = Math.max(knownIncarnation(node, from), incarnation) as Incarnation
    const answer = { incarnation, round, known, promised, installed, log: log.extent() }
    outbox.send(from, [{ kind: 'rebuildAnswer', ...answer, configuration }])
  })
}

export function receiveRebuildAnswer(node: Node, from: MemberId, part: RebuildAnswerPart): void {
  const { quorum, state } = node
  if (state.kind !== 'rebuild' || part.round !== state.round) return
  if (state.catchUp !== undefined) return
  state.answers.set(from, part)
  extendRebuildDeadline(node, state)
  if (state.answers.size >= quorum) catchUpWithAnswers(node, state)
}

function catchUpWithAnswers(node: Node, rebuild: Rebuild): void {
  const { joinTable, writes } = node
  let promised: ViewId | undefined
  let installed: View | undefined
  for (const answer of rebuild.answers.values()) {
    promised = higherViewId(promised, answer.promised)
    if (compareViewIds(answer.installed?.id, installed?.id) > 0) installed = answer.installed
  }
  joinTable.noteViewId(promised)
  const target = recoverLog(rebuild.answers) ?? { end: noneGlobal, runs: [], holders: [] }
  rebuild.catchUp = startCatchUp(node, target, () => {
    const highest = higherViewId(promised, installed?.id)
    const disk = diskOfSeat(node)
    updateHardState(node, { promised: highest, installed, isRecovering: false, disk })
    writes.whenDurable(() => {
      const name = installed === undefined ? 'no view' : `view ${viewIdText(installed.id)}`
      if (node.state === rebuild) node.returnToGather(`the disk is restored, as of ${name}`)
    })
  })
}
