/** Changes of members while some have halted. */
import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'
import { logIndexOf } from '../../../replication/sequencer/view.ts'
import { addressOf } from '../../simulation/member/peers.ts'
import { ScenarioGroup } from './group.ts'

const remove = (id: number): GroupAction => ({ kind: 'remove', id: memberId(id) })

/** Three members and a spare, of which the `halted` ones do not apply the first entry. */
function withHalted(...halted: number[]) {
  const lines: string[] = []
  const group = new ScenarioGroup({ members: 3, spares: 1, trace: (line) => lines.push(line) })
  const run = (): void => {
    for (let tick = 0; tick < 80; tick += 1) group.tick()
  }
  for (const id of halted) group.member(id).reports = 'halted'
  for (const id of [0, 1, 2]) group.start(id)
  group.settle()
  group.propose(0, 'poison')
  run()
  const ask = (action: GroupAction, at = 0): string | undefined => {
    group.administer(at, action)
    run()
    return lines.findLast((line) => line.includes('answers the operator'))
  }
  const resume = (id: number): void => {
    const core = group.coreOf(id)
    group.member(id).reports = 'applied'
    core.advance({ kind: 'applied', index: logIndexOf(core.node.delivery.deliveredUpTo) })
    group.propose(0, 'later')
    run()
  }
  return { group, run, ask, resume }
}

it.each([0, 2])('the halted member %i keeps a healthy one in the group', (halted) => {
  const { ask, resume } = withHalted(halted)
  const replace: GroupAction = { kind: 'replace', id: memberId(1), address: undefined }
  expect(ask(remove(1))).toContain(`member ${halted} has halted`)
  expect(ask(replace)).toContain(`member ${halted} has halted`)
  resume(halted)
  expect(ask(remove(1))).toContain('done')
})

it.each([[[2]], [[1, 2]], [[0, 1, 2]]])('member 2 can be removed if %j have halted', (halted) => {
  expect(withHalted(...halted).ask(remove(2))).toContain('done')
})

it('a halt of which the asked member hears only after its check stops the change', () => {
  const { group, ask } = withHalted()
  group.member(2).reports = 'halted'
  group.propose(0, 'poison')
  group.settle()
  expect(group.coreOf(0).node.halted.size).toBe(0)
  expect(ask(remove(1))).toContain('member 2 has halted')
})

it('a joining member that halts gets its vote only when it goes on', () => {
  const { group, run, ask, resume } = withHalted(3)
  group.start(3)
  expect(ask({ kind: 'add', member: addressOf(3), learner: false })).toContain('done')
  run()
  expect(group.coreOf(0).node.voters).toEqual([0, 1, 2])
  resume(3)
  expect(group.coreOf(0).node.voters).toEqual([0, 1, 2, 3])
})
