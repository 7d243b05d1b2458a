import { expect, it } from 'vitest'
import { raftProtocol } from '../../simulation/raft/protocol.ts'
import { requireNoFailure } from '../../simulation/report.ts'
import { toyProtocol } from '../../simulation/toy/protocol.ts'

it('the simulator finds nothing in Raft in seeds 11 to 90, in which a lot happens', () => {
  const totals = requireNoFailure({ protocol: raftProtocol, fromSeed: 11, seeds: 80 })
  expect(totals.writesAcknowledged).toBeGreaterThan(2_000)
  expect(totals.readsServed).toBeGreaterThan(800)
  expect(totals.crashes).toBeGreaterThan(40)
  expect(totals.pauses).toBeGreaterThan(40)
  expect(totals.partitions).toBeGreaterThan(40)
  expect(totals.messagesLost).toBeGreaterThan(40)
  expect(totals.actionsDone).toBeGreaterThan(40)
  expect(totals.halts).toBeGreaterThan(8)
  expect(totals.strangers).toBeGreaterThan(8)
  expect(totals.wipes).toBeGreaterThan(8)
  expect(totals.installs).toBeGreaterThan(8)
  expect(totals.gracefulStops).toBeGreaterThan(8)
})

it('the simulator finds nothing in a correct toy protocol in seeds 1 to 60', () => {
  const totals = requireNoFailure({ protocol: toyProtocol, fromSeed: 1, seeds: 60 })
  expect(totals.writesAcknowledged).toBeGreaterThan(1_500)
})
