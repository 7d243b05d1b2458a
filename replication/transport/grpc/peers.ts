/**
 * The transport over gRPC. Each member opens one stream to each other member and sends on it. It
 * receives on the streams that the others open, through a service on the replica's gRPC server.
 */
import {
  Metadata,
  type ServerReadableStream,
  type sendUnaryData,
  type ServiceDefinition,
  status,
} from '@grpc/grpc-js'
import { assert } from '../../../common/assert.ts'
import { formatHostPort, type HostPort, type Member } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import type { Random } from '../../../common/random.ts'
import { roles } from '../../../platform/secrets/cluster-secret.ts'
import type { Logger } from '../../../platform/observability/log.ts'
import { createClient } from '../../../platform/rpc/channel.ts'
import { handshakeProblem } from '../../../platform/rpc/errors.ts'
import type { RpcService } from '../../../platform/rpc/authorization.ts'
import { Warnings } from '../../../platform/observability/warnings.ts'
import type { Suspect, Transport } from '../../ports.ts'
import { probeForRefusal } from '../refusals.ts'
import { unpackFrame } from './frame.ts'
import { PeerLink } from './peer-link.ts'
import { PeerLinks } from './peer-links.ts'
import { readStreamEnds, type StreamEnds, streamMetadata } from './stream-ends.ts'

const streamPath = '/agora.raft.v1.Peers/Stream'

const raw = { serialize: (bytes: Buffer) => bytes, deserialize: (bytes: Buffer) => bytes }

/** The stream carries frames (frame.ts), not protobuf messages. */
export const peersDefinition: ServiceDefinition = {
  Stream: {
    path: streamPath,
    requestStream: true,
    responseStream: false,
    requestSerialize: raw.serialize,
    requestDeserialize: raw.deserialize,
    responseSerialize: raw.serialize,
    responseDeserialize: raw.deserialize,
  },
}

export type GrpcPeersOptions = {
  readonly self: MemberId
  /** All members, this one included, with the addresses of their gRPC servers. */
  readonly members: readonly Member[]
  /** Tells groups apart that share a secret. */
  readonly group: string
  /** CLUSTER_SECRET. */
  readonly secret: string
  readonly logger: Pick<Logger, 'warn' | 'info'>
  /** The queue for one peer. Messages beyond it are dropped. */
  readonly queueMessagesMax?: number
  readonly queueMaxBytes?: number
  /** How long the stream to a member that is no peer stays open after the last message. */
  readonly strangerIdleMs?: number
  /** For drills: drops this share of the messages. */
  readonly loss?: { readonly share: number; readonly random: Random }
}

/** The most streams that members outside of the group may open here, to look for their group. */
const strangersMax = 32

type Receive = (from: MemberId, message: Uint8Array) => void
type EndStream = (code: status, details: string) => void

export class GrpcPeers implements Transport {
  /** Must be served by the gRPC server at this member's address. */
  readonly service: RpcService
  readonly #options: GrpcPeersOptions
  readonly #ownAddress: HostPort
  readonly #links: PeerLinks
  /** The latest stream of each peer. An older one is dead, even if that was not noticed yet. */
  readonly #incoming = new Map<MemberId, EndStream>()
  readonly #warnings: Warnings
  #receive: Receive | undefined
  #suspect: Suspect | undefined
  #closed = false

  constructor(options: GrpcPeersOptions) {
    this.#options = options
    const { group, members, self, logger } = options
    this.#warnings = new Warnings(logger)
    const own = members.find(({ id }) => id === self)
    assert(own !== undefined, 'a member knows its own address')
    this.#ownAddress = own
    const { strangerIdleMs } = options
    this.#links = new PeerLinks({ open: (peer) => this.#link(peer), strangerIdleMs })
    this.service = {
      definition: peersDefinition,
      implementation: {
        Stream: (call: ServerReadableStream<Buffer, Buffer>, end: sendUnaryData<Buffer>) =>
          this.#accept(call, end),
      },
      callers: roles.filter((role) => role === group),
      endStreams: () => this.#endIncoming(),
    }
    this.setPeers(members.filter((peer) => peer.id !== self))
  }

  setPeers(peers: readonly Member[]): void {
    this.#links.setPeers(peers)
  }

