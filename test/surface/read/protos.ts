/** What each .proto file declares. Generated code depends on the file's path, too. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import protobuf from 'protobufjs'
import type { Manual } from '../manual.ts'
import { filesOf } from './checkout.ts'

/** `platform/rpc/shared.proto agora.Money.amount = 1: int64` */
export function readProtos(root: string, manual: Manual): string[] {
  return filesOf(root, '.proto')
    .filter(manual.showsFile)
    .flatMap((path) =>
      protoFacts(readFileSync(join(root, path), 'utf8')).map((fact) => `${path} ${fact}`),
    )
}

function protoFacts(text: string): string[] {
  const { root, imports } = protobuf.parse(text, { keepCase: true })
  // Programs compile such a file with `-I` at its own folder, where no import would be found.
  return [...(imports === undefined ? ['imports nothing'] : []), ...factsOf(root)]
}

function factsOf(declared: protobuf.ReflectionObject): string[] {
  const name = declared.fullName.slice(1)
  if (declared instanceof protobuf.Enum) {
    return Object.entries(declared.values).map(([value, id]) => `${name}.${value} = ${id}`)
  }
  if (declared instanceof protobuf.Method) {
    const takes = `${declared.requestStream ? 'stream ' : ''}${declared.requestType}`
    const gives = `${declared.responseStream ? 'stream ' : ''}${declared.responseType}`
    return [`${name}(${takes}): ${gives}`]
  }
  if (declared instanceof protobuf.MapField) {
    return [`${name} = ${declared.id}: map<${declared.keyType}, ${declared.type}>`]
  }
  if (declared instanceof protobuf.Field) {
    return [`${name} = ${declared.id}: ${declared.repeated ? 'repeated ' : ''}${declared.type}`]
  }
  const inside = [
    ...(declared instanceof protobuf.Service ? declared.methodsArray : []),
    ...(declared instanceof protobuf.Type ? declared.fieldsArray : []),
    ...(declared instanceof protobuf.Namespace ? declared.nestedArray : []),
  ].flatMap(factsOf)
  return declared instanceof protobuf.Type ? [name, ...inside] : inside
}
