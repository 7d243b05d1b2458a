/**
 * gRPC reflection, with which tools such as grpcurl learn what a server offers. Few servers are ever
 * asked, and preparing the answers would delay every start. So the first call does that.
 */
import type { MethodDefinition, Server, ServerDuplexStream, ServiceDefinition } from '@grpc/grpc-js'
import { protoFile } from './proto.ts'

type Method = MethodDefinition<unknown, unknown>
type Call = ServerDuplexStream<unknown, unknown>
type Served = Method & { readonly serve: (call: Call) => void }

const name = 'ServerReflectionInfo'
const paths = ['v1', 'v1alpha'].map(
  (version) => `/grpc.reflection.${version}.ServerReflection/${name}`,
)

export function addReflection(server: Server, protoPaths: readonly string[]): void {
  let loading: Promise<Served[]> | undefined
  for (const path of paths) {
    // Set before the call reads its first message.
    let method: Served
    const serve = async (call: Call): Promise<void> => {
      loading ??= load(protoPaths)
      method = (await loading).find((one) => one.path === path) as Served
      method.serve(call)
    }
    server.register(
      path,
      (call: Call) => void serve(call).catch((error) => call.emit('error', error)),
      (reply) => method.responseSerialize(reply),
      (bytes) => method.requestDeserialize(bytes),
      'bidi',
    )
  }
}

async function load(protoPaths: readonly string[]): Promise<Served[]> {
  const { loadSync } = await import('@grpc/proto-loader')
  const { ReflectionService } = await import('@grpc/reflection')
  const protos = Object.assign({}, ...protoPaths.map((path) => loadSync(protoFile(path))))
  const methods: Served[] = []
  new ReflectionService(protos).addToServer({
    addService: (definition: ServiceDefinition, handlers) =>
      methods.push({ ...definition[name], serve: handlers[name] } as Served),
  })
  return methods
}
