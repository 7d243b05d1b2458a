/**
 * A replica of a group: the protocol puts commands into one order, and each replica applies them to
 * its own PostgreSQL.
 */
import { join } from 'node:path'
import type { Client } from 'pg'
import { AppError } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { addGauge } from '../../platform/observability/metrics.ts'
import { hasTraces } from '../../platform/observability/traces.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { Pause, withPauses } from '../backup/pause.ts'
import { backupService } from '../backup/service.ts'
import { Tail } from '../backup/tail.ts'
import { ConsistencyCheck } from '../consistency-check/consistency-check.ts'
import { type RunningCheck, startConsistencyCheck } from '../consistency-check/start.ts'
import { openPasses } from '../consistency-check/stored-progress.ts'
import { markDiverged } from '../consistency-check/diverged.ts'
import { openDriver } from '../driver/open.ts'
import type { DriverHooks } from '../driver/options.ts'
import { pollClock, systemClock } from '../driver/timers.ts'
import { nameOf } from '../halt/halt.ts'
import { openHalting } from '../halt/open.ts'
import { committedBinding } from '../parts/tables.ts'
import { linkOver } from '../recording/link.ts'
import { Recorder } from '../recording/recorder.ts'
import { recordingsService } from '../recording/service.ts'
import type { Command } from '../state-machine/application.ts'
import { jsonCommandCodec } from '../state-machine/command-codec.ts'
import { dateOf } from '../state-machine/date.ts'
import { endsBatch, type GroupBody, isGroupCommand } from '../state-machine/group-commands.ts'
import { AppliedRefusedEntry } from '../state-machine/verdicts.ts'
import { PostgresStateTransfer } from '../transfer/state-transfer.ts'
import { ownDatabaseUrl } from './config.ts'
import { CommandTraces } from './watch/command-traces.ts'
import { watchForDamage } from './watch/damage-watch.ts'
import { DatabaseWatch } from './watch/database-watch.ts'
import { openDatabase } from './database.ts'
import { watchDiskSpace } from './watch/disk-watch.ts'
import type { Engine, EngineOptions } from './engine.ts'
import { explainFailure, howToReplace } from './failures.ts'
import { DataIdentity } from './identity.ts'
import { createReplicaMetrics } from './watch/metrics.ts'
import { groupNameOf, replicaName } from './plan.ts'
import { findRestoredCopy } from './restored-copy.ts'

/** What both steps need. */
type Start<Body extends { readonly type: string }, M> = EngineOptions<Body, M> & {
  readonly check: ConsistencyCheck
  /** Like onFatal, but first finds out what the operator can do about it. */
  readonly onFailed: (error: unknown) => void
}

/** What the first step returns. */
type Opened<Body extends { readonly type: string }, M> = Awaited<ReturnType<typeof open<Body, M>>>

export async function openReplicated<Body extends { readonly type: string }, M>(
  options: EngineOptions<Body, M>,
): Promise<Engine<Body>> {
  const { plan, logger, onFatal } = options
  const { self } = plan
  const check = new ConsistencyCheck({ self: self.id, clock: systemClock, logger })
  let opened: Opened<Body, M> | undefined
  const explain = (error: unknown) =>
    explainFailure(error, { ...plan, self: self.id, postgres: opened?.database.postgres })
  const onFailed = (error: unknown): void => void explain(error).then(onFatal, () => onFatal(error))
  try {
    opened = await open({ ...options, check, onFailed })
    const { reads } = opened.database
    const restoredCopy = await findRestoredCopy(
      { dataDir: plan.config.dataDir, groupName: groupNameOf(plan) },
      async () => (await committedBinding([], reads)).marketplace,
    )
    return { ...(await drive(opened)), restoredCopy, explain }
  } catch (error) {
    throw await explain(error)
  }
}

