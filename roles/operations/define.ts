/**
 * Declares a REST operation for buyers or sellers, with its handler. The files in the `operations/`
 * folders export what `define` returns, and roles/server/add-operations.ts serves all of it.
 *
 * Clients and pages import the types of those files, and the package ships these types. So the type
 * that `define` returns leaves the handler out, and such a file exports nothing else whose type names
 * server code.
 *
 * How to add one: "Adding a REST operation" in CONTRIBUTING.md.
 */
import type { ZodObject, ZodType, z } from 'zod'
import type { Account__Output } from '../../db-customers/api.ts'
import type {
  AnswerOf,
  Contract,
  Operation,
  PathCheck,
  ReplyOf,
} from '../../platform/http/operation.ts'
import type { RouteInput } from '../../platform/http/route.ts'
import type { OrderBody } from '../api/orders.ts'
import type { BegunWrite } from '../server/writes.ts'

export const ACCOUNTS_TAG = 'Accounts and sessions'

/** As typed calls name it: `POST /v1/items/{id}/units`. */
type AnyRoute = `${Uppercase<Operation['method']>} /${string}`
type MethodOf<Route> = Route extends `${infer Method} ${string}`
  ? Lowercase<Method> & Operation['method']
  : never
type PathOf<Route> = Route extends `${string} /${infer Path}` ? `/${Path}` : never

/** The fields that are typed, in the order of the help, each with its help. */
type Helps<Typed> = { readonly [Name in keyof Typed]?: string }

/** What a command can read before its call. */
export type CommandReads = { getOrder(id: number): Promise<OrderBody> }

/** `Typed`: the values of its arguments and flags, by the fields of the request. */
export type DeclaredCommand<Typed, Answer, Before> = {
  readonly name: string
  readonly description: string
  readonly arguments?: Helps<Typed>
  readonly flags?: Helps<Typed>
  /** Reads what `print` must know of the state before the call. */
  readFirst?(typed: Typed, client: CommandReads): Promise<Before>
  /** The lines for people. With --json, the answer is printed instead. */
  print(answer: Answer, typed: Typed, before: Before): readonly string[]
}

type Given<Schema> = Schema extends ZodType ? z.output<Schema> : unknown
type FieldsOf<Op extends Contract> = Given<Op['params']> &
  Partial<Given<Op['query']> & Given<Op['body']>>

type Behaviour<Server, Op extends Contract, Step, Before> = {
  /**
   * Makes it a write in a session, with an Idempotency-Key. The session is checked before `run`,
   * which also gets the account's id and the write's context. The step is part of the request id, so
   * it must never change: a repeat after an upgrade would have a second effect.
   */
  readonly step?: Step
  /**
   * For a write to a products group, which knows no accounts: refuses an account that is suspended,
   * not approved yet or being deleted. Each write that offers goods needs it.
   */
  readonly restricted?: NoInfer<
    true | { unless(account: Account__Output, body: RouteInput<Op>['body']): boolean }
  >
  /** Without a `step`, it must check the session itself. It can then do so while it reads. */
  readonly run: NoInfer<
    (
      call: RouteInput<Op> & (Step extends string ? BegunWrite : unknown),
      server: Server,
    ) => Promise<ReplyOf<Op>>
  >
  /** Not with `perServer`. The command line must add the file, with `addDeclaredCommands`. */
  readonly command?: DeclaredCommand<NoInfer<FieldsOf<Op>>, NoInfer<AnswerOf<Op>>, Before>
}

/** The fields of a declaration that no type depends on. */
type Description = Omit<Operation, keyof Contract | 'id' | 'tag'> & {
  /** Default: the name that it is exported by. It is public: generated clients name methods by it. */
  readonly id?: string
  /** Default: that of its file. */
  readonly tag?: string
}

type Define<Server> = {
  <
    const Route extends AnyRoute,
    const Replies extends Operation['replies'],
    Params extends ZodObject | undefined = undefined,
    Query extends ZodObject | undefined = undefined,
    Body extends ZodType | undefined = undefined,
    Step extends string | undefined = undefined,
    Before = undefined,
  >(
    declaration: Description & {
      readonly route: Route
      readonly params?: Params
      readonly query?: Query
      readonly body?: Body
      readonly replies: Replies
    } & NoInfer<PathCheck<{ path: PathOf<Route>; params: Params }>> &
      Behaviour<
        Server,
        Contract<MethodOf<Route>, PathOf<Route>, Params, Query, Body, Replies>,
        Step,
        Before
      >,
  ): NoInfer<Contract<MethodOf<Route>, PathOf<Route>, Params, Query, Body, Replies>>
  /** For an operation that depends on its server's settings, or keeps a state for each server. */
  perServer<Op extends Contract>(declare: (server: Server) => Op): (server: never) => Op
}

/** What `define` really returns. */
export type Declaration<Server> = Omit<Operation, 'id'> &
  Pick<Description, 'id'> &
  Behaviour<Server, Contract, string, unknown>

/** A module lists its exports by name, but routes are tried and documented in the order written. */
const positions = new WeakMap<object, number>()
let count = 0

function numbered<Value extends object>(value: Value): Value {
  positions.set(value, count++)
  return value
}

/** Returns the `define` of a file. `Server`: what its handlers work with. */
export function operationsOf<Server>(tag: string): Define<Server> {
  function define({ route, ...declaration }: { readonly route: AnyRoute }): object {
    const [method = '', path] = route.split(' ')
    return numbered({ method: method.toLowerCase(), path, tag, ...declaration })
  }
  return Object.assign(define, { perServer: numbered }) as Define<Server>
}

/** The operations that a module exports, by name, in the order in which it declares them. */
export function operationsIn<Server>(
  file: object,
): [name: string, Declaration<Server> | ((server: Server) => Declaration<Server>)][] {
  return Object.entries(file)
    .filter(([, value]) => positions.has(value))
    .sort(([, a], [, b]) => Number(positions.get(a)) - Number(positions.get(b)))
}
