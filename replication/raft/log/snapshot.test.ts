import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { RaftOptions } from '../options.ts'
import { Group, type GroupEvent } from '../testing/group.ts'
import { live, watch } from '../testing/openings.ts'
import { asIndex } from '../types.ts'

const small = { retainEntriesMax: 8, trimStepEntries: 2, promoteLagEntries: 1 }

function behind(
  options: Partial<RaftOptions> = small,
  prepare: (group: Group) => void = () => undefined,
) {
  const { group, events } = watch({ members: 3, options })
  prepare(group)
  group.elect(0)
  group.propose(0, 'first')
  group.commitEverywhere(0)
  group.isolate(2)
  for (let count = 0; count < 40; count += 1) {
    group.propose(0, `w${count}`)
    live(group, 1)
  }
  return { group, events }
}

const installs = (events: readonly GroupEvent[]) =>
  events.filter(({ kind }) => kind === 'installed').length

describe('trimming with a member that is down', () => {
  it('keeps retainEntriesMax entries and no more', () => {
    const { group } = behind()
    const { log } = group.core(0).state
    expect(log.lastIndex - log.baseIndex).toBeLessThanOrEqual(8 + 2)
    expect(log.baseIndex).toBeGreaterThan(20)
  })

  it('keeps retainSizeMaxBytes and no more', () => {
    const { group } = behind({ ...small, retainEntriesMax: 1_000, retainSizeMaxBytes: 300 })
    const { log } = group.core(0).state
    expect(log.lastIndex - log.baseIndex).toBeLessThanOrEqual(300 / 27 + 2)
  })

  it('never trims what is not durably applied', () => {
    const group = new Group({ members: 3, options: small })
    group.elect(0)
    group.member(0).applyHeld = true
    for (let count = 0; count < 40; count += 1) group.propose(0, `w${count}`)
    live(group, 10)
    expect(group.core(0).state.log.baseIndex).toBe(0)
  })
})

describe('a follower that needs trimmed entries', () => {
  it('fetches a snapshot from a follower that keeps up, installs it, and goes on', () => {
    const { group, events } = behind()
    group.heal()
    live(group, 20)
    const request = events.find(({ kind }) => kind === 'fetching')
    const { baseIndex } = group.core(0).state.log
    expect(request).toMatchObject({ member: 2, wanted: { from: [1, 0], atLeast: baseIndex } })
    group.fetch(2, 1)
    group.propose(0, 'after')
    live(group, 20)
    expect(installs(events)).toBe(1)
    expect(group.texts(2)).toEqual(group.texts(0))
    expect(group.core(0).state.role).toMatchObject({ kind: 'leader' })
    expect(group.core(0).status().members[2]?.details).toMatchObject({ state: 'replicate' })
  })

  it('starts from the installed snapshot after a crash, before and after the first append', () => {
    const { group } = behind()
    group.heal()
    live(group, 10)
    group.fetch(2, 0)
    group.start(2)
    expect(group.core(2).state.log.baseIndex).toBe(group.core(0).state.log.lastIndex)
    group.propose(0, 'after')
    live(group, 20)
    group.start(2)
    live(group, 20)
    expect(group.texts(2)).toEqual(group.texts(0))
  })

  it('fetches the snapshot again after a crash before the install', () => {
    const { group, events } = behind()
    group.heal()
    live(group, 10)
    group.holdDisk(2)
    group.fetch(2, 0)
    group.crash(2)
    group.member(2).diskHeld = false
    group.start(2)
    expect(group.texts(2)).toEqual(['first'])
    live(group, 20)
    group.fetch(2, 0)
    live(group, 20)
    expect(installs(events)).toBe(1)
    expect(group.texts(2)).toEqual(group.texts(0))
  })

  it('drops its whole log, even entries beyond the snapshot', () => {
    // 2 led term 2, and nobody else has its entries.
    const tail = Array.from({ length: 80 }, () => 2)
    const { group } = behind(small, (before) => {
      for (const id of [0, 1]) before.plantLog(id, [1], 2)
      before.plantLog(2, [1, ...tail])
      before.isolate(2)
    })
    group.heal()
    live(group, 10)
    expect(group.core(2).state.log.lastIndex).toBe(81)
    group.fetch(2, 0)
    live(group, 20)
    expect(group.core(2).state.log.lastIndex).toBe(group.core(0).state.log.lastIndex)
    expect(group.texts(2)).toEqual(group.texts(0))
  })

  it('ignores a snapshot that it no longer needs', () => {
    const { group, events } = behind({ ...small, retainEntriesMax: 1_000 })
    group.heal()
    live(group, 20)
    const { index, context } = { index: asIndex(5), context: group.member(0).appliedContext }
    group.core(2).advance({ kind: 'fetched', position: { index, context } })
    live(group, 5)
    expect(installs(events)).toBe(0)
  })

  it('answers no appends while it installs the snapshot', () => {
    const { group } = behind()
    group.heal()
    live(group, 10)
    group.holdDisk(2)
    group.fetch(2, 0)
    group.propose(0, 'meanwhile')
    group.drop(({ from }) => from === 2)
    live(group, 3)
    expect(group.core(2).state.outbox.acknowledgeUpTo).toBeUndefined()
    expect(group.texts(0)).toContain('meanwhile')
    group.releaseDisk(2)
    live(group, 20)
    expect(group.texts(2)).toEqual(group.texts(0))
  })

  it('enters the term in which the snapshot was known to be committed', () => {
    const { group } = behind()
    // 1 leads a later term, which 0 and 2 do not know.
    group.heal()
    group.isolate(0)
    live(group, 200)
    const late = group.core(1).state.term
    group.propose(1, 'late')
    live(group, 10)
    expect(late).toBeGreaterThan(1)
    group.start(2)
    live(group, 10)
    group.fetch(2, 1)
    expect(group.durableTerm(2)).toBeGreaterThanOrEqual(late)
  })

  it('finds the entries after the snapshot still in the log of the leader', () => {
    const { group } = behind()
    group.heal()
    live(group, 6)
    const { baseIndex } = group.core(0).state.log
    for (let count = 0; count < 20; count += 1) {
      group.propose(0, `m${count}`)
      live(group, 1)
    }
    expect(group.core(0).state.log.baseIndex).toBe(baseIndex)
    group.fetch(2, memberId(1))
    live(group, 20)
    expect(group.texts(2)).toEqual(group.texts(0))
  })
})
