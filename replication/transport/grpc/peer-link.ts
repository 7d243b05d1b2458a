/**
 * The connection to one peer: one long-lived stream, with a bounded queue. While a frame is being
 * written, messages gather in the queue and leave together in the next frame. When the stream
 * breaks, the queue is dropped and a new stream is opened after a short wait.
 */
import {
  type ChannelOptions,
  type Client,
  type ClientWritableStream,
  connectivityState,
  type Metadata,
} from '@grpc/grpc-js'
import { backoff } from '../../../common/backoff.ts'
import type { HostPort, Member } from '../../../common/host-port.ts'
import { MESSAGE_MAX_BYTES } from '../../../platform/rpc/channel.ts'
import { framedBytes, packFrame } from './frame.ts'

export type PeerLinkOptions = {
  readonly peer: Member
  /**
   * Another address where the peer may be. Both are tried in turn; the peer authenticates itself.
   */
  readonly elsewhere?: HostPort | undefined
  readonly connect: (address: HostPort, options: ChannelOptions) => Client
  readonly path: string
  /** Says who sends to whom. Called for each stream. */
  readonly metadata: () => Metadata
  readonly queueMessagesMax: number
  readonly queueMaxBytes: number
  /** `carried`: something had been written on the stream before it broke. */
  readonly onBroken: (error: Error, carried: boolean) => void
}

const backoffMs = { first: 50, max: 500 }
/** Small, so that a message after a burst of appends does not wait for all of them. */
const frameMaxBytes = 512 * 1024

/**
 * After this time a connection attempt is started anew. The operating system repeats its own
 * attempts at growing intervals, so after a long partition it would take long to notice that the
 * peer is back.
 */
const connectMaxMs = 2_000

/** Notices within 4 s that a peer has vanished without closing the connection. */
const keepalive = { 'grpc.keepalive_time_ms': 2_000, 'grpc.keepalive_timeout_ms': 2_000 }

export class PeerLink {
  readonly #options: PeerLinkOptions
  #addresses: readonly HostPort[]
  #tried = 0
  #client: Client
  #stream: ClientWritableStream<Buffer> | undefined
  #queue: Uint8Array[] = []
  #queueBytes = 0
  /** A frame is on its way to the socket. */
  #writing = false
  #flushDue = false
  #carried = false
  #reopeningsInARow = 0
  #reopening: NodeJS.Timeout | undefined
  #connecting: NodeJS.Timeout | undefined
  #closed = false
  /** Messages dropped because the queue was full. */
  dropped = 0

  constructor(options: PeerLinkOptions) {
    this.#options = options
    const { peer, elsewhere } = options
    this.#addresses = elsewhere === undefined ? [peer] : [peer, elsewhere]
    this.#client = this.#newClient()
    this.#open()
  }

  /**
   * Adds an address that the peer has told this member itself. It is tried in turn with the others.
   * Only the latest such address is kept.
   */
  alsoAt(address: HostPort): void {
    const { peer, elsewhere } = this.#options
    const known = elsewhere === undefined ? [peer] : [peer, elsewhere]
    const same = known.some(({ host, port }) => host === address.host && port === address.port)
    this.#addresses = same ? known : [...known, address]
  }

  leadsTo({ host, port }: Member): boolean {
    const { peer } = this.#options
    return peer.host === host && peer.port === port
  }

  /** Never blocks and never throws. Drops the message when the queue is full. */
  send(message: Uint8Array): void {
    const sizeBytes = framedBytes(message)
    const { queueMessagesMax, queueMaxBytes } = this.#options
    const full =
      this.#queue.length >= queueMessagesMax || this.#queueBytes + sizeBytes > queueMaxBytes
    if (this.#closed || full || sizeBytes > MESSAGE_MAX_BYTES) {
      this.dropped += 1
      return
    }
    this.#queue.push(message)
    this.#queueBytes += sizeBytes
    this.#flushSoon()
  }

  close(): void {
    this.#closed = true
    clearTimeout(this.#reopening)
    clearTimeout(this.#connecting)
    this.#stream?.cancel()
    this.#client.close()
  }

  /** Waits for the end of this turn, so that all messages of one turn share a frame. */
  #flushSoon(): void {
    if (this.#flushDue || this.#writing || this.#stream === undefined) return
    this.#flushDue = true
    queueMicrotask(() => {
      this.#flushDue = false
      this.#flush()
    })
  }

  #flush(): void {
    const stream = this.#stream
    if (this.#writing || stream === undefined || this.#queue.length === 0) return
    this.#writing = true
    stream.write(packFrame(this.#takeBatch()), (error?: Error | null) => {
      if (stream !== this.#stream) return
      this.#writing = false
      if (error) return // The callback of the stream handles it.
      // Without a connection, gRPC keeps the frame and says all the same that it was written.
      if (this.#isConnected()) {
        this.#carried = true
        this.#reopeningsInARow = 0
      }
      this.#flush()
    })
  }

  #takeBatch(): readonly Uint8Array[] {
    let count = 0
    let sizeBytes = 0
    for (const message of this.#queue) {
      sizeBytes += framedBytes(message)
      if (count > 0 && sizeBytes > frameMaxBytes) break
      count += 1
    }
    const batch = this.#queue.splice(0, count)
    for (const message of batch) this.#queueBytes -= framedBytes(message)
    return batch
  }

  #open(): void {
    const { path, metadata } = this.#options
    this.#carried = false
    this.#writing = false
    const stream = this.#client.makeClientStreamRequest(
      path,
      (frame: Buffer) => frame,
      (reply: Buffer) => reply,
      metadata(),
      (error) => {
        if (stream === this.#stream) this.#broken(error ?? new Error('the peer ended the stream'))
      },
    )
    // The callback above gets every error, too. Without this listener one would end the process.
    stream.on('error', () => undefined)
    this.#stream = stream
    this.#connecting = setTimeout(() => this.#requireConnected(stream), connectMaxMs)
    this.#flushSoon()
  }

  #requireConnected(stream: ClientWritableStream<Buffer>): void {
    if (stream !== this.#stream || this.#isConnected()) return
    this.#connectAnew()
    stream.cancel()
  }

  #isConnected(): boolean {
    return this.#client.getChannel().getConnectivityState(false) === connectivityState.READY
  }

  #connectAnew(): void {
    this.#client.close()
    this.#client = this.#newClient()
  }

  #newClient(): Client {
    const { peer, connect } = this.#options
    const address = this.#addresses[this.#tried % this.#addresses.length] ?? peer
    return connect(address, keepalive)
  }

  #broken(error: Error): void {
    const carried = this.#carried
    clearTimeout(this.#connecting)
    this.#stream = undefined
    this.#writing = false
    this.#queue = []
    this.#queueBytes = 0
    if (this.#closed) return
    this.#options.onBroken(error, carried)
    this.#tried += 1
    if (this.#addresses.length > 1) this.#connectAnew()
    this.#reopening = setTimeout(() => this.#open(), backoff(this.#reopeningsInARow, backoffMs))
    this.#reopeningsInARow += 1
  }
}
