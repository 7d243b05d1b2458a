/**
 * A group's identity as bytes: in front of a message, of the hard state and of the applied context,
 * and as an entry of the log. Without an identity, all of these are the protocol's own bytes.
 */
import { ByteReader, ByteWriter, CodecError, Slab } from '../../common/bytes.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import type { GroupIdentity, MessageCodec } from '../protocol.ts'

export const identityMax = 2 ** 48 - 1

/**
 * How firmly the sender's disk belongs to the group:
 *
 *   guest   it is empty, and only follows that group
 *   learnt  its process knows the identity, which the next write stores
 *   stored  the identity is on the disk
 *   sealed  it is on the disks of all members
 */
const standings = ['guest', 'learnt', 'stored', 'sealed'] as const
export type Standing = (typeof standings)[number]

export type Stamp = {
  readonly identity: GroupIdentity
  readonly standing: Standing
  /** The sender has delivered an entry lately, so its group has a majority. */
  readonly isWorking: boolean
}

/** Without a body it is a notice: the receiver's message was dropped. */
export type Stamped<M> = { readonly stamp: Stamp | undefined; readonly body: M | undefined }

/** What a disk keeps. */
export type StoredIdentity = { readonly identity: GroupIdentity; readonly isSealed: boolean }

/** No message, hard state or context of either protocol begins like this, and no command does. */
const marker = 0xff49
/** The version of what is stored. */
export const identityVersion = 1
const workingBit = 0x80
export const stampBytes = 9

const scratch = new ByteWriter(1_500)
const slab = new Slab()

/** Twelve hexadecimal digits, as in a replica's status. */
export function identityText(identity: GroupIdentity): string {
  return identity.toString(16).padStart(12, '0')
}

export function identityFromText(text: string): GroupIdentity {
  return Number.parseInt(text, 16) as GroupIdentity
}

export function stampedCodec<M>(codec: MessageCodec<M>): MessageCodec<Stamped<M>> {
  return {
    encode({ stamp, body }) {
      const bytes = body === undefined ? new Uint8Array() : codec.encode(body)
      if (stamp === undefined) return bytes
      const flags = standings.indexOf(stamp.standing) | (stamp.isWorking ? workingBit : 0)
      return begin(flags, stamp.identity).raw(bytes).take(slab)
    },
    decode(bytes) {
      if (!isMarked(bytes)) return { stamp: undefined, body: codec.decode(bytes) }
      const { flags, identity, rest } = read(bytes)
      const standing = standings[flags & ~workingBit]
      if (standing === undefined) throw new CodecError('a stamp has an unknown standing')
      const stamp = { identity, standing, isWorking: (flags & workingBit) !== 0 }
      return { stamp, body: rest.length === 0 ? undefined : codec.decode(rest) }
    },
  }
}

/** Also makes an entry of the log, if `bytes` is empty. */
export function withIdentity(
  { identity, isSealed }: StoredIdentity,
  bytes: Uint8Array = new Uint8Array(),
): Uint8Array {
  return begin((identityVersion << 1) | (isSealed ? 1 : 0), identity)
    .raw(bytes)
    .take(slab)
}

/** Undefined: the bytes have none. Throws NewerData or CodecError. */
export function identityIn(bytes: Uint8Array | undefined): StoredIdentity | undefined {
  if (bytes === undefined || !isMarked(bytes)) return undefined
  const { flags, identity } = read(bytes)
  refuseNewer("The group's identity", { found: flags >> 1, known: identityVersion })
  return { identity, isSealed: (flags & 1) === 1 }
}

/** The protocol's own bytes. */
export function withoutIdentity(bytes: Uint8Array | undefined): Uint8Array | undefined {
  if (bytes === undefined || !isMarked(bytes)) return bytes
  return bytes.length === stampBytes ? undefined : bytes.subarray(stampBytes)
}

function isMarked(bytes: Uint8Array): boolean {
  return bytes[0] === marker >> 8 && bytes[1] === (marker & 0xff)
}

function begin(flags: number, identity: GroupIdentity): ByteWriter {
  const writer = scratch
    .restart()
    .u8(marker >> 8)
    .u8(marker & 0xff)
    .u8(flags)
  return writer.u16(Math.floor(identity / 2 ** 32)).u32(identity % 2 ** 32)
}

function read(bytes: Uint8Array): { flags: number; identity: GroupIdentity; rest: Uint8Array } {
  const reader = new ByteReader(bytes)
  reader.u16()
  const flags = reader.u8()
  const identity = (reader.u16() * 2 ** 32 + reader.u32()) as GroupIdentity
  return { flags, identity, rest: bytes.subarray(stampBytes) }
}
