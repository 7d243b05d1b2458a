/**
 * Calls that the compiler checks against the declarations of their operations. Clients import only
 * the types of those, so pages load no schemas.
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

/** A part whose fields are all optional may be left out. */
type Part<Name extends string, Fields> = [Fields] extends [never]
  ? { readonly [_ in Name]?: never }
  : object extends Fields
    ? { readonly [_ in Name]?: Fields | undefined }
    : { readonly [_ in Name]: Fields }

type CallOptions = Omit<ApiRequest, 'method' | 'path' | 'body'>

type Input<Op> = CallOptions &
  Part<'params', ParamsOf<Op>> &
  Part<'query', QueryOf<Op>> &
  Part<'body', BodyOf<Op>>

type Arguments<Op> = object extends Input<Op> ? [input?: Input<Op>] : [input: Input<Op>]

export type TypedCalls<Module> = {
  /** Resolves with the body of the answer. Rejects with ApiProblem. */
  call<Route extends keyof Routes<Module>>(
    route: Route,
    ...input: Arguments<Routes<Module>[Route]>
  ): Promise<AnswerOf<Routes<Module>[Route]>>
  /** Like `call`, but with the status and the headers. */
  request<Route extends keyof Routes<Module>>(
    route: Route,
    ...input: Arguments<Routes<Module>[Route]>
  ): Promise<ApiAnswer<AnswerOf<Routes<Module>[Route]>>>
}

type AnyInput = CallOptions & {
  readonly params?: Readonly<Record<string, string | number>>
  readonly query?: Query
  readonly body?: unknown
}

function requestOf(route: string, { params = {}, query = {}, ...options }: AnyInput): ApiRequest {
  const [method = '', pattern = ''] = route.split(' ')
  const path = pattern.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(`${params[name]}`))
  return {
    ...options,
    method: method.toLowerCase() as ApiRequest['method'],
    path: pathWithQuery(path, query),
  }
}

/** `Module`: the type of a module that exports operations, or a union of such types. */
export function typedCalls<Module>(api: Pick<ApiClient, 'request'>): TypedCalls<Module> {
  const request = async (route: string, input: AnyInput = {}): Promise<ApiAnswer<unknown>> =>
    await api.request(requestOf(route, input))
  const call = async (route: string, input?: AnyInput): Promise<unknown> =>
    (await request(route, input)).body
  return { call, request } as TypedCalls<Module>
}
