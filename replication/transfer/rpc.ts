/** The gRPC service of transfer.proto: offers exports to other replicas, and fetches theirs. */
import { crc32 } from 'node:zlib'
import { AppError } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import { roles } from '../../platform/secrets/cluster-secret.ts'
import type { RequestLog } from '../../platform/observability/request-log.ts'
import type { RpcClientOptions } from '../../platform/rpc/channel.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { unary } from '../../platform/rpc/unary.ts'
import type { GroupIdentity } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { checksumOf, CorruptChunk } from './export-files.ts'
import type { ExportOffer, ExportRequest, Exports } from './exports.ts'
import type { StateTransferDefinition, StateTransferHandlers } from './gen/index.ts'

function transferDefinition(): StateTransferDefinition {
  return loadService('replication/transfer/transfer.proto', 'agora.transfer.v1.StateTransfer')
}

export function transferService({
  group,
  exports,
  requestLog,
}: {
  readonly group: string
  readonly exports: Exports
  readonly requestLog: RequestLog
}): RpcService {
  const implementation: StateTransferHandlers = {
    Describe: unary(
      async (request) => {
        if (request.group !== group) {
          const message = `this is a replica of the group ${group}, not of ${request.group}`
          throw new AppError('INVALID_ARGUMENT', { message: `${message}: compare the addresses` })
        }
        const { atLeast, resume } = request
        const identity = (request.identity || undefined) as GroupIdentity | undefined
        const offer = await exports.offer({ atLeast: atLeast as LogIndex, resume, identity })
        if (offer.kind === 'preparing') return { preparing: { sizeBytes: offer.sizeBytes } }
        return { manifest: Buffer.from(offer.manifest) }
      },
      { requestLog },
    ),
    FetchChunk: unary(
      async ({ exportId, number }) => {
        const content = await exports.chunk(exportId, number)
        if (content === undefined) return { forgotten: {} }
        return { chunk: { content, crc32: crc32(content) } }
      },
      { requestLog },
    ),
  }
  const callers = roles.filter((role) => role === group)
  return { definition: transferDefinition(), implementation, callers }
}

/**
 * Another member that exports its state. Every call has a deadline, and rejects with an AppError.
 */
export interface StateSource {
  describe(request: ExportRequest, signal: AbortSignal): Promise<ExportOffer>
  /**
   * Undefined when the source has deleted the export. Rejects with CorruptChunk when the chunk was
   * damaged on its way.
   */
  fetchChunk(exportId: string, number: number, signal: AbortSignal): Promise<Buffer | undefined>
  close(): void
}

export type StateSourceOptions = RpcClientOptions & {
  /** The deadline of each call. */
  readonly timeoutMs: number
}

export function connectToSource(address: HostPort, options: StateSourceOptions): StateSource {
  const { group, timeoutMs } = options
  const { Describe, FetchChunk } = transferDefinition()
  const client = new RpcClient(address, options)
  const deadline = () => ({ atUnixMs: Date.now() + timeoutMs })
  return {
    async describe(request, signal) {
      const asked = { group, ...request, identity: request.identity ?? 0 }
      const reply = await client.call(Describe, asked, deadline(), signal)
      if (reply.manifest !== undefined) return { kind: 'ready', manifest: reply.manifest }
      return { kind: 'preparing', sizeBytes: reply.preparing?.sizeBytes ?? 0 }
    },
    async fetchChunk(exportId, number, signal) {
      const request = { exportId, number }
      const { chunk } = await client.call(FetchChunk, request, deadline(), signal)
      if (chunk === undefined || chunk === null) return undefined
      if (checksumOf(chunk.content).crc32 !== chunk.crc32) {
        throw new CorruptChunk(`chunk ${number} was damaged on its way`)
      }
      return chunk.content
    },
    close: () => client.close(),
  }
}
