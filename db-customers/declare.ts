/**
 * How the customers group declares its calls. replication/replica/declarations.ts has the parts,
 * and screening/calls.ts is a short example.
 */
import type { CommandDeclaration, QueryDeclaration } from '../replication/replica/declarations.ts'

export type Context = {
  /** Group time at this replica, Unix ms. */
  groupTimeMs(): number
}

/** `type` is its name in the log. */
export function command<const Type extends string, Fields extends object, Value, Reply>(
  type: Type,
  declaration: CommandDeclaration<Fields, Value, Reply, Context>,
): { readonly type: Type } & CommandDeclaration<Fields, Value, Reply, Context> {
  return { type, ...declaration }
}

export function query<Fields, Reply>(
  declaration: QueryDeclaration<Fields, Reply, Context>,
): QueryDeclaration<Fields, Reply, Context> {
  return declaration
}
