/** No server reads the frozen .proto files, so this compares them with those that servers do read. */
import { readFileSync } from 'node:fs'
import protobuf from 'protobufjs'
import { expect, it } from 'vitest'
import { assetPath, packageRoot } from '../../platform/assets.ts'
import { filesOf } from './read/checkout.ts'

const files = filesOf(packageRoot, '.proto')
const isFrozen = (path: string) => readFileSync(assetPath(path), 'utf8').startsWith('// Frozen')

/** All calls, and what their messages look like on the wire: numbers and types, but no names. */
function wireFormat(path: string): string[] {
  const root = new protobuf.Root()
  root.resolvePath = (_, imported) => assetPath(imported)
  return methodsIn(root.loadSync(path).resolveAll()).flatMap((one) => [
    ...layout(
      `${one.fullName} takes ${one.requestStream ? 'many' : 'one'}`,
      one.resolvedRequestType,
    ),
    ...layout(
      `${one.fullName} gives ${one.responseStream ? 'many' : 'one'}`,
      one.resolvedResponseType,
    ),
  ])
}

function methodsIn(declared: protobuf.ReflectionObject): protobuf.Method[] {
  if (declared instanceof protobuf.Service) return declared.methodsArray
  return declared instanceof protobuf.Namespace ? declared.nestedArray.flatMap(methodsIn) : []
}

function layout(at: string, type: protobuf.Field['resolvedType'], outer: unknown[] = []): string[] {
  if (type === null || outer.includes(type)) return [at]
  if (type instanceof protobuf.Enum) return Object.values(type.values).map((id) => `${at} = ${id}`)
  const fields = type.fieldsArray.flatMap(({ id, repeated, map, resolvedType, type: name }) => {
    const field = `${at}.${id}${repeated ? '[]' : ''}${map ? '{}' : ''}`
    return resolvedType ? layout(field, resolvedType, [...outer, type]) : `${field}: ${name}`
  })
  return [at, ...fields]
}

const served = new Set(files.filter((path) => !isFrozen(path)).flatMap(wireFormat))

it.each(files.filter(isFrozen))('each call and field of %s is served', (path) => {
  const declared = wireFormat(path)
  expect(declared).not.toEqual([])
  expect(declared.filter((fact) => !served.has(fact))).toEqual([])
})
