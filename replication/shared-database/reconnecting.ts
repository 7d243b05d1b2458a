/** Keeps a process connected to a database: opens a new connection when the present one is lost. */
import { setTimeout as sleep } from 'node:timers/promises'
import { anySignal } from '../../platform/abort.ts'
import { isPassing } from '../../platform/postgres/errors.ts'

/** What a connection must tell about itself. */
export type Losable = {
  /** Why it is lost. Undefined: it is not. */
  problem(): Error | undefined
  readonly lost: Promise<void>
  close(reason: Error): void
}

export type ReconnectingOptions<Connection extends Losable> = {
  /** When the signal aborts, rejects with what is wrong. */
  readonly connect: (signal: AbortSignal) => Promise<Connection>
  readonly onConnected: (connection: Connection) => void
  /** The connection is lost, or a new one cannot be opened yet. */
  readonly onProblem: (problem: Error) => void
  /** Called if it makes no sense to try again. */
  readonly onFatal: (error: unknown) => void
}

const startTimeoutMs = 30_000
/** Then onProblem() is told why there is no connection yet. */
const attemptTimeoutMs = 5_000
const pauseMs = 100

export class Reconnecting<Connection extends Losable> {
  readonly #options: ReconnectingOptions<Connection>
  readonly #end = new AbortController()
  #latest: Connection
  #renewal: Promise<Connection> | undefined
  #problem: Error | undefined

  /** Rejects if there is no connection within 30 s. */
  static async open<Connection extends Losable>(
    options: ReconnectingOptions<Connection>,
  ): Promise<Reconnecting<Connection>> {
    const first = await options.connect(AbortSignal.timeout(startTimeoutMs))
    return new Reconnecting(options, first)
  }

  private constructor(options: ReconnectingOptions<Connection>, first: Connection) {
    this.#options = options
    this.#latest = first
    this.#use(first)
  }

  /** It may be lost. */
  get latest(): Connection {
    return this.#latest
  }

  /** Why there is no connection. Undefined: there is one. */
  problem(): Error | undefined {
    return this.#latest.problem() && (this.#problem ?? this.#latest.problem())
  }

  /** Waits for a connection that is not lost. Rejects after close(). */
  async connected(): Promise<Connection> {
    return this.#latest.problem() === undefined ? this.#latest : await this.#renew()
  }

  close(): void {
    this.#end.abort()
    this.#latest.close(new Error('this process is stopping'))
  }

  #use(connection: Connection): void {
    this.#latest = connection
    this.#problem = undefined
    this.#options.onConnected(connection)
    void connection.lost.then(() => this.#renew()).catch(() => {})
  }

  #renew(): Promise<Connection> {
    this.#renewal ??= this.#connectAgain().finally(() => {
      this.#renewal = undefined
    })
    return this.#renewal
  }

  async #connectAgain(): Promise<Connection> {
    const { connect, onProblem, onFatal } = this.#options
    const { signal } = this.#end
    signal.throwIfAborted()
    onProblem(this.#latest.problem() ?? new Error('the connection is lost'))
    for (;;) {
      try {
        const attempt = anySignal(signal, AbortSignal.timeout(attemptTimeoutMs))
        this.#use(await connect(attempt))
        return this.#latest
      } catch (error) {
        signal.throwIfAborted()
        if (!isPassing(error)) {
          onFatal(error)
          throw error
        }
        this.#problem = error
        onProblem(error)
      }
      await sleep(pauseMs, undefined, { signal })
    }
  }
}
