/** `notices.json` in the data directory: what the operator has been told, and how long ago. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { jsonIn } from '../../../common/json.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { RefusedFile, readText } from '../../../platform/text-file.ts'
import { noMemory, QUIET_MS } from './decide.ts'
import type { Saved } from './notifier.ts'

const version = 1

const quietMs = z.number().min(0).max(QUIET_MS)

const stored = z.object({
  /** The address that was told. */
  to: z.string(),
  told: z.array(z.string()),
  quietMs,
  serial: z.number(),
  begun: z.array(z.object({ serial: z.number(), quietMs })),
  uptimeMs: z.number(),
})

type Place = { readonly dataDir: string; readonly to: string }

const pathIn = (dataDir: string): string => join(dataDir, 'notices.json')

/** Another address has been told nothing. Throws NewerData. */
export function readSaved({ dataDir, to }: Place, uptimeMs: number): Saved {
  const path = pathIn(dataDir)
  if (!existsSync(path)) return { ...noMemory, uptimeMs }
  const content = contentOf(path)
  refuseNewer(path, { found: Number(content.version) || version, known: version })
  const { data } = stored.safeParse(content)
  // A damaged file may have recorded a mail a moment ago.
  if (data === undefined) return { ...noMemory, quietMs: QUIET_MS, uptimeMs }
  const { to: before, ...saved } = data
  return before === to ? saved : { ...saved, told: [] }
}

function contentOf(path: string): Record<string, unknown> {
  try {
    return Object(jsonIn(readText(path)))
  } catch (error) {
    if (error instanceof RefusedFile) return {}
    throw error
  }
}

export function writeSaved({ dataDir, to }: Place, saved: Saved): void {
  writeFileAtomically(pathIn(dataDir), `${JSON.stringify({ version, to, ...saved })}\n`)
}
