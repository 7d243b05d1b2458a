/** The adapter and the real SDK in front of a stand-in account, without sockets and with a clock. */
import type { Currency, Money } from '../../../common/money.ts'
import type { RefundResult } from '../../../payment-soap/client.ts'
import type { StripeOptions } from '../../../integrations/stripe/api.ts'
import { type Checkout, createStripeClient } from '../../../integrations/stripe/client.ts'
import { openStripeRecords } from '../../../integrations/stripe/records.ts'
import type { StripeRequest } from '../../../integrations/stripe/transport.ts'
import { type BookedPayment, StripeAccount, settingsOf } from '../../stripe/account.ts'

export const DAY_MS = 24 * 3_600_000
export const dollars: Currency = { currency: 'USD', currencyDecimals: 2 }
export const urls = { successUrl: 'http://127.0.0.1/paid', cancelUrl: 'http://127.0.0.1/back' }

export function openShop(currency = dollars) {
  const clock = { nowMs: Date.UTC(2026, 0, 1) }
  const nowUnixMs = (): number => clock.nowMs
  const account = new StripeAccount({ nowUnixMs, seed: 1 })
  const hooks: { pattern: RegExp; act: () => unknown }[] = []
  const requests: string[] = []
  const transport = async (request: StripeRequest, timeoutMs: number) => {
    const line = `${request.method} ${request.path}`
    requests.push(line)
    const place = hooks.findIndex(({ pattern }) => pattern.test(line))
    if (place >= 0) await hooks.splice(place, 1)[0]?.act()
    return await account.transport(request, timeoutMs)
  }
  const sleep = async (ms: number): Promise<void> => {
    clock.nowMs += ms
  }
  const settings = settingsOf(currency)
  const options: StripeOptions = { ...settings, timeoutMs: 1000, transport, nowUnixMs, sleep }
  const client = createStripeClient(options)
  const money = (amount: number): Money => ({ amount, currency: currency.currency })
  let purchases = 0

  async function open(amount = 1000, through = client): Promise<Checkout> {
    purchases += 1
    const reference = `p${purchases}`
    const request = { reference, amount: money(amount), description: 'Tea', limitSeconds: 900 }
    const { checkoutId } = await through.openCheckout({ ...request, ...urls })
    return { reference, checkoutId }
  }

  return {
    clock,
    account,
    /** The method and path of each, oldest first. */
    requests,
    options,
    client,
    records: openStripeRecords(options),
    money,
    open,
    /** Runs `act` just before the next such request arrives. */
    justBefore: (pattern: RegExp, act: () => unknown): unknown => hooks.push({ pattern, act }),
    async captured(amount = 1000, through = client): Promise<Checkout> {
      const checkout = await open(amount, through)
      account.pay(checkout.checkoutId)
      await through.capturePayment({ ...checkout, amount: money(amount) })
      return checkout
    },
    refund(checkout: Checkout, reference: string, amount: number): Promise<RefundResult> {
      const { reference: paymentReference, checkoutId } = checkout
      return client.refundPayment({
        reference,
        paymentReference,
        checkoutId,
        amount: money(amount),
      })
    },
    booked: ({ checkoutId }: Checkout) =>
      account.books().find((one) => one.checkoutId === checkoutId) as BookedPayment,
  }
}
