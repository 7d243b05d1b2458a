/**
 * The gRPC server of a replica: authenticates callers, and serves health checks and reflection.
 */
import type { Socket } from 'node:net'
import {
  logVerbosity,
  Server,
  ServerCredentials,
  ServerInterceptingCall,
  type ServerInterceptor,
  type ServiceDefinition,
  setLogVerbosity,
  status,
} from '@grpc/grpc-js'
import { HealthImplementation } from 'grpc-health-check'
import type { Logger } from 'pino'
import { messageOf } from '../../common/errors.ts'
import { formatHostPort } from '../../common/host-port.ts'
import { createRequestLog, type RequestLog } from '../observability/request-log.ts'
import { callerOf, type MayCall, refusalOf, rightsOf, type RpcService } from './authorization.ts'
import { serverOptions } from './channel.ts'
import { statusOf } from './errors.ts'
import { identityRefusal } from './group-identity.ts'
import { type Listening, listen } from './listen.ts'
import { callsProto } from './proto.ts'
import { addReflection } from './reflection.ts'
import { type GroupFacts, serveCalls } from './serve-calls.ts'
import { requestIdIn } from './unary.ts'

export type GrpcServerOptions = Partial<GroupFacts> & {
  readonly host: string
  /** 0: any free port. */
  readonly port: number
  readonly services: readonly RpcService[]
  /** CLUSTER_SECRET. */
  readonly secret: string
  readonly logger: Logger
  /** Of the group that this replica's data belongs to. Callers that name another are refused. */
  readonly identity?: () => string | undefined
  /** The .proto files that reflection describes, such as `db-products/products.proto`. */
  readonly reflectionProtos?: readonly string[]
}

export type RpcServer = {
  readonly port: number
  /** Sets the answer to health checks. A new server is not serving yet. */
  setServing(serving: boolean): void
  /** Accepts no new calls. Waits up to `graceMs` (1 s) for open calls, then aborts them. */
  close(graceMs?: number): Promise<void>
}

/** Rejects when it cannot listen on the address; the message names the address. */
export async function startGrpcServer(options: GrpcServerOptions): Promise<RpcServer> {
  const { services, logger, reflectionProtos = [], identity = () => undefined } = options
  // grpc-js would write lines to stderr that are not JSON. Its errors say the same.
  setLogVerbosity(logVerbosity.NONE)
  const requestLog = createRequestLog(logger)
  const calls = serveCalls(services, rightsOf(services), requestLog, options)
  const all = [...services, calls]
  const interceptors = [authorize(rightsOf(all), identity, requestLog)]
  const server = new Server({ ...serverOptions, interceptors })
  for (const { definition, implementation } of all) server.addService(definition, implementation)
  const health = new HealthImplementation()
  health.addToServer(server)
  if (reflectionProtos.length > 0) addReflection(server, [...reflectionProtos, callsProto])

  const names = ['', ...services.map(({ definition }) => serviceName(definition))]
  const setServing = (serving: boolean): void => {
    for (const name of names) health.setStatus(name, serving ? 'SERVING' : 'NOT_SERVING')
  }
  setServing(false)
  const sockets = new Set<Socket>()
  const { port, stop } = await bind(server, sockets, options)

  return {
    port,
    setServing,
    close: async (graceMs = 1_000) => {
      setServing(false)
      void calls.drain().then(() => {
        for (const service of services) service.endStreams?.()
      })
      stop()
      await shutDown(server, sockets, graceMs)
    },
  }
}

/**
 * Watches the connections itself. On newer versions of Node.js, grpc-js calls back while calls are
 * still open. And it never calls back if a caller has vanished at the wrong moment.
 */
async function shutDown(server: Server, sockets: Set<Socket>, graceMs: number): Promise<void> {
  const closed = [...sockets].map((socket) => new Promise((done) => socket.once('close', done)))
  server.tryShutdown(() => {})
  let timer: NodeJS.Timeout | undefined
  const graceEnded = new Promise((done) => {
    timer = setTimeout(done, graceMs)
  })
  await Promise.race([Promise.all(closed), graceEnded])
  clearTimeout(timer)
  server.forceShutdown()
  // That leaves injected connections open, and their callers would wait for a keepalive.
  for (const socket of sockets) socket.destroy()
}

/** Keeps the open connections in `sockets`. */
async function bind(
  server: Server,
  sockets: Set<Socket>,
  { host, port, secret }: GrpcServerOptions,
): Promise<Listening> {
  // listen() has decrypted what these connections carry.
  const { injectConnection } = server.createConnectionInjector(ServerCredentials.createInsecure())
  const connected = (socket: Socket): void => {
    sockets.add(socket.once('close', () => sockets.delete(socket)))
    injectConnection(socket)
  }
  const address = { host, port }
  try {
    return await listen(address, { secret, connected })
  } catch (cause) {
    throw new Error(`cannot listen on ${formatHostPort(address)}: ${messageOf(cause)}`, { cause })
  }
}

/** `agora.products.v1.Products`, from the path of any of its methods. */
function serviceName(definition: ServiceDefinition): string {
  return Object.values(definition)[0]?.path.split('/')[1] ?? ''
}

/**
 * Refuses what the caller's role does not allow. All roles may ask for the health. Without a
 * certificate of the cluster nobody gets this far. Also refuses calls for another group.
 */
function authorize(
  mayCall: MayCall,
  identity: () => string | undefined,
  requestLog: RequestLog,
): ServerInterceptor {
  return ({ path }, call) => {
    return new ServerInterceptingCall(call, {
      start: (next) =>
        next({
          onReceiveMetadata: (metadata, proceed) => {
            const refusal = identityRefusal(metadata, identity)
            if (refusal !== undefined) return call.sendStatus(statusOf(refusal))
            if (path.startsWith('/grpc.health.v1.Health/')) return proceed(metadata)
            const caller = callerOf(call)
            if (mayCall(caller, path)) return proceed(metadata)
            const source = call.getConnectionInfo().remoteAddress ?? 'unknown'
            const refused = { source, method: path, caller, requestId: requestIdIn(metadata) }
            requestLog.warnings.warn(source, refused, 'a call was refused')
            const details = refusalOf(caller, path)
            call.sendStatus({ code: status.PERMISSION_DENIED, details })
          },
        }),
    })
  }
}
