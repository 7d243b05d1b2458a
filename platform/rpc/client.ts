/** Calls unary methods of the server at one address. */
import { createRequire } from 'node:module'
import type { Client, ServiceError } from '@grpc/grpc-js'
import type { Deadline } from '../../common/deadline.ts'
import type { HostPort } from '../../common/host-port.ts'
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
  readonly #identity: string | undefined

  /** With `identity`, only a replica of that group runs the calls. */
  constructor(address: HostPort, options: RpcClientOptions, identity?: string) {
    this.#identity = identity
    this.#client = createClient(address, options)
  }

  /** Rejects with an AppError. Aborting `signal` cancels the call. */
  call<Request, Reply>(
    method: Method<Request, Reply>,
    request: Request,
    deadline: Deadline,
    signal?: AbortSignal,
  ): Promise<Reply> {
    return callUnary(this.#client, method, request, { deadline, signal, identity: this.#identity })
  }

  close(): void {
    this.#client.close()
  }
}

type UnaryOptions = {
  readonly deadline: Deadline
  readonly signal?: AbortSignal | undefined
  /** The pinned identity. A replica with another one refuses the call. */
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
