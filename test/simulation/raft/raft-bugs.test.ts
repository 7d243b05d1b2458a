/** The simulation of raft.test.ts must find each bug that is planted in it. */
import { describe, expect, it } from 'vitest'
import { expectFound } from '../../seeds/pinned.ts'
import type { SimulationOptions } from '../options.ts'
import { raftProtocol } from './protocol.ts'
import { failsCheck } from '../report.ts'

/** Options that make one kind of fault frequent, so that a planted bug is met soon. */
const never = 1_000_000
const lostDisks: Partial<SimulationOptions> = {
  members: 3,
  spares: 0,
  safetyMs: 6_000,
  wipeShare: 1,
  crashEveryMs: 900,
  crashAllShare: 0,
  slowDiskMember: 1,
  administerEveryMs: never,
}
const lostFounders: Partial<SimulationOptions> = {
  members: 5,
  spares: 0,
  safetyMs: 3_000,
  clients: 4,
  operations: 40,
  wipeShare: 1,
  crashEveryMs: 300,
  crashAllShare: 0,
  faultMaxMs: 300,
  administerEveryMs: never,
}
const manyChanges: Partial<SimulationOptions> = {
  members: 5,
  spares: 2,
  administerEveryMs: 100,
  diskMinMs: 20,
  diskMaxMs: 60,
}
const manyLearners: Partial<SimulationOptions> = {
  members: 3,
  spares: 2,
  crashEveryMs: 1_500,
  crashAllShare: 0,
  administerEveryMs: 200,
}
const manyHalts: Partial<SimulationOptions> = { ...manyLearners, haltEveryMs: 1_000 }
/** A leader that was cut off comes back with more entries than the snapshot that it then needs. */
const lonelyLeaders: Partial<SimulationOptions> = {
  members: 3,
  spares: 0,
  safetyMs: 8_000,
  clients: 16,
  operations: 4_000,
  readShare: 0,
  thinkMaxMs: 1,
  attemptTimeoutMs: 50,
  loss: 0,
  holdBack: 0,
  partitionEveryMs: 400,
  oneWayShare: 0,
  faultMaxMs: 900,
  crashEveryMs: 0,
  pauseEveryMs: 0,
  restartEveryMs: 0,
  wipeShare: 0,
  administerEveryMs: 0,
  fetchMaxMs: 6,
  fetchFailures: 0,
  applyMaxMs: 1,
}
/** Few late messages: late heartbeats would keep the others from electing a new leader. */
const lateAnswers: Partial<SimulationOptions> = {
  members: 3,
  spares: 0,
  safetyMs: 12_000,
  clients: 8,
  operations: 4_000,
  readShare: 0.5,
  thinkMaxMs: 20,
  attemptTimeoutMs: 200,
  loss: 0,
  delayMinMs: 0.1,
  delayMaxMs: 0.3,
  diskMinMs: 0.1,
  diskMaxMs: 0.3,
  holdBack: 0.01,
  holdBackMaxMs: 1_000,
  partitionEveryMs: 1_500,
  oneWayShare: 0,
  faultMaxMs: 2_000,
  crashEveryMs: 0,
  pauseEveryMs: 0,
  restartEveryMs: 0,
  wipeShare: 0,
  administerEveryMs: 0,
  clockSpeeds: [2, 2, 2],
}
const replacedTails: Partial<SimulationOptions> = {
  members: 5,
  spares: 0,
  clients: 16,
  operations: 400,
  thinkMaxMs: 1,
  diskMinMs: 20,
  diskMaxMs: 60,
  partitionEveryMs: 500,
  oneWayShare: 0,
  faultMaxMs: 1_000,
  wipeShare: 0,
  administerEveryMs: 0,
}
const slowDisks: Partial<SimulationOptions> = {
  members: 3,
  spares: 0,
  clients: 8,
  thinkMaxMs: 1,
  diskMinMs: 5,
  diskMaxMs: 40,
  slowDiskMember: 0,
  applyMinMs: 0.1,
  applyMaxMs: 0.5,
}
/**
 * Leaders change while isolated members wait for a snapshot, which then comes from a later term.
 */
