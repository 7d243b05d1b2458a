/**
 * Bugs to plant in the sequencer's core: each breaks one of its rules, and the simulator must
 * notice.
 */
import type { SequencerCore } from '../../../replication/sequencer/core.ts'
import type { SourceEdit } from '../../../lab/torture/source-edit.ts'
import { importEdited } from '../edited-source.ts'

export const sequencerBugs = {
  /** A member reports entries before they are durable. */
  acknowledgeBeforeDurable: [
    {
      file: 'node.ts',
      find: 'const { receivedUpTo } = log\n  const metadata',
      replace: 'const receivedUpTo = log.completeUpTo\n  const metadata',
    },
  ],
  /** Q − 1 members make an entry stable. */
  deliverBelowQuorum: [
    {
      file: 'node.ts',
      find: 'peers.stableUpTo(receivedUpTo, quorum)',
      replace: 'peers.stableUpTo(receivedUpTo, Math.max(1, quorum - 1))',
    },
  ],
  /** Datagrams from outside, or from another view, make entries stable. */
  countOutsiders: [
    {
      file: 'receive.ts',
      find: 'if (viewId === undefined) return false',
      replace: `const inView = state.kind === 'operational' ? state.viewState : undefined
        if (inView?.peers.find(sender) && compareViewIds(viewId, inView.view.id) !== 0) {
          inView.peers.hear(header, node.now)
          return false
        }
        if (viewId === undefined) return false`,
    },
    {
      file: 'membership/gather.ts',
      find: "if (state.kind === 'operational' && compareViewIds(view.id, state.viewState.view.id) > 0)",
      replace: 'if (false)',
    },
  ],
  /** A sequence message names requests behind a gap in the numbers of their sender. */
  skipSenderOrder: [
    {
      file: 'ordering/request-pool.ts',
      find: 'return { first: stream.nextUnordered, count: stream.firstGap - stream.nextUnordered }',
      replace: `const held = [...stream.held.keys()].filter((at) => at >= stream.nextUnordered)
        return { first: Math.min(...held), count: Math.min(1, held.length) }`,
    },
    { file: 'ordering/take-turn.ts', find: 'first !== next || ', replace: '' },
    { file: 'log/sequence-log.ts', find: 'assert(this.#order.allows(run)', replace: 'assert(true' },
  ],
  /** A member assigns an entry a second time, with more requests. */
  issueTwice: [
    {
      file: 'ordering/take-turn.ts',
      find: 'const k = step(log.orderedUpTo, 1)',
      replace: `const k = step(log.orderedUpTo, 1)
        const last = log.get(log.orderedUpTo)
        const more = last?.viewId === view.id ? eligibleRequests(node, viewState, k) : []
        if (more.length > 0) return { ...last, names: [...last.names, ...more] }`,
    },
  ],
  /** Q − 1 answers are enough for a barrier. */
  barrierBelowQuorum: [
    {
      file: 'node.ts',
      find: 'answersNeeded: () => node.quorum - 1',
      replace: 'answersNeeded: () => Math.max(0, node.quorum - 2)',
    },
  ],
  /** A member that has left a view still answers barriers in it, with the position that it had. */
  barrierFromOldView: [
    {
      file: 'membership/transitions.ts',
      find: "if (before.kind === 'operational') {",
      replace: `if (before.kind === 'operational') {
        node.left = { viewId: before.viewState.view.id, receivedUpTo: log.receivedUpTo }`,
    },
    {
      file: 'receive.ts',
      find: "if (state.kind === 'rebuild') extendRebuildDeadline(node, state)",
      replace: `if (state.kind === 'rebuild') extendRebuildDeadline(node, state)
        const { left } = node
        if (part.kind === 'barrierAsk' && left && sameViewId(left.viewId, header.viewId)) {
          const { incarnation, sender: to } = header
          const { receivedUpTo: highest } = left
          const metadata = { ...header.metadata, receivedUpTo: highest, requestsSentUpTo: -1 }
          const own = { sender: node.self, incarnation: node.hardState.incarnation, metadata }
          const answer = { kind: 'barrierAnswer', incarnation, round: part.round, highest }
          node.late = { to, message: { header: { ...header, ...own }, parts: [answer] } }
        }`,
    },
    {
      file: 'ready/send.ts',
      find: 'if (outbox.isEmpty) return []',
      replace: `const { late } = node
        node.late = undefined
        if (late !== undefined) return [late]
        if (outbox.isEmpty) return []`,
    },
  ],
  /** For a barrier, a member counts only what it has received in this view. */
  barrierBelowFirstGlobal: [
    {
      file: 'receive.ts',
      find: 'highest: log.receivedUpTo }',
      replace: `highest: log.receivedUpTo < viewState.view.firstGlobal ? -1 : log.receivedUpTo }`,
    },
    {
      file: 'ready/send.ts',
      find: 'barriers.begin(log.receivedUpTo, now)',
      replace: `barriers.begin(
        log.receivedUpTo < state.viewState.view.firstGlobal ? -1 : log.receivedUpTo, now)`,
    },
  ],
  /** A restarted process has forgotten its promise. */
  forgetPromise: [
    {
      file: 'log/restore.ts',
      find: '{ ...(stored ?? empty), incarnation }',
      replace: '{ ...(stored ?? empty), incarnation, promised: stored?.installed?.id }',
    },
  ],
  /** A restarted process continues in the view that it had installed. */
  resumeOldView: [
    {
      file: 'log/restore.ts',
      find: '{ ...(stored ?? empty), incarnation }',
      replace: 'stored ?? { ...empty, incarnation }',
    },
    {
      file: 'membership/start-stop.ts',
      find: 'if (node.hardState.isRecovering)',
      replace: `const { incarnation, installed, promised } = node.hardState
        const isSame = JSON.stringify(promised) === JSON.stringify(installed?.id)
        const own = installed?.members.find(({ id }) => id === node.self)
        if (isSame && own?.incarnation === incarnation) enterOperational(node, installed, 'resumed')
        else if (node.hardState.isRecovering)`,
    },
    {
      file: 'membership/start-stop.ts',
      find: "import { enterRebuild } from './rebuild.ts'",
      replace: `import { enterOperational } from './operational.ts'
        import { enterRebuild } from './rebuild.ts'`,
    },
    { file: 'membership/operational.ts', find: 'assert(isRecovered', replace: 'assert(true' },
  ],
  /** The longest log is recovered, whichever view its member has installed. */
  baseByLength: [
    {
      file: 'log/recovered-log.ts',
      find: '.filter(([, { installed }]) => compareViewIds(installed?.id, highest) === 0)',
      replace: '',
    },
  ],
  /** On leaving a view, entries that miss a request count as complete. */
  recoverPastGap: [
    {
      file: 'membership/transitions.ts',
      find: 'log.cutTo(log.persistingUpTo, delivery.prefix)',
      replace: `if (before.kind !== 'operational') return
        for (const { id } of log.missingRequests(Infinity)) {
          node.pool.hold(id, new Uint8Array())
          log.requestHeld(id)
        }`,
    },
  ],
  /**
   * Requests that the log names, and that are not delivered yet, are proposed again in a new view.
   */
  deliverAgain: [
    {
      file: 'membership/operational.ts',
      find: 'ownRequests.resendFrom(next)',
      replace: `ownRequests.resendFrom(next)
        const undelivered = delivery.prefix.order.next(self, hardState.incarnation) ?? 0
        for (const { id, proposal, payload } of ownRequests.from(undelivered)) {
          if (id.localSequence < next) pool.hold(ownRequests.add(proposal, payload), payload)
        }`,
    },
    {
      file: 'membership/operational.ts',
      find: 'function resendRequests({ hardState',
      replace: 'function resendRequests({ delivery, hardState',
    },
  ],
  /** An incarnation is taken from the clock, whatever was stored or is known elsewhere. */
  incarnationByClock: [
    {
      file: 'view.ts',
      find: 'Math.max(knownMs, Math.floor(startedAtUnixMs))',
      replace: 'Math.floor(startedAtUnixMs)',
    },
    {
      file: 'membership/joins.ts',
      find: 'return (log.order.highestIncarnation(self) ?? 0) > hardState.incarnation',
      replace: 'return false',
    },
    {
      file: 'membership/start-stop.ts',
      find: "if (state.kind !== 'gather' && state.kind !== 'rebuild') return",
      replace: 'return',
    },
  ],
  /** A process sends before its incarnation is durable. */
  speakBeforeDurable: [
    {
      file: 'membership/start-stop.ts',
      find: 'node.writes.whenDurable(() => {',
      replace: ';((then) => then())(() => {',
    },
  ],
  /** A member promises an equal view id again, and reports what it has then. */
  promiseEqualAgain: [
    {
      file: 'membership/commit.ts',
      find: 'if (isInCommit && state.promise !== undefined) outbox.send(from, [state.promise])',
      replace: `if (isInCommit && state.promise !== undefined) outbox.send(from, [state.promise])
        else if (state.kind !== 'commit' && state.kind !== 'recovery') {
          promise(node, view, undefined, 'promises again')
        }`,
    },
  ],
  /** A delayed recovered log is installed, whatever was promised or installed since. */
  installUnpromised: [
    {
      file: 'membership/commit.ts',
      find: 'enterState(node, commit, reason)',
      replace: `if (node.state.kind === 'recovery') node.earlier = node.state.view
        enterState(node, commit, reason)`,
    },
    {
      file: 'membership/operational.ts',
      find: 'log.cutTo(log.receivedUpTo, delivery.prefix)',
      replace: `log.cutTo(log.receivedUpTo, delivery.prefix)
        node.earlier = view`,
    },
    {
      file: 'membership/recovery.ts',
      find: "if (state.kind !== 'commit' || state.promise === undefined) return",
      replace: `if (node.earlier !== undefined && sameViewId(node.earlier.id, part.viewId)) {
          enterRecovery(node, node.earlier, part.recovered, undefined, 'late')
          return
        }
        if (state.kind !== 'commit' || state.promise === undefined) return`,
    },
    { file: 'membership/recovery.ts', find: 'if (!isPromised || !isHigher) return', replace: '' },
    {
      file: 'membership/recovery.ts',
      find: 'assert(log.persistingUpTo === end',
      replace: 'assert(true',
    },
  ],
  /** A member with a lost disk counts like any other. */
  countLostDisk: [
    {
      file: 'log/disk-format.ts',
      find: 'return !configuration.seats.some((seat) => seat.disk === disk)',
      replace: 'return false',
    },
    { file: 'epochs/seats.ts', find: 'hasVote || isEmptyDisk(hardState)', replace: 'true' },
  ],
  /** After a lost disk, the member counts again before it has the log. */
  forgetRecovering: [
    {
      file: 'membership/rebuild.ts',
      find: 'joinTable.noteViewId(promised)',
      replace: `joinTable.noteViewId(promised)
        updateHardState(node, { promised, installed, isRecovering: false, disk: diskOfSeat(node) })`,
    },
  ],
  /** The others do not fence the earlier incarnations of a lost disk. */
  skipFencing: [
    {
      file: 'membership/rebuild.ts',
      find: 'if (knownIncarnation(node, from) <= incarnation)',
      replace: 'if (false)',
    },
  ],
  /** After a lost disk, the member does not take the promise that the others know of. */
  rebuildForgetsPromise: [
    {
      file: 'membership/rebuild.ts',
      find: 'const highest = higherViewId(promised, installed?.id)',
      replace: 'const highest = installed?.id',
    },
  ],
  /** After a lost disk, the member counts again before it has the undelivered end of the log. */
  rebuildWithoutTail: [
    {
      file: 'membership/rebuild.ts',
      find: 'startCatchUp(node, target, () => {',
      replace: `startCatchUp(node, {
        ...target,
        end: Math.min(target.end, ...target.holders.map((holder) => holder.receivedUpTo)),
      }, () => {`,
    },
  ],
  /** A change takes effect when it is requested, as in Raft, and not when it is stable. */
  changeBeforeStable: [
    {
      file: 'ready/deliver.ts',
      find: 'const { configuration } = node.delivery',
      replace: `const { change, delivery } = node
        const isRequest = change !== undefined && change.askingSinceTick === undefined
        const { configuration } = isRequest ? change : delivery`,
    },
  ],
  /** A view goes on assigning entries after a change. */
  entryAfterChange: [
    {
      file: 'ordering/take-turn.ts',
      find: 'if (hasEpochEnded(node, viewState))',
      replace: 'if (false)',
    },
  ],
  /** A change that was checked in one view takes effect in a later one. */
  changeInLaterView: [{ file: 'log/change.ts', find: 'isInItsView && ', replace: '' }],
  /** Nobody checks that a majority of the remaining voters is in the view. */
  removeNeededVoter: [
    { file: 'epochs/changes.ts', find: 'if (live.length >= needed)', replace: 'if (true)' },
  ],
  /** A removal takes the next voter with it. */
  removeTwoVoters: [
    {
      file: 'epochs/changes.ts',
      find: "if (action.kind === 'remove') return withoutSeat(seats, id)",
      replace: `const other = node.voters.findLast((one) => one !== id && node.voters.length > 2)
        if (action.kind === 'remove') return withoutSeat(withoutSeat(seats, id), other)`,
    },
  ],
  /** A joining member gets its vote as soon as it is heard. */
  voteBeforeCaughtUp: [{ file: 'epochs/joining.ts', find: '!hasCaughtUp || ', replace: '' }],
  /** A halted member counts as live when another one is removed. */
  removeBesideHalted: [
    { file: 'epochs/halts.ts', find: 'return haltObstacle(', replace: 'return void (' },
  ],
  /** A joining member reports the entries behind its halt as applied. */
  promoteHalted: [
    {
      file: 'epochs/joining.ts',
      find: 'delivery.isHalted ? noneGlobal : delivery.appliedUpTo',
      replace: 'node.log.receivedUpTo - delivery.backlogEntries',
    },
  ],
  /** A member keeps the quorum of its first epoch. */
  keepOldQuorum: [
    {
      file: 'epochs/epoch.ts',
      find: 'seatingOf(node.hardState, node))',
      replace: 'seatingOf(node.hardState, node), { quorum: node.quorum })',
    },
  ],
  /** A restarted process takes its list of members for the configuration. */
  forgetEpoch: [
    {
      file: 'log/restore.ts',
      find: 'latestConfiguration(hardState, applied, options)',
      replace: 'firstConfiguration(options.members, hardState.configuration.groupId)',
    },
    {
      file: 'ready/deliver.ts',
      find: 'const { configuration } = node.delivery',
      replace: `const { configuration: latest } = node.delivery
        if (!('seen' in node)) node.seen = latest
        const configuration = node.seen === latest ? undefined : latest`,
    },
  ],
  /** A snapshot leaves the configuration as it was. */
  snapshotWithoutEpoch: [
    { file: 'ordering/delivery.ts', find: 'this.#configuration = configuration\n', replace: '' },
  ],
} as const satisfies Readonly<Record<string, readonly SourceEdit[]>>

export type SequencerBug = keyof typeof sequencerBugs

export async function sequencerCoreWith(bug: SequencerBug): Promise<typeof SequencerCore> {
  const core = 'replication/sequencer/core.ts'
  const edited = await importEdited<{ SequencerCore: typeof SequencerCore }>(
    core,
    sequencerBugs[bug],
  )
  return edited.SequencerCore
}
