/** One measured run of sellers and buyers who all work at the same time. */
import { randomBytes } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { seededRandom } from '../../common/random.ts'
import { Recorder, type RunSummary } from '../measure.ts'
import { type ProcessorUse, usedBetween } from '../processor-time.ts'
import {
  type Addresses,
  type ClientTask,
  openBuyer,
  openSeller,
  runBuyer,
  runSeller,
} from './clients.ts'

export type Target = Addresses & {
  readonly currency: string
  /** Elections of the products group so far. */
  readonly elections: () => Promise<number>
  /** Processor time used so far. Empty if it is not known. */
  readonly processorUse: () => Promise<ProcessorUse>
}

export type Measured = {
  readonly summary: RunSummary
  readonly elections: number
  /** Processor time used in the measured time. */
  readonly processorUse: ProcessorUse
}

export type RunOptions = {
  /** Sellers, and as many buyers. */
  readonly clients: number
  readonly warmUpMs: number
  readonly measuredMs: number
  readonly signal: AbortSignal
}

export async function measureClients(
  target: Target,
  { clients, warmUpMs, measuredMs, signal }: RunOptions,
): Promise<Measured> {
  const prefix = `bench-${randomBytes(4).toString('hex')}`
  const numbered = Array.from({ length: clients }, (_, index) => index)
  // Hashing passwords is slow by design: a few at a time.
  const sellers = await inTurns(numbered, 4, (n) => openSeller(target, `${prefix}-s${n}`))
  const buyers = await inTurns(numbered, 4, (n) => openBuyer(target, `${prefix}-b${n}`))
  const recorder = new Recorder()
  let isFinished = false
  const task = (seed: number): ClientTask => ({
    recorder,
    random: seededRandom(seed),
    currency: target.currency,
    finished: () => isFinished,
  })
  const electionsBefore = await target.elections()
  const running = [
    ...sellers.map((client, index) => runSeller(client, task(index + 1))),
    ...buyers.map((client, index) => runBuyer(client, task(index + 10_001))),
  ]
  const wait = (ms: number) => sleep(ms, undefined, { signal }).catch(() => undefined)
  await wait(warmUpMs)
  const usedBefore = await target.processorUse()
  recorder.restart()
  await wait(measuredMs)
  const summary = recorder.summary()
  const processorUse = usedBetween(usedBefore, await target.processorUse())
  isFinished = true
  await Promise.all(running)
  const elections = (await target.elections()) - electionsBefore
  for (const client of [...sellers, ...buyers]) client.close()
  signal.throwIfAborted()
  return { summary, elections, processorUse }
}

async function inTurns<In, Out>(
  inputs: readonly In[],
  atOnce: number,
  work: (input: In) => Promise<Out>,
): Promise<Out[]> {
  const results: Out[] = []
  for (let from = 0; from < inputs.length; from += atOnce) {
    results.push(...(await Promise.all(inputs.slice(from, from + atOnce).map(work))))
  }
  return results
}
