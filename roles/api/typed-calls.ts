/**
 * Calls that the compiler checks against the declarations of their operations. Clients import only
 * the types of those, so pages load no schemas.
 *
 *     call('POST /v1/items/{id}/hide', item.id, { reason }, { idempotencyKey })
 *
 * After the route come the values of its path, then the query of a GET or the body of any other
 * method, then options. The query of a write is an option.
 */
import type {
  AnswerOf,
  BodyOf,
  Declared,
  Operation,
  ParamsOf,
  QueryOf,
} from '../../platform/http/operation.ts'
import type { ApiAnswer } from './answer.ts'
import type { ApiClient } from './http-client.ts'
import { type ApiRequest, pathWithQuery, type Query } from './request.ts'

type RouteOf<Op> =
  Op extends Pick<Operation, 'method' | 'path'> ? `${Uppercase<Op['method']>} ${Op['path']}` : never

/** The intersection of a union's members. */
type Merged<Union> = (Union extends unknown ? (all: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never

type RoutesIn<Module> = { [Name in keyof Module as RouteOf<Declared<Module[Name]>>]: Module[Name] }

/** The operations of some modules by their routes, such as `GET /v1/items/{id}`. */
type Routes<Module> = Merged<RoutesIn<Module>>

/** One value for each name in braces, in their order. */
type PathValues<Route, Params> = Route extends `${string}{${infer Name}}${infer Rest}`
  ? [Params[Name & keyof Params], ...PathValues<Rest, Params>]
  : []

/** Fields that are all optional may be left out. */
type FieldsAndOptions<Fields, Options> = [Fields] extends [never]
  ? [fields?: undefined, options?: Options]
  : object extends Fields
    ? [fields?: Fields | undefined, options?: Options]
    : [fields: Fields, options?: Options]

type CallOptions<QueryFields = never> = Omit<ApiRequest, 'method' | 'path' | 'body'> & {
  readonly query?: QueryFields
}

type Arguments<Route, Op> = [
  ...PathValues<Route, ParamsOf<Op>>,
  ...(Route extends `GET ${string}`
    ? FieldsAndOptions<QueryOf<Op>, CallOptions>
    : FieldsAndOptions<BodyOf<Op>, CallOptions<QueryOf<Op>>>),
]

export type TypedCalls<Module> = {
  /** Resolves with the body of the answer. Rejects with ApiProblem. */
  call<Route extends keyof Routes<Module>>(
    route: Route,
    ...input: Arguments<Route, Routes<Module>[Route]>
  ): Promise<AnswerOf<Routes<Module>[Route]>>
  /** Like `call`, but with the status and the headers. */
  request<Route extends keyof Routes<Module>>(
    route: Route,
    ...input: Arguments<Route, Routes<Module>[Route]>
  ): Promise<ApiAnswer<AnswerOf<Routes<Module>[Route]>>>
}

const NAME_IN_PATH = /\{(\w+)\}/g

export const namesInPath = (path: string): string[] =>
  Array.from(path.matchAll(NAME_IN_PATH), ([, name = '']) => name)

function requestOf(route: string, input: readonly unknown[]): ApiRequest {
  const [verb = '', pattern = ''] = route.split(' ')
  const method = verb.toLowerCase() as ApiRequest['method']
  const left = [...input]
  const path = pattern.replace(NAME_IN_PATH, () => encodeURIComponent(`${left.shift()}`))
  const [fields, options] = left as [Query?, CallOptions<Query>?]
  const parts = method === 'get' ? { query: fields } : { body: fields }
  const { query = {}, ...request } = { ...parts, ...options }
  return { ...request, method, path: pathWithQuery(path, query) }
}

/** `Module`: the type of a module that exports operations, or a union of such types. */
export function typedCalls<Module>(api: Pick<ApiClient, 'request'>): TypedCalls<Module> {
  const request = async (route: string, ...input: unknown[]): Promise<ApiAnswer<unknown>> =>
    await api.request(requestOf(route, input))
  const call = async (route: string, ...input: unknown[]): Promise<unknown> =>
    (await request(route, ...input)).body
  return { call, request } as TypedCalls<Module>
}
