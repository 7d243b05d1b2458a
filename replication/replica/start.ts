/** Starts one replica in three steps: open its engine, serve, watch. Stops it in the opposite order. */
import type { Deadline } from '../../common/deadline.ts'
import type { Member } from '../../common/host-port.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { startGrpcServer } from '../../platform/rpc/server.ts'
import { Warnings } from '../../platform/observability/warnings.ts'
import { auditService } from '../audit/service.ts'
import { pollClock, systemClock } from '../driver/timers.ts'
import { feedProto } from '../feed/client.ts'
import { feedService } from '../feed/service.ts'
import { openSharedDatabase } from '../shared-database/engine.ts'
import { groupProto, groupService } from '../operator/service.ts'
import { admitting } from '../parts/admit.ts'
import type { GroupStatus } from '../replicated-log.ts'
import { dateOf } from '../state-machine/date.ts'
import { type GroupClock, startGroupClock } from '../state-machine/group-clock.ts'
import { oldestRolling, submitInGroupVersion } from '../state-machine/versions.ts'
import { availabilityService, watchAvailability } from './availability.ts'
import { createBatchings } from './batching.ts'
import { type Engine, type EngineOptions, StopList } from './engine.ts'
import { LastBarrier } from './last-barrier.ts'
import { identityIn, seatsIn, tellMembers, withAdviceToForget } from './members.ts'
import { groupNameOf, type ReplicaPlan, type ServiceContext } from './plan.ts'
import { watchDetails } from './watch/details.ts'
import { serveWhenReady, watchWritable } from './watch/readiness.ts'
import { openReplicated } from './replicated.ts'
import { skippingAheadFirst } from './restored-copy.ts'
import { TransitionLog } from './watch/transition-log.ts'
import { withDataSettings } from './status.ts'

export type Replica = {
  /** Of the gRPC server. */
  readonly port: number
  /** Resolves when this replica begins to serve clients. Never, if it is stopped before. */
  readonly serving: Promise<void>
  /** Lets calls under way end, then closes everything. */
  stop(): Promise<void>
}

export type StartOptions = Pick<EngineOptions<never, never>, 'logger' | 'onFatal'> & {
  /** How often this replica submits its clock. */
  readonly clockIntervalMs?: number
  /** The list in its settings, if the plan has other members. See membersAtStart(). */
  readonly configured?: readonly Member[]
}

/** What all steps need. */
type Start<Body extends { readonly type: string }, M> = StartOptions & EngineOptions<Body, M>

/** What serve() returns. */
type Served = Awaited<ReturnType<typeof serve>>

/** Rejects if a port or the database is in use, and says which. Then nothing is left running. */
export async function startReplica<Body extends { readonly type: string }, M>(
  plan: ReplicaPlan<Body, M>,
  options: StartOptions,
): Promise<Replica> {
  const stops = new StopList()
  const lastBarrier = new LastBarrier(systemClock)
  const start = { ...options, plan, stops, lastBarrier }
  let engine: Engine<Body> | undefined
  try {
    const isShared = plan.config.engines[plan.group] === 'postgres'
    engine = await (isShared ? openSharedDatabase : openReplicated)(start)
    // The barrier of a shared database is free, and without it there are no rows to read.
    if (!isShared) engine = { ...engine, log: lastBarrier.watching(engine.log) }
    const served = await serve(start, engine)
    await engine.listening()
    return watch(start, engine, served)
  } catch (error) {
    const explained = (await engine?.explain(error)) ?? error
    await stops.stop()
    throw explained
  }
}

