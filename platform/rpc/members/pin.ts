/**
 * The identity of the group that a machine calls: DATA_DIR/pinned-GROUP.json. The first process
 * that can trust an identity stores it, and only `./agora members GROUP adopt` replaces it.
 *
 * It is no part of known-members.json, which any process rewrites.
 */
import { lchownSync, linkSync, mkdirSync, renameSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Logger } from 'pino'
import { z } from 'zod'
import { formatMember, type Member, parseMember } from '../../../common/host-port.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import { writeFileAtomically } from '../../atomic-file.ts'
import { passageMode, refuseForeign } from '../../private-folder.ts'
import { readJson } from '../../text-file.ts'

export type PinnedGroup = {
  readonly dataDir: string
  /** `customers`, `products`, `products2`, … */
  readonly groupName: string
}

const version = 1

export const identityPattern = /^[0-9a-f]{12}$/
export const pinFilePattern = /^pinned-(customers|products\d*)\.json$/

const fileSchema = z.object({
  version: z.number(),
  /** Null: the operator has adopted a group that has none. */
  identity: z.string().regex(identityPattern).nullable(),
  /** When the operator has adopted the group, and the members that it had then. */
  adopted: z.object({ at: z.string(), members: z.array(z.string()) }).optional(),
})
type Stored = z.infer<typeof fileSchema>

export function pinPath({ dataDir, groupName }: PinnedGroup): string {
  return join(dataDir, `pinned-${groupName}.json`)
}

/** Undefined: the file is missing or damaged, or cannot be read. */
export function readPin(group: PinnedGroup): Stored | undefined {
  return fileSchema.safeParse(readUnchecked(group)).data
}

/**
 * Pins the identity unless the machine has one. Returns the one that it has afterwards. Throws the
 * error of the file system, or NewerData.
 */
export function pinFirst(group: PinnedGroup, identity: string): string {
  const before = readPin(group)
  if (before?.identity) return before.identity
  const pin = { ...before, version, identity }
  try {
    // Unlike a rename, this fails if another process was faster.
    write(group, pin, linkSync)
  } catch {
    const faster = readPin(group)?.identity
    if (faster) return faster
    // The file there names no identity, or this file system has no hard links.
    write(group, pin, renameSync)
  }
  return identity
}

/** For the operator's command. Running processes follow. Throws like pinFirst(). */
export function movePin(
  group: PinnedGroup,
  identity: string | undefined,
  members: readonly Member[],
): void {
  const adopted = { at: new Date().toISOString(), members: members.map(formatMember) }
  write(group, { version, identity: identity ?? null, adopted }, renameSync)
}

/** The pin of one process. It holds even if the file cannot be written, or is deleted. */
export class Pin {
  readonly #group: PinnedGroup
  readonly #logger: Logger
  #identity: string | undefined
  #adopted: Stored['adopted']
  #hasWarned = false

  constructor(group: PinnedGroup, logger: Logger) {
    this.#group = group
    this.#logger = logger
    this.refresh()
  }

  get identity(): string | undefined {
    return this.#identity
  }

  /** Where the group was when the operator adopted it. This process may list other addresses. */
  get adoptedMembers(): Member[] {
    return this.#adopted?.members.flatMap((text) => parseMember(text) ?? []) ?? []
  }

  /**
   * Takes the machine's pin if this process has none, or if the operator has moved it. Returns
   * whether the operator has.
   */
  refresh(): boolean {
    const stored = readPin(this.#group)
    if (stored === undefined) return false
    const isMoved = stored.adopted !== undefined && stored.adopted.at !== this.#adopted?.at
    if (this.#identity !== undefined && !isMoved) return false
    this.#identity = stored.identity ?? undefined
    this.#adopted = stored.adopted
    return isMoved
  }

  /**
   * Call this with the identity of a replica that a majority has confirmed. The first one is
   * pinned. Returns whether that replica is of the pinned group, or nothing is pinned.
   */
  offer(identity: string | undefined): boolean {
    if (identity === undefined || (this.#identity ?? identity) !== identity) {
      return this.#identity === undefined
    }
    try {
      const ofMachine = pinFirst(this.#group, identity)
      this.#identity ??= ofMachine
    } catch (err) {
      this.#identity = identity
      const message = 'cannot store the identity of a group: it is pinned until this process ends'
      if (!this.#hasWarned) this.#logger.warn({ err }, message)
      this.#hasWarned = true
    }
    return this.#identity === identity
  }
}

function readUnchecked(group: PinnedGroup): unknown {
  try {
    refuseForeign(pinPath(group))
    return readJson(pinPath(group))
  } catch {
    return undefined
  }
}

function write(group: PinnedGroup, pin: Stored, place: (from: string, to: string) => void): void {
  const path = pinPath(group)
  const found = Number(Object(readUnchecked(group)).version) || version
  refuseNewer(path, { found, known: version })
  mkdirSync(group.dataDir, { recursive: true, mode: passageMode })
  const draft = `${path}.${process.pid}`
  try {
    writeFileAtomically(draft, `${JSON.stringify(pin, undefined, 2)}\n`)
    // The servers must be able to read what root has written. Their user owns the logs.
    const logs = statSync(join(group.dataDir, 'logs'), { throwIfNoEntry: false })
    if (logs?.uid && statSync(draft).uid === 0) lchownSync(draft, logs.uid, -1)
    place(draft, path)
  } finally {
    rmSync(draft, { force: true })
  }
}
