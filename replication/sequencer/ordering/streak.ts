/** Counts how long all requests have come from one member. sole-sender.ts makes use of that. */
import type { MemberId } from '../../../common/member.ts'
import type { SequenceMessage } from '../wire/message.ts'

export type Streak = {
  /** So many entries in a row have named requests of this member only. */
  sender: MemberId | undefined
  entries: number
  /** How many entries the latest interruption has lasted. It sets `entries` back by so many. */
  pauseEntries: number
  /** Something is durable here that not all members have been told of. */
  hasUnreported: boolean
  /** When the collected entries are written. Infinity: none are collected. */
  writeAtMs: number
}

export function newStreak(): Streak {
  return {
    sender: undefined,
    entries: 0,
    pauseEntries: 1,
    hasUnreported: false,
    writeAtMs: Infinity,
  }
}

export function noteEntry(streak: Streak, { names }: SequenceMessage): void {
  const sender = names.length === 1 ? names[0]?.sender : undefined
  streak.entries = sender === streak.sender ? streak.entries + 1 : 1
  streak.sender = sender
}

export function noteReader(streak: Streak, reader: MemberId): void {
  if (reader !== streak.sender) streak.entries = 0
}
