/** The typed client of a group: one method for each rpc, at whichever replica answers. */
import type { ServiceDefinition } from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { realClocks } from '../../platform/moment.ts'
import type { MethodName } from '../../platform/rpc/proto.ts'
import {
  createReplicaClient,
  needsNoMajority,
  type ReplicaClientOptions,
  type Served,
} from '../../platform/rpc/replica-client.ts'
import { OlderReads } from './older-reads.ts'

type CallOptions = { readonly deadline: Deadline }

type Rpc<Method> =
  Method extends MethodDefinition<infer Request, infer _Sent, infer _Received, infer Reply>
    ? (request: Request, options: CallOptions) => Promise<Reply>
    : never

/**
 * createAccount, getCart, … If a replica fails, the call is repeated at another one until the
 * deadline: writes carry request ids, so that is safe. Rejects with an AppError, which is definite
 * only if no attempt can have had an effect.
 */
export type GroupClient<Definition> = {
  readonly [Name in MethodName<Definition> as Uncapitalize<Name>]: Rpc<Definition[Name]>
} & {
  /** Closes all connections. Calls under way fail. */
  close(): void
}

export type GroupClientOptions = Pick<
  ReplicaClientOptions<ServiceDefinition>,
  'members' | 'secret' | 'logger' | 'dataDir' | 'groupName'
> & {
  /** Without it, the client calls the group whatever marketplace that belongs to. */
  readonly gate?: PartsGate | undefined
}

/** Knows whether a group belongs to the other parts of its marketplace (roles/parts/watch.ts). */
export type PartsGate = {
  /**
   * The value for `Deadline.expects`, or an empty one. It waits for it only if the call needs the
   * group's majority anyway. Throws or rejects with UNAVAILABLE if the part must not be used.
   */
  expectationFor(call: GatedCall, deadline: Deadline): string | Promise<string>
  /** A part has refused what a call expected of it. Resolves when the parts are compared again. */
  doubt(deadline: Deadline): Promise<void>
}

export type GatedCall = { readonly part: string; readonly rpc: string; readonly isLocal: boolean }

/** `getCart` for `GetCart`. */
export const methodNameOf = (rpc: string): string => rpc.charAt(0).toLowerCase() + rpc.slice(1)

export function createGroupClient<Definition extends ServiceDefinition>(
  serviceDefinition: Definition,
  options: GroupClientOptions & { readonly group: string; readonly longPollMs?: number },
): GroupClient<Definition> & Served {
  const client = createReplicaClient<ServiceDefinition>({ ...options, serviceDefinition })
  const olderReads = new OlderReads(realClocks)
  const { gate, groupName: part = options.group } = options
  const send = (rpc: string, request: never, deadline: Deadline): Promise<unknown> => {
    const call = (by: Deadline) =>
      client.call(rpc as never, request, { deadline: by, idempotent: true })
    return deadline.older ? olderReads.run(call, deadline, deadline.older) : call(deadline)
  }
  const sendGated = async (rpc: string, request: never, deadline: Deadline): Promise<unknown> => {
    const call = { part, rpc, isLocal: needsNoMajority(rpc, request, deadline) }
    const expected = gate?.expectationFor(call, deadline)
    const expects = expected instanceof Promise ? await expected : expected
    try {
      return await send(rpc, request, { ...deadline, expects })
    } catch (error) {
      if (!(error instanceof AppError && error.details.isOtherPart)) throw error
      // A server that was idle during a restore learns the marketplace's new id only now.
      await gate?.doubt(deadline)
      const renewed = await gate?.expectationFor(call, deadline)
      if (renewed === expects) throw error
      return await send(rpc, request, { ...deadline, expects: renewed })
    }
  }
  const rpcs = Object.keys(serviceDefinition).map((name) => [
    methodNameOf(name),
    // GroupClient gives each method its real type.
    (request: never, { deadline }: CallOptions) =>
      (gate ? sendGated : send)(name, request, deadline),
  ])
  const { sinceServedMs, close } = client
  return { ...Object.fromEntries(rpcs), sinceServedMs, close }
}
