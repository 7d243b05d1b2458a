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

/** Without a gap, it follows from the age of the rows. */
const noteShape = z.object({ id: z.string(), gap: gapSchema.optional() })

type Place = { readonly dataDir: string; readonly groupName: string }

const notePath = ({ dataDir, groupName }: Place): string =>
  join(dataDir, 'running-settings', `restored-${groupName}.json`)

/** It replaces a note that no replica has carried out yet. */
export function noteRestoredCopy(place: Place, gap: number | undefined): void {
  const path = notePath(place)
  makePrivateFolder(dirname(path))
  writeFileAtomically(path, `${JSON.stringify({ version, id: randomUUID(), gap })}\n`)
}

function readNote(path: string): z.output<typeof noteShape> | undefined {
  if (!existsSync(path)) return undefined
  const stored = Object(readJson(path))
  refuseNewer(path, { found: stored.version, known: version })
  const { data } = noteShape.safeParse(stored)
  if (data === undefined) throw new RefusedFile(`${path} is not what after-restore writes.`)
  return data
}

type Log<Body extends { readonly type: string }> = ReplicatedLog<Command<Body>, AppliedResult>

/**
 * The log for this replica's clock, which submits nothing until the note is carried out. Replicas
 * that share a note use one request id, so it has one effect. Throws NewerData or RefusedFile.
 */
export function skippingAheadFirst<Body extends { readonly type: string }>(
  log: Log<Body>,
  { groupTimeMs, ...place }: Place & { groupTimeMs(): number },
): Pick<Log<Body>, 'submit' | 'barrier' | 'status'> {
  const path = notePath(place)
  let note = readNote(path)
  const skipAhead = async (id: string, given: number | undefined, deadline: Deadline) => {
    await log.barrier(deadline)
    const atMs = Date.now()
    const gap = given ?? gapAfter(atMs - groupTimeMs()) ?? gapRule.base
    const command = skipAheadCommand<Body>(id, { gap, atMs }, groupTimeMs())
    const { outcome } = await log.submit(command, deadline)
    assert(outcome.ok, 'skipping ahead is never refused')
    rmSync(path, { force: true })
  }
  return {
    async submit(command, deadline) {
      if (note !== undefined) await skipAhead(note.id, note.gap, deadline)
      note = undefined
      return await log.submit(command, deadline)
    },
    barrier: (deadline) => log.barrier(deadline),
    status: () => log.status(),
  }
}
