import { describe, expect, it } from 'vitest'
import type { MemberAnswer } from './report.ts'
import {
  fiveMemberView,
  operational,
  customersAnswer,
  customersMembers,
  silentAnswer,
} from './report.fixture.ts'
import { sequencerGroupStatus } from './sequencer-status.ts'

const nowUnixMs = Date.UTC(2030, 0, 1, 12, 0, 10)
const viewOf = (...answers: readonly MemberAnswer[]) =>
  sequencerGroupStatus({ answers, configured: customersMembers(5), nowUnixMs })

describe('the status of the customers group', () => {
  it('shows the view, whose turn it is, and how far each member is', () => {
    const answers = [0, 1, 2, 3, 4].map((id) =>
      customersAnswer(operational(id, { next: id === 3 ? 32 : 31 })),
    )
    const view = viewOf(...answers)
    expect(view).toMatchObject({ writable: true, reason: '', quorum: 3, isFounded: true })
    expect(view.views).toEqual([
      {
        id: fiveMemberView,
        members: [0, 1, 2, 3, 4],
        entered: [0, 1, 2, 3, 4],
        nextGlobalSequence: 32,
        nextSequencer: 2,
      },
    ])
    expect(view.members.map(({ receivedUpTo }) => receivedUpTo)).toEqual([30, 30, 30, 31, 30])
    expect(view.members[3]).toMatchObject({ appliedUpTo: 31, deliveredUpTo: 31, stableUpTo: 31 })
  })

  it('describes each member only by its own report', () => {
    const view = viewOf(
      customersAnswer(operational(0, { unheard: { 2: 9_000 }, damped: [2] })),
      customersAnswer(operational(1, { unheard: { 2: undefined } })),
      silentAnswer(2),
    )
    expect(view.members[2]).toMatchObject({
      problem: 'connect ECONNREFUSED',
      state: undefined,
      receivedUpTo: undefined,
      isHeldBack: true,
      notHeardBy: [{ id: 0, forMs: 9_000 }, { id: 1 }],
    })
    expect(view.members[1]?.notHeardBy).toEqual([])
  })

  it('shows all views when the members disagree, that of most members first', () => {
    const old = { viewId: '2.1.1838372003017000', viewMembers: [3, 4] }
    const view = viewOf(
      customersAnswer(operational(4, old)),
      ...[0, 1, 2].map((id) => customersAnswer(operational(id))),
      customersAnswer({ id: 3, state: 'gather', reason: 'finding each other' }),
    )
    expect(view.views.map(({ id, entered }) => [id, entered])).toEqual([
      [fiveMemberView, [0, 1, 2]],
      [old.viewId, [4]],
    ])
    expect(view.members[3]).toMatchObject({ view: undefined, state: 'gather' })
  })

  it('gives the reason of a member that looks for the others when there is no view', () => {
    const view = viewOf(
      customersAnswer({ id: 2, state: 'rebuild', condition: 'recovering', reason: 'disk' }),
      customersAnswer({ id: 0, state: 'gather', installed: fiveMemberView, reason: 'Only 1 of 5' }),
    )
    expect(view).toMatchObject({ writable: false, reason: 'Only 1 of 5', views: [] })
    expect(viewOf(silentAnswer(0)).reason).toBe('no member answers')
  })

  it('gives each transition a time, by the clock of this process', () => {
    const transition = { number: 7, msAgo: 3_000, from: 'gather', to: 'commit', reason: 'because' }
    const [member] = viewOf(customersAnswer(operational(0, { transitions: [transition] }))).members
    expect(member?.transitions).toEqual([{ ...transition, at: '2030-01-01T12:00:07.000Z' }])
  })
})
