/**
 * Declares the office's operations. One declaration gives an operation's route and documentation,
 * its need for a one-time code, the types of its call from a page, its handler, and its command.
 * `hideItem` in hiding.ts is a short example.
 */
import type { ZodObject, ZodType, z } from 'zod'
import type { FieldProblem } from '../../common/errors.ts'
import type {
  JsonFields,
  Operation,
  PathCheck as ParamsCheck,
  QueryFields,
} from '../../platform/http/operation.ts'
import { invalid, parse } from '../../platform/http/route.ts'
import { type CommandLine, commandFor, type OfficeCommand, type Performer } from '../cli/command.ts'
import type { OfficeCall } from './office.ts'

/** What is sent and answered over HTTP. All but the login need a session, and have one answer. */
export type Contract<R, Params, Query, Body, Answer> = Pick<
  Operation,
  'summary' | 'description' | 'problems'
> & {
  /** As a page calls it. office/server/gate.ts checks the session for all paths below /v1/. */
  readonly route: R
  /** No two of these three may have a field of the same name. */
  readonly params?: Params
  readonly query?: Query
  readonly body?: Body
  /** The body of its answer. Without one, the status is 204. */
  readonly answer?: Answer
  /**
   * Whether an operator without one-time codes may call it while money is real. A write may say so
   * only if it neither moves nor releases money. Default: true for a read, and false for a write.
   */
  readonly harmless?: boolean
}

export type Route = `${Uppercase<Operation['method']>} /v1/${string}`
type MethodOf<R> = R extends `${infer Method} ${string}` ? Lowercase<Method> : never
type PathOf<R> = R extends `${string} /${infer Rest}` ? `/${Rest}` : never
export type Shape = ZodObject | undefined

/** The `answer` of an operation that sends a file instead of JSON. */
export const csvFile = 'text/csv'
export type Answer = ZodType | typeof csvFile | undefined
export type CsvFile = { readonly name: string; readonly pieces: AsyncIterable<string> }

type Output<Schema> = Schema extends ZodType ? z.output<Schema> : unknown

/** What a handler gets: the validated fields of the path, the query and the body together. */
export type Fields<Params, Query, Body> = Output<Params> & Output<Query> & Output<Body>

/** The same before validation, where a field with a default may be left out. */
type Input<Params, Query, Body> = Output<Params> &
  (Query extends ZodType ? QueryFields<Query> : unknown) &
  (Body extends ZodType ? JsonFields<Body> : unknown)

// biome-ignore lint/suspicious/noConfusingVoidType: It is what a handler without an answer returns.
export type Result<A> = A extends ZodType ? z.output<A> : A extends string ? CsvFile : void

type Has<Name extends string, Schema> = Schema extends undefined
  ? unknown
  : { readonly [_ in Name]: Schema }

/** Fails unless `params` has exactly the names in `path`. */
export type PathCheck<R extends Route, Params> = NoInfer<
  ParamsCheck<{ readonly path: PathOf<R> } & Has<'params', Params>>
>

type Replies<A> = A extends ZodType
  ? { readonly 200: { readonly description: string; readonly schema: A } }
  : A extends string
    ? { readonly 200: { readonly description: string; readonly otherType: A } }
    : { readonly 204: { readonly description: string } }

/** An `Operation` but for its id, which is the name of its export. It has the exact types for typed calls. */
export type Routed<R, Params, Query, Body, A> = Pick<Operation, 'tag' | 'summary'> & {
  readonly method: MethodOf<R>
  readonly path: PathOf<R>
  readonly replies: Replies<A>
  readonly harmless: boolean
} & Has<'params', Params> &
  Has<'query', Query> &
  Has<'body', Body>

type AnyContract = Contract<Route, Shape, Shape, Shape, Answer>

/** Each write takes an Idempotency-Key. */
export function routed(
  tag: string,
  { route, answer, problems = [], ...contract }: AnyContract,
): object {
  const [method = '', path] = route.split(' ')
  const isRead = method === 'GET'
  return {
    harmless: isRead,
    ...contract,
    method: method.toLowerCase(),
    path,
    tag,
    session: true,
    idempotent: !isRead,
    problems: isRead ? problems : [...problems, 'IDEMPOTENCY_MISMATCH'],
    replies: repliesOf(answer, isRead ? 'As it is now' : 'It is done'),
  }
}

function repliesOf(answer: Answer, description: string): Operation['replies'] {
  if (answer === csvFile) return { 200: { description: 'A file in UTF-8', otherType: answer } }
  return answer ? { 200: { description, schema: answer } } : { 204: { description } }
}

/** Returns the function that declares the operations of a tag. */
export function operationsOf(tag: string) {
  return <
    const R extends Route,
    Params extends Shape = undefined,
    Query extends Shape = undefined,
    Body extends Shape = undefined,
    A extends Answer = undefined,
    Typed = unknown,
  >(
    declared: Contract<R, Params, Query, Body, A> &
      PathCheck<R, Params> & {
        readonly run: NoInfer<
          (call: OfficeCall, fields: Fields<Params, Query, Body>) => Promise<Result<A>>
        >
        /** Its command of `./agora`. A file in operations/cli/ lists it in its group. */
        readonly command?: CommandLine<
          NoInfer<Input<Params, Query, Body>>,
          NoInfer<Fields<Params, Query, Body>>,
          NoInfer<Result<A>>,
          Typed
        >
      },
  ): Routed<R, Params, Query, Body, A> &
    Performer<Input<Params, Query, Body>, Fields<Params, Query, Body>, Result<A>> & {
      readonly command: OfficeCommand | undefined
    } => {
    const { run, command } = declared
    const validate = (input: unknown = {}, labels = {}): Fields<Params, Query, Body> =>
      fieldsOf(declared, input as object, labels) as Fields<Params, Query, Body>
    const performer = {
      shape: { ...declared.params?.shape, ...declared.query?.shape, ...declared.body?.shape },
      validate,
      run,
      perform: async (call: OfficeCall, input?: unknown) => await run(call, validate(input)),
    }
    const operation = routed(tag, declared)
    return {
      ...operation,
      ...performer,
      command: command && commandFor(performer, command),
    } as never
  }
}

/** For input that has passed no route. Throws INVALID_ARGUMENT, in the words of a route. */
function fieldsOf(
  { params, query, body }: AnyContract,
  input: object,
  labels: Readonly<Record<string, string | undefined>>,
): object {
  const { inPath = [], others = [] } = Object.groupBy(Object.entries(input), ([name]) =>
    params && name in params.shape ? 'inPath' : 'others',
  )
  const problems: FieldProblem[] = []
  const fields = {
    ...parse(params, Object.fromEntries(inPath), problems),
    ...parse(body ?? query, Object.fromEntries(others), problems),
  }
  if (problems.length === 0) return fields
  throw invalid(problems.map(({ path, message }) => ({ path: labels[path] ?? path, message })))
}
