/**
 * What Raft stores besides its log: the hard state, written as a whole (paper, figure 2,
 * persistent state), and the context of the applied position, which the database stores with its
 * rows.
 */
import { ByteReader, ByteWriter, CodecError } from '../../common/bytes.ts'
import { type MemberId, memberId } from '../../common/member.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import { decodeConfiguration, encodeConfiguration } from './membership/configuration.ts'
import { asDisk, asTerm, type Configuration, type DiskId, type Term } from './types.ts'

export type HardState = {
  readonly disk: DiskId
  readonly term: Term
  /** The member's vote in `term`. */
  readonly votedFor: MemberId | undefined
  /** The configuration that this member knew before its log held one. */
  readonly founding: Configuration | undefined
}

/** Also that of the applied context and of the log's entries, which have none of their own. */
const version = 2
const nobody = 0xffff
const noBytes = new Uint8Array()

export function encodeHardState({ disk, term, votedFor, founding }: HardState): Uint8Array {
  const configuration = founding === undefined ? noBytes : encodeConfiguration(founding)
  return new ByteWriter(19 + configuration.length)
    .u8(version)
    .u53(disk)
    .u53(term)
    .u16(votedFor ?? nobody)
    .raw(configuration)
    .finish()
}

/** Throws NewerData, or CodecError on what it cannot read. */
export function decodeHardState(meta: Uint8Array): HardState {
  const reader = new ByteReader(meta)
  const found = reader.u8()
  refuseNewer("Raft's hard state", { found, known: version })
  if (found !== version) throw new CodecError(`the hard state has version ${found}, not ${version}`)
  const disk = asDisk(reader.u53())
  const term = asTerm(reader.u53())
  const vote = reader.u16()
  const votedFor = vote === nobody ? undefined : memberId(vote)
  return { disk, term, votedFor, founding: configurationAtEnd(reader) }
}

/** What a member must know of the applied position when the log before it is gone. */
export type AppliedContext = {
  /** The term of the entry at the position. */
  readonly entryTerm: Term
  /**
   * The term of the member that applied the entry, when it knew that the entry is committed.
   * Leaders of earlier terms may lack entries that the database holds, so a member that starts from
   * this database must not follow them.
   */
  readonly knownTerm: Term
  /** The configuration in force at the position. */
  readonly configuration: Configuration | undefined
}

export function encodeAppliedContext(context: AppliedContext): Uint8Array {
  const { entryTerm, knownTerm, configuration } = context
  const bytes = configuration === undefined ? noBytes : encodeConfiguration(configuration)
  return new ByteWriter(16 + bytes.length).u53(entryTerm).u53(knownTerm).raw(bytes).finish()
}

/** Throws CodecError on what it cannot read. */
export function decodeAppliedContext(context: Uint8Array): AppliedContext {
  const reader = new ByteReader(context)
  const entryTerm = asTerm(reader.u53())
  const knownTerm = asTerm(reader.u53())
  if (knownTerm < entryTerm) throw new CodecError('the term of the entry is later than knownTerm')
  return { entryTerm, knownTerm, configuration: configurationAtEnd(reader) }
}

function configurationAtEnd(reader: ByteReader): Configuration | undefined {
  return reader.remainingBytes === 0 ? undefined : decodeConfiguration(reader)
}
