/** The connections of one client: one to each member of its group that serves calls. */
import type { Client } from '@grpc/grpc-js'
import type { Logger } from 'pino'
import { assert } from '../../../common/assert.ts'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { CallStream } from '../call-stream.ts'
import { createClient, MESSAGE_MAX_BYTES, type RpcClientOptions } from '../channel.ts'
import type { Replica, Replicas } from '../replicas.ts'
import { knownMembers, membersToAsk } from './known-members.ts'
import { type MemberWatch, watchMembers } from './watch.ts'

type Address = HostPort & { readonly id?: number }

export type ConnectionsOptions = RpcClientOptions & {
  readonly members: readonly Address[]
  /**
   * DATA_DIR. With it, `members` only says whom to ask first: the client follows the changes of the
   * group until it is closed, and the machine remembers them. It calls only the group that the
   * machine has pinned.
   */
  readonly dataDir?: string | undefined
  /** If there are several groups of this kind, such as `products2`. Default: `group`. */
  readonly groupName?: string
  /** Replicas may hold an answer back this long on purpose. That is no sign of trouble. */
  readonly longPollMs?: number
  readonly logger: Logger
}

type Options = ConnectionsOptions & {
  /** Is kept in step with the connections. */
  readonly replicas: Replicas
  /** Calls wait at a replica, and nothing arrives. */
  readonly onSilent: () => void
  readonly onChange: () => void
}

type Connection = {
  readonly id: number | undefined
  /** What was pinned when it was made. */
  readonly identity: string | undefined
  readonly replica: Replica
  readonly client: Client
  readonly stream: CallStream
}

/**
 * Closes the connections that only a health check or a question about an outage has needed. Their
 * keepalives would wake both processes for ever. One that has carried calls keeps its stream.
 */
const closingUnused = { 'grpc.client_idle_timeout_ms': 15_000 }
/**
 * So many bytes of answers may be on their way. With HTTP/2's 64 KiB, a few pages of items fill the
 * window. A busy server opens it once in a turn of its event loop, and all other answers wait.
 */
const wideWindow = { 'grpc-node.flow_control_window': MESSAGE_MAX_BYTES }

/** A client with so many replies in this time connects to a second replica. An idle one does not. */
const BUSY = { replies: 20, withinMs: 5_000 }

export class ReplicaConnections {
  readonly #options: Options
  readonly #watch: MemberWatch | undefined
  #present: readonly Connection[] = []
  /** Calls are still open at them, and may well succeed. */
  readonly #removed = new Set<Connection>()
  #replies = { count: 0, sinceMs: performance.now() }

  constructor(options: Options) {
    this.#options = options
    const { members, dataDir, group, groupName = group, secret, logger } = options
    if (dataDir === undefined) {
      this.#connectTo(members)
      return
    }
    const configured = members.map((one, place) => ({ ...one, id: memberId(one.id ?? place) }))
    const watched = { group, groupName, configured, dataDir, secret, logger }
    // A former member may have founded an empty group since.
    const remembered = (): Address[] => knownMembers(watched) ?? membersToAsk(watched)
    this.#watch = watchMembers(watched, (seats) => {
      this.#connectTo(seats?.filter(({ isJoining }) => !isJoining) ?? remembered())
      options.onChange()
    })
    this.#connectTo(remembered())
  }

  /** Of the present replicas. */
  indexes(): number[] {
    return this.#present.map(({ replica }) => replica.index)
  }

  at(index: number): Connection {
    const connection = this.#present.find(({ replica }) => replica.index === index)
    assert(connection !== undefined, 'every replica has a connection')
    return connection
  }

  /** A call has met trouble. Perhaps the group has changed. */
  suspect(): void {
    this.#watch?.suspect()
  }

  /**
   * Call this after a reply. A busy client connects to the replica that it would turn to next.
   * Otherwise that one would get the handshakes of all servers just when it must take over.
   */
  prepareFailoverFrom({ index }: Replica): void {
    const replies = this.#replies
    replies.count += 1
    if (replies.count < BUSY.replies) return
    const sinceMs = performance.now()
    this.#replies = { count: 0, sinceMs }
    if (sinceMs - replies.sinceMs > BUSY.withinMs) return
    const { replicas } = this.#options
    const next = replicas.choose(new Set([index]))
    // Without a call, only a health check shows whether that one is still there.
    if (next?.isHealthy && this.at(next.index).stream.open()) void replicas.doubted(next.index)
  }

  /** Call this when a call has ended. */
  closeRemoved(): void {
    for (const connection of this.#removed) {
      if (connection.replica.openCalls > 0) continue
      this.#removed.delete(connection)
      disconnect(connection)
    }
  }

  close(): void {
    this.#watch?.close()
    for (const connection of [...this.#present, ...this.#removed]) disconnect(connection)
  }

  #connectTo(members: readonly Address[]): void {
    const identity = this.#watch?.identity()
    const before = this.#present
    this.#present = members.map(
      (member) =>
        before.find(
          (one) =>
            one.id === member.id &&
            one.identity === identity &&
            one.replica.address === formatHostPort(member),
        ) ?? this.#connect(member, identity),
    )
    this.#options.replicas.keep(this.#present.map(({ replica }) => replica))
    for (const one of before) if (!this.#present.includes(one)) this.#removed.add(one)
    this.closeRemoved()
  }

  #connect(member: Address, identity: string | undefined): Connection {
    const { replicas, longPollMs = 0, onSilent } = this.#options
    const replica = replicas.add(member)
    const client = createClient(member, this.#options, { ...closingUnused, ...wideWindow })
    const stream = new CallStream(client, {
      identity,
      longPollMs,
      onLeader: (leader) =>
        replicas.follow(this.#present.find(({ id }) => id === leader)?.replica.index ?? -1),
      // If its machine has died, the calls move on long before their attempts time out.
      onSilent: async (sinceMs) => {
        onSilent()
        if (await replicas.doubted(replica.index)) stream.closeIfSilent(sinceMs)
      },
    })
    return { id: member.id, identity, replica, client, stream }
  }
}

function disconnect({ stream, client }: Connection): void {
  stream.close()
  client.close()
}
