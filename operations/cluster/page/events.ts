/** What the server of the cluster page tells the browser. Both use this file. */
import type { ProductGroupName } from '../../../common/product-groups.ts'
import type { EventBody, Load } from '../../../replication/recording/events.ts'

/** `silent`: it does not answer, and nobody on this machine has stopped it. */
export type Condition = 'up' | 'silent' | 'killed' | 'paused' | 'cutOff' | 'slow'

export const actions = ['kill', 'pause', 'cutOff', 'slowDown', 'bringBack'] as const
export type Action = (typeof actions)[number]

/** The extra delay of each message to and from a member that is slowed down. */
export const slowDelayMs = 100

export type ClusterEvent = (
  | EventBody
  | { readonly kind: 'condition'; readonly condition: Condition }
  /** Here `writes` counts since the member's previous load event. */
  | ({ readonly kind: 'load' } & Load)
) & {
  /** Such as `products-2`. */
  readonly process: string
  /** By the clock of the page's server. */
  readonly atMs: number
}

export type DatabaseGroup = 'customers' | ProductGroupName

/** The answer to `GET /v1/events`. */
export type PageUpdate = {
  /** Another one whenever the server begins to watch. The events before are then gone. */
  readonly id: string
  readonly nowMs: number
  /** Pass it as `from` with the next request. */
  readonly next: number
  readonly processes: readonly string[]
  readonly events: readonly ClusterEvent[]
}

export type ClusterPageSettings = {
  /** Only `./agora up` has buttons. */
  readonly hasControls: boolean
  /** The products groups, and then the customers group. */
  readonly groups: readonly DatabaseGroup[]
  /** They keep their data in the operator's own PostgreSQL, and run no protocol. */
  readonly groupsWithoutProtocol: readonly DatabaseGroup[]
  readonly shopUrl: string
}

/** How far one can step back. */
export const keptMs = 60_000

/** Drops events from before `sinceMs`, except those that say how a process stood then. */
export function eventsSince<Event extends ClusterEvent>(
  events: readonly Event[],
  sinceMs: number,
): Event[] {
  const latest = new Map<string, Event>()
  for (const event of events) {
    const isState = event.kind !== 'sent' && event.kind !== 'write' && event.kind !== 'load'
    if (isState && event.atMs < sinceMs) latest.set(`${event.process} ${event.kind}`, event)
  }
  const states = new Set(latest.values())
  return events.filter((event) => event.atMs >= sinceMs || states.has(event))
}
