/**
 * The format of a datagram: who sends it to whom, in which cluster, and an encrypted body.
 *
 *     version u8 · cluster u32 · sender u8 · destination u8 · kind u8 · session u48 · sequence u48
 *       · body · tag (16 bytes)
 *     body of a pack:      (length u16 · message)*
 *     body of a fragment:  message id u32 · index u16 · count u16 · bytes
 *     body of a hello:     response (16 bytes) · challenge (16 bytes); zeros: none
 *
 * The tag authenticates header and body. A session is one start of the sender's process, and its
 * sequence numbers all datagrams that it seals, for all destinations. 48 bits are safe as a
 * number, and last for a century at 80,000 datagrams a second.
 */
import { randomBytes } from 'node:crypto'
import { assert } from '../../../common/assert.ts'
import { Encryption, headerBytes, tagBytes } from './encryption.ts'

const frameVersion = 3
export const lengthBytes = 2
const fragmentHeaderBytes = 8
export const nonceBytes = 16
const numberBytes = 6
const sequenceMax = 2 ** 48 - 1
/** Bytes of a datagram besides its body. */
export const frameBytes = headerBytes + tagBytes
/** Bytes of a datagram with one whole message, besides that message. */
export const packedFrameBytes = frameBytes + lengthBytes
/** Bytes of a datagram with a fragment, besides that fragment. */
export const fragmentFrameBytes = frameBytes + fragmentHeaderBytes
export const fragmentsMax = 1_024
/** As a destination: all other members. */
export const everybody = 255

export const kinds = { pack: 1, fragment: 2, hello: 3 } as const

export type FrameOptions = {
  readonly cluster: number
  readonly sender: number
}

export type Head = {
  readonly sender: number
  /** A member, or `everybody`. */
  readonly destination: number
  readonly kind: number
  readonly session: number
  readonly sequence: number
}

export type Fragment = {
  readonly messageId: number
  readonly index: number
  readonly count: number
  readonly bytes: Uint8Array
}

/** A handshake: see sessions.ts. */
export type Hello = {
  /** A nonce that the receiver has drawn. */
  readonly response?: Uint8Array | undefined
  /** A nonce that the receiver is to return. */
  readonly challenge?: Uint8Array | undefined
}

export type Body =
  | { readonly kind: 'pack'; readonly messages: readonly Uint8Array[] }
  | { readonly kind: 'fragment'; readonly fragment: Fragment }
  | { readonly kind: 'hello'; readonly hello: Hello }

export class Framer {
  readonly session = drawSession()
  readonly #encryption: Encryption
  readonly #options: FrameOptions
  #sequence = 0

  constructor(key: Uint8Array, options: FrameOptions) {
    this.#encryption = new Encryption(key)
    this.#options = options
  }

  /** The number of datagrams so far. */
  get sealed(): number {
    return this.#sequence
  }

  /** Each message must fit the datagram and be shorter than 64 KiB. */
  sealPack(messages: readonly Uint8Array[], destination: number): Buffer {
    const bodyBytes = messages.reduce((sum, message) => sum + lengthBytes + message.length, 0)
    const datagram = this.#begin(kinds.pack, destination, bodyBytes)
    let at = headerBytes
    for (const message of messages) {
      at = datagram.writeUInt16BE(message.length, at)
      datagram.set(message, at)
      at += message.length
    }
    return this.#seal(datagram)
  }

  sealFragment({ messageId, index, count, bytes }: Fragment, destination: number): Buffer {
    const bodyBytes = fragmentHeaderBytes + bytes.length
    const datagram = this.#begin(kinds.fragment, destination, bodyBytes)
    let at = datagram.writeUInt32BE(messageId, headerBytes)
    at = datagram.writeUInt16BE(index, at)
    at = datagram.writeUInt16BE(count, at)
    datagram.set(bytes, at)
    return this.#seal(datagram)
  }

