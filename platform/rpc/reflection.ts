/**
 * gRPC reflection, with which tools such as grpcurl learn what a server offers. Few servers are ever
 * asked, and preparing the answers would delay every start. So the first call does that.
 */
import type { MethodDefinition, Server, ServerDuplexStream, ServiceDefinition } from '@grpc/grpc-js'
import type { MessageTypeDefinition, PackageDefinition } from '@grpc/proto-loader'
import { packageRoot } from '../assets.ts'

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
  const { ReflectionService } = await import('@grpc/reflection')
  const methods: Served[] = []
  new ReflectionService(await describeProtos(protoPaths)).addToServer({
    addService: (definition: ServiceDefinition, handlers) =>
      methods.push({ ...definition[name], serve: handlers[name] } as Served),
  })
  return methods
}

/** What the loader calls the file of the package `agora`, which is shared.proto. */
const sharedFile = 'agora.proto'

/**
 * The loader describes each package as one file, and forgets the imports. Clients resolve a message
 * of another file only if that file is imported, so this adds the import of the shared messages.
 */
async function describeProtos(protoPaths: readonly string[]): Promise<PackageDefinition> {
  const { loadSync } = await import('@grpc/proto-loader')
  const { FileDescriptorProto } = (await import('protobufjs/ext/descriptor/index.js')).default
  const protos = loadSync([...protoPaths], { includeDirs: [packageRoot] })
  const shared = protos['agora.WriteContext'] as MessageTypeDefinition<object, object> | undefined
  if (shared === undefined) return protos
  // Each message has the descriptors of all files.
  const fileDescriptorProtos = shared.fileDescriptorProtos.map((bytes) => {
    const file = FileDescriptorProto.toObject(FileDescriptorProto.decode(bytes))
    for (const message of file.messageType ?? []) nameMapEntries(message)
    const dependency = file.name === sharedFile ? [] : [sharedFile]
    return Buffer.from(FileDescriptorProto.encode({ ...file, dependency }).finish())
  })
  return { all: { ...shared, fileDescriptorProtos } }
}

type Described = {
  field?: { typeName?: string }[]
  nestedType?: { name: string; options?: object }[]
}

/** The loader calls the entries of the map `details` Details. Clients insist on DetailsEntry. */
function nameMapEntries({ field: fields = [], nestedType = [] }: Described): void {
  for (const entry of nestedType.filter(({ options = {} }) => 'mapEntry' in options)) {
    for (const field of fields) if (field.typeName === entry.name) field.typeName += 'Entry'
    entry.name += 'Entry'
  }
}
