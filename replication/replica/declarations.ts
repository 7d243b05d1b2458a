/**
 * A group declares each of its calls once, as a command or a query, under the name of its rpc:
 * `vote` for `rpc Vote`. This file derives the type of all commands, their dispatch and the upgrade
 * gate from these declarations. handlers.ts derives the gRPC service.
 */
import type { z } from 'zod'
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import type { ErrorCode, Outcome } from '../../common/errors.ts'
import type { Role } from '../../platform/secrets/cluster-secret.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { AppliedResult, RequestContext, Translation } from '../state-machine/application.ts'
import { RowKeys } from '../state-machine/prefetch.ts'
import { oldestRolling, type Release, stateVersion, versionOf } from '../state-machine/versions.ts'
import type { Estimate } from './costly-writes.ts'

/**
 * Turns a gRPC request into fields, and refuses what is never valid. `Context` is what the group
 * knows besides its rows, such as the currency.
 */
type Shape<Fields, Context> = z.ZodType<Fields> | ((context: Context) => z.ZodType<Fields>)

export const onlyOperator: readonly Role[] = []

/** What commands and queries have in common. */
type Common<Fields, Context> = {
  /** Name only those that need it. The operator may call everything; `partners` are the portals. */
  readonly callers: readonly Role[]
  /**
   * The codes with which it refuses a valid request. Tests hold the effects and the REST documents
   * to this list. It leaves out INVALID_ARGUMENT, the codes of `shape`, and what the replica itself
   * answers, such as IDEMPOTENCY_MISMATCH or OVERLOADED.
   */
  readonly refusals?: readonly ErrorCode[]
  readonly shape: Shape<Fields, Context>
}

/** A command on its way to the log. `submit` takes a body of the same type. */
export type Submission<Fields> = {
  readonly request: RequestContext
  readonly body: Fields
  readonly deadline: Deadline
  readonly submit: (request: RequestContext, body: object) => Promise<AppliedResult>
}

/** A write. Its type and fields are ordered, stored as JSON, and applied by every replica. */
export type CommandDeclaration<Fields, Value, Reply, Context> = Common<Fields, Context> & {
  /**
   * For a command that the latest release lacks: the coming release. A group refuses the command
   * until all its replicas run that one.
   */
  readonly since?: Release
  /**
   * For a command that is the operator's if it has certain fields: those of `callers` that may give
   * it with these. Undefined: all.
   */
  readonly callersWith?: (command: NoInfer<Fields>) => readonly Role[] | undefined
  /**
   * For a command that may write much more than its own size: the account whose turn it waits for
   * (costly-writes.ts). Undefined: with these fields it is cheap.
   */
  readonly costlyFor?: (command: NoInfer<Fields>) => number | string | undefined
  /**
   * Estimates the weight of a costly command from this replica's rows, so that small ones run side
   * by side. Without it, an account has one under way at a time.
   */
  readonly weigh?: (command: NoInfer<Fields>, source: ReadSource) => Promise<Estimate>
  /**
   * It records what has happened elsewhere, such as a payment or a till's sale, or it settles that.
   * So the operator cannot refuse it if `apply` has a bug (docs/operating/halts.md).
   */
  readonly mustApply?: true | ((command: NoInfer<Fields>) => boolean)
  /** For a command that needs work outside the group before it is ordered. Default: submit it. */
  readonly submitWith?: (
    submission: Submission<NoInfer<Fields>>,
    context: Context,
  ) => Promise<AppliedResult>
  /** If it succeeds, the reply waits this long: until leases on the old rows have run out. */
  readonly answersAfterMs?: number
  /** Names rows that `apply` will read, so that a batch loads them together. Only for speed. */
  readonly prefetch?: (command: NoInfer<Fields>, keys: RowKeys) => void
  /** The second round: names the rows that those of `prefetch` refer to. */
  readonly prefetchFound?: (
    command: NoInfer<Fields>,
    keys: RowKeys,
    tables: TableSession,
  ) => Promise<void>
  /**
   * The effect. Must be deterministic: see Application. The value is replicated state, because it
   * is kept for repeated requests.
   */
  readonly apply: (
    command: NoInfer<Fields>,
    tables: TableSession,
    groupTimeMs: number,
  ) => Promise<Outcome<Value>>
  readonly reply: (value: Value, replayed: boolean, context: Context) => Reply
}

/** A read. Any replica answers it, after a barrier. */
export type QueryDeclaration<Fields, Reply, Context> = Common<Fields, Context> & {
  /** Its cost depends on what is asked for, so clients share the time for it (costly-calls.ts). */
  readonly isCostly?: true
  readonly answer: (
    request: NoInfer<Fields>,
    source: ReadSource,
    context: Context,
  ) => Promise<Reply>
}

