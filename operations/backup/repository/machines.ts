/**
 * Each machine that can take backups leaves a note in the repository, once in each interval. The
 * notes tell the others whose turn it is, and `doctor` who could take over. Nothing that is in a
 * backup, and nothing that is deleted, depends on what they say.
 */
import { createHash } from 'node:crypto'
import { hostname } from 'node:os'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import { jsonIn } from '../../../common/json.ts'
import type { StoredFile } from './names.ts'
import type { BackupRepository } from './repository.ts'

const version = 1
const NOTE_MAX_BYTES = 4_096

const noteSchema = z.object({
  version: z.literal(version),
  host: z.string().regex(/^[!-~]{1,255}$/),
  writtenAtMs: z.number(),
  /** The last backup that this machine has taken. */
  last: z.object({ takenAtMs: z.number(), tookMs: z.number().min(0) }).optional(),
})

export type MachineNote = z.infer<typeof noteSchema> & { readonly name: string }

const prefixOf = (marketplace: string): string => `agora-machine-${marketplace}-`

export function noteName(marketplace: string, dataDir: string): string {
  const machine = createHash('sha256').update(`${hostname()} ${dataDir}`).digest('hex')
  return `${prefixOf(marketplace)}${machine.slice(0, 12)}.json`
}

function isNoteOf(marketplace: string, name: string): boolean {
  return name.startsWith(prefixOf(marketplace)) && name.endsWith('.json')
}

/** Without those that cannot be read, are damaged, or are of a later version. */
export async function readNotes(
  repository: BackupRepository,
  files: readonly StoredFile[],
  marketplace: string,
): Promise<MachineNote[]> {
  const notes: MachineNote[] = []
  for (const { name, sizeBytes } of files) {
    if (!isNoteOf(marketplace, name) || sizeBytes > NOTE_MAX_BYTES) continue
    const text = await buffer(repository.read(name)).then(String, () => '')
    const { data } = noteSchema.safeParse(jsonIn(text))
    if (data !== undefined) notes.push({ ...data, name })
  }
  return notes
}

export async function writeNote(
  repository: BackupRepository,
  name: string,
  last: MachineNote['last'],
): Promise<void> {
  const note = { version, host: hostname(), writtenAtMs: Date.now(), last }
  const text = Buffer.from(`${JSON.stringify(note)}\n`)
  await repository.write(name, Readable.from([text]), text.length)
}
