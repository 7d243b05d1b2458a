/**
 * Notices when the payment service refuses this server's calls because of a setting. Waiting does
 * not help then, so the log and `./agora status` must say so.
 */
import { AppError } from '../../common/errors.ts'
import type { Failures } from '../../integrations/stripe/failures.ts'
import { addGauge, type Metrics } from '../../platform/observability/metrics.ts'
import type { HostedPayments, Payments } from '../ports.ts'

export type WatchedPayments<Client = Payments> = {
  readonly payments: Client
  /** For /readyz. Undefined once such a call has been answered again. */
  trouble(): string | undefined
  /** How long ago any call was answered without an error. */
  sinceAnsweredMs(): number
}

const troubles = {
  key: 'the payment service refuses its key',
  currency: 'the payment service refuses its currency',
} as const

function troubleIn(error: unknown): keyof typeof troubles | undefined {
  if (!(error instanceof AppError)) return undefined
  if (error.details.isKeyRefused === true) return 'key'
  return error.fields.some(({ path }) => path === 'currency') ? 'currency' : undefined
}

/** It is called when the trouble begins, not for every call. */
type OnTrouble = (trouble: string, error: unknown) => void

function watcher(onTrouble: OnTrouble) {
  let current: keyof typeof troubles | undefined
  let answeredAtMs = Number.NEGATIVE_INFINITY
  async function watch<Answer>(call: Promise<Answer>, hasAmount = true): Promise<Answer> {
    try {
      const answer = await call
      answeredAtMs = performance.now()
      if (hasAmount || current === 'key') current = undefined
      return answer
    } catch (error) {
      const found = troubleIn(error)
      if (found !== undefined && found !== current) onTrouble(troubles[found], error)
      current = found ?? current
      throw error
    }
  }
  return {
    watch,
    trouble: () => current && troubles[current],
    sinceAnsweredMs: () => performance.now() - answeredAtMs,
  }
}

export function watchPayments(payments: Payments, onTrouble: OnTrouble): WatchedPayments {
  const { watch, ...seen } = watcher(onTrouble)
  return {
    ...seen,
    payments: {
      processPayment: (...call) => watch(payments.processPayment(...call)),
      authorizePayment: (...call) => watch(payments.authorizePayment(...call)),
      capturePayment: (...call) => watch(payments.capturePayment(...call)),
      refundPayment: (...call) => watch(payments.refundPayment(...call)),
      getPayment: (...call) => watch(payments.getPayment(...call), false),
      voidPayment: (...call) => watch(payments.voidPayment(...call), false),
    },
  }
}

export function watchHosted(
  hosted: HostedPayments,
  onTrouble: OnTrouble,
): WatchedPayments<HostedPayments> {
  const { watch, ...seen } = watcher(onTrouble)
  return {
    ...seen,
    payments: {
      amountProblem: hosted.amountProblem,
      listDisputes: hosted.listDisputes,
      listBounces: hosted.listBounces,
      openCheckout: (...call) => watch(hosted.openCheckout(...call)),
      capturePayment: (...call) => watch(hosted.capturePayment(...call)),
      refundPayment: (...call) => watch(hosted.refundPayment(...call)),
      getPayment: (...call) => watch(hosted.getPayment(...call), false),
      voidPayment: (...call) => watch(hosted.voidPayment(...call), false),
    },
  }
}

/** Shows what keeps failing at Stripe in the metrics, and returns its text for /readyz. */
export function showStripeFailures(failures: Failures, metrics: Metrics): () => string | undefined {
  const help = 'Kinds of request that have failed at Stripe several times in a row'
  addGauge(metrics, 'agora_stripe_requests_failing', help, () => failures.repeated().length)
  return () =>
    failures
      .repeated()
      .map(({ request, times, problem }) => `${request} has failed ${times} times: ${problem}`)
      .join('; ') || undefined
}
