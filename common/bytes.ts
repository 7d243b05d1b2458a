/**
 * Reads and writes numbers and byte strings, big-endian, for messages and log entries. The reader
 * expects damaged input: it throws a CodecError for anything that the writer would not have
 * written.
 */

/** The bytes are damaged, or were written by another codec. */
export class CodecError extends Error {
  override readonly name = 'CodecError'
}

const twoToThe32 = 4_294_967_296
const safeHighMax = 0x1f_ffff
/** A safe integer takes up to this many bytes with seven bits each. */
const uintMaxBytes = 8

export class ByteWriter {
  #bytes: Uint8Array<ArrayBuffer>
  #at = 0

  /** The buffer grows as needed. With the exact size, nothing is copied. */
  constructor(sizeBytes = 256) {
    this.#bytes = new Uint8Array(sizeBytes)
  }

  u8(value: number): this {
    const at = this.#advance(1)
    this.#bytes[at] = value
    return this
  }

  u16(value: number): this {
    return this.u8(value >>> 8).u8(value)
  }

  u32(value: number): this {
    return this.u16(value >>> 16).u16(value)
  }

  /** A safe integer ≥ 0, always in eight bytes. */
  u53(value: number): this {
    return this.u32(Math.floor(value / twoToThe32)).u32(value % twoToThe32)
  }

  /** A safe integer ≥ 0 as a varint (LEB128), so that small numbers take few bytes. */
  uint(value: number): this {
    let rest = value
    while (rest >= 0x80) {
      this.u8((rest % 0x80) | 0x80)
      rest = Math.floor(rest / 0x80)
    }
    return this.u8(rest)
  }

  /** Like uint(), but for numbers from −1 to MAX_SAFE_INTEGER − 1. −1 takes one byte. */
  uintOrNone(value: number): this {
    return this.uint(value + 1)
  }

  /** The bytes without their length. */
  raw(value: Uint8Array): this {
    const at = this.#advance(value.length)
    this.#bytes.set(value, at)
    return this
  }

  /** The length as uint(), then the bytes. */
  bytes(value: Uint8Array): this {
    return this.uint(value.length).raw(value)
  }

  /** Returns the bytes written. Call it once, at the end. */
  finish(): Uint8Array {
    const isFull = this.#at === this.#bytes.length
    // A view of a larger buffer would keep its unused rest in memory.
    return isFull ? this.#bytes : this.#bytes.slice(0, this.#at)
  }

  /**
   * Returns a copy of the bytes written, and starts again. A writer that is reused like this soon
   * has the size of the largest message and no longer grows.
   */
  take(slab: Slab): Uint8Array {
    const written = slab.copy(this.#bytes.subarray(0, this.#at))
    this.#at = 0
    return written
  }

  /** Starts again, after an encoder has failed. */
  restart(): this {
    this.#at = 0
    return this
  }

  /** Makes room, and returns its position. */
  #advance(sizeBytes: number): number {
    const at = this.#at
    const end = at + sizeBytes
    if (end > this.#bytes.length) this.#grow(end)
    this.#at = end
    return at
  }

  #grow(neededBytes: number): void {
    const grown = new Uint8Array(Math.max(neededBytes, this.#bytes.length * 2))
    grown.set(this.#bytes)
    this.#bytes = grown
  }
}

export class ByteReader {
  readonly #bytes: Uint8Array
  #at = 0

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes
  }

  get remainingBytes(): number {
    return this.#bytes.length - this.#at
  }

  u8(): number {
    return this.#bytes[this.#take(1)] as number
  }

  u16(): number {
    return (this.u8() << 8) | this.u8()
  }

  u32(): number {
    return this.u16() * 0x1_0000 + this.u16()
  }

  u53(): number {
    const high = this.u32()
    if (high > safeHighMax) throw new CodecError('a number is too large')
    return high * twoToThe32 + this.u32()
  }

  uint(): number {
    let value = 0
    let factor = 1
    for (let length = 1; length <= uintMaxBytes; length += 1) {
      const byte = this.#bytes[this.#take(1)] as number
      value += (byte & 0x7f) * factor
      if (byte < 0x80) {
        if (byte === 0 && length > 1) throw new CodecError('a number is longer than it needs')
        if (!Number.isSafeInteger(value)) break
        return value
      }
      factor *= 0x80
    }
    throw new CodecError('a number is too large')
  }

  uintOrNone(): number {
    return this.uint() - 1
  }

  /** Like uint(), with a CodecError for a value outside [min, max]. */
  uintWithin(min: number, max: number, what: string): number {
    const value = this.uint()
    if (value < min || value > max) throw new CodecError(`${what} ${value} is not ${min}..${max}`)
    return value
  }

  /** A view, not a copy. */
  raw(sizeBytes: number): Uint8Array {
    const at = this.#take(sizeBytes)
    return this.#bytes.subarray(at, at + sizeBytes)
  }

  /** What bytes() of the writer has written. A view, not a copy. */
  bytes(): Uint8Array {
    return this.raw(this.uint())
  }

  end(): void {
    if (this.remainingBytes > 0) throw new CodecError(`${this.remainingBytes} bytes are left over`)
  }

  #take(sizeBytes: number): number {
    if (sizeBytes > this.remainingBytes) {
      throw new CodecError(`${sizeBytes} bytes were expected, ${this.remainingBytes} are left`)
    }
    const at = this.#at
    this.#at += sizeBytes
    return at
  }
}

const chunkBytes = 64 * 1_024
/** Longer strings get a buffer of their own. */
const sharedMaxBytes = 4 * 1_024

/**
 * Copies small byte strings into large buffers that they share. Many small buffers would keep the
 * garbage collector busy. A shared buffer is freed together with the last string in it, so use one
 * Slab for strings that are freed in about the order in which they were copied.
 */
export class Slab {
  #chunk = new Uint8Array(0)
  #at = 0

  copy(bytes: Uint8Array): Uint8Array {
    const { length } = bytes
    if (length > sharedMaxBytes) return bytes.slice()
    if (this.#at + length > this.#chunk.length) {
      this.#chunk = new Uint8Array(chunkBytes)
      this.#at = 0
    }
    const begin = this.#at
    this.#chunk.set(bytes, begin)
    this.#at = begin + length
    return this.#chunk.subarray(begin, this.#at)
  }
}

export function joined(pieces: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(pieces.reduce((sum, piece) => sum + piece.length, 0))
  let at = 0
  for (const piece of pieces) {
    all.set(piece, at)
    at += piece.length
  }
  return all
}
