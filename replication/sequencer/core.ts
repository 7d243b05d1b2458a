/**
 * The rotating sequencer as a state machine without I/O, clock, timers or randomness of its own.
 * replication/protocol.ts has the contract with the driver, docs/internals/sequencer.md explains the
 * protocol.
 *
 * takeReady() runs the steps of ready/ in their order.
 *
 * A write: propose() makes the command a request of this member, and broadcastRequests() sends it.
 * The member whose turn it is assigns it an entry of the log (assignEntry). Each member writes the
 * entry (takePersist) and reports it once it is durable (persisted). takeDelivered() hands out the
 * entries that a quorum has reported.
 *
 * A read: readBarrier() puts it into the next round. takeBarriers() asks a quorum how far their
 * logs are durable. The read may go on once the driver has applied the log up to the highest
 * answer.
 *
 * A change of members: administer() makes it a request, too. When its entry is delivered,
 * followLog() enters the next epoch, and the members form a new view (epochs/).
 *
 * A message that promises something durable is created only after the write has ended (see
 * Writes.whenDurable), so Ready.sendAfterPersist stays empty.
 */
import { unreachable } from '../../common/assert.ts'
import type { ErrorCode } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import {
  type ActionId,
  type Activity,
  type BarrierId,
  type Completed,
  type CoreStatus,
  emptyReady,
  type Hint,
  type ProposalId,
  type ProtocolCore,
  type Ready,
  type Rejected,
} from '../protocol.ts'
import type { GroupAction } from '../replicated-log.ts'
import type { SequencerOptions } from './config.ts'
import type { Configuration, Seat } from './configuration.ts'
import { administer } from './epochs/changes.ts'
import { forgetConfiguration, learnAddress, learnConfiguration } from './epochs/epoch.ts'
import { isEmptyDisk } from './log/disk-format.ts'
import { isChange } from './log/change.ts'
import { nextTrim } from './log/trim.ts'
import { advanceCatchUp, snapshotFetched } from './membership/catch-up.ts'
import { enterGather } from './membership/gather.ts'
import { forgetAnswers } from './membership/rebuild.ts'
import { leaveWhenDone, canStop, start } from './membership/start-stop.ts'
import { suspect } from './membership/suspicion.ts'
import { createNode, type Node } from './node.ts'
import { followLog, takeDelivered, takePeers } from './ready/deliver.ts'
import { persisted, takeInstall, takePersist } from './ready/persist.ts'
import { assignEntry, broadcastRequests, takeBarriers, takeSend } from './ready/send.ts'
import { receiveMessage } from './receive.ts'
import { repairDueAtMs, repairLoss } from './repair/repair-loss.ts'
import { activityOf, describe, unavailableReason } from './status.ts'
import { tick } from './tick.ts'
import { globalSequenceOf, noneGlobal } from './view.ts'
import type { SequencerMessage } from './wire/message.ts'

export class SequencerCore implements ProtocolCore<SequencerMessage> {
  readonly #node: Node

