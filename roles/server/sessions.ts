/**
 * Sessions of sellers and buyers. A session token is 256 random bits that only the client keeps.
 * The customers group stores its SHA-256 and decides whether the session has expired.
 */
import { hash as hashOnce, randomBytes } from 'node:crypto'
import type { Request } from 'express'
import { assert } from '../../common/assert.ts'
import type { RequestDeadline } from '../../common/deadline.ts'
import { AppError, errorTable } from '../../common/errors.ts'
import { LruMap } from '../../common/lru-map.ts'
import { type Account__Output, SESSION_LEASE_MS } from '../../db-customers/api.ts'
import { type Clocks, elapsedMs, type Moment, momentOf, realClocks } from '../../platform/moment.ts'
import { type Customers, unkeyedContext } from './groups.ts'

export type Role = 'SELLER' | 'BUYER'

export type Session = {
  readonly account: Account__Output
  readonly tokenHash: Buffer
  readonly idleTimeoutSeconds: number
}

/** What the customers group needs to check the session as part of a command. */
export type SessionHolder = { readonly accountId: number; readonly tokenHash: Buffer }

type CheckAndRead = <T>(
  request: Request,
  deadline: RequestDeadline,
  read: (accountId: number) => Promise<T>,
) => Promise<T>

/**
 * Each method rejects with UNAUTHENTICATED or SESSION_EXPIRED when the session is not valid, and
 * counts as activity in the session. Use the last two where the customers group checks the session
 * anyway: they save a call.
 */
export type Sessions = {
  readonly role: Role
  check(request: Request, deadline: RequestDeadline): Promise<Session>
  /**
   * Cheaper, but it may be a moment out of date. A command must follow within two minutes, to check
   * the session and record the activity.
   */
  glance(request: Request, deadline: RequestDeadline): Promise<Session>
  /**
   * Checks the session, and at the same time reads something else. The read waits for the check if
   * this server does not know the token, or already reads for it. So a session that has ended
   * causes at most one more read at each server, however many requests come at once.
   */
  checkAndRead: CheckAndRead
  /** The same, only for what anybody may read. It relies on a recent check (docs/internals/decisions/0060). */
  browse: CheckAndRead
  /** For a query that looks the session up and says whether its activity needs to be recorded. */
  query<T extends { readonly needsTouch: boolean }>(
    request: Request,
    deadline: RequestDeadline,
    query: (tokenHash: Buffer) => Promise<T>,
  ): Promise<T>
  /** For a command that checks the session and records the activity (docs/internals/decisions/0017). */
  command<T extends { readonly replayed: boolean }>(
    request: Request,
    deadline: RequestDeadline,
    command: (holder: SessionHolder) => Promise<T>,
  ): Promise<T>
}

/** `leasedAt`: when the latest check for browsing began. */
type KnownToken = { readonly accountId: number; leasedAt?: Moment }

/** A `ReadContext` that spares the barrier. */
type Hurry = { readonly local: true } | { readonly leaseMs: number }
type Manner = { readonly hurry?: Hurry; readonly isCommandNext?: boolean }

/** Each entry takes some 200 bytes. */
const TOKENS_MAX = 20_000
/** A session with so much time left lasts until the command after a glance. */
const GLANCE_COVERS_MS = 120_000

/** The check that a request has had, so that sessionOf() need not repeat it. */
export const checkedSessions = new WeakMap<Request, Promise<Session>>()

