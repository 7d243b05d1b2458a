/** What the UDP transport counts. The replica's metrics show it. */
import { Counter } from 'prom-client'
import type { Metrics } from '../../../platform/observability/metrics.ts'

/**
 * Why a datagram was refused. `foreign`: another version or cluster, for another member, or from
 * an unknown sender. `own`: this member's own multicast. `forged`: made without the cluster's
 * secret, or damaged. `malformed`: genuine, but unreadable. `replayed`: seen before, or too old to
 * tell. `unconfirmed`: its process has not answered a challenge yet.
 */
export type RefusalReason = 'foreign' | 'own' | 'forged' | 'malformed' | 'replayed' | 'unconfirmed'

/** Since the start, in datagrams unless the name says otherwise. */
export type UdpCounters = {
  sent: number
  sentBytes: number
  /** How many of the sent datagrams went to the multicast group. */
  sentMulticast: number
  /** The kernel refused it. */
  sendFailed: number
  /** Dropped because too much was waiting for the kernel. */
  sendQueueFull: number
  /** Dropped by fault injection. */
  lostOnPurpose: number
  received: number
  receivedBytes: number
  readonly refused: Record<RefusalReason, number>
  /** Processes of other members that have proved to be running. */
  sessionsConfirmed: number
  /** Large messages given up with fragments missing. */
  messagesIncomplete: number
}

export function zeroCounters(): UdpCounters {
  return {
    sent: 0,
    sentBytes: 0,
    sentMulticast: 0,
    sendFailed: 0,
    sendQueueFull: 0,
    lostOnPurpose: 0,
    received: 0,
    receivedBytes: 0,
    refused: { foreign: 0, own: 0, forged: 0, malformed: 0, replayed: 0, unconfirmed: 0 },
    sessionsConfirmed: 0,
    messagesIncomplete: 0,
  }
}

/** Name, help, and value; several values are labelled with their `reason`. */
export type CounterRow<Counters> = readonly [
  name: string,
  help: string,
  value: (counters: Readonly<Counters>) => number | Readonly<Record<string, number>>,
]

export const udpCounterRows: readonly CounterRow<UdpCounters>[] = [
  ['datagrams_sent_total', 'Datagrams handed to the kernel', (c) => c.sent],
  ['bytes_sent_total', 'Bytes of datagrams sent', (c) => c.sentBytes],
  ['multicasts_sent_total', 'Datagrams sent to the multicast group', (c) => c.sentMulticast],
  ['datagrams_received_total', 'Datagrams received, refused ones included', (c) => c.received],
  ['bytes_received_total', 'Bytes of datagrams received', (c) => c.receivedBytes],
  ['datagrams_refused_total', 'Datagrams that were refused, by reason', (c) => c.refused],
  [
    'datagrams_unsent_total',
    'Datagrams that were not sent, by reason',
    (c) => ({ kernel: c.sendFailed, queue_full: c.sendQueueFull, loss_switch: c.lostOnPurpose }),
  ],
  [
    'messages_incomplete_total',
    'Large messages given up with fragments missing',
    (c) => c.messagesIncomplete,
  ],
  [
    'sessions_confirmed_total',
    'Processes of other members that have proved to be running',
    (c) => c.sessionsConfirmed,
  ],
]

/** Reads the counters whenever somebody asks for the metrics. */
export function showCounters<Counters>(
  registry: Metrics,
  prefix: string,
  rows: readonly CounterRow<Counters>[],
  read: () => Readonly<Counters>,
): void {
  for (const [name, help, select] of rows) {
    const isLabelled = typeof select(read()) === 'object'
    new Counter({
      name: `${prefix}_${name}`,
      help,
      labelNames: isLabelled ? ['reason'] : [],
      registers: [registry],
      collect() {
        this.reset()
        const value = select(read())
        if (typeof value === 'number') this.inc(value)
        else for (const [reason, count] of Object.entries(value)) this.inc({ reason }, count)
      },
    })
  }
}
