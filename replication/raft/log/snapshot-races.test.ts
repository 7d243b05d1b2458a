import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { Group } from '../testing/group.ts'
import { live, watch } from '../testing/openings.ts'
import { noopEntry } from './entry.ts'
import { asIndex, asTerm } from '../types.ts'

/** Member 2 was down, and leader 0 has trimmed entries that it needs. */
function behind() {
  const options = { retainEntriesMax: 8, trimStepEntries: 2 }
  const { group, events } = watch({ members: 3, options })
  group.elect(0)
  group.isolate(2)
  for (let count = 0; count < 40; count += 1) {
    group.propose(0, `w${count}`)
    live(group, 1)
  }
  group.heal()
  live(group, 10)
  const installs = () => events.filter(({ kind }) => kind === 'installed').length
  const requests = () =>
    events.flatMap((event) => (event.kind === 'fetching' ? [event.wanted] : []))
  return { group, events, installs, requests }
}

/** A leader of term 1 with a longer log sends the entries from `first` to `last`. */
function append(group: Group, first: number, last: number): void {
  const entries = []
  for (let index = first; index <= last; index += 1) {
    entries.push(noopEntry(asIndex(index), asTerm(1)))
  }
  group.inject(0, 2, {
    kind: 'append',
    term: asTerm(1),
    prevIndex: asIndex(first - 1),
    prevTerm: asTerm(1),
    commitIndex: asIndex(first - 1),
    entries,
  })
}

function injectInstallSnapshot(group: Group, from: number, lastIndex: number): void {
  const place = { term: group.core(2).state.term, lastIndex: asIndex(lastIndex) }
  const source = memberId(1)
  group.inject(from, 2, { kind: 'installSnapshot', ...place, lastTerm: asTerm(1), source })
}

describe('a snapshot that is being fetched', () => {
  it('is not installed if the log has reached its last entry meanwhile', () => {
    const { group, installs } = behind()
    const { lastIndex } = group.core(2).state.log
    group.holdDisk(2)
    append(group, lastIndex + 1, lastIndex + 2)
    group.fetch(2, 0)
    expect(group.core(2).state.restoring?.kind).toBe('fetched')
    append(group, lastIndex + 3, 60)
    group.releaseDisk(2)
    expect(installs()).toBe(0)
    expect(group.core(2).state.log.lastIndex).toBe(60)
  })

  it('is not requested again when the leader trims more of its log', () => {
    const { group, requests } = behind()
    expect(requests()).toHaveLength(1)
    for (const lastIndex of [50, 60, 70]) injectInstallSnapshot(group, 0, lastIndex)
    expect(requests()).toHaveLength(1)
  })

  it('is not installed if it is too old when it arrives; a newer one is fetched', () => {
    const { group, installs, requests } = behind()
    injectInstallSnapshot(group, 0, 60)
    group.fetch(2, 0)
    expect(installs()).toBe(0)
    expect(requests().at(-1)?.atLeast).toBe(60)
    expect(group.core(2).state.restoring).toMatchObject({ kind: 'fetching', atLeast: 60 })
  })

  it('is requested again when a new leader is not among its sources', () => {
    const { group, requests } = behind()
    group.inject(7, 2, {
      kind: 'installSnapshot',
      term: asTerm(2),
      lastIndex: asIndex(20),
      lastTerm: asTerm(1),
      source: memberId(7),
    })
    expect(requests().at(-1)?.from[0]).toBe(7)
  })

  it('does not let discover requests pile up during its install', () => {
    const { group } = behind()
    group.holdDisk(2)
    group.fetch(2, 0)
    expect(group.core(2).state.restoring?.kind).toBe('installing')
    for (let count = 0; count < 20; count += 1) {
      group.inject(7, 2, { kind: 'discover', incarnation: group.core(0).state.incarnation })
    }
    expect(group.core(2).state.outbox.afterPersist).toEqual([])
  })

  it('keeps the leader from sending entries that the member cannot use', () => {
    const { group, events } = behind()
    const before = events.length
    live(group, 60)
    const entries = events.slice(before).flatMap((event) => {
      if (event.kind !== 'sent' || event.envelope.to !== 2) return []
      const { message } = event.envelope
      return message.kind === 'append' ? message.entries : []
    })
    expect(entries).toEqual([])
  })
})
