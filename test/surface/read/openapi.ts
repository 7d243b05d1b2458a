/** The operations and schemas of the REST servers, from the documents that they serve. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { firstPort } from '../../../platform/testing/ports.ts'
import { launcherOf } from './checkout.ts'

type Named<T> = Readonly<Record<string, T>>

type Schema = {
  readonly $ref?: string
  readonly type?: string | readonly string[]
  readonly enum?: readonly unknown[]
  readonly const?: unknown
  readonly properties?: Named<Schema>
  readonly required?: readonly string[]
  readonly items?: Schema
  readonly additionalProperties?: Schema | boolean
} & { readonly [kind in 'allOf' | 'anyOf' | 'oneOf']?: readonly Schema[] }

type Body = { readonly content?: Named<{ readonly schema?: Schema }>; readonly headers?: object }

type Operation = {
  readonly operationId: string
  readonly parameters?: readonly { name: string; in: string; required: boolean; schema: Schema }[]
  readonly requestBody?: Body & { readonly required?: boolean }
  readonly responses: Named<Body>
}

type Document = {
  readonly paths: Named<Named<Operation>>
  readonly components: { readonly schemas: Named<Schema> }
}

/** What a schema refers to, combines or offers as alternatives. */
function partsOf({ $ref, allOf, anyOf, oneOf }: Schema, named: Named<Schema>): Schema[] {
  const referred = $ref === undefined ? [] : [named[$ref.replace(/.*\//, '')] ?? {}]
  return [referred, allOf, anyOf, oneOf].flatMap((some) => some ?? [])
}

/**
 * One fact for each type or value that `path` can have, and the same for what it contains. It follows
 * references, because the name of a schema is in no request or response.
 */
function schemaFacts(path: string, schema: Schema, named: Named<Schema>): string[] {
  const { type = [], properties = {}, items, additionalProperties: others } = schema
  const inside = [
    ...Object.entries(properties).flatMap(([key, one]) =>
      schemaFacts(`${path}.${key}`, one, named),
    ),
    ...(items ? schemaFacts(`${path}[]`, items, named) : []),
    ...(typeof others === 'object' ? schemaFacts(`${path}.*`, others, named) : []),
    ...partsOf(schema, named).flatMap((part) => schemaFacts(path, part, named)),
  ]
  const values = 'const' in schema ? [schema.const] : schema.enum
  const kinds = values?.map((value) => JSON.stringify(value)) ?? [type].flat()
  // That something is an object or an array shows in what it contains.
  const own = kinds.filter((kind) => inside.length === 0 || !/^(object|array)$/.test(kind))
  const facts = [...own.map((kind) => `${path}: ${kind}`), ...inside]
  return facts.length === 0 ? [`${path}: any`] : facts
}

/**
 * One fact for each object of a request, with the fields that it requires: `addToCart body requires
 * itemId, quantity`. The fact is gone once a field becomes required, whether it is old or new.
 */
function requiredFacts(path: string, schema: Schema, named: Named<Schema>): string[] {
  const { properties, required = [], items, additionalProperties: others } = schema
  return [
    ...(properties ? [requires(path, required)] : []),
    ...Object.entries(properties ?? {}).flatMap(([key, one]) =>
      requiredFacts(`${path}.${key}`, one, named),
    ),
    ...(items ? requiredFacts(`${path}[]`, items, named) : []),
    ...(typeof others === 'object' ? requiredFacts(`${path}.*`, others, named) : []),
    ...partsOf(schema, named).flatMap((part) => requiredFacts(path, part, named)),
  ]
}

const requires = (path: string, names: readonly string[]): string =>
  `${path} requires ${names.toSorted().join(', ') || 'nothing'}`

function requestFacts(operation: Operation, named: Named<Schema>): string[] {
  const { operationId: id, parameters = [], requestBody } = operation
  const needed = parameters.filter((one) => one.required && one.in !== 'path')
  const names = needed.map((one) => `${one.in} ${one.name}`)
  return [
    requires(id, requestBody?.required ? [...names, 'a body'] : names),
    ...Object.values(requestBody?.content ?? {}).flatMap(({ schema = {} }) =>
      requiredFacts(`${id} body`, schema, named),
    ),
  ]
}

/** Errors and the headers of responses are much the same everywhere, so they name no operation. */
function documentFacts({ paths, components: { schemas } }: Document): string[] {
  const bodyFacts = (path: string, { content }: Body): string[] =>
    content === undefined
      ? [path]
      : Object.entries(content).flatMap(([type, { schema = {} }]) =>
          schemaFacts(type.endsWith('json') ? path : `${path} ${type}`, schema, schemas),
        )
  const operationFacts = ({ operationId: id, parameters = [], ...bodies }: Operation) => [
    ...parameters.flatMap((one) => schemaFacts(`${id} ${one.in} ${one.name}`, one.schema, schemas)),
    ...(bodies.requestBody ? bodyFacts(`${id} body`, bodies.requestBody) : []),
    ...Object.entries(bodies.responses).flatMap(([status, response]) => [
      ...bodyFacts(Number(status) < 400 ? `${id} ${status}` : 'error', response),
      ...Object.keys(response.headers ?? {}).map((name) => `response header ${name}`),
    ]),
  ]
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => [
      `${operation.operationId} ${method.toUpperCase()} ${path}`,
      ...operationFacts(operation),
      ...requestFacts(operation, schemas),
    ]),
  )
}

const portOffsets = { seller: 0, buyer: 5, office: 25 } as const

/** Starts one server of this role. It needs no database to serve its document. */
export async function readOpenApi(root: string, role: keyof typeof portOffsets): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'agora-surface-'))
  const at = (offset: number): string => `127.0.0.1:${firstPort + offset}`
  const words = role === 'office' ? [role] : ['start-server-group', role]
  const server = spawn(process.execPath, [launcherOf(root), ...words], {
    stdio: 'ignore',
    env: {
      ...process.env,
      DATA_DIR: folder,
      CLUSTER_SECRET: 'only for the document',
      BOOKSTORE_CHECKOUT: 'yes',
      SELLER_SERVERS: at(portOffsets.seller),
      BUYER_SERVERS: at(portOffsets.buyer),
      OFFICE_SERVERS: at(portOffsets.office),
      PAYMENT_URL: `http://${at(10)}/payment`,
      CUSTOMER_DBS: `0-${at(15)}`,
      PRODUCT_DBS: `0-${at(20)}`,
    },
  })
  const ended = once(server, 'exit')
  try {
    while (server.exitCode === null && server.signalCode === null) {
      const url = `http://${at(portOffsets[role])}/openapi.json`
      const response = await fetch(url).catch(() => sleep(100))
      if (response) return documentFacts((await response.json()) as Document)
    }
    throw new Error(`agora ${words.join(' ')} has ended with ${server.exitCode}`)
  } finally {
    // The office would first wait for the databases. It has no processes of its own.
    server.kill(role === 'office' ? 'SIGKILL' : 'SIGTERM')
    await ended
    rmSync(folder, { recursive: true, force: true })
  }
}
