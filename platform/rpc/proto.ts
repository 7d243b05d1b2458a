/**
 * Loads the services of .proto files. scripts/generate-proto-types.mjs generates their types with
 * the same options: change both or neither.
 *
 * @grpc/proto-loader would also describe every message for reflection, which takes a tenth of a
 * process's start. So this uses the library below it.
 */
import { isAbsolute } from 'node:path'
import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import protobuf from 'protobufjs'
import { assetPath } from '../assets.ts'
import type { CallsDefinition } from './gen/index.ts'

const options = { longs: Number, enums: String, defaults: true, oneofs: true, arrays: true }

const loaded = new Map<string, ServiceDefinition>()

/** `protoPath` is absolute, or relative to the package, as imports are: `portals/portals.proto`. */
function protoFile(protoPath: string): string {
  return isAbsolute(protoPath) ? protoPath : assetPath(protoPath)
}

/**
 * Loads one service of a file. `Definition` is its generated type:
 * `loadService<ProductsDefinition>('db-products/products.proto', 'agora.products.v1.Products')`.
 */
export function loadService<Definition extends ServiceDefinition>(
  protoPath: string,
  serviceName: string,
): Definition {
  if (!loaded.has(serviceName)) {
    const root = new protobuf.Root()
    root.resolvePath = (_importer, path) => protoFile(path)
    const service = root.loadSync(protoPath).lookupService(serviceName)
    const methods = service.methodsArray.map((method) => [method.name, define(service, method)])
    loaded.set(serviceName, Object.fromEntries(methods))
  }
  // The type was generated from the same file.
  return loaded.get(serviceName) as Definition
}

function define(
  service: protobuf.Service,
  method: protobuf.Method,
): MethodDefinition<object, object> {
  const request = service.lookupType(method.requestType)
  const response = service.lookupType(method.responseType)
  return {
    path: `/${service.fullName.slice(1)}/${method.name}`,
    requestStream: method.requestStream === true,
    responseStream: method.responseStream === true,
    requestSerialize: (value) => encode(request, value),
    requestDeserialize: (bytes) => request.toObject(request.decode(bytes), options),
    responseSerialize: (value) => encode(response, value),
    responseDeserialize: (bytes) => response.toObject(response.decode(bytes), options),
  }
}

function encode(type: protobuf.Type, value: object): Buffer {
  // In Node, protobufjs writes into Buffers.
  return type.encode(type.fromObject(value)).finish() as Buffer
}

export const callsProto = 'platform/rpc/calls.proto'

export function callsDefinition(): CallsDefinition {
  return loadService(callsProto, 'agora.rpc.v1.Calls')
}
