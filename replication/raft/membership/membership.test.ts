import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { addressOf, Group } from '../testing/group.ts'
import { live, seatsAt, watch } from '../testing/openings.ts'

describe('the formation of a group', () => {
  it('waits for all configured members', () => {
    const group = new Group({ members: 3, unformed: true })
    group.crash(2)
    live(group, 100)
    expect(group.roles()).toBe('follower follower down')
    expect(group.core(0).unavailableReason()).toMatch(/no answer from member 2/)
    group.start(2)
    live(group, 100)
    expect(group.roles()).toMatch(/leader/)
    const seats = ['0 voter', '1 voter', '2 voter']
    for (const id of [0, 1, 2]) expect(seatsAt(group, id)).toEqual(seats)
  })

  it.each([1, 3])('on loopback ends with the real addresses after a restart of %i', (members) => {
    const group = new Group({ members, unformed: true })
    const hostsAfterRestart = (host: string) => {
      group.addressOf = (id) => ({ id, host, port: 6180 + 5 * id })
      for (const { id } of group.members) group.start(id)
      live(group, 200)
      return group.members.map(({ id }) =>
        group.core(id).state.configurations.latest?.configuration.seats.map(({ host }) => host),
      )
    }
    const everywhere = (host: string) => Array(members).fill(Array(members).fill(host))
    expect(hostsAfterRestart('127.0.0.1')).toEqual(everywhere('127.0.0.1'))
    expect(hostsAfterRestart('real')).toEqual(everywhere('real'))
    expect(hostsAfterRestart('outdated')).toEqual(everywhere('real'))
  })

  it('works with a single member', () => {
    const group = new Group({ members: 1, unformed: true })
    live(group, 100)
    expect(group.roles()).toBe('leader')
  })

  it('is learned later by a member that missed it', () => {
    const group = new Group({ members: 3, unformed: true })
    for (let tick = 0; tick < 30; tick += 1) {
      for (const id of [0, 1, 2]) group.tick(id)
      group.drop(({ message, to }) => message.kind === 'discovered' && to === 2)
      group.settle()
    }
    expect(seatsAt(group, 0)).toHaveLength(3)
    live(group, 100)
    expect(seatsAt(group, 2)).toHaveLength(3)
  })

  it('never happens again, even if a majority has lost its disks', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    group.propose(0, 'kept')
    group.settle()
    group.wipe(1)
    group.wipe(2)
    live(group, 400)
    expect(group.roles()).not.toMatch(/leader/)
    expect(group.core(1).unavailableReason()).toMatch(/replace 1/)
  })
})

describe('a member with a lost disk', () => {
  it('counts in no quorum until it is replaced and has caught up', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    for (const text of ['a', 'b', 'c']) group.propose(0, text)
    group.settle()
    group.wipe(2)
    live(group, 40)
    expect(group.core(0).status().members[2]?.details.diskLost).toBe(true)
    // Without 1, member 0 and a blank disk are not a majority.
    group.crash(1)
    group.propose(0, 'not yet')
    live(group, 20)
    expect(group.texts(0)).not.toContain('not yet')
    group.start(1)
    live(group, 20)
    group.administer(0, { kind: 'replace', id: memberId(2), address: undefined })
    live(group, 60)
    expect(refusals()).toEqual(['done'])
    expect(seatsAt(group, 0)).toEqual(['0 voter', '1 voter', '2 voter'])
    expect(seatsAt(group, 2)).toEqual(['0 voter', '1 voter', '2 voter'])
    expect(group.texts(2)).toEqual(['a', 'b', 'c', 'not yet'])
    group.crash(1)
    group.propose(0, 'with the new disk')
    live(group, 20)
    expect(group.texts(2)).toContain('with the new disk')
  })

  it('can be replaced only if its new disk has contacted the group', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.administer(0, { kind: 'replace', id: memberId(2), address: undefined })
    group.administer(0, { kind: 'replace', id: memberId(0), address: undefined })
    group.administer(0, { kind: 'replace', id: memberId(6), address: undefined })
    group.administer(1, { kind: 'remove', id: memberId(2) })
    expect(refusals()).toEqual([
      expect.stringMatching(/has not contacted the group/),
      expect.stringMatching(/leads the group/),
      expect.stringMatching(/no member 6/),
      expect.stringMatching(/Ask member 0/),
    ])
  })
})

