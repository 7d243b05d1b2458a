/** The gRPC services of a portal, and the metadata that callers send. */
import type { ServiceDefinition } from '@grpc/grpc-js'
import { loadService } from '../platform/rpc/proto.ts'
import type { FeedDefinition } from './feed/gen/index.ts'
import type { AdminPortalDefinition, OrderPortalDefinition } from './gen/index.ts'

export const portalsProto = 'portals/portals.proto'
export const watchProto = 'portals/feed/watch.proto'

export const adminPortal = () => loadService<AdminPortalDefinition>(portalsProto, 'AdminPortal')
export const orderPortal = () => loadService<OrderPortalDefinition>(portalsProto, 'OrderPortal')
export const feedService = () => loadService<FeedDefinition>(watchProto, 'agora.watch.v1.Feed')

export const KEY_METADATA = 'x-api-key'
export const IDEMPOTENCY_METADATA = 'idempotency-key'
/** In the trailer of what is retrieved: how many decimals the marketplace's prices have. */
export const DECIMALS_METADATA = 'currency-decimals'

/** Programs of businesses were generated from this file with different package names. */
export function underAllPaths(definition: ServiceDefinition): ServiceDefinition[] {
  return ['', 'project.', 'server.'].map((prefix) =>
    Object.fromEntries(
      Object.entries(definition).map(([name, method]) => [
        name,
        { ...method, path: `/${prefix}${method.path.slice(1)}` },
      ]),
    ),
  )
}
