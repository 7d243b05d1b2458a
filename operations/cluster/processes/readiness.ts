/** Asks processes whether they are ready: servers over HTTP, replicas by gRPC health checks. */
import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Client } from '@grpc/grpc-js'
import { type AxiosInstance, isAxiosError } from 'axios'
import { AppError, messageOf } from '../../../common/errors.ts'
import type { HostPort } from '../../../common/host-port.ts'
import { paymentTls, type Trusted } from '../../../payment-soap/config.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import type { ReadinessReport } from '../../../platform/http/probes.ts'
import type { CertificateExpiry } from '../../../platform/observability/certificates.ts'
import { createClient } from '../../../platform/rpc/channel.ts'
import { isServing } from '../../../platform/rpc/client.ts'
import { reasonsKeyOf } from '../../../platform/secrets/cluster-secret.ts'
import { readText } from '../../../platform/text-file.ts'
import type { PlannedProcess } from '../plan.ts'

export type Probe = {
  readonly ready: boolean
  /** True also if the answer was "not ready". */
  readonly answered: boolean
  /** Why it is not ready; empty if it is. */
  readonly reason: string
  /** What a server that is ready says besides. */
  readonly notes?: readonly string[]
  /** Those that a server has loaded, if any. */
  readonly certificates?: readonly CertificateExpiry[]
  readonly tookMs: number
}
type Answer = Pick<Probe, 'answered' | 'reason' | 'notes' | 'certificates'>

const probeTimeoutMs = 2_000
const silence = `no answer within ${probeTimeoutMs / 1_000} s`
const pauseMinMs = 200
const pauseMaxMs = 1_000
const slowMs = 10_000

/** Never rejects: what goes wrong is the reason. */
export async function probe(plan: PlannedProcess): Promise<Probe> {
  const startedAtMs = performance.now()
  const prober = proberOf(plan)
  const answer = await prober.ask().finally(prober.close)
  return { ...answer, ready: answer.reason === '', tookMs: performance.now() - startedAtMs }
}

/** Its probes share one connection, because a TLS handshake costs both sides more than a probe. */
type Prober = { ask(): Promise<Answer>; close(): void }

function proberOf(plan: PlannedProcess): Prober {
  const { host, port, readyUrl } = plan
  if (readyUrl === undefined) {
    const client = createClient({ host, port }, plan)
    return { ask: () => probeReplica(client), close: () => client.close() }
  }
  const { http, close } = createHttpClient({ ...trustedBy(plan), anyStatus: true })
  return { ask: () => probeServer(http, readyUrl, plan), close }
}

/** What a client of this server trusts. */
export function trustedBy({
  group,
  readyUrl = '',
  tls,
  secret,
}: PlannedProcess): Trusted | undefined {
  if (group === 'payment') return paymentTls(readyUrl, tls, secret)?.trusted
  return tls && { ca: readText(tls.caPath) }
}

async function probeServer(
  http: AxiosInstance,
  url: string,
  plan: PlannedProcess,
): Promise<Answer> {
  try {
    // The payment service may belong to several clusters, and has no reasons to hide.
    const headers =
      plan.group === 'payment' ? {} : { Authorization: `Bearer ${reasonsKeyOf(plan.secret)}` }
    const { status, data } = await http.get(url, { headers, timeout: probeTimeoutMs })
    const checks: ReadinessReport['checks'] = data?.checks ?? {}
    const notes = Object.entries(checks).flatMap(([name, { ready, detail }]) =>
      ready ? detail || [] : `${name} does not answer`,
    )
    const certificates = data?.certificates
    const heard = { answered: true, ...(Array.isArray(certificates) && { certificates }) }
    if (status === 200) return { ...heard, reason: '', notes }
    const said = certificates === undefined ? data : { ...data, certificates: undefined }
    const details = data === undefined ? '' : `: ${JSON.stringify(said)}`
    return { ...heard, reason: `answers ${status}${details}` }
  } catch (error) {
    const isSilent = isAxiosError(error) && error.code === 'ECONNABORTED'
    return { answered: false, reason: isSilent ? silence : messageOf(error) }
  }
}

async function probeReplica(client: Client): Promise<Answer> {
  try {
    const isReady = await isServing(client, probeTimeoutMs)
    return { answered: true, reason: isReady ? '' : 'is catching up with its group' }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    const isSilent = error.code === 'DEADLINE_EXCEEDED'
    return { answered: false, reason: isSilent ? silence : error.message }
  }
}

/**
 * Undefined unless the port refuses connections. This costs far less than a probe, and processes that
 * start need the processor.
 */
export async function refusalOf({ host, port }: HostPort): Promise<Answer | undefined> {
  const socket = connect({ host, port })
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(probeTimeoutMs) })
    return undefined
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    return code === 'ECONNREFUSED' ? { answered: false, reason: message || code } : undefined
  } finally {
    socket.destroy()
  }
}

/** Probes without end. The pauses grow, so a short wait ends soon and a long one costs little. */
async function* answersOf(plan: PlannedProcess): AsyncGenerator<Answer, never> {
  const startedAtMs = performance.now()
  let prober: Prober | undefined
  try {
    for (;;) {
      const refusal = prober === undefined ? await refusalOf(plan) : undefined
      if (refusal === undefined) {
        prober ??= proberOf(plan)
        yield await prober.ask()
      } else yield refusal
      await sleep(Math.min(pauseMaxMs, pauseMinMs + (performance.now() - startedAtMs) / 40))
    }
  } finally {
    prober?.close()
  }
}

export type WaitOptions = {
  readonly timeoutMs: number
  /** Ends the waiting when it is aborted. */
  readonly signal: AbortSignal
  readonly onReady?: (plan: PlannedProcess, ready: number, total: number) => void
  /** Called once for a process that is not ready after 10 s. */
  readonly onSlow?: (plan: PlannedProcess, reason: string) => void
  /** Why a process cannot become ready without the user's help. It is then not waited for. */
  readonly blockedBy?: (plan: PlannedProcess) => string | undefined
}

export type NotReady = {
  readonly plan: PlannedProcess
  readonly reason: string
  /** It cannot become ready without the user's help. */
  readonly isBlocked: boolean
}

/** Resolves with the processes that are not ready in time. */
export async function waitUntilReady(
  plans: readonly PlannedProcess[],
  { timeoutMs, signal, onReady, onSlow, blockedBy }: WaitOptions,
): Promise<NotReady[]> {
  const startedAtMs = performance.now()
  const giveUpAtMs = startedAtMs + timeoutMs
  let ready = 0
  const waitFor = async (plan: PlannedProcess): Promise<NotReady[]> => {
    let isReported = false
    for await (const { reason } of answersOf(plan)) {
      if (reason === '') break
      if (!isReported && performance.now() > startedAtMs + slowMs) {
        isReported = true
        onSlow?.(plan, reason)
      }
      const block = blockedBy?.(plan)
      if (block !== undefined) return [{ plan, reason: block, isBlocked: true }]
      if (signal.aborted || performance.now() > giveUpAtMs) {
        return [{ plan, reason, isBlocked: false }]
      }
    }
    ready += 1
    onReady?.(plan, ready, plans.length)
    return []
  }
  // Probes slow down a start. So unless it takes long, replicas are asked one after the other, and
  // only then the servers, which need them.
  const isLate = sleep(Math.min(slowMs, timeoutMs), undefined, { ref: false })
  const waits: Promise<NotReady[]>[] = []
  for (const plan of plans) {
    waits.push(waitFor(plan))
    if (plan.readyUrl === undefined) await Promise.race([waits.at(-1), isLate])
  }
  return (await Promise.all(waits)).flat()
}
