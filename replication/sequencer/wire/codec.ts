/**
 * Messages as bytes. The decoder refuses what breaks the limits of the format. Whether the sender
 * may say what it says is for the core to decide.
 */
import { unreachable } from '../../../common/assert.ts'
import { ByteReader, ByteWriter, CodecError, Slab } from '../../../common/bytes.ts'
import type { MemberId } from '../../../common/member.ts'
import type { MessageCodec } from '../../protocol.ts'
import type { GlobalSequence, Incarnation, LocalSequence } from '../view.ts'
import {
  isMembershipPart,
  readMembershipPart,
  readViewId,
  writeMembershipPart,
  writeViewId,
} from './membership-codec.ts'
import {
  chunkBytes,
  type Header,
  maxChunks,
  maxIdsPerRetransmitRequest,
  maxRequestsPerSequence,
  maxRunsPerRetransmitRequest,
  maxRunsPerSequence,
  type Part,
  type RequestRun,
  type SequenceMessage,
  type SequencerMessage,
} from './message.ts'

const tags = { request: 1, sequence: 2, retransmitRequest: 3, barrierAsk: 4, barrierAnswer: 5 }

/** Bits for what a header has. One without an epoch is of epoch 0. */
const has = { view: 1, epoch: 2, halt: 128 }

/** Most messages fit a datagram. */
const scratch = new ByteWriter(1_500)
const slab = new Slab()

export const sequencerCodec: MessageCodec<SequencerMessage> = {
  encode({ header, parts }) {
    scratch.restart()
    writeHeader(scratch, header)
    for (const part of parts) writePart(scratch, part)
    return scratch.take(slab)
  },
  decode(bytes) {
    const reader = new ByteReader(bytes)
    const header = readHeader(reader)
    const parts: Part[] = []
    while (reader.remainingBytes > 0) parts.push(readPart(reader))
    return { header, parts }
  },
}

export function writeSequence(writer: ByteWriter, sequence: SequenceMessage): void {
  writeViewId(writer, sequence.viewId)
  writer.uint(sequence.globalSequence)
  writeRuns(writer, sequence.names)
}

export function readSequence(reader: ByteReader): SequenceMessage {
  const limits = { minRuns: 1, maxRuns: maxRunsPerSequence, maxIds: maxRequestsPerSequence }
  return {
    viewId: readViewId(reader),
    globalSequence: reader.uint() as GlobalSequence,
    names: readRuns(reader, limits),
  }
}

function writeHeader(writer: ByteWriter, header: Header): void {
  const { epoch, metadata, viewId } = header
  writer.u32(header.cluster)
  const halt = header.isHalted ? has.halt : 0
  writer.u8((viewId === undefined ? 0 : has.view) | (epoch === 0 ? 0 : has.epoch) | halt)
  if (viewId !== undefined) writeViewId(writer, viewId)
  if (epoch !== 0) writer.uint(epoch)
  writer.u8(header.sender).uint(header.incarnation)
  writer.uintOrNone(metadata.receivedUpTo).uintOrNone(metadata.deliveredUpTo)
  writer.uintOrNone(metadata.highestSeen).uintOrNone(metadata.requestsSentUpTo)
  writer.u8(metadata.hears).u8(metadata.damped)
}

function readHeader(reader: ByteReader): Header {
  const cluster = reader.u32()
  const present = reader.u8()
  return {
    cluster,
    viewId: present & has.view ? readViewId(reader) : undefined,
    epoch: present & has.epoch ? reader.uint() : 0,
    sender: reader.u8() as MemberId,
    incarnation: reader.uint() as Incarnation,
    metadata: {
      receivedUpTo: reader.uintOrNone() as GlobalSequence,
      deliveredUpTo: reader.uintOrNone() as GlobalSequence,
      highestSeen: reader.uintOrNone() as GlobalSequence,
      requestsSentUpTo: reader.uintOrNone() as LocalSequence,
      hears: reader.u8(),
      damped: reader.u8(),
    },
    ...(present & has.halt ? { isHalted: true } : {}),
  }
}

