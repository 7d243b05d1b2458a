/**
 * Outlets pass the feed on to a receiver that the operator has named: an MQTT broker or a webhook.
 * Every admin portal tries to run each outlet, and the one with the claim does.
 */
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { Counter } from 'prom-client'
import { AppError } from '../../common/errors.ts'
import type { PartnersClient } from '../../db-products/api.ts'
import type { Logger } from '../../platform/log.ts'
import type { Metrics } from '../../platform/metrics.ts'
import { Warnings } from '../../platform/warnings.ts'
import type { PartnersConfig } from '../config.ts'
import { Claim } from './claim.ts'
import type { Feeds } from './everything.ts'
import { publishTo } from './own-broker.ts'
import { postTo } from './webhook.ts'

/** What an outlet works with. It runs until `signal` is aborted, or until it fails. */
export type Turn = {
  readonly feeds: Feeds
  readonly claim: Claim
  readonly signal: AbortSignal
  /** For a failure after which it goes on. */
  readonly onProblem: (error: Error) => void
}

export type OutletsOptions = {
  readonly config: Pick<PartnersConfig, 'mqttUrl' | 'webhookUrls' | 'webhookSecret'>
  readonly group: PartnersClient
  readonly feeds: Feeds
  readonly holder: string
  readonly logger: Logger
  readonly metrics: Metrics
}

type Outlet = { readonly url: string; readonly run: (turn: Turn) => Promise<void> }

const retryAfterMs = 2_000

/** Returns how to stop them. */
export function startOutlets(options: OutletsOptions): () => Promise<void> {
  const { mqttUrl, webhookUrls, webhookSecret: secret } = options.config
  const outlets = webhookUrls.map(
    (url): Outlet => ({ url, run: (turn) => postTo({ url, secret }, turn) }),
  )
  if (mqttUrl !== undefined) outlets.push({ url: mqttUrl, run: (turn) => publishTo(mqttUrl, turn) })
  const failures = new Counter({
    name: 'agora_outlet_failures_total',
    help: 'Attempts to pass the feed on that have failed, by receiver.',
    labelNames: ['receiver'],
    registers: [options.metrics],
  })
  const stopping = new AbortController()
  const running = outlets.map((outlet) =>
    keepRunning(outlet, { ...options, failures }, stopping.signal),
  )
  return async () => {
    stopping.abort()
    await Promise.all(running)
  }
}

async function keepRunning(
  { url, run }: Outlet,
  { group, feeds, holder, logger, failures }: OutletsOptions & { readonly failures: Counter },
  stopping: AbortSignal,
): Promise<void> {
  // Without what may be secret. A new password does not make it another receiver.
  const { protocol, host, pathname, search } = new URL(url)
  const receiver = `${protocol}//${host}`
  const name = `outlet ${createHash('sha256')
    .update(receiver + pathname + search)
    .digest('hex')}`
  const warnings = new Warnings(logger)
  const onProblem = ({ message: reason }: Error): void => {
    failures.inc({ receiver })
    warnings.warn(reason, { receiver, reason }, 'cannot pass the feed on; trying again')
  }
  while (!stopping.aborted) {
    let claim: Claim | undefined
    try {
      claim = await Claim.take({ group, name, holder })
      await run({ feeds, claim, signal: AbortSignal.any([stopping, claim.signal]), onProblem })
    } catch (error) {
      const isOthersTurn = error instanceof AppError && error.code === 'STALE_CLAIM'
      if (!isOthersTurn && !stopping.aborted) onProblem(error as Error)
    }
    await claim?.end()
    await sleep(retryAfterMs, undefined, { signal: stopping }).catch(() => undefined)
  }
}
