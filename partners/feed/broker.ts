/**
 * The MQTT broker inside an admin portal. Aedes speaks the protocol, but stores and forwards nothing:
 * each subscriber reads the feed for itself (subscriber.ts). So a late one gets the present state,
 * and a slow one loses nothing.
 */
import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import { createServer as createTlsServer } from 'node:tls'
import { Aedes, type AedesOptions, type Client } from 'aedes'
import { AppError } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import type { Credentials } from '../../platform/certificates.ts'
import type { Admit } from '../access.ts'
import { isKnownFilter, Subscriber, type SubscriberOptions } from './subscriber.ts'

export type BrokerOptions = SubscriberOptions & {
  readonly admit: Admit
  readonly tls: Credentials | undefined
}

const connectionsMax = 200
/** A stranger must not fill the memory with one endless CONNECT. */
const connectMaxBytes = 16_384
/** Return codes of CONNACK. */
const refusals = { unavailable: 3, notAuthorized: 5 }

/** Rejects if the port is taken. Resolves with how to stop it. */
export async function startBroker(
  address: HostPort,
  options: BrokerOptions,
): Promise<() => Promise<void>> {
  const subscribers = new WeakMap<Client, Subscriber>()
  /** By client id: those whose CONNECT is being answered. Aedes asks for their session by id. */
  const connecting = new Map<string, Subscriber>()

  const admit = async (client: Client, key: string | undefined): Promise<void> => {
    options.admit({ address: (client.conn as Socket).remoteAddress ?? '', key })
    const subscriber = await Subscriber.open(client, key, options)
    subscribers.set(client, subscriber)
    connecting.set(client.id, subscriber)
    // From here on, aedes must queue nothing for it: old messages would overtake newer ones.
    client.clean = true
  }
  const broker = await Aedes.createBroker({
    ...readOnly,
    connectTimeout: 10_000,
    authenticate: (client, username, password, done) =>
      void admit(client, password?.toString() || username)
        .then(
          () => done(null, true),
          (error) => {
            const isStranger = error instanceof AppError && error.code === 'UNAUTHENTICATED'
            const returnCode = isStranger ? refusals.notAuthorized : refusals.unavailable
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

  const accept = (socket: Socket): void => {
    const client = broker.handle(socket.setNoDelay())
    socket.on('readable', () => {
      if (!client.connected && socket.bytesRead > connectMaxBytes) socket.destroy()
    })
  }
  const { tls } = options
  const server = tls
    ? createTlsServer({ cert: tls.certificate, key: tls.key, handshakeTimeout: 10_000 }, accept)
    : createServer(accept)
  server.maxConnections = connectionsMax
  await once(server.listen(address), 'listening')
  return () =>
    new Promise((resolve) => {
      server.close()
      broker.close(resolve)
    })
}

const readOnly: AedesOptions = {
  authorizeSubscribe: (_client, subscription, done) => {
    if (!isKnownFilter(subscription.topic)) return done(null, null)
    // The feed delivers at least once.
    if (subscription.qos === 2) subscription.qos = 1
    done(null, subscription)
  },
  // MQTT 3 cannot refuse a message without closing the connection. Nobody can subscribe to this.
  authorizePublish: (_client, packet, done) => {
    Object.assign(packet, { topic: '$ignored', retain: false })
    done(null)
  },
}
