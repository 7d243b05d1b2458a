/**
 * The gRPC interface of a member of a measured group, and its client. It calls that member and no
 * other one. Commands travel as bytes, everything else as JSON; there is no proto file.
 */
import type { MethodDefinition } from '@grpc/grpc-js'
import { ByteReader, ByteWriter } from '../../../common/bytes.ts'
import { AppError } from '../../../common/errors.ts'
import type { HostPort } from '../../../common/host-port.ts'
import { CallStream } from '../../../platform/rpc/call-stream.ts'
import { createClient, type RpcClientOptions } from '../../../platform/rpc/channel.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import type { GroupStatus } from '../../../replication/replicated-log.ts'
import type { Recording } from '../measure.ts'
import type { MemberLoad } from './load.ts'

/** Values of a member's /metrics by name, with all labels added up. */
export type MetricTotals = Readonly<Record<string, number>>

type Conversion<T> = {
  readonly serialize: (value: T) => Buffer
  readonly deserialize: (bytes: Buffer) => T
}

const bytes: Conversion<Uint8Array> = {
  serialize: (value) => Buffer.from(value.buffer, value.byteOffset, value.byteLength),
  deserialize: (value) => value,
}

const number: Conversion<number> = {
  serialize: (value) => bytes.serialize(new ByteWriter(8).u53(value).finish()),
  deserialize: (value) => new ByteReader(value).u53(),
}

// Not null, which in grpc-js means that no message arrived.
const nothing: Conversion<object> = {
  serialize: () => Buffer.alloc(0),
  deserialize: () => ({}),
}

function json<T>(): Conversion<T> {
  return {
    serialize: (value) => Buffer.from(JSON.stringify(value)),
    deserialize: (value) => JSON.parse(value.toString('utf8')),
  }
}

function method<Request, Reply>(
  name: string,
  request: Conversion<Request>,
  reply: Conversion<Reply>,
): MethodDefinition<Request, Reply> {
  return {
    path: `/agora.bench.v1.Member/${name}`,
    requestStream: false,
    responseStream: false,
    requestSerialize: request.serialize,
    requestDeserialize: request.deserialize,
    responseSerialize: reply.serialize,
    responseDeserialize: reply.deserialize,
  }
}

export const memberDefinition = {
  /** Orders a command; answers with its index once it is applied at this member. */
  Submit: method('Submit', bytes, number),
  /** A linearizable read: answers with the applied index. */
  Read: method('Read', nothing, number),
  /** The member makes the calls of the load itself, without gRPC. */
  RunLoad: method('RunLoad', json<MemberLoad>(), json<Recording>()),
  GetStatus: method('GetStatus', nothing, json<GroupStatus>()),
  GetMetrics: method('GetMetrics', nothing, json<MetricTotals>()),
} as const

/** Every call rejects with an AppError. */
export type MemberClient = {
  submit(command: Uint8Array, timeoutMs?: number): Promise<number>
  read(): Promise<number>
  runLoad(load: MemberLoad): Promise<Recording>
  status(): Promise<GroupStatus>
  metrics(): Promise<MetricTotals>
  close(): void
}

const callTimeoutMs = 10_000
const statusTimeoutMs = 1_000

export function createMemberClient(member: HostPort, options: RpcClientOptions): MemberClient {
  const client = new RpcClient(member, options)
  const call = <Request, Reply>(
    method: MethodDefinition<Request, Reply>,
    request: Request,
    timeoutMs = callTimeoutMs,
  ): Promise<Reply> => client.call(method, request, { atUnixMs: Date.now() + timeoutMs })
  // As the servers make their calls: over one stream.
  const connection = createClient(member, options)
  const stream = new CallStream(connection)
  const streamed: typeof call = async (method, request, timeoutMs = callTimeoutMs) => {
    const outcome = await stream.call(method as never, request, {
      atUnixMs: Date.now() + timeoutMs,
    })
    if (outcome.kind === 'reply') return outcome.reply as never
    throw outcome.kind === 'timeout'
      ? new AppError('DEADLINE_EXCEEDED', { definite: false })
      : outcome.error
  }
  return {
    submit: (command, timeoutMs) => streamed(memberDefinition.Submit, command, timeoutMs),
    read: () => streamed(memberDefinition.Read, {}),
    runLoad: (load) => {
      return call(memberDefinition.RunLoad, load, load.warmUpMs + load.measuredMs + callTimeoutMs)
    },
    status: () => call(memberDefinition.GetStatus, {}, statusTimeoutMs),
    metrics: () => call(memberDefinition.GetMetrics, {}, statusTimeoutMs),
    close: () => {
      for (const one of [stream, connection, client]) one.close()
    },
  }
}
