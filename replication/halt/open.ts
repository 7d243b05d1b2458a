/** Gives a replica its gate, and all that belongs to it: promises, blocks, logs and a service. */
import { Gauge } from 'prom-client'
import { AppError } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../common/member.ts'
import type { Metrics } from '../../platform/observability/metrics.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { pollClock, systemClock } from '../driver/timers.ts'
import { withoutIdentity } from '../identity/stamp.ts'
import type { Delivered } from '../protocol.ts'
import { secretDigest } from '../replica/data-settings.ts'
import type { ReplicaDatabase } from '../replica/database.ts'
import type { EngineOptions } from '../replica/engine.ts'
import { identityIn } from '../replica/members.ts'
import { groupNameOf, replicaName } from '../replica/plan.ts'
import { votersIn } from '../replica/status.ts'
import type { GroupStatus, Halt } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import { type GroupBody, isGroupCommand } from '../state-machine/group-commands.ts'
import { type Blocking, openBlocking } from './blocking.ts'
import { departedIn, storedMeta } from './departed.ts'
import { Gate } from './gate.ts'
import { adviceOn, describeHalt, nameOf, type Promised } from './halt.ts'
import { HaltNote, haltNotePath } from './note.ts'
import { askingOthers, type Others } from './others.ts'
import { Inquiry, storedPromises, storePromise } from './promises.ts'
import { type Refusing, refusalsService } from './service.ts'
import { lookEveryMs, type Retrying, retryHalted, withdrawAbandoned } from './watch.ts'

type Running = Refusing['log'] & Retrying['log'] & { backlog(): readonly Delivered[] }

export type Halting<Body extends { readonly type: string }> = {
  readonly gate: Gate<Command<Body | GroupBody>>
  readonly blocking: Pick<Blocking<Body>, 'guard' | 'status'>
  /** Call it as soon as the driver runs. */
  start(log: Running, metrics: Metrics): RpcService
}

type HaltingOptions<Body extends { readonly type: string }, M> = EngineOptions<Body, M> & {
  readonly database: ReplicaDatabase<Body>
  readonly addressOf: (id: MemberId) => Member | undefined
}

export async function openHalting<Body extends { readonly type: string }, M>(
  options: HaltingOptions<Body, M>,
): Promise<Halting<Body>> {
  const { plan, database, lastBarrier, logger, stops } = options
  const group = groupNameOf(plan)
  let running: Refusing['log'] | undefined
  const askOthers = askingOthers(() => otherMembers(running?.status(), options), {
    group: plan.group,
    secret: plan.config.clusterSecret,
  })
  const inquiry = new Inquiry({
    barrierAgeMs: () => lastBarrier.ageMs(),
    askOthers,
    nowMs: () => systemClock.nowMs(),
    onGiveUp: () => logger.warn('no majority says whether an entry was refused; going on'),
  })
  const mayRefuse = (command: Command<Body | GroupBody>): boolean =>
    !isGroupCommand(command) && plan.application.mayRefuse?.(command.body as Body) === true
  const status = () => running?.status()
  const blocking = await openBlocking({ ...options, askOthers, mayRefuse, status })
  const note = new HaltNote(haltNotePath(plan.config.dataDir, replicaName(plan)), logger)
  const gate = new Gate<Command<Body | GroupBody>>({
    group,
    promises: await storedPromises(database.probes),
    mayRefuse,
    askOthers: () => inquiry.ask(),
    onHalt(halt, err) {
      note.write({ index: halt.index, secretDigest: secretDigest(plan.config.clusterSecret) })
      // After a restart no barrier passes. But its last clock command in these rows was one.
      const reading = database.stateMachine.readings().get(plan.self.id)
      if (reading !== undefined) lastBarrier.passedBeforeStart(reading.unixMs + reading.aheadMs)
      const message = `this replica has ${describeHalt(halt)}. ${adviceOn(halt, group)}`
      const about = { err, position: nameOf(halt), type: halt.type }
      logger[halt.error === undefined ? 'warn' : 'error'](about, message)
    },
    onResume: () => logger.info('this replica applies entries again'),
  })
  const store = async (promise: Promised): Promise<void> => {
    const client = await database.postgres.connect('promise')
    await storePromise(client, promise).finally(() => client.end())
  }
  return {
    gate,
    blocking,
    start(log, metrics) {
      running = log
      const departed = (index: number) => departedSince(index, log, database)
      const replica = { gate, log, store, departed, exchangeBlocks: blocking.exchangeBlocks }
      stops.add(() => inquiry.stop())
      stops.add(withdrawAbandoned(replica, pollClock, logger).cancel)
      const askNow = () => inquiry.askNow()
      stops.add(retryHalted({ gate, log, askNow }, pollClock, logger).cancel)
      const tidyNote = (): void => note.removeIfPassed(() => log.status().appliedIndex)
      stops.add(pollClock.every(lookEveryMs, tidyNote).cancel)
      stops.add(tidyNote)
      showHalt(metrics, () => gate.halt)
      return refusalsService(replica, plan.group, createRequestLog(logger))
    },
  }
}

async function departedSince<Body extends { readonly type: string }>(
  index: number,
  log: Running,
  { probes, stateMachine }: ReplicaDatabase<Body>,
): Promise<MemberId[]> {
  const meta = withoutIdentity(await storedMeta(probes))
  const applied = await stateMachine.position()
  const waiting = log.backlog()
  if (applied.index !== index - 1 || waiting[0]?.index !== index) {
    throw new AppError('UNAVAILABLE', { message: `This replica has not halted at ${index}` })
  }
  const contexts = [applied, ...waiting].map(({ context }) => withoutIdentity(context))
  return departedIn({ status: log.status(), contexts, meta })
}

/** A member that has just joined may not know the voters yet. */
function otherMembers<Body extends { readonly type: string }, M>(
  status: GroupStatus | undefined,
  { plan, addressOf }: HaltingOptions<Body, M>,
): Others {
  const known = status === undefined ? [] : votersIn(status)
  const voters = known.length > 0 ? known : plan.members.map(({ id }) => id)
  const others = voters.filter((id) => id !== plan.self.id)
  const all = new Set([...others, ...(status?.members ?? []).map(({ id }) => id)])
  all.delete(plan.self.id)
  const members = [...all]
    .flatMap((id) => addressOf(id) ?? [])
    .map((member) => ({ ...member, isVoter: others.includes(member.id) }))
  const needed = quorumOf(voters.length) - (voters.length - others.length)
  const identity = status?.protocolDetails.isSealed === true ? identityIn(status) : undefined
  return { members, needed, identity }
}

function showHalt(registry: Metrics, current: () => Halt | undefined): void {
  new Gauge({
    name: 'agora_replica_halted',
    help: '1 while this replica has halted at an entry that it cannot apply, otherwise 0',
    labelNames: ['position', 'command'],
    registers: [registry],
    collect() {
      const halt = current()
      this.reset()
      if (halt?.error === undefined) this.set(0)
      else this.set({ position: nameOf(halt), command: halt.type }, 1)
    },
  })
}
