/** How the buyer's commands show refunds, and the reversals after a dispute is won late. */
import { expect, it } from 'vitest'
import { type Answers, commandLine, order, usd } from '../../roles/testing/command-line.ts'
import { runCli } from '../cli.ts'

const buyer = (answers: Answers) => commandLine('buyer', runCli, answers)

it('a purchase names the lines of each refund, and subtracts its reversals [R10]', async () => {
  const ofMug = (amount: number) => ({
    state: 'completed',
    lines: [],
    adjustment: usd(amount),
    amounts: [{ itemId: '2-1', amount: usd(amount) }],
    total: usd(amount),
    createdAt: order.placedAt,
  })
  const purchase = {
    id: 'p1',
    state: 'completed',
    failure: null,
    card: { last4: '4242' },
    postage: usd(0),
    total: usd(1_200),
    refunds: [ofMug(900), ofMug(200)],
    reversals: [{ ...ofMug(900), kind: 'reversal' }],
    lines: [{ itemId: '2-1', name: 'Mug', quantity: 1, price: usd(1_200), refunded: 0 }],
    transitions: [{ state: 'pending', at: order.placedAt }],
  }
  const { run } = await buyer({
    'GET /v1/purchases': { items: [purchase], next: null },
    'GET /v1/purchases/p1': purchase,
  })
  expect((await run('purchases')).said).toMatch(/12\.00 USD +2\.00 USD/)
  expect((await run('purchase p1')).said).toMatch(
    /2\.00 USD for a price reduction: completed\n +2\.00 USD of 2-1 Mug\nreversals .* 9\.00 USD: /,
  )
})

it('a receipt names the line of each reduction, and has its reversals in order [R10]', async () => {
  const sheet = (number: string, day: number, amount: number) => ({
    number,
    issuedAt: `2026-01-0${day}T12:00:00.000Z`,
    lines: [],
    postage: usd(0),
    adjustment: usd(amount),
    total: usd(amount),
    tax: usd(0),
  })
  const adjustments = [{ name: 'Mug', amount: usd(300) }]
  const { run } = await buyer({
    'GET /v1/orders/12/receipt': {
      ...sheet('1', 1, 0),
      orderId: 12,
      sellerName: 'Ann',
      issuer: null,
      creditNotes: [{ ...sheet('C1', 2, 400), adjustments }, sheet('C3', 4, 200)],
      reversals: [{ ...sheet('C2', 3, 300), adjustments }],
    },
  })
  expect((await run('orders receipt 12')).said).toMatch(
    /note C1.*reduction: Mug +3\.00 USD\nPrice reduction +1\.00.*Reversal C2.*note C3.*reduction +2\.00/s,
  )
})

it('an order shows the refunds that are under way', async () => {
  const { run } = await buyer({ 'GET /v1/orders/12': { ...order, refunding: usd(300) } })
  expect((await run('orders show 12')).said).toMatch(/being refunded +3\.00 USD/)
})
