/** The *books* of a products group: what it records about partners, as a typed client. */
import { randomUUID } from 'node:crypto'
import type { Deadline } from '../../common/deadline.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { GroupClient } from '../../replication/replica/group-client.ts'
import type { ValueOf } from '../application.ts'
import type { CommandName, CommandOf } from './fields.ts'
import type { ConsortiumDefinition } from './gen/index.ts'
import type { consortiumQueries } from './queries.ts'

export const consortiumProto = 'db-products/consortium/consortium.proto'

export function consortiumDefinition(): ConsortiumDefinition {
  return loadService<ConsortiumDefinition>(consortiumProto, 'agora.products.v1.Consortium')
}

export const rpcNameOf = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1)

type Queries = typeof consortiumQueries

export type Books = {
  write<Name extends CommandName>(
    name: Name,
    fields: Omit<CommandOf<Name>, 'type'>,
    deadline: Deadline,
  ): Promise<ValueOf<CommandOf<Name>>>
  /** `local`: it may be out of date. */
  read<Name extends keyof Queries>(
    name: Name,
    asked: Parameters<Queries[Name]['answer']>[1],
    deadline: Deadline,
    context?: { readonly local: boolean },
  ): Promise<Awaited<ReturnType<Queries[Name]['answer']>>>
}

export function booksOver(client: Omit<GroupClient<ConsortiumDefinition>, 'close'>): Books {
  return {
    async write(name, fields, deadline) {
      const request = { context: { requestId: randomUUID() }, json: JSON.stringify(fields) }
      return JSON.parse((await client[name](request, { deadline })).json)
    },
    async read(name, asked, deadline, context = { local: false }) {
      const request = { context, json: JSON.stringify(asked) }
      return JSON.parse((await client[name](request, { deadline })).json)
    },
  }
}
