import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { clockCommand } from '../../../replication/state-machine/group-commands.ts'
import { commandCodec, commandMaker, keyBytes, keyOf, writeCommand } from './command.ts'

describe('the command of a measured group', () => {
  it('is decoded as it was encoded', () => {
    const bytes = commandMaker(64)()
    const read = commandCodec.decode(commandCodec.encode(writeCommand(bytes, 1_234)))
    expect(read.request).toMatchObject({ requestId: keyOf(bytes), submittedAtMs: 1_234 })
    expect(read.body).toMatchObject({ type: 'write', key: keyOf(bytes) })
    expect('bytes' in read.body && Buffer.from(read.body.bytes)).toEqual(bytes)
  })

  it('takes nine bytes more in the log', () => {
    expect(commandCodec.encode(writeCommand(commandMaker(256)(), 0))).toHaveLength(256 + 9)
  })

  it('may be a clock instead', () => {
    const clock = clockCommand(memberId(2), 5_000)
    expect(commandCodec.decode(commandCodec.encode(clock))).toEqual(clock)
  })

  it.each([
    ['an unknown tag', Buffer.from([7])],
    ['a cut key', Buffer.alloc(9 + keyBytes - 1, 1)],
  ])('is refused with %s', (_, payload) => {
    expect(() => commandCodec.decode(payload)).toThrow()
  })

  it('never has the same key twice', () => {
    const makers = [commandMaker(16), commandMaker(16)]
    const keys = makers.flatMap((make) => Array.from({ length: 300 }, () => keyOf(make())))
    expect(new Set(keys).size).toBe(600)
  })
})
