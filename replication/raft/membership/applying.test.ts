import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { GroupAction } from '../../replicated-log.ts'
import { addressOf, type GroupSetup } from '../testing/group.ts'
import { live, ofKind, seatsAt, watch } from '../testing/openings.ts'

const remove = (id: number): GroupAction => ({ kind: 'remove', id: memberId(id) })
const replace = (id: number): GroupAction => ({
  kind: 'replace',
  id: memberId(id),
  address: undefined,
})
const transfer = (to?: number): GroupAction => ({
  kind: 'transfer',
  to: to === undefined ? undefined : memberId(to),
})
const add: GroupAction = { kind: 'add', member: addressOf(memberId(3)), learner: false }

/** Member 0 leads, and the `halted` ones have not applied the last entry. */
function withHalted(halted: readonly number[], setup: GroupSetup = { members: 3 }) {
  const { group, events, refusals } = watch(setup)
  const halt = (id: number): void => {
    const core = group.core(id)
    core.advance({ kind: 'halted', index: core.state.deliveredIndex })
  }
  group.elect(0)
  live(group, 20)
  for (const id of halted) group.member(id).applyHeld = true
  group.propose(0, 'poison')
  live(group, 20)
  for (const id of halted) halt(id)
  live(group, 20)
  const ask = (action: GroupAction, at = 0): string | undefined => {
    group.administer(at, action)
    live(group, 20)
    return refusals().at(-1)
  }
  const resume = (id: number): void => {
    group.member(id).applyHeld = false
    group.core(id).advance({ kind: 'applied', index: group.core(id).state.deliveredIndex })
    live(group, 20)
  }
  return { group, events, ask, halt, resume }
}

describe('a halted member', () => {
  it.each([0, 2])('%i keeps a healthy one from being removed, until it goes on', (halted) => {
    const { ask, resume } = withHalted([halted])
    expect(ask(remove(1))).toContain(`member ${halted} has halted`)
    resume(halted)
    expect(ask(remove(1))).toBe('done')
  })

  it('lets healthy ones go as long as they remain a majority', () => {
    const { ask } = withHalted([4], { members: 5 })
    expect([ask(remove(1)), ask(remove(2))]).toEqual(['done', 'done'])
    expect(ask(remove(3))).toContain('member 4 has halted')
  })

  it.each([[[2]], [[1, 2]], [[0, 1, 2]]])('can be removed if %j have halted', (halted) => {
    expect(withHalted(halted).ask(remove(2))).toBe('done')
  })

  it('is known to the next leader', () => {
    const { ask } = withHalted([2])
    expect(ask(transfer(1))).toBe('done')
    expect(ask(remove(0), 1)).toContain('member 2 has halted')
  })

  it('still counts as halted when it reports no halt, but has applied nothing more', () => {
    const { group, ask } = withHalted([2])
    const { appliedIndex } = group.core(2).state
    group.inject(2, 0, { kind: 'applyReport', appliedIndex, isHalted: false })
    expect(ask(remove(1))).toContain('member 2 has halted')
  })

  it('does not get the lead', () => {
    const { group, ask } = withHalted([1])
    expect(ask(transfer(1))).toContain('member 1 has halted')
    expect(ask(transfer())).toBe('done')
    expect(group.roles()).toBe('follower follower leader')
  })

  it('takes over from a leader that stops, if there is nobody else', () => {
    const { group } = withHalted([0, 1, 2])
    group.stepAside(0)
    live(group, 5)
    expect(group.roles()).toBe('follower leader follower')
  })

  it('does not keep a lost disk from being replaced, unless all have halted', () => {
    const answers = [[2], [0, 2]].map((halted) => {
      const { group, ask } = withHalted(halted)
      group.wipe(1)
      live(group, 40)
      return ask(replace(1))
    })
    expect(answers).toEqual(['done', expect.stringContaining('members 0, 2 have halted')])
  })

  it('is not the source of a snapshot', () => {
    const options = { trimStepEntries: 1 }
    const { events, ask } = withHalted([1], { members: 3, spares: 1, options })
    ask(add)
    const sources = events.flatMap((event) =>
      event.kind === 'sent' && event.envelope.message.kind === 'installSnapshot'
        ? event.envelope.message.source
        : [],
    )
    expect(new Set(sources)).toEqual(new Set([2]))
  })
})

describe('a joining member', () => {
  it('gets no vote before it has applied the log', () => {
    const { group, ask, halt, resume } = withHalted([], { members: 3, spares: 1 })
    group.member(3).applyHeld = true
    ask(add)
    live(group, 200)
    halt(3)
    live(group, 200)
    expect(seatsAt(group, 0)).toContain('3 joining')
    resume(3)
    expect(seatsAt(group, 0)).toContain('3 voter')
  })

  it('that does not answer the question gets no vote', () => {
    const { group } = withHalted([], { members: 3, spares: 1 })
    group.administer(0, add)
    for (let tick = 0; tick < 200; tick += 1) {
      for (const { id } of group.members) group.tick(id)
      group.drop(ofKind('applyAsk'))
      group.settle()
    }
    expect(seatsAt(group, 0)).toContain('3 joining')
  })
})
