/** Changes of members that are refused, that race, and that meet disks from the past. */
import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'
import { decodeHardState } from '../../../replication/sequencer/log/disk-format.ts'
import { noneGlobal } from '../../../replication/sequencer/view.ts'
import { addressOf } from '../../simulation/member/peers.ts'
import { ScenarioGroup } from './group.ts'
import { ByteWriter } from '../../../common/bytes.ts'
import type { Member } from '../../../common/host-port.ts'
import { parseReport } from '../../../replication/operator/report.ts'
import { writeConfiguration } from '../../../replication/sequencer/wire/configuration-codec.ts'
import { learnFrom } from '../../../replication/transport/ask-for-epochs.ts'

const add = (id: number): GroupAction => ({ kind: 'add', member: addressOf(id), learner: false })
const remove = (id: number): GroupAction => ({ kind: 'remove', id: memberId(id) })
const replace = (id: number, port?: number): GroupAction => ({
  kind: 'replace',
  id: memberId(id),
  address: port === undefined ? undefined : { ...addressOf(id), port },
})

/** The spares do not run yet. */
function founded(members: number, spares = 0) {
  const lines: string[] = []
  const group = new ScenarioGroup({ members, spares, trace: (line) => lines.push(line) })
  const run = (ticks = 80) => {
    for (let tick = 0; tick < ticks; tick += 1) group.tick()
  }
  /** What the trace says from now on, until the group has had time. */
  const after = (act: () => unknown, about: RegExp) => {
    const from = lines.length
    act()
    run()
    return lines.slice(from).filter((line) => about.test(line))
  }
  for (let id = 0; id < members; id += 1) group.start(id)
  group.settle()
  return {
    group,
    run,
    after,
    ask: (at: number, action: GroupAction) =>
      after(() => group.administer(at, action), /answers the operator/).join(),
    voters: (at: number) => group.coreOf(at).node.voters,
    write: (at: number, text: string) =>
      after(() => group.propose(at, text), new RegExp(`delivers \\d+: "${text}"`)).map((line) =>
        Number.parseInt(line, 10),
      ),
  }
}

describe('a change is refused', () => {
  it.each<[GroupAction, RegExp]>([
    [add(0), /already belongs/],
    [
      { kind: 'add', member: { ...addressOf(0), id: memberId(9) }, learner: false },
      /has the address/,
    ],
    [{ kind: 'add', member: addressOf(1), learner: true }, /no learners/],
    [{ kind: 'transfer', to: undefined }, /no leader/],
    [remove(4), /no member 4/],
    [remove(0), /only voter/],
    [replace(0), /only voter/],
  ])('if it makes no sense: %j', (action, why) => {
    expect(founded(1).ask(0, action)).toMatch(why)
  })

  it('if it would leave no live majority, even just after a death', () => {
    const { group, ask, voters } = founded(3)
    group.crash(1)
    expect(ask(0, remove(2))).toMatch(/MEMBERSHIP_REFUSED, The view has changed/)
    expect(ask(0, remove(2))).toMatch(/needs 2 of the other 2 voters. In the view now: 1/)
    expect(ask(0, replace(2))).toMatch(/needs 2 of the other 2/)
    expect(ask(0, remove(1))).toMatch(/done/)
    expect(voters(2)).toEqual([0, 2])
  })

  it('while a member is joining, which does not count and can be removed', () => {
    const { ask, voters, write } = founded(1, 2)
    expect(ask(0, add(1))).toMatch(/done/)
    expect([voters(0), write(0, 'a')]).toEqual([[0], [0]])
    expect(ask(0, add(2))).toMatch(/Member 1 is still joining/)
    expect(ask(0, remove(1))).toMatch(/done/)
    expect(ask(0, add(2))).toMatch(/done/)
  })

  it('if another one came first', () => {
    const { group, after, voters } = founded(5)
    const both = () => [group.administer(0, remove(4)), group.administer(1, remove(3))]
    const answers = after(both, /answers the operator/)
    expect(answers.filter((line) => /done/.test(line))).toHaveLength(1)
    expect(answers.filter((line) => /Another change came first/.test(line))).toHaveLength(1)
    expect(voters(2)).toHaveLength(4)
  })
})