/** Opens the protocol's sockets and the database. */
async function open<Body extends { readonly type: string }, M>(start: Start<Body, M>) {
  const { plan, check, stops, logger, onFailed } = start
  const protocol = await plan.openProtocol({ ...plan, logger })
  stops.add(() => protocol.transport.close())
  const name = replicaName(plan)
  const pause = new Pause()
  const dataDir = join(plan.config.dataDir, name)
  const identity = new DataIdentity(plan)
  const checkData = (client: Client) => identity.check(client)
  const traces = hasTraces() ? new CommandTraces() : undefined
  const database = await openDatabase({
    ...plan,
    config: { databaseUrl: ownDatabaseUrl(plan.config) },
    name,
    dataDir,
    observer: withPauses(check, pause, { self: plan.self.id, nowUnixMs: Date.now }),
    checkData,
    traces,
    logger,
  })
  stops.add(() => database.postgres.stop())
  void database.postgres.lost.then(onFailed)
  const isInSteps = plan.config.groupCheckIntervalMs === undefined
  check.resume(await openPasses(database.checks, { isInSteps, logger }))
  const damageWatch = await watchForDamage(database.postgres, database.checks, logger)
  return { ...start, dataDir, protocol, identity, traces, database, damageWatch, pause }
}

/**
 * A batch of several commands costs little more than a single command. So commands that nobody at
 * this replica waits for are applied up to this much later, together with those that follow them.
 */
const applyLingerMs = 1_000

/** Starts the protocol: this replica takes part in its group. */
async function drive<Body extends { readonly type: string }, M>(
  opened: Opened<Body, M>,
): Promise<Omit<Engine<Body>, 'explain'>> {
  const { plan, stops, logger, onFailed, dataDir, protocol, database, check, identity } = opened
  const { traces } = opened
  const { group, self, members, config } = plan
  const { stateMachine, storage } = database
  // The current addresses of the group's members. Removed members stay in the map, because one of
  // them may have the state to fetch.
  const peers = new Map<MemberId, Member>()
  const addressesOf = (id: MemberId): Member[] =>
    [peers.get(id), members.find((member) => member.id === id)].filter((one) => one !== undefined)
  const transfer = await PostgresStateTransfer.open({
    group,
    self: self.id,
    dataDir,
    connect: database.postgres.connect,
    position: () => stateMachine.position(),
    willInstall: () => stateMachine.selectedRows?.willChangeAll(),
    addressesOf,
    secret: config.clusterSecret,
    logger,
    limits: config.stateTransfer,
  })
  stops.add(() => transfer.close())
  const { registry: metrics, ...measured } = createReplicaMetrics(replicaName(plan))
  protocol.showMetrics?.(metrics)
  const link = linkOver(protocol.transport)
  const recorder = new Recorder(protocol.gistOf ?? (() => []))
  const halting = await openHalting({ ...opened, addressOf: (id) => addressesOf(id)[0] })
  const { gate, blocking } = halting
  const { founders } = identity
  const tail = await openTail(opened)
  const unsavedSeconds = () => (tail.unsaved()?.sinceMs ?? 0) / 1_000
  addGauge(metrics, 'agora_backup_unsaved_seconds', 'Age of what the store lacks', unsavedSeconds)
  const driver = await openDriver({
    ...protocol,
    createCore: (durable) => protocol.createCore(durable, { founders }),
    transport: link,
    watcher: recorder,
    protocol: plan.protocolName,
    self: self.id,
    commands: plan.commands ?? jsonCommandCodec(),
    stateMachine: tail.following(traces?.applyingWith(stateMachine) ?? stateMachine),
    endsBatch,
    gate,
    storage,
    transfer,
    clock: systemClock,
    limits: { applyLingerMs },
    hooks: { ...measured.hooks, ...loggingHooks(logger) },
    onPeersChanged: (changed) => {
      for (const peer of changed) peers.set(peer.id, peer)
    },
    onFatal: (error) => void markIfWrong(error, opened).then(onFailed),
  })
  stops.add(() => driver.close())
  const refusals = halting.start(driver, metrics)
  recorder.keepRecording(driver)
  const groupTimeMs = () => stateMachine.groupTime().unixMs
  measured.watch(driver, () => dateOf(stateMachine.groupTime()))
  const databaseWatch = new DatabaseWatch({
    ask: () => database.probes.query('SELECT 1'),
    // While a backup pauses the group, a batch is in flight, but the database has nothing to do.
    busyMs: () =>
      opened.pause.isOn ? 0 : Math.min(driver.load().databaseBusyMs, database.applyingSilentMs()),
    clock: pollClock,
  })
  stops.add(() => databaseWatch.stop())

  let checking: RunningCheck | undefined
  const startWatches = (): void => {
    const shared = {
      ...opened,
      group: groupNameOf(plan),
      self: self.id,
      log: driver,
      clock: pollClock,
      metrics,
    }
    // A plan's own state machine does not report commands to `check`, so no check would have a
    // result.
    const intervalMs = plan.openStateMachine === undefined ? config.groupCheckIntervalMs : 0
    const advice = howToReplace({ ...plan, self: self.id })
    checking = startConsistencyCheck({ ...shared, groupTimeMs, intervalMs, advice })
    const watches = [
      checking,
      watchDiskSpace({ ...shared, directory: database.postgres.clusterDir }),
    ]
    for (const one of watches) stops.add(() => one.stop())
  }
  const requestLog = createRequestLog(logger)
  const recordings = recordingsService({
    read: (request) => recorder.read(driver, request),
    link,
    requestLog,
  })
  const backup = backupService({
    log: driver,
    pause: opened.pause,
    transfer,
    reads: database.reads,
    madeWith: plan.madeWith,
    groupTimeMs,
    changes: {
      log: driver,
      tail,
      part: groupNameOf(plan),
      groupVersion: () => stateMachine.versions().group,
    },
    requestLog,
  })
  return {
    log: blocking.guard(tail.numbering(traces?.orderingWith(driver) ?? driver)),
    stateMachine,
    reads: database.reads,
    databaseWatch,
    metrics,
    directory: database.postgres.clusterDir,
    status: () => ({
      ...transfer.progress(),
      ...databaseWatch.status(),
      ...opened.damageWatch.status(),
      ...gate.status(),
      ...blocking.status(),
      checkPass: check.passStatus(),
      unsaved: tail.unsaved(),
    }),
    leader: () => driver.leader(),
    lastCheck: () => check.status(),
    compareRows: async (wanted, deadline) => {
      if (checking === undefined) throw new AppError('UNAVAILABLE', { message: 'It is starting.' })
      await checking.compareRows(wanted, deadline)
    },
    peerServices: [transfer.service, backup, recordings, refusals, ...protocol.peerServices],
    listening: async () => {
      await identity.checkAgain(() => database.postgres.connect('identity'))
      startWatches()
    },
    prepareToStop: () => driver.prepareToStop(),
  }
}

