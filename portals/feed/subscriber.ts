/**
 * One connection to the embedded broker. It follows the feed once for each topic that it wants.
 *
 * The session of a client that has asked for one is a bookmark in the products group. So it goes on
 * at any portal, after the last messages that it has acknowledged. The newest connection claims the
 * bookmark, so that an older one at another portal cannot overwrite it.
 */
import { randomUUID } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import type { Client, Subscription } from 'aedes'
import type { PortalsGroupClient } from '../../db-products/api.ts'
import type { Logger } from '../../platform/observability/log.ts'
import type { Feeds } from './everything.ts'
import type { HiddenAt } from './hidden.ts'
import {
  followTopics,
  isBadCursor,
  type Message,
  noticeTopic,
  type Topic,
  topics,
} from './topics.ts'

export type SubscriberOptions = {
  readonly group: Pick<PortalsGroupClient, 'getBookmarks' | 'putBookmark'>
  readonly feeds: Pick<Feeds, 'products' | 'currencyDecimals'>
  readonly logger: Logger
}

type QoS = 0 | 1
type Session = {
  /** Whose rows it has got. Missing for a key without a name. */
  readonly business?: string | undefined
  /** By filter. */
  readonly qos: Record<string, QoS>
  readonly cursors: Partial<Record<Topic, string>>
  hidden?: HiddenAt | undefined
}

const wildcards = ['#', '+']
/** Storing a session is a write of the group. After a break, up to this much comes again. */
const storeEveryMs = 2_000
/** Longer than a dead connection can look alive. */
const claimMs = 24 * 3_600_000
const callTimeoutMs = 8_000
const bookmarkLengthMax = 2_048

export function isKnownFilter(filter: string): boolean {
  return [...topics, noticeTopic, ...wildcards].includes(filter)
}

const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + callTimeoutMs } })

/** Many products groups have long cursors, which may leave no room for more. */
function jsonOf(session: Session): string {
  const json = JSON.stringify(session)
  return json.length <= bookmarkLengthMax ? json : JSON.stringify({ ...session, hidden: undefined })
}

export class Subscriber {
  readonly #client: Client
  readonly #options: SubscriberOptions
  readonly #holder = randomUUID()
  readonly #wantsSession: boolean
  #session: Session
  readonly #following = new Map<Topic, AbortController>()
  /** Messages with QoS 1. A client acknowledges them in the order in which it gets them. */
  #sent = 0
  #acknowledged = 0
  readonly #acknowledgements = new EventEmitter()
  /** The feed cannot go on from its cursor. */
  #isLost = false
  #stored = { json: '', atMs: -Infinity }
  #storing: Promise<void> = Promise.resolve()

  private constructor(client: Client, business: string, options: SubscriberOptions) {
    this.#session = { business: business || undefined, qos: {}, cursors: {} }
    this.#client = client
    this.#options = options
    this.#wantsSession = !client.clean
    client.conn.once('close', () => {
      for (const following of this.#following.values()) following.abort()
      // If this fails, more messages come again next time.
      this.#store().catch(() => undefined)
    })
  }

  /** Loads the client's session, or deletes it if the client wants a clean one. */
  static async open(
    client: Client,
    business: string,
    options: SubscriberOptions,
  ): Promise<Subscriber> {
    const subscriber = new Subscriber(client, business, options)
    if (client.clean) {
      const [json] = (await options.group.getBookmarks({ names: [client.id] }, withDeadline()))
        .cursors
      if (json) await subscriber.#put({ takesOver: true, cursor: '' })
      return subscriber
    }
    const { cursor: json } = await subscriber.#put({ takesOver: true })
    subscriber.#stored.json = json
    const stored: Session | undefined = json === '' ? undefined : JSON.parse(json)
    // If its key has got another name, the client's copy has the wrong rows.
    if (stored && stored.business === subscriber.#session.business) subscriber.#session = stored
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
        const work = this.#follow(topic, following.signal).catch((error) => this.#giveUp(error))
        this.#orClose(work, following.signal)
      }
    }
    this.#orClose(this.#store())
  }

  /**
   * Undefined: not subscribed. The topic's own name counts before a wildcard, as it does in aedes.
   */
  #qosOf(topic: Message['topic']): QoS | undefined {
    const { qos } = this.#session
    // Notices would confuse a program that expects only changes.
    if (topic in qos || topic === noticeTopic) return qos[topic]
    return wildcards.map((filter) => qos[filter]).find((level) => level !== undefined)
  }

  async #follow(topic: Topic, signal: AbortSignal): Promise<void> {
    const options = {
      cursor: this.#session.cursors[topic] ?? '',
      hidden: this.#session.hidden,
      signal,
    }
    for await (const step of followTopics(this.#options.feeds, [topic], options)) {
      await Promise.all(step.messages.map((message) => this.#publish(message)))
      const sent = this.#sent
      while (this.#acknowledged < sent) await once(this.#acknowledgements, 'ack', { signal })
      if (signal.aborted) return
      const isFirst = this.#session.cursors[topic] === undefined
      this.#session.cursors[topic] = step.cursor
      if (topic === 'products') this.#session.hidden = step.hidden
      if (isFirst || performance.now() > this.#stored.atMs + storeEveryMs) await this.#store()
    }
  }

  /**
   * After a bad cursor, the client will hear that its session is not present, and drop its copy.
   */
  async #giveUp(error: unknown): Promise<never> {
    this.#isLost ||= isBadCursor(error)
    if (this.#isLost) await this.#store()
    throw error
  }

  /** Resolves when the connection has room for more. */
  #publish({ topic, payload, business }: Message): Promise<unknown> | undefined {
    if (business !== undefined && business !== this.#session.business) return undefined
    const qos = this.#qosOf(topic)
    if (qos === undefined) return undefined
    this.#sent += qos
    const packet = { cmd: 'publish', topic, payload, qos, dup: false, retain: false } as const
    return new Promise((resolve) => this.#client.publish(packet, resolve))
  }

  /** One after the other, so that this connection stores its latest session last. */
  #store(): Promise<void> {
    this.#storing = this.#storing.then(async () => {
      // Without acknowledgements nobody knows what has arrived, so there is no session to go on
      // with.
      const isKept = !this.#isLost && !topics.some((topic) => this.#qosOf(topic) === 0)
      const json = isKept && this.subscriptions().length > 0 ? jsonOf(this.#session) : ''
      if (!this.#wantsSession || json === this.#stored.json) return
      this.#stored = { json, atMs: performance.now() }
      await this.#put({ cursor: json })
    })
    return this.#storing
  }

  /** Rejects with STALE_CLAIM after a newer connection has taken over. */
  #put(change: { readonly cursor?: string; readonly takesOver?: boolean }) {
    const claim = { name: this.#client.id, holder: this.#holder, claimMs }
    const context = { requestId: randomUUID() }
    return this.#options.group.putBookmark({ context, ...claim, ...change }, withDeadline())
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
