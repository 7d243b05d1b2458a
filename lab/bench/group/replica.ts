/**
 * The program of a member of a measured group: a replica with a real database and a durable log,
 * and the smallest possible application. For example:
 *
 *     node dist/lab/bench/group/replica.js --protocol raft --id 0 --apply none
 */
import process from 'node:process'
import { parseArgs } from 'node:util'
import type { UntypedServiceImplementation } from '@grpc/grpc-js'
import type { Deadline } from '../../../common/deadline.ts'
import { customersReplicaConfig } from '../../../db-customers/config.ts'
import { productsReplicaConfig } from '../../../db-products/config.ts'
import { loadConfigOrExit } from '../../../platform/config.ts'
import type { Metrics } from '../../../platform/observability/metrics.ts'
import type { RpcService } from '../../../platform/rpc/authorization.ts'
import { type UnaryCall, unary } from '../../../platform/rpc/unary.ts'
import type { ReplicaPlan, ServiceContext } from '../../../replication/replica/plan.ts'
import { resultOf } from '../../../replication/replica/requests.ts'
import { memberFromArguments, runReplica } from '../../../replication/replica/run.ts'
import { openRaft } from '../../../replication/transport/grpc-raft.ts'
import { openSequencer } from '../../../replication/transport/udp-sequencer.ts'
import { commandCodec, type WriteBody, writeCommand } from './command.ts'
import { type MemberLoad, runLoad } from './load.ts'
import { memberDefinition, type MetricTotals } from './member-client.ts'
import { MemoryLog } from './memory-log.ts'
import {
  type ApplyMode,
  type MeasuredStateMachine,
  openStateMachine,
  rowApplication,
  type Written,
} from './state-machines.ts'

const { values } = parseArgs({
  options: {
    protocol: { type: 'string' },
    id: { type: 'string', default: '' },
    apply: { type: 'string', default: 'none' },
    'no-durability': { type: 'boolean', default: false },
  },
})

const ownCallTimeoutMs = 10_000

// Standard input ends with the process that started this one, even if that was killed.
process.stdin.resume()
process.stdin.once('end', () => process.kill(process.pid, 'SIGTERM'))

if (values.protocol === 'raft') {
  const group = 'products'
  const config = loadConfigOrExit(productsReplicaConfig)
  await run({
    group,
    protocolName: 'raft',
    config,
    members: config.productDbs,
    openProtocol: (seat) => openRaft(group, seat, config),
  })
} else {
  const group = 'customers'
  const config = loadConfigOrExit(customersReplicaConfig)
  await run({
    group,
    protocolName: 'sequencer',
    config,
    members: config.customerDbs,
    openProtocol: (seat) => openSequencer(group, seat, config),
  })
}

type ProtocolOf<M> = Pick<
  ReplicaPlan<WriteBody, M>,
  'group' | 'protocolName' | 'config' | 'members' | 'openProtocol'
>

async function run<M>(protocol: ProtocolOf<M>): Promise<void> {
  let machine: MeasuredStateMachine | undefined
  await runReplica<WriteBody, M>({
    ...protocol,
    self: memberFromArguments(protocol.members, ['--id', values.id]),
    madeWith: {},
    application: rowApplication,
    openStateMachine: async (client) => {
      machine = await openStateMachine(values.apply as ApplyMode, client)
      return machine
    },
    ...(values['no-durability'] ? { openStorage: () => new MemoryLog() } : {}),
    commands: commandCodec,
    service: (parts) => memberService(parts, () => machine?.appliedIndex ?? 0),
    protoFiles: [],
  })
}

/** The gRPC service of a member of a measured group: the operations of its replicated log. */
function memberService(
  { log, groupTimeMs, metrics, requestLog }: ServiceContext<WriteBody>,
  appliedIndex: () => number,
): RpcService {
  const write = async (bytes: Uint8Array, deadline: Deadline): Promise<number> => {
    const command = writeCommand(bytes, groupTimeMs())
    return resultOf<Written>(await log.submit(command, deadline)).value.index
  }
  const read = async (deadline: Deadline): Promise<number> => {
    await log.barrier(deadline)
    return appliedIndex()
  }
  const newDeadline = (): Deadline => ({ atUnixMs: Date.now() + ownCallTimeoutMs })
  const own = {
    write: (bytes: Buffer) => write(bytes, newDeadline()),
    read: () => read(newDeadline()),
  }
  const answer = <Request, Reply>(work: (request: Request, call: UnaryCall) => Promise<Reply>) =>
    unary(work, { requestLog })

  const implementation: UntypedServiceImplementation = {
    Submit: answer((bytes: Uint8Array, { deadline }) => write(bytes, deadline)),
    Read: answer((_request: object, { deadline }) => read(deadline)),
    RunLoad: answer((load: MemberLoad) => runLoad(own, load)),
    GetStatus: answer(async () => log.status()),
    GetMetrics: answer(() => totalsOf(metrics)),
  }
  return { definition: memberDefinition, implementation, callers: [] }
}

async function totalsOf(metrics: Metrics): Promise<MetricTotals> {
  const all = await metrics.getMetricsAsJSON()
  return Object.fromEntries(
    all.map(({ name, values }) => [name, values.reduce((sum, { value }) => sum + value, 0)]),
  )
}