async function openTail<Body extends { readonly type: string }, M>(
  opened: Opened<Body, M>,
): Promise<Tail<Command<Body | GroupBody>>> {
  const { plan, dataDir, database, stops, logger } = opened
  const tail = await Tail.open<Command<Body | GroupBody>>(
    {
      folder: join(dataDir, 'tail'),
      part: groupNameOf(plan),
      isChange: (command) =>
        !isGroupCommand(command) && !plan.application.isHousekeeping?.(command.body as Body),
      // The state machine of a measurement has no such table.
      readCut: async () =>
        plan.openStateMachine === undefined
          ? (await database.probes.query('SELECT * FROM state.cut')).rows[0]
          : undefined,
      logger,
    },
    (await database.stateMachine.position()).index,
  )
  stops.add(() => tail.files.flush())
  return tail
}

/** Rows with the effect of a refused entry are never used again. Never rejects. */
async function markIfWrong<Body extends { readonly type: string }, M>(
  error: unknown,
  { plan, database, logger }: Opened<Body, M>,
): Promise<unknown> {
  if (!(error instanceof AppliedRefusedEntry)) return error
  const message =
    `${replicaName(plan)} has applied the entry at ${nameOf(error.entry)}, which its group has ` +
    'refused. Its data is wrong, so it has stopped and does not start with this data. ' +
    howToReplace({ ...plan, self: plan.self.id })
  return await markDiverged(database.postgres, message, logger)
}

function loggingHooks(logger: Logger): DriverHooks {
  // A peer of another version repeats itself without end: one line for each is enough.
  const warned = new Set<MemberId>()
  return {
    messageMalformed: (from, error) => {
      if (warned.has(from)) return
      warned.add(from)
      logger.warn({ err: error, from }, 'cannot read a message; further ones are not logged')
    },
    fetchFailed: ({ error, retryInMs }) =>
      logger.warn({ err: error, retryInMs }, 'no member has sent its state; trying again'),
    snapshotInstalled: (snapshot) => logger.info(snapshot, "another member's state is installed"),
  }
}
