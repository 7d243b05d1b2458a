/** What the files of a built checkout declare: variables, exports, protos and the WSDL. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import protobuf from 'protobufjs'
import sax from 'sax'

type Manifest = { readonly main?: string; readonly scripts: Readonly<Record<string, string>> }

export const launcherOf = (root: string): string => join(root, 'dist/launcher/main.js')

export const manifestOf = (root: string): Manifest =>
  JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as Manifest

/** Another test shows that .env.example names exactly the variables that are read. */
export function readVariables(root: string): string[] {
  const text = readFileSync(join(root, '.env.example'), 'utf8')
  return text.match(/(?<=^#?)[A-Z][A-Z0-9_]*(?==)/gm) ?? []
}

/** The texts of the product's files with this ending, wherever they are. */
function textsOf(folder: string, ending: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (/^\.|^(node_modules|dist|bench|test|testing)$/.test(entry.name)) return []
    if (entry.isDirectory()) return textsOf(path, ending)
    return entry.name.endsWith(ending) ? [readFileSync(path, 'utf8')] : []
  })
}

/**
 * Releases had copies of the shared messages, in these two services under other names. The name of
 * a message is not on the wire, so the record keeps those.
 */
const recordedNames: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Partners: { WriteContext: 'RequestContext' },
  Consortium: { WriteContext: 'TradeWriteContext', ReadContext: 'TradeReadContext' },
}

/** `agora.customers.v1.PurchaseList.purchases = 1: repeated Purchase` */
export function readProtos(root: string): string[] {
  return textsOf(root, '.proto').flatMap((text) => {
    const service = /^service (\w+)/m.exec(text)?.[1]
    if (service === undefined) return []
    const names = recordedNames[service] ?? {}
    return protoFacts(withImports(root, text)).map((fact) =>
      fact.replace(/\w+/g, (word) => (Object.hasOwn(names, word) ? String(names[word]) : word)),
    )
  })
}

/** The file as its callers see it: the imported messages that it uses are part of its package. */
function withImports(root: string, text: string): protobuf.Root {
  const parse = (source: string) => protobuf.parse(source, { keepCase: true })
  const file = parse(text)
  const used = new Set(protoFacts(file.root).join(' ').match(/\w+/g))
  for (const path of file.imports ?? []) {
    const imported = parse(readFileSync(join(root, path), 'utf8'))
    for (const message of [...imported.root.define(imported.package ?? '').nestedArray]) {
      if (used.has(message.name)) file.root.define(file.package ?? '').add(message)
    }
  }
  return file.root
}

function protoFacts(declared: protobuf.ReflectionObject): string[] {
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
  return [
    ...(declared instanceof protobuf.Service ? declared.methodsArray : []),
    ...(declared instanceof protobuf.Type ? declared.fieldsArray : []),
    ...(declared instanceof protobuf.Namespace ? declared.nestedArray : []),
  ].flatMap(protoFacts)
}

/** These attributes name a type, a value or an address. The others name the element, or bound it. */
const wsdlAttributes = ['targetNamespace', 'type', 'base', 'element', 'message', 'soapAction']

/** `Payment ChargeRequest amount: element type tns:Amount`, `Payment Status: enumeration VOIDED` */
export function readWsdl(root: string): string[] {
  const facts: string[] = []
  const names: string[] = []
  const parser = sax.parser(true)
  parser.onopentag = (tag) => {
    const attributes = tag.attributes as Record<string, string>
    const kind = tag.name.replace(/.*:/, '')
    names.push(attributes.name ?? '')
    const where = names.filter((name) => name !== '').join(' ')
    if (kind === 'enumeration') facts.push(`${where}: ${kind} ${attributes.value}`)
    for (const name of wsdlAttributes.filter((one) => one in attributes)) {
      facts.push(`${where}: ${kind} ${name} ${attributes[name]}`)
    }
  }
  parser.onclosetag = () => names.pop()
  for (const text of textsOf(root, '.wsdl')) parser.write(text).close()
  return facts
}
