/** Exports of random bytes. */
import { randomBytes } from 'node:crypto'
import { memberId } from '../../common/member.ts'
import type { LogIndex } from '../replicated-log.ts'
import { checksumOf, type Manifest } from './export-files.ts'

export const index = (value: number) => value as LogIndex

/** A manifest and the chunks that belong to it. */
export type SampleExport = { readonly manifest: Manifest; readonly contents: readonly Buffer[] }

export function sampleExport(
  chunks: number,
  { at = 41, source = 0 }: { readonly at?: number; readonly source?: number } = {},
): SampleExport {
  const contents = Array.from({ length: chunks }, (_, place) => randomBytes(100 + place))
  const manifest: Manifest = {
    exportId: randomBytes(8).toString('hex'),
    group: 'products',
    source: memberId(source),
    position: { index: index(at), context: Buffer.from('context') },
    tables: [
      {
        name: 'items',
        columns: [{ name: 'a "b"', type: 'text' }],
        rows: chunks,
        chunks: contents.map(checksumOf),
      },
      { name: 'none', columns: [], rows: 0, chunks: [] },
    ],
  }
  return { manifest, contents }
}
