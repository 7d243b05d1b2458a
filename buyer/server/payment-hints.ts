/**
 * The two ways in which a server hears that a buyer may have paid: Stripe's webhook, and the buyer's
 * return to the shop. Neither needs a session, and neither is believed: the server asks Stripe.
 */
import type { Express } from 'express'
import { AppError } from '../../common/errors.ts'
import { parsePurchaseId } from '../../common/ids.ts'
import {
  readWebhook,
  SIGNATURE_HEADER,
  type WebhookSettings,
} from '../../integrations/stripe/webhook.ts'
import type { HttpAppOptions } from '../../platform/http/app.ts'
import { AddressLimiter, clientAddressOf } from '../../platform/http/rate-limit.ts'
import { PAID_PARAMETER } from '../../purchases/hosted/actions.ts'
import type { PaymentWatch } from '../../purchases/hosted/watch.ts'

const WEBHOOK_PATH = '/webhooks/stripe'
/** An event has a few KB. */
const WEBHOOK_MAX_BYTES = 262_144
/** Anybody can come back, as often as they like, but Stripe limits our calls. */
const RETURNS_PER_SECOND = { all: 3, ofAddress: 0.5 }
const RETURNS_BURST = { all: 10, ofAddress: 3 }

type Routes = Required<Pick<HttpAppOptions, 'bodiesAt' | 'bodyLimitBytesAt'>> & {
  serve(app: Express): void
}

/** Adds them to the other routes that are not part of the API. */
export function withPaymentHints(
  others: Routes,
  settings: WebhookSettings,
  watch: Pick<PaymentWatch, 'hint'>,
): Routes {
  return {
    bodiesAt: (path) => (path === WEBHOOK_PATH ? 'signed' : others.bodiesAt(path)),
    bodyLimitBytesAt: (path) =>
      path === WEBHOOK_PATH ? WEBHOOK_MAX_BYTES : others.bodyLimitBytesAt(path),
    serve(app) {
      others.serve(app)
      serveWebhook(app, settings, watch)
      noticeReturns(app, watch)
    },
  }
}

function serveWebhook(app: Express, settings: WebhookSettings, watch: Pick<PaymentWatch, 'hint'>) {
  app.post(WEBHOOK_PATH, async (request, response) => {
    const webhook = { body: request.body ?? '', signature: request.get(SIGNATURE_HEADER) }
    const { reference = '', checkoutId } = (await readWebhook(webhook, settings)) ?? {}
    const purchaseId = parsePurchaseId(reference)
    // Stripe repeats a webhook that fails. For a lost purchase, nothing else would.
    if (purchaseId !== undefined && !(await watch.hint({ purchaseId, checkoutId }))) {
      throw new AppError('UNAVAILABLE', { message: 'The payment of a webhook cannot be looked up' })
    }
    response.status(200).end()
  })
}

/** The shop serves the page itself, and does not wait for this. */
function noticeReturns(app: Express, watch: Pick<PaymentWatch, 'hint'>): void {
  const ofAddress = new AddressLimiter(RETURNS_PER_SECOND.ofAddress, RETURNS_BURST.ofAddress)
  const ofAll = new AddressLimiter(RETURNS_PER_SECOND.all, RETURNS_BURST.all)
  app.use((request, _response, next) => {
    const purchaseId = parsePurchaseId(/^\/purchases\/([^/]+)$/.exec(request.path)?.[1] ?? '')
    if (purchaseId !== undefined && PAID_PARAMETER in request.query) {
      const nowMs = performance.now()
      const hasRoom =
        ofAddress.take(clientAddressOf(request), nowMs).waitMs === 0 &&
        ofAll.take('', nowMs).waitMs === 0
      if (hasRoom) void watch.hint({ purchaseId })
    }
    next()
  })
}
