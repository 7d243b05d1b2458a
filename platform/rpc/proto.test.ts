import protobuf from 'protobufjs'
import { expect, it } from 'vitest'
import { assetPath } from '../assets.ts'
import { loadService } from './proto.ts'

const options = { longs: Number, enums: String, defaults: true, oneofs: true, arrays: true }

/** A message in which every field has this value, four levels deep. */
function filled(type: protobuf.Type, scalar: number, depth = 4): object {
  const fields = type.fieldsArray.map(({ name, type, resolvedType: inner, repeated, map }) => {
    const plain = { string: 'x'.repeat(scalar), bytes: Buffer.alloc(scalar) }[type] ?? scalar
    const value =
      inner instanceof protobuf.Type ? (depth > 0 ? filled(inner, scalar, depth - 1) : {}) : plain
    return [name, repeated ? [value, value] : map ? { 1: value } : value]
  })
  return Object.fromEntries(fields)
}

it.each([
  ['db-customers/customers.proto', 'agora.customers.v1.Customers'],
  ['db-products/products.proto', 'agora.products.v1.Products'],
  ['platform/rpc/calls.proto', 'agora.rpc.v1.Calls'],
])('the messages of %s are coded as when the whole file is resolved at once', (path, name) => {
  const root = new protobuf.Root()
  root.resolvePath = (_, imported) => assetPath(imported)
  const whole = root.loadSync(path).lookupService(name)
  for (const method of whole.methodsArray) {
    const ours = loadService(path, name)[method.name]
    for (const side of ['request', 'response'] as const) {
      const type = whole.lookupType(method[`${side}Type`])
      for (const value of [{}, filled(type, 0), filled(type, 1)]) {
        const bytes = Buffer.from(type.encode(type.fromObject(value)).finish())
        expect(ours?.[`${side}Serialize`](value).toString('hex'), type.name).toBe(
          bytes.toString('hex'),
        )
        expect(ours?.[`${side}Deserialize`](bytes)).toEqual(
          type.toObject(type.decode(bytes), options),
        )
      }
    }
  }
})
