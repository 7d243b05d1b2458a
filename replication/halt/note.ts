/**
 * A halted replica leaves a note in its folder, so that commands know of the halt while nothing
 * runs. The replica itself never acts on it: after a restart it tries the entry again.
 */
import { mkdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { passageMode } from '../../platform/private-folder.ts'
import { readJson } from '../../platform/text-file.ts'

const noteSchema = z.object({ version: z.literal(1), index: z.number(), secretDigest: z.string() })
type Note = z.infer<typeof noteSchema>

export function haltNotePath(dataDir: string, replica: string): string {
  return join(dataDir, replica, 'halted.json')
}

/** Returns undefined if there is none that can be read. */
export function readHaltNote(path: string): Note | undefined {
  try {
    return noteSchema.parse(readJson(path))
  } catch {
    return undefined
  }
}

/** Trouble with the file is only logged, because it must not end the replica. */
export class HaltNote {
  readonly #path: string
  readonly #logger: Logger
  #index: number | undefined

  constructor(path: string, logger: Logger) {
    this.#path = path
    this.#logger = logger
    this.#index = readHaltNote(path)?.index
  }

  write(halt: Omit<Note, 'version'>): void {
    this.#index = halt.index
    this.#logFailure(() => {
      mkdirSync(dirname(this.#path), { recursive: true, mode: passageMode })
      writeFileAtomically(this.#path, `${JSON.stringify({ version: 1, ...halt })}\n`)
    })
  }

  removeIfPassed(appliedIndex: () => number): void {
    if (this.#index === undefined || appliedIndex() < this.#index) return
    this.#index = undefined
    this.#logFailure(() => rmSync(this.#path, { force: true }))
  }

  #logFailure(change: () => void): void {
    try {
      change()
    } catch (err) {
      this.#logger.warn({ err }, 'could not update the note of a halt')
    }
  }
}
