/**
 * An engine for whoever runs a highly available PostgreSQL already: any number of processes share
 * one database, which decides the order and replicates itself (docs/operating/own-postgresql.md).
 */
import type { Client } from 'pg'
import type { Primary } from '../../platform/postgres/primary.ts'
import { dateOf } from '../state-machine/date.ts'
import { refuseAsynchronous } from '../../platform/postgres/external/standbys.ts'
import { noCommittedRows } from '../../platform/postgres/tables/committed-rows.ts'
import { openSharedPostgres, type SharedPostgres } from '../../platform/postgres/shared-postgres.ts'
import { hasTraces } from '../../platform/observability/traces.ts'
import { notCompared } from '../consistency-check/schedule.ts'
import { pollClock, systemClock } from '../driver/timers.ts'
import { CommandTraces } from '../replica/watch/command-traces.ts'
import { DatabaseWatch } from '../replica/watch/database-watch.ts'
import type { ReplicaConfig } from '../replica/config.ts'
import { readPool } from '../replica/database.ts'
import type { Engine, EngineOptions } from '../replica/engine.ts'
import { DataIdentity } from '../replica/identity.ts'
import { createReplicaMetrics } from '../replica/watch/metrics.ts'
import { groupNameOf, type ReplicaPlan, replicaName } from '../replica/plan.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import type { GroupBody } from '../state-machine/group-commands.ts'
import { isUpToDate } from '../state-machine/migrations.ts'
import { type Connection, SharedLog } from './log.ts'
import { SharingMembers } from './members.ts'
import { Reconnecting } from './reconnecting.ts'
import { finishRestore } from './restored.ts'
import { SharedStateMachine } from './state-machine.ts'
import {
  NOTE_EVERY_MS,
  notedTimeMs,
  noteUsed,
  refuseIfOlder,
  refuseIfUsed,
  usedNotePath,
} from './used.ts'

type Connected<Body extends { readonly type: string }> = Connection<
  Command<Body | GroupBody>,
  AppliedResult
> &
  SharedPostgres & { readonly stateMachine: SharedStateMachine<Body> }

/** When a commit waits for its standbys for so long, they may have left for another primary. */
const suspiciousMs = 2_000

export async function openSharedDatabase<Body extends { readonly type: string }, M>(
  options: EngineOptions<Body, M>,
): Promise<Engine<Body>> {
  const { plan, logger, onFatal, stops } = options
  const name = replicaName(plan)
  const members = new SharingMembers(plan.self.id, systemClock)
  const traces = hasTraces() ? new CommandTraces() : undefined
  let former: Primary | undefined
  const database = await Reconnecting.open<Connected<Body>>({
    connect: async (signal) => {
      const connected = await connect(plan, { signal, former, members, traces })
      former = connected.primary
      return connected
    },
    onConnected: ({ host }) => logger.info({ host }, 'connected to the primary'),
    onProblem: (problem) => logger.warn({ err: problem }, 'no connection to the primary'),
    onFatal,
  })
  stops.add(() => database.close())
  const { registry: metrics, ...measured } = createReplicaMetrics(name)
  const applied = () => database.latest.stateMachine.applied
  const usedNote = usedNotePath(plan.config.dataDir, groupNameOf(plan))
  const note = (): void => noteUsed(usedNote, applied().time.unixMs, logger)
  note()
  stops.add(note)
  stops.add(pollClock.every(NOTE_EVERY_MS, note).cancel)
  const log = new SharedLog({
    self: plan.self.id,
    database,
    members: () => members.list(),
    clock: systemClock,
    hooks: measured.hooks,
    onForgotten: (commands) =>
      logger.error(
        { commands },
        'the new primary lacks writes: PostgreSQL must replicate them synchronously',
      ),
    onBug: ({ body }, err) => logger.error({ err, type: body.type }, 'cannot apply a command'),
    onFatal,
  })
  stops.add(() => log.close())
  measured.watch(log, () => dateOf(applied().time))
  let lookedAtMs = 0
  const databaseWatch = new DatabaseWatch({
    ask: async () => {
      const connection = await database.connected()
      await connection.probe()
      const nowMs = systemClock.nowMs()
      if (Math.min(log.load().databaseBusyMs, nowMs - lookedAtMs) < suspiciousMs) return
      lookedAtMs = nowMs
      // It may wait long for a dead host, which must not look as if this database hangs.
      void connection.lookForSuccessor()
    },
    // While commits wait for a standby, reads go on.
    busyMs: () => 0,
    clock: systemClock,
  })
  stops.add(() => databaseWatch.stop())
  return {
    log: traces?.orderingWith(log) ?? log,
    stateMachine: {
      groupTime: () => applied().time,
      readings: () => applied().readings,
      versions: () => applied().versions,
    },
    reads: {
      get pool() {
        return database.latest.reads
      },
      // Other processes change the rows.
      rows: noCommittedRows,
    },
    databaseWatch,
    metrics,
    status: () => ({}),
    leader: () => undefined,
    lastCheck: () => undefined,
    compareRows: () => Promise.reject(notCompared('the group has one database')),
    peerServices: [],
    listening: async () => {},
    prepareToStop: async () => 'not needed',
    explain: async (error) => error,
  }
}

