/**
 * Bounds what clients can hold of a server with their connections: how many they have open, and how
 * many requests each of them sends at once.
 */
import type { IncomingMessage, RequestListener, Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { LruMap } from '../../../common/lru-map.ts'
import type { Logger } from '../../observability/log.ts'
import { Warnings } from '../../observability/warnings.ts'
import { limitedAddress } from '../rate-limit.ts'
import { ChunkLimit } from './chunks.ts'

export type ConnectionLimits = {
  /** Open connections in total. */
  readonly max: number
  /** Open connections from one address. 0: no limit; many clients may share an address. */
  readonly perAddressMax: number
  /** Proxies have no limit of their own: all their clients share their address. */
  readonly isProxy: (address: string) => boolean
}

/**
 * How many requests a connection may send while one is answered (pipelining). Browsers and proxies
 * send none.
 */
const PIPELINED_MAX = 10
/** How many headers a request may have. Each costs time, and no client needs this many. */
const HEADERS_MAX = 500
/** How long an address gets no new connections after a flood. */
const REFUSE_MS = 5_000
const FLOODS_MAX = 10_000
/** Browsers open up to 6 connections to a server. An address that has no more keeps them. */
const FEW = 6

/** Connections that have had a request, and have none now. Closing them costs a client little. */
class IdleConnections {
  readonly #addressOf = new Map<Socket, string>()
  /** Those that have been idle longest come first. */
  readonly #byAddress = new Map<string, Set<Socket>>()

  add(socket: Socket): void {
    const address = limitedAddress(socket.remoteAddress ?? '')
    this.#addressOf.set(socket, address)
    this.#byAddress.set(address, (this.#byAddress.get(address) ?? new Set()).add(socket))
  }

  /** False if it was not idle. */
  delete(socket: Socket): boolean {
    const address = this.#addressOf.get(socket)
    if (address === undefined) return false
    const sockets = this.#byAddress.get(address)
    sockets?.delete(socket)
    if (sockets?.size === 0) this.#byAddress.delete(address)
    return this.#addressOf.delete(socket)
  }

  closeAll(): void {
    for (const socket of this.#addressOf.keys()) socket.destroy()
  }

  /** False if this address has none. */
  closeOldestOf(address: string): boolean {
    const [oldest] = this.#byAddress.get(address) ?? []
    oldest?.destroy()
    return oldest !== undefined && this.delete(oldest)
  }
}

/** Closes a new connection at once if there are too many. */
export class Connections {
  readonly #limits: ConnectionLimits
  readonly #warnings: Warnings
  /** Without those of proxies. */
  readonly #byAddress = new Map<string, Set<Socket>>()
  readonly #idle = new IdleConnections()
  /** When the last flood from an address was. */
  readonly #floodedAtMs = new LruMap<string, number>(FLOODS_MAX)
  readonly #chunks = new ChunkLimit((socket) =>
    this.#endFlood(socket, 'a request body in too many chunks on one of them'),
  )

  constructor(limits: ConnectionLimits, logger: Pick<Logger, 'warn'>) {
    this.#limits = limits
    this.#warnings = new Warnings(logger)
  }

  limit(server: Server): void {
    const { max, perAddressMax, isProxy } = this.#limits
    let open = 0
    server.maxConnections = max
    server.on('drop', () => {
      this.#warnings.warn('all', { max }, 'refuses connections: too many are open')
    })
    server.on('connection', (socket: Socket) => {
      open += 1
      socket.once('close', () => {
        open -= 1
      })
      // Makes room for the next ones. Clients that are still there connect again. Not
      // closeIdleConnections(): since Node 26 it also closes those that wait for their first request.
      if (open >= max) this.#idle.closeAll()
      const { remoteAddress = '' } = socket
      if (perAddressMax > 0 && !isProxy(remoteAddress))
        this.#admit(socket, limitedAddress(remoteAddress))
      if (open < max) return
      server.getConnections((_error, count) => {
        if (count >= max) this.#closeOneOfMost()
      })
    })
  }

  /** So a few addresses cannot keep others out by holding all connections. */
  #closeOneOfMost(): void {
    let most = new Set<Socket>()
    for (const sockets of this.#byAddress.values()) if (sockets.size > most.size) most = sockets
    if (most.size <= FEW) return
    const [oldest] = most
    oldest?.destroy()
  }

  #admit(socket: Socket, address: string): void {
    const { perAddressMax: max } = this.#limits
    if (performance.now() < (this.#floodedAtMs.get(address) ?? -Infinity) + REFUSE_MS) {
      socket.destroy()
      return
    }
    const sockets = this.#byAddress.get(address) ?? new Set()
    // Idle ones stay for minutes. They must not keep out all others who share their address.
    if (sockets.size >= max && !this.#idle.closeOldestOf(address)) {
      const text = 'refuses connections from an address: too many are open'
      this.#warnings.warn(address, { address, max }, text)
      socket.destroy()
      return
    }
    this.#byAddress.set(address, sockets.add(socket))
    socket.once('close', () => {
      sockets.delete(socket)
      if (sockets.size === 0) this.#byAddress.delete(address)
    })
  }

  /**
   * Answers the requests of a connection one after the other. Node would start all of them at once,
   * thousands if a client wants that, and some versions never close those whose client goes away.
   */
  oneByOne(answer: RequestListener): RequestListener {
    type Exchange = readonly [IncomingMessage, ServerResponse]
    const waitingOn = new WeakMap<Socket, Exchange[]>()
    const begin = (...[request, response]: Exchange): void => {
      const { socket } = request
      response.once('close', () => {
        const next = waitingOn.get(socket)?.shift()
        if (next === undefined) {
          waitingOn.delete(socket)
          if (!socket.destroyed) this.#idle.add(socket)
        }
        // Later, so that other connections have their turn.
        else setImmediate(() => socket.writable && begin(...next))
      })
      answer(request, response)
    }
    return (request, response) => {
      const { socket } = request
      if (request.rawHeaders.length / 2 > HEADERS_MAX) {
        return this.#endFlood(socket, 'a request with too many headers on one of them')
      }
      this.#chunks.watch(request, response)
      const waiting = waitingOn.get(socket)
      const isFirst = !this.#idle.delete(socket) && waiting === undefined
      if (isFirst) socket.once('close', () => this.#idle.delete(socket))
      if (waiting === undefined) {
        waitingOn.set(socket, [])
        begin(request, response)
      } else if (waiting.length < PIPELINED_MAX) waiting.push([request, response])
      else this.#endFlood(socket, 'too many requests at once on one of them')
    }
  }

  /**
   * Node reads 64 KiB at once, which can be 3,000 requests and takes a while even if none of them
   * is answered. So this does not wait until other connections of the address do the same, and
   * refuses new ones for some time.
   */
  #endFlood(socket: Socket, reason: string): void {
    if (socket.destroyed) return
    const address = limitedAddress(socket.remoteAddress ?? '')
    this.#warnings.warn(address, { address }, `closes all connections of an address: ${reason}`)
    this.#floodedAtMs.set(address, performance.now())
    socket.destroy()
    for (const other of this.#byAddress.get(address) ?? []) other.destroy()
  }
}
