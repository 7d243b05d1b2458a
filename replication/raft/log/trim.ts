/**
 * Trimming the log. Entries that every member has durably can go, and so can those beyond the
 * retention limits. A member that still needs such entries gets a snapshot; meanwhile a leader
 * keeps more of its log, so that the member can go on from the snapshot.
 */
import type { LogIndex } from '../../replicated-log.ts'
import { isActive } from '../replication/progress.ts'
import type { Raft } from '../state.ts'
import { asIndex } from '../types.ts'

/**
 * Returns up to where storage may trim. Storage keeps one entry more than memory, the one at the
 * base of the log, because its term is needed after a restart.
 */
export function nextTrim(raft: Raft): LogIndex | undefined {
  if (raft.restoring?.kind === 'installing') return undefined
  const trimmable = raft.appliedDurablyIndex
  const step = stepOf(raft)
  // Checked first because beyondRetention() can be slow.
  if (trimmable - raft.trimmedIndex < step) return undefined
  const index = Math.min(Math.max(raft.heldByAllIndex, beyondRetention(raft)), trimmable)
  if (index - raft.trimmedIndex < step) return undefined
  raft.trimmedIndex = asIndex(index)
  raft.log.trimTo(raft.trimmedIndex)
  return asIndex(index - 1)
}

/** In entries. A full step of pictures or of an import's batches would hold hundreds of megabytes. */
function stepOf({ options, log }: Raft): number {
  return Math.min(options.trimStepEntries, Math.ceil(options.trimStepBytes / log.meanEntryBytes))
}

/** Computed once per tick, because it may have to visit every entry. */
function beyondRetention(raft: Raft): LogIndex {
  if (raft.trimCheckedTick === raft.now) return raft.trimmedIndex
  raft.trimCheckedTick = raft.now
  const { retainEntriesMax, retainSizeMaxBytes, retainWhileRestoring } = raft.options
  const factor = isRestoringAnother(raft) ? retainWhileRestoring : 1
  return raft.log.startOfLast(retainEntriesMax * factor, retainSizeMaxBytes * factor)
}

function isRestoringAnother({ role, now, options }: Raft): boolean {
  if (role.kind !== 'leader') return false
  return [...role.progress.values()].some(
    (progress) => progress.restoring && isActive(progress, now, options.checkQuorumTicks),
  )
}
