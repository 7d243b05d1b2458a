/** Several marketplaces with one key and one STRIPE_MARKETPLACE. */
import { expect, it } from 'vitest'
import { type Checkout, createStripeClient } from '../../../integrations/stripe/client.ts'
import type { Lineage } from '../../../integrations/stripe/api.ts'
import { openStripeRecords } from '../../../integrations/stripe/records.ts'
import { readWebhook } from '../../../integrations/stripe/webhook.ts'
import { openShop } from './shop.ts'

const original: Lineage = { foundedAtMs: 1_000, restoredAtMs: 0, wasRestored: false }
const stranger: Lineage = { ...original, foundedAtMs: 2_000 }
const restoredAt = (restoredAtMs: number, of = original): Lineage => ({
  ...of,
  restoredAtMs,
  wasRestored: true,
})
const replaced = { definite: false, message: expect.stringContaining('has taken over') }

function openAccount() {
  const shop = openShop()
  const marketplace = (lineage: Lineage) => {
    const options = { ...shop.options, readLineage: async () => lineage }
    const [client, records] = [createStripeClient(options), openStripeRecords(options)]
    return {
      client,
      records,
      options,
      /** The purchases whose payments `settle` would cancel if it had no record of them. */
      async owned(): Promise<string[]> {
        const { payments } = await records.page()
        return payments.flatMap(({ reference, isInDoubt }) => (isInDoubt ? [] : reference)).sort()
      },
      refund: ({ reference: paymentReference, checkoutId }: Checkout) =>
        client.refundPayment({
          reference: 'r1',
          paymentReference,
          checkoutId,
          amount: shop.money(100),
        }),
    }
  }
  return { ...shop, marketplace }
}

it("a marketplace owns what it has made, and a restore also its original's [Y20]", async () => {
  const { marketplace, open } = openAccount()
  await open(1_000, marketplace(original).client)
  await open(1_000, marketplace(stranger).client)
  await open(1_000, marketplace(restoredAt(5_000)).client)
  expect(await marketplace(original).owned()).toEqual(['p1'])
  expect(await marketplace(stranger).owned()).toEqual(['p2'])
  expect(await marketplace(restoredAt(9_000, stranger)).owned()).toEqual(['p2'])
  // The first restore is lost, too, and the same backup is restored again.
  expect(await marketplace(restoredAt(6_000)).owned()).toEqual(['p1', 'p3'])
})

it('a payment without marks is refunded by whoever has recorded it, or has lost it [Y20]', async () => {
  const { marketplace, captured } = openAccount()
  const earlier = await captured()
  expect(await marketplace(stranger).owned()).toEqual([])
  expect(await marketplace(original).refund(earlier)).toBe('REFUNDED')
  expect(await marketplace(restoredAt(5_000)).owned()).toEqual(['p1'])
  expect(await marketplace(restoredAt(0)).owned()).toEqual(['p1'])
})

it('a webhook names its page only to the owner, who may cancel it [Y20]', async () => {
  const { marketplace, open, account, clock } = openAccount()
  const { checkoutId } = await open(1_000, marketplace(original).client)
  account.pay(checkoutId)
  const webhooks = account.takeWebhooks()
  const pagesFor = async (lineage: Lineage) => {
    const { options } = marketplace(lineage)
    const hints = await Promise.all(webhooks.map((one) => readWebhook(one, options, clock.nowMs)))
    return hints.flatMap((hint) => hint?.checkoutId ?? [])
  }
  expect(await pagesFor(original)).toEqual([checkoutId])
  expect(await pagesFor(restoredAt(5_000))).toEqual([checkoutId])
  expect(await pagesFor(stranger)).toEqual([])
})

it("another marketplace's problems are not listed [Y20]", async () => {
  const { marketplace, captured, account } = openAccount()
  account.refundInDashboard((await captured(1_000, marketplace(original).client)).checkoutId)
  expect(await marketplace(original).records.problems()).toHaveLength(1)
  expect(await marketplace(stranger).records.problems()).toEqual([])
})

it.each([
  ['with marks', true],
  ['without marks', false],
])('after a takeover, the original leaves its payments %s alone [Y21]', async (_, hasMarks) => {
  const { marketplace, captured, open, account, booked, client } = openAccount()
  const [first, other] = [marketplace(original), marketplace(stranger)]
  const through = hasMarks ? first.client : client
  const [paid, held, unpaid] = [
    await captured(1_000, through),
    await open(1_000, through),
    await open(1_000, through),
  ]
  account.pay(held.checkoutId)
  const theirs = await captured(1_000, other.client)
  const restored = marketplace(restoredAt(5_000))
  await restored.records.takeOver()

  const before = structuredClone(account.books())
  await expect(first.refund(paid)).rejects.toMatchObject(replaced)
  for (const one of [paid, held, unpaid]) {
    await expect(first.client.voidPayment(one)).rejects.toMatchObject(replaced)
  }
  await expect(open(1_000, first.client)).rejects.toMatchObject(replaced)
  await expect(first.records.takeOver()).rejects.toMatchObject(replaced)
  expect(account.books()).toEqual(before)

  expect(await other.refund(theirs)).toBe('REFUNDED')
  await restored.client.voidPayment(held)
  expect(booked(held).status).toBe('canceled')
  await expect(first.refund(paid)).rejects.toMatchObject(replaced)

  // The operator goes back to the original, with after-restore.
  const again = marketplace(restoredAt(6_000))
  await again.records.takeOver()
  await expect(restored.refund(paid)).rejects.toMatchObject(replaced)
  expect(await again.refund(paid)).toBe('REFUNDED')
})
