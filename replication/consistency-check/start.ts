/** Runs a replica's consistency checks, and ends the replica if its rows diverge. */
import { Histogram } from 'prom-client'
import type { MemberId } from '../../common/member.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { addGauge, type Metrics } from '../../platform/observability/metrics.ts'
import type { Postgres } from '../../platform/postgres/postgres.ts'
import type { Clock } from '../ports.ts'
import type { CheckStatus } from './comparison.ts'
import type { CheckLog, ConsistencyCheck, Divergence } from './consistency-check.ts'
import { markDiverged } from './diverged.ts'
import { chooseRanges } from './ranges.ts'
import { CheckSchedule, type CompareRows } from './schedule.ts'

export type CheckedReplica = {
  readonly check: ConsistencyCheck
  readonly group: string
  readonly self: MemberId
  readonly log: CheckLog
  readonly database: {
    readonly postgres: Pick<Postgres, 'connect'>
    readonly checks: Parameters<ConsistencyCheck['start']>[0]['pool']
  }
  /** How often all rows are compared at once. 0: never. Undefined: in steps, within a budget. */
  readonly intervalMs: number | undefined
  readonly groupTimeMs: () => number
  readonly metrics: Metrics
  readonly clock: Clock
  readonly logger: Logger
  /** For the operator, if this replica's data cannot be used any more. */
  readonly advice: string
  readonly onFatal: (error: unknown) => void
}

export type RunningCheck = { readonly compareRows: CompareRows; stop(): void }

export function startConsistencyCheck(replica: CheckedReplica): RunningCheck {
  const { check, log, database, logger } = replica
  const running = check.start({
    log,
    pool: database.checks,
    onDiverged: (divergence) => void endDiverged(replica, divergence),
    onHashed: measureChecks(replica.metrics, () => check.status()),
  })
  measurePasses(replica.metrics, check)
  const schedule = new CheckSchedule({
    ...replica,
    passes: check.passes,
    isHashing: () => check.isHashing(),
    chooseRanges: (from) => chooseRanges(database.checks, from),
    onFailure: (error) => logger.debug({ err: error }, 'could not order a consistency check'),
  })
  return {
    compareRows: schedule.compareRows,
    stop: () => {
      schedule.stop()
      running.stop()
    },
  }
}

/** Marks the data first, so that a restarted replica does not serve it until the next check. */
async function endDiverged(replica: CheckedReplica, divergence: Divergence): Promise<void> {
  const { database, logger, onFatal } = replica
  const message = `${describe(replica, divergence)} ${replica.advice}`
  onFatal(await markDiverged(database.postgres, message, logger))
}

function describe(
  { group, self }: CheckedReplica,
  { position, tables, majority }: Divergence,
): string {
  const members = majority.map((member) => `${group}-${member}`).join(', ')
  return (
    `The rows of ${group}-${self} differ from those of the majority (${members}) as of position ` +
    `${position}, in ${tables.map((table) => `state.${table}`).join(', ')}. Its data is wrong, so it ` +
    'has stopped and does not start with this data.'
  )
}

/** 10 ms … 80 s: 100,000 rows take a fraction of a second. */
const secondsBuckets = [0.01, 0.02, 0.04, 0.08, 0.16, 0.32, 0.64, 1.3, 2.5, 5, 10, 20, 40, 80]

/** Returns what to call when this replica has hashed its rows. */
function measureChecks(
  registry: Metrics,
  latest: () => CheckStatus | undefined,
): (durationMs: number) => void {
  const gauge = (suffix: string, help: string, value: (status: CheckStatus) => number) =>
    addGauge(registry, `agora_replica_check_${suffix}`, help, () => {
      const status = latest()
      return status && value(status)
    })
  gauge('position', 'Position of the latest consistency check', ({ position }) => position)
  gauge('equal_members', 'Members with the rows of the majority', ({ outcome, equal }) =>
    outcome === 'settled' ? equal.length : 0,
  )
  gauge('differing_members', 'Members that have diverged', ({ differing }) => differing.length)
  const hashing = new Histogram({
    name: 'agora_replica_state_hash_seconds',
    help: 'Time to hash the rows of one check',
    buckets: secondsBuckets,
    registers: [registry],
  })
  return (durationMs) => hashing.observe(durationMs / 1000)
}

function measurePasses(registry: Metrics, check: ConsistencyCheck): void {
  const name = 'agora_replica_check_pass'
  addGauge(registry, `${name}_running`, '1 while a pass over all rows is under way', () =>
    Number(check.passStatus().current !== undefined),
  )
  addGauge(
    registry,
    `${name}_ended_timestamp_seconds`,
    'When a pass over all rows last ended, or 0',
    () => (check.passStatus().lastEndedAtMs ?? 0) / 1000,
  )
}
