/**
 * Finds the members whose disks have left a group since the entry at which it has halted: they were
 * removed, replaced or wiped. Nobody can ask such a disk whether it has applied the entry.
 *
 * This needs only what the protocols store anyway. So it survives a restart, and covers changes that
 * an older release has made.
 */
import type { ClientBase } from 'pg'
import type { MemberId } from '../../common/member.ts'
import { decodeAppliedContext } from '../raft/hard-state.ts'
import type { GroupStatus } from '../replicated-log.ts'
import { founderDisk } from '../sequencer/configuration.ts'
import { decodeContext, decodeHardState } from '../sequencer/log/disk-format.ts'
import { decodeMeta } from '../storage/framing.ts'

type Disk = { readonly id: MemberId; readonly disk: number }
type Seat = Disk & { readonly role: string }
type Context = Uint8Array | undefined

/** What a halted replica knows. */
export type History = {
  readonly status: Pick<GroupStatus, 'protocol' | 'protocolDetails'>
  /** The protocol's context at the applied position, at the halted entry, and at each later one. */
  readonly contexts: readonly Context[]
  /** The protocol's hard state. */
  readonly meta: Uint8Array | undefined
}

/** Ascending. */
export function departedIn({ status, contexts, meta }: History): MemberId[] {
  const seats = (status.protocolDetails.configuration ?? []) as readonly Seat[]
  const isRaft = status.protocol === 'raft'
  const present = isRaft ? seats : votersAmong(seats)
  const isGone = (one: Disk): boolean =>
    !present.some(({ id, disk }) => id === one.id && disk === one.disk)
  const departed = new Set(isRaft ? [] : rebuiltSince(contexts[1], meta))
  for (const context of new Set(contexts)) {
    const disks = isRaft ? disksInRaft(context) : disksInSequencer(context)
    for (const { id } of disks.filter(isGone)) departed.add(id)
  }
  return [...departed].sort((a, b) => a - b)
}

function disksInRaft(context: Context): readonly Disk[] {
  return (context && decodeAppliedContext(context).configuration?.seats) ?? []
}

/**
 * A joining member answers nobody. Until the first change, the log has no configuration, but it names
 * each founder that has served, because a replica first submits its clock.
 */
function disksInSequencer(context: Context): readonly Disk[] {
  const { configuration, order } = decodeContext(context)
  if (configuration !== undefined) return votersAmong(configuration.seats)
  return [...order.counters()].map(({ sender }) => ({ id: sender, disk: founderDisk }))
}

function votersAmong(seats: readonly Seat[]): Seat[] {
  return seats.filter(({ role }) => role === 'voter')
}

/**
 * A wiped member of the sequencer keeps its seat, but a majority fences its earlier incarnations.
 * If the log up to the entry has a request from after the fence, the former disk was gone by then,
 * and cannot have applied the entry.
 */
function rebuiltSince(entry: Context, meta: Uint8Array | undefined): MemberId[] {
  const { order } = decodeContext(entry)
  const fences = meta === undefined ? [] : [...decodeHardState(meta).fenced]
  return fences.filter(([id, from]) => (order.highestIncarnation(id) ?? 0) < from).map(([id]) => id)
}

/** The journal holds only entries, so the database always has the latest hard state. */
export async function storedMeta(
  connection: Pick<ClientBase, 'query'>,
): Promise<Uint8Array | undefined> {
  const [row] = (await connection.query('SELECT bytes FROM replica.meta')).rows
  return row?.bytes ? decodeMeta(row.bytes) : undefined
}
