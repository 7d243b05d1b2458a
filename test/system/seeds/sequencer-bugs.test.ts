import { describe, expect, it } from 'vitest'
import { expectFound } from '../../seeds/pinned.ts'
import type { SimulationOptions } from '../../simulation/options.ts'
import { failsCheck } from '../../simulation/report.ts'
import type { SequencerBug } from '../../simulation/sequencer/bugs.ts'
import { createInvariantChecks } from '../../simulation/sequencer/checks.ts'
import { sequencerProtocol } from '../../simulation/sequencer/protocol.ts'

/** Faults of one kind, often enough to trigger a bug. */
const busy: Partial<SimulationOptions> = {
  clients: 8,
  operations: 400,
  thinkMaxMs: 20,
  administerEveryMs: 0,
}
const lostDisks: Partial<SimulationOptions> = {
  ...busy,
  members: 3,
  wipeShare: 0.6,
  crashEveryMs: 500,
  faultMaxMs: 1_000,
  holdBack: 0.1,
  holdBackMaxMs: 2_000,
  partitionEveryMs: 800,
}
const lostTails: Partial<SimulationOptions> = {
  administerEveryMs: 0,
  clients: 16,
  operations: 400,
  readShare: 0,
  thinkMaxMs: 50,
  members: 3,
  wipeShare: 0.8,
  crashEveryMs: 300,
  faultMaxMs: 500,
  partitionEveryMs: 500,
  slowDiskMember: 1,
}
const twoViews: Partial<SimulationOptions> = {
  ...busy,
  members: 3,
  wipeShare: 0,
  crashEveryMs: 800,
  partitionEveryMs: 500,
  faultMaxMs: 700,
}
const manyRestarts: Partial<SimulationOptions> = {
  ...busy,
  members: 3,
  thinkMaxMs: 5,
  wipeShare: 0,
  crashEveryMs: 100,
  faultMaxMs: 100,
  holdBack: 0.3,
  holdBackMaxMs: 500,
  partitionEveryMs: 150,
}
const lateDatagrams: Partial<SimulationOptions> = {
  ...busy,
  members: 3,
  thinkMaxMs: 5,
  wipeShare: 0,
  crashEveryMs: 300,
  faultMaxMs: 300,
  holdBack: 0.3,
  holdBackMaxMs: 1_000,
  slowDiskMember: 1,
  diskMinMs: 1,
  diskMaxMs: 6,
  partitionEveryMs: 0,
}

const manyChanges: Partial<SimulationOptions> = {
  ...busy,
  members: 3,
  spares: 1,
  administerEveryMs: 600,
  thinkMaxMs: 100,
  readShare: 0.3,
  wipeShare: 0,
  crashEveryMs: 1_000,
  partitionEveryMs: 600,
  faultMaxMs: 1_500,
}

const manyHalts: Partial<SimulationOptions> = { ...manyChanges, haltEveryMs: 1_000 }

/** How a planted bug is found. docs/internals/sequencer.md says which invariant each bug breaks. */
type Hunt = {
  readonly rule?: SubtleRule
  readonly check: RegExp
  /** If `check` says only that a rule was broken: the check that finds the harm. */
  readonly harm?: { readonly check: RegExp; readonly overrides: Partial<SimulationOptions> }
  readonly overrides?: Partial<SimulationOptions>
}

/** Rules that are easy to overlook. Each of them needs a planted bug. */
const subtleRules = [
  'an incarnation never repeats and only grows, and is durable before the first datagram',
  'an entry is stable if Q members of the view have reported it in datagrams of the view',
  'a barrier is answered with at least firstGlobal − 1',
  'a repeated proposal gets the same answer again, and only while in that commit',
  'a view is installed only if it is the last one promised, and above the installed one',
  'a member with a lost disk is durably marked as recovering, and counts in no quorum',
  'others durably fence the earlier incarnations of a lost disk, and leave views that contain one',
  'after a lost disk, the promise and the whole log are restored before the installed view',
  'a command older than the results that are kept is refused',
] as const
type SubtleRule = (typeof subtleRules)[number]

/** Not kept by the core but by the state machine: see replication/state-machine/group-time.ts. */
const appliedRules: readonly SubtleRule[] = [subtleRules[8]]

