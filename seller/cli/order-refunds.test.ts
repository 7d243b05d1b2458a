/** What the seller's commands for refunds send, and what they say about the outcome. */
import { describe, expect, it } from 'vitest'
import { type Answers, commandLine, order, usd } from '../../roles/testing/command-line.ts'
import { runCli } from '../cli.ts'

const seller = (answers: Answers) => commandLine('seller', runCli, answers)
const withLeft = (amount: number) => ({
  ...order,
  refundable: { total: usd(amount), postage: usd(500) },
})

describe('orders refund', () => {
  const answers = {
    'GET /v1/orders/12': withLeft(4_100),
    'POST /v1/orders/12/refunds': withLeft(3_700),
  }

  it.each(['2-1', 'M1'])('takes an amount for the line %s, and one for the order', async (item) => {
    const { run, sent } = await seller(answers)
    const { said } = await run(`orders refund 12 --amount ${item}=3 --amount 1`)
    expect(sent.at(-1)?.body).toEqual({
      amount: usd(100),
      amounts: [{ itemId: '2-1', amount: usd(300) }],
    })
    expect(said).toMatch(/^The refund of 4\.00 USD follows\..*\n.*orders show 12\n$/)
  })

  it('says that --restock does nothing without units', async () => {
    const { run } = await seller(answers)
    expect((await run('orders refund 12 --amount 4 --restock')).said).toContain(
      'none are restocked',
    )
  })

  it.each([
    'refund 12 --amount M2=3',
    'refund 12 --amount =3',
    'refund 12 --amount 2-1=',
    'refund 12 --amount 2-1=3 --amount M1=4',
    'refund-return 12 1 --amount 0',
    "refund-return 12 1 --amount ''",
  ])('%s sends nothing', async (words) => {
    const { run, sent } = await seller(answers)
    expect((await run(`orders ${words}`)).code).toBe(2)
    expect(sent.filter(({ body }) => body)).toEqual([])
  })
})

describe('orders retry-refund', () => {
  const begun = { ...order, refunding: usd(300) }
  const repayments = [{ outcome: 'failed', amount: usd(300), reason: 'The card is closed.' }]
  const failed = { ...order, owed: usd(300), repayments }

  it.each([
    ['is paid', begun, order, 0, 'Refunded 3.00 USD.'],
    ['fails', begun, failed, 5, 'still owes 3.00 USD. The card is closed.'],
    ['cannot be followed', begun, { status: 404, code: 'ORDER_NOT_FOUND' }, 0, 'still under way'],
    ['is at a server that does not tell', order, order, 0, 'still under way'],
  ])('says the outcome of a refund that %s', async (_what, decided, later, code, text) => {
    const { run } = await seller({
      'POST /v1/orders/12/repayment': decided,
      'GET /v1/orders/12': later,
    })
    expect(await run('orders retry-refund 12')).toEqual({
      code,
      said: expect.stringContaining(text),
    })
  })
})