  constructor(options: SequencerOptions) {
    this.#node = createNode(options, enterGather)
    start(this.#node)
  }

  /** Read-only, for tests and checks. */
  get node(): Readonly<Node> {
    return this.#node
  }

  // Inputs ---------------------------------------------------------------------------------------

  tick(): void {
    tick(this.#node)
  }

  receive(from: MemberId, message: SequencerMessage): void {
    if (!receiveMessage(this.#node, from, message)) this.#node.ignoredMessages += 1
  }

  suspect(member: MemberId, hint: Hint): void {
    if (hint === 'refused') suspect(this.#node, member)
  }

  propose({ id, payload }: { readonly id: ProposalId; readonly payload: Uint8Array }): void {
    const { config, ownRequests, pool, state } = this.#node
    const reason = this.unavailableReason()
    if (reason !== undefined) this.#reject('proposal', id, 'UNAVAILABLE', reason)
    else if (payload.length > config.requestMaxBytes) {
      const message = `The command has ${payload.length} bytes; at most ${config.requestMaxBytes} are allowed.`
      this.#reject('proposal', id, 'BODY_TOO_LARGE', message)
    } else if (isChange(payload)) {
      this.#reject(
        'proposal',
        id,
        'INVALID_ARGUMENT',
        'The command looks like a change of members.',
      )
    } else if (!ownRequests.hasRoomFor(payload.length)) {
      const message = `This member has ${ownRequests.size} requests in progress. Try again soon.`
      this.#reject('proposal', id, 'OVERLOADED', message)
    } else {
      const requestId = ownRequests.add(id, payload)
      // Without a view, the request waits for the next one.
      if (state.kind === 'operational') pool.hold(requestId, payload)
    }
  }

  /** Only a barrier can be withdrawn, never a request. */
  abandon(id: ProposalId | BarrierId, kind: 'proposal' | 'barrier'): void {
    if (kind === 'barrier') this.#node.barriers.abandon(id as BarrierId)
  }

  readBarrier(id: BarrierId): void {
    const { barriers, config } = this.#node
    const reason = this.unavailableReason()
    if (reason !== undefined) this.#reject('barrier', id, 'UNAVAILABLE', reason)
    else if (barriers.size < config.barriersMax) barriers.add(id)
    else {
      const message = `${barriers.size} reads are waiting at this member. Try again soon.`
      this.#reject('barrier', id, 'OVERLOADED', message)
    }
  }

  administer(id: ActionId, action: GroupAction): void {
    administer(this.#node, id, action, this.unavailableReason())
  }

  /** Another member has told this in its status, which reaches further than datagrams do. */
  learn(configuration: Configuration): void {
    learnConfiguration(this.#node, configuration)
  }

  /** Its status shows that the disk of this seat runs at another address. */
  learnAddress(seat: Seat, at: HostPort): void {
    learnAddress(this.#node, seat, at)
  }

  forgetOthers(): void {
    forgetConfiguration(this.#node)
    forgetAnswers(this.#node)
  }

  prepareToStop(): void {
    this.#node.isLeaving = true
    leaveWhenDone(this.#node)
  }

  canStop(): boolean {
    return canStop(this.#node)
  }

  advance(done: Completed): void {
    const { delivery } = this.#node
    switch (done.kind) {
      case 'persisted':
        persisted(this.#node)
        break
      case 'applied':
        delivery.applied(globalSequenceOf(done.index))
        break
      case 'halted':
        delivery.halted(globalSequenceOf(done.index))
        break
      case 'appliedDurably':
        delivery.appliedDurably(globalSequenceOf(done.index))
        break
      case 'fetched':
        snapshotFetched(this.#node, done.position)
        break
      default:
        unreachable(done)
    }
  }

  // Outputs --------------------------------------------------------------------------------------

  /** Default for `nowMs`: the time of the last tick. */
  takeReady(
    nowMs = this.#node.now * this.#node.config.tickMs,
  ): Ready<SequencerMessage> | undefined {
    const node = this.#node
    node.nowMs = Math.max(node.nowMs, nowMs)
    advanceCatchUp(node)
    assignEntry(node)
    const install = takeInstall(node)
    const persist = takePersist(node)
    broadcastRequests(node)
    repairLoss(node)
    const barriers = takeBarriers(node)
    const deliver = takeDelivered(node)
    followLog(node)
    const peers = takePeers(node)
    const send = takeSend(node)
    const trimTo = nextTrim(node)
    const { rejected, administered, wantedSnapshot: fetch } = node
    node.rejected = []
    node.administered = []
    node.wantedSnapshot = undefined
    const isEmpty =
      [send, deliver, barriers, rejected, administered].every(({ length }) => length === 0) &&
      [install, persist, trimTo, fetch, peers].every((one) => one === undefined)
    if (isEmpty) return undefined
    const answers = { barriers, rejected, administered }
    return { ...emptyReady, send, persist, install, deliver, trimTo, fetch, peers, ...answers }
  }

  nextTimeoutAtMs(): number | undefined {
    const { state } = this.#node
    const inView = state.kind === 'operational' ? state.viewState : undefined
    const delayedMs = inView
      ? Math.min(inView.batchDelay.dueAtMs, inView.streak.writeAtMs)
      : Infinity
    const dueAtMs = Math.min(delayedMs, repairDueAtMs(this.#node))
    return dueAtMs === Infinity ? undefined : dueAtMs
  }

  unavailableReason(): string | undefined {
    return unavailableReason(this.#node)
  }

  isEmpty(): boolean {
    const { fetchedSnapshot, hardState, installingSnapshot, log } = this.#node
    const hasLog = log.orderedUpTo > noneGlobal || (fetchedSnapshot ?? installingSnapshot)
    return !hasLog && isEmptyDisk(hardState)
  }

  activity(): Activity {
    return activityOf(this.#node)
  }

  status(): CoreStatus {
    return describe(this.#node)
  }

  #reject(
    kind: Rejected['kind'],
    id: ProposalId | BarrierId,
    code: ErrorCode,
    message: string,
  ): void {
    this.#node.rejected.push({ kind, id, code, definite: true, message })
  }
}