describe('membership changes', () => {
  it('make a new member a voter once it has caught up', () => {
    const { group, refusals } = watch({ members: 3, spares: 1 })
    group.elect(0)
    group.propose(0, 'before')
    live(group, 30)
    group.administer(0, { kind: 'add', member: addressOf(memberId(3)), learner: false })
    live(group, 60)
    expect(refusals()).toEqual(['done'])
    expect(seatsAt(group, 3)).toEqual(['0 voter', '1 voter', '2 voter', '3 voter'])
    expect(group.texts(3)).toEqual(['before'])
  })

  it('can be repeated if the first attempt was lost with its leader', () => {
    for (const heardOfIt of [false, true]) {
      const { group, refusals } = watch({ members: 3, spares: 1 })
      group.elect(0)
      live(group, 20)
      for (const to of [1, 2]) group.cut(0, to, true)
      group.administer(0, { kind: 'add', member: addressOf(memberId(3)), learner: false })
      // 3 looks for its group, and may have the entry with its seat.
      if (!heardOfIt) group.drop(({ message }) => message.kind === 'append')
      live(group, 15)
      group.crash(0)
      group.heal()
      live(group, 300)
      const leader = [1, 2].find((id) => group.core(id).state.role.kind === 'leader') ?? -1
      expect(seatsAt(group, leader)).toHaveLength(3)
      group.administer(leader, { kind: 'add', member: addressOf(memberId(3)), learner: false })
      live(group, 60)
      expect(refusals().at(-1)).toBe('done')
      expect(seatsAt(group, 3)).toContain('3 voter')
    }
  })

  it('tell a removed member of its removal, and then send it nothing more', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(2) })
    live(group, 10)
    expect(seatsAt(group, 2)).toEqual(['0 voter', '1 voter'])
    expect(group.core(2).state.commitIndex).toBe(group.core(0).state.commitIndex)
    expect(group.core(0).state.role).toMatchObject({ removedSeats: [] })
  })

  it('leave a learner without a vote until it is promoted', () => {
    const { group } = watch({ members: 3, spares: 1 })
    group.elect(0)
    live(group, 30)
    group.administer(0, { kind: 'add', member: addressOf(memberId(3)), learner: true })
    live(group, 60)
    expect(seatsAt(group, 0)).toContain('3 learner')
    group.administer(0, { kind: 'promote', id: memberId(3) })
    live(group, 60)
    expect(seatsAt(group, 0)).toContain('3 voter')
  })

  it('keep a removed member from campaigning', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(2) })
    live(group, 200)
    expect(seatsAt(group, 2)).toEqual(['0 voter', '1 voter'])
    expect(group.core(2).unavailableReason()).toMatch(/removed/)
    expect(group.core(0).state.term).toBe(1)
  })

  it('do not let a removed member disturb the group if it was down at the time', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.isolate(2)
    group.administer(0, { kind: 'remove', id: memberId(2) })
    live(group, 300)
    group.heal()
    live(group, 300)
    expect(group.core(0).state.role.kind).toBe('leader')
    expect(group.core(0).state.term).toBe(1)
    expect(group.core(2).unavailableReason()).toMatch(/removed/)
  })

  it('make a leader that removes itself step down once that is committed', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(0) })
    live(group, 100)
    expect(group.core(0).state.role.kind).toBe('follower')
    expect(seatsAt(group, 1)).toEqual(['1 voter', '2 voter'])
    expect([1, 2].some((id) => group.core(id).state.role.kind === 'leader')).toBe(true)
  })

  it('let a member campaign if only its own log has its removal', () => {
    const { group } = watch({ members: 2 })
    group.elect(0)
    live(group, 20)
    group.cut(0, 1, true)
    group.administer(0, { kind: 'remove', id: memberId(0) })
    live(group, 5)
    expect(seatsAt(group, 0)).toEqual(['1 voter'])
    expect(seatsAt(group, 1)).toEqual(['0 voter', '1 voter'])
    group.crash(0)
    group.heal()
    group.start(0)
    live(group, 300)
    expect(seatsAt(group, 1)).toEqual(['1 voter'])
    expect(group.roles()).toBe('follower leader')
  })

  it('happen one at a time, and not before an entry of the term is committed', () => {
    const { group, refusals } = watch({ members: 5 })
    group.campaign(0)
    while (group.core(0).state.role.kind !== 'leader') group.deliverOne()
    group.administer(0, { kind: 'remove', id: memberId(4) })
    expect(refusals().at(-1)).toMatch(/just been elected/)
    live(group, 20)
    group.administer(0, { kind: 'remove', id: memberId(4) })
    group.administer(0, { kind: 'remove', id: memberId(3) })
    expect(refusals().at(-1)).toMatch(/Another change/)
  })

  it('never remove a voter if the remaining ones have no quorum', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    group.crash(1)
    // 1 has been silent for longer than the check quorum timeout, and 2 has answered.
    live(group, 80)
    group.administer(0, { kind: 'remove', id: memberId(2) })
    expect(refusals().at(-1)).toMatch(/needs 2 of the other 2 voters. Up to date now: 1/)
  })
})

describe('a leadership transfer', () => {
  it('takes less than an election timeout and loses nothing', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    group.propose(0, 'before')
    group.administer(0, { kind: 'transfer', to: memberId(2) })
    group.settle()
    expect(group.roles()).toBe('follower follower leader')
    expect(refusals()).toEqual(['done'])
    live(group, 10)
    expect(group.texts(2)).toEqual(['before'])
  })

  it('has succeeded when the successor leads, not when it campaigns', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    group.administer(0, { kind: 'transfer', to: memberId(2) })
    while (group.core(0).state.role.kind === 'leader') group.deliverOne()
    expect(refusals()).toEqual([])
    group.settle()
    expect(refusals()).toEqual(['done'])
  })

  it('has failed if the successor is never heard as leader', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    group.administer(0, { kind: 'transfer', to: memberId(2) })
    while (group.core(0).state.role.kind === 'leader') group.deliverOne()
    group.crash(2)
    live(group, 200)
    expect(refusals()).toEqual([
      expect.stringMatching(/leads now, not member 2|no leader has been heard/),
    ])
  })

  it('leaves the leader in place if the successor does not answer', () => {
    const { group, refusals } = watch({ members: 3 })
    group.elect(0)
    group.isolate(2)
    group.administer(0, { kind: 'transfer', to: memberId(2) })
    live(group, 70)
    expect(refusals()).toEqual([expect.stringMatching(/did not take over/)])
    group.propose(0, 'goes on')
    live(group, 10)
    expect(group.texts(0)).toEqual(['goes on'])
  })

  it('happens when the leader is about to stop', () => {
    const { group } = watch({ members: 3 })
    group.elect(0)
    live(group, 20)
    expect(group.core(1).canStop()).toBe(true)
    group.stepAside(0)
    expect(group.core(0).canStop()).toBe(false)
    group.settle()
    expect(group.core(0).canStop()).toBe(true)
    expect(group.roles()).toMatch(/leader/)
  })
})
