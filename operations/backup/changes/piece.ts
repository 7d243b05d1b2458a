/**
 * A piece: the changes of all parts from one cut to a later one, sealed like a backup. Its content is
 * lines of JSON, compressed with gzip:
 *
 *   {"part":"customers"}     begins a part
 *   [41,[command, …]]        of a group: one line for each log index, also if it has no command
 *   [7,payment]              of the ledger: the payment as it was after that record
 */
import { createReadStream } from 'node:fs'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { z } from 'zod'
import type { MachineKey } from '../../cluster/config/backup-key.ts'
import { linesOf } from '../lines.ts'
import {
  type About,
  contentFields,
  openSealed,
  type SealedSource,
  sealAs,
  unsealTo,
} from '../sealed/envelope.ts'
import type { OperatorKey } from '../sealed/keys.ts'

export const pieceVersion = 1

const count = z.int().min(0)
const positions = z.record(z.string(), count).readonly()
/** All changes up to the cut were asked for by `atMs`. */
const cut = z.object({ atMs: count, positions }).readonly()

export const pieceSchema = z.object({
  marketplace: z.string(),
  /** Of its last cut. */
  serial: count,
  /** The serial at which its stream began. */
  stream: count,
  /** The serial of the piece before it, or that of the stream. */
  previous: count,
  /** It has the changes after these positions, up to its last cut. */
  from: positions,
  /** Their positions rise. Their times fall if a clock was set back. */
  cuts: z.array(cut).min(1).readonly(),
  ...contentFields,
})

export type PieceManifest = z.infer<typeof pieceSchema>
export type Cut = z.infer<typeof cut>

type PartLine = { readonly part: string }
/** What one log index or one record of the ledger has changed. */
export type ChangeLine<Value> = readonly [position: number, value: Value]

/** `text` is a ChangeLine, as JSON. */
export type Change = { readonly part: string; readonly position: number; readonly text: string }

const sealedPiece = {
  format: 'agora sealed changes',
  version: pieceVersion,
  contentName: 'changes.gz',
  schema: pieceSchema,
}

/** The bytes of the piece. `content` is the path of its changes.gz, or that file's bytes. */
export function sealPiece(
  content: string | Uint8Array,
  about: About<PieceManifest>,
  key: MachineKey,
): AsyncGenerator<Uint8Array> {
  return sealAs(sealedPiece, content, about, key)
}

/** Reads only the beginning. Throws WrongKey, DamagedBackup or NewerData. */
export function readPieceManifest(source: SealedSource, key: OperatorKey): Promise<PieceManifest> {
  return openSealed(sealedPiece, source, key, async (manifest) => manifest)
}

/** Verifies all of the piece, and writes its changes.gz to `path`. Throws like unsealTo(). */
export function unsealPiece(
  source: SealedSource,
  key: OperatorKey,
  path: string,
): Promise<PieceManifest> {
  return unsealTo(sealedPiece, source, key, path)
}

/** Reads a changes.gz that unsealPiece() has verified. */
export async function* changesIn(path: string): AsyncGenerator<Change> {
  let part = ''
  const unpacked = pipeline(createReadStream(path), createGunzip(), () => undefined)
  for await (const text of linesOf(unpacked)) {
    if (text.startsWith('[')) yield { part, position: Number.parseInt(text.slice(1, 20), 10), text }
    else part = (JSON.parse(text) as PartLine).part
  }
}
