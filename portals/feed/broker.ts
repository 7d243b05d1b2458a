/**
 * The MQTT broker inside an admin portal. Aedes speaks the protocol, but stores and forwards
 * nothing: each subscriber reads the feed for itself (subscriber.ts). So a late one gets the
 * present state, and a slow one loses nothing.
 */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import { Aedes, type AedesOptions, type Client } from 'aedes'
import { AppError } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import type { Credentials } from '../../platform/secrets/cluster-key.ts'
import { Newcomers } from '../../platform/rpc/listen.ts'
import type { Admit } from '../access.ts'
import { isKnownFilter, Subscriber, type SubscriberOptions } from './subscriber.ts'

export type BrokerOptions = SubscriberOptions & {
  readonly admit: Admit
  readonly tls: Credentials | undefined
}

const subscribersMax = 200
/** Connections that have not shown a key yet. */
const newcomersMax = 600
const connectWithinMs = 10_000
/** Subscribers have little to say. MQTT would allow 256 MiB, which aedes collects in memory. */
const packetMaxBytes = 128 * 1_024
/** Return codes of CONNACK. Any other failure is "server unavailable". */
const returnCodes: Readonly<Record<string, number>> = { INVALID_ARGUMENT: 2, UNAUTHENTICATED: 5 }
const unavailable = 3

/** Rejects if the port is taken. Resolves with how to stop it. */
export async function startBroker(
  address: HostPort,
  options: BrokerOptions,
): Promise<() => Promise<void>> {
  const newcomers = new Newcomers(newcomersMax, connectWithinMs)
  const broker = await createBroker(options, newcomers)
  const accept = acceptSmallPackets(broker)
  const { tls } = options
  const encryption = tls && createTlsServer({ cert: tls.certificate, key: tls.key }, accept)
  const server = createServer({ noDelay: true }, (socket) => {
    newcomers.add(socket)
    if (encryption) encryption.emit('connection', socket)
    else accept(socket)
  })
  await once(server.listen(address), 'listening')
  return () =>
    new Promise((resolve) => {
      server.close()
      broker.close(resolve)
    })
}

async function createBroker(options: BrokerOptions, newcomers: Newcomers): Promise<Aedes> {
  const subscribers = new WeakMap<Client, Subscriber>()
  /** By client id: those whose CONNECT is being answered. Aedes asks for their session by id. */
  const connecting = new Map<string, Subscriber>()

  const admit = async (client: Client, key: string | undefined): Promise<void> => {
    const socket = client.conn as Socket
    const business = options.admit({ address: socket.remoteAddress ?? '', key })
    if (!client.clean && !client.id.startsWith(idPrefix)) throw new AppError('INVALID_ARGUMENT')
    const isFull = (): boolean => broker.connectedClients >= subscribersMax
    const subscriber = isFull() ? undefined : await Subscriber.open(client, business, options)
    if (subscriber === undefined || isFull()) throw new AppError('OVERLOADED')
    newcomers.forget(socket)
    subscribers.set(client, subscriber)
    connecting.set(client.id, subscriber)
    // From here on, aedes must queue nothing for it: old messages would overtake newer ones.
    client.clean = true
  }
  const broker: Aedes = await Aedes.createBroker({
    ...policy,
    authenticate: (client, username, password, done) =>
      void admit(client, password?.toString() || username)
        .then(
          () => done(null, true),
          (error) => {
            const returnCode = returnCodes[error.code] ?? unavailable
            done(Object.assign(new Error('refused'), { returnCode }), false)
          },
        )
        .finally(() => connecting.delete(client.id)),
  })
  // With stored subscriptions, aedes tells the client that its session is present.
  Object.assign((broker as Aedes & { persistence: object }).persistence, {
    subscriptionsByClient: async ({ id }: Client) => connecting.get(id)?.subscriptions() ?? [],
  })
  broker.on('clientReady', (client) => subscribers.get(client)?.subscribe([]))
  broker.on('subscribe', (granted, client) => subscribers.get(client)?.subscribe(granted))
  broker.on('unsubscribe', (filters, client) => subscribers.get(client)?.unsubscribe(filters))
  broker.on('ack', (_, client) => subscribers.get(client)?.acknowledged())
  return broker
}

const idPrefix = 'mqtt '

const policy: AedesOptions = {
  // Businesses choose their ids without knowing of each other. With the key in it, an id is their
  // own.
  preConnect: (_client, packet, done) => {
    const { clientId, password, username } = packet
    const own = createHash('sha256').update(`${password?.toString() || username} ${clientId}`)
    if (clientId !== '') packet.clientId = idPrefix + own.digest('hex')
    // Sessions of MQTT 5 have other rules. For an unknown version, aedes sends the right refusal.
    if (packet.protocolVersion === 5) Object.assign(packet, { protocolVersion: 0 })
    done(null, true)
  },
  maxClientsIdLength: 100,
  authorizeSubscribe: (_client, subscription, done) =>
    done(null, isKnownFilter(subscription.topic) ? subscription : null),
  // MQTT 3 cannot refuse a message without closing the connection. Nobody can subscribe to this.
  authorizePublish: (_client, packet, done) => {
    Object.assign(packet, { topic: '$ignored', retain: false })
    done(null)
  },
}

/** Hands connections to the broker, and closes those that send much without completing a packet. */
function acceptSmallPackets(broker: Aedes): (socket: Socket) => void {
  const readAtLastPacket = new WeakMap<Client, number>()
  for (const event of ['ack', 'ping', 'publish', 'subscribe', 'unsubscribe']) {
    broker.addListener(event, (_, client: Client | null) => {
      if (client) readAtLastPacket.set(client, (client.conn as Socket).bytesRead)
    })
  }
  return (socket) => {
    const client = broker.handle(socket)
    socket.on('readable', () => {
      if (socket.bytesRead - (readAtLastPacket.get(client) ?? 0) > packetMaxBytes) socket.destroy()
    })
  }
}