it('a joining member that holds the whole log applies it, although nobody writes', () => {
  const { group, ask, run, voters } = founded(3, 1)
  // It gets no vote for now, because it seems to have applied nothing.
  group.rewriteMessages(({ header, parts }) => ({
    header,
    parts: parts.map((part) => (part.kind === 'candidate' ? { ...part, upTo: noneGlobal } : part)),
  }))
  group.start(3)
  expect(ask(0, add(3))).toMatch(/done/)
  // The crash undoes what it has applied since its last write to the log.
  group.crash(3)
  group.rewriteMessages((message) => message)
  group.start(3)
  run()
  expect(voters(0)).toEqual([0, 1, 2, 3])
})

describe('disks from the past', () => {
  it('of a former majority neither write nor read', () => {
    const { group, ask, after, run, voters, write } = founded(3, 3)
    for (const id of [0, 1, 2]) {
      group.start(id + 3, { members: [0, 1, 2, 3, 4, 5].map(addressOf) })
      expect(ask(2, add(id + 3))).toMatch(/done/)
      // It never hears of its removal.
      group.crash(id)
      run()
      expect(ask(id + 3, remove(id))).toMatch(/done/)
    }
    expect([voters(3), write(4, 'a').sort()]).toEqual([
      [3, 4, 5],
      [3, 4, 5],
    ])
    group.part([0, 1, 2], [3, 4, 5])
    for (const id of [0, 1, 2]) group.start(id)
    run()
    for (const id of [0, 1, 2]) {
      expect(write(id, 'b')).toEqual([])
      expect(after(() => group.barrier(id), /barrier/)).toEqual([expect.stringMatching(/refuses/)])
    }
  })

  it('have no vote in a seat that another disk has taken', () => {
    const { group, ask, run, voters, write } = founded(3)
    group.crash(2)
    const { disk } = group.member(2)
    const old = { meta: disk.meta, entries: [...disk.entries] }
    run()
    expect(ask(0, replace(2))).toMatch(/done/)
    group.wipe(2)
    group.start(2)
    run()
    expect([voters(0), write(2, 'a').length]).toEqual([[0, 1, 2], 3])
    group.wipe(2)
    Object.assign(disk, old)
    group.start(2)
    run()
    expect(group.coreOf(2).unavailableReason()).toMatch(/Member 2 was replaced/)
    expect(write(0, 'b').sort()).toEqual([0, 1])
  })

  it('of format 2 keep their members, whatever the list says now', () => {
    const { group, run, voters, write } = founded(1, 2)
    const { disk } = group.member(0)
    group.crash(0)
    // Format 2 ends before the disk's id and the configuration.
    const writer = new ByteWriter()
    writeConfiguration(writer.uint(0), decodeHardState(disk.meta as Uint8Array).configuration)
    const meta = Uint8Array.of(2, ...(disk.meta ?? []).slice(1, -writer.finish().length))
    expect(decodeHardState(meta).configuration.seats).toEqual([])
    Object.assign(disk, { meta })
    const founders = [0, 5].map(memberId)
    expect(() => group.start(0, { founders })).toThrow('made with the members 0, 5')
    group.start(0, { members: [0, 1, 2].map(addressOf), founders: [memberId(0)] })
    run()
    expect([voters(0), write(0, 'a')]).toEqual([[0], [0]])
  })
})