const bugs: Readonly<Record<SequencerBug, Hunt>> = {
  acknowledgeBeforeDurable: { check: /promises are durable/ },
  deliverBelowQuorum: { rule: subtleRules[1], check: /stable before delivery/ },
  countOutsiders: {
    rule: subtleRules[1],
    check: /stable before delivery|agreement/,
    overrides: twoViews,
  },
  skipSenderOrder: { check: /sender order/ },
  barrierBelowQuorum: { check: /linearizable reads/ },
  barrierFromOldView: { check: /promise/ },
  barrierBelowFirstGlobal: {
    rule: subtleRules[2],
    check: /linearizable reads/,
    overrides: { ...twoViews, readShare: 0.5 },
  },
  forgetPromise: { check: /one primary|promise|agreement|exception/, overrides: manyRestarts },
  resumeOldView: { check: /exception|one issuer/ },
  issueTwice: { check: /one issuer/ },
  baseByLength: {
    check: /base/,
    harm: { check: /one primary/, overrides: twoViews },
  },
  recoverPastGap: { check: /no invention/ },
  deliverAgain: { check: /no repetition/ },
  incarnationByClock: { rule: subtleRules[0], check: /progress|one issuer|exception/ },
  speakBeforeDurable: { rule: subtleRules[0], check: /promises are durable/ },
  promiseEqualAgain: {
    rule: subtleRules[3],
    check: /one answer/,
    harm: { check: /one primary/, overrides: lateDatagrams },
  },
  installUnpromised: { rule: subtleRules[4], check: /exception|promise|one primary|one issuer/ },
  countLostDisk: {
    rule: subtleRules[5],
    check: /one primary|members counted/,
    overrides: lostDisks,
  },
  forgetRecovering: {
    rule: subtleRules[5],
    check: /restored disk/,
    harm: { check: /one primary/, overrides: lostDisks },
  },
  skipFencing: { rule: subtleRules[6], check: /promises are durable/ },
  rebuildForgetsPromise: { rule: subtleRules[7], check: /restored disk/ },
  rebuildWithoutTail: {
    rule: subtleRules[7],
    check: /restored disk/,
    overrides: lostTails,
    harm: { check: /one primary/, overrides: lostTails },
  },
  changeBeforeStable: { check: /one configuration/, overrides: manyChanges },
  entryAfterChange: { check: /end of epoch/, overrides: manyChanges },
  changeInLaterView: { check: /live majority/, overrides: manyChanges },
  removeNeededVoter: { check: /live majority/, overrides: manyChanges },
  removeTwoVoters: { check: /one voter/, overrides: manyChanges },
  voteBeforeCaughtUp: { check: /caught up/, overrides: manyChanges },
  removeBesideHalted: { check: /halted is missing/, overrides: manyHalts },
  promoteHalted: { check: /halted is missing/, overrides: manyHalts },
  keepOldQuorum: {
    check: /members counted|stable before delivery/,
    overrides: manyChanges,
    harm: {
      check: /one primary|agreement|linearizable reads/,
      overrides: { ...manyChanges, members: 1, spares: 2 },
    },
  },
  forgetEpoch: {
    check: /end of epoch|one primary|linearizable reads/,
    overrides: { ...manyChanges, crashAllShare: 0.4 },
  },
  snapshotWithoutEpoch: { check: /one configuration/, overrides: manyChanges },
}

describe('each planted bug is found', () => {
  it('and the list contains all bugs and all subtle rules', () => {
    expect(Object.keys(bugs).sort()).toEqual([...sequencerProtocol.bugs].sort())
    const planted = Object.values(bugs).map(({ rule }) => rule)
    const untouched = subtleRules.filter((rule) => !planted.includes(rule))
    expect(untouched).toEqual(appliedRules)
  })

  for (const [plantedBug, { check, overrides = {} }] of Object.entries(bugs)) {
    it(plantedBug, async () => {
      const protocol = await sequencerProtocol.withBug(plantedBug)
      await expectFound(plantedBug, failsCheck(check, { protocol, overrides }))
    })
  }
})

/**
 * The check of a single rule finds a bug before it does any harm. Without these checks, the
 * invariants alone must find it. That proves that the rule is needed.
 *
 * Two bugs are missing here. `skipFencing` and `rebuildForgetsPromise` do harm only if a datagram
 * of the lost incarnation arrives between two steps of the others, which did not happen in 800
 * runs made for it. The formal model tries every order, and proves that these rules are needed
 * (test/model/runs.mjs: INCARNATION_NOT_NOTED, WIPED_TAKES_NO_PROMISE). `barrierFromOldView`
 * breaks invariant 8 before any read is stale.
 */
describe('the harm of a planted bug is found', () => {
  for (const [plantedBug, { harm }] of Object.entries(bugs)) {
    if (harm === undefined) continue
    it(plantedBug, async () => {
      const { check, overrides } = harm
      const planted = await sequencerProtocol.withBug(plantedBug)
      const protocol = { ...planted, createChecks: createInvariantChecks }
      await expectFound(`the harm of ${plantedBug}`, failsCheck(check, { protocol, overrides }))
    })
  }
})
