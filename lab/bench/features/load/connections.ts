/**
 * A minimal HTTP client on raw sockets. A load generator shares the processor with what it measures,
 * and an ordinary client costs more than the refusals that it would count.
 */
import { connect, type Socket } from 'node:net'
import process from 'node:process'

/** Instead of a status: the client has given up, or the connection has ended. */
export const NO_ANSWER = 0

/** Instead of a status: the call was not sent, because its client waits for a Retry-After. */
export const HELD_BACK = 1

export type OnAnswer = (status: number, retryAfterSeconds?: number) => void

/** Servers limit the connections of each address. Only Linux has more than one for loopback. */
const addresses = process.platform === 'linux' ? 250 : 0
/** For each server. Four times as many still fit the usual limit on open files. */
const openMax = 4_000
const openedAtOnce = 100
const probe = 'GET /livez HTTP/1.1\r\nHost: agora\r\n\r\n'
const readBuffer = Buffer.alloc(65_536)

type Bytes = Uint8Array | string
type Call = { readonly sentAtMs: number; readonly onAnswer: OnAnswer }

const headerIn = (text: string, header: RegExp): number => Number(header.exec(text)?.[1] ?? 0)

/** One request at a time. It understands only answers with a Content-Length, or without a body. */
class Connection {
  readonly socket: Socket
  call: Call | undefined
  #head = ''
  #status = NO_ANSWER
  #retryAfterSeconds = 0
  #bodyBytesLeft = 0

  constructor(server: URL, number: number, onAnswer: OnAnswer) {
    const callback = (length: number): boolean => {
      if (this.#read(length)) onAnswer(this.#status, this.#retryAfterSeconds)
      return true
    }
    this.socket = connect({
      host: server.hostname,
      port: Number(server.port),
      ...(addresses > 0 && { localAddress: `127.0.1.${1 + (number % addresses)}` }),
      noDelay: true,
      onread: { buffer: readBuffer, callback },
    })
    // 'close' follows.
    this.socket.on('error', () => undefined)
  }

  /** True when the answer is complete. */
  #read(length: number): boolean {
    if (this.#bodyBytesLeft > 0) {
      this.#bodyBytesLeft -= length
      return this.#bodyBytesLeft === 0
    }
    const text = this.#head + readBuffer.toString('latin1', 0, length)
    const headEnd = text.indexOf('\r\n\r\n')
    this.#head = headEnd < 0 ? text : ''
    if (headEnd < 0) return false
    const bodyBytes = headerIn(text, /\r\nContent-Length: (\d+)/i)
    this.#status = Number(text.slice(9, 12))
    this.#retryAfterSeconds = this.#status === 503 ? headerIn(text, /\r\nRetry-After: (\d+)/) : 0
    this.#bodyBytesLeft = headEnd + 4 + bodyBytes - text.length
    return this.#bodyBytesLeft === 0
  }
}

/** The connections to one server. It opens another one whenever all are busy. */
export class Connections {
  readonly #server: URL
  readonly #open = new Set<Connection>()
  readonly #idle: Connection[] = []
  #opened = 0

  constructor(server: string) {
    this.#server = new URL(server)
  }

  send(request: Bytes, onAnswer: OnAnswer): void {
    this.#sendOn(this.#takeIdle() ?? this.#connect(), request, onAnswer)
  }

  /** Opens connections until there are so many, and waits until the server has accepted them. */
  async open(count: number): Promise<void> {
    for (let left = count - this.#open.size; left > 0; left -= openedAtOnce) {
      const one = () => new Promise((answered) => this.#sendOn(this.#connect(), probe, answered))
      await Promise.all(Array.from({ length: Math.min(left, openedAtOnce) }, one))
    }
  }

  /** As clients do it: closes the connection of each call that has waited for so long. */
  giveUpAfter(timeoutMs: number): void {
    const beforeMs = performance.now() - timeoutMs
    for (const { call, socket } of this.#open) {
      if (call !== undefined && call.sentAtMs < beforeMs) socket.destroy()
    }
  }

  close(): void {
    for (const { socket } of this.#open) socket.destroy()
  }

  #sendOn(connection: Connection | undefined, request: Bytes, onAnswer: OnAnswer): void {
    if (connection === undefined) {
      setImmediate(onAnswer, NO_ANSWER)
      return
    }
    connection.call = { sentAtMs: performance.now(), onAnswer }
    connection.socket.write(request)
  }

  #takeIdle(): Connection | undefined {
    let connection = this.#idle.pop()
    while (connection?.socket.destroyed) connection = this.#idle.pop()
    return connection
  }

  #connect(): Connection | undefined {
    if (this.#open.size >= openMax) return undefined
    const end: OnAnswer = (status, retryAfterSeconds) => {
      const { call } = connection
      connection.call = undefined
      call?.onAnswer(status, retryAfterSeconds)
    }
    this.#opened += 1
    const connection = new Connection(this.#server, this.#opened, (status, afterSeconds) => {
      this.#idle.push(connection)
      end(status, afterSeconds)
    })
    connection.socket.once('close', () => {
      this.#open.delete(connection)
      end(NO_ANSWER)
    })
    this.#open.add(connection)
    return connection
  }
}
