/**
 * Follows the pieces after a backup: verifies each, checks that it goes on where the last one ended,
 * and chooses the cut at which to stop. It only collects their changes, so any damage is found
 * before the long work of applying them begins.
 */
import type { Positions } from '../../../../common/positions.ts'
import { shownTime } from '../../../../roles/cli/output.ts'
import type { Manifest } from '../../sealed/archive.ts'
import { DamagedBackup, WrongKey } from '../../sealed/encrypted-tar.ts'
import { backupsAmong, pieceName } from '../../repository/names.ts'
import type { BackupRepository } from '../../repository/repository.ts'
import { changesIn } from '../piece.ts'
import type { FetchedPiece } from './fetch.ts'
import type { Spool } from './spool.ts'

/** A piece is missing, cut, forged or swapped. */
export class DamagedChanges extends DamagedBackup {
  /** Unix ms. Rolling forward with this as `untilMs` does not need that piece. */
  readonly soundUntilMs: number

  constructor(problem: string, soundUntilMs: number) {
    const time = shownTime(new Date(soundUntilMs).toISOString())
    super(`${problem} The backup and its changes are sound up to ${time}.`)
    this.soundUntilMs = soundUntilMs
  }
}

export type Reached = {
  readonly positions: Positions
  /** Of the last cut that was taken, and never before that of the backup. */
  readonly atMs: number
  /** Of the last piece that was used, or of the backup. */
  readonly serial: number
  /** How many pieces were used. */
  readonly pieces: number
  /** The changes end here because this later backup has begun a new stream. */
  readonly laterBackup?: string
}

type Job = {
  readonly backup: Pick<Manifest, 'marketplace' | 'serial' | 'takenAt'>
  /** The backup's. */
  readonly positions: Positions
  readonly repository: BackupRepository
  readonly untilMs: number
  readonly spool: Spool
}

/** `pieces` are those after the backup, oldest first. Throws DamagedChanges, or what they throw. */
export async function follow(pieces: AsyncIterable<FetchedPiece>, job: Job): Promise<Reached> {
  const { backup, positions, untilMs } = job
  const takenAtMs = Date.parse(backup.takenAt)
  let reached: Reached = { positions, atMs: takenAtMs, serial: backup.serial, pieces: 0 }
  let soundUntilMs = takenAtMs
  try {
    for await (const piece of pieces) {
      const { cuts, stream, serial } = piece.manifest
      if (stream > backup.serial) {
        if (cuts.slice(0, 1).some(({ atMs }) => atMs > untilMs)) break
        return { ...reached, laterBackup: await firstBackupOf(piece, job) }
      }
      requireNoGap(piece, reached)
      // Pieces overlap each other and the backup.
      const fresh = cuts.filter((cut) => isBeyond(cut.positions, reached.positions))
      const late = fresh.findIndex(({ atMs }) => atMs > untilMs)
      const taken = late < 0 ? fresh : fresh.slice(0, late)
      const last = taken.at(-1)
      if (last !== undefined) {
        const positions = union(reached.positions, last.positions)
        await collect(piece, { after: reached.positions, upTo: positions }, job.spool)
        const atMs = Math.max(takenAtMs, last.atMs)
        reached = { positions, atMs, serial, pieces: reached.pieces + 1 }
        soundUntilMs = taken.reduce((latest, cut) => Math.max(latest, cut.atMs), soundUntilMs)
      }
      if (late >= 0) break
    }
  } catch (error) {
    if (!(error instanceof DamagedBackup || error instanceof WrongKey)) throw error
    // Nobody can tell when the cuts of a damaged piece were taken, so any later time may need it.
    if (untilMs > soundUntilMs) throw new DamagedChanges(error.message, soundUntilMs)
  }
  return reached
}

/** A part that `other` lacks is beyond it. */
function isBeyond(positions: Positions, other: Positions): boolean {
  return Object.entries(positions).some(([part, position]) => position > (other[part] ?? -1))
}

/** The union of two cuts is a cut. */
function union(one: Positions, other: Positions): Positions {
  return Object.fromEntries(
    Object.entries(one).map(([part, position]) => [part, Math.max(position, other[part] ?? 0)]),
  )
}

function requireNoGap({ name, manifest }: FetchedPiece, reached: Reached): void {
  const { from, previous, marketplace } = manifest
  if (!isBeyond(from, reached.positions)) return
  throw new DamagedBackup(
    previous > reached.serial
      ? `${pieceName(marketplace, previous)} is missing, and ${name} needs it.`
      : `The changes just before ${name} are missing.`,
  )
}

/** The name of the backup with which the stream of this piece has begun. */
async function firstBackupOf(
  { name, manifest }: FetchedPiece,
  { repository }: Job,
): Promise<string> {
  const first = backupsAmong(await repository.list()).find(
    ({ marketplace, serial }) => marketplace === manifest.marketplace && serial === manifest.stream,
  )
  if (first !== undefined) return first.name
  throw new DamagedBackup(
    `${name} follows a later backup, with the number ${manifest.stream}, which is missing.`,
  )
}

/** Adds these changes of the piece to the spool. Each position must be there, in order. */
async function collect(
  { name, path }: FetchedPiece,
  { after, upTo }: { readonly after: Positions; readonly upTo: Positions },
  spool: Spool,
): Promise<void> {
  const collected = { ...after }
  for await (const change of changesIn(path)) {
    const { part, position } = change
    const isNext = position - 1 === collected[part] && position <= (upTo[part] ?? 0)
    if (!isNext) continue
    collected[part] = position
    await spool.add(change)
  }
  const [part, position = 0] = Object.entries(collected).find(([one, at]) => at !== upTo[one]) ?? []
  if (part !== undefined)
    throw new DamagedBackup(`${name} lacks change ${position + 1} of ${part}.`)
}
