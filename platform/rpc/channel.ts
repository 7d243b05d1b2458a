/**
 * The settings of all gRPC connections between Agora's processes: limits, keepalive, retries, TLS.
 */
import { ChannelCredentials, type ChannelOptions, Client, connectivityState } from '@grpc/grpc-js'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import type { Credentials } from '../secrets/cluster-key.ts'
import { credentialsOf, replicaName } from '../secrets/cluster-secret.ts'

export const MESSAGE_MAX_BYTES = 4 * 1024 * 1024

export const serverOptions: ChannelOptions = {
  'grpc.max_receive_message_length': MESSAGE_MAX_BYTES,
  'grpc.max_send_message_length': MESSAGE_MAX_BYTES,
  // Nobody reads these statistics, which are kept for every message.
  'grpc.enable_channelz': 0,
  // Detects within 15 s that a machine has lost its power or its network.
  'grpc.keepalive_time_ms': 10_000,
  'grpc.keepalive_timeout_ms': 5_000,
  'grpc.keepalive_permit_without_calls': 1,
}

export const clientOptions: ChannelOptions = {
  ...serverOptions,
  // A replica restarts within a second or two.
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 500,
  // A proxy does not reach this machine or a private network.
  'grpc.enable_http_proxy': 0,
  'grpc.service_config_disable_resolution': 1,
  // The callers decide what may be retried, see replica-client.ts.
  'grpc.enable_retries': 0,
  'grpc.use_local_subchannel_pool': 1,
}

export type RpcClientOptions = {
  /** CLUSTER_SECRET. */
  readonly secret: string
  /** The group of the replica. */
  readonly group: string
  /** After this time, a new connection must be usable. Replicas need milliseconds. */
  readonly connectMaxMs?: number
}

/** Clients share them: OpenSSL takes some milliseconds to read a key. */
const known = new WeakMap<Credentials, ChannelCredentials>()

function tlsWith(credentials: Credentials): ChannelCredentials {
  const { ca, certificate, key } = credentials
  const made =
    known.get(credentials) ??
    ChannelCredentials.createSsl(Buffer.from(ca), Buffer.from(key), Buffer.from(certificate))
  known.set(credentials, made)
  return made
}

/**
 * Closes broken connections that grpc-js would keep. If one is accepted and then falls silent,
 * grpc-js waits for ever and never calls that replica again. If a replica closes one because bytes
 * were changed on their way, grpc-js does not close its own end.
 */
function closingBroken(
  tls: ChannelCredentials,
  connectMaxMs: number,
  isConnected: () => boolean,
): ChannelCredentials {
  const create: ChannelCredentials['_createSecureConnector'] = (...target) => {
    const connector = tls._createSecureConnector(...target)
    const connect = connector.connect.bind(connector)
    connector.connect = (tcp) =>
      new Promise((resolve, reject) => {
        const giveUp = (): void => {
          if (isConnected()) return
          tcp.destroy()
          reject(new Error(`no answer within ${connectMaxMs} ms`))
        }
        setTimeout(giveUp, connectMaxMs).unref()
        connect(tcp).then((secured) => {
          secured.socket.on('error', () => secured.socket.destroy())
          resolve(secured)
        }, reject)
      })
    return connector
  }
  return Object.create(tls, { _createSecureConnector: { value: create } })
}

/**
 * Makes every gRPC client, so that none forgets the options above. It connects with its first call,
 * and only to replicas of this group. `options` are added to those above.
 */
export function createClient(
  address: HostPort,
  { secret, group, connectMaxMs = 10_000 }: RpcClientOptions,
  options: ChannelOptions = {},
): Client {
  const isConnected = (): boolean =>
    client.getChannel().getConnectivityState(false) === connectivityState.READY
  const credentials = closingBroken(tlsWith(credentialsOf(secret)), connectMaxMs, isConnected)
  const client = new Client(formatHostPort(address), credentials, {
    ...clientOptions,
    // Certificates contain the role of a process, not its address, which may change.
    'grpc.ssl_target_name_override': replicaName(group),
    ...options,
  })
  return stayingClosed(client)
}

/**
 * grpc-js resolves an IP address in the turn after the first call. That revives a channel which was
 * closed meanwhile, and it would reconnect for ever. So this client closes it once more.
 */
export function stayingClosed(client: Client): Client {
  const close = client.close.bind(client)
  client.close = () => {
    close()
    setImmediate(close)
  }
  return client
}
