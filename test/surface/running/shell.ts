/** Runs commands with --json, as a script would, and notes the keys of what they print. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { command as runHere, isOfficeCommand } from '../../e2e/commands.ts'
import { launcherOf } from '../read/checkout.ts'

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
  /** Those that have printed a result: `seller item` */
  readonly commands = new Set<string>()
  /** `seller item: .price.amount` */
  readonly facts: string[] = []
  /** After a failure the next command runs, so that one tour names them all. */
  readonly failures: string[] = []
  readonly #root: string
  readonly #environment: NodeJS.ProcessEnv
  readonly #stops: (() => Promise<unknown>)[] = []

  constructor(root: string, environment: NodeJS.ProcessEnv) {
    this.#root = root
    this.#environment = environment
  }

  note(command: string, result: unknown): void {
    this.commands.add(command)
    this.facts.push(...new Set(keysOf(result).map((path) => `${command}: ${path}`)))
  }

  #start(words: readonly unknown[], enough?: RegExp, settings: NodeJS.ProcessEnv = {}) {
    const argv = [launcherOf(this.#root), ...words.map(String)]
    const child = spawn(process.execPath, argv, { env: { ...this.#environment, ...settings } })
    const closed = once(child, 'close')
    const lines = createInterface(child.stdout)[Symbol.asyncIterator]()
    let said = ''
    child.stderr.on('data', (text) => {
      if (enough?.test(said + text)) child.kill()
      said = `${said}${text}`.slice(-300)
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
  async run(
    command: string,
    words: readonly unknown[],
    enough?: RegExp,
    settings?: NodeJS.ProcessEnv,
  ): Promise<Output> {
    const { stdin, read, stop, said } = this.#start(words, enough, settings)
    stdin.end()
    const results = await read()
    await stop()
    return this.#take(command, results, said())
  }

  /** Like `run`, for a command that has no result by then. */
  async interrupt(words: readonly unknown[], enough: RegExp): Promise<void> {
    await this.#start(words, enough).read()
  }

  /** The operator's commands. If they need no settings, most of ours run in this process. */
  operator(dataDir: string, settings?: NodeJS.ProcessEnv): Run {
    const cluster = { directory: new ClusterDirectory(dataDir) }
    return async (command, ...given) => {
      const [name = '', ...words] = [...command.split(' '), ...given.map(String), '--json']
      if (this.#root !== packageRoot || settings !== undefined || !isOfficeCommand(name)) {
        return await this.run(command, [name, ...words], undefined, {
          ...settings,
          DATA_DIR: dataDir,
        })
      }
      const { stdout, stderr } = await runHere(cluster, name, ...words)
      const results = stdout.match(/^[[{].*/gm) ?? []
      return this.#take(
        command,
        results.map((line) => JSON.parse(line)),
        stderr,
      )
    }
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
      if (performance.now() < giveUpAtMs) continue
      this.failures.push(`Waited in vain for ${isWanted}: ${JSON.stringify(result)}`)
      return result
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()))
  }
}
