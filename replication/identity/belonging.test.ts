import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import type { GroupIdentity } from '../protocol.ts'
import { Belonging } from './belonging.ts'
import type { Stamp, Standing, StoredIdentity } from './stamp.ts'

const [ours, theirs] = [0xa1 as GroupIdentity, 0xb2 as GroupIdentity]
const stamp = (identity: GroupIdentity, standing: Standing = 'sealed', isWorking = true) => ({
  identity,
  standing,
  isWorking,
})

function member({ stored, isEmpty = false }: { stored?: StoredIdentity; isEmpty?: boolean } = {}) {
  const disk = { isEmpty, forgotten: 0, nowMs: 0 }
  const core = { isEmpty: () => disk.isEmpty, forgetOthers: () => (disk.forgotten += 1) }
  const belonging = new Belonging({
    core,
    stored,
    peers: [1, 2].map(memberId),
    nowMs: () => disk.nowMs,
  })
  const pass = (ms: number) => {
    disk.nowMs += ms
    belonging.tick(() => true)
  }
  const hears = (from: number, heard: Stamp | undefined) =>
    belonging.admits(memberId(from), heard, false)
  return { disk, belonging, pass, hears }
}

describe('a disk with an identity', () => {
  it('hears only its own group and its guests once that is sealed', () => {
    const { hears } = member({ stored: { identity: ours, isSealed: true } })
    expect([hears(1, stamp(ours)), hears(5, stamp(ours, 'guest'))]).toEqual([true, true])
    expect([hears(1, stamp(theirs)), hears(1, undefined)]).toEqual([false, false])
  })

  it('hears recorded members without one until all have stored it', () => {
    const { belonging, hears, pass } = member({ stored: { identity: ours, isSealed: false } })
    expect([hears(2, undefined), hears(5, undefined)]).toEqual([true, false])
    hears(1, stamp(ours, 'stored'))
    hears(2, stamp(ours, 'learnt'))
    pass(10)
    expect(belonging.kept?.isSealed).toBe(false)
    hears(2, stamp(ours, 'stored'))
    pass(10)
    expect([belonging.kept?.isSealed, hears(2, undefined)]).toEqual([true, false])
  })

  it('does not seal on the word of a disk that may have been lost since', () => {
    const { belonging, hears, pass } = member({ stored: { identity: ours, isSealed: false } })
    hears(1, stamp(ours, 'stored'))
    pass(3_000)
    hears(2, stamp(ours, 'stored'))
    pass(10)
    expect(belonging.kept?.isSealed).toBe(false)
  })

  it('keeps the first one of the log', () => {
    const { belonging } = member()
    belonging.learn(ours)
    belonging.learn(theirs)
    expect(belonging.kept).toEqual({ identity: ours, isSealed: false })
  })
})

describe('a used disk without an identity', () => {
  it('takes one only from a recorded member, and only until it is sealed', () => {
    const { belonging, hears } = member()
    expect([hears(1, stamp(theirs)), hears(5, stamp(theirs, 'stored'))]).toEqual([false, false])
    expect(belonging.admits(memberId(1), stamp(theirs, 'stored'), true)).toBe(false)
    expect([hears(1, undefined), belonging.kept]).toEqual([true, undefined])
    expect([hears(1, stamp(ours, 'stored')), belonging.kept?.identity]).toEqual([true, ours])
  })
})

describe('an empty disk', () => {
  it('follows one group, and keeps its identity with the first data', () => {
    const { belonging, disk, hears } = member({ isEmpty: true })
    expect([hears(1, stamp(ours)), disk.forgotten, belonging.kept]).toEqual([true, 1, undefined])
    expect([hears(2, stamp(theirs)), hears(2, undefined)]).toEqual([false, false])
    disk.isEmpty = false
    expect(belonging.kept).toEqual({ identity: ours, isSealed: true })
  })

  it('leaves a lone stranger for a group that works, and forgets what it was told', () => {
    const { disk, hears } = member({ isEmpty: true })
    const lone = stamp(theirs, 'sealed', false)
    expect([hears(1, lone), hears(2, stamp(ours)), hears(1, lone)]).toEqual([true, true, false])
    expect(disk.forgotten).toBe(2)
  })

  it('passes no identity on to a new group', () => {
    const { belonging, disk, hears, pass } = member({ isEmpty: true })
    hears(1, stamp(theirs))
    expect(hears(2, stamp(theirs, 'guest'))).toBe(false)
    pass(6_000)
    expect([hears(2, stamp(theirs, 'guest')), hears(2, undefined)]).toEqual([false, true])
    disk.isEmpty = false
    expect(belonging.kept).toBeUndefined()
  })
})