/** Starts the gRPC server. Clients do not use it until serveWhenReady() says that it is ready. */
async function serve<Body extends { readonly type: string }, M>(
  { plan, stops, logger, lastBarrier, configured = plan.members }: Start<Body, M>,
  engine: Engine<Body>,
) {
  const { self, members, config } = plan
  const { log: ordered, stateMachine } = engine
  const transitions = new TransitionLog(ordered, pollClock, logger)
  stops.add(() => transitions.stop())
  const { writes, barriers } = createBatchings(systemClock)
  /** It starts when this replica listens. */
  const time: { clock?: GroupClock } = {}
  const onTime = <T>(deadline: Deadline, work: () => Promise<T>): Promise<T> =>
    time.clock?.untilCurrent(deadline)?.then(work) ?? work()
  const submitting = { log: ordered, stateMachine, application: plan.application }
  const status = (): GroupStatus => {
    const own = withDataSettings({ ...transitions.status(), ...engine.status() }, plan.madeWith)
    return configured === members ? own : withAdviceToForget(own, config.dataDir)
  }
  const barrier = (deadline: Deadline): Promise<void> =>
    onTime(deadline, () => barriers.run(() => ordered.barrier(deadline)))
  const { progressCounters = [] } = plan.application
  const admit = admitting({ progressCounters, reads: engine.reads, barrier })
  const context: ServiceContext<Body> = {
    self,
    members,
    config,
    requestLog: createRequestLog(logger),
    log: {
      submit(command, deadline) {
        const submit = () =>
          onTime(deadline, () =>
            writes.run(() => submitInGroupVersion(command, deadline, submitting)),
          )
        return admit(deadline)?.then(submit) ?? submit()
      },
      barrier: (deadline) => barrier(deadline).then(() => admit(deadline)),
      administer: (action, deadline) => ordered.administer(action, deadline),
      status,
      close: () => ordered.close(),
    },
    reads: engine.reads,
    ageMs: () => lastBarrier.ageMs(),
    databaseWatch: engine.databaseWatch,
    groupTimeMs: () => stateMachine.groupTime().unixMs,
    dateMs: () => dateOf(stateMachine.groupTime()),
    groupVersion: () => stateMachine.versions().group,
    metrics: engine.metrics,
    details: watchDetails({
      reads: engine.reads,
      metrics: engine.metrics,
      self,
      members: () => seatsIn(ordered.status()) ?? members,
      directory: engine.directory,
      databaseUrl: engine.directory === undefined ? config.databaseUrl : undefined,
      readBackupStatus: plan.readBackupStatus,
      groupTimeMs: () => dateOf(stateMachine.groupTime()),
    }),
    lastCheck: () => engine.lastCheck(),
  }
  const service = plan.service(context)
  const { feed, audit } = plan.application
  const availability = watchAvailability(context.log, engine.databaseWatch, pollClock)
  stops.add(() => availability.stop())
  const { dataDir, clusterSecret: secret } = config
  const group = { groupName: groupNameOf(plan), configured, dataDir, secret }
  const teller = tellMembers({ group, log: ordered, availability, clock: pollClock, logger })
  stops.add(() => teller.stop())
  const others = [
    availabilityService(availability, teller, context.requestLog),
    ...(service.others ?? []),
    ...(feed ? [feedService(context, feed)] : []),
    ...(audit ? [auditService(context, audit)] : []),
  ]
  const server = await startGrpcServer({
    host: self.host,
    port: self.port,
    services: [
      service,
      ...others,
      groupService({ ...context, compareRows: engine.compareRows }),
      ...engine.peerServices,
    ],
    secret: config.clusterSecret,
    logger,
    leader: engine.leader,
    identity: () => identityIn(ordered.status()),
    reflectionProtos: [...plan.protoFiles, ...(feed ? [feedProto] : []), groupProto],
  })
  stops.add(() => server.close())
  // The server still listens during the handover, which needs messages from the other members.
  stops.add(async () => {
    server.setServing(false)
    teller.stop()
    const startedAtMs = performance.now()
    const handover = await engine.prepareToStop()
    const durationMs = Math.round(performance.now() - startedAtMs)
    logger.info({ handover, durationMs }, 'this replica is stopping')
  })
  return { server, time, log: context.log, upkeep: service.upkeep }
}

/** Starts everything that runs from time to time, and tells clients when this replica is ready. */
function watch<Body extends { readonly type: string }, M>(
  { plan, stops, logger, clockIntervalMs = 5_000 }: Start<Body, M>,
  { log: ordered, stateMachine, databaseWatch, restoredCopy }: Engine<Body>,
  { server, time, log, upkeep }: Served,
): Replica {
  const groupTime = () => stateMachine.groupTime()
  const readiness = serveWhenReady({
    log,
    groupTimeMs: () => groupTime().unixMs,
    // A group of an earlier release takes no command until it has upgraded itself.
    isPrepared: () => stateMachine.versions().group >= oldestRolling && (upkeep?.isReady() ?? true),
    databaseWatch,
    server,
    clock: pollClock,
    logger,
  })
  const groupClock = startGroupClock({
    log: skippingAheadFirst(ordered, restoredCopy, () => groupTime().unixMs),
    self: plan.self.id,
    clock: pollClock,
    intervalMs: clockIntervalMs,
    versions: () => stateMachine.versions(),
    groupTime,
    readings: () => stateMachine.readings(),
    onFailure: (error) => logger.debug({ err: error }, 'could not submit the clock'),
  })
  time.clock = groupClock
  for (const one of [groupClock, watchWritable(log, pollClock, logger), readiness])
    stops.add(() => one.stop())
  if (upkeep !== undefined) {
    const warnings = new Warnings(logger)
    const run = () =>
      void upkeep.run().catch((err) => warnings.warn('upkeep', { err }, 'cannot read new rows'))
    run()
    stops.add(pollClock.every(1_000, run).cancel)
  }
  logger.info({ port: server.port, members: plan.members.length }, 'this replica has started')
  return { port: server.port, serving: readiness.serving, stop: () => stops.stop() }
}
