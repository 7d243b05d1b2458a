import { expect, it } from 'vitest'
import { ByteWriter, CodecError } from '../../common/bytes.ts'
import type { GroupIdentity } from '../protocol.ts'
import { clusterIdOf } from '../sequencer/config.ts'
import { identityIn, identityMax, stampedCodec, withIdentity, withoutIdentity } from './stamp.ts'

const codec = stampedCodec<Uint8Array>({ encode: (bytes) => bytes, decode: (bytes) => bytes })
const body = Uint8Array.of(2, 7)
const stamp = {
  identity: identityMax as GroupIdentity,
  standing: 'sealed',
  isWorking: true,
} as const

it('adds nothing to the message of a group without an identity', () => {
  expect(codec.encode({ stamp: undefined, body })).toEqual(body)
  const datagram = new ByteWriter().u32(clusterIdOf('customers')).finish()
  expect(codec.decode(datagram)).toEqual({ stamp: undefined, body: datagram })
})

it('carries a stamp with a message, or alone', () => {
  for (const message of [
    { stamp, body },
    { stamp, body: undefined },
  ]) {
    expect(codec.decode(codec.encode(message))).toEqual(message)
  }
  expect(() => codec.decode(codec.encode({ stamp, body }).subarray(0, 5))).toThrow(CodecError)
})

it('stores an identity in front of other bytes, and refuses a newer format', () => {
  const kept = { identity: 0x1234_5678_9abc as GroupIdentity, isSealed: false }
  const stored = withIdentity(kept, body)
  expect([identityIn(stored), withoutIdentity(stored)]).toEqual([kept, body])
  expect([identityIn(body), withoutIdentity(body)]).toEqual([undefined, body])
  expect(() => identityIn(stored.with(2, 2 << 1))).toThrow(/newer/)
})
