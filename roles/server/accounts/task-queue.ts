/** Limits how many tasks run at the same time. */
import { AppError } from '../../../common/errors.ts'

type Turn = { readonly begin: () => void; readonly refuse: (error: AppError) => void }

/**
 * Runs up to `runningMax` tasks, keeps up to `waitingMax` more waiting, and refuses the rest. Owners
 * take turns, so nobody waits for all tasks of somebody else.
 */
export class TaskQueue {
  readonly #runningMax: number
  readonly #waitingMax: number
  /** By owner. The first one is next. Nobody has an empty list. */
  readonly #waiting = new Map<string, Turn[]>()
  #running = 0

  constructor(runningMax: number, waitingMax = 256) {
    this.#runningMax = runningMax
    this.#waitingMax = waitingMax
  }

  get isIdle(): boolean {
    return this.#running === 0
  }

  /** Rejects with OVERLOADED when too many tasks are waiting, and this owner has most of them. */
  async run<T>(task: () => Promise<T>, owner = ''): Promise<T> {
    if (this.#running < this.#runningMax) this.#running += 1
    // The task that ends hands its place over, so #running does not change.
    else await this.#turnOf(owner)
    try {
      return await task()
    } finally {
      const next = this.#takeNext()
      if (next === undefined) this.#running -= 1
      else next.begin()
    }
  }

  #turnOf(owner: string): Promise<void> {
    return new Promise((begin, refuse) => {
      const turns = this.#waiting.get(owner) ?? []
      turns.push({ begin, refuse })
      this.#waiting.set(owner, turns)
      const lists = [...this.#waiting.values()]
      if (lists.reduce((sum, { length }) => sum + length, 0) <= this.#waitingMax) return
      const longest = lists.reduce((a, b) => (b.length > a.length ? b : a), turns)
      longest.pop()?.refuse(new AppError('OVERLOADED'))
      if (turns.length === 0) this.#waiting.delete(owner)
    })
  }

  #takeNext(): Turn | undefined {
    const [first] = this.#waiting
    if (first === undefined) return undefined
    const [owner, turns] = first
    const next = turns.shift()
    // Behind the others.
    this.#waiting.delete(owner)
    if (turns.length > 0) this.#waiting.set(owner, turns)
    return next
  }
}

/**
 * Runs the tasks of each key one after the other. Tasks of different keys run at the same time.
 */
export class KeyedQueues {
  readonly #queues = new Map<string, TaskQueue>()

  async run<T>(key: string, task: () => Promise<T>): Promise<T> {
    const queue = this.#queues.getOrInsertComputed(key, () => new TaskQueue(1))
    try {
      return await queue.run(task)
    } finally {
      if (queue.isIdle) this.#queues.delete(key)
    }
  }
}
