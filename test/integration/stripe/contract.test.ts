/** The contract against the stand-in: in each kind of currency, and as the operator's command. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { contract } from '../../../operations/cli/stripe/contract.ts'
import { Trial } from '../../../operations/cli/stripe/trial.ts'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { settingsOf } from '../../stripe/account.ts'
import { checkoutIdOf, type StandIn, startStandIn } from '../../stripe/stand-in.ts'
import { launcher, type Run } from '../command-line/launcher-process.ts'
import { dollars, openShop, urls } from './shop.ts'

it.each([
  ['USD', 2],
  ['JPY', 0],
  ['KWD', 3],
  ['ISK', 0],
  ['HUF', 0],
  ['MGA', 2],
])('holds in %s with %i decimals', async (currency, currencyDecimals) => {
  const { account, options, records } = openShop({ currency, currencyDecimals })
  const trial = new Trial(options, ({ url, card }) => account.pay(checkoutIdOf(url), card))
  for (const { run } of contract) await run(trial)
  expect(account.books().filter(({ held }) => held > 0)).toEqual([])
  // The marketplace's own audit sees none of it.
  expect([await records.page(), await records.problems()]).toEqual([{ payments: [] }, []])
})

describe('over HTTP', () => {
  const { http, close } = createHttpClient({ anyStatus: true })
  let standIn: StandIn
  beforeAll(async () => {
    standIn = await startStandIn()
  })
  afterAll(async () => {
    close()
    await standIn.close()
  })

  /** Pays at each link that the command prints, as a person would. */
  async function check(flags: string[], variables: object = {}): Promise<Run> {
    const env = { PATH: process.env.PATH, ...standIn.variables, ...variables }
    const words = [launcher, 'stripe', 'check', ...flags]
    const child = spawn(process.execPath, words, { env, cwd: await temporaryFolder() })
    const [stderr, closed] = [text(child.stderr), once(child, 'close')]
    let stdout = ''
    for await (const line of createInterface(child.stdout)) {
      const asked = stdout.match(/\b\d{16}\b/g)?.at(-1)
      if (line.includes('/pay/')) await http.post(line.trim(), `card=${asked}`)
      stdout += `${line}\n`
    }
    return { code: (await closed)[0], stdout, stderr: await stderr }
  }

  it('./agora stripe check runs all of it', async () => {
    const { code, stdout } = await check([])
    expect(stdout).toContain('make sure that it asks for 20.00 USD')
    expect(stdout).toContain(`${contract.length} ok, 0 failed, 0 skipped.`)
    expect(code).toBe(0)
  })

  it('./agora stripe check says what has failed, and what it has skipped', async () => {
    // The stand-in takes 1.00 AFN, which Stripe would not.
    const afghanis = { CURRENCY: 'AFN', CURRENCY_DECIMALS: '0' }
    const { code, stdout } = await check(['--unattended'], afghanis)
    expect(stdout).toMatch(/^failed +An amount that is too small is refused\n.*expected "amount"/m)
    expect(stdout).toContain('2 ok, 1 failed, 4 skipped.')
    expect(code).toBe(5)
  })

  it('./agora stripe check refuses a live key, and names a wrong one', async () => {
    const before = standIn.account.books().length
    const live = await check([], { STRIPE_SECRET_KEY: 'sk_live_of_the_stand_in' })
    expect(live).toMatchObject({ code: 2, stderr: expect.stringContaining('is a live key') })
    const wrong = await check([], { STRIPE_SECRET_KEY: 'sk_test_of_nobody' })
    expect(wrong).toMatchObject({ code: 7, stderr: expect.stringContaining('refuses the key') })
    expect(standIn.account.books()).toHaveLength(before)
  })

  it('the hosted page declines, pays once, and shows text as text', async () => {
    const settings = { ...settingsOf(dollars), apiUrl: standIn.url }
    const client = createStripeClient({ ...settings, timeoutMs: 60_000 })
    onTestFinished(client.close)
    const amount = { amount: 1250, currency: 'USD' }
    const request = { reference: 'p', amount, description: '<b>Tea</b>', limitSeconds: 60 }
    const { url } = await client.openCheckout({ ...request, ...urls })
    const { data } = await http.get(url)
    expect(data).toContain('<h1>Pay 12.50 USD</h1>\n<p>&lt;b&gt;Tea')
    expect(data).toContain(`<a href="${urls.cancelUrl}">Go back</a>`)
    expect((await http.post(url, 'decline=')).data).toContain('Your card was declined')
    expect((await http.post(url, '')).headers.location).toBe(urls.successUrl)
    expect((await http.post(url, '')).data).toContain('This checkout is paid')
  })

  it('an answer that never ends is given up', async () => {
    const server = createServer((_, response) => {
      const dripping = setInterval(() => response.write(' '), 5)
      response.on('close', () => clearInterval(dripping))
    })
    const apiUrl = `http://127.0.0.1:${await listenLocally(server)}`
    const client = createStripeClient({ ...settingsOf(dollars), apiUrl, timeoutMs: 100 })
    onTestFinished(() => {
      client.close()
      server.close()
    })
    const error = await errorOf(client.getPayment({ reference: 'p', checkoutId: 'cs_1' }))
    expect(error.message).toBe('Stripe is not available: no answer within 100 ms')
  })
})
