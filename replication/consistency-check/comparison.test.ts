import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type MemberId, memberId, quorumOf } from '../../common/member.ts'
import type { StateReport } from '../state-machine/state-hash.ts'
import type { LogIndex } from '../replicated-log.ts'
import { compareReports, RecentChecks } from './comparison.ts'

const report = (items: string, votes = 'v', shape = 's'): StateReport => ({
  shape,
  hashes: { items, votes },
})

function compare(count: number, reported: Readonly<Record<number, StateReport>>) {
  const members = Array.from({ length: count }, (_, id) => memberId(id))
  const reports = new Map<MemberId, StateReport>()
  for (const [id, one] of Object.entries(reported)) reports.set(memberId(Number(id)), one)
  return compareReports(members, reports)
}

describe('reports of one position', () => {
  it('decide nothing until a majority of all members has reported the same', () => {
    const two = compare(5, { 0: report('a'), 3: report('a') })
    expect(two).toMatchObject({ outcome: 'open', equal: [0, 3], missing: [1, 2, 4] })
    const three = compare(5, { 0: report('a'), 3: report('a'), 4: report('a') })
    expect(three).toMatchObject({ outcome: 'settled', equal: [0, 3, 4], differing: [] })
  })

  it('show who differs from the majority, and in which tables', () => {
    const compared = compare(5, {
      0: report('a'),
      1: report('b'),
      2: report('a'),
      3: report('a', 'w'),
      4: report('a'),
    })
    expect(compared).toMatchObject({
      outcome: 'settled',
      equal: [0, 2, 4],
      differing: [
        { member: 1, tables: ['items'] },
        { member: 3, tables: ['votes'] },
      ],
      tables: ['items', 'votes'],
    })
  })

  it('accuse nobody while missing reports may still decide', () => {
    expect(compare(3, { 0: report('a'), 1: report('b') }).outcome).toBe('open')
    expect(compare(3, { 0: report('a'), 1: report('b'), 2: report('b') })).toMatchObject({
      outcome: 'settled',
      differing: [{ member: 0, tables: ['items'] }],
    })
  })

  it('are split as soon as no majority is possible', () => {
    const split = { outcome: 'split', differing: [], tables: ['items'] }
    expect(compare(3, { 0: report('a'), 1: report('b'), 2: report('c') })).toMatchObject(split)
    const five = { 0: report('a'), 1: report('b'), 2: report('c'), 3: report('d') }
    expect(compare(5, five)).toMatchObject(split)
  })

  it('differ in a table that one of them does not have', () => {
    const short: StateReport = { shape: 's', hashes: { items: 'a' } }
    const compared = compare(3, { 0: report('a'), 1: short, 2: report('a') })
    expect(compared.differing).toEqual([{ member: 1, tables: ['votes'] }])
  })

  it('do not accuse members that have other tables', () => {
    const newer = report('x', 'y', 'newer')
    expect(compare(3, { 0: report('a'), 1: newer, 2: report('a') })).toMatchObject({
      outcome: 'settled',
      equal: [0, 2],
      differing: [],
      unlike: [1],
    })
    const halfway = { 0: report('a'), 1: report('a'), 2: newer, 3: newer, 4: report('x', 'y', 'z') }
    expect(compare(5, halfway)).toMatchObject({ outcome: 'unlike', differing: [], tables: [] })
  })

  it('do not count unless they come from members', () => {
    const compared = compare(3, { 0: report('a'), 7: report('b'), 8: report('b'), 9: report('b') })
    expect(compared).toMatchObject({ outcome: 'open', equal: [0], missing: [1, 2] })
  })

  it('never have two majorities, whichever reports a replica gets', async () => {
    const told = fc.array(fc.option(fc.constantFrom('a', 'b', 'c'), { nil: undefined }), {
      minLength: 1,
      maxLength: 7,
    })
    await fc.assert(
      fc.property(told, fc.array(fc.boolean(), { minLength: 7, maxLength: 7 }), (all, heard) => {
        const whole = Object.fromEntries(
          all.flatMap((items, id) => (items === undefined ? [] : [[id, report(items)]])),
        )
        const part = Object.fromEntries(
          Object.entries(whole).filter(([id]) => heard[Number(id)] === true),
        )
        const [more, less] = [compare(all.length, whole), compare(all.length, part)]
        if (more.outcome === 'settled') {
          expect(more.equal.length).toBeGreaterThanOrEqual(quorumOf(all.length))
        }
        if (less.outcome !== 'settled') return
        expect(more.outcome).toBe('settled')
        const accused = more.differing.map(({ member }) => member)
        for (const { member } of less.differing) expect(accused).toContain(member)
      }),
    )
  })
})

const at = (position: number, items = 'a') => ({
  position: position as LogIndex,
  report: report(items),
})
const three = [0, 1, 2].map(memberId)

describe('the recent checks', () => {
  it('show the latest one that any member has reported for', () => {
    const checks = new RecentChecks()
    checks.begin({ position: 10 as LogIndex, groupTimeMs: 5 })
    expect(checks.latest()).toBeUndefined()
    checks.addReport(memberId(0), at(10), three)
    checks.begin({ position: 20 as LogIndex, groupTimeMs: 6 })
    expect(checks.latest()).toMatchObject({ position: 10, orderedAtMs: 5, outcome: 'open' })
    checks.addReport(memberId(1), at(10), three)
    expect(checks.latest()).toMatchObject({ position: 10, outcome: 'settled', missing: [2] })
    checks.addReport(memberId(1), at(20), three)
    expect(checks.latest()).toMatchObject({ position: 20, outcome: 'open', equal: [1] })
  })

  it('include one that was ordered before this process started', () => {
    const checks = new RecentChecks()
    checks.addReport(memberId(1), at(7), three)
    const compared = checks.addReport(memberId(2), at(7), three)
    expect(compared).toMatchObject({ outcome: 'settled', equal: [1, 2], missing: [0] })
    expect(checks.latest()?.orderedAtMs).toBeUndefined()
  })

  it('take one report from each member, and none for an old check', () => {
    const checks = new RecentChecks()
    expect(checks.addReport(memberId(1), at(1), three)).toBeDefined()
    expect(checks.addReport(memberId(1), at(1, 'other'), three)).toBeUndefined()
    for (let position = 2; position < 20; position += 1)
      checks.addReport(memberId(0), at(position), three)
    expect(checks.addReport(memberId(2), at(1), three)).toBeUndefined()
    expect(checks.addReport(memberId(2), at(19), three)).toMatchObject({ outcome: 'settled' })
  })
})
