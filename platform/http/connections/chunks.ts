/**
 * Notices request bodies that come in too many chunks (RFC 9112, section 7.1). Tiny chunks take so
 * long to parse that a few hundred connections could keep a server busy with them.
 */
import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'

/** How many chunks a request body may have. */
const CHUNKS_MAX = 1_000
/** Each chunk adds its size, in up to four digits, and two line ends to the body. */
const FRAMING_MAX_BYTES = CHUNKS_MAX * 8
/** For the method, the version, and the spaces that Node removes from headers. */
const HEAD_EXTRA_BYTES = 200
/** How often a body is checked until it is complete. */
const CHECK_INTERVAL_MS = 100

/**
 * Node does not say how many chunks it has parsed, so this looks for two signs of a flood:
 *
 * - Node hands over the body in too many parts. Older versions begin a new part for each chunk.
 * - The connection has read much more than the heads and bodies of its requests. This also works
 *   with Node 26.15, which joins all chunks that it has read at once into one part.
 */
export class ChunkLimit {
  readonly #onFlood: (socket: Socket) => void
  /** How much each connection may have read, given its requests so far. */
  readonly #allowedBytes = new WeakMap<Socket, number>()

  /** `onFlood` may be called several times for one connection. */
  constructor(onFlood: (socket: Socket) => void) {
    this.#onFlood = onFlood
  }

  /** Call it for every request, as soon as its head has arrived. */
  watch(request: IncomingMessage, response: ServerResponse): void {
    const { socket, headers } = request
    const isChunked = headers['transfer-encoding'] !== undefined
    // The request cannot begin beyond what has been read. So unused allowance does not pile up.
    const beforeBytes = Math.min(this.#allowed(socket), socket.bytesRead)
    const moreBytes = isChunked ? FRAMING_MAX_BYTES : Number(headers['content-length'] ?? 0)
    this.#allowedBytes.set(socket, beforeBytes + headBytesOf(request) + moreBytes)
    if (!isChunked) return
    this.#watchBody(request)
    // If nobody has begun to read the body when the answer is sent, Node parses the rest without
    // handing it over. Then its parts could not be counted.
    request.read(0)
    response.once('close', () => request.resume())
  }

  #allowed(socket: Socket): number {
    return this.#allowedBytes.get(socket) ?? 0
  }

  /**
   * Bytes that the socket has read but Node has not yet parsed would look like a flood. So they
   * are checked only when the socket has read more, or in a later turn of the event loop.
   */
  #watchBody(request: IncomingMessage): void {
    const { socket } = request
    let [parts, readBytes] = [0, 0]
    const check = (): void => {
      if (readBytes > this.#allowed(socket)) this.#onFlood(socket)
    }
    // Node calls push() for each part, also before anybody reads the body.
    const push = request.push.bind(request)
    request.push = (part: Buffer | null, encoding) => {
      if (socket.bytesRead !== readBytes) {
        check()
        readBytes = socket.bytesRead
        setImmediate(check)
      }
      // The first part of each read is not counted: it may be the rest of a chunk.
      else if (part !== null) parts += 1
      this.#allowedBytes.set(socket, this.#allowed(socket) + (part?.length ?? 0))
      if (parts > CHUNKS_MAX) this.#onFlood(socket)
      return !socket.destroyed && push(part, encoding)
    }
    // The size of a chunk can begin with any number of zeros. Then no part arrives at all.
    const checkUntilComplete = (): void => {
      if (request.complete || socket.destroyed) return
      readBytes = socket.bytesRead
      check()
      setTimeout(checkUntilComplete, CHECK_INTERVAL_MS).unref()
    }
    setImmediate(checkUntilComplete)
  }
}

/** At least as many bytes as the head of an ordinary client had. */
function headBytesOf({ url = '', rawHeaders }: IncomingMessage): number {
  return rawHeaders.reduce((bytes, text) => bytes + text.length + 2, url.length + HEAD_EXTRA_BYTES)
}
