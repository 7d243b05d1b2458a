/** The rows of `./agora bench features`. Each measures something, and checks its work. */
import type { Scope } from '../benchmark.ts'
import type { Size } from '../history/fill.ts'

/** One column of the report. Features get this, or a `Market`, which has it too. */
export type Side = {
  readonly isLarge: boolean
  readonly size: Size
  /** How long a load is measured. */
  readonly loadMs: number
  readonly basePort: number
  readonly scope: Scope
  /** For files. It is removed at the end of the scope. */
  readonly folder: string
  /** Notes that a figure is beyond its bound. The benchmark goes on, and fails at its end. */
  readonly miss: (what: string) => void
}

/** By their titles, which name the unit. */
export type Figures = Readonly<Record<string, number>>

export type Row = {
  readonly title: string
  /** It takes long, or cannot be repeated. */
  readonly isOnce?: boolean
  /** Resolves with milliseconds, or with several figures. Rejects if the work was not done. */
  readonly measure: () => Promise<number | Figures>
}

/** `isDone` looks at the result, because an error or an empty answer would be quick. */
export function timed<Result>(
  title: string,
  call: () => Promise<Result>,
  isDone: (result: Result) => boolean,
): Row {
  return timedAfter(async () => undefined, title, call, isDone)
}

/** `prepare` runs before each call, and is not timed. */
export function timedAfter<Prepared, Result>(
  prepare: () => Promise<Prepared>,
  title: string,
  call: (prepared: Prepared) => Promise<Result>,
  isDone: (result: Result) => boolean,
): Row {
  const measure = async (): Promise<number> => {
    const prepared = await prepare()
    const { result, tookMs } = await stopwatch(() => call(prepared))
    check(isDone(result), result)
    return tookMs
  }
  return { title, measure }
}

export const once = (row: Row): Row => ({ ...row, isOnce: true })

/** A row that runs once, and takes its own figures. It must `check` its work. */
export const measured = (title: string, measure: () => Promise<Figures>): Row =>
  once({ title, measure })

export async function stopwatch<Result>(
  call: () => Promise<Result>,
): Promise<{ readonly result: Result; readonly tookMs: number }> {
  const startedAtMs = performance.now()
  const result = await call()
  return { result, tookMs: performance.now() - startedAtMs }
}

export function check(isDone: boolean, result: unknown): void {
  if (!isDone) throw new Error(`The work was not done: ${JSON.stringify(result)?.slice(0, 400)}`)
}

/** For `isDone`: the page has so many entries. */
export const hasItems =
  (count: number) =>
  ({ items }: { readonly items: readonly unknown[] }): boolean =>
    items.length === count
