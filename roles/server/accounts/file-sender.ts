/**
 * Sends a long file to the holder of a session. Its pieces are made only as the client takes them.
 * If that fails midway, the connection is closed without the last chunk.
 */
import { once } from 'node:events'
import type { Response } from 'express'
import type { Deadline, RequestDeadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { AddressSlots, clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { DOWNLOAD_MAX_MS } from '../../api/request.ts'
import type { Session, Sessions } from '../sessions.ts'
import type { Call } from './password-check.ts'

/** At one server. */
const DOWNLOADS_MAX = 32
const DOWNLOADS_PER_ADDRESS_MAX = 4
const READ_WITHIN_MS = 6_000
/** A client that takes nothing for this long loses its connection. */
const STALLED_AFTER_MS = 60_000
/** Nothing is sent before this much text is there. So most failures still get a problem document. */
const PIECE_LENGTH = 65_536

export type Reader = Session & {
  readonly address: string
  /** The options of a call to a group. Each call has a deadline of its own. */
  withDeadline(): { readonly deadline: RequestDeadline }
}

/** The ending of `name` gives the media type. */
type File = { readonly name: string; readonly text: AsyncIterable<string> }

/** The options of one call to a group. A long file outlasts the deadline of its request. */
export function nextRead<Given extends Deadline>(deadline: Given): { readonly deadline: Given } {
  return { deadline: { ...deadline, atUnixMs: Date.now() + READ_WITHIN_MS } }
}

/** The downloads of one kind at this server. */
export class FileSender {
  readonly #sessions: Sessions
  readonly #subject: string
  readonly #accountIds = new Set<number>()
  readonly #addresses = new AddressSlots(DOWNLOADS_PER_ADDRESS_MAX)

  /** `subject` begins a message: `Your data`. */
  constructor(sessions: Sessions, subject: string) {
    this.#sessions = sessions
    this.#subject = subject
  }

  /** RATE_LIMITED if the account has a download already, or the address too many. OVERLOADED. */
  async send(call: Call, fileFor: (reader: Reader) => File): Promise<void> {
    const { request, response, deadline } = call
    const session = await this.#sessions.check(request, deadline)
    const withDeadline = () => nextRead(deadline)
    const reader = { ...session, address: clientAddressOf(request), withDeadline }
    this.#admit(reader)
    try {
      const { name, text } = fileFor(reader)
      for await (const piece of inPieces(text)) {
        // It keeps the session alive, and notices an account that was erased meanwhile.
        await this.#sessions.check(request, withDeadline().deadline)
        await sendPiece(response, piece, name)
        if (response.destroyed) return
      }
      response.end()
    } finally {
      this.#accountIds.delete(reader.account.id)
      this.#addresses.release(reader.address)
    }
  }

  #admit({ account, address }: Reader): void {
    if (this.#accountIds.has(account.id)) {
      const message = `${this.#subject} is being downloaded already. Wait until that has ended.`
      throw new AppError('RATE_LIMITED', { message })
    }
    if (this.#accountIds.size >= DOWNLOADS_MAX) throw new AppError('OVERLOADED')
    if (!this.#addresses.take(address)) {
      throw new AppError('RATE_LIMITED', {
        message: 'Too many downloads from this address at once',
      })
    }
    this.#accountIds.add(account.id)
  }
}

export async function* inPieces(parts: AsyncIterable<string>): AsyncGenerator<string> {
  let piece = ''
  for await (const part of parts) {
    piece += part
    if (piece.length < PIECE_LENGTH) continue
    yield piece
    piece = ''
  }
  yield piece
}

/** Resolves when the client can take more, or has gone. */
export async function sendPiece(response: Response, text: string, file: string): Promise<void> {
  if (response.destroyed) return
  if (!response.headersSent) {
    response.attachment(file).setHeader('Cache-Control', 'no-store')
    // Otherwise nginx would collect the file on its disk.
    response.setHeader('X-Accel-Buffering', 'no')
    const tooLong = setTimeout(() => response.destroy(), DOWNLOAD_MAX_MS).unref()
    response.once('close', () => clearTimeout(tooLong))
  }
  if (response.write(text)) return
  const done = new AbortController()
  const stalled = setTimeout(() => response.destroy(), STALLED_AFTER_MS)
  await Promise.any(['drain', 'close'].map((event) => once(response, event, done)))
  clearTimeout(stalled)
  done.abort()
}
