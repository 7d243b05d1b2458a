import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { seededRandom } from '../../../common/random.ts'
import type { ActionId } from '../../protocol.ts'
import type { LogIndex } from '../../replicated-log.ts'
import type { Seat } from '../configuration.ts'
import { SequencerCore } from '../core.ts'
import type { CandidatePart } from '../wire/message.ts'
import { receiveCandidate } from './joining.ts'

const memberAt = (id: number) => ({ id: memberId(id), host: 'db', port: 6_000 + id })

it('a candidate that is ahead of the group has not caught up', () => {
  const applied = { index: 0 as LogIndex, context: undefined }
  const core = new SequencerCore({
    self: memberId(0),
    members: [memberAt(0)],
    cluster: 1,
    startedAtUnixMs: 1,
    random: seededRandom(1),
    durable: { meta: undefined, entries: [], applied },
  })
  const run = () => {
    for (let step = 0; step < 100; step += 1) {
      core.tick()
      if (core.takeReady()?.persist !== undefined) core.advance({ kind: 'persisted' })
    }
  }
  const seat = () => core.node.seats[1] as Seat
  const roleAfter = (upTo: number) => {
    receiveCandidate(core.node, seat(), { kind: 'candidate', disk: 7, upTo } as CandidatePart)
    run()
    return seat().role
  }
  run()
  core.administer(1 as ActionId, { kind: 'add', member: memberAt(1), learner: false })
  run()
  expect(roleAfter(500)).toBe('joining')
  expect(roleAfter(core.node.stableUpTo)).toBe('voter')
})
