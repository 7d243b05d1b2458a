/** Refunds and disputes at Stripe's stand-in. The office asks it, so no purchase is needed. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { type OfficeClient, slow } from '../../../office/api/client.ts'
import type { ServedOffice } from '../../../office/server/serve.ts'
import {
  createStripeClient,
  type HostedPaymentClient,
} from '../../../integrations/stripe/client.ts'
import { testCards } from '../../../integrations/stripe/test-cards.ts'
import { send } from '../../rest/http.ts'
import { settingsOf } from '../../stripe/account.ts'
import { type StandIn, startStandIn } from '../../stripe/stand-in.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import { clientOf, type OfficeMarket } from './fixture.ts'

const newDeadline = () => ({ atUnixMs: Date.now() + 60_000 })

export function problemRules(market: () => OfficeMarket): void {
  const { run, said } = commandsOf(market)
  let standIn: StandIn
  let stripe: HostedPaymentClient
  let served: ServedOffice
  let office: OfficeClient

  beforeAll(async () => {
    standIn = await startStandIn()
    const settings = { ...settingsOf(market().office.config), apiUrl: standIn.url }
    stripe = createStripeClient({ ...settings, timeoutMs: 60_000 })
    served = await market().serveAnother({ paymentProvider: 'stripe', stripe: settings })
    office = clientOf(served, market().first.token)
  })
  afterAll(async () => {
    vi.unstubAllEnvs()
    for (const one of [office, stripe]) one?.close()
    await Promise.all([served?.close(0), standIn?.close()])
  })

  async function paid(reference: string, card?: string): Promise<string> {
    const urls = { successUrl: standIn.url, cancelUrl: standIn.url }
    const wanted = { reference, amount: usd(2_000), description: 'A lamp', limitSeconds: 900 }
    const { checkoutId } = await stripe.openCheckout({ ...wanted, ...urls }, newDeadline())
    standIn.account.pay(checkoutId, card)
    await stripe.capturePayment({ reference, checkoutId, amount: wanted.amount }, newDeadline())
    return checkoutId
  }

  it('the office has its documentation with Stripe, too', async () => {
    const { text } = await send({ method: 'GET', url: `${served.url}/openapi.json` })
    expect(JSON.parse(text).paths).toHaveProperty(['/v1/payment-problems'])
  })

  it('each is shown with its purchase, and a failed refund is paid again once [Y18]', async () => {
    const { account } = standIn
    const checkoutId = await paid('pRefunded')
    account.holdRefunds(checkoutId)
    const refund = { reference: 'rOne', paymentReference: 'pRefunded', amount: usd(500) }
    await stripe.refundPayment({ ...refund, checkoutId }, newDeadline())
    account.refundInDashboard(await paid('pForeign'), 300)
    account.dispute(await paid('pDisputed'))
    const listed = async () =>
      (await office.call('GET /v1/payment-problems', undefined, slow)).items
    const kinds = async () => (await listed()).map((one) => `${one.purchaseId} ${one.kind}`).sort()
    const idOf = async (purchaseId: string) =>
      (await listed()).find((one) => one.purchaseId === purchaseId)?.id ?? ''
    const others = ['pDisputed dispute', 'pForeign refund_foreign']
    expect(await kinds()).toEqual([...others, 'pRefunded refund_pending'])
    expect((await office.call('GET /v1/overview')).waiting.paymentProblems).toBe(3)
    const id = await idOf('pRefunded')
    expect(await codeOf(office.call('POST /v1/payment-problems/{id}/pay-again', id))).toBe(
      'NOT_REFUNDABLE',
    )

    account.endRefund(id, 'failed')
    for (const [name, value] of Object.entries(standIn.variables)) vi.stubEnv(name, value)
    expect(await said('payment-problems')).toContain(`./agora payment-problems pay-again ${id}`)
    const payAgain = () => said('payment-problems', 'pay-again', id)
    expect(await payAgain()).toContain('The buyer is not paid yet.')
    expect(await payAgain()).toContain('nothing more is paid')
    await office.call('POST /v1/payment-problems/{id}/pay-again', id)
    expect(account.books().find((one) => one.checkoutId === checkoutId)?.refunds).toHaveLength(2)
    account.endRefund(await idOf('pRefunded'), 'succeeded')
    expect(await kinds()).toEqual(others)

    await office.call('POST /v1/payment-problems/{id}/dismiss', await idOf('pForeign'), {
      note: 'Adjusted.',
    })
    expect(await kinds()).toEqual(['pDisputed dispute'])
    expect((await office.call('GET /v1/actions')).items[0]).toMatchObject({ note: 'Adjusted.' })
    expect(await market().first.call('GET /v1/payment-problems', undefined, slow)).toEqual({
      provider: 'mock',
      items: [],
    })
  })

  it('pay-again fails if the second refund fails, too [Y18]', async () => {
    for (const [name, value] of Object.entries(standIn.variables)) vi.stubEnv(name, value)
    const checkoutId = await paid('pFailing', testCards.failingRefunds)
    const refund = { reference: 'rTwo', paymentReference: 'pFailing', amount: usd(500) }
    await stripe.refundPayment({ ...refund, checkoutId }, newDeadline())
    const { items } = await office.call('GET /v1/payment-problems', undefined, slow)
    const id = items.find(({ purchaseId }) => purchaseId === 'pFailing')?.id ?? ''
    expect(await run('payment-problems', 'pay-again', id)).toMatchObject({
      ...refused(5, 'has failed at Stripe again'),
      stdout: '',
    })
  })
}
