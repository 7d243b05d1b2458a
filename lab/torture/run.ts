/**
 * A torture run on a cluster: clients work, faults happen, and the checks follow. The seed decides
 * the faults. How they fall among the calls is up to the timing of the machine.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { seededRandom } from '../../common/random.ts'
import { eventually } from '../../platform/until.ts'
import { checkAges } from './checks/ages.ts'
import { audit } from './checks/audit.ts'
import { type Check, counted } from './checks/check.ts'
import { checkLogs } from './checks/logs.ts'
import { longestPauses, outagesOf, tooLong } from './checks/pauses.ts'
import { type Everybody, gatherEverybody } from './clients/everybody.ts'
import { History, type RecordedCall } from './clients/history.ts'
import type { AnyKey } from './clients/key.ts'
import { stillMissing, untilAllHasHappened } from './clients/progress.ts'
import { readRows, type TortureCluster } from './cluster/cluster.ts'
import { kindsFor } from './faults/kinds.ts'
import { causeFaults, type FaultRecord, textOf } from './faults/schedule.ts'
import type { Growth } from './growth/growth.ts'
import { Soak, type SoakResult } from './soak/soak.ts'

export type RunOptions = {
  readonly seed: number
  readonly buyers: number
  readonly tills: number
  readonly currency: string
  /** How long there are faults, at least. */
  readonly minutes: number
  /** Calls per second of all clients together, at most. */
  readonly rate?: number
  /** The names of kinds of faults. Default: all that this cluster can have. */
  readonly faults?: readonly string[]
  readonly soak?: true
  /** In seconds: how long a fault lasts at most, and the limits of two checks. */
  readonly faultMax: number
  readonly settleWithin: number
  readonly pauseMax: number
}

/** Times are those of performance.now(). */
export type Run = {
  readonly startMs: number
  /** When the clients stopped. */
  readonly endMs: number
  readonly calls: readonly RecordedCall[]
  /** What the checker of linearizability has seen. */
  readonly keys: readonly Omit<AnyKey, 'findings'>[]
  readonly faults: readonly FaultRecord[]
  readonly checks: readonly Check[]
  /** False if a finding or the user has ended it before the audit. */
  readonly isComplete: boolean
  readonly figures: Readonly<Record<string, number>>
  readonly soak: SoakResult | undefined
}

/** With neither, a finding or the user has ended the run. */
type Ending = { readonly audited?: Pick<Run, 'checks' | 'figures'>; readonly failure?: string }

const lookEveryMs = 10_000
const overtimeMaxMs = 600_000

export class Torture {
  readonly #cluster: TortureCluster
  readonly #options: RunOptions
  readonly #history = new History()
  readonly #faults: FaultRecord[] = []
  readonly #soak: Soak | undefined
  readonly #growth: Growth | undefined
  readonly #over = new AbortController()
  #startMs = 0
  #endMs: number | undefined

  constructor(cluster: TortureCluster, options: RunOptions, growth?: Growth) {
    this.#growth = growth
    this.#cluster = cluster
    this.#options = options
    this.#soak = options.soak && new Soak(cluster, this.#history)
  }

