/** For the tests of calls: parses requests, and applies commands to tables in memory. */
import { expect } from 'vitest'
import type { z } from 'zod'
import type { Outcome } from '../common/errors.ts'
import { thrownBy } from '../platform/testing/errors.ts'
import {
  type AnyCommand,
  type AnyQuery,
  type CommandOf,
  shapeOf,
  type ValueOf,
} from '../replication/replica/declarations.ts'
import { withDeclaredRefusals } from '../replication/replica/declarations.fixture.ts'
import { parseRequest } from '../replication/replica/requests.ts'
import { MemoryTables } from '../replication/state-machine/memory-tables.fixture.ts'
import { applyInGroup } from './application.ts'
import { type CommandNamed, type productsCalls, type ProductsCommand, services } from './calls.ts'
import type { ItemReference } from './fields.ts'
import { items } from './items/tables.ts'

export const apply = withDeclaredRefusals(applyInGroup(1), ...services)

type Parsed<Call> = Call extends { answer(request: infer Fields, ...others: never[]): unknown }
  ? Fields
  : CommandOf<Call>

/** The command that a request becomes, or the fields of the query. */
export function parse<Call extends AnyCommand | AnyQuery>(
  call: Call,
  request: object,
): Parsed<Call> {
  const shape = shapeOf(call, { currency: 'USD' } as never)
  return parseRequest(shape as z.ZodType<Parsed<Call>>, request)
}

/** The error that `action` throws, as a code and the paths of its fields. */
export function refusalOf(action: () => unknown): { code: string; paths: string[] } {
  const { code, definite, fields } = thrownBy(action)
  expect(definite).toBe(true)
  return { code, paths: fields.map((field) => field.path) }
}

export const invalid = (...paths: string[]) => ({ code: 'INVALID_ARGUMENT', paths })

type DeclarationOf<Command extends ProductsCommand> = Extract<
  (typeof productsCalls)[keyof typeof productsCalls],
  Pick<Command, 'type'>
>
export type ReserveLine = CommandNamed<'reserve'>['lines'][number]

export const noon = 1_700_000_000_000
export const seller = 7
export const buyer = 4

export let tables: MemoryTables
export let clockMs: number

export function reset(): void {
  tables = new MemoryTables()
  clockMs = noon
}

/** For commands that use SQL. `answer` gives the rows that it finds. */
export function resetWith(answer: (sql: string) => Record<string, unknown>[]): void {
  tables = new MemoryTables((sql) => ({ rows: answer(sql) }))
  clockMs = noon
}

/** Applies at the next millisecond. A refusal must leave the tables as they were. */
export async function run<Command extends ProductsCommand>(
  command: Command,
): Promise<Outcome<ValueOf<DeclarationOf<Command>>>> {
  clockMs += 1
  const before = structuredClone(tables.contents())
  const outcome = await apply(command, tables, clockMs)
  if (!outcome.ok) expect(structuredClone(tables.contents())).toEqual(before)
  return outcome as Outcome<ValueOf<DeclarationOf<Command>>>
}

export async function putUp(
  change: Partial<CommandNamed<'createItem'>> = {},
): Promise<ItemReference> {
  const outcome = await run({
    type: 'createItem',
    sellerId: seller,
    name: 'Red shoe',
    category: 3,
    keywords: ['Shoe'],
    condition: 'used',
    price: 100,
    quantity: 5,
    ...change,
  })
  if (!outcome.ok) throw new Error(outcome.code)
  return { category: outcome.value.category, serial: outcome.value.serial }
}

export const rowOf = async (item: ItemReference) => {
  const row = await tables.get(items, { serial: item.serial })
  if (row === undefined) throw new Error('the item is gone')
  return row
}

export const line = (item: ItemReference, quantity = 1, ceiling = 100): ReserveLine => ({
  item,
  quantity,
  ceiling,
})

export const reserve = (purchaseId: string, lines: ReserveLine[], buyerId = buyer) =>
  run({ type: 'reserve', purchaseId, buyerId, currency: 'USD', lines })
export const confirm = (purchaseId: string) => run({ type: 'confirm', purchaseId })
export const release = (purchaseId: string) => run({ type: 'release', purchaseId })
