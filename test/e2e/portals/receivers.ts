/** What an operator names in WEBHOOK_URLS and MQTT_URL. Both run in this process. */
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { createServer, type Socket } from 'node:net'
import { text } from 'node:stream/consumers'
import { Aedes } from 'aedes'
import { firstPort } from '../../../platform/testing/ports.ts'

const host = '127.0.0.1'
/** Beyond those of a cluster. */
const ports = { webhooks: firstPort + 900, broker: firstPort + 901 }
const cursorTopic = 'feed/cursor'

export const receiverSettings = {
  WEBHOOK_URLS: `http://${host}:${ports.webhooks}/changes`,
  WEBHOOK_SECRET: Buffer.from('the secret of the webhooks').toString('base64'),
  MQTT_URL: `mqtt://${host}:${ports.broker}`,
} as const

export type Post = {
  readonly headers: Record<string, string>
  readonly body: string
  readonly isTaken: boolean
}

export type WebhookReceiver = { isTaking: boolean; readonly posts: Post[]; close(): void }

export async function receiveWebhooks(): Promise<WebhookReceiver> {
  const server = createHttpServer(async (request, response) => {
    const body = await text(request).catch(() => undefined)
    if (body === undefined) return
    const { isTaking: isTaken, posts } = receiver
    posts.push({ headers: request.headers as Post['headers'], body, isTaken })
    response.writeHead(isTaken ? 204 : 500).end()
  })
  const close = (): void => server.close().closeAllConnections()
  const receiver: WebhookReceiver = { isTaking: true, posts: [], close }
  await once(server.listen(ports.webhooks, host), 'listening')
  return receiver
}

export type Broker = {
  /** Such as `ADD c1`, and `RESET clients`. */
  readonly heard: string[]
  /** The topic of each of these. */
  readonly topics: Map<string, string>
  /** The one message that it retains: how far the portal has got. */
  cursor: string | undefined
  /** Cuts its connections, and keeps nothing. */
  crash(): Promise<void>
}

/** `cursor`: what its disk has kept from before a crash. */
export async function startBroker(cursor?: string): Promise<Broker> {
  const aedes = await Aedes.createBroker()
  const sockets: Socket[] = []
  const server = createServer((socket) => {
    sockets.push(socket)
    aedes.handle(socket)
  })
  const crash = async (): Promise<void> => {
    const closed = new Promise((resolve) => server.close(resolve))
    for (const socket of sockets) socket.destroy()
    await Promise.all([closed, new Promise<void>((resolve) => aedes.close(resolve))])
  }
  const broker: Broker = { heard: [], topics: new Map(), cursor, crash }
  aedes.on('publish', ({ topic, payload }, client) => {
    // Without a client, it is one of the broker's own messages.
    if (!client) return
    const { op, key } = JSON.parse(String(payload))
    broker.heard.push(`${op} ${key}`)
    broker.topics.set(`${op} ${key}`, topic)
    if (topic === cursorTopic) broker.cursor = String(payload)
  })
  if (cursor !== undefined) {
    const kept = { cmd: 'publish', topic: cursorTopic, qos: 1, dup: false, retain: true } as const
    await new Promise((resolve) => aedes.publish({ ...kept, payload: cursor }, resolve))
  }
  await once(server.listen(ports.broker, host), 'listening')
  return broker
}
