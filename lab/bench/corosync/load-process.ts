/** Runs the program cpg-load beside one daemon and reads its measurements. */
import { type ChildProcess, type ChildProcessByStdio, spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Readable } from 'node:stream'
import { text } from 'node:stream/consumers'
import type { Recording } from '../measure.ts'

export class LoadProcess {
  readonly #child: ChildProcess
  readonly #output: Promise<string>

  constructor(run: { readonly command: string; readonly arguments: readonly string[] }) {
    const child = spawn(run.command, run.arguments, { stdio: ['ignore', 'pipe', 'pipe'] })
    this.#child = child
    this.#output = collect(child)
    // recording() reports a failure; without this it would also be an unhandled rejection.
    this.#output.catch(() => undefined)
  }

  /** Undefined when it does not run. */
  get pid(): number | undefined {
    return this.#child.exitCode === null ? this.#child.pid : undefined
  }

  stop(): void {
    this.#child.kill('SIGKILL')
  }

  /** Resolves when the program has ended. */
  async recording(operation: string): Promise<Recording> {
    const [elapsed = '0', ...latencies] = (await this.#output).trimEnd().split('\n')
    const latenciesMs = latencies.map((us) => Number(us) / 1_000)
    return {
      elapsedMs: Number(elapsed),
      latenciesMs: latenciesMs.length === 0 ? {} : { [operation]: latenciesMs },
      errors: {},
      longestGapMs: 0,
    }
  }
}

async function collect(child: ChildProcessByStdio<null, Readable, Readable>): Promise<string> {
  const [out, err, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  if (code === 0) return out
  throw new Error(`the load on corosync failed (${code}): ${err.trim()}`)
}
