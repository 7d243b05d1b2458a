/** Fetches and verifies pieces, a few ahead, because each request to a bucket takes its time. */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { anySignal, unlessAborted } from '../../../../platform/abort.ts'
import type { Chunks } from '../../checksums.ts'
import { DamagedBackup } from '../../sealed/encrypted-tar.ts'
import type { OperatorKey } from '../../sealed/keys.ts'
import { pieceName, type StoredPiece } from '../../repository/names.ts'
import type { BackupRepository } from '../../repository/repository.ts'
import { type PieceManifest, unsealPiece } from '../piece.ts'

export type FetchedPiece = {
  readonly name: string
  readonly manifest: PieceManifest
  /** Of its changes.gz, which is deleted when the next piece is asked for. */
  readonly path: string
}

type Job = {
  readonly repository: BackupRepository
  readonly key: OperatorKey
  /** For the decrypted files. The caller empties it in the end. */
  readonly folder: string
  readonly signal: AbortSignal
  readonly onPassed: () => void
}

const PIECES_AHEAD = 8

/** Throws DamagedBackup, WrongKey, NewerData or AppError when it is the turn of that piece. */
export async function* fetchPieces(
  pieces: readonly StoredPiece[],
  job: Job,
): AsyncGenerator<FetchedPiece> {
  const ended = new AbortController()
  const signal = anySignal(job.signal, ended.signal)
  const ahead: Promise<FetchedPiece>[] = []
  const begin = (piece: StoredPiece | undefined): void => {
    if (piece === undefined) return
    const fetching = fetchOne(piece, { ...job, signal })
    // It is awaited in its turn, if that comes.
    fetching.catch(() => undefined)
    ahead.push(fetching)
  }
  try {
    pieces.slice(0, PIECES_AHEAD).forEach(begin)
    for (let next = PIECES_AHEAD; ahead.length > 0; next += 1) {
      const piece = await (ahead.shift() as Promise<FetchedPiece>)
      yield piece
      await rm(piece.path)
      job.onPassed()
      begin(pieces[next])
    }
  } finally {
    ended.abort()
    await Promise.allSettled(ahead)
  }
}

async function fetchOne({ name }: StoredPiece, job: Job): Promise<FetchedPiece> {
  const path = join(job.folder, `${name}.gz`)
  const chunks = untilAborted(job.repository.read(name), job.signal)
  const advice = 'The later changes need it.'
  const manifest = await unsealPiece({ name, chunks, advice }, job.key, path)
  // Names are not signed, so anybody who can write to the repository could pass off another piece.
  const signedName = pieceName(manifest.marketplace, manifest.serial)
  if (signedName !== name) throw new DamagedBackup(`${name} was renamed: it is ${signedName}.`)
  return { name, manifest, path }
}

/** Does not wait for a repository that hangs. */
async function* untilAborted(chunks: Chunks, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  const iterator = chunks[Symbol.asyncIterator]()
  try {
    for (;;) {
      const { done, value } = await unlessAborted(iterator.next(), signal)
      if (done) return
      yield value
    }
  } finally {
    iterator.return?.().catch(() => undefined)
  }
}
