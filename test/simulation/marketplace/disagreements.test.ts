/**
 * The payment service has something else than Agora expects. This is the real service, over SOAP,
 * and the tests use it behind Agora's back.
 */
import { describe, expect, it } from 'vitest'
import { drive } from '../../../purchases/drive.ts'
import { watchPayments } from '../../../purchases/payments/trouble.ts'
import type { Payments, Ports, Purchase } from '../../../purchases/ports.ts'
import { driveRefund } from '../../../purchases/drive-refund.ts'
import { contextOf, purchaseIn } from '../../../purchases/groups/records.ts'
import { decliningCard, usd } from '../../../operations/demo/people.ts'
import { items } from '../../../db-products/items/tables.ts'
import { followRefund } from '../../../roles/api/refunds.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { refundBody } from '../../../roles/server/wire.ts'
import { TOKEN } from '../../../roles/testing/serve.ts'
import { card, openMarket } from './market.ts'
import { usePaymentService } from './payment-service.ts'

const service = usePaymentService()
const newDeadline = () => ({ atUnixMs: Date.now() + 20_000 })
let purchases = 0

/** A purchase of 2.00 USD that is open, and whose card is not used yet. */
async function opened() {
  const market = await openMarket()
  const reference = `p${++purchases}`
  const payments = await service()
  const opening = { purchaseId: reference, cardLast4: '4242', claimedBy: 'me', claimSeconds: 8 }
  const reply = await market.groups.customers.openPurchase(
    { ...opening, context: contextOf('open'), tokenHash: tokenHash(TOKEN) },
    { deadline: newDeadline() },
  )
  const ports: Ports = { ...market.ports, payments }
  const run = async (purchase: Purchase, other: Partial<Ports> = {}, by = card) =>
    (await drive(purchase, {
      ports: { ...ports, ...other },
      card: by,
      deadline: newDeadline(),
    })) as Purchase
  return { ...market, ports, payments, reference, run, purchase: purchaseIn(reply) }
}
type Opened = Awaited<ReturnType<typeof opened>>
type Meddle = (market: Opened) => Promise<unknown>

const refundThere = ({ payments, reference }: Opened, amount: number, id = 'by-hand') =>
  payments.refundPayment({ reference: id, paymentReference: reference, amount: usd(amount) })
const voidThere: Meddle = ({ payments, reference }) => payments.voidPayment(reference)
const loseLedger: Meddle = async (market) => {
  Object.assign(market.ports, { payments: await service({ ledger: 'new' }) })
}

async function expectGivenUp(market: Opened, ended: Purchase, [buyer, operator]: [RegExp, RegExp]) {
  expect(ended).toMatchObject({ state: 'failed', failure: { code: 'PURCHASE_ABANDONED' } })
  expect(ended.failure?.message).toMatch(buyer)
  expect(ended.failure?.message).not.toMatch(/\d|USD|EUR/)
  expect(market.toldOperator).toEqual([expect.stringMatching(operator)])
  expect(market.products.all(items)).toMatchObject([{ quantity: 5, held: 0 }])
  const { status } = await market.ports.payments.getPayment(market.reference)
  expect(['VOIDED', 'DECLINED']).toContain(status)
}

