/** A typed price means what the marketplace says, whatever this runtime thinks of its currency. */
import { expect, it } from 'vitest'
import { commandLine, mug } from '../../../roles/testing/command-line.ts'
import { runCli } from '../../cli.ts'

async function reprice(typed: string, amount: number, prices: Parameters<typeof commandLine>[3]) {
  const item = { ...mug, price: { amount, currency: prices?.currency } }
  const answers = { 'GET /v1/me': {}, 'PATCH /v1/items/2-1': item }
  const { run, sent } = await commandLine('seller', runCli, answers, prices)
  return { ...(await run(`price 2-1 ${typed}`)), stored: sent.find(({ body }) => body)?.body }
}

it.each([
  { currency: 'HUF', told: 2, amount: 270_000, shown: '2700.00 HUF' },
  { currency: 'HUF', told: 0, amount: 2_700, shown: '2700 HUF' },
  { currency: 'RSD', told: 2, amount: 270_000, shown: '2700.00 RSD' },
  { currency: 'JPY', amount: 2_700, shown: '2700 JPY' },
  { currency: 'KWD', amount: 2_700_000, shown: '2700.000 KWD' },
])('2700 is $amount, and is shown as $shown', async ({ amount, shown, ...prices }) => {
  const { said, stored } = await reprice('2700', amount, prices)
  expect(JSON.stringify(stored)).toContain(`{"amount":${amount},"currency":"${prices.currency}"}`)
  expect(said).toContain(`now costs ${shown}.`)
})

it('sends no price while the decimals are in doubt', async () => {
  expect(await reprice('2700', 0, { currency: 'HUF' })).toEqual({
    code: 2,
    said: expect.stringContaining('how many decimals HUF has'),
    stored: undefined,
  })
})

it('gives an example that the currency allows', async () => {
  const { said } = await reprice('19.99', 0, { currency: 'JPY' })
  expect(said).toContain('19.99 is not an amount of JPY. Example: 20')
})
