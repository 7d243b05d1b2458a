/** A service, and who may call what of it. The caller's certificate says which role it has. */
import type {
  ServerInterceptingCallInterface,
  ServiceDefinition,
  UntypedServiceImplementation,
} from '@grpc/grpc-js'
import { type Role, roles } from '../secrets/cluster-secret.ts'

/** The operator may call everything. */
export type Callers = {
  readonly callers: readonly Role[]
  /** For methods that have other callers than `callers`, by name. */
  readonly callersOf?: Readonly<Record<string, readonly Role[]>>
}

export type RpcService = Callers & {
  readonly definition: ServiceDefinition
  readonly implementation: UntypedServiceImplementation
  /** For streams that never end by themselves. A closing server calls it once its calls are answered. */
  readonly endStreams?: () => void
}

type Call = Pick<ServerInterceptingCallInterface, 'getAuthContext'>

/** Undefined: its certificate names no role that this version knows. */
export function callerOf(call: Call): Role | undefined {
  const name: unknown = call.getAuthContext().sslPeerCertificate?.subject.CN
  return roles.find((role) => role === name)
}

/** Says whether this role may call the method with this path. */
export type MayCall = (caller: Role | undefined, path: string) => boolean

export function rightsOf(
  services: readonly (Callers & { readonly definition: ServiceDefinition })[],
): MayCall {
  const byPath = new Map<string, readonly Role[]>()
  for (const { definition, callers, callersOf = {} } of services) {
    for (const [name, { path }] of Object.entries(definition)) {
      byPath.set(path, callersOf[name] ?? callers)
    }
  }
  return (caller, path) => {
    const allowed = byPath.get(path) ?? []
    return caller !== undefined && (caller === 'operator' || allowed.includes(caller))
  }
}

export function refusalOf(caller: Role | undefined, path: string): string {
  return `${caller ?? 'an unknown process'} may not call ${path}`
}
