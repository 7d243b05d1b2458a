/**
 * Loads the services of .proto files. scripts/generate-proto-types.mjs generates their types with
 * the same options: change both or neither.
 *
 * @grpc/proto-loader would also describe every message for reflection, which takes a tenth of a
 * process's start. So this uses the library below it, and prepares a message only when it is used.
 */
import { readFileSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import type { MethodDefinition, ServiceDefinition } from '@grpc/grpc-js'
import type { MethodDefinition as TypedMethodDefinition } from '@grpc/proto-loader'
import protobuf from 'protobufjs'
import { assetPath } from '../assets.ts'
import type { CallsDefinition } from './gen/index.ts'

/** The methods of a generated definition, without its index signature. */
export type MethodName<Definition> = keyof {
  [Name in keyof Definition as string extends Name ? never : Name]: true
} &
  keyof Definition &
  string

export type RequestOf<Method> =
  Method extends TypedMethodDefinition<infer Request, infer _Sent, infer _Received, infer _Reply>
    ? Request
    : never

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
    const service = parseWithImports(protoPath).lookupService(serviceName)
    const methods = service.methodsArray.map((method) => [method.name, define(service, method)])
    loaded.set(serviceName, Object.fromEntries(methods))
  }
  // The type was generated from the same file.
  return loaded.get(serviceName) as Definition
}

/** Unlike `loadSync`, it does not generate a constructor for each of hundreds of messages. */
function parseWithImports(protoPath: string): protobuf.Root {
  const root = new protobuf.Root()
  const paths = new Set([protoPath])
  for (const path of paths) {
    const { imports = [] } = protobuf.parse(readFileSync(protoFile(path), 'utf8'), root)
    for (const imported of imports) paths.add(imported)
  }
  return root
}

/** The first call resolves the message and all that it contains. That gives them proto3's rules. */
function onDemand(service: protobuf.Service, name: string): () => protobuf.Type {
  let message: protobuf.Type | undefined
  return () => {
    if (message !== undefined) return message
    message = service.lookupType(name)
    const types = new Set([message])
    for (const type of types) {
      outermost(type).resolveAll()
      for (const { resolvedType } of type.fieldsArray) {
        if (resolvedType instanceof protobuf.Type) types.add(resolvedType)
      }
    }
    return message
  }
}

const outermost = (type: protobuf.Type): protobuf.Type =>
  type.parent instanceof protobuf.Type ? outermost(type.parent) : type

function define(
  service: protobuf.Service,
  method: protobuf.Method,
): MethodDefinition<object, object> {
  const request = onDemand(service, method.requestType)
  const response = onDemand(service, method.responseType)
  return {
    path: `/${service.fullName.slice(1)}/${method.name}`,
    requestStream: method.requestStream === true,
    responseStream: method.responseStream === true,
    requestSerialize: (value) => encode(request(), value),
    requestDeserialize: (bytes) => decode(request(), bytes),
    responseSerialize: (value) => encode(response(), value),
    responseDeserialize: (bytes) => decode(response(), bytes),
  }
}

function encode(type: protobuf.Type, value: object): Buffer {
  // In Node, protobufjs writes into Buffers.
  return type.encode(type.fromObject(value)).finish() as Buffer
}

function decode(type: protobuf.Type, bytes: Buffer): object {
  return type.toObject(type.decode(bytes), options)
}

export const callsProto = 'platform/rpc/calls.proto'

export function callsDefinition(): CallsDefinition {
  return loadService(callsProto, 'agora.rpc.v1.Calls')
}
