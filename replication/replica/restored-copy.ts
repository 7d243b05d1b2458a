/**
 * Replicas whose folders were put back from a copy. `./agora after-restore` leaves a note beside
 * them. The group then skips ahead as after a restore, before group time can move and end anything.
 */
import { randomUUID } from 'node:crypto'
import { existsSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { makePrivateFolder } from '../../platform/private-folder.ts'
import { readJson, RefusedFile } from '../../platform/text-file.ts'
import type { ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import { gapAfter, gapRule, gapSchema } from '../state-machine/gap.ts'
import { skipAheadCommand } from '../state-machine/restore.ts'

const version = 1

const noteShape = z.object({
  id: z.string(),
  /** Without one, it follows from the age of the rows. */
  gap: gapSchema.optional(),
  /** The marketplace's id in the copy. The first start adds it, because catching up replaces it. */
  ofCopy: z.string().optional(),
})

type Note = z.output<typeof noteShape>
type Place = { readonly dataDir: string; readonly groupName: string }

const notePath = ({ dataDir, groupName }: Place): string =>
  join(dataDir, 'running-settings', `restored-${groupName}.json`)

/** It replaces a note that no replica has carried out yet. */
export function noteRestoredCopy(place: Place, gap: number | undefined): void {
  writeNote(notePath(place), { id: randomUUID(), gap })
}

function writeNote(path: string, note: Note): void {
  makePrivateFolder(dirname(path))
  writeFileAtomically(path, `${JSON.stringify({ version, ...note })}\n`)
}

function readNote(path: string): Note | undefined {
  if (!existsSync(path)) return undefined
  const stored = Object(readJson(path))
  refuseNewer(path, { found: stored.version, known: version })
  const { data } = noteShape.safeParse(stored)
  if (data === undefined) throw new RefusedFile(`${path} is not what after-restore writes.`)
  return data
}

/** A note that waits to be carried out. */
export type RestoredCopy = Note & {
  readonly path: string
  /** Whether another machine's note has been carried out since this copy was made. */
  isOvertaken(): Promise<boolean>
}

/**
 * Call it before the replica catches up with its group, while `marketplace` still reads the copy's
 * id. Throws NewerData or RefusedFile.
 */
export async function findRestoredCopy(
  place: Place,
  marketplace: () => Promise<string>,
): Promise<RestoredCopy | undefined> {
  const path = notePath(place)
  const note = readNote(path)
  if (note === undefined) return undefined
  const ofCopy = note.ofCopy ?? (await marketplace())
  if (note.ofCopy === undefined) writeNote(path, { ...note, ofCopy })
  return { ...note, path, isOvertaken: async () => (await marketplace()) !== ofCopy }
}

type Log<Body extends { readonly type: string }> = Pick<
  ReplicatedLog<Command<Body>, AppliedResult>,
  'submit' | 'barrier' | 'status'
>

/**
 * The log for this replica's clock, which submits nothing until the note is carried out. Replicas
 * that share a note use one request id, so it has one effect. A machine that starts late only drops
 * its note, because the marketplace may be selling again.
 */
export function skippingAheadFirst<Body extends { readonly type: string }>(
  log: Log<Body>,
  copy: RestoredCopy | undefined,
  groupTimeMs: () => number,
): Log<Body> {
  let waiting = copy
  const skipAhead = async (note: RestoredCopy, deadline: Deadline): Promise<void> => {
    await log.barrier(deadline)
    if (!(await note.isOvertaken())) {
      const atMs = Date.now()
      const gap = note.gap ?? gapAfter(atMs - groupTimeMs()) ?? gapRule.base
      const command = skipAheadCommand<Body>(note.id, { gap, atMs }, groupTimeMs())
      const { outcome } = await log.submit(command, deadline)
      assert(outcome.ok, 'skipping ahead is never refused')
    }
    rmSync(note.path, { force: true })
  }
  return {
    async submit(command, deadline) {
      if (waiting !== undefined) await skipAhead(waiting, deadline)
      waiting = undefined
      return await log.submit(command, deadline)
    },
    barrier: (deadline) => log.barrier(deadline),
    status: () => log.status(),
  }
}
