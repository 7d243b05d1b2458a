/**
 * Publishes the feed at an MQTT broker of the operator's own.
 *
 * The broker keeps the cursor, as a retained message that follows the changes. So the cursor is just
 * as durable as they are: a broker that crashes and forgets messages also forgets that it had them.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, type MqttClient } from 'mqtt'
import type { Turn } from './outlets.ts'
import { followTopics, noticeTopic, topics } from './topics.ts'

const cursorTopic = `${noticeTopic}/cursor`
/** A subscriber that begins late publishes anything here, and gets the present state. */
const resendTopic = `${noticeTopic}/resend`
/** MQTT does not say that there is no retained message. If it comes later, the feed begins anew. */
const retainedWithinMs = 1_000

export async function publishTo(url: string, { feeds, claim, onProblem, ...turn }: Turn) {
  // All portals use one client id. So the broker cuts off a portal that has lost its claim without
  // noticing, as soon as its successor connects.
  const client = connect(url, { clientId: 'agora-feed', clean: false, reconnectPeriod: 0 })
  const broken = new AbortController()
  client.on('error', (error) => broken.abort(error))
  client.on('close', () => broken.abort(new Error('the broker has closed the connection')))
  const signal = AbortSignal.any([turn.signal, broken.signal])
  const heard = { cursor: '', wantsState: false }
  client.on('message', (topic, payload) => {
    if (topic === resendTopic) heard.wantsState = true
    else heard.cursor = cursorIn(payload)
  })
  try {
    await unlessAborted(listen(client), signal)
    // Only after connecting, or a portal that has lost its claim could cut off its successor.
    await claim.renew()
    let { cursor } = heard
    while (!signal.aborted) {
      const options = { cursor, withState: heard.wantsState, signal, onProblem }
      heard.wantsState = false
      for await (const step of followTopics(feeds.products, topics, options)) {
        const sent = step.messages.map(({ topic, payload }) =>
          client.publishAsync(topic, payload, { qos: 1 }),
        )
        await unlessAborted(Promise.all(sent), signal)
        if (step.cursor !== cursor) await unlessAborted(storeCursor(client, step.cursor), signal)
        cursor = step.cursor
        if (heard.wantsState) break
      }
    }
    broken.signal.throwIfAborted()
  } finally {
    client.end(true)
  }
}

async function listen(client: MqttClient): Promise<void> {
  await client.subscribeAsync([cursorTopic, resendTopic], { qos: 1 })
  await sleep(retainedWithinMs)
  await client.unsubscribeAsync(cursorTopic)
}

function storeCursor(client: MqttClient, cursor: string): Promise<unknown> {
  const payload = JSON.stringify({ op: 'CURSOR', key: cursor, data: null })
  return client.publishAsync(cursorTopic, payload, { qos: 1, retain: true })
}

function cursorIn(payload: Buffer): string {
  return /"key":"([\w.-]+)"/.exec(payload.toString())?.[1] ?? ''
}

/** Without a connection, the client's promises would wait for ever. */
function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason)
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort)
    void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort))
  })
}
