/**
 * A soak: no faults, and half of the load that the clients can make. What the processes use must
 * level off. Some things are kept for a day or a week, so in the end the cluster starts again with
 * its clocks eight days ahead, and must then let go of them.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { type Check, counted } from '../checks/check.ts'
import type { History } from '../clients/history.ts'
import { signal, type TortureCluster } from '../cluster/cluster.ts'
import type { Settings } from '../cluster/settings.ts'
import { killEverything } from '../faults/processes.ts'
import {
  drawLevels,
  formatLevels,
  formatThirds,
  keptOf,
  levelsOff,
  stillGrowing,
  walNotTrimmed,
} from './levels.ts'
import { readKept, resources, type Sample, sizeMiB, takeSample } from './sample.ts'

export type SoakResult = {
  readonly checks: readonly Check[]
  /** In Markdown. */
  readonly tables: string
  readonly picture: string
  readonly samples: readonly Sample[]
}

/** Beyond 1,000 keys a day, results expire in minutes (rule K8). So the soak sees them deleted. */
export const soakSettings: Settings = { IDEMPOTENCY_KEYS_PER_DAY: '1000' }

const sampleEveryMs = 30_000
const fullLoadMs = 60_000
const eightDaysMs = 8 * 86_400_000
/** After a gap in its time, a group keeps all results for six more minutes. */
const forgetsWithinMs = 15 * 60_000
/** As docs/reference/cluster.md says: five parts of 8 MiB. They are looked at every few seconds. */
const logMaxMiB = 5 * 9
/** A log is trimmed in steps. */
const entriesSlack = 5_000

export class Soak {
  readonly #cluster: TortureCluster
  readonly #history: History
  readonly #samples: Sample[] = []
  /** Calls per second. On a busy machine, they are fewer than was asked for. */
  #reached = 0

  constructor(cluster: TortureCluster, history: History) {
    this.#cluster = cluster
    this.#history = history
  }

  /** `rate`: calls per second. Default: half of what the clients make in a first minute. */
  async watchUntil(endAtMs: number, rate: number | undefined): Promise<void> {
    const history = this.#history
    const full = rate === undefined ? await this.#measureFullLoad() : undefined
    history.callsPerSecondMax = rate ?? Math.round((full ?? 0) / 2)
    const load = `${history.callsPerSecondMax} calls/s${full ? `, half of ${Math.round(full)}` : ''}`
    console.log(`The load is ${load}.`)
    const [sinceMs, callsBefore] = [performance.now(), history.calls.length]
    for (const untilMs = endAtMs + (full ? fullLoadMs : 0); performance.now() < untilMs;) {
      await sleep(sampleEveryMs)
      const sample = await takeSample(this.#cluster)
      this.#samples.push(sample)
      this.#reached = (1_000 * (history.calls.length - callsBefore)) / (sample.atMs - sinceMs)
      if (this.#samples.length % 4 !== 0) continue
      const memory = Object.values(sample.used).reduce(
        (sum, one) => sum + (one['memory MiB'] ?? 0),
        0,
      )
      const leftMinutes = Math.max(0, Math.round((untilMs - performance.now()) / 60_000))
      console.log(
        `${counted(history.calls.length, 'calls')}, ${Math.round(memory)} MiB; ${leftMinutes} minutes to go`,
      )
    }
  }

  /** The first half warms up the JIT. */
  async #measureFullLoad(): Promise<number> {
    await sleep(fullLoadMs / 2)
    const before = this.#history.calls.length
    await sleep(fullLoadMs / 2)
    return (this.#history.calls.length - before) / (fullLoadMs / 2_000)
  }

  async finish({ isComplete }: { readonly isComplete: boolean }): Promise<SoakResult> {
    const samples = this.#samples
    const logs = this.#logsTooLong()
    const weekLater = isComplete ? await this.#aWeekLater() : {}
    const replicas = Object.keys(samples[0]?.kept ?? {})
    const growing = (what: 'logEntries' | 'results' | 'sessions', slack: number): string[] =>
      replicas.flatMap((name) => {
        const values = keptOf(samples, name, what)
        return levelsOff(values, slack) ? [] : `${name}, ${what}: ${formatThirds(values)}`
      })
    const covered = `${samples.length} samples at ${Math.round(this.#reached)} calls/s`
    const rows: [claim: string, wrong: string[]][] = [
      [
        'Memory, files, connections and disks level off',
        resources.flatMap((one) => stillGrowing(samples, one)),
      ],
      [
        'Logs are trimmed',
        [...logs, ...growing('logEntries', entriesSlack), ...walNotTrimmed(samples)],
      ],
      [
        'Stored results and ended sessions are trimmed',
        [...growing('results', 0), ...growing('sessions', 50)],
      ],
      ['A week later, results, sessions and changes are gone', leftIn(weekLater)],
    ]
    const checks = rows.map(([claim, wrong]) => ({
      claim,
      covered,
      findings: wrong.map((text) => ({ text })),
    }))
    const [tables, picture] = [formatLevels(samples, weekLater), await drawLevels(samples)]
    return { checks: isComplete ? checks : [], tables, picture, samples }
  }

  #logsTooLong(): string[] {
    const folders = this.#cluster.logFolders()
    return this.#cluster.processes().flatMap(({ name }) => {
      const parts = ['', '.1', '.2', '.3', '.4', '.5'].map((part) => `${name}.log${part}`)
      const usedMiB = sizeMiB(
        ...folders.flatMap((folder) => parts.map((part) => `${folder}/${part}`)),
      )
      return usedMiB > logMaxMiB ? `the logs of ${name} take ${Math.round(usedMiB)} MiB` : []
    })
  }

  async #aWeekLater(): Promise<Sample['kept']> {
    const cluster = this.#cluster
    console.log('Starting everything again, eight days later. This takes about seven minutes ...')
    await cluster.neighbour.stop()
    // A running group would notice that the clocks were set, and would not believe them.
    for (const { name } of cluster.processes()) signal(cluster, name, 'SIGSTOP')
    for (const { clock } of cluster.hosts) clock.set({ aheadMs: eightDaysMs })
    await cluster.untilReady((await killEverything(cluster)).disturbs)
    for (const giveUpAtMs = performance.now() + forgetsWithinMs; ; await sleep(10_000)) {
      const kept = await readKept(cluster)
      if (leftIn(kept).length === 0 || performance.now() > giveUpAtMs) return kept
    }
  }
}

function leftIn(kept: Sample['kept']): string[] {
  return Object.entries(kept).flatMap(([name, { results, sessions, changes }]) =>
    results > 0 || sessions > 0 || changes > 0
      ? `${name} still has ${results} results, ${sessions} sessions and ${changes} changes`
      : [],
  )
}
