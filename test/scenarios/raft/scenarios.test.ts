import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type RaftBug, raftCoreWith } from '../../simulation/raft/bugs.ts'
import { runScenario } from './run-scenario.ts'

const folder = import.meta.dirname
const textOf = (file: string) => readFileSync(join(folder, file), 'utf8')

/** `vitest -u` rewrites the traces. Read what has changed before you commit it. */
describe('Raft scenarios', () => {
  for (const file of readdirSync(folder).filter((name) => name.endsWith('.txt'))) {
    it(file, async () => {
      await expect(runScenario(textOf(file))).toMatchFileSnapshot(join(folder, file))
    })
  }
})

/** For each planted bug, the scenario of the rule that it breaks. There the trace must differ. */
const shownBy: Readonly<Record<RaftBug, string>> = {
  voteBeforeDurable: 'vote-lost.txt',
  voteTwice: 'vote-durable.txt',
  commitOlderTerm: 'figure-8.txt',
  lateReadAck: 'late-read-answer.txt',
  readBeforeTermCommit: 'read-before-term-commit.txt',
  ackBeforePersist: 'replaced-while-written.txt',
  confirmReplaced: 'replaced-while-written.txt',
  quorumOneLess: 'stale-leader.txt',
  countAnyDisk: 'wiped-quorum.txt',
  changeBeforeTermCommit: 'change-before-term-commit.txt',
  changeTwiceAtOnce: 'one-change-at-a-time.txt',
  learnerCounts: 'learner-does-not-count.txt',
  removeBesideHalted: 'halted-member.txt',
  promoteHalted: 'halted-member.txt',
  installKeepsTail: 'state-conflicting-tail.txt',
  installForgetsTerm: 'state-later-term.txt',
  foundWithoutAll: 'formation.txt',
  trimBeyondDurable: 'trim-behind-durable.txt',
}

describe('a planted bug shows in its scenario', () => {
  for (const [bug, file] of Object.entries(shownBy)) {
    it(`${bug} in ${file}`, async () => {
      const core = await raftCoreWith(bug as RaftBug)
      expect(runScenario(textOf(file), core)).not.toBe(textOf(file))
    })
  }
})
