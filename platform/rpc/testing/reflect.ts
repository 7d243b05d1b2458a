/** Asks a server's reflection, as grpcurl does. */
import { once } from 'node:events'
import type { Client, MethodDefinition } from '@grpc/grpc-js'
import { createClient, type RpcClientOptions } from '../channel.ts'
import { loadService } from '../proto.ts'

export async function reflect(client: Client, version: string, request: object) {
  const { path, requestSerialize, responseDeserialize } = loadService(
    `node_modules/@grpc/reflection/build/proto/grpc/reflection/${version}/reflection.proto`,
    `grpc.reflection.${version}.ServerReflection`,
  ).ServerReflectionInfo as MethodDefinition<object, object>
  const stream = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize)
  stream.end(request)
  const [[reply]] = await Promise.all([once(stream, 'data'), once(stream, 'end')])
  return reply
}

/** The full names of the services that the replica at this port of loopback lists. */
export async function listServices(port: number, options: RpcClientOptions): Promise<string[]> {
  const client = createClient({ host: '127.0.0.1', port }, options)
  const reply = await reflect(client, 'v1', { listServices: '*' }).finally(() => client.close())
  return reply.listServicesResponse.service.map(({ name }: { name: string }) => name)
}
