import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { addressOf, type Envelope, type Group } from '../testing/group.ts'
import { live, seatsAt, watch } from '../testing/openings.ts'

/** Leader 0 appends the removal of `id`. Nobody else gets the entry, and 0 restarts. */
function removedBeforeAnybodyKnows(group: Group, id: number): void {
  group.elect(0)
  live(group, 20)
  group.administer(0, { kind: 'remove', id: memberId(id) })
  group.drop(({ from }) => from === 0)
  group.start(0)
}

describe('a removal that only the removed leader has in its log', () => {
  it('is committed by that leader after its re-election, in a group of two (dissertation, figure 4.6)', () => {
    const { group } = watch({ members: 2 })
    removedBeforeAnybodyKnows(group, 0)
    live(group, 300)
    expect(group.roles()).toBe('follower leader')
    expect(seatsAt(group, 0)).toEqual(['1 voter'])
    expect(group.core(0).unavailableReason()).toMatch(/removed/)
  })

  it('does not lock out the remaining majority in a group of four', () => {
    const { group } = watch({ members: 4 })
    removedBeforeAnybodyKnows(group, 0)
    group.crash(3)
    live(group, 400)
    expect(group.roles()).toMatch(/leader/)
    expect(seatsAt(group, 1)).toEqual(['1 voter', '2 voter', '3 voter'])
  })
})

describe('a leader that removes itself', () => {
  it('takes proposals and reads until its removal is committed', () => {
    const { group, events } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(0) })
    group.propose(0, 'meanwhile')
    group.read(0)
    group.tick(0)
    expect(events.filter(({ kind }) => kind === 'rejected')).toEqual([])
    live(group, 100)
    expect(group.texts(1)).toEqual(['meanwhile'])
  })
})

describe('a removed member', () => {
  function withLearner() {
    const watched = watch({ members: 3, spares: 1 })
    const { group } = watched
    group.elect(0)
    live(group, 30)
    group.administer(0, { kind: 'add', member: addressOf(memberId(3)), learner: true })
    live(group, 30)
    return watched
  }

  it('gets the log up to its removal if it lags', () => {
    const { group } = withLearner()
    group.isolate(3)
    group.propose(0, 'missed')
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(3) })
    live(group, 20)
    group.heal()
    live(group, 60)
    expect(seatsAt(group, 3)).toEqual(['0 voter', '1 voter', '2 voter'])
  })

  it('learns of its removal when it comes back, if it was a learner, and can be added again', () => {
    const { group, refusals } = withLearner()
    group.isolate(3)
    group.administer(0, { kind: 'remove', id: memberId(3) })
    live(group, 300)
    group.heal()
    live(group, 300)
    expect(group.core(3).unavailableReason()).toMatch(/removed/)
    group.administer(0, { kind: 'add', member: addressOf(memberId(3)), learner: true })
    live(group, 60)
    expect(refusals().at(-1)).toBe('done')
    expect(seatsAt(group, 3)).toContain('3 learner')
    expect(group.core(3).unavailableReason()).toBeUndefined()
  })

  it('can be added again even if it does not know of its removal', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.isolate(2)
    group.administer(0, { kind: 'remove', id: memberId(2) })
    live(group, 300)
    group.heal()
    live(group, 600)
    group.administer(0, { kind: 'add', member: addressOf(memberId(2)), learner: false })
    live(group, 60)
    expect(refusals()).toEqual(['done', 'done'])
    expect(seatsAt(group, 2)).toContain('2 voter')
  })

  it('learns that its seat now belongs to another disk', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    const { disk, wipes } = group.member(2)
    const old = { meta: disk.meta, entries: [...disk.entries] }
    group.wipe(2)
    live(group, 20)
    group.administer(0, { kind: 'replace', id: memberId(2), address: undefined })
    live(group, 60)
    Object.assign(group.member(2), { disk: old, wipes, applied: [], appliedContext: undefined })
    group.start(2)
    // The new disk is on another machine, so messages of the leader to 2 go there.
    const toSeat = ['append', 'heartbeat', 'commitAdvanced']
    for (let tick = 0; tick < 400; tick += 1) {
      for (const { id } of group.members) group.tick(id)
      group.drop(({ to, message }) => to === 2 && toSeat.includes(message.kind))
      group.settle()
    }
    expect(group.core(2).unavailableReason()).toMatch(/removed/)
  })
})

describe('a read round', () => {
  it('ends if the members that have not answered lose their vote', () => {
    const { group, events } = watch({ members: 2 })
    group.elect(0)
    live(group, 20)
    group.read(0)
    group.drop(({ from }) => from === 0)
    group.administer(0, { kind: 'remove', id: memberId(1) })
    live(group, 20)
    expect(events.filter(({ kind }) => kind === 'passed').length).toBe(1)
  })
})

describe('an action of an operator', () => {
  it('ends even if the next one comes at the moment when it is committed', () => {
    const { group, refusals } = watch({ members: 5 })
    group.elect(0)
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(4) })
    while (group.deliverOne(({ to }) => to !== 0)) {}
    const core = group.core(0)
    for (const { from, message } of group.drop(({ to }) => to === 0)) core.receive(from, message)
    group.administer(0, { kind: 'remove', id: memberId(3) })
    live(group, 20)
    expect(refusals()).toHaveLength(2)
  })

  it('removes no voter if the remaining ones have never answered this leader', () => {
    const { group, refusals } = watch({ members: 3 })
    group.crash(1)
    group.elect(0)
    group.administer(0, { kind: 'remove', id: memberId(2) })
    expect(refusals()).toEqual([
      expect.stringMatching(/needs 2 of the other 2 voters. Up to date now: 1/),
    ])
  })
})

describe('a joining member', () => {
  it('becomes a voter even under constant load', () => {
    const { group } = watch({ members: 3, spares: 1, options: { promoteLagEntries: 1 } })
    group.elect(0)
    live(group, 30)
    group.administer(0, { kind: 'add', member: addressOf(memberId(3)), learner: false })
    // 3 is always one tick behind, and more has been written since.
    let late: readonly Envelope[] = []
    for (let tick = 0; tick < 100; tick += 1) {
      for (const text of ['a', 'b', 'c']) group.propose(0, `${text}${tick}`)
      for (const { id } of group.members) group.tick(id)
      while (group.deliverOne(({ from }) => from !== 3)) {}
      const now = group.drop(({ from }) => from === 3)
      group.network.push(...late)
      group.settle()
      late = now
    }
    expect(seatsAt(group, 0)).toContain('3 voter')
  })

  it('is remembered, however many outsiders there were before', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    const incarnation = group.core(0).state.incarnation
    for (let id = 10; id < 42; id += 1) group.inject(id, 0, { kind: 'discover', incarnation })
    group.drop(({ to }) => to >= 10)
    live(group, 300)
    group.inject(50, 0, { kind: 'discover', incarnation })
    expect([...group.core(0).state.outsiders.keys()]).toContain(50)
  })
})

describe('a leadership transfer', () => {
  it('has failed if the leader loses its leadership for another reason', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.isolate(0)
    group.tick(0, 30)
    group.administer(0, { kind: 'transfer', to: memberId(2) })
    group.tick(0, 50)
    expect(group.core(0).state.role.kind).toBe('follower')
    expect(refusals()).toEqual([expect.stringMatching(/no longer leads/)])
  })
})
