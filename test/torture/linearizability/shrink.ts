/**
 * Cuts a history that is not linearizable down to the few operations that show it. Each cut leaves
 * a linearizable history linearizable, so what remains is still a proof.
 */
import { check, type Model, type Operation } from './checker.ts'

export type ShrinkableModel<State, Input, Output> = Model<State, Input, Output> & {
  /** Whether it leaves every state as it is, given this output. */
  changesNothing(input: Input, output: Output | undefined): boolean
  /** The whole state after the operation, if its output shows it. */
  stateAfter(input: Input, output: Output): State | undefined
}

/** In the order of their calls. Without any one of its reads, the result would be linearizable. */
export function shrink<State, Input, Output>(
  model: ShrinkableModel<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
): Operation<Input, Output>[] {
  type History = readonly Operation<Input, Output>[]
  const isWrong = (some: History, initial: State): boolean =>
    check({ ...model, initial }, some) === 'not linearizable'
  const matters = ({ input, answer }: Operation<Input, Output>): boolean =>
    answer !== undefined || !model.changesNothing(input, undefined)

  // 1. The end: the first answer that cannot be explained.
  const ends = history.flatMap(({ answer }) => answer?.atMs ?? []).sort((a, b) => a - b)
  const endMs = firstWhere(ends, (atMs) => isWrong(asOf(history, atMs), model.initial))
  let rest: History = asOf(history, endMs).filter(matters)

  // 2. The beginning: the latest answer that shows the whole state, and is still contradicted.
  let initial = model.initial
  let start: History = []
  for (const one of rest.toSorted((a, b) => b.fromMs - a.fromMs)) {
    const state = one.answer && model.stateAfter(one.input, one.answer.output)
    if (state === undefined) continue
    const later = after(rest, one).filter(matters)
    if (!isWrong(later, state)) continue
    ;[start, initial, rest] = [[one], state, later]
    break
  }

  // 3. In between: reads and refusals. Writes must stay, because later answers depend on them.
  for (const one of rest) {
    if (!model.changesNothing(one.input, one.answer?.output)) continue
    const fewer = rest.filter((other) => other !== one)
    if (isWrong(fewer, initial)) rest = fewer
  }
  // The reader gets what was recorded, also where the proof has not needed the answer.
  const isKept = (one: Operation<Input, Output>): boolean =>
    [...start, ...rest].some(({ fromMs, client }) => fromMs === one.fromMs && client === one.client)
  return history.filter(isKept).sort((a, b) => a.fromMs - b.fromMs)
}

/** What was known at that moment. */
function asOf<Input, Output>(history: readonly Operation<Input, Output>[], atMs: number) {
  return history
    .filter(({ fromMs }) => fromMs <= atMs)
    .map((one) => (one.answer && one.answer.atMs > atMs ? { ...one, answer: undefined } : one))
}

/** What may come after `first` in the order. Those that may also come before it become unknown. */
function after<Input, Output>(
  history: readonly Operation<Input, Output>[],
  first: Operation<Input, Output>,
) {
  const firstEndMs = first.answer?.atMs ?? Infinity
  return history
    .filter((one) => one !== first && (one.answer?.atMs ?? Infinity) >= first.fromMs)
    .map((one) => (one.fromMs > firstEndMs ? one : { ...one, answer: undefined }))
}

/** Binary search. The last value passes the test, and so do all after the first one that does. */
function firstWhere(values: readonly number[], passes: (value: number) => boolean): number {
  let [low, high] = [0, values.length - 1]
  while (low < high) {
    const middle = (low + high) >> 1
    if (passes(values[middle] as number)) high = middle
    else low = middle + 1
  }
  return values[low] ?? Infinity
}
