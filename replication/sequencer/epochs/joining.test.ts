import { expect, it } from 'vitest'
import { seededRandom } from '../../../common/random.ts'
import { SequencerCore } from '../core.ts'
import { receiveCandidate } from './joining.ts'

const memberAt = (id) => ({ id, host: 'db', port: 6_000 + id })

it('a candidate that is ahead of the group has not caught up', () => {
  const core = new SequencerCore({
    ...{ self: 0, members: [memberAt(0)], cluster: 1, startedAtUnixMs: 1, random: seededRandom(1) },
    durable: { meta: undefined, entries: [], applied: { index: 0, context: undefined } },
  })
  const run = () => {
    for (let step = 0; step < 100; step += 1) {
      core.tick()
      if (core.takeReady()?.persist !== undefined) core.advance({ kind: 'persisted' })
    }
  }
  const roleAfter = (upTo) => {
    receiveCandidate(core.node, core.node.seats[1], { kind: 'candidate', disk: 7, upTo })
    run()
    return core.node.seats[1].role
  }
  run()
  core.administer(1, { kind: 'add', member: memberAt(1), learner: false })
  run()
  expect(roleAfter(500)).toBe('joining')
  expect(roleAfter(core.node.stableUpTo)).toBe('voter')
})
