/** The stand-in's hosted page. It has no scripts, and takes no real card. */
import { formatMoney, standardDecimals } from '../../common/money.ts'
import { escapeXml as escaped } from '../../payment-soap/envelope.ts'
import { fromStripe } from '../../integrations/stripe/amounts.ts'
import { testCards } from '../../integrations/stripe/test-cards.ts'
import type { StripeResponse } from '../../integrations/stripe/transport.ts'
import type { StripeAccount } from './account.ts'
import { ApiError, type Payment } from './objects.ts'

const cardNames = {
  [testCards.accepted]: 'works',
  [testCards.failingRefunds]: 'its refunds fail',
  [testCards.disputed]: 'its owner disputes the charge',
}

/** `form`: what the buyer has submitted. */
export function hostedPage(
  account: StripeAccount,
  checkoutId: string,
  form: URLSearchParams | undefined,
): StripeResponse {
  let payment: Payment
  try {
    payment = account.payment(checkoutId)
  } catch (error) {
    if (error instanceof ApiError) return page(404, 'There is no such checkout', '')
    throw error
  }
  const { session } = payment
  const card = form?.has('decline') ? testCards.declined : form?.get('card') || undefined
  if (form !== undefined && account.pay(checkoutId, card)) {
    const location = new URL(session.success_url ?? '').href
    return { status: 303, headers: { location }, body: '' }
  }
  const back = session.cancel_url && `<p><a href="${escaped(session.cancel_url)}">Go back</a></p>`
  if (session.status === 'expired') return page(410, 'This checkout has expired', back ?? '')
  if (session.status === 'complete') return page(200, 'This checkout is paid', back ?? '')
  const declined = form === undefined ? '' : '<p role="alert">Your card was declined.</p>'
  return page(200, `Pay ${totalOf(payment)}`, `${declined}${formOf(payment)}${back ?? ''}`)
}

function totalOf({ session }: Payment): string {
  const currency = session.currency?.toUpperCase() ?? ''
  const currencyDecimals = standardDecimals(currency)
  const total = fromStripe(session.amount_total ?? 0, currency, { currency, currencyDecimals })
  return formatMoney(total, currencyDecimals)
}

function formOf({ params }: Payment): string {
  const names = (params.line_items ?? []).map((line) => line.price_data?.product_data?.name ?? '')
  const cards = Object.entries(cardNames).map(
    ([number, name]) => `<option value="${number}">${number}: ${name}</option>`,
  )
  return `<p>${escaped(names.join(', '))}</p>
<form method="post">
  <p><label for="card">Test card</label> <select id="card" name="card">${cards.join('')}</select></p>
  <p><button>Pay</button> <button name="decline">Decline the card</button></p>
</form>`
}

function page(status: number, title: string, content: string): StripeResponse {
  const body = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${title}</title>
<style>
  body { font: 1rem/1.5 system-ui, sans-serif; max-width: 32rem; margin: 3rem auto; padding: 0 1rem }
  button, select { font: inherit; padding: 0.5rem 1rem; max-width: 100% }
</style>
<main>
<h1>${title}</h1>
${content}
<p>This is Agora's stand-in for Stripe. No money moves.</p>
</main>
</html>`
  const headers = { 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-store' }
  return { status, headers, body }
}
