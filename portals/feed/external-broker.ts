/**
 * Publishes the feed at the MQTT broker that MQTT_URL names.
 *
 * The broker keeps the cursor, as a retained message that is published after the changes. So a
 * broker that crashes and loses messages also loses that cursor, and they are published again.
 */
import { createHash } from 'node:crypto'
import { unescape as percentDecoded } from 'node:querystring'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, type IClientOptions, type MqttClient, type MqttProtocol } from 'mqtt'
import { z } from 'zod'
import { hostOf } from '../../common/host-port.ts'
import { jsonIn } from '../../common/json.ts'
import { anySignal, unlessAborted } from '../../platform/abort.ts'
import type { OutletContext } from './claim.ts'
import { hiddenAt } from './hidden.ts'
import { followTopics, isBadCursor, noticeTopic, topics } from './topics.ts'

const cursorTopic = `${noticeTopic}/cursor`
/** A subscriber that needs the present state publishes a retained message here. */
const resendTopic = `${noticeTopic}/resend`
/** MQTT cannot say that there is no retained message. If the cursor is later, all get a RESET. */
const retainedWithinMs = 1_000

/** `request`: the hash of the last request for the state that this cursor answers. */
const storedSchema = z.object({
  cursor: z.string().max(1_000),
  request: z.string(),
  hidden: hiddenAt.optional(),
})
type Stored = z.infer<typeof storedSchema>
const nothingStored: Stored = { cursor: '', request: '' }

export async function publishTo(url: string, outlet: OutletContext): Promise<void> {
  // All portals use one client id, and a broker allows one connection for each. So a portal that
  // has lost its claim without noticing is cut off when its successor connects.
  const client = connect({ ...addressIn(new URL(url)), clientId: 'agora-feed', reconnectPeriod: 0 })
  const broken = new AbortController()
  client.on('error', (error) => broken.abort(error))
  client.on('close', () => broken.abort(new Error('the broker has closed the connection')))
  // Without a connection, the client's promises would wait for ever.
  const signal = anySignal(outlet.signal, broken.signal)
  try {
    const heard = await unlessAborted(listen(client), signal)
    // The claim may have ended while we connected. Then we must leave before we publish anything.
    await outlet.claim.renew()
    await publish(client, heard, { ...outlet, signal })
    broken.signal.throwIfAborted()
  } finally {
    client.end(true)
  }
}

/** Given a URL, the client would use url.parse(), of which Node.js warns. */
function addressIn(url: URL): IClientOptions {
  return {
    protocol: url.protocol.slice(0, -1) as MqttProtocol,
    hostname: hostOf(url),
    path: url.pathname + url.search,
    ...(url.port && { port: Number(url.port) }),
    ...(url.username && {
      username: percentDecoded(url.username),
      password: percentDecoded(url.password),
    }),
  }
}

/**
 * What the broker has told us. `request` and `wantsState` change with each request for the state.
 */
type Heard = { stored: Stored; request: string; wantsState: boolean }

async function listen(client: MqttClient): Promise<Heard> {
  const heard: Heard = { stored: nothingStored, request: '', wantsState: false }
  client.on('message', (topic, payload, { retain }) => {
    if (topic === cursorTopic) heard.stored = storedIn(payload)
    else {
      heard.request = createHash('sha256').update(payload).digest('hex').slice(0, 16)
      // `retain` marks a request from before we subscribed. It may have been answered.
      heard.wantsState ||= !retain
    }
  })
  await client.subscribeAsync([cursorTopic, resendTopic], { qos: 1 })
  await sleep(retainedWithinMs)
  await client.unsubscribeAsync(cursorTopic)
  heard.wantsState ||= heard.request !== '' && heard.request !== heard.stored.request
  return heard
}

async function publish(client: MqttClient, heard: Heard, outlet: OutletContext): Promise<void> {
  const { feeds, signal, onProblem } = outlet
  const send = (topic: string, payload: string, retain = false) =>
    client.publishAsync(topic, payload, { qos: 1, retain })
  let { cursor, hidden } = heard.stored
  while (!signal.aborted) {
    const { request, wantsState: withState } = heard
    heard.wantsState = false
    try {
      const options = { cursor, hidden, withState, signal, onProblem }
      for await (const step of followTopics(feeds, topics, options)) {
        // With a topic for each business, the broker's access rules can keep them apart.
        const sent = step.messages.map(({ topic, payload, business }) =>
          send(business === undefined ? topic : `${topic}/${business}`, payload),
        )
        await unlessAborted(Promise.all(sent), signal)
        hidden = step.hidden
        const data: Stored = { cursor: step.cursor, request, hidden }
        const stored = { op: 'CURSOR', key: 'products', data }
        if (step.cursor !== cursor)
          await unlessAborted(send(cursorTopic, JSON.stringify(stored), true), signal)
        cursor = step.cursor
        if (heard.wantsState) break
      }
    } catch (error) {
      if (!isBadCursor(error)) throw error
      cursor = ''
    }
  }
}

function storedIn(payload: Buffer): Stored {
  const { data } = Object(jsonIn(payload.toString()))
  return storedSchema.safeParse(data).data ?? nothingStored
}
