/**
 * Builds the next Ready: what to send at once, write, send after the write, and deliver. Keeps the
 * rules on order and durability in replication/protocol.ts.
 */
import type { Member } from '../../common/host-port.ts'
import type {
  Delivered,
  DeliveredCommand,
  InstallSnapshot,
  LogWrite,
  Outgoing,
  Ready,
} from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { encodeAppliedContext, encodeHardState } from './hard-state.ts'
import { completeProposal, drainProposals } from './replication/proposals.ts'
import { finishConfiguration } from './membership/membership.ts'
import { drainBarriers } from './read-index.ts'
import { replicate } from './replication/replication.ts'
import { beginInstall } from './log/snapshot.ts'
import { peersOf } from './membership/seats.ts'
import { isAllDurable, type Raft } from './state.ts'
import { driveTransfer } from './election/transfer.ts'
import { nextTrim } from './log/trim.ts'
import { asIndex, type Entry, type RaftBody, type RaftMessage, type Term } from './types.ts'

export function gatherReady(raft: Raft): Ready<RaftMessage> | undefined {
  finishConfiguration(raft)
  drainProposals(raft)
  drainBarriers(raft)
  if (raft.role.kind === 'leader') {
    replicate(raft, raft.role)
    driveTransfer(raft, raft.role)
  }

  const allDurable = isAllDurable(raft)
  const install = nextInstall(raft)
  const persist = nextWrite(raft)
  const writes = persist !== undefined || install !== undefined
  const afterPersist = allDurable || writes ? takeAfterPersist(raft) : []
  const { outbox } = raft
  const ready: Ready<RaftMessage> = {
    send: raft.diskIdIsDurable
      ? withDisk(raft, allDurable ? [...outbox.send, ...afterPersist] : outbox.send)
      : [],
    persist,
    install,
    sendAfterPersist: allDurable ? [] : withDisk(raft, afterPersist),
    deliver: nextDeliveries(raft),
    barriers: outbox.barriers,
    rejected: outbox.rejected,
    trimTo: nextTrim(raft),
    peers: nextPeers(raft),
    fetch: outbox.fetch,
    administered: outbox.administered,
  }
  if (isEmpty(ready)) return undefined
  outbox.send = []
  outbox.barriers = []
  outbox.rejected = []
  outbox.fetch = undefined
  outbox.administered = []
  return ready
}

/**
 * Adds the sender's disk to each message. One message to several members stays one object, which
 * is encoded once.
 */
function withDisk({ disk }: Raft, outgoing: readonly Outgoing<RaftBody>[]) {
  const complete = new Map<RaftBody, RaftMessage>()
  return outgoing.map(({ to, message: body }): Outgoing<RaftMessage> => {
    const message = complete.get(body) ?? { ...body, disk }
    complete.set(body, message)
    return { to, message }
  })
}

function nextPeers(raft: Raft): readonly Member[] | undefined {
  if (!raft.peersChanged) return undefined
  raft.peersChanged = false
  return peersOf(raft).map(({ id, host, port }) => ({ id, host, port }))
}

/** A fetched snapshot replaces the log, so what the log still had to write is dropped. */
function nextInstall(raft: Raft): InstallSnapshot | undefined {
  if (raft.writing !== undefined) return undefined
  const index = beginInstall(raft)
  if (index === undefined) return undefined
  raft.writing = { term: raft.term }
  raft.hardStateChanged = false
  raft.outbox.acknowledgeUpTo = undefined
  return { index, meta: encodeHardState(raft) }
}

/** Writes all that is not durable yet, as soon as the write before it is finished. */
function nextWrite(raft: Raft): LogWrite | undefined {
  if (raft.writing !== undefined) return undefined
  if (!raft.hardStateChanged && !raft.log.hasUnwritten) return undefined
  const meta = raft.hardStateChanged ? encodeHardState(raft) : undefined
  raft.writing = { term: meta === undefined ? undefined : raft.term }
  raft.hardStateChanged = false
  return { entries: raft.log.takeUnwritten(), truncateFrom: undefined, meta }
}

/**
 * These messages promise that everything is durable as it stands now. They leave after the next
 * write, or at once when there is nothing to write.
 */
function takeAfterPersist(raft: Raft): readonly Outgoing<RaftBody>[] {
  const { outbox, leader } = raft
  const { afterPersist, acknowledgeUpTo: matchIndex } = outbox
  if (matchIndex !== undefined && leader !== undefined) {
    const message: RaftBody = { kind: 'appendAccepted', term: raft.term, matchIndex }
    afterPersist.push({ to: leader, message })
  }
  outbox.afterPersist = []
  outbox.acknowledgeUpTo = undefined
  return afterPersist
}

/**
 * Delivers what is committed, durable here, and not too far ahead of what is applied. It must be
 * durable here, so that after a crash the database never holds more than the log.
 */
function nextDeliveries(raft: Raft): readonly Delivered[] {
  if (raft.restoring?.kind === 'installing') return []
  const { log, options } = raft
  const ahead = Math.max(raft.appliedIndex, raft.haltedIndex) + options.deliverAheadEntriesMax
  const upTo = Math.min(raft.commitIndex, log.durableIndex, ahead)
  const deliveries: Delivered[] = []
  for (let index = raft.deliveredIndex + 1; index <= upTo; index += 1) {
    const entry = log.entryAt(asIndex(index))
    deliveries.push({
      index: entry.index,
      commands: commandsOf(raft, entry),
      context: contextOf(raft, entry.index, entry.term),
    })
  }
  if (upTo > raft.deliveredIndex) {
    raft.deliveredIndex = asIndex(upTo)
    raft.configurations.forgetBefore(raft.deliveredIndex)
  }
  return deliveries
}

function commandsOf(raft: Raft, entry: Entry): readonly DeliveredCommand[] {
  if (entry.kind !== 'command') return []
  return [{ proposal: completeProposal(raft, entry), payload: entry.payload }]
}

/** The database stores it with its position. Consecutive entries mostly share one encoding. */
function contextOf(raft: Raft, index: LogIndex, entryTerm: Term): Uint8Array {
  const of = { entryTerm, knownTerm: raft.term, configuration: raft.configurations.at(index) }
  const last = raft.appliedContext
  const same =
    last !== undefined &&
    last.of.entryTerm === of.entryTerm &&
    last.of.knownTerm === of.knownTerm &&
    last.of.configuration === of.configuration
  if (same) return last.bytes
  const bytes = encodeAppliedContext(of)
  raft.appliedContext = { of, bytes }
  return bytes
}

function isEmpty(ready: Ready<RaftMessage>): boolean {
  const { send, persist, install, deliver, barriers, rejected, administered } = ready
  const lists = [send, deliver, barriers, rejected, administered]
  const single = [persist, install, ready.trimTo, ready.peers, ready.fetch]
  return lists.every((list) => list.length === 0) && single.every((one) => one === undefined)
}