const movingLeads: Partial<SimulationOptions> = {
  members: 5,
  spares: 0,
  safetyMs: 5_000,
  clients: 8,
  operations: 300,
  readShare: 0,
  thinkMaxMs: 200,
  loss: 0,
  delayMinMs: 0.1,
  delayMaxMs: 1,
  administerEveryMs: 60,
  crashEveryMs: 400,
  crashAllShare: 0,
  wipeShare: 0,
  pauseEveryMs: 0,
  restartEveryMs: 0,
  partitionEveryMs: 700,
  oneWayShare: 0,
  faultMaxMs: 1_500,
  fetchMaxMs: 10,
  fetchFailures: 0.85,
  clockSpeeds: [0.5, 0.5, 0.5, 0.5, 0.5],
}

describe('each planted bug is found', () => {
  type Hunt = { readonly check: RegExp; readonly overrides?: Partial<SimulationOptions> }
  const bugs: Readonly<Record<string, Hunt>> = {
    voteBeforeDurable: { check: /durable promises/ },
    voteTwice: { check: /one vote per term|election safety|exception/ },
    ackBeforePersist: { check: /durable promises/ },
    commitOlderTerm: { check: /commit rule/ },
    quorumOneLess: { check: /election safety|leader completeness|commit safety|agreement/ },
    confirmReplaced: { check: /durable is durable/, overrides: replacedTails },
    readBeforeTermCommit: { check: /linearizable reads/ },
    lateReadAck: { check: /linearizable reads/, overrides: lateAnswers },
    countAnyDisk: { check: /commit safety|election safety/, overrides: lostDisks },
    changeBeforeTermCommit: { check: /one change at a time/, overrides: manyChanges },
    changeTwiceAtOnce: { check: /one change at a time/, overrides: manyChanges },
    // Also `progress`: after a removal that only a learner has acknowledged, voters may believe
    // that they were removed.
    learnerCounts: { check: /commit safety|only voters lead|progress/, overrides: manyLearners },
    removeBesideHalted: { check: /halted is missing/, overrides: manyHalts },
    promoteHalted: { check: /halted is missing/, overrides: manyHalts },
    installKeepsTail: { check: /exception|log matching|durable/, overrides: lonelyLeaders },
    installForgetsTerm: { check: /states tell their term/, overrides: movingLeads },
    foundWithoutAll: {
      check: /election safety|agreement|commit safety|leader completeness/,
      overrides: lostFounders,
    },
    trimBeyondDurable: { check: /trim/, overrides: slowDisks },
  }

  it('and the list is complete', () => {
    expect(Object.keys(bugs).sort()).toEqual([...raftProtocol.bugs].sort())
  })

  for (const [plantedBug, { check, overrides = {} }] of Object.entries(bugs)) {
    it(plantedBug, async () => {
      const protocol = await raftProtocol.withBug(plantedBug)
      await expectFound(plantedBug, failsCheck(check, { protocol, overrides }))
    })
  }

  it('installTorn, around a correct protocol', async () => {
    const overrides = { crashEveryMs: 700, faultMaxMs: 300, diskMinMs: 20, diskMaxMs: 60 }
    const run = { protocol: raftProtocol, environmentBug: 'installTorn', overrides } as const
    await expectFound('installTorn', failsCheck(/agreement|exception|commit|durable/, run))
  })

  for (const environmentBug of ['sendBeforeDurable', 'diskForgets'] as const) {
    it(`${environmentBug}, around a correct protocol`, async () => {
      const check = /durable|commit|completeness|agreement|vote|no loss|exception|progress/
      const run = { protocol: raftProtocol, environmentBug }
      await expectFound(environmentBug, failsCheck(check, run))
    })
  }
})