  sealHello({ response, challenge }: Hello, destination: number): Buffer {
    const datagram = this.#begin(kinds.hello, destination, 2 * nonceBytes)
    datagram.fill(0, headerBytes, headerBytes + 2 * nonceBytes)
    if (response !== undefined) datagram.set(response, headerBytes)
    if (challenge !== undefined) datagram.set(challenge, headerBytes + nonceBytes)
    return this.#seal(datagram)
  }

  /** Not authenticated yet. Undefined: the datagram is of another version or cluster. */
  readHead(datagram: Buffer): Head | undefined {
    const isOurs =
      datagram.length >= frameBytes &&
      datagram.readUInt8(0) === frameVersion &&
      datagram.readUInt32BE(1) === this.#options.cluster
    if (!isOurs) return undefined
    return {
      sender: datagram.readUInt8(5),
      destination: datagram.readUInt8(6),
      kind: datagram.readUInt8(7),
      session: datagram.readUIntBE(8, numberBytes),
      sequence: datagram.readUIntBE(14, numberBytes),
    }
  }

  /** The decrypted body of a datagram with this head. Undefined: it is forged or damaged. */
  open(datagram: Buffer, { sender }: Head): Buffer | undefined {
    return this.#encryption.open(datagram, sender)
  }

  /** Undefined: this version cannot read it. */
  readBody(kind: number, body: Buffer): Body | undefined {
    switch (kind) {
      case kinds.pack: {
        const messages = unpack(body)
        return messages === undefined ? undefined : { kind: 'pack', messages }
      }
      case kinds.fragment:
        return readFragment(body)
      case kinds.hello: {
        if (body.length !== 2 * nonceBytes) return undefined
        const hello = {
          response: readNonce(body.subarray(0, nonceBytes)),
          challenge: readNonce(body.subarray(nonceBytes)),
        }
        return { kind: 'hello', hello }
      }
      default:
        return undefined
    }
  }

  #begin(kind: number, destination: number, bodyBytes: number): Buffer {
    this.#sequence += 1
    assert(this.#sequence <= sequenceMax, 'a process ends before its datagrams cannot be counted')
    const datagram = Buffer.allocUnsafe(frameBytes + bodyBytes)
    datagram.writeUInt8(frameVersion, 0)
    datagram.writeUInt32BE(this.#options.cluster, 1)
    datagram.writeUInt8(this.#options.sender, 5)
    datagram.writeUInt8(destination, 6)
    datagram.writeUInt8(kind, 7)
    datagram.writeUIntBE(this.session, 8, numberBytes)
    datagram.writeUIntBE(this.#sequence, 14, numberBytes)
    return datagram
  }

  #seal(datagram: Buffer): Buffer {
    this.#encryption.seal(datagram, this.#options.sender)
    return datagram
  }
}

function drawSession(): number {
  return randomBytes(numberBytes).readUIntBE(0, numberBytes)
}

function readNonce(bytes: Buffer): Uint8Array | undefined {
  return bytes.every((byte) => byte === 0) ? undefined : bytes
}

function readFragment(body: Buffer): Body | undefined {
  if (body.length <= fragmentHeaderBytes) return undefined
  const fragment = {
    messageId: body.readUInt32BE(0),
    index: body.readUInt16BE(4),
    count: body.readUInt16BE(6),
    bytes: body.subarray(fragmentHeaderBytes),
  }
  const fits = fragment.index < fragment.count && fragment.count <= fragmentsMax
  return fits ? { kind: 'fragment', fragment } : undefined
}

function unpack(body: Buffer): Uint8Array[] | undefined {
  const messages: Uint8Array[] = []
  for (let at = 0; at < body.length;) {
    if (body.length - at < lengthBytes) return undefined
    const length = body.readUInt16BE(at)
    at += lengthBytes
    if (length > body.length - at) return undefined
    messages.push(body.subarray(at, at + length))
    at += length
  }
  return messages
}
