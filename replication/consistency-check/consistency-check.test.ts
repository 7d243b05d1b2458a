import type { Pool } from 'pg'
import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { silent } from '../../platform/testing/log.ts'
import { ManualClock } from '../driver/manual-clock.fixture.ts'
import type { LogIndex } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import type { HashBody, HashedBody } from '../state-machine/group-commands.ts'
import { type CheckLog, ConsistencyCheck, type Divergence } from './consistency-check.ts'

const position = 10 as LogIndex
const at = { position, groupTimeMs: 1_000 }

/** Member 2 of three. Its only table hashes to `own`. `reported`: what it has submitted. */
function replica(own: string) {
  const reported: HashedBody[] = []
  const divergences: Divergence[] = []
  const client = {
    query: async (sql: string) => {
      if (sql.includes('pg_class')) return { rows: [{ name: 'items', columns: ['id'] }] }
      return { rows: sql.includes('bit_xor') ? [{ hash: own }] : [] }
    },
    escapeIdentifier: (name: string) => name,
    release: () => undefined,
  }
  /** By id. Empty: no member. */
  const group = { roles: ['voter', 'voter', 'voter'] }
  const log = {
    status: () => ({
      members: group.roles.flatMap((role, id) => (role ? [{ id, details: { role } }] : [])),
    }),
    submit: async ({ body }: Command<HashBody | HashedBody>) => {
      if (body.type === 'hashed') reported.push(body)
    },
  } as unknown as CheckLog
  const check = new ConsistencyCheck({
    self: memberId(2),
    clock: new ManualClock(),
    logger: silent,
  })
  check.start({
    log,
    pool: { connect: async () => client } as unknown as Pool,
    onDiverged: (divergence) => divergences.push(divergence),
    onHashed: () => undefined,
  })
  const report = (member: number, hash: string, shape: string) =>
    check.hashesReported(
      {
        type: 'hashed',
        member: memberId(member),
        position,
        report: { shape, hashes: { items: hash } },
      },
      at,
    )
  const hash = async (noneSinceMs = 0) => {
    const before = reported.length
    await check.hashOrdered({ type: 'hash', noneSinceMs }, at)
    for (let turn = 0; turn < 20 && reported.length === before; turn += 1) {
      await new Promise(setImmediate)
    }
    return reported.at(-1)
  }
  return { check, divergences, report, hash, reported, group }
}

describe('the consistency check', () => {
  it('stops a replica that differs from a majority, once, in whichever order the reports come', async () => {
    for (const order of ['own first', 'own last']) {
      const { check, divergences, report, hash } = replica('1:1')
      const own = await hash()
      if (own === undefined) throw new Error('nothing was reported')
      const { shape } = own.report
      if (order === 'own first') check.hashesReported(own, at)
      report(0, '1:f', shape)
      expect(divergences).toEqual([])
      report(1, '1:f', shape)
      if (order === 'own last') check.hashesReported(own, at)
      expect(divergences).toEqual([{ position, tables: ['items'], majority: [0, 1] }])
    }
  })

  it('does not judge a replica by reports that carry its id but are from before it started', async () => {
    const { check, divergences, report, hash } = replica('1:1')
    const own = await hash()
    if (own === undefined) throw new Error('nothing was reported')
    const { shape } = own.report
    const good = own.report.hashes.items ?? ''
    report(0, good, shape)
    report(1, good, shape)
    report(2, '1:bad', shape)
    expect(divergences).toEqual([])
    expect(check.status()).toMatchObject({ outcome: 'settled', equal: [0, 1, 2] })
  })

  it('ignores a report under its own id that it has not made', () => {
    const { check, divergences, report } = replica('1:1')
    report(0, '1:a', 's')
    report(1, '1:a', 's')
    report(2, '1:b', 's')
    expect(divergences).toEqual([])
    expect(check.status()).toMatchObject({ equal: [0, 1], differing: [], missing: [2] })
  })

  it('does not count joining members, and forgets a diverged one that is removed', () => {
    const { check, report, group } = replica('1:1')
    group.roles = ['voter', 'voter', 'joining', 'voter', 'joining']
    report(0, '1:a', 's')
    report(4, '1:b', 's')
    report(1, '1:b', 's')
    expect(check.status()).toMatchObject({ outcome: 'open', missing: [3] })
    report(3, '1:a', 's')
    expect(check.status()).toMatchObject({
      equal: [0, 3],
      differing: [{ member: 1 }],
      diverged: [1],
    })
    group.roles[1] = ''
    expect(check.status()?.differing).toEqual([])
    expect(check.status()).not.toHaveProperty('diverged')
  })

  it('skips a hash if another was applied after the last one that its submitter knew', async () => {
    const { hash, reported, check } = replica('1:1')
    await hash()
    expect(check.passes.progress.lastHashMs).toBe(1_000)
    await hash(500)
    expect(reported).toHaveLength(1)
    await hash(1_000)
    expect(reported).toHaveLength(2)
  })
})
