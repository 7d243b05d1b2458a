/**
 * Cuts a history that is not linearizable down to the few operations that show it. No cut can
 * create a violation, so what remains is still a proof.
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
  /** Without its answer. If it has changed nothing, it is then of no interest at all. */
  const forget = (one: Operation<Input, Output>): History =>
    model.changesNothing(one.input, one.answer?.output) ? [] : [{ ...one, answer: undefined }]
  /** What was known at that moment. */
  const asOf = (atMs: number): History =>
    history
      .filter(({ fromMs }) => fromMs <= atMs)
      .flatMap((one) => ((one.answer?.atMs ?? Infinity) <= atMs ? [one] : forget(one)))
  /** What may come after `first` in the order. Operations that overlap it lose their answers. */
  const after = (some: History, first: Operation<Input, Output>): History =>
    some
      .filter((one) => one !== first && (one.answer?.atMs ?? Infinity) >= first.fromMs)
      .flatMap((one) => (one.fromMs > (first.answer?.atMs ?? Infinity) ? [one] : forget(one)))

  // 1. The end: the first answer that cannot be explained.
  const ends = history.flatMap(({ answer }) => answer?.atMs ?? []).sort((a, b) => a - b)
  const endMs = firstWhere(ends, (atMs) => isWrong(asOf(atMs), model.initial))
  let rest = asOf(endMs)

  // 2. The beginning: the latest answer that shows the whole state, and is still contradicted.
  let initial = model.initial
  let start: History = []
  for (const one of rest.toSorted((a, b) => b.fromMs - a.fromMs)) {
    const state = one.answer && model.stateAfter(one.input, one.answer.output)
    if (state === undefined) continue
    const later = after(rest, one)
    if (!isWrong(later, state)) continue
    start = [one]
    initial = state
    rest = later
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