export function createSessions(
  customers: Customers,
  role: Role,
  clocks: Clocks = realClocks,
): Sessions {
  /** By token hash. A token always belongs to the same account, but its session may have ended. */
  const tokens = new LruMap<string, KnownToken>(TOKENS_MAX)
  const keyOf = (tokenHash: Buffer): string => tokenHash.toString('latin1')
  /** The tokens for which a read has started before their session was checked. */
  const readingEarly = new Set<string>()

  /**
   * Forgets the token once its session has ended. Otherwise its holder could go on making the
   * groups work: each further request would start a read, or send a command through the log.
   */
  async function forgetIfEnded<T>(hash: Buffer, call: Promise<T>): Promise<T> {
    try {
      return await call
    } catch (error) {
      if (hasEnded(error)) tokens.delete(keyOf(hash))
      throw error
    }
  }

  async function lookUp(
    hash: Buffer,
    deadline: RequestDeadline,
    { hurry, isCommandNext = false }: Manner = {},
  ): Promise<Session> {
    const request = { context: hurry ?? { local: false }, role, tokenHash: hash }
    const reply = await forgetIfEnded(hash, customers.checkSession(request, { deadline }))
    const { account, idleTimeoutSeconds, lastActivityMs } = reply
    assert(account !== null, 'a session has an account')
    // The command records the activity, so a second write is needed only if the session may end
    // first. If this clock is wrong, the group still decides when it ends.
    const leftMs = lastActivityMs + idleTimeoutSeconds * 1_000 - clocks.nowUnixMs()
    if (!isCommandNext || leftMs < GLANCE_COVERS_MS) await recordActivity(hash, reply, deadline)
    // Not before: only recording the activity shows whether the session has expired.
    tokens.set(keyOf(hash), tokens.get(keyOf(hash)) ?? { accountId: account.id })
    return { account, tokenHash: hash, idleTimeoutSeconds }
  }
  /** By token hash. Requests that come at the same time share a write. */
  const recording = new Map<string, Promise<unknown>>()
  /** This is an ordered write, so the group asks for it only from time to time. */
  async function recordActivity(
    hash: Buffer,
    { needsTouch }: { readonly needsTouch: boolean },
    deadline: RequestDeadline,
  ): Promise<void> {
    if (!needsTouch) return
    const key = keyOf(hash)
    const context = unkeyedContext()
    const touching =
      recording.get(key) ?? customers.touchSession({ context, role, tokenHash: hash }, { deadline })
    recording.set(key, touching)
    await forgetIfEnded(
      hash,
      touching.finally(() => recording.delete(key)),
    )
  }
  async function lookUpIn(
    manner: Manner,
    hash: Buffer,
    deadline: RequestDeadline,
  ): Promise<Session> {
    try {
      return await lookUp(hash, deadline, manner)
    } catch (error) {
      // The replica may not know a new session yet.
      if (!(error instanceof AppError && error.code === 'UNAUTHENTICATED')) throw error
      return await lookUp(hash, deadline)
    }
  }
  /**
   * A local read is enough to find the account, because the command that follows checks the
   * session.
   */
  const glance = (hash: Buffer, deadline: RequestDeadline): Promise<Session> =>
    lookUpIn({ hurry: { local: true }, isCommandNext: true }, hash, deadline)

  async function lease(hash: Buffer, deadline: RequestDeadline): Promise<Session> {
    const beganAt = momentOf(clocks)
    const session = await lookUpIn({ hurry: { leaseMs: SESSION_LEASE_MS } }, hash, deadline)
    const known = tokens.get(keyOf(hash))
    if (known !== undefined) known.leasedAt = beganAt
    return session
  }

  async function readBeside<T>(
    session: Promise<Session>,
    key: string,
    read: (accountId: number) => Promise<T>,
  ): Promise<T> {
    const known = tokens.get(key)
    if (known === undefined || readingEarly.has(key)) return await read((await session).account.id)
    readingEarly.add(key)
    // A failed read counts only when the session is valid. Until then nothing handles its
    // rejection, which would end the process.
    const reading = Promise.resolve(known.accountId).then(read)
    reading.catch(() => undefined)
    await session.finally(() => readingEarly.delete(key))
    return await reading
  }
  const hashIn = (request: Request): Buffer => tokenHash(bearerToken(request))
  return {
    role,
    async check(request, deadline) {
      return await lookUp(hashIn(request), deadline)
    },
    glance: async (request, deadline) => await glance(hashIn(request), deadline),
    async checkAndRead(request, deadline, read) {
      const hash = hashIn(request)
      const session = lookUp(hash, deadline)
      checkedSessions.set(request, session)
      return await readBeside(session, keyOf(hash), read)
    },
    async browse(request, deadline, read) {
      const hash = hashIn(request)
      const key = keyOf(hash)
      const known = tokens.get(key)
      const ageMs = known?.leasedAt ? elapsedMs(known.leasedAt, momentOf(clocks)) : Infinity
      if (known !== undefined && ageMs < SESSION_LEASE_MS) return await read(known.accountId)
      return await readBeside(lease(hash, deadline), key, read)
    },
    async query(request, deadline, query) {
      const hash = hashIn(request)
      const found = await forgetIfEnded(hash, query(hash))
      await recordActivity(hash, found, deadline)
      return found
    },
    async command(request, deadline, command) {
      const hash = hashIn(request)
      const accountId =
        tokens.get(keyOf(hash))?.accountId ?? (await glance(hash, deadline)).account.id
      try {
        const outcome = await forgetIfEnded(hash, command({ accountId, tokenHash: hash }))
        // The stored outcome says that the session was valid at the first request, not that it
        // still is.
        if (outcome.replayed) await lookUp(hash, deadline)
        return outcome
      } catch (error) {
        if (isRefusal(error)) await lookUp(hash, deadline)
        throw error
      }
    },
  }
}

/** 43 characters of base64url. */
export function newToken(): string {
  return randomBytes(32).toString('base64url')
}

export function tokenHash(token: string): Buffer {
  return hashOnce('sha256', token, 'buffer')
}

/** The token in the Authorization header. UNAUTHENTICATED when there is none. */
export function bearerToken(request: Pick<Request, 'headers'>): string {
  const header = request.headers.authorization
  if (header === undefined) throw new AppError('UNAUTHENTICATED')
  const token = /^Bearer +([A-Za-z0-9_-]{43})$/i.exec(header)?.[1]
  if (token === undefined) {
    throw new AppError('UNAUTHENTICATED', { message: 'This is not a session token. Log in first.' })
  }
  return token
}

export function hasEnded(error: unknown): boolean {
  return error instanceof AppError && errorTable[error.code].http === 401
}

/**
 * The command was refused for another reason than the session. Then it has recorded no activity,
 * and the refusal may be the stored outcome of an earlier request.
 */
function isRefusal(error: unknown): boolean {
  return error instanceof AppError && errorTable[error.code].http < 500 && !hasEnded(error)
}
