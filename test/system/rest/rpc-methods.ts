/** The gRPC methods of a replica, except health checks, which need no secret. */
import { readdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { loadSync } from '@grpc/proto-loader'
import { assetPath } from '../../../platform/assets.ts'
import { callsDefinition } from '../../../platform/rpc/proto.ts'

/** `/agora.customers.v1.Customers/GetCart`, … */
export function methodPaths(group: 'customers' | 'products'): string[] {
  const root = dirname(assetPath('package.json'))
  const folders = [`db-${group}`, 'replication']
  const protos = folders.flatMap((folder) => protosBelow(join(root, folder)))
  const paths = protos.flatMap((proto) =>
    Object.values(loadSync(proto, { includeDirs: [root] })).flatMap((definition) =>
      Object.values(definition).flatMap((method) => (hasPath(method) ? [method.path] : [])),
    ),
  )
  const streams = group === 'products' ? ['/agora.raft.v1.Peers/Stream'] : []
  const reflection = '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo'
  const { Open } = callsDefinition()
  return [...new Set([...paths, ...streams, Open.path, reflection])]
}

function hasPath(value: unknown): value is { readonly path: string } {
  return typeof value === 'object' && value !== null && 'path' in value
}

function protosBelow(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith('.proto'))
    .map((entry) => join(entry.parentPath, entry.name))
}
