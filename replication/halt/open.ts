/** Gives a replica its gate, and all that belongs to it: promises, logs, a metric and a service. */
import { Gauge } from 'prom-client'
import type { Member } from '../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../common/member.ts'
import type { Logger } from '../../platform/observability/log.ts'
import type { Metrics } from '../../platform/observability/metrics.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { pollClock, systemClock } from '../driver/timers.ts'
import type { Clock } from '../ports.ts'
import type { ReplicaDatabase } from '../replica/database.ts'
import type { EngineOptions } from '../replica/engine.ts'
import { groupNameOf } from '../replica/plan.ts'
import { votersIn } from '../replica/status.ts'
import type { GroupStatus, Halt } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import { type GroupBody, isGroupCommand } from '../state-machine/group-commands.ts'
import { Gate } from './gate.ts'
import { adviceOn, describeHalt, nameOf, type Promised } from './halt.ts'
import { Inquiry, storedPromises, storePromise } from './promises.ts'
import { decide, type Refusing, refusalsService } from './service.ts'

export type Halting<Body extends { readonly type: string }> = {
  readonly gate: Gate<Command<Body | GroupBody>>
  /** Call it as soon as the driver runs. */
  start(log: Refusing['log'], metrics: Metrics): RpcService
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
  const inquiry = new Inquiry({
    barrierAgeMs: () => lastBarrier.ageMs(),
    others: () => otherVoters(running?.status(), options),
    client: { group: plan.group, secret: plan.config.clusterSecret },
    nowMs: () => systemClock.nowMs(),
    onGiveUp: () => logger.warn('no majority says whether an entry was refused; going on'),
  })
  const gate = new Gate<Command<Body | GroupBody>>({
    group,
    promises: await storedPromises(database.probes),
    mayRefuse: (command) =>
      !isGroupCommand(command) && plan.application.mayRefuse?.(command.body as Body) === true,
    askOthers: () => inquiry.ask(),
    onHalt(halt, err) {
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
    start(log, metrics) {
      running = log
      const replica = { gate, log, store }
      stops.add(() => inquiry.stop())
      stops.add(withdrawAbandoned(replica, pollClock, logger).cancel)
      showHalt(metrics, () => gate.halt)
      return refusalsService(replica, createRequestLog(logger))
    },
  }
}

/** A member that has just joined may not know the voters yet. */
function otherVoters<Body extends { readonly type: string }, M>(
  status: GroupStatus | undefined,
  { plan, addressOf }: HaltingOptions<Body, M>,
): { readonly addresses: Member[]; readonly needed: number } {
  const known = status === undefined ? [] : votersIn(status)
  const voters = known.length > 0 ? known : plan.members.map(({ id }) => id)
  const others = voters.filter((id) => id !== plan.self.id)
  const addresses = others.flatMap((id) => addressOf(id) ?? [])
  return { addresses, needed: quorumOf(voters.length) - (voters.length - others.length) }
}

const lookEveryMs = 5_000
/** Much longer than `./agora refuse` takes. */
const abandonedAfterLooks = 10

/** If the operator's command has died between its phases, the promises must not hold for ever. */
export function withdrawAbandoned(
  replica: Refusing,
  clock: Clock,
  logger: Logger,
): { cancel(): void } {
  const { gate } = replica
  let looks = new Map<string, number>()
  return clock.every(lookEveryMs, () => {
    const open = gate.halt === undefined ? [] : gate.openPromises(gate.halt.index)
    looks = new Map(open.map(({ attempt }) => [attempt, (looks.get(attempt) ?? 0) + 1]))
    for (const promise of open) {
      if ((looks.get(promise.attempt) ?? 0) < abandonedAfterLooks) continue
      decide(replica, promise, false, { atUnixMs: Date.now() + lookEveryMs }).catch((err) =>
        logger.debug({ err }, 'could not withdraw a refusal'),
      )
    }
  })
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
