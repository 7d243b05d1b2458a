import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { memberId } from '../../common/member.ts'
import { linkOver } from './link.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function open() {
  const passed: string[] = []
  let arrive = (_message: Uint8Array): void => undefined
  const link = linkOver({
    send: (_to, message) => passed.push(`out ${message}`),
    broadcast: (message) => passed.push(`all ${message}`),
    setPeers: () => undefined,
    onMessage: (receive) => {
      arrive = (message) => receive(memberId(1), message)
    },
    close: async () => undefined,
  })
  link.onMessage((_from, message) => passed.push(`in ${message}`))
  const talk = (byte: number): void => {
    const message = Uint8Array.of(byte)
    link.send(memberId(1), message)
    link.broadcast(message)
    arrive(message)
    message.fill(0)
  }
  return { link, passed, talk }
}

it('a link that is cut loses everything, and recovers unless it is cut again', () => {
  const { link, passed, talk } = open()
  link.disturb({ isCutOff: true, delayMs: 0 })
  talk(1)
  vi.advanceTimersByTime(5_000)
  talk(2)
  expect(passed).toEqual(['out 2', 'all 2', 'in 2'])
})

it('a slow link delays messages as they were, and passes none once it is closed', async () => {
  const { link, passed, talk } = open()
  link.disturb({ isCutOff: false, delayMs: 100 })
  talk(1)
  vi.advanceTimersByTime(99)
  expect(passed).toEqual([])
  talk(2)
  vi.advanceTimersByTime(1)
  await link.close()
  vi.advanceTimersByTime(60_000)
  expect(passed).toEqual(['out 1', 'all 1', 'in 1'])
})
