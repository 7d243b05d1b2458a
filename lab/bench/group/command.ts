/**
 * The command of a measured group: bytes, of which the first 16 are its key. The log stores them
 * unchanged, after a tag and a time, so that the cost of JSON is not measured:
 *
 *   entry = 1  submittedAtMs:u53  bytes      a write
 *         = 0  JSON                          a member's clock
 */
import { randomBytes } from 'node:crypto'
import { assert } from '../../../common/assert.ts'
import { ByteReader, ByteWriter, CodecError } from '../../../common/bytes.ts'
import type { CommandCodec } from '../../../replication/replicated-log.ts'
import type { Command } from '../../../replication/state-machine/application.ts'
import {
  type ClockBody,
  isClockCommand,
} from '../../../replication/state-machine/group-commands.ts'
import { jsonCommandCodec } from '../../../replication/state-machine/command-codec.ts'

export type WriteBody = { readonly type: 'write'; readonly key: string; readonly bytes: Uint8Array }

export const keyBytes = 16

const tags = { clock: 0, write: 1 } as const
const headerBytes = 9

/** The key of a command as text. It identifies the command's row, and repeats of the command. */
export function keyOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, keyBytes).toString('base64url')
}

/** Makes commands of one size with different keys: random bytes of this maker, then a count. */
export function commandMaker(sizeBytes: number): () => Buffer {
  assert(sizeBytes >= keyBytes, `a command has at least ${keyBytes} bytes: its key`)
  const pattern = randomBytes(sizeBytes)
  let count = 0
  return () => {
    const command = Buffer.from(pattern)
    command.writeUIntBE(count, keyBytes - 6, 6)
    count += 1
    return command
  }
}

/** Computes its key only when it is needed: a group that applies nothing never needs it. */
class Write implements Command<WriteBody>, WriteBody {
  readonly type = 'write'
  readonly bytes: Uint8Array
  readonly #submittedAtMs: number
  #key: string | undefined

  constructor(bytes: Uint8Array, submittedAtMs: number) {
    this.bytes = bytes
    this.#submittedAtMs = submittedAtMs
  }

  get key(): string {
    this.#key ??= keyOf(this.bytes)
    return this.#key
  }

  get request(): Command<WriteBody>['request'] {
    const submittedAtMs = this.#submittedAtMs
    return { requestId: this.key, fingerprint: '', retention: 'brief', submittedAtMs }
  }

  get body(): WriteBody {
    return this
  }

  encode(): Uint8Array {
    return new ByteWriter(headerBytes + this.bytes.length)
      .u8(tags.write)
      .u53(this.#submittedAtMs)
      .raw(this.bytes)
      .finish()
  }
}

/** The same bytes are the same request. */
export function writeCommand(bytes: Uint8Array, submittedAtMs: number): Command<WriteBody> {
  return new Write(bytes, submittedAtMs)
}

const clocks = jsonCommandCodec<ClockBody>()

export const commandCodec: CommandCodec<Command<WriteBody | ClockBody>> = {
  encode: (command) => {
    if (isClockCommand(command)) {
      const json = clocks.encode(command)
      return new ByteWriter(1 + json.length).u8(tags.clock).raw(json).finish()
    }
    assert(command instanceof Write, 'a command of a measured group is a write or a clock')
    return command.encode()
  },
  decode: (payload) => {
    const reader = new ByteReader(payload)
    const tag = reader.u8()
    if (tag === tags.clock) return clocks.decode(reader.raw(reader.remainingBytes))
    if (tag !== tags.write) throw new CodecError(`unknown command tag ${tag}`)
    const submittedAtMs = reader.u53()
    if (reader.remainingBytes < keyBytes) throw new CodecError('a command is cut off')
    return writeCommand(reader.raw(reader.remainingBytes), submittedAtMs)
  },
}