/** `route` says which group gets the call, if there are several of a kind. */
type Declarers<Context, Route> = {
  /**
   * `type` is its name in the log. Without the default for `Fields`, TypeScript would refuse a
   * named function next to an inline shape, because it checks the former first.
   */
  command<
    Type extends string,
    Reply,
    Value,
    Fields extends object = never,
    Where extends Route | undefined = undefined,
  >(
    type: Type,
    declaration: CommandDeclaration<Fields, Value, Reply, Context> & { readonly route?: Where },
  ): typeof declaration & { readonly type: Type; readonly route: Where }
  query<Reply, Fields = never, Where extends Route | undefined = undefined>(
    declaration: QueryDeclaration<Fields, Reply, Context> & { readonly route?: Where },
  ): typeof declaration & { readonly route: Where }
}

/** The functions with which a group declares its calls. They only infer types. */
export function declarersFor<Context, Route = never>(): Declarers<Context, Route> {
  return {
    command: (type, declaration) => ({ type, ...declaration }) as never,
    query: (declaration) => declaration as never,
  }
}

export type AnyCommand<Context = never, Reply = unknown> = Omit<
  CommandDeclaration<never, unknown, Reply, Context>,
  'shape' | 'reply'
> & {
  /** Its name in the log. It never changes. */
  readonly type: string
  readonly shape: Shape<object, Context>
  readonly reply: (value: never, replayed: boolean, context: Context) => Reply
}

export type AnyQuery<Context = never, Reply = unknown> = Omit<
  QueryDeclaration<never, Reply, Context>,
  'shape'
> & { readonly shape: Shape<unknown, Context> }

export type Calls<Context = never> = Readonly<
  Record<string, AnyCommand<Context> | AnyQuery<Context>>
>

/** What stands in the log for a declaration. For several, the union. */
export type CommandOf<Declaration> = Declaration extends {
  readonly type: infer Type extends string
  readonly apply: (command: infer Fields, ...others: never[]) => unknown
}
  ? { readonly type: Type } & Fields
  : never

/** The value that a command has when it succeeds. */
export type ValueOf<Declaration> = Declaration extends {
  readonly apply: (...given: never[]) => Promise<Outcome<infer Value>>
}
  ? Value
  : never

/** Turns a request into the command, with its type, or into the fields of the query. */
export function shapeOf<Context>(
  call: AnyCommand<Context> | AnyQuery<Context>,
  context: Context,
): z.ZodType {
  const shape = typeof call.shape === 'function' ? call.shape(context) : call.shape
  if (!('type' in call)) return shape
  return shape.transform((fields) => ({ type: call.type, ...(fields as object) }))
}

/** What an Application needs of the commands. */
export type Dispatch<Command> = {
  /** In two round trips. It may miss rows: those are loaded when a command asks for them. */
  prefetch(commands: readonly Command[], tables: TableSession): Promise<void>
  apply(command: Command, tables: TableSession, groupTimeMs: number): Promise<Outcome<unknown>>
  mayRefuse(command: Command): boolean
  readonly refusableTypes: readonly string[]
  /** Refuses the commands that the group's version cannot take, by translating them to nothing. */
  readonly gate: readonly Translation<Command>[]
}

/** `services`: the calls of each gRPC service of the group. */
export function dispatchTo<Command extends { readonly type: string }>(
  ...services: readonly Calls[]
): Dispatch<Command> {
  const byType = new Map<string, AnyCommand>()
  for (const call of services.flatMap((calls) => Object.values(calls))) {
    if (!('type' in call)) continue
    assert((byType.get(call.type) ?? call) === call, `one command has the type ${call.type}`)
    byType.set(call.type, call)
  }
  const declared = ({ type }: Command): AnyCommand => {
    const found = byType.get(type)
    assert(found !== undefined, `a known type of command: ${type}`)
    return found
  }
  // TypeScript cannot see that a command belongs to the declaration of its type.
  return {
    apply: (command, tables, nowMs) => declared(command).apply(command as never, tables, nowMs),
    async prefetch(commands, tables) {
      for (const round of ['prefetch', 'prefetchFound'] as const) {
        const keys = new RowKeys()
        for (const one of commands)
          await byType.get(one.type)?.[round]?.(one as never, keys, tables)
        await keys.load(tables)
      }
    },
    mayRefuse(command) {
      // An unknown type means that this build is too old.
      const { mustApply = false } = byType.get(command.type) ?? { mustApply: true }
      return !(typeof mustApply === 'function' ? mustApply(command as never) : mustApply)
    },
    refusableTypes: [...byType.values()].flatMap((one) => (one.mustApply === true ? [] : one.type)),
    gate: upgradeGate([...byType.values()], stateVersion),
  }
}

/** `programVersion`: the data version of this program. */
export function upgradeGate<Command extends { readonly type: string }>(
  commands: readonly AnyCommand[],
  programVersion: number,
): Translation<Command>[] {
  // A group from before the latest release would apply new commands under its old rules.
  const gate: Translation<Command>[] = [{ from: oldestRolling, back: () => undefined }]
  for (const { type, since } of commands) {
    if (since === undefined) continue
    const from = versionOf[since]
    assert(from <= programVersion, `stateVersion is raised for ${type}`)
    gate.push({ from, back: (command) => (command.type === type ? undefined : command) })
  }
  return gate
}
