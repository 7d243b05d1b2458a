/** One item, cart or session with all operations on it. Its history is checked by itself. */
import { randomUUID } from 'node:crypto'
import type { Finding } from '../checks/check.ts'
import { check, type Operation } from '../linearizability/checker.ts'
import { type ShrinkableModel, shrink } from '../linearizability/shrink.ts'
import type { Attempt, History } from './history.ts'

type Input = { readonly do: string }

export type Request<In, Out> = {
  readonly client: string
  readonly input: In
  readonly attempt: Attempt<Out>
  /** The output that a refusal stands for. Undefined: it says nothing about this key. */
  readonly refused: (code: string) => Out | undefined
  /** Leaves the outcome unknown if the first attempt fails. */
  readonly givesUp: boolean
}

/** Each unknown write may double the checker's work, so keys are replaced early. */
const limits = { operations: 200, unknownWrites: 6 }

export class Key<State, In extends Input, Out> {
  readonly kind: string
  readonly id: string
  readonly operations: Operation<In, Out>[] = []
  /** When the latest operation with a known outcome began. */
  usedAtMs = performance.now()
  readonly #model: ShrinkableModel<State, In, Out>
  #unknownWrites = 0
  #isChecked = true

  constructor(kind: string, id: string, model: ShrinkableModel<State, In, Out>) {
    this.kind = kind
    this.id = id
    this.#model = model
  }

  get isUsedUp(): boolean {
    return (
      this.operations.length >= limits.operations || this.#unknownWrites >= limits.unknownWrites
    )
  }

  add(operation: Operation<In, Out>): void {
    this.operations.push(operation)
    this.#isChecked = false
  }

  /** All attempts with one idempotency key are one operation. */
  async perform(history: History, request: Request<In, Out>) {
    const { client, input, attempt, refused, givesUp } = request
    const options = { about: `${this.id} ${JSON.stringify(input)}`, idempotencyKey: randomUUID() }
    // Others can see its effect before it is answered. Until then it counts as unknown.
    let place = -1
    const started: Attempt<Out> = (key) => {
      if (place < 0) {
        place = this.operations.length
        this.add({ client, input, fromMs: performance.now(), answer: undefined })
      }
      return attempt(key)
    }
    const what = `${this.kind}: ${input.do}`
    const called = await history[givesUp ? 'callOnce' : 'call'](what, started, options)
    const outcome = called?.outcome
    const output = outcome && (outcome.ok ? outcome.value : refused(outcome.code))
    const begun = this.operations[place] as Operation<In, Out>
    if (called === undefined || output === undefined) {
      if (!this.#model.changesNothing(input, undefined)) this.#unknownWrites += 1
      return { operation: begun, ...options }
    }
    const operation = { ...begun, answer: { output, atMs: called.returnedAtMs } }
    this.operations[place] = operation
    this.usedAtMs = Math.max(this.usedAtMs, begun.fromMs)
    this.#isChecked = false
    return { operation, ...options }
  }

  /** Looks only if something has happened since it last found nothing. */
  findings(): Finding[] {
    if (this.#isChecked) return []
    const verdict = check(this.#model, this.operations)
    this.#isChecked = verdict === 'linearizable'
    if (verdict === 'linearizable') return []
    const name = `${this.kind} ${this.id}`
    if (verdict === 'undecided') return [{ text: `The checker cannot decide about ${name}.` }]
    const shown = shrink(this.#model, this.operations)
    const among = `${shown.length} of its ${this.operations.length} operations`
    const text = `No order explains what clients saw of ${name}. ${among} show it.`
    return [{ text, history: shown.map(lineOf) }]
  }
}

/** For whoever only checks keys. */
export type AnyKey = Pick<Key<unknown, Input, unknown>, 'findings' | 'kind' | 'id'> & {
  readonly operations: readonly unknown[]
}

export function lineOf({ client, input, fromMs, answer }: Operation<Input, unknown>) {
  const { do: verb, ...details } = input
  const fields = (value: unknown): string =>
    typeof value === 'string'
      ? value
      : JSON.stringify(value).replace(/"/g, '').replace(/[:,]/g, '$& ')
  const description = Object.keys(details).length === 0 ? verb : `${verb} ${fields(details)}`
  const text = `${client}: ${description} → ${answer === undefined ? 'unknown' : fields(answer.output)}`
  return { fromMs, untilMs: answer?.atMs, text }
}
