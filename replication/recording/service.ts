/** The gRPC service of recording.proto. */
import type { RequestLog } from '../../platform/observability/request-log.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { unary } from '../../platform/rpc/unary.ts'
import type { Recording } from './events.ts'
import type { ReadRequest__Output, RecordingsDefinition, RecordingsHandlers } from './gen/index.ts'
import type { Link } from './link.ts'

export function recordingsDefinition(): RecordingsDefinition {
  return loadService('replication/recording/recording.proto', 'agora.recording.v1.Recordings')
}

type Options = {
  readonly read: (request: ReadRequest__Output) => Recording
  readonly link: Pick<Link, 'disturb'>
  readonly requestLog: RequestLog
}

export function recordingsService({ read, link, requestLog }: Options): RpcService {
  const implementation: RecordingsHandlers = {
    Read: unary(async (request) => ({ json: JSON.stringify(read(request)) }), { requestLog }),
    Disturb: unary(
      async (wanted) => {
        requestLog.warnings.warn(
          'link',
          wanted,
          'the cluster page disturbs the link of this member',
        )
        link.disturb(wanted)
        return {}
      },
      { requestLog },
    ),
  }
  // A recording has the types of commands, but nothing of their content.
  const callers = { callers: ['monitoring'], callersOf: { Disturb: [] } } as const
  return { definition: recordingsDefinition(), implementation, ...callers }
}
