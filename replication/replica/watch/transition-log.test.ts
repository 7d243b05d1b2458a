import { expect, it } from 'vitest'
import { createLogger } from '../../../platform/observability/log.ts'
import { ManualClock } from '../../driver/manual-clock.fixture.ts'
import type { GroupStatus } from '../../replicated-log.ts'
import { TransitionLog } from './transition-log.ts'

const step = (number: number, msAgo = 5) => ({
  number,
  msAgo,
  from: 'a',
  to: 'b',
  reason: `reason ${number}`,
})

/** Each poll gets the next of these, and the last one again and again. */
function rig(looks: unknown[]) {
  const clock = new ManualClock()
  const lines: string[] = []
  const write = (line: string): void => {
    const { reason, msg } = JSON.parse(line)
    lines.push(reason ?? msg)
  }
  const transitions = (): unknown => (looks.length > 1 ? looks.shift() : looks[0])
  const status = () =>
    ({ protocolDetails: { transitions: transitions() } }) as unknown as GroupStatus
  const logger = createLogger({ name: 'test', level: 'info', stream: { write } })
  const log = new TransitionLog({ status }, clock, logger)
  clock.every(1_000, () => void log.status())
  return { clock, lines, log }
}

it('each transition is logged once, the last ones when the replica stops', () => {
  const { clock, lines, log } = rig([[step(1)], [step(1), step(2)], [step(1), step(2), step(3)]])
  clock.pass(2_000)
  expect(lines).toEqual(['reason 1', 'reason 2'])
  log.stop()
  expect(lines).toEqual(['reason 1', 'reason 2', 'reason 3'])
})

it('the log says if transitions are missing', () => {
  const { clock, lines } = rig([[step(1)], [step(4), step(5)]])
  clock.pass(2_000)
  expect(lines).toEqual([
    ...['reason 1', 'too many transitions: some are not logged', 'reason 4', 'reason 5'],
  ])
})

it('the time comes from the clock, even if ticks were skipped since', () => {
  const { clock, log } = rig([[step(1, 20)], [step(1, 400), step(2, 0)]])
  clock.pass(1_000)
  clock.pass(60_000)
  expect(log.status().protocolDetails.transitions).toMatchObject([
    { number: 1, msAgo: 60_020 },
    { number: 2, msAgo: 59_000 },
  ])
})

it('a protocol may report no transitions', () => {
  const { clock, lines, log } = rig([undefined])
  clock.pass(2_000)
  expect(lines).toEqual([])
  expect(log.status().protocolDetails).toEqual({ transitions: undefined })
})
