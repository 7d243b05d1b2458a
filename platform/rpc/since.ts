/**
 * Makes a request that needs a newer data version wait for its group's upgrade.
 *
 * A replica drops the fields that it does not know, and ignores unknown metadata. The one thing that
 * every release refuses is an unknown method. So the caller puts the version into the method's path,
 * as in `/agora.products.v1.Products/CreateItem@25`. A replica serves that path once its group has
 * that version, whatever its own program would ask for. Other requests keep the plain path.
 */
import type { ServiceDefinition } from '@grpc/grpc-js'
import type { MethodName, RequestOf } from './proto.ts'

/** The data version that a request needs. 0: it has nothing new. */
type VersionOf<Request> = (request: Request) => number

/**
 * Has an entry for each rpc whose requests may have something that the latest release lacks:
 * `{ CreateItem: ({ isGift }) => (isGift ? versionOf['0.7.0'] : 0) }`. The caller runs it on the
 * request that it sends. The replica runs it again on the decoded one, whose missing fields have
 * their defaults.
 */
export type Since<Definition> = {
  readonly [Name in MethodName<Definition>]?: VersionOf<RequestOf<Definition[Name]>>
}

export type VersionedMethod = { readonly path: string; readonly since?: VersionOf<unknown> }

/** Callers and replicas must both use the definition that this returns. */
export function withSince<Definition extends ServiceDefinition>(
  definition: Definition,
  since: NoInfer<Since<Definition>>,
): Definition {
  const methods = Object.entries(since).map(([name, versionOf]) => [
    name,
    { ...definition[name], since: versionOf },
  ])
  return { ...definition, ...Object.fromEntries(methods) }
}

/** The path under which a caller sends this request. */
export function pathFor({ path, since }: VersionedMethod, request: unknown): string {
  const version = since?.(request) ?? 0
  return version === 0 ? path : `${path}@${version}`
}

/** Takes the version off a path if the group has reached it. Otherwise no method has that path. */
export function pathAt(groupVersion: number, path: string): string {
  return path.replace(/@(\d+)$/, (suffix, needed) => (Number(needed) <= groupVersion ? '' : suffix))
}
