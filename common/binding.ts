/**
 * What each part of a marketplace knows of the others (docs/internals/decisions/0075). The parts are
 * `customers`, `products`, `products2`, … and `ledger`.
 */

export const marketplacePattern = /^[0-9a-f]{12}$/

export type Reached = { readonly part: string; readonly progress: number }

export type Binding = {
  /** Empty: the part is not bound yet. */
  readonly marketplace: string
  /** The ids that the marketplace had before its restores, oldest first. */
  readonly former: readonly string[]
  /** A restore has filled it, and is not settled yet. */
  readonly isRestored: boolean
  /** Rises with what callers do, and never with time alone. */
  readonly progress: number
  /** The progress that it has recorded of other parts. */
  readonly reached: readonly Reached[]
}

export const unbound: Binding = {
  marketplace: '',
  former: [],
  isRestored: false,
  progress: 0,
  reached: [],
}

/** Undefined: it has never recorded that part. */
export function reachedBy(part: string, { reached }: Pick<Binding, 'reached'>): number | undefined {
  return reached.find((one) => one.part === part)?.progress
}

/** What a caller expects of a part, as it travels with a call. */
export function expectation(marketplace: string, progress: number): string {
  return `${marketplace}/${progress}`
}

export function meets(part: Pick<Binding, 'marketplace' | 'progress'>, expected: string): boolean {
  const slash = expected.indexOf('/')
  const isOurs = expected.slice(0, slash) === part.marketplace
  return isOurs && part.progress >= Number(expected.slice(slash + 1))
}
