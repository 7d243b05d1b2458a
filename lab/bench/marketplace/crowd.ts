/** Sellers and buyers who all work at the same time. Between two runs they wait where they are. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { createBuyerClient } from '../../../buyer/api.ts'
import { seededRandom } from '../../../common/random.ts'
import { signUp } from '../../../operations/demo/people.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { Recorder, type RunSummary } from '../measure.ts'
import {
  type ProcessorUse,
  readContextSwitches,
  readProcessorUse,
  usedBetween,
} from '../processor-time.ts'
import type { Target } from './cluster.ts'
import type { Mix, Task } from './mixes.ts'

/** The name under which `processorUse` counts this process. */
export const clientsKind = 'clients'

/** All in the measured time. */
export type Measured = {
  readonly summary: RunSummary
  /** With the calls that were still under way at its end. Among them may be the slowest. */
  readonly toTheEnd: Pick<RunSummary, 'all' | 'errors' | 'errorCount'>
  readonly elections: number
  /** Empty if it is not known. */
  readonly processorUse: ProcessorUse
  /** Of this whole machine. */
  readonly contextSwitches: number
}

export type RunOptions = {
  readonly warmUpMs: number
  /** Or what to do meanwhile: the time ends when that is done. */
  readonly measuredMs: number | (() => Promise<unknown>)
  readonly signal: AbortSignal
}

export class Crowd {
  readonly #target: Target
  readonly #recorder: Recorder
  readonly #clients: AccountClient<unknown>[] = []
  /** Lets the clients go on that wait for the next run. */
  readonly #waiting: (() => void)[] = []
  #isRunning = false

  constructor(target: Target, recorder = new Recorder()) {
    this.#target = target
    this.#recorder = recorder
  }

  /** Logs in `count` buyers, and as many sellers if the mix has some. This is not measured. */
  async gather({ seller, buyer }: Mix, count: number, signal: AbortSignal): Promise<void> {
    const { sellers, buyers, ca } = this.#target
    for (let seed = 1; seed <= count; seed += 1) {
      signal.throwIfAborted()
      const [asSeller, asBuyer] = await Promise.all([
        seller && this.#logIn(createSellerClient({ servers: sellers, ca })),
        this.#logIn(createBuyerClient({ servers: buyers, ca })),
      ])
      if (asSeller) void seller?.(asSeller, this.#task('seller', seed))
      void buyer(asBuyer, this.#task('buyer', 10_000 + seed))
    }
  }

  /** No call is under way any more when it ends. */
  async run({ warmUpMs, measuredMs, signal }: RunOptions): Promise<Measured> {
    const processes = await this.#target.processes()
    if (processes.length > 0) processes.push({ kind: clientsKind, pid: process.pid })
    const electionsBefore = await this.#target.elections()
    const wait = (ms: number) => sleep(ms, undefined, { signal }).catch(() => undefined)
    this.#isRunning = true
    for (const goOn of this.#waiting.splice(0)) goOn()
    await wait(warmUpMs)
    this.#recorder.restart()
    const switchesBefore = readContextSwitches()
    const usedBefore = readProcessorUse(processes)
    await (typeof measuredMs === 'number' ? wait(measuredMs) : measuredMs())
    const contextSwitches = readContextSwitches() - switchesBefore
    const summary = this.#recorder.summary()
    const processorUse = usedBetween(usedBefore, readProcessorUse(processes))
    this.#isRunning = false
    while (this.#waiting.length < this.#clients.length) await sleep(10)
    signal.throwIfAborted()
    const toTheEnd = this.#recorder.summary()
    const elections = (await this.#target.elections()) - electionsBefore
    return { summary, toTheEnd, elections, processorUse, contextSwitches }
  }

  /** The server that each client uses at the moment, in the order of their logins. */
  servers(): string[] {
    return this.#clients.map(({ server }) => server)
  }

  close(): void {
    for (const client of this.#clients) client.close()
  }

  async #logIn<Client extends AccountClient<unknown>>(client: Client): Promise<Client> {
    this.#clients.push(client)
    await signUp(client, `bench-${randomBytes(6).toString('hex')}`)
    return client
  }

  #task(role: string, seed: number): Task {
    return {
      random: seededRandom(seed),
      currency: this.#target.currency,
      measure: async (name, call) => {
        if (!this.#isRunning) await new Promise<void>((goOn) => this.#waiting.push(goOn))
        return await this.#recorder.measure(`${role} ${name}`, call, codeOf)
      },
    }
  }
}

/** The code of a refusal, or the name of any other error. */
function codeOf(error: unknown): string {
  if (error instanceof ApiProblem) return error.code
  return error instanceof Error ? error.name : String(error)
}
