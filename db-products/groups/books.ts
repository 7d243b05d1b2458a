/** The *books* of a products group: what it records about partners, as a typed client. */
import { randomUUID } from 'node:crypto'
import type { Deadline } from '../../common/deadline.ts'
import { assert } from '../../common/assert.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import type { ValueOf } from '../../replication/replica/declarations.ts'
import type { GroupClient } from '../../replication/replica/group-client.ts'
import type { consortiumCalls } from '../calls.ts'
import type { ConsortiumDefinition } from '../consortium/gen/index.ts'
import type { Json } from '../consortium/messages.ts'
import type { Roster, rosterCalls } from '../consortium/roster.ts'

export const consortiumProto = 'db-products/consortium/consortium.proto'

export function consortiumDefinition(): ConsortiumDefinition {
  return loadService<ConsortiumDefinition>(consortiumProto, 'agora.products.v1.Consortium')
}

type Calls = typeof consortiumCalls

/** The names of the calls of this kind. */
type NameOf<Kind> = { [Name in keyof Calls]: Calls[Name] extends Kind ? Name : never }[keyof Calls]
type JsonCommand = { readonly reply: (...given: never[]) => Json<unknown> }
type JsonQuery = { readonly answer: (...given: never[]) => Promise<Json<unknown>> }
type FoundBy<Query> = Query extends { answer(...given: never[]): Promise<Json<infer Found>> }
  ? Found
  : never

type Client = Omit<GroupClient<ConsortiumDefinition>, 'close'>

/** `write` and `read` make the calls that are JSON. */
export type Books = {
  write<Name extends NameOf<JsonCommand>>(
    name: Name,
    fields: Parameters<Calls[Name]['apply']>[0],
    deadline: Deadline,
  ): Promise<ValueOf<Calls[Name]>>
  /** `local`: it may be out of date. */
  read<Name extends NameOf<JsonQuery>>(
    name: Name,
    request: Parameters<Calls[Name]['answer']>[0],
    deadline: Deadline,
    context?: { readonly local: boolean },
  ): Promise<FoundBy<Calls[Name]>>
  readRoster(deadline: Deadline, context?: { readonly local: boolean }): Promise<Roster>
  changeRoster<Name extends keyof typeof rosterCalls>(
    name: Name,
    fields: Omit<Parameters<Client[Name]>[0], 'context'>,
    deadline: Deadline,
  ): Promise<void>
}

export function booksOver(client: Client): Books {
  return {
    async write(name, fields, deadline) {
      const request = { context: { requestId: randomUUID() }, json: JSON.stringify(fields) }
      return JSON.parse((await client[name](request, { deadline })).json)
    },
    async read(name, query, deadline, context = { local: false }) {
      const request = { context, json: JSON.stringify(query) }
      return JSON.parse((await client[name](request, { deadline })).json)
    },
    async readRoster(deadline, context = { local: false }) {
      const request = { context, json: JSON.stringify({ onlyRoster: true }) }
      const { roster } = await client.listPartners(request, { deadline })
      assert(roster !== null, 'a replica sends the roster with the partners')
      return roster
    },
    async changeRoster(name, fields, deadline) {
      await client[name]({ ...fields, context: { requestId: randomUUID() } }, { deadline })
    },
  }
}
