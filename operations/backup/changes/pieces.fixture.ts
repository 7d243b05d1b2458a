/** Writes pieces of a made-up history into a folder, for tests. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Positions } from '../../../common/positions.ts'
import type { MachineKey } from '../../cluster/config/backup-key.ts'
import { pieceName } from '../repository/names.ts'
import { type Cut, sealPiece } from './piece.ts'

export const marketplace = '0123456789ab'

export type PiecePlan = {
  readonly serial: number
  readonly previous: number
  readonly from: Positions
  readonly cuts: readonly Cut[]
  /** Default: 1. */
  readonly stream?: number
  readonly marketplace?: string
  /** What happens at each position. Undefined leaves out its line. */
  readonly changeAt: (part: string, position: number) => unknown
}

/** Resolves with the path of the piece. */
export async function writePiece(
  folder: string,
  key: MachineKey,
  { changeAt, ...plan }: PiecePlan,
): Promise<string> {
  const lines: unknown[] = []
  for (const [part, end] of Object.entries(plan.cuts.at(-1)?.positions ?? {})) {
    lines.push({ part })
    for (let position = (plan.from[part] ?? 0) + 1; position <= end; position += 1) {
      const change = changeAt(part, position)
      if (change !== undefined) lines.push([position, change])
    }
  }
  const content = gzipSync(lines.map((line) => `${JSON.stringify(line)}\n`).join(''))
  const about = { marketplace, stream: 1, ...plan }
  const path = join(folder, pieceName(about.marketplace, about.serial))
  await writeFile(path, sealPiece(content, about, key))
  return path
}