describe('addresses', () => {
  const moved = (id: number) => ({ ...addressOf(id), port: 7_000 + id })
  const ports = (group: ScenarioGroup, at: number) =>
    group.coreOf(at).node.hardState.configuration.seats.map(({ port }) => port)

  it('a member moves with its data, and counts only at its new address', () => {
    const { group, ask, run, voters } = founded(3)
    expect(ask(0, replace(2, 7_002))).toMatch(/done/)
    expect(group.coreOf(2).unavailableReason()).toMatch(/expects it at simulated:7002/)
    expect(voters(0)).toEqual([0, 1])
    group.crash(2)
    group.start(2, { members: [addressOf(0), moved(2)] })
    run()
    expect([voters(0), ports(group, 0)]).toEqual([
      [0, 1, 2],
      [6_000, 6_001, 7_002],
    ])
  })

  /** What a member would find over gRPC, if the others answered at these addresses. */
  function look(group: ScenarioGroup, at: number, members: readonly Member[]) {
    const answers = members.map((member) => {
      const { members: _, protocolDetails } = group.coreOf(member.id).status()
      const status = { protocol: 'sequencer', self: member.id, writable: false, appliedIndex: 0 }
      const report = parseReport(JSON.stringify({ ...status, members: [], protocolDetails }))
      return { ...member, report, problem: '' }
    })
    learnFrom(group.coreOf(at), answers)
  }
  const epoch = (group: ScenarioGroup) => group.coreOf(0).node.hardState.configuration.epoch

  it('the group stores those at which it finds its disks, and no others', () => {
    const { group, ask, run } = founded(3)
    ask(0, remove(2))
    for (const id of [0, 1]) group.crash(id)
    for (const id of [0, 1]) group.start(id, { members: [0, 1].map(moved) })
    run()
    expect(epoch(group)).toBe(1)
    look(group, 0, [addressOf(1), moved(1)])
    run()
    expect(epoch(group)).toBe(1)
    look(group, 0, [moved(1)])
    look(group, 1, [moved(0)])
    run(200)
    expect([ports(group, 1), epoch(group)]).toEqual([[7_000, 7_001], 3])
  })

  it('the only voter stores its own', () => {
    const { group, ask, run } = founded(2)
    ask(0, remove(1))
    group.crash(0)
    group.start(0, { members: [moved(0)] })
    run(200)
    expect([ports(group, 0), epoch(group)]).toEqual([[7_000], 2])
  })

  it('a copy of a disk that has moved stays outside, and is not looked for', () => {
    const { group, ask, run } = founded(3)
    group.crash(2)
    const { disk } = group.member(2)
    const copy = { meta: disk.meta, entries: [...disk.entries] }
    run()
    ask(0, replace(2, 7_002))
    group.start(2, { members: [addressOf(0), moved(2)] })
    run()
    group.wipe(2)
    Object.assign(disk, copy)
    group.start(2)
    look(group, 0, [addressOf(2)])
    run()
    expect([group.coreOf(2).node.role, epoch(group)]).toEqual(['outside', 2])
    expect(group.coreOf(0).node.moved).toEqual([])
  })
})

it('a member that has founded a second group stops when the first one finds it', () => {
  const { group, ask, run, write } = founded(1, 2)
  for (const id of [1, 2]) {
    group.start(id)
    ask(0, add(id))
  }
  group.wipe(0)
  group.part([0], [1, 2])
  group.start(0)
  run()
  expect(write(0, 'lost')).toEqual([0])
  group.heal()
  run()
  expect(group.coreOf(0).unavailableReason()).toMatch(/belongs to another group/)
  expect(write(1, 'a').sort()).toEqual([1, 2])
})

it('an operator hears of a change only when its epoch is durable', () => {
  const { group, after, run } = founded(2)
  group.administer(0, remove(1))
  group.tick()
  group.hold(1, 0)
  group.tick()
  group.holdDisk(0)
  expect(after(() => group.release(1, 0), /answers the operator/)).toEqual([])
  expect(group.coreOf(0).node.voters).toEqual([0])
  expect(after(() => [group.releaseDisk(0), run()], /answers the operator/).join()).toMatch(/done/)
})

it('an empty disk with a wrong list does not rebuild from too few members', () => {
  const { group, run, voters } = founded(5)
  group.wipe(0)
  group.part([0, 1, 2], [3, 4])
  group.start(0, { members: [0, 1, 2].map(addressOf) })
  run()
  expect([voters(0), group.coreOf(0).node.state.kind]).toEqual([[0, 1, 2, 3, 4], 'rebuild'])
  group.heal()
  run(200)
  expect(group.coreOf(0).node.state.kind).toBe('operational')
})

it('a member whose list names only itself does not go on alone with its data', () => {
  const { group, run, voters, write } = founded(3)
  for (const id of [0, 1, 2]) group.crash(id)
  group.start(0, { members: [addressOf(0)] })
  run()
  expect([voters(0), write(0, 'a')]).toEqual([[0, 1, 2], []])
})

it('a command cannot pass for a change', () => {
  const { group, after } = founded(1)
  const payload = Uint8Array.of(0xff, ...Buffer.from('members'), 1)
  expect(after(() => group.propose(0, payload), /refuses/).join()).toMatch(/INVALID_ARGUMENT/)
})
