/** Calls unary methods of the server at one address. */
import { createRequire } from 'node:module'
import { type Client, Metadata, type ServiceError } from '@grpc/grpc-js'
import type { Deadline } from '../../common/deadline.ts'
import type { HostPort } from '../../common/host-port.ts'
import { createClient, type RpcClientOptions } from './channel.ts'
import { errorFromStatus } from './errors.ts'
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

/** Rejects with an AppError. */
export function callUnary<Request, Reply>(
  client: Client,
  method: Method<Request, Reply>,
  request: Request,
  { deadline, signal }: { readonly deadline: Deadline; readonly signal?: AbortSignal | undefined },
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const call = client.makeUnaryRequest(
      method.path,
      method.requestSerialize,
      method.responseDeserialize,
      request,
      new Metadata(),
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
export async function isServing(client: Client, timeoutMs: number): Promise<boolean> {
  const health = loadService(healthProto, 'grpc.health.v1.Health')
  const check = health.Check as Method<object, { readonly status: string }>
  const deadline = { atUnixMs: Date.now() + timeoutMs }
  return (await callUnary(client, check, {}, { deadline })).status === 'SERVING'
}
