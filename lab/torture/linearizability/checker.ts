/**
 * Decides whether a history is linearizable: whether there is an order of its operations that keeps
 * real time, and in which a sequential model gives every answer that was seen. It imports nothing.
 *
 * The search is that of Wing and Gong ("Testing and verifying concurrent objects", 1993). It
 * remembers where it has been, as in Lowe's "Testing for linearizability" (2017). Give it one key
 * at a time: a history is linearizable if that of each key is (Herlihy and Wing, 1990).
 */

export type Operation<Input, Output> = {
  readonly client: string
  readonly input: Input
  readonly fromMs: number
  /** Undefined: the outcome is unknown. It may take effect at any later time, or never. */
  readonly answer: { readonly output: Output; readonly atMs: number } | undefined
}

export type Model<State, Input, Output> = {
  readonly initial: State
  /** The next state. Undefined if the operation cannot have this output in this state. */
  step(state: State, input: Input, output: Output | undefined): State | undefined
  /** The same text for equal states, and only for these. */
  describe(state: State): string
}

/** `undecided`: the search was given up. The problem is NP-complete. */
export type Verdict = 'linearizable' | 'not linearizable' | 'undecided'

/** The call or the answer of an operation, in a list that is ordered by time. */
type Event = {
  readonly operation: number
  readonly isCall: boolean
  readonly atMs: number
  answer?: Event | undefined
  before?: Event | undefined
  after?: Event | undefined
}

export function check<State, Input, Output>(
  model: Model<State, Input, Output>,
  history: readonly Operation<Input, Output>[],
  { visitedMax = 3_000_000 } = {},
): Verdict {
  const head = linkEvents(history)
  /** The operations that have their place in the order, each with the state before it. */
  const placed: { readonly call: Event; readonly state: State }[] = []
  let placedBits = 0n
  const visited = new Set<string>()
  let state = model.initial
  let event = head.after
  // At the end of the list no answer is left. The remaining operations have never taken effect.
  while (event !== undefined) {
    if (!event.isCall) {
      // This operation has ended without a place, so an earlier choice was wrong.
      const last = placed.pop()
      if (last === undefined) return 'not linearizable'
      state = last.state
      placedBits ^= bitOf(last.call)
      putBack(last.call)
      event = last.call.after
      continue
    }
    const { input, answer } = history[event.operation] as Operation<Input, Output>
    const next = model.step(state, input, answer?.output)
    const text = next === undefined ? '' : model.describe(next)
    // An unknown operation that changes nothing need not have happened.
    const isUseful = next !== undefined && (answer !== undefined || text !== model.describe(state))
    const configuration = isUseful ? `${(placedBits | bitOf(event)).toString(32)} ${text}` : ''
    if (!isUseful || visited.has(configuration)) {
      event = event.after
      continue
    }
    if (visited.add(configuration).size > visitedMax) return 'undecided'
    placed.push({ call: event, state })
    placedBits |= bitOf(event)
    state = next
    takeOut(event)
    event = head.after
  }
  return 'linearizable'
}

const bitOf = ({ operation }: Event): bigint => 1n << BigInt(operation)

/** Returns the head of the list. Operations that meet in one moment count as concurrent. */
function linkEvents(history: readonly Operation<unknown, unknown>[]): Event {
  const events = history.flatMap(({ fromMs, answer }, operation): Event[] => {
    const end = answer && { operation, isCall: false, atMs: answer.atMs }
    return [{ operation, isCall: true, atMs: fromMs, answer: end }, ...(end ? [end] : [])]
  })
  events.sort((a, b) => a.atMs - b.atMs || Number(b.isCall) - Number(a.isCall))
  const head: Event = { operation: -1, isCall: true, atMs: 0 }
  let before = head
  for (const event of events) {
    before.after = event
    event.before = before
    before = event
  }
  return head
}

/** The events keep their own links, so that they can be put back in reverse order. */
function takeOut(call: Event): void {
  for (const event of [call, call.answer]) {
    if (event?.before) event.before.after = event.after
    if (event?.after) event.after.before = event.before
  }
}

function putBack(call: Event): void {
  for (const event of [call.answer, call]) {
    if (event?.before) event.before.after = event
    if (event?.after) event.after.before = event
  }
}
