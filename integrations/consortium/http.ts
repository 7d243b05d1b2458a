/** Connects the consortium to the world: HTTP to partners, gRPC to our own groups. */
import { existsSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { rootCertificates } from 'node:tls'
import { AppError } from '../../common/errors.ts'
import { connectToBooks, createProductsFeed, type GroupsOptions } from '../../db-products/api.ts'
import { type ProcessConfig, readCredentials } from '../../platform/config.ts'
import {
  createHttpClient,
  type HttpClient,
  type HttpClientOptions,
} from '../../platform/http/client.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { rehearsalMarkIn } from '../../platform/public-config.ts'
import type { ConsortiumConfig } from './config.ts'
import type { Home, Send } from './link.ts'
import { identityOf, signedHeaders } from './signatures.ts'

export type HomeConfig = ConsortiumConfig &
  Pick<ProcessConfig, 'tls'> & {
    readonly clusterSecret: string
    readonly dataDir?: string
    readonly paymentMode?: Home['paymentMode']
    readonly currency: string
    readonly currencyDecimals: number
    readonly productGroups: GroupsOptions['groups']
  }

/** With the partners of CONSORTIUM. roster.ts adds the others. */
export function openHome(
  config: HomeConfig,
  logger: Logger,
  gate?: GroupsOptions['gate'],
): Home & { close(): void } {
  const { productGroups, clusterSecret: secret, dataDir } = config
  const groups = { groups: productGroups, secret, dataDir, logger, gate }
  const self = identityOf(config.marketplaceName, config.clusterSecret)
  const connected = connectToBooks(groups)
  const feed = createProductsFeed(groups)
  const client = clientForPartners(config, { anyStatus: true })
  const { warnings } = createRequestLog(logger)
  const send: Send = async (url, { method, target, headers, body }, limits) => {
    const signal = AbortSignal.timeout(Math.max(1, limits.deadline.atUnixMs - Date.now()))
    const answer = await client.http
      .request<Buffer>({
        url: url + target,
        method,
        headers: { ...headers, ...(body && { 'content-type': 'application/json' }) },
        data: body ? Buffer.from(body) : undefined,
        responseType: 'arraybuffer',
        maxContentLength: limits.answerMaxBytes,
        signal,
      })
      .catch((error: NodeJS.ErrnoException) => {
        if (error.code === 'EPROTO') throw new Error('it does not speak https')
        throw new Error(signal.aborted ? 'timed out' : error.message || error.code)
      })
    return {
      status: answer.status,
      headers: signedHeadersOf(answer.headers),
      body: answer.data.toString(),
    }
  }
  return {
    self,
    feed,
    send,
    books: connected.books,
    currency: config.currency,
    currencyDecimals: config.currencyDecimals,
    partners: config.partners,
    partnerItemsMax: config.partnerItemsMax,
    paymentMode: config.paymentMode,
    clock: {
      nowMs: () => Date.now(),
      steadyMs: () => performance.now(),
      sleep: (durationMs) => sleep(durationMs),
    },
    warn(partner, message, error) {
      const about = error instanceof AppError ? { reason: error.message } : { err: error }
      warnings.warn(partner, { partner, ...about }, message)
    },
    close() {
      for (const one of [connected, feed, client]) one.close()
    },
  }
}

/** In a rehearsal it refuses every call, because the copied roster names the real partners. */
export function clientForPartners(config: HomeConfig, options: HttpClientOptions): HttpClient {
  const client = createHttpClient({ ...options, ca: authorities(config) })
  if (config.dataDir !== undefined && existsSync(rehearsalMarkIn(config.dataDir))) {
    client.http.interceptors.request.use(() =>
      Promise.reject(new Error('a rehearsal calls nobody')),
    )
  }
  return client
}

/** The usual ones, and our own: a partner may have a certificate of either kind. */
function authorities({ tls }: HomeConfig): string | undefined {
  const own = readCredentials(tls)?.ca
  return own && [...rootCertificates, own].join('\n')
}

export function signedHeadersOf(headers: object): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).filter(([name]) => signedHeaders.includes(name)),
  )
}
