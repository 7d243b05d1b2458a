/** What the replicas have counted since their start, read from their status and their metrics. */
import type { PlannedProcess } from '../../operations/cluster/plan.ts'
import { askReplica } from '../../operations/cluster/status/status.ts'
import type { ReplicaStatus } from '../../replication/replica/status.ts'
import { sum } from '../bench/report.ts'

/** Each is added up over the replicas of the customers group. */
const metrics = {
  commands: /^agora_replica_request_seconds_count.*kind="submit"/,
  datagrams: /^agora_replica_udp_datagrams_sent_total/,
  asked: /^agora_replica_repair_asked_total/,
  unneeded: /^agora_replica_repair_unneeded_total/,
  probes: /^agora_replica_repair_probes_total/,
} as const

export type Counts = Readonly<Record<keyof typeof metrics | 'elections' | 'views', number>>

const timeoutMs = 30_000

export async function readCounts(replicas: readonly PlannedProcess[]): Promise<Counts> {
  const replies = await Promise.all(
    replicas.map(async (plan) => {
      const reply = await askReplica(plan, { metrics: plan.group === 'customers', timeoutMs })
      return { ...(JSON.parse(reply.json) as ReplicaStatus), lines: reply.metrics.split('\n') }
    }),
  )
  const total = (metric: RegExp): number =>
    sum(
      replies
        .flatMap(({ lines }) => lines.filter((line) => metric.test(line)))
        .map((line) => Number(line.split(' ').at(-1))),
    )
  // A term is a number, and a view id begins with one.
  const highest = (detail: 'term' | 'promised'): number =>
    Math.max(...replies.map((one) => Number.parseInt(String(one.protocolDetails[detail] ?? 0), 10)))
  return {
    elections: highest('term'),
    views: highest('promised'),
    commands: total(metrics.commands),
    datagrams: total(metrics.datagrams),
    asked: total(metrics.asked),
    unneeded: total(metrics.unneeded),
    probes: total(metrics.probes),
  }
}

export function countsBetween(before: Counts, after: Counts): Counts {
  const names = Object.keys(after) as (keyof Counts)[]
  return Object.fromEntries(names.map((name) => [name, after[name] - before[name]])) as Counts
}
