/** The gRPC service of a member of a measured group: the operations of its replicated log. */
import type { UntypedServiceImplementation } from '@grpc/grpc-js'
import type { Deadline } from '../../../common/deadline.ts'
import type { Metrics } from '../../../platform/observability/metrics.ts'
import type { RpcService } from '../../../platform/rpc/authorization.ts'
import { type UnaryCall, unary } from '../../../platform/rpc/unary.ts'
import type { ServiceContext } from '../../../replication/replica/plan.ts'
import { resultOf } from '../../../replication/replica/requests.ts'
import { type WriteBody, writeCommand } from './command.ts'
import { type MemberLoad, runLoad } from './load.ts'
import { memberDefinition, type MetricTotals } from './member-client.ts'
import type { Written } from './state-machines.ts'

const ownCallTimeoutMs = 10_000

export function memberService(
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
