/** Calls unary methods of the server at one address. */
import { createRequire } from 'node:module'
import type { Client, MethodDefinition, ServiceError } from '@grpc/grpc-js'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import { CallStream } from './call-stream.ts'
import { createClient, type RpcClientOptions } from './channel.ts'
import { errorFromStatus } from './errors.ts'
import { metadataFor } from './group-identity.ts'
import { loadService } from './proto.ts'

/** What a service definition says about one of its methods. */
type Method<Request, Reply> = {
  readonly path: string
  readonly requestSerialize: (request: Request) => Buffer
  readonly responseDeserialize: (bytes: Buffer) => Reply
}

export class RpcClient {
  readonly #client: Client

  constructor(address: HostPort, options: RpcClientOptions) {
    this.#client = createClient(address, options)
  }

  /** Rejects with an AppError. Aborting `signal` cancels the call. */
  call<Request, Reply>(
    method: Method<Request, Reply>,
    request: Request,
    deadline: Deadline,
    signal?: AbortSignal,
  ): Promise<Reply> {
    return callUnary(this.#client, method, request, { deadline, signal })
  }

  close(): void {
    this.#client.close()
  }
}

/** Like RpcClient, but if there is a pin, only a replica of that group runs its calls. */
export class PinnedClient {
  readonly #client: Client
  /** A replica of 0.4.0 would run a unary call, whatever its metadata says. */
  readonly #stream: CallStream | undefined

  constructor(address: HostPort, options: RpcClientOptions, identity: string | undefined) {
    this.#client = createClient(address, options)
    this.#stream = identity === undefined ? undefined : new CallStream(this.#client, { identity })
  }

  /** Rejects with an AppError. */
  async call<Request, Reply>(
    method: Method<Request, Reply>,
    request: Request,
    deadline: Deadline,
  ): Promise<Reply> {
    const stream = this.#stream
    if (stream === undefined) return await callUnary(this.#client, method, request, { deadline })
    const outcome = await stream.call(
      method as MethodDefinition<unknown, unknown>,
      request,
      deadline,
    )
    if (outcome.kind === 'reply') return outcome.reply as Reply
    if (outcome.kind !== 'timeout') throw outcome.error
    throw new AppError('DEADLINE_EXCEEDED', { message: 'no answer in time', definite: false })
  }

  close(): void {
    this.#stream?.close()
    this.#client.close()
  }
}

type UnaryOptions = {
  readonly deadline: Deadline
  readonly signal?: AbortSignal | undefined
  /** The pinned identity. A replica with another one refuses the call, unless it is too old. */
  readonly identity?: string | undefined
}

/** Rejects with an AppError. */
export function callUnary<Request, Reply>(
  client: Client,
  method: Method<Request, Reply>,
  request: Request,
  { deadline, signal, identity }: UnaryOptions,
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const call = client.makeUnaryRequest(
      method.path,
      method.requestSerialize,
      method.responseDeserialize,
      request,
      metadataFor(identity),
      { deadline: deadline.atUnixMs },
      (error: ServiceError | null, reply?: Reply) => {
        signal?.removeEventListener('abort', cancel)
        if (error === null) resolve(reply as Reply)
        else reject(errorFromStatus(error))
      },
    )
    const cancel = (): void => call.cancel()
    if (signal?.aborted) cancel()
    else signal?.addEventListener('abort', cancel, { once: true })
  })
}

/** Only this file of the package, because its code takes long to load. */
const healthProto = createRequire(import.meta.url).resolve(
  'grpc-health-check/proto/health/v1/health.proto',
)

/** Asks for the server's health. Rejects with an AppError. */
export async function isServing(
  client: Client,
  timeoutMs: number,
  identity?: string,
): Promise<boolean> {
  const health = loadService(healthProto, 'grpc.health.v1.Health')
  const check = health.Check as Method<object, { readonly status: string }>
  const deadline = { atUnixMs: Date.now() + timeoutMs }
  return (await callUnary(client, check, {}, { deadline, identity })).status === 'SERVING'
}
