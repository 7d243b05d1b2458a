/**
 * One connection to the embedded broker. It follows the feed once for each topic that it wants.
 *
 * The session of a client that has asked for one is a bookmark in the products group. So it goes on
 * at any portal, after the last messages that it has acknowledged.
 */
import { createHash, randomUUID } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import type { Client, Subscription } from 'aedes'
import type { PartnersClient } from '../../db-products/api.ts'
import type { Logger } from '../../platform/log.ts'
import type { Feeds } from './everything.ts'
import { followTopics, type Message, noticeTopic, type Topic, topics } from './topics.ts'

export type SubscriberOptions = {
  readonly group: Pick<PartnersClient, 'getBookmarks' | 'keepBookmark'>
  readonly feeds: Pick<Feeds, 'products'>
  readonly logger: Logger
}

type QoS = 0 | 1
type Session = {
  /** By filter. */
  readonly qos: Record<string, QoS>
  readonly cursors: Partial<Record<Topic, string>>
}

const wildcards = ['#', '+']
/** Storing a session is a write of the group. After a break, up to this much comes again. */
const storeEveryMs = 2_000
const callTimeoutMs = 8_000

export function isKnownFilter(filter: string): boolean {
  return [...topics, noticeTopic, ...wildcards].includes(filter)
}

const soon = () => ({ deadline: { atUnixMs: Date.now() + callTimeoutMs } })

export class Subscriber {
  readonly #client: Client
  readonly #options: SubscriberOptions
  /** Undefined: the client wants no session. */
  #bookmark: string | undefined
  #session: Session = { qos: {}, cursors: {} }
  readonly #following = new Map<Topic, AbortController>()
  /** Messages with QoS 1. A client acknowledges them in the order in which it gets them. */
  #sent = 0
  #acknowledged = 0
  readonly #acknowledgements = new EventEmitter()
  #stored = { json: '', atMs: -Infinity }
  #storing: Promise<void> = Promise.resolve()

  private constructor(client: Client, options: SubscriberOptions) {
    this.#client = client
    this.#options = options
    client.conn.once('close', () => {
      for (const following of this.#following.values()) following.abort()
    })
  }

  /** Loads the client's session, or deletes it if the client wants a clean one. */
  static async open(client: Client, key: string | undefined, options: SubscriberOptions) {
    const subscriber = new Subscriber(client, options)
    // With the key in its name, one partner cannot move the session of another.
    const name = `mqtt ${createHash('sha256').update(`${key} ${client.id}`).digest('hex')}`
    const [json = ''] = (await options.group.getBookmarks({ names: [name] }, soon())).cursors
    if (!client.clean) {
      subscriber.#bookmark = name
      if (json !== '') subscriber.#session = JSON.parse(json)
    } else if (json !== '') await subscriber.#keep(name, '')
    return subscriber
  }

  subscriptions(): Subscription[] {
    return Object.entries(this.#session.qos).map(([topic, qos]) => ({ topic, qos }))
  }

  subscribe(granted: readonly Subscription[]): void {
    for (const { topic, qos } of granted) {
      if (isKnownFilter(topic)) this.#session.qos[topic] = qos > 0 ? 1 : 0
    }
    this.#subscriptionsChanged()
  }

  unsubscribe(filters: readonly string[]): void {
    // Aedes also unsubscribes a client that has left. Its session must stay.
    if (this.#client.closed) return
    for (const filter of filters.filter(isKnownFilter)) delete this.#session.qos[filter]
    this.#subscriptionsChanged()
  }

  acknowledged(): void {
    this.#acknowledged += 1
    this.#acknowledgements.emit('ack')
  }

  #subscriptionsChanged(): void {
    for (const topic of topics) {
      const running = this.#following.get(topic)
      if (this.#qosOf(topic) === undefined) {
        running?.abort()
        this.#following.delete(topic)
        delete this.#session.cursors[topic]
      } else if (running === undefined && !this.#client.conn.destroyed) {
        const following = new AbortController()
        this.#following.set(topic, following)
        this.#orClose(this.#follow(topic, following.signal), following.signal)
      }
    }
    this.#orClose(this.#store())
  }

  /** Undefined: not subscribed. Notices would confuse a program that expects only changes. */
  #qosOf(topic: Message['topic']): QoS | undefined {
    const filters = topic === noticeTopic ? [topic] : [topic, ...wildcards]
    const levels = filters.flatMap((filter) => this.#session.qos[filter] ?? [])
    return levels.length === 0 ? undefined : levels.includes(1) ? 1 : 0
  }

  async #follow(topic: Topic, signal: AbortSignal): Promise<void> {
    const onProblem = (error: Error): never => {
      throw error
    }
    const options = { cursor: this.#session.cursors[topic] ?? '', signal, onProblem }
    for await (const step of followTopics(this.#options.feeds.products, [topic], options)) {
      await Promise.all(step.messages.map((message) => this.#publish(message)))
      const sent = this.#sent
      while (this.#acknowledged < sent) await once(this.#acknowledgements, 'ack', { signal })
      // Without acknowledgements nobody knows what has arrived. Such a session begins anew.
      if (signal.aborted || this.#qosOf(topic) !== 1) continue
      const isFirst = this.#session.cursors[topic] === undefined
      this.#session.cursors[topic] = step.cursor
      if (isFirst || performance.now() > this.#stored.atMs + storeEveryMs) await this.#store()
    }
  }

  /** Resolves when the connection has room for more. */
  #publish({ topic, payload }: Message): Promise<unknown> | undefined {
    const qos = this.#qosOf(topic)
    if (qos === undefined) return undefined
    this.#sent += qos
    const packet = { cmd: 'publish', topic, payload, qos, dup: false, retain: false } as const
    return new Promise((resolve) => this.#client.publish(packet, resolve))
  }

  /** One after the other, so that an older session cannot overwrite a newer one. */
  #store(): Promise<void> {
    this.#storing = this.#storing.then(async () => {
      const json = JSON.stringify(this.#session)
      if (this.#bookmark === undefined || json === this.#stored.json) return
      this.#stored = { json, atMs: performance.now() }
      await this.#keep(this.#bookmark, json)
    })
    return this.#storing
  }

  async #keep(name: string, cursor: string): Promise<void> {
    const context = { requestId: randomUUID() }
    await this.#options.group.keepBookmark({ context, name, cursor }, soon())
  }

  /** MQTT has no other way to report a failure. The client connects again, perhaps elsewhere. */
  #orClose(work: Promise<void>, signal?: AbortSignal): void {
    work.catch((err) => {
      if (signal?.aborted) return
      this.#options.logger.warn({ err, client: this.#client.id }, 'closing a subscriber')
      this.#client.close()
    })
  }
}