  /** The clients sign up, list their items, and begin to trade. */
  gather(): Promise<Everybody> {
    const { seed, buyers, tills, currency } = this.#options
    const { report } = this.#cluster
    const money = (amount: number) => ({ amount, currency })
    const stage = { report, history: this.#history, random: seededRandom(seed), money }
    const regulars = this.#growth?.regulars
    const others = regulars === undefined ? [] : [() => regulars.round(this.#history)]
    return gatherEverybody(this.#cluster, { ...stage, buyers, tills }, this.#faults, others)
  }

  /** Ends early at the first finding, and when `stopped` resolves. The caller must then exit. */
  async run(everybody: Everybody, stopped: Promise<void>): Promise<Run> {
    const history = this.#history
    history.callsPerSecondMax = this.#options.rate ?? Infinity
    this.#startMs = performance.now()
    const ending: Ending = await Promise.race([
      this.#tradeAndAudit(everybody),
      this.#untilFinding(everybody).then(() => ({})),
      stopped.then(() => ({})),
      everybody.failed,
    ]).catch((error: Error) => ({ failure: error.message }))
    this.#over.abort()
    this.#endMs ??= performance.now()
    const { audited, failure } = ending
    const isComplete = audited !== undefined
    const checks = [
      ...checkHistories(everybody, this.#faults),
      ...(audited?.checks ?? []),
      {
        claim: 'It recovers from every fault, and no client gets an unexpected error',
        covered: counted(this.#faults.length, 'faults'),
        findings: failure === undefined ? [] : [{ text: failure }],
      },
      await checkLogs(this.#cluster),
    ]
    const soak = await this.#soak?.finish({ isComplete })
    everybody.market.stores.street.close()
    everybody.payouts.close()
    return {
      startMs: this.#startMs,
      endMs: this.#endMs,
      calls: history.calls,
      keys: [everybody.items, everybody.carts, everybody.sessions]
        .flatMap((some) => [...some.keys])
        .map(({ kind, id, operations }) => ({ kind, id, operations })),
      faults: this.#faults,
      checks: [...checks, ...(soak?.checks ?? [])],
      isComplete,
      figures: audited?.figures ?? {},
      soak,
    }
  }

  async #untilFinding(everybody: Everybody): Promise<void> {
    for (;;) {
      await sleep(lookEveryMs, undefined, { ref: false })
      // Once the clients have stopped, let the audit finish.
      if (this.#endMs !== undefined) continue
      const checks = [...checkHistories(everybody, this.#faults), await checkLogs(this.#cluster)]
      if (checks.some(({ findings }) => findings.length > 0)) return
    }
  }

  async #tradeAndAudit(everybody: Everybody): Promise<Ending> {
    const { settleWithin, rate } = this.#options
    const { items, carts, sessions } = everybody
    const endAtMs = (): number => performance.now() + 60_000 * this.#options.minutes
    const causeFaults = (): Promise<void> => this.#causeFaultsUntil(endAtMs(), everybody)
    const timeline = { faults: this.#faults, onEnd: this.#print, causeFaults }
    await (this.#soak?.watchUntil(endAtMs(), rate) ?? this.#growth?.run(timeline) ?? causeFaults())
    const calmSinceUnixMs = await this.#groupTimeMs()
    await untilAllHasHappened(everybody)
    this.#history.callsPerSecondMax = Infinity
    await everybody.stop()
    this.#endMs = performance.now()
    console.log('The clients have stopped. Checking ...')
    const pauses = this.#checkPauses()
    const { calls } = this.#history
    const times = { calmSinceUnixMs, settleWithinMs: 1_000 * settleWithin }
    const last = async (): Promise<void> => {
      for (const some of [items, carts, sessions]) await some.finish()
    }
    const [{ checks, figures }, ofGrowth = []] = await Promise.all([
      audit(this.#cluster, everybody, { ...times, calls }),
      this.#growth?.checks(this.#history),
      last(),
    ])
    return { audited: { checks: [...checks, ...ofGrowth, pauses], figures } }
  }

  /** Or longer, so that each kind of trade meets faults, on a slow machine as well. */
  #causeFaultsUntil(endAtMs: number, everybody: Everybody): Promise<void> {
    const { seed, faults, faultMax, minutes } = this.#options
    // A run without a duration (--patroni) has a given number of faults.
    const goesOn = (): boolean => minutes > 0 && stillMissing(everybody).length > 0
    return causeFaults(this.#cluster, seededRandom(seed + 1), {
      kinds: kindsFor(this.#cluster).filter(({ name }) => faults?.includes(name) ?? true),
      timeline: this.#faults,
      isEnough: () => performance.now() >= endAtMs + (goesOn() ? overtimeMaxMs : 0),
      signal: this.#over.signal,
      onEnd: this.#print,
      lastsMaxMs: 1_000 * Math.max(1, Math.round(faultMax)),
    })
  }

  readonly #print = (fault: FaultRecord): void => {
    if (!this.#over.signal.aborted) console.log(textOf(fault, this.#startMs))
  }

  /** The later of now and group time, which stays ahead after a clock fault. */
  async #groupTimeMs(): Promise<number> {
    let unixMs = 0
    // A replica whose PostgreSQL was just killed may still look ready.
    await eventually(async () => {
      const sql = 'SELECT unix_ms FROM state.group_time'
      unixMs = Number((await readRows(this.#cluster, 'customers', sql))[0]?.unix_ms)
    })
    return Math.max(Date.now(), unixMs)
  }

  #checkPauses(): Check {
    const { pauseMax } = this.#options
    const outages = outagesOf(this.#faults)
    const longestMs = longestPauses(this.#history.calls, outages)
    const outagesMs = outages.reduce((sum, { fromMs, untilMs }) => sum + untilMs - fromMs, 0)
    const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`
    const longest = seconds(Math.max(...Object.values(longestMs)))
    return {
      claim: `Nobody waits ${pauseMax} s while enough processes work`,
      covered: `the longest wait was ${longest}; too few worked for ${seconds(outagesMs)}`,
      findings: tooLong(longestMs, 1_000 * pauseMax).map((text) => ({ text })),
    }
  }
}

/** The checks that need nothing but what clients have seen. They also run during the faults. */
function checkHistories(everybody: Everybody, faults: readonly FaultRecord[]): Check[] {
  const { items, carts, sessions, browsing } = everybody
  const { live, ended } = sessions.leftAlone
  const ofSessions = ofKeys('Sessions end where they should', sessions.keys, 'sessions')
  return [
    ofKeys('Items are linearizable', items.keys, 'items'),
    ofKeys('Carts are linearizable', carts.keys, 'carts'),
    {
      ...ofSessions,
      covered: `${ofSessions.covered}; of the idle ones, ${live} were live and ${ended} had expired`,
    },
    {
      claim: 'A repeated write gets its first answer',
      covered: counted(items.repeats.count + carts.repeats.count, 'repeats'),
      findings: [...items.repeats.findings, ...carts.repeats.findings],
    },
    checkAges(
      browsing.looks,
      faults.filter(({ isClockSlow }) => isClockSlow),
      faults.filter(({ isClockFast }) => isClockFast),
    ),
  ]
}

function ofKeys(claim: string, keys: readonly AnyKey[], name: string): Check {
  const operations = keys.reduce((sum, key) => sum + key.operations.length, 0)
  const covered = `${counted(operations, 'operations')} on ${counted(keys.length, name)}`
  return { claim, covered, findings: keys.flatMap((key) => key.findings()) }
}
