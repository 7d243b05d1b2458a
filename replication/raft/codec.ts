/**
 * Encodes and decodes Raft's messages: version u8, kind u8, the sender's disk u53, then the fields
 * in the order given below. Decoding throws CodecError on anything else, and trusts no length.
 */
import { ByteReader, ByteWriter, CodecError } from '../../common/bytes.ts'
import type { MessageCodec, ProposalId } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { decodeEntry } from './log/entry.ts'
import { decodeConfiguration, encodeConfiguration } from './membership/configuration.ts'
import {
  type Append,
  asDisk,
  asIncarnation,
  asIndex,
  asTerm,
  type Entry,
  type Forward,
  type ForwardedProposal,
  type RaftBody,
  type RaftMessage,
} from './types.ts'

const version = 2

/** Numbers on the wire: never reuse one. */
const kinds = {
  preVote: 1,
  preVoteReply: 2,
  vote: 3,
  voteReply: 4,
  append: 5,
  appendAccepted: 6,
  appendRefused: 7,
  heartbeat: 8,
  heartbeatReply: 9,
  commitAdvanced: 10,
  staleTerm: 11,
  forward: 12,
  readIndexRequest: 13,
  readIndexReply: 14,
  timeoutNow: 15,
  installSnapshot: 16,
  discover: 17,
  discoverReply: 18,
  discovered: 19,
  applyAsk: 30,
  applyReport: 31,
} as const satisfies Record<RaftMessage['kind'], number>

const kindOf = new Map<number, RaftMessage['kind']>(
  Object.entries(kinds).map(([kind, code]) => [code, kind as RaftMessage['kind']]),
)

type PlainKind = Exclude<RaftMessage['kind'], 'append' | 'forward' | 'discovered'>

/**
 * The messages that consist of numbers and booleans only: their fields, in the order on the wire.
 */
const plainFields: {
  readonly [Kind in PlainKind]: readonly Exclude<keyof Extract<RaftBody, { kind: Kind }>, 'kind'>[]
} = {
  preVote: ['term', 'lastIndex', 'lastTerm'],
  preVoteReply: ['term', 'granted', 'seated'],
  vote: ['term', 'lastIndex', 'lastTerm', 'forced'],
  voteReply: ['term', 'granted'],
  appendAccepted: ['term', 'matchIndex'],
  appendRefused: ['term', 'prevIndex', 'hintIndex', 'hintTerm'],
  heartbeat: ['term', 'round', 'commitIndex', 'commitTerm', 'heldByAll'],
  heartbeatReply: ['term', 'round'],
  commitAdvanced: ['term', 'commitIndex', 'commitTerm'],
  staleTerm: ['term'],
  readIndexRequest: ['incarnation', 'token'],
  readIndexReply: ['incarnation', 'token', 'readIndex'],
  timeoutNow: ['term'],
  installSnapshot: ['term', 'lastIndex', 'lastTerm', 'source'],
  discover: ['incarnation'],
  discoverReply: ['incarnation', 'blank'],
  applyAsk: [],
  applyReport: ['appliedIndex', 'isHalted'],
}

/** Fields that are not a u53. */
const booleans: ReadonlySet<string> = new Set(['granted', 'seated', 'forced', 'blank', 'isHalted'])
const memberIds: ReadonlySet<string> = new Set(['source'])

const headerBytes = 2 + 8
const lengthBytes = 4
const proposalIdBytes = 8

export const raftCodec: MessageCodec<RaftMessage> = { encode, decode }

function encode(message: RaftMessage): Uint8Array {
  switch (message.kind) {
    case 'append':
      return encodeAppend(message)
    case 'forward':
      return encodeForward(message)
    case 'discovered': {
      const configuration = encodeConfiguration(message.configuration)
      return start(message, configuration.length).raw(configuration).finish()
    }
    default:
      return encodePlain(message, plainFields[message.kind])
  }
}

function encodePlain(message: RaftMessage, fields: readonly string[]): Uint8Array {
  const values = message as unknown as Readonly<Record<string, number>>
  const writer = start(message, 8 * fields.length)
  for (const field of fields) {
    const value = Number(values[field])
    if (booleans.has(field)) writer.u8(value)
    else if (memberIds.has(field)) writer.u16(value)
    else writer.u53(value)
  }
  return writer.finish()
}

