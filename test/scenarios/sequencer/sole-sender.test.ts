/** What the other members save while all requests come from member 0. */
import { expect, it } from 'vitest'
import { defaultSequencerConfig as config } from '../../../replication/sequencer/config.ts'
import { ScenarioGroup } from './group.ts'

function afterStreak() {
  const group = new ScenarioGroup({ members: 5, config })
  const wait = (ms: number): void => {
    for (let n = 0; n < ms; n += config.tickMs) group.tick()
  }
  const write = (): void => {
    group.propose(0, 'x')
    group.settle()
  }
  for (const { id } of group.members) group.start(id)
  wait(250)
  for (let n = 0; n < 10; n += 1) write()
  const nodes = group.members.map(({ id }) => group.coreOf(id).node)
  return {
    group,
    wait,
    write,
    nodes,
    delivered: () => nodes.map((node) => node.delivery.deliveredUpTo),
  }
}

it('a quorum writes at once, and all have delivered after the next heartbeats', () => {
  const { nodes, wait, delivered } = afterStreak()
  expect(nodes.map(({ log }) => log.receivedUpTo)).toEqual([9, 9, 9, 6, 6])
  expect(delivered()[0]).toBe(9)
  wait(config.heartbeatMs)
  expect(delivered()).toEqual([9, 9, 9, 9, 9])
})

it('a read at another member does not wait for that', () => {
  const { group, delivered } = afterStreak()
  group.barrier(4)
  group.settle()
  expect(delivered()[4]).toBe(9)
})

it('the others step in for a partner whose disk hangs', () => {
  const { group, wait, write, delivered } = afterStreak()
  group.holdDisk(1)
  write()
  wait(config.repairBackoffMaxMs)
  expect(delivered()[0]).toBe(10)
  // Soon they no longer wait to be asked.
  let waits = 0
  for (let k = 11; k < 100; k += 1) {
    write()
    if (delivered()[0] !== k) waits += 1
    wait(config.repairBackoffMaxMs)
  }
  expect(waits).toBeLessThan(6)
})
