/**
 * The variables that replicas read, whichever group they belong to. db-customers and db-products
 * add the list of their members.
 */
import { isIPv4 } from 'node:net'
import {
  formatHostPort,
  type HostPort,
  type Member,
  isLoopback,
  parseHostPort,
  parseMember,
} from '../../common/host-port.ts'
import { type ProcessConfig, secretConfig } from '../../platform/config.ts'
import type { ConfigReader } from '../../platform/config-reader.ts'
import { describeHost, readUrl } from '../../platform/postgres/external/parameters.ts'
import { parseUrl, UrlProblem } from '../../platform/postgres/url.ts'
import { seatsMax } from '../sequencer/configuration.ts'

export type ReplicaConfig = ProcessConfig & ReturnType<typeof replicaConfig>

/**
 * What keeps the data of each group: `replicas` with a protocol of ours, or a `postgres` that
 * replicates itself.
 */
export function enginesConfig(read: ConfigReader) {
  const engineOf = (variable: string) => read.oneOf(variable, ['replicas', 'postgres'], 'replicas')
  return {
    engines: { customers: engineOf('CUSTOMERS_ENGINE'), products: engineOf('PRODUCTS_ENGINE') },
  }
}

export function replicaConfig(read: ConfigReader) {
  const { engines } = enginesConfig(read)
  const databaseUrl = readDatabaseUrl(read, Object.values(engines).includes('postgres'))
  return {
    engines,
    ...secretConfig(read),
    /** Accepts data that was made with another secret. */
    clusterSecretChanged: read.oneOf('CLUSTER_SECRET_CHANGED', ['no', 'yes'], 'no') === 'yes',
    /**
     * For groups with the engine `postgres`, with all its hosts. If there is no such group: a server
     * for one replica to use, instead of one that it starts.
     */
    databaseUrl,
    /** The engine `postgres` starts although its primary waits for none of its standbys. */
    databaseMayLoseWrites: read.oneOf('DATABASE_MAY_LOSE_WRITES', ['no', 'yes'], 'no') === 'yes',
    /** How often replicas compare all their rows at once; 0: never. Undefined: within a budget. */
    groupCheckIntervalMs:
      read.optional('GROUP_CHECK_INTERVAL_MS') === undefined
        ? undefined
        : read.integer('GROUP_CHECK_INTERVAL_MS', 0, [0, 2_592_000_000]),
    /** For sending the whole state to another replica, and for receiving it. */
    stateTransfer: {
      bytesPerSecond: read.integer(
        'STATE_TRANSFER_BYTES_PER_SECOND',
        33_554_432,
        [65_536, 10_737_418_240],
      ),
    },
    /** For tests: the share of messages between members that are dropped. */
    datagramLoss: read.fraction('GROUP_DATAGRAM_LOSS', 0, [0, 1]),
  }
}

function readDatabaseUrl(read: ConfigReader, isEngine: boolean): string | undefined {
  const variable = 'DATABASE_URL'
  const url = read.optional(variable)
  if (url === undefined) return undefined
  try {
    const { hosts } = readUrl(url, (name) => read.optional(name))
    if (!isEngine && hosts.length > 1) {
      const shown = hosts.map(describeHost).join()
      read.refuse(variable, 'one host, unless an engine is postgres', shown)
    }
    // Without a path, the data may be in agora_customers. Under another name it would begin empty.
    const { path, parameters } = parseUrl(url)
    if (isEngine && path === '' && (parameters.get('dbname') ?? 'agora') !== 'agora') {
      const existing = 'data made with this URL is in agora_customers and agora_products: /agora'
      throw new UrlProblem(`the database after the host, not as dbname (${existing})`)
    }
    return url
  } catch (error) {
    if (!(error instanceof UrlProblem)) throw error
    read.refuse(variable, error.expected)
    return undefined
  }
}

/** The server that a replica uses instead of its own. With an engine `postgres`, it is for that. */
export function ownDatabaseUrl({
  engines,
  databaseUrl,
}: Pick<ReplicaConfig, 'engines' | 'databaseUrl'>): string | undefined {
  return Object.values(engines).includes('postgres') ? undefined : databaseUrl
}

export type RaftConfig = ReturnType<typeof raftConfig>

export function raftConfig(read: ConfigReader) {
  const heartbeatMs = read.integer('RAFT_HEARTBEAT_MS', 50, [5, 60_000])
  /** A follower waits for the leader for a random time between these two. */
  const electionMinMs = read.integer('RAFT_ELECTION_MIN_MS', 300, [10, 60_000])
  const electionMaxMs = read.integer('RAFT_ELECTION_MAX_MS', 600, [11, 120_000])
  if (electionMaxMs <= electionMinMs) {
    read.refuse('RAFT_ELECTION_MAX_MS', `more than RAFT_ELECTION_MIN_MS (${electionMinMs})`)
  }
  if (electionMinMs < 2 * heartbeatMs) {
    read.refuse('RAFT_ELECTION_MIN_MS', `at least twice RAFT_HEARTBEAT_MS (${2 * heartbeatMs})`)
  }
  return { raft: { heartbeatMs, electionMinMs, electionMaxMs } }
}

