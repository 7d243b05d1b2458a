/**
 * IP multicast for messages to all members: one datagram instead of one for each. Whether a
 * network delivers multicast shows only when something arrives. So members get challenges by
 * multicast, and those that have not responded lately get unicast instead.
 *
 * All members on one machine share the group's port, each on a second socket that is bound to the
 * group's address. Unicast arrives at each member's own port as before.
 */
import { randomBytes } from 'node:crypto'
import { createSocket, type RemoteInfo, type Socket } from 'node:dgram'
import { messageOf } from '../../../common/errors.ts'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import { nonceBytes } from './frame.ts'
import { bind, growBuffers } from './sockets.ts'

/** How often the group is challenged, while there is something to send. */
const challengeEveryMs = 1_000
/** How long a response counts: two in a row may be lost. */
const responseKeptMs = 3_500

export type MulticastOptions = {
  readonly group: HostPort
  /** The IPv4 socket for unicast. It also sends to the group, through the same interface. */
  readonly sender: Socket | undefined
  readonly nowMs: () => number
  readonly receive: (datagram: Buffer, source: RemoteInfo) => void
  readonly report: (err: Error) => void
}

export class Multicast {
  readonly group: HostPort
  readonly #socket: Socket
  readonly #nowMs: () => number
  readonly #respondedMs = new Map<number, number>()
  #nonce = randomBytes(nonceBytes)
  #challengedMs = -Infinity

  /** Rejects if the system does not let this process join the group. */
  static async open(options: MulticastOptions): Promise<Multicast> {
    const { group, sender, receive, report } = options
    const interfaceAddress = sender?.address().address
    try {
      if (sender === undefined || interfaceAddress === undefined) {
        throw new Error('this member has an IPv6 address')
      }
      sender.setMulticastInterface(interfaceAddress)
      // Only on the local network, and also to other members on this machine.
      sender.setMulticastTTL(1)
      sender.setMulticastLoopback(true)
      const socket = createSocket({ type: 'udp4', reuseAddr: true })
      await bind(socket, { host: group.host, port: group.port })
      try {
        socket.addMembership(group.host, interfaceAddress)
      } catch (error) {
        socket.close()
        throw error
      }
      growBuffers(socket)
      socket.on('message', receive)
      socket.on('error', report)
      return new Multicast(socket, options)
    } catch (cause) {
      const reason = messageOf(cause)
      throw new Error(
        `cannot join GROUP_MULTICAST ${formatHostPort(group)} on ${interfaceAddress ?? 'IPv6'}: ${reason}`,
        { cause },
      )
    }
  }

  private constructor(socket: Socket, { group, nowMs }: MulticastOptions) {
    this.#socket = socket
    this.group = group
    this.#nowMs = nowMs
  }

  /** Whether multicast has lately arrived at `member`. */
  reaches(member: number): boolean {
    return this.#nowMs() - (this.#respondedMs.get(member) ?? -Infinity) < responseKeptMs
  }

  /** The nonce to send to the group now. Undefined: the last one was sent a moment ago. */
  challenge(): Uint8Array | undefined {
    if (this.#nowMs() - this.#challengedMs < challengeEveryMs) return undefined
    this.#challengedMs = this.#nowMs()
    this.#nonce = randomBytes(nonceBytes)
    return this.#nonce
  }

  /** Only the latest nonce counts. */
  responded(member: number, nonce: Uint8Array): void {
    if (this.#nonce.equals(nonce)) this.#respondedMs.set(member, this.#nowMs())
  }

  /** The member has restarted, and may not have joined. The next broadcast challenges it again. */
  forget(member: number): void {
    this.#respondedMs.delete(member)
    this.#challengedMs = -Infinity
  }

  close(): Promise<void> {
    return new Promise((resolve) => this.#socket.close(() => resolve()))
  }
}
