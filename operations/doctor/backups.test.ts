import { describe, expect, it } from 'vitest'
import { describeMachines, describeStored } from './backups.ts'

const minute = 60_000
const hour = 60 * minute
const nowMs = 1_000 * hour

const backup = (agoMs: number, marketplace = 'ours') => ({
  name: `${agoMs} ago`,
  sizeBytes: 1e6,
  marketplace,
  takenAtMs: nowMs - agoMs,
  serial: 0,
  beginsStream: false,
})
const note = (name: string, agoMs: number) => ({
  version: 1 as const,
  name,
  host: name,
  writtenAtMs: nowMs - agoMs,
})

describe('doctor', () => {
  it('says whether another machine can take over', () => {
    const found = (...notes: ReturnType<typeof note>[]) => {
      const { level, found } = describeMachines({ backups: [], notes, nowMs }, hour)
      return `${level}: ${found}`
    }
    expect(found(note('bob', hour), note('ann', 0))).toBe('ok: machines ann and bob can take them')
    expect(found(note('bob', 3 * hour), note('ann', 0))).toBe(
      'warning: only ann takes them, and no other machine can take over',
    )
    expect(found(note('bob', 3 * hour))).toBe('error: no machine takes them')
  })

  it('counts the backups, and says who deletes those of others', () => {
    const found = (...backups: ReturnType<typeof backup>[]): string[] => {
      const all = [...backups, backup(hour, 'former'), backup(0, 'running'), backup(0, 'theirs')]
      const noted = { serial: 0, takenAtMs: nowMs - hour }
      const predecessors = ['former', 'running'].map((marketplace) => ({ marketplace, ...noted }))
      const findings = describeStored(
        'the bucket',
        { backups, notes: [], nowMs },
        all,
        predecessors,
      )
      return findings.map(({ level, found }) => `${level}: ${found}`)
    }
    expect(found(backup(5 * minute), backup(-hour))).toEqual([
      'ok: 2 in the bucket (2 MB); the newest is 5 min old',
      'ok: 1 more (1 MB) are from before a restore, and are deleted when their days are over',
      'ok: 2 more (2 MB) are of other marketplaces, or from before a restore; only you delete them',
    ])
    expect(found(backup(-hour), backup(5 * minute))[0]).toMatch(/newest is dated in the future$/)
  })
})