function writePart(writer: ByteWriter, part: Part): void {
  if (isMembershipPart(part)) {
    writeMembershipPart(writer, part)
    return
  }
  writer.u8(tags[part.kind])
  switch (part.kind) {
    case 'request':
      writer.u8(part.id.sender).uint(part.id.incarnation).uint(part.id.localSequence)
      writer.uint(part.chunk).uint(part.chunks).bytes(part.bytes)
      break
    case 'sequence':
      writeSequence(writer, part.sequence)
      break
    case 'retransmitRequest':
      writer.uint(part.sequences.length)
      for (const { first, count } of part.sequences) writer.uint(first).uint(count)
      writeRuns(writer, part.requests)
      break
    case 'barrierAsk':
      writer.uint(part.round)
      break
    case 'barrierAnswer':
      writer.uint(part.incarnation).uint(part.round).uintOrNone(part.highest)
      break
    default:
      unreachable(part)
  }
}

function readPart(reader: ByteReader): Part {
  const tag = reader.u8()
  switch (tag) {
    case tags.request:
      return readRequestPart(reader)
    case tags.sequence:
      return { kind: 'sequence', sequence: readSequence(reader) }
    case tags.retransmitRequest:
      return readRetransmitRequest(reader)
    case tags.barrierAsk:
      return { kind: 'barrierAsk', round: reader.uint() }
    case tags.barrierAnswer:
      return {
        kind: 'barrierAnswer',
        incarnation: reader.uint() as Incarnation,
        round: reader.uint(),
        highest: reader.uintOrNone() as GlobalSequence,
      }
    default:
      return readMembershipPart(reader, tag)
  }
}

function readRequestPart(reader: ByteReader): Part {
  const id = {
    sender: reader.u8() as MemberId,
    incarnation: reader.uint() as Incarnation,
    localSequence: reader.uint() as LocalSequence,
  }
  const chunk = reader.uint()
  const chunks = reader.uintWithin(1, maxChunks, 'a number of chunks')
  const bytes = reader.bytes()
  if (chunk >= chunks) throw new CodecError(`there is no chunk ${chunk} of ${chunks}`)
  // Every chunk but the last is full, so the number of chunks tells the size of a request.
  const fits = chunk < chunks - 1 ? bytes.length === chunkBytes : bytes.length <= chunkBytes
  if (!fits) throw new CodecError(`chunk ${chunk} of ${chunks} has ${bytes.length} bytes`)
  return { kind: 'request', id, chunk, chunks, bytes }
}

function readRetransmitRequest(reader: ByteReader): Part {
  const maxIds = maxIdsPerRetransmitRequest
  const length = reader.uintWithin(0, maxRunsPerRetransmitRequest, 'a number of runs')
  const sequences = Array.from({ length }, () => ({
    first: reader.uint() as GlobalSequence,
    count: reader.uintWithin(1, maxIds, 'a count'),
  }))
  checkTotal(sequences, maxIds)
  const limits = { minRuns: 0, maxRuns: maxRunsPerRetransmitRequest, maxIds }
  return { kind: 'retransmitRequest', sequences, requests: readRuns(reader, limits) }
}

function writeRuns(writer: ByteWriter, runs: readonly RequestRun[]): void {
  writer.uint(runs.length)
  for (const run of runs) {
    writer.u8(run.sender).uint(run.incarnation).uint(run.first).uint(run.count)
  }
}

type RunLimits = { readonly minRuns: number; readonly maxRuns: number; readonly maxIds: number }

function readRuns(reader: ByteReader, { minRuns, maxRuns, maxIds }: RunLimits): RequestRun[] {
  const length = reader.uintWithin(minRuns, maxRuns, 'a number of runs')
  const runs = Array.from({ length }, () => ({
    sender: reader.u8() as MemberId,
    incarnation: reader.uint() as Incarnation,
    first: reader.uint() as LocalSequence,
    count: reader.uintWithin(1, maxIds, 'a count'),
  }))
  checkTotal(runs, maxIds)
  return runs
}

function checkTotal(
  runs: readonly { readonly first: number; readonly count: number }[],
  maxIds: number,
): void {
  let total = 0
  for (const { first, count } of runs) {
    total += count
    if (!Number.isSafeInteger(first + count)) throw new CodecError('a number is too large')
  }
  if (total > maxIds) throw new CodecError(`${total} ids are more than ${maxIds}`)
}
