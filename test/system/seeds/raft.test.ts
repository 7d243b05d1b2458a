import { expect, it } from 'vitest'
import { raftProtocol } from '../../simulation/raft/protocol.ts'
import { requireNoFailure } from '../../simulation/report.ts'
import { toyProtocol } from '../../simulation/toy/protocol.ts'

it('the simulator finds nothing in Raft in seeds 1 to 150, in which a lot happens', () => {
  const totals = requireNoFailure({ protocol: raftProtocol, fromSeed: 1, seeds: 150 })
  expect(totals.writesAcknowledged).toBeGreaterThan(5_000)
  expect(totals.readsServed).toBeGreaterThan(2_000)
  expect(totals.crashes).toBeGreaterThan(100)
  expect(totals.pauses).toBeGreaterThan(100)
  expect(totals.partitions).toBeGreaterThan(100)
  expect(totals.messagesLost).toBeGreaterThan(100)
  expect(totals.actionsDone).toBeGreaterThan(100)
  expect(totals.wipes).toBeGreaterThan(20)
  expect(totals.installs).toBeGreaterThan(20)
  expect(totals.gracefulStops).toBeGreaterThan(20)
})

it('the simulator finds nothing in a correct toy protocol in seeds 1 to 60', () => {
  const totals = requireNoFailure({ protocol: toyProtocol, fromSeed: 1, seeds: 60 })
  expect(totals.writesAcknowledged).toBeGreaterThan(1_500)
})
