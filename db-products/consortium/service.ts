/** The service of consortium.proto: the command or query for each call. */
import { z } from 'zod'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import { readCall, writeCall } from '../../replication/replica/calls.ts'
import type { ServiceContext } from '../../replication/replica/plan.ts'
import type { ProductsCommand } from '../calls.ts'
import { consortiumDefinition, rpcNameOf } from './books.ts'
import { consortiumCommands } from './fields.ts'
import { consortiumQueries } from './queries.ts'

function fromJson<Parsed>(shape: z.ZodType<Parsed>): z.ZodType<Parsed> {
  const parse = ({ json }: { readonly json: string }): unknown => {
    try {
      return JSON.parse(json)
    } catch {
      return undefined
    }
  }
  return z.object({ json: z.string() }).transform(parse).pipe(shape)
}

const asJson = (value: unknown) => ({ json: JSON.stringify(value) })

export function consortiumService(context: ServiceContext<ProductsCommand>): RpcService {
  const writes = Object.entries(consortiumCommands).map(([name, shape]) => [
    rpcNameOf(name),
    writeCall(context, fromJson<ProductsCommand>(shape), asJson),
  ])
  const reads = Object.entries(consortiumQueries).map(([name, { shape, answer }]) => [
    rpcNameOf(name),
    // Each shape belongs to its own answer, which TypeScript cannot see here.
    readCall(context, fromJson<unknown>(shape), async (source, asked) =>
      asJson(await answer(source, asked as never, context.groupTimeMs())),
    ),
  ])
  return {
    definition: consortiumDefinition(),
    implementation: Object.fromEntries([...writes, ...reads]),
    callers: ['buyers'],
    callersOf: { Revoke: [] },
  }
}