export type SequencerSettings = ReturnType<typeof sequencerConfig>

/** `members` are those that `membersVariable` lists. */
export function sequencerConfig(
  read: ConfigReader,
  members: readonly Member[],
  membersVariable: string,
) {
  // Each datagram costs a system call and a cipher, and only a real network fragments large ones.
  const datagramBytes = members.every(({ host }) => isLoopback(host)) ? 8_000 : 1_400
  const sequencer = {
    failureTimeoutMs: read.integer('SEQUENCER_FAILURE_TIMEOUT_MS', 500, [50, 600_000]),
    idleStatusMs: read.integer('SEQUENCER_IDLE_STATUS_MS', 100, [5, 10_000]),
    repairMinMs: read.integer('SEQUENCER_REPAIR_MIN_MS', 1, [1, 1000]),
    datagramMaxBytes: read.integer('SEQUENCER_DATAGRAM_MAX_BYTES', datagramBytes, [576, 65_000]),
    /** The IPv4 multicast group that members send to; undefined: they send to each member. */
    multicast: readMulticast(read, members, membersVariable),
    /** For tests: the shares of datagrams that are sent twice, and that are delayed. */
    datagramRepeat: read.fraction('GROUP_DATAGRAM_REPEAT', 0, [0, 1]),
    datagramDelay: read.fraction('GROUP_DATAGRAM_DELAY', 0, [0, 1]),
  }
  // One lost status must not look like a failed member.
  const leastMs = 3 * sequencer.idleStatusMs
  if (sequencer.failureTimeoutMs < leastMs) {
    const expected = `at least three times SEQUENCER_IDLE_STATUS_MS (${leastMs})`
    read.refuse('SEQUENCER_FAILURE_TIMEOUT_MS', expected)
  }
  return { sequencer }
}

/**
 * `239.x.y.z` (administratively scoped, RFC 2365) or `239.x.y.z:port`. All members use the same
 * port. By default it is the one after the two ports of the first member, which no process of ours
 * uses.
 */
function readMulticast(
  read: ConfigReader,
  members: readonly Member[],
  membersVariable: string,
): HostPort | undefined {
  const variable = 'GROUP_MULTICAST'
  const text = read.optional(variable)
  if (text === undefined) return undefined
  const group = parseHostPort(text.includes(':') ? text : `${text}:${(members[0]?.port ?? 0) + 2}`)
  if (group === undefined || !isIPv4(group.host) || !group.host.startsWith('239.')) {
    read.refuse(variable, 'an address from 239.0.0.0 to 239.255.255.255, or address:port')
    return undefined
  }
  const withIPv6 = members.find(({ host }) => host.includes(':'))
  if (withIPv6 !== undefined) {
    const address = formatHostPort(withIPv6)
    read.refuse(
      variable,
      `no multicast, because ${membersVariable} has an IPv6 address (${address})`,
    )
  }
  return group
}

const groupSizesMax = { customers: seatsMax, products: 16 } as const

type GroupList = {
  readonly group: 'customers' | 'products'
  readonly fallback: string
}

/**
 * Reads `0-host:port,1-host:port,…` and sorts it by id. Groups add and remove members, so ids may
 * be missing. With the engine `postgres`, there can be any number of processes.
 */
export function readMembers(
  read: ConfigReader,
  variable: string,
  { group, fallback }: GroupList,
): Member[] {
  const members: Member[] = []
  for (const part of read.list(variable, fallback)) {
    const member = parseMember(part)
    if (member === undefined) {
      read.refuse(variable, `id-host:port,id-host:port,… ("${part}" is not id-host:port)`)
      return members
    }
    if (members.some(({ id }) => id === member.id)) {
      read.refuse(variable, `each id once (${member.id} is listed twice)`)
    }
    members.push(member)
  }
  const sizeMax = groupSizesMax[group]
  if (enginesConfig(read).engines[group] === 'replicas' && members.length > sizeMax) {
    read.refuse(variable, `at most ${sizeMax} members (there are ${members.length})`)
  }
  refuseSharedPorts(read, variable, members)
  return members.sort((a, b) => a.id - b.id)
}

function refuseSharedPorts(read: ConfigReader, variable: string, members: readonly Member[]): void {
  const ports = members.flatMap((member) => [member, udpAddress(member)])
  const seen = new Set<string>()
  for (const address of ports) {
    const text = formatHostPort(address)
    if (seen.has(text)) {
      read.refuse(
        variable,
        `ports at least 2 apart (a member takes two, and ${text} is needed twice)`,
      )
    }
    seen.add(text)
    if (address.port > 65_535) {
      read.refuse(
        variable,
        'ports below 65535 (a member also takes the port after its own, for UDP)',
      )
    }
  }
  read.listening(variable, ports)
}

/** Where a member of a group receives datagrams: the port after the one of its gRPC service. */
export function udpAddress({ host, port }: HostPort): HostPort {
  return { host, port: port + 1 }
}

/** The default members of a group: five on this machine. */
export function localMembers(firstPort: number): string {
  return [0, 1, 2, 3, 4].map((id) => `${id}-127.0.0.1:${firstPort + 5 * id}`).join(',')
}
