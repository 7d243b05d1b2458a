/** What the protocol stores on disk: hard state, log entries, context of the applied position. */
import { assert } from '../../../common/assert.ts'
import { ByteReader, ByteWriter, CodecError, Slab } from '../../../common/bytes.ts'
import type { MemberId } from '../../../common/member.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import type { StoredEntry } from '../../protocol.ts'
import { SenderOrder } from '../ordering/sender-order.ts'
import { type Incarnation, logIndexOf, type View, type ViewId } from '../view.ts'
import { readSequence, writeSequence } from '../wire/codec.ts'
import {
  readViewId,
  readViewIdOrNone,
  readViewOrNone,
  writeViewId,
  writeViewIdOrNone,
  writeViewOrNone,
} from '../wire/membership-codec.ts'
import type { SequenceMessage } from '../wire/message.ts'
import {
  type Configuration,
  type DiskId,
  firstConfiguration,
  founderDisk,
} from '../configuration.ts'
import { readConfiguration, writeConfiguration } from '../wire/configuration-codec.ts'

const versions = { hardState: 3, entry: 1, context: 3 }
/** Format 2 has no configuration. A context of epoch 0 needs none, and is still stored in it. */
const oldestVersions = { hardState: 2, entry: 1, context: 2 }
const kindNames = { hardState: 'hard state', entry: 'log entry', context: 'applied context' }
const maxFenced = 16

const scratch = new ByteWriter(4_096)
const slab = new Slab()

/** Stored as a whole whenever it changes. */
export type HardState = {
  readonly incarnation: Incarnation
  /**
   * In a view below this one, the member no longer acknowledges, orders, delivers or answers
   * anything.
   */
  readonly promised: ViewId | undefined
  /** The latest view whose recovered log is in this log. */
  readonly installed: View | undefined
  /** The disk was lost, and its data is not restored yet. */
  readonly isRecovering: boolean
  /**
   * For each member that has lost its disk: messages of incarnations below this one are ignored.
   */
  readonly fenced: ReadonlyMap<MemberId, Incarnation>
  readonly disk: DiskId
  /** The latest one known. In an earlier epoch, the member no longer takes part in anything. */
  readonly configuration: Configuration
}

/** The disk holds no promise, no view and no vote: the member is new, or its disk was lost. */
export function isEmptyDisk({ promised, installed, disk, configuration }: HardState): boolean {
  if (promised !== undefined || installed !== undefined) return false
  return !configuration.seats.some((seat) => seat.disk === disk)
}

export function encodeHardState(hardState: HardState): Uint8Array {
  const { incarnation, promised, installed, isRecovering, fenced } = hardState
  const writer = new ByteWriter().u8(versions.hardState).uint(incarnation)
  writeViewIdOrNone(writer, promised)
  writeViewOrNone(writer, installed)
  writer.u8(isRecovering ? 1 : 0).uint(fenced.size)
  for (const [member, from] of [...fenced].sort(([a], [b]) => a - b)) writer.u8(member).uint(from)
  writeConfiguration(writer.uint(hardState.disk), hardState.configuration)
  return writer.finish()
}

/** Throws NewerData, or CodecError if another format was stored. Format 2 gives no seats. */
export function decodeHardState(bytes: Uint8Array): HardState {
  const { reader, version } = readerOf(bytes, 'hardState')
  const incarnation = reader.uint() as Incarnation
  const promised = readViewIdOrNone(reader)
  const installed = readViewOrNone(reader)
  const isRecovering = reader.u8() !== 0
  const fenced = new Map<MemberId, Incarnation>()
  for (let left = reader.uintWithin(0, maxFenced, 'fenced members'); left > 0; left -= 1) {
    fenced.set(reader.u8() as MemberId, reader.uint() as Incarnation)
  }
  const isFounder = promised !== undefined || installed !== undefined
  const formerDisk = isFounder ? founderDisk : incarnation
  const disk = (version === 2 ? formerDisk : reader.uint()) as DiskId
  const configuration = version === 2 ? firstConfiguration([]) : readConfiguration(reader)
  reader.end()
  return { incarnation, promised, installed, isRecovering, fenced, disk, configuration }
}

export type LogEntry = {
  readonly sequence: SequenceMessage
  /** The commands of the requests that the sequence message names, in its order. */
  readonly payloads: readonly Uint8Array[]
}

export function encodeEntry({ sequence, payloads }: LogEntry): StoredEntry {
  assert(payloads.length === countOf(sequence), 'an entry holds every request that it names')
  scratch.restart().u8(versions.entry)
  writeSequence(scratch, sequence)
  for (const payload of payloads) scratch.bytes(payload)
  return { index: logIndexOf(sequence.globalSequence), bytes: scratch.take(slab) }
}

/** Throws CodecError if the bytes are not an entry, or are the entry of another index. */
export function decodeEntry(stored: StoredEntry): LogEntry {
  const { reader } = readerOf(stored.bytes, 'entry')
  const sequence = readSequence(reader)
  if (logIndexOf(sequence.globalSequence) !== stored.index) {
    throw new CodecError(`the entry at ${stored.index} is that of ${sequence.globalSequence}`)
  }
  const payloads = Array.from({ length: countOf(sequence) }, () => reader.bytes())
  reader.end()
  return { sequence, payloads }
}

function countOf({ names }: SequenceMessage): number {
  return names.reduce((sum, run) => sum + run.count, 0)
}

/**
 * Stored with the applied position. Needed after a restart, and by members that install this state.
 */
export type AppliedContext = {
  /** The view that assigned the last entry. */
  readonly viewId: ViewId | undefined
  readonly order: SenderOrder
  /** Undefined: the members have never changed. */
  readonly configuration: Configuration | undefined
}

export function encodeContext(
  viewId: ViewId,
  order: SenderOrder,
  configuration: Configuration | undefined,
): Uint8Array {
  scratch.restart().u8((configuration === undefined ? oldestVersions : versions).context)
  writeViewId(scratch, viewId)
  scratch.bytes(order.encode())
  if (configuration !== undefined) scratch.raw(bytesOf(configuration))
  return scratch.take(slab)
}

/** Every delivered entry has a context, and most have the same configuration. */
const encodedConfigurations = new WeakMap<Configuration, Uint8Array>()

function bytesOf(configuration: Configuration): Uint8Array {
  const known = encodedConfigurations.get(configuration)
  if (known !== undefined) return known
  const writer = new ByteWriter()
  writeConfiguration(writer, configuration)
  const bytes = writer.finish()
  encodedConfigurations.set(configuration, bytes)
  return bytes
}

/** Undefined: nothing was ordered yet. Throws CodecError. */
export function decodeContext(bytes: Uint8Array | undefined): AppliedContext {
  if (bytes === undefined) {
    return { viewId: undefined, order: new SenderOrder(), configuration: undefined }
  }
  const { reader, version } = readerOf(bytes, 'context')
  const viewId = readViewId(reader)
  const order = SenderOrder.decode(reader.bytes())
  const configuration = version === 2 ? undefined : readConfiguration(reader)
  reader.end()
  return { viewId, order, configuration }
}

function readerOf(
  bytes: Uint8Array,
  kind: keyof typeof versions,
): { readonly reader: ByteReader; readonly version: number } {
  const reader = new ByteReader(bytes)
  const version = reader.u8()
  refuseNewer(`The sequencer's ${kindNames[kind]}`, { found: version, known: versions[kind] })
  if (version < oldestVersions[kind])
    throw new CodecError(`${kind} of format ${version} is unknown`)
  return { reader, version }
}
