/** The typed client of a group: one method for each rpc, at whichever replica answers. */
import type { ServiceDefinition } from '@grpc/grpc-js'
import type { MethodDefinition } from '@grpc/proto-loader'
import type { Deadline } from '../../common/deadline.ts'
import { realClocks } from '../../platform/moment.ts'
import type { MethodName } from '../../platform/rpc/proto.ts'
import {
  createReplicaClient,
  type ReplicaClientOptions,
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
>

/** `getCart` for `GetCart`. */
export const methodNameOf = (rpc: string): string => rpc.charAt(0).toLowerCase() + rpc.slice(1)

export function createGroupClient<Definition extends ServiceDefinition>(
  serviceDefinition: Definition,
  options: GroupClientOptions & { readonly group: string; readonly longPollMs?: number },
): GroupClient<Definition> {
  const client = createReplicaClient<ServiceDefinition>({ ...options, serviceDefinition })
  const olderReads = new OlderReads(realClocks)
  const rpcs = Object.keys(serviceDefinition).map((name) => [
    methodNameOf(name),
    // GroupClient gives each method its real type.
    (request: never, { deadline }: CallOptions) => {
      const call = (by: Deadline) =>
        client.call(name as never, request, { deadline: by, idempotent: true })
      return deadline.older ? olderReads.run(call, deadline, deadline.older) : call(deadline)
    },
  ])
  return { ...Object.fromEntries(rpcs), close: () => client.close() }
}
