import { expect, it } from 'vitest'
import { requireNoFailure } from '../../simulation/report.ts'
import { sequencerProtocol } from '../../simulation/sequencer/protocol.ts'

it('the simulator finds nothing in the sequencer in seeds 1 to 150, in which a lot happens', () => {
  const totals = requireNoFailure({ protocol: sequencerProtocol, fromSeed: 1, seeds: 150 })
  expect(totals.writesAcknowledged).toBeGreaterThan(5_000)
  expect(totals.readsServed).toBeGreaterThan(2_000)
  for (const fault of ['crashes', 'wipes', 'pauses', 'partitions', 'messagesLost'] as const) {
    expect(totals[fault], fault).toBeGreaterThan(30)
  }
})