  send(to: MemberId, message: Uint8Array): void {
    if (!this.#isLost()) this.#links.to(to)?.send(message)
  }

  broadcast(message: Uint8Array): void {
    for (const peer of this.#links.peers) this.send(peer, message)
  }

  onMessage(receive: Receive): void {
    this.#receive = receive
  }

  onSuspect(suspect: Suspect): void {
    this.#suspect = suspect
  }

  async close(): Promise<void> {
    this.#closed = true
    this.#links.close()
    this.#endIncoming()
  }

  #endIncoming(): void {
    for (const end of this.#incoming.values()) end(status.UNAVAILABLE, 'this member is stopping')
    this.#incoming.clear()
  }

  #link(peer: Member): PeerLink {
    const { self, group, secret, logger } = this.#options
    const { queueMessagesMax, queueMaxBytes } = this.#options
    const ends = { group, from: self, to: peer.id, address: this.#ownAddress }
    return new PeerLink({
      peer,
      elsewhere: this.#configuredElsewhere(peer),
      connect: (at, options) => createClient(at, { secret, group }, options),
      path: streamPath,
      metadata: () => streamMetadata(ends),
      queueMessagesMax: queueMessagesMax ?? 8_192,
      queueMaxBytes: queueMaxBytes ?? 8 * 1024 * 1024,
      onBroken: (error, carried) => {
        // Logs lost peers, not the attempts to reach one that is down.
        if (carried) logger.info({ err: error, peer: peer.id }, 'the stream to a peer has broken')
        const problem = handshakeProblem(error.message)
        if (problem !== undefined) this.#warn(formatHostPort(peer), `not a peer: ${problem}`)
      },
    })
  }

  /**
   * The address of this peer in the configuration of this process, if it differs from the one that
   * the group knows. Either may be outdated: the whole group may have moved, or just this peer.
   */
  #configuredElsewhere(peer: Member): Member | undefined {
    const configured = this.#options.members.find(({ id }) => id === peer.id)
    const same = configured?.host === peer.host && configured.port === peer.port
    return same ? undefined : configured
  }

  #accept(call: ServerReadableStream<Buffer, Buffer>, answer: sendUnaryData<Buffer>): void {
    let open = true
    const end: EndStream = (code, details) => {
      if (!open) return
      open = false
      answer({ code, details })
    }
    const ends = readStreamEnds(call.metadata)
    const refusal = ends === undefined ? 'it does not say who it is' : this.#refusal(ends)
    if (ends === undefined || refusal !== undefined) {
      this.#warn(call.getPeer(), `refused the stream of a peer: ${refusal}`)
      end(status.FAILED_PRECONDITION, refusal ?? '')
      return
    }
    // Until it has the headers of an answer, gRPC keeps what it has sent, even without retries.
    call.sendMetadata(new Metadata())
    const { from, address } = ends
    this.#links.heardFrom({ id: from, ...address })
    this.#incoming.get(from)?.(status.ABORTED, 'the peer has opened a newer stream')
    this.#incoming.set(from, end)
    const forget = (): void => {
      if (this.#incoming.get(from) !== end) return
      this.#incoming.delete(from)
      this.#suspect?.(from, 'closed')
      // A second process with this id, at another address, says nothing about the real member.
      if (!this.#links.isPeerAt({ id: from, ...address })) return
      probeForRefusal(address, () => this.#suspect?.(from, 'refused'))
    }
    call.on('data', (frame: Buffer) => {
      if (open) this.#take(from, frame, end)
    })
    call.on('end', () => {
      forget()
      end(status.OK, 'the peer has ended the stream')
    })
    call.on('cancelled', () => {
      open = false
      forget()
    })
    call.on('error', forget)
  }

  #refusal(ends: StreamEnds): string | undefined {
    const { group, self } = this.#options
    if (this.#closed) return 'this member is stopping'
    if (ends.group !== group) return `it is meant for group ${ends.group}, but this is ${group}`
    if (ends.to !== self) {
      return `it is meant for member ${ends.to}, but this is ${self}: compare the configured members`
    }
    if (ends.from === self) return `a second process runs as member ${self}: stop one of them`
    const isKnown = this.#links.peers.has(ends.from) || this.#incoming.has(ends.from)
    if (!isKnown && this.#strangers() >= strangersMax)
      return `${strangersMax} unknown members are connected already`
    return undefined
  }

  #strangers(): number {
    return [...this.#incoming.keys()].filter((id) => !this.#links.peers.has(id)).length
  }

  #take(from: MemberId, frame: Buffer, end: EndStream): void {
    let messages: readonly Uint8Array[]
    try {
      messages = unpackFrame(frame)
    } catch (error) {
      this.#warn(`member ${from}`, `cannot read a frame of a peer: ${String(error)}`)
      end(status.INVALID_ARGUMENT, 'a frame cannot be read')
      return
    }
    if (this.#closed) return
    for (const message of messages) this.#receive?.(from, message)
  }

  #isLost(): boolean {
    const { loss } = this.#options
    return loss !== undefined && loss.share > 0 && loss.random.next() < loss.share
  }

  /** A misconfigured peer tries for ever. */
  #warn(source: string, text: string): void {
    this.#warnings.warn(`${source.replace(/:\d+$/, '')} ${text}`, { source }, text)
  }
}