function start({ kind, disk }: RaftMessage, bodyBytes: number): ByteWriter {
  return new ByteWriter(headerBytes + bodyBytes).u8(version).u8(kinds[kind]).u53(disk)
}

function encodeAppend(message: Append & RaftMessage): Uint8Array {
  let sizeBytes = 4 * 8 + lengthBytes
  for (const { bytes } of message.entries) sizeBytes += lengthBytes + bytes.length
  const writer = start(message, sizeBytes)
    .u53(message.term)
    .u53(message.prevIndex)
    .u53(message.prevTerm)
    .u53(message.commitIndex)
    .u32(message.entries.length)
  for (const { bytes } of message.entries) writer.u32(bytes.length).raw(bytes)
  return writer.finish()
}

function encodeForward(message: Forward & RaftMessage): Uint8Array {
  let sizeBytes = 8 + lengthBytes
  for (const { payload } of message.proposals) {
    sizeBytes += proposalIdBytes + lengthBytes + payload.length
  }
  const writer = start(message, sizeBytes).u53(message.incarnation).u32(message.proposals.length)
  for (const { id, payload } of message.proposals) {
    writer.u53(id).u32(payload.length).raw(payload)
  }
  return writer.finish()
}

function decode(bytes: Uint8Array): RaftMessage {
  const reader = new ByteReader(bytes)
  const found = reader.u8()
  if (found !== version) throw new CodecError(`the message has version ${found}, not ${version}`)
  const code = reader.u8()
  const kind = kindOf.get(code)
  if (kind === undefined) throw new CodecError(`there is no message of kind ${code}`)
  const disk = asDisk(reader.u53())
  const body = decodeBody(kind, reader)
  reader.end()
  return { ...body, disk }
}

function decodeBody(kind: RaftBody['kind'], reader: ByteReader): RaftBody {
  switch (kind) {
    case 'append':
      return decodeAppend(reader)
    case 'forward':
      return decodeForward(reader)
    case 'discovered':
      return { kind, configuration: decodeConfiguration(reader) }
    default:
      return decodePlain(kind, reader)
  }
}

function decodePlain(kind: PlainKind, reader: ByteReader): RaftBody {
  const body: Record<string, unknown> = { kind }
  for (const field of plainFields[kind]) {
    if (booleans.has(field)) body[field] = readBoolean(reader)
    else if (memberIds.has(field)) body[field] = reader.u16()
    else body[field] = reader.u53()
  }
  return body as RaftBody
}

function decodeAppend(reader: ByteReader): Append {
  const term = asTerm(reader.u53())
  const prevIndex = asIndex(reader.u53())
  const prevTerm = asTerm(reader.u53())
  const commitIndex = asIndex(reader.u53())
  const count = readCount(reader, lengthBytes)
  if (!Number.isSafeInteger(prevIndex + count)) throw new CodecError('an index is too large')
  const entries: Entry[] = []
  let before = prevTerm
  for (let place = 1; place <= count; place += 1) {
    const entry = decodeEntry((prevIndex + place) as LogIndex, reader.raw(reader.u32()))
    if (entry.term < before || entry.term > term) {
      throw new CodecError('the terms of the entries do not rise from prevTerm to term')
    }
    before = entry.term
    entries.push(entry)
  }
  return { kind: 'append', term, prevIndex, prevTerm, commitIndex, entries }
}

function decodeForward(reader: ByteReader): Forward {
  const incarnation = asIncarnation(reader.u53())
  const count = readCount(reader, proposalIdBytes + lengthBytes)
  const proposals: ForwardedProposal[] = []
  for (let place = 0; place < count; place += 1) {
    const id = reader.u53() as ProposalId
    proposals.push({ id, payload: reader.raw(reader.u32()) })
  }
  return { kind: 'forward', incarnation, proposals }
}

/**
 * Reads how many items follow, each of at least `eachMinBytes`. Throws if the remaining bytes
 * cannot hold them.
 */
function readCount(reader: ByteReader, eachMinBytes: number): number {
  const count = reader.u32()
  if (count * eachMinBytes > reader.remainingBytes) {
    throw new CodecError(
      `${count} items are announced, but only ${reader.remainingBytes} bytes follow`,
    )
  }
  return count
}

function readBoolean(reader: ByteReader): boolean {
  const value = reader.u8()
  if (value > 1) throw new CodecError(`${value} is neither true nor false`)
  return value === 1
}
