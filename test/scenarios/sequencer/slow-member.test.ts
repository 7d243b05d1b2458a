/** A member on an overloaded machine, where answers wait in the socket for longer than any timeout. */
import { expect, it } from 'vitest'
import { defaultSequencerConfig as config } from '../../../replication/sequencer/config.ts'
import { logIndexOf, lower, step } from '../../../replication/sequencer/view.ts'
import { ScenarioGroup } from './group.ts'

/** It runs once in 50 ms. Node then reads at most 32 datagrams. */
const turn = { ticks: 10, datagrams: 32 }

it.each([
  { bytes: 1_000, missed: 600 },
  { bytes: 5_000, missed: 150 },
])(
  'catches up with commands of $bytes bytes, and does not bury itself in answers',
  ({ bytes, missed }) => {
    const group = new ScenarioGroup({ members: 3, config })
    const wait = (ticks: number): void => {
      for (let n = 0; n < ticks; n += 1) group.tick()
    }
    const write = (): void => {
      for (let n = 0; n < 2; n += 1) group.propose(0, new Uint8Array(bytes))
      wait(1)
    }
    for (const { id } of group.members) group.start(id)
    wait(50)
    group.crash(2)
    wait(200)
    for (let n = 0; n < missed; n += 1) write()

    group.start(2)
    group.pause(2)
    const { node } = group.coreOf(2)
    let nowMs = 0
    let waitingMax = 0
    while (node.state.kind !== 'operational' && nowMs < 10_000) {
      write()
      wait(turn.ticks - 1)
      nowMs += turn.ticks * config.tickMs
      group.runBriefly(2, { datagrams: turn.datagrams, nowMs })
      waitingMax = Math.max(waitingMax, group.member(2).backlog?.length ?? 0)
    }
    expect(node.state.kind).toBe('operational')
    expect(waitingMax).toBeLessThan(250)
  },
)

it.each([
  ['as soon as it has applied what it has fetched', 2, 50, 400],
  ['after ten seconds if it applies no faster than the group orders', 1, 1_990, 2_100],
])('returns %s', (_, appliedPerTick, fromTick, toTick) => {
  const group = new ScenarioGroup({ members: 3, config })
  const write = (): void => {
    group.propose(0, 'x')
    group.tick()
  }
  for (const { id } of group.members) group.start(id)
  for (let n = 0; n < 50; n += 1) group.tick()
  group.crash(2)
  for (let n = 0; n < 500; n += 1) write()

  group.member(2).reports = 'nothing'
  group.start(2)
  const core = group.coreOf(2)
  const { delivery } = core.node
  let ticks = 0
  for (; core.node.state.kind !== 'operational' && ticks <= toTick; ticks += 1) {
    write()
    const k = lower(delivery.deliveredUpTo, step(delivery.appliedUpTo, appliedPerTick))
    if (k > delivery.appliedUpTo) core.advance({ kind: 'applied', index: logIndexOf(k) })
  }
  expect(ticks).toBeGreaterThan(fromTick)
  expect(ticks).toBeLessThan(toTick)
})
