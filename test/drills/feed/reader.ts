/**
 * A reader of the feed as a process that the drill kills: `node reader.js PLAN`. It keeps nothing
 * but its journal, and does only what docs/integrating/feed.md asks of a reader.
 */
import { randomUUID } from 'node:crypto'
import { createServer, get, type IncomingMessage } from 'node:http'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect } from 'mqtt'
import { Webhook } from 'standardwebhooks'
import { parseHostPort } from '../../../common/host-port.ts'
import { PortalClient } from '../../../portals/client.ts'
import { addTo, type Entry, entriesOf, type Received } from './journal.ts'

export type ReaderPlan = {
  readonly kind: 'gRPC stream' | 'seller events' | 'embedded broker' | 'own broker' | 'webhook'
  readonly journal: string
  readonly addresses: readonly string[]
  /** A session token, or the secret of the webhook. */
  readonly secret: string
}

const { kind, journal, addresses, secret }: ReaderPlan = JSON.parse(process.argv[2] ?? '')
let cursor = entriesOf(journal).findLast((entry) => 'cursor' in entry)?.cursor ?? ''

// Standard input ends with the drill, even if that was killed.
process.stdin.resume().once('end', () => process.exit())

type Sent = { kind: string; op: string; key: string; data: unknown }
const received = ({ kind, op, key, data }: Sent): Received => ({ op, key: `${kind} ${key}`, data })

function keep(entries: readonly Entry[], next: string): void {
  if (entries.length > 0 || next !== cursor) addTo(journal, [...entries, { cursor: next }])
  cursor = next
}

async function forEver(read: (attempt: number) => Promise<void>): Promise<never> {
  for (let attempt = 0; ; attempt += 1) {
    await read(attempt).catch(() => undefined)
    await sleep(100)
  }
}

function readStream(): Promise<never> {
  const client = new PortalClient({ portals: addresses })
  return forEver(async () => {
    for await (const batch of client.watch(cursor, new AbortController().signal)) {
      const entries = batch.changes.map((one) => received({ ...one, data: JSON.parse(one.data) }))
      keep(entries, batch.cursor)
      if (batch.caughtUp && entries.length === 0) addTo(journal, [{ isReady: true }])
    }
  })
}

function readEvents(): Promise<never> {
  return forEver(async (attempt) => {
    const url = `${addresses[attempt % addresses.length]}/v1/changes`
    const headers = {
      accept: 'text/event-stream',
      authorization: `Bearer ${secret}`,
      'last-event-id': cursor,
    }
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      get(url, { headers }, resolve).on('error', reject),
    )
    let event = new Map<string, string>()
    for await (const line of createInterface({ input: response })) {
      const [, field, value = ''] = /^(\w+): (.*)$/.exec(line) ?? []
      if (field !== undefined) event.set(field, value)
      if (line !== '') continue
      const data = event.has('event') ? undefined : event.get('data')
      keep(data ? [received(JSON.parse(data))] : [], event.get('id') ?? cursor)
      if (event.get('event') === 'ready') addTo(journal, [{ isReady: true }])
      event = new Map()
    }
  })
}

function subscribe(): void {
  const servers = addresses.flatMap((address) => parseHostPort(address) ?? [])
  const options = { clientId: 'drill', clean: false, reconnectPeriod: 200, keepalive: 10 }
  const client = connect({ servers, ...options, resubscribe: false, reconnectOnConnackError: true })
  client.on('error', () => undefined)
  client.on('connect', ({ sessionPresent }) => {
    client.subscribe(['clients', 'products', 'orders', 'feed'], { qos: 1 })
    if (sessionPresent) return
    addTo(journal, [{ drop: '' }])
    client.publish('feed/resend', randomUUID(), { qos: 1, retain: true })
  })
  // The client acknowledges a message after this has returned.
  client.on('message', (topic, payload) => {
    const message = JSON.parse(payload.toString())
    if (topic !== 'feed') addTo(journal, [received({ kind: topic, ...message })])
    else addTo(journal, [message.op === 'RESET' ? { drop: message.key } : { isReady: true }])
  })
}

function receiveWebhooks(): void {
  const highest = new Map<string, number>()
  const note = (entry: Entry): void => {
    if ('drop' in entry) highest.clear()
    if ('position' in entry) highest.set(entry.of, entry.position)
  }
  // A portal that was paused while it sent a request delivers it after those of its successor.
  const unlessOlder = (change: Sent & { position: number }): Entry[] => {
    const [one, { position }] = [received(change), change]
    return position < (highest.get(one.key) ?? 0) ? [] : [one, { of: one.key, position }]
  }
  entriesOf(journal).forEach(note)
  const server = createServer(async (request, response) => {
    const json = await text(request).catch(() => undefined)
    if (json === undefined) return
    const body = new Webhook(secret).verify(json, request.headers as Record<string, string>)
    const { type, changes } = body as { type: string; changes: (Sent & { position: number })[] }
    const entries: Entry[] =
      type === 'feed.reset' ? [{ drop: '' }, { isReady: true }] : changes.flatMap(unlessOlder)
    addTo(journal, entries)
    entries.forEach(note)
    response.end()
  })
  server.listen(parseHostPort(addresses[0] ?? ''))
}

const readers = {
  'gRPC stream': readStream,
  'seller events': readEvents,
  'embedded broker': subscribe,
  'own broker': subscribe,
  webhook: receiveWebhooks,
}
await readers[kind]()
