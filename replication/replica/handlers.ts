/** Makes a gRPC service of the calls that a group has declared (declarations.ts). */
import type { ServiceDefinition } from '@grpc/grpc-js'
import type { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { awaitsUpgrade } from '../../common/errors.ts'
import { roles } from '../../platform/secrets/cluster-secret.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import type { MethodName } from '../../platform/rpc/proto.ts'
import type { VersionedMethod } from '../../platform/rpc/since.ts'
import { unary } from '../../platform/rpc/unary.ts'
import { readCall, writeCall } from './write-and-read.ts'
import type { CostlyCalls } from './costly-calls.ts'
import { CostlyWrites } from './costly-writes.ts'
import { type AnyCommand, type AnyQuery, type Calls, shapeOf } from './declarations.ts'
import { methodNameOf } from './group-client.ts'
import type { ServiceContext } from './plan.ts'
import type { Parser } from './requests.ts'
import { statusReply } from './status.ts'

type ReplyOf<Method> = Method extends { responseSerialize(reply: infer Reply): unknown }
  ? Reply
  : never

/** A declaration for each rpc, whose reply fits the .proto file. */
type CallsOf<Definition, Context> = {
  readonly [Name in Exclude<MethodName<Definition>, 'GetStatus'> as Uncapitalize<Name>]:
    | AnyCommand<Context, ReplyOf<Definition[Name]>>
    | AnyQuery<Context, ReplyOf<Definition[Name]>>
}

export type Serving<Body extends { readonly type: string }, Context> = {
  readonly replica: ServiceContext<Body>
  /** For shapes, replies and answers. */
  readonly context: Context
  /** Needed if a query is costly. */
  readonly costlyReads?: CostlyCalls
}

/** `GetStatus` needs no declaration: every group answers it alike, to everybody. */
export function serviceOf<
  Definition extends ServiceDefinition,
  Body extends { readonly type: string },
  Context,
>(
  definition: Definition,
  declared: NoInfer<CallsOf<Definition, Context>>,
  { replica, context, costlyReads }: Serving<Body, Context>,
): RpcService {
  const calls = declared as Calls<Context>
  const costlyWrites = new CostlyWrites()
  const methodOf = (name: string) => {
    if (name === 'GetStatus') {
      const status = (request: { readonly metrics: boolean }) => statusReply(replica, request)
      return { name, callers: roles, handler: unary(status, replica) }
    }
    const call = calls[methodNameOf(name)]
    assert(call !== undefined, `the rpc ${name} is declared`)
    assert(!('isCostly' in call) || costlyReads !== undefined, `${name} has costlyReads`)
    const { since } = definition[name] as VersionedMethod
    // Shapes are expensive to make, and many calls never come.
    let made: z.ZodType | undefined
    const shape: Parser<unknown> = {
      safeParse(request) {
        // A client that was generated from the .proto file does not name the version in the path.
        if (since !== undefined && since(request) > replica.groupVersion()) throw awaitsUpgrade()
        made ??= shapeOf(call, context)
        return made.safeParse(request)
      },
    }
    const { submitWith } = call as AnyCommand<Context>
    const handler =
      'type' in call
        ? writeCall(
            replica,
            shape as Parser<Body>,
            (value: never, replayed) => call.reply(value, replayed, context),
            call,
            costlyWrites,
            submitWith && ((submission) => submitWith(submission as never, context)),
          )
        : readCall(
            replica,
            shape as Parser<never>,
            (source, request) => call.answer(request, source, context),
            call.isCostly && costlyReads,
          )
    return { name, callers: call.callers, handler }
  }
  const methods = Object.keys(definition).map(methodOf)
  for (const name of Object.keys(calls)) {
    const hasRpc = methods.some((method) => methodNameOf(method.name) === name)
    assert(hasRpc, `the .proto file has an rpc for ${name}`)
  }
  return {
    definition,
    implementation: Object.fromEntries(methods.map(({ name, handler }) => [name, handler])),
    callers: [],
    callersOf: Object.fromEntries(methods.map(({ name, callers }) => [name, callers])),
  }
}
