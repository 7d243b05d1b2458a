/** Runs commands with --json, as a script would, and notes the keys of what they print. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'

// biome-ignore lint/suspicious/noExplicitAny: the shape of the output is what is being found out.
export type Output = any

/** Runs `command` with `words`. Resolves with its last result, or `{}` if it has failed. */
export type Run = (command: string, ...words: readonly unknown[]) => Promise<Output>

const patienceMs = 120_000

/** `.items[].price.amount` */
function keysOf(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(keysOf).map((path) => `[]${path}`)
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([key, inner]) =>
    ['', ...keysOf(inner)].map((path) => `.${key}${path}`),
  )
}

export class Shell {
  /** `seller item`, `seller item: .price.amount` */
  readonly facts: string[] = []
  /** The latest result of each command. */
  readonly latest: Record<string, Output> = {}
  /** After a failure the next command runs, because an older release does not have them all. */
  readonly failures: string[] = []
  readonly #launcher: string
  readonly #environment: NodeJS.ProcessEnv
  readonly #stops: (() => Promise<unknown>)[] = []

  constructor(launcher: string, environment: NodeJS.ProcessEnv) {
    this.#launcher = launcher
    this.#environment = environment
  }

  note(command: string, result: unknown): void {
    this.latest[command] = result
    this.facts.push(command, ...new Set(keysOf(result).map((path) => `${command}: ${path}`)))
  }

  #start(words: readonly unknown[], enough?: RegExp) {
    const argv = [this.#launcher, ...words.map(String)]
    const child = spawn(process.execPath, argv, { env: this.#environment })
    const closed = once(child, 'close')
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
    let said = ''
    child.stderr.on('data', (text) => {
      said = `${said}${text}`.slice(-300)
      if (enough?.test(said)) child.kill()
    })
    child.stdin.on('error', () => undefined) // It has ended, and so gives no results.
    const stop = async (): Promise<void> => {
      child.kill()
      await closed
    }
    this.#stops.push(stop)
    /** The results up to the line that is `last`, or to the end. */
    const read = async (last?: RegExp): Promise<Output[]> => {
      const results: Output[] = []
      for (let line = await lines.next(); !line.done; line = await lines.next()) {
        if (/^[[{]/.test(line.value)) results.push(JSON.parse(line.value))
        if (last?.test(line.value)) break
      }
      return results
    }
    /** What it has said since the last time. */
    const takeSaid = (): string => {
      const text = said
      said = ''
      return text.trim()
    }
    return { stdin: child.stdin, read, stop, said: takeSaid }
  }

  /** Runs `agora` with these words. It is stopped if it says something that matches `enough`. */
  async run(command: string, words: readonly unknown[], enough?: RegExp): Promise<Output> {
    const { stdin, read, stop, said } = this.#start(words, enough)
    stdin.end()
    const results = await read()
    await stop()
    return this.#take(command, results, said())
  }

  /** One process for all commands of a role, which costs far less. */
  prompt(role: string, ...flags: readonly unknown[]): Run {
    const { stdin, read, said } = this.#start([role, ...flags, '--json'])
    return async (command, ...words) => {
      // The help marks the end of the results.
      stdin.write(`${command} ${words.map((word) => `'${word}'`).join(' ')}\nhelp\n`)
      return this.#take(`${role} ${command}`, await read(/^Usage:/), said())
    }
  }

  #take(command: string, results: readonly Output[], said: string): Output {
    const last = results.at(-1)
    // An error is a failure, unless it is about a purchase, which may wait for a review.
    if (last === undefined || (last.detail !== undefined && last.purchaseId === undefined)) {
      this.failures.push(`${command}: ${last?.detail ?? said}`)
      return {}
    }
    for (const result of results) this.note(command, result)
    return last
  }

  /** Repeats a command until it fails or its result is as wanted. Only that result is noted. */
  async until(run: () => Promise<Output>, isWanted: (result: Output) => unknown): Promise<Output> {
    const [failed, noted] = [this.failures.length, this.facts.length]
    for (const giveUpAtMs = performance.now() + patienceMs; ; await sleep(500)) {
      const result = await run()
      if (this.failures.length > failed || isWanted(result)) return result
      this.facts.length = noted
      if (performance.now() > giveUpAtMs) throw new Error(`Waited in vain for ${isWanted}`)
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()))
  }
}
