import { expect, it } from 'vitest'
import { NOTICES_MAX } from '../../../common/orders/pickups.ts'
import type { Order__Output } from '../../../db-products/api.ts'
import { letterOf } from '../testing/letters.ts'

const counts = { sku: '', quantity: 2, shipped: 0, cancelled: 0, returned: 0, refunded: 0 }
const price = { amount: 400, currency: 'USD' }
const loaf = { ...counts, price, itemId: '4-0', name: 'Loaf', exemption: 'perishable' }
const jam = { ...counts, price, itemId: '4-1', name: 'Jam' }
const untilMs = Date.UTC(2027, 0, 16, 13, 21)
const unpaid = { atPickup: { paidAtMs: 0, amount: 1_600, handedBack: 0 } }

const waiting = (stage: string, more: Partial<Order__Output> = {}): Partial<Order__Output> => ({
  pickup: { storeId: 3, name: 'Mill Lane', where: '7 to 12' },
  pickupWait: { stage, untilMs },
  readyAtMs: 1,
  lines: [loaf, jam],
  shipments: [],
  returns: [],
  ...more,
})

/** Without the breaks of its lines. */
async function textOf(...given: Parameters<typeof letterOf>): Promise<string> {
  return (await letterOf(...given)).text.replace(/\s+/g, ' ')
}

it.each([
  ['you get a refund.', { lines: [jam] }],
  ['Perishable goods are not refunded', { lines: [loaf] }],
  ['You get a refund, except for what is perishable: 2 × Loaf.', {}],
  ['you pay nothing.', unpaid],
])('each mail before the end has the date and the rule: %s [J50]', async (rule, more) => {
  const mails = [
    { kind: 'ready' },
    ...['reminded', 'changed'].map((text) => ({ kind: 'pickup', text })),
  ]
  for (const mail of mails) {
    const text = await textOf(mail, { order: waiting('reminded', more) })
    expect(text).toContain('It is kept for you until Sat, 16 Jan 2027 13:21 UTC.')
    expect(text).toContain(rule)
    expect(text).toContain('Mill Lane, 7 to 12')
  }
})

it('tells the seller what an end would do, unless the buyer has come meanwhile [J50]', async () => {
  const mail = { kind: 'pickup', text: 'overdue', role: 'seller' } as const
  const text = await textOf(mail, { order: waiting('overdue') })
  expect(text).toContain('Cancelled, and for sale again: 2 × Jam. The buyer is refunded')
  expect(text).toContain('not for sale again: 2 × Loaf. You keep their price.')
  const { pickupWait: _, ...collected } = waiting('', { state: 'shipped' })
  await expect(letterOf(mail, { order: collected })).rejects.toThrow('It is dropped')
})

it('tells the buyer what became of each item and its money [J51]', async () => {
  const lines = [loaf, jam].map(({ itemId, quantity }) => ({ itemId, quantity }))
  const mail = { kind: 'pickup', text: 'ended', lines }
  const left = { carrier: '', trackingNumber: '', storeId: 0, storeName: '', atMs: 0, former: [] }
  const shipments = [{ ...left, lines: lines.slice(0, 1), isUncollected: true }]
  expect(await textOf(mail, { order: waiting('overdue', { shipments }) })).toMatch(
    /Cancelled.*2 × Jam.*confirm your refund.*Not refunded.*2 × Loaf.*are perishable/i,
  )
  const free = await textOf(mail, { order: waiting('overdue', unpaid) })
  expect(free).toContain('you owe nothing')
  expect(free).not.toMatch(/refund/i)
})

it('the last mail about a change says that it is the last [J52]', async () => {
  const textAt = (number: number) =>
    textOf({ kind: 'pickup', text: 'changed', number }, { order: waiting('ready') })
  expect(await textAt(NOTICES_MAX - 1)).not.toContain('Further changes')
  expect(await textAt(NOTICES_MAX)).toContain('Further changes are shown only on your order page.')
})