describe('a purchase is given up with the true reason [P20]', () => {
  const charge =
    (amount: number, by = card): Meddle =>
    ({ payments, reference }) =>
      payments.processPayment({ reference, card: by, amount: usd(amount) })
  const inEuros: Meddle = async ({ ports }) => {
    Object.assign(ports, { payments: await service({ ledger: 'euros', currency: 'EUR' }) })
  }
  const chargeInEuros: Meddle = async (market) => {
    await inEuros(market)
    const amount = { amount: 200, currency: 'EUR' }
    await market.ports.payments.processPayment({ reference: market.reference, card, amount })
  }

  it.each<[string, Meddle, RegExp, RegExp]>([
    ['has another amount', charge(199), /another amount/, /2.00 USD.*APPROVED, 1.99 USD/],
    ['has another currency', chargeInEuros, /another amount/, /APPROVED, 2.00 EUR/],
    [
      'was declined for another card',
      charge(200, decliningCard),
      /not tried your card/,
      /DECLINED/,
    ],
    ['was voided', voidThere, /cancelled at the payment service/, /VOIDED/],
    ['is in a currency that is refused', inEuros, /fault on our side/, /currency must be EUR/],
  ])('if the payment under its reference %s', async (_, meddle, ...told) => {
    const market = await opened()
    await meddle(market)
    await expectGivenUp(market, await market.run(market.purchase), told)
  })

  const capture =
    (amount: number): Meddle =>
    ({ payments, reference }) =>
      payments.capturePayment({ reference, amount: usd(amount) })
  const captureAndRefund: Meddle = (market) =>
    capture(200)(market).then(() => refundThere(market, 50))

  it.each<[string, Meddle, RegExp, RegExp]>([
    ['lost', loseLedger, /no longer knows the authorization/, /UNKNOWN/],
    ['voided', voidThere, /cancelled at the payment service/, /VOIDED/],
    ['captured in part', capture(150), /another amount/, /APPROVED, 1.50 USD/],
    ['captured and refunded', captureAndRefund, /was refunded/, /0.50 USD refunded/],
  ])('if its authorization is %s during a review', async (_, meddle, ...told) => {
    const market = await opened()
    const rule = { rule: 'all', lackedFacts: false, approvesAtLimit: true, decidedBy: '', note: '' }
    const verdict = { screening: { ...rule, verdict: 'review' }, reviewSeconds: 60 } as const
    const waiting = await market.run(market.purchase, { screen: async () => verdict })
    expect(waiting.state).toBe('review')
    await meddle(market)
    await expectGivenUp(market, await market.run(waiting), told)
  })

  it('if the card has expired, which is nothing for the operator', async () => {
    const { run, purchase, toldOperator } = await opened()
    const { failure } = await run(purchase, {}, { ...card, expiration: '01/20' })
    expect(failure?.message).toContain('does not accept the card: its expiration is in the past')
    expect(toldOperator).toEqual([])
  })
})

describe('a refund that fails says why [R6]', () => {
  it.each<[string, Meddle, RegExp]>([
    ['was lost', loseLedger, /no record of the payment/],
    ['was voided', voidThere, /cancelled at the payment service/],
    ['was refunded in part', (market) => refundThere(market, 1), /too little is left/],
    ['has another refund of its id', (market) => refundThere(market, 1, 'r1'), /another amount/],
  ])('if the payment %s', async (_, meddle, reason) => {
    const market = await opened()
    const { ports, groups, reference: purchaseId } = market
    expect((await market.run(market.purchase)).state).toBe('completed')
    await meddle(market)
    const units = { id: 'r1', purchaseId, lines: [], reason: '' }
    await driveRefund(await ports.records.openRefund(units, newDeadline()), ports, newDeadline())
    const request = { context: {}, refundId: 'r1' }
    const refund = refundBody(
      (await groups.customers.getRefund(request, { deadline: newDeadline() })).refund,
    )
    expect(refund).toMatchObject({ state: 'failed', failure: expect.stringMatching(reason) })
    await expect(followRefund(refund, async () => refund)).rejects.toThrow(reason)
    expect(market.toldOperator).toEqual([expect.stringContaining('Refund r1 of 2.00 USD')])
  })
})

it.each([
  ['key', { apiKey: 'wrong' }, /PAYMENT_API_KEY/],
  ['currency', { ledger: 'euros', currency: 'EUR' }, /currency must be EUR/],
])('a wrong %s is reported once, and until it is right [P20]', async (what, wrong, details) => {
  const reported: string[] = []
  const client: Payments = { ...(await service(wrong)) }
  const { payments, trouble } = watchPayments(client, (_, error) => reported.push(String(error)))
  const charge = () => payments.processPayment({ reference: what, card, amount: usd(1) })
  for (const _ of [1, 2]) await expect(charge()).rejects.toThrow(details)
  await payments.getPayment(what).catch(() => undefined)
  expect(reported).toEqual([expect.stringMatching(details)])
  expect(trouble()).toBe(`the payment service refuses its ${what}`)
  Object.assign(client, await service())
  await charge()
  expect(trouble()).toBeUndefined()
})
