/**
 * Outlets pass the feed on to a receiver that the operator has named: an MQTT broker or a webhook.
 * Every admin portal tries to run each outlet, and the one with the claim does.
 */
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Counter, Gauge } from 'prom-client'
import { AppError } from '../../common/errors.ts'
import type { PortalsGroupClient } from '../../db-products/api.ts'
import { anySignal } from '../../platform/abort.ts'
import type { Logger } from '../../platform/observability/log.ts'
import type { Metrics } from '../../platform/observability/metrics.ts'
import { Warnings } from '../../platform/observability/warnings.ts'
import type { PortalsConfig } from '../config.ts'
import { Claim, type OutletContext } from './claim.ts'
import type { Feeds } from './everything.ts'
import { publishTo } from './external-broker.ts'
import { postTo } from './webhook.ts'

export type OutletsOptions = {
  readonly config: Pick<PortalsConfig, 'mqttUrl' | 'webhooks'>
  readonly group: PortalsGroupClient
  readonly feeds: Feeds
  readonly holder: string
  readonly logger: Logger
  readonly metrics: Metrics
}

const retryAfterMs = 2_000
/** After the pause that follows a problem. Longer than an attempt takes. */
const problemShownMs = 45_000

export type Outlets = {
  /** For people: one sentence for each outlet that this portal runs or has failed to run. */
  describe(): string[]
  stop(): Promise<void>
}

type Outlet = {
  readonly url: string
  readonly run: (context: OutletContext) => Promise<void>
  isRunning?: boolean
  problem?: { readonly reason: string; readonly atMs: number; readonly pauseMs: number } | undefined
}

export function startOutlets(options: OutletsOptions): Outlets {
  const { mqttUrl, webhooks } = options.config
  const outlets = webhooks.map(
    (endpoint): Outlet => ({ url: endpoint.url, run: (context) => postTo(endpoint, context) }),
  )
  if (mqttUrl !== undefined)
    outlets.push({ url: mqttUrl, run: (context) => publishTo(mqttUrl, context) })
  const failures = new Counter({
    name: 'agora_outlet_failures_total',
    help: 'Attempts to pass the feed on that have failed, by receiver.',
    labelNames: ['receiver'],
    registers: [options.metrics],
  })
  addPausedGauge(options.metrics, outlets)
  const stopping = new AbortController()
  const running = outlets.map((outlet) =>
    keepRunning(outlet, { ...options, failures }, stopping.signal),
  )
  return {
    describe: () => outlets.flatMap(describe),
    async stop() {
      stopping.abort()
      await Promise.all(running)
    },
  }
}

/** While an outlet pauses, it has no failures by which an alert could notice it. */
function addPausedGauge(metrics: Metrics, outlets: readonly Outlet[]): void {
  new Gauge({
    name: 'agora_outlets_paused',
    help: 'Outlets that wait after a failure, or whose receiver is gone, by receiver.',
    labelNames: ['receiver'],
    registers: [metrics],
    collect() {
      this.reset()
      for (const { url, problem } of outlets) {
        const isPaused = problem !== undefined && performance.now() < problem.atMs + problem.pauseMs
        this.inc({ receiver: receiverOf(url) }, Number(isPaused))
      }
    },
  })
}

function describe({ url, isRunning, problem }: Outlet): string[] {
  if (problem && performance.now() < problem.atMs + problem.pauseMs + problemShownMs) {
    const agoSeconds = Math.round((performance.now() - problem.atMs) / 1_000)
    return [`FAILED to send to ${receiverOf(url)} ${agoSeconds} s ago: ${problem.reason}`]
  }
  return isRunning ? [`sends to ${receiverOf(url)}`] : []
}

/** Without the parts that may be secret. */
function receiverOf(url: string): string {
  const { protocol, host } = new URL(url)
  return `${protocol}//${host}`
}

async function keepRunning(
  outlet: Outlet,
  { group, feeds, holder, logger, failures }: OutletsOptions & { readonly failures: Counter },
  stopping: AbortSignal,
): Promise<void> {
  const receiver = receiverOf(outlet.url)
  // A new password does not make it another receiver.
  const { pathname, search } = new URL(outlet.url)
  const hash = createHash('sha256').update(receiver + pathname + search)
  const name = `outlet ${hash.digest('hex')}`
  const warnings = new Warnings(logger)
  const onProblem = ({ message: reason }: Error, pauseMs = 0): void => {
    outlet.problem = { reason, atMs: performance.now(), pauseMs }
    failures.inc({ receiver })
    warnings.warn(reason, { receiver, reason }, 'cannot pass the feed on')
  }
  while (!stopping.aborted) {
    let claim: Claim | undefined
    try {
      claim = await Claim.take({ group, name, holder })
      outlet.isRunning = true
      await outlet.run({
        feeds,
        claim,
        signal: anySignal(stopping, claim.signal),
        onProblem,
      })
    } catch (error) {
      const isOthersTurn = error instanceof AppError && error.code === 'STALE_CLAIM'
      if (!isOthersTurn && !stopping.aborted) onProblem(error as Error)
    }
    outlet.isRunning = false
    // The pause has ended with the claim.
    outlet.problem &&= { ...outlet.problem, pauseMs: 0 }
    await claim?.end()
    await sleep(retryAfterMs, undefined, { signal: stopping }).catch(() => undefined)
  }
}
