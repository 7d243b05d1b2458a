/**
 * How the products group declares its calls: with the parts in replication/replica/declarations.ts,
 * and with a route. votes/calls.ts is a short example.
 */
import type { CommandDeclaration, QueryDeclaration } from '../replication/replica/declarations.ts'
import type { Route } from './groups/route.ts'
import type { IndexFollower } from './search/follower.ts'

/** What shapes, replies and answers know besides the rows. Effects must do without it. */
export type Context = {
  /** Of all prices. The rows hold only amounts. */
  readonly currency: string
  /** Group time at this replica, Unix ms. */
  groupTimeMs(): number
  readonly follower: IndexFollower
}

/**
 * `type` is its name in the log. Without the default for `Fields`, TypeScript would refuse a named
 * function next to an inline shape, because it checks the former first.
 */
export function command<
  const Type extends string,
  Where extends Route,
  Reply,
  Value,
  Fields extends object = never,
>(
  type: Type,
  declaration: CommandDeclaration<Fields, Value, Reply, Context> & { readonly route: Where },
): { readonly type: Type } & typeof declaration {
  return { type, ...declaration }
}

export function query<Where extends Route, Reply, Fields = never>(
  declaration: QueryDeclaration<Fields, Reply, Context> & { readonly route: Where },
): typeof declaration {
  return declaration
}