type ConnectOptions = {
  readonly signal: AbortSignal
  /** Where this process has used the database before. Only its version may have changed since. */
  readonly former: Primary | undefined
  readonly members: SharingMembers
  readonly traces: CommandTraces | undefined
}

async function connect<Body extends { readonly type: string }, M>(
  plan: ReplicaPlan<Body, M>,
  { signal, former, members, traces }: ConnectOptions,
): Promise<Connected<Body>> {
  const { application, config, readSettings } = plan
  const group = groupNameOf(plan)
  // The data belongs to the whole group, however many processes it has.
  const madeWith = { ...plan.madeWith, members: undefined }
  const identity = new DataIdentity({ ...plan, members: [], madeWith }, group)
  // Before the database is read, because other processes of this machine go on meanwhile.
  const notedMs = former === undefined ? notedTimeMs(usedNotePath(config.dataDir, group)) : 0
  const postgres = await openSharedPostgres({
    url: requireUrl(config),
    group,
    runtimeName: replicaName(plan),
    signal,
    former,
    prepare: async (client, isAlone) => {
      if (await isEmpty(client)) {
        // A group that began empty again would give the ids of old accounts and items to new ones.
        if (former !== undefined)
          throw new Error('the database is empty: stop Agora, and restore it')
        refuseIfUsed(usedNotePath(config.dataDir, group))
      }
      if (await isUpToDate(client)) {
        // It has only lost its connection.
        if (former !== undefined) return true
      } else if (!isAlone) {
        // Others may still use the tables of another version.
        return false
      } else if (!config.databaseMayLoseWrites) {
        // Only when tables are made or changed: a restart during a failover must not be refused.
        await refuseAsynchronous(client)
      }
      await identity.check(client)
      if (isAlone) await SharedStateMachine.prepare(client, application)
      return true
    },
    reads: readPool(readSettings),
  })
  try {
    const writer = traces?.queryingWith(postgres.writer) ?? postgres.writer
    const stateMachine = await SharedStateMachine.open(writer, application, members)
    const isRestored = await finishRestore(writer, stateMachine)
    if (!isRestored) refuseIfOlder(stateMachine.applied.time.unixMs, notedMs)
    const apply: Connected<Body>['apply'] = (commands) =>
      traces?.apply(commands, () => stateMachine.apply(commands)) ?? stateMachine.apply(commands)
    return { ...postgres, host: postgres.primary.host, stateMachine, apply }
  } catch (error) {
    postgres.close(new Error('the state cannot be read', { cause: error }))
    throw error
  }
}

async function isEmpty(client: Client): Promise<boolean> {
  const { rows } = await client.query(`SELECT to_regnamespace('state') AS found`)
  return rows[0].found === null
}

function requireUrl({ databaseUrl }: ReplicaConfig): string {
  if (databaseUrl !== undefined) return databaseUrl
  throw new Error('DATABASE_URL is not set: it must name the PostgreSQL that this group uses')
}
