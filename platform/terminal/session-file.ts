/**
 * Keeps the sessions of a command line between runs, in files that only their owner can read. There
 * is one for each role, profile and marketplace.
 */
import { createHash } from 'node:crypto'
import { statSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { shallowJsonIn } from '../../common/json.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import { namesOrNone, readOrEmpty } from '../missing-files.ts'
import { removeState, writeState } from './state-folder.ts'

/** A file that names none is of version 1. */
export const sessionFileVersion = 2

/** What the buyer has seen of a cart, as the versions that the server gave. */
export type ShownCart = { readonly version: string; readonly pricesVersion: string }

export type StoredSession = {
  readonly token: string
  readonly username: string
  /** The currency of the marketplace. */
  readonly currency?: string
  readonly shownCart?: ShownCart
}

export type SessionFileOptions = {
  readonly folder: string
  readonly role: 'seller' | 'buyer'
  /** Servers come and go. Lists that have one in common belong to the same marketplace. */
  readonly servers: readonly string[]
  readonly profile: string
  /** Called when the session cannot be stored. It is then known to this process only. */
  readonly onWriteError?: (error: unknown) => void
}

/** `servers`: those of the login. */
type Stored = StoredSession & { readonly servers: readonly string[]; readonly version?: number }
type Found = { readonly path: string; readonly session: Stored }

export class SessionFile {
  /** Of the next login. */
  readonly path: string
  /** Where 0.1.0 kept a login at exactly these servers. Such a file does not list them. */
  readonly #formerPath: string
  readonly #options: SessionFileOptions
  #unwritten: StoredSession | undefined

  constructor(options: SessionFileOptions) {
    this.#options = options
    const { folder, role, servers, profile } = options
    const hash = createHash('sha256').update(servers.join(',')).digest('hex').slice(0, 12)
    this.path = join(folder, `${this.#namePrefix()}${hash}.json`)
    this.#formerPath = join(folder, `${role}-${hash}-${encodeURIComponent(profile)}.json`)
  }

  /** Undefined also if the file is damaged. The user then logs in again. Throws NewerData. */
  read(): StoredSession | undefined {
    return this.#unwritten ?? this.#find()[0]?.session
  }

  /** Stores a new session instead of the one before. */
  write(session: StoredSession): void {
    const replaced = this.#find()
    try {
      storeAt(this.path, { ...session, servers: this.#options.servers })
      this.#unwritten = undefined
    } catch (error) {
      this.#unwritten = session
      this.#options.onWriteError?.(error)
    }
    // Also if the new one is not stored: the next command must not continue an old one.
    for (const { path } of replaced) {
      if (path !== this.path || this.#unwritten !== undefined) removeState(path)
    }
  }

  /** Has no effect when another session has replaced the one of this token. */
  saveShownCart(token: string | undefined, { version, pricesVersion }: ShownCart): void {
    const shownCart = { version, pricesVersion }
    const found = this.#find().find(({ session }) => session.token === token)
    if (found === undefined || isDeepStrictEqual(found.session.shownCart, shownCart)) return
    try {
      storeAt(found.path, { ...found.session, shownCart })
    } catch {
      // The session stays. Whoever buys is told to look at the cart again.
    }
  }

  /** Removes the session, unless another one has replaced it. */
  removeIfOf(token: string): void {
    if (this.#unwritten?.token === token) this.#unwritten = undefined
    for (const { path, session } of this.#find()) if (session.token === token) removeState(path)
  }

  /** An encoded profile has no @, so no other profile has the same prefix. */
  #namePrefix(): string {
    const { role, profile } = this.#options
    return `${role}-${encodeURIComponent(profile)}@`
  }

  /** The sessions in this marketplace. There are several after logins at single servers. */
  #find(): Found[] {
    const { folder, servers } = this.#options
    return namesOrNone(folder)
      .filter((name) => name.startsWith(this.#namePrefix()) && name.endsWith('.json'))
      .map((name) => join(folder, name))
      .concat(this.#formerPath)
      .flatMap((path) => {
        const stored = storedAt(path)
        const session = stored && path === this.#formerPath ? { ...stored, servers } : stored
        if (!session?.servers?.some((server) => servers.includes(server))) return []
        const usedAtMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
        return [{ path, session, usedAtMs }]
      })
      .sort((a, b) => b.usedAtMs - a.usedAtMs)
  }
}

function storedAt(path: string): Stored | undefined {
  const stored: Partial<Stored> = Object(shallowJsonIn(readOrEmpty(path)))
  const { version, token, username, servers = [] } = stored
  refuseNewer(path, { found: Number(version) || 1, known: sessionFileVersion })
  const isWhole = typeof token === 'string' && typeof username === 'string'
  return isWhole && Array.isArray(servers) ? (stored as Stored) : undefined
}

function storeAt(path: string, session: Stored): void {
  writeState(path, `${JSON.stringify({ ...session, version: sessionFileVersion })}\n`)
}
