/** Killing things on the cluster page, and what it says then. The other pages' outages, too. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import type { Locator, Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { secretFor } from '../../../platform/secrets/cluster-secret.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { needs } from '../../../platform/testing/needs.ts'
import { send } from '../../rest/http.ts'
import { look, press, see, useWindows } from './browser.ts'
import { browser } from './chromium.ts'
import { outageTests } from './outage.ts'

const seldom = { interval: 150 }

const panel = (page: Page, group: 'Products' | 'Customers'): Locator =>
  page.getByRole('region', { name: new RegExp(`^${group}:`) })
const click = (within: Locator, name: string | RegExp) =>
  within.getByRole('button', { name }).click()
const told = (page: Page, text: string | RegExp) =>
  page.getByRole('log').getByText(text).first().waitFor()

/** The texts of the page change every 150 ms. The frames between only move dots, at a high cost. */
const fewFrames = `void (requestAnimationFrame = (draw) =>
  setTimeout(() => draw(performance.now()), 150))`

/** Selects it, too. */
async function findLeader(products: Locator): Promise<string> {
  const leader =
    (
      await products
        .getByText(/leads in term/)
        .first()
        .textContent()
    )?.split(' ')[0] ?? ''
  await click(products, new RegExp(`^products- ?${leader.at(-1)} `))
  return leader
}

describe('the cluster page', needs(browser), () => {
  let cluster: TestCluster
  const windows = useWindows()
  async function open(motion?: 'no-preference'): Promise<Page> {
    const page = await windows.open(cluster.report.clusterPage, motion)
    await page.evaluate(fewFrames)
    return page
  }

  beforeAll(async () => {
    // A browser keeps a small machine busy. That must not cause elections and view changes.
    const patient = {
      RAFT_ELECTION_MIN_MS: '1200',
      RAFT_ELECTION_MAX_MS: '2000',
      SEQUENCER_FAILURE_TIMEOUT_MS: '1500',
    }
    const environment = { ...patient, ARGON2_MEMORY_KIB: '1024' }
    const flags = ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1']
    cluster = await startCluster({ flags, environment })
  })
  afterAll(() => cluster?.remove())

  it('follows a write through each protocol into all databases, step by step', async () => {
    const page = await open('no-preference')
    await see(page, 'Try this (1 of')
    await see(page, 'leads in term')
    await look(page, 'cluster-quiet')
    const stages = {
      Products: /The leader makes it entry \d+ of the log, and sends it to products-\d/,
      Customers: /It is the turn of customers-\d/,
    }
    for (const group of ['Products', 'Customers'] as const) {
      const steps = panel(page, group).getByRole('list', { name: 'Steps of the write' })
      const whole = new RegExp(
        `A server hands.*${stages[group].source}.*on disk.*no crash can undo.*answers the server.*All 3 databases`,
      )
      // A busy machine may need longer for the last database than the page waits.
      const sendAndRead = async () => {
        const read = async () => (await steps.allTextContents()).join()
        const entryIn = (text: string) => /entry \d+/.exec(text)?.[0]
        const before = entryIn(await read())
        await click(panel(page, group), 'Send a write')
        await expect.poll(async () => entryIn(await read()), seldom).not.toBe(before)
        await expect.poll(read, seldom).toMatch(/databases have it now/)
        return await read()
      }
      await expect.poll(sendAndRead).toMatch(whole)
    }
    await click(panel(page, 'Customers'), 'Step through it')
    const caption = panel(page, 'Customers').locator('.caption')
    await caption.getByText('A server hands').waitFor()
    await press(page, 'Next step')
    await caption.getByText('sends it to all members').waitFor()
    expect(await panel(page, 'Customers').locator('.arrow').count()).toBe(2)
    await look(page, 'cluster-write')
  })

  it('shows the election after the leader is killed, and its end', async () => {
    const page = await open()
    const products = panel(page, 'Products')
    await press(page, 'Keep writing')
    await see(page, /\d\d writes answered/)
    const leader = await findLeader(products)
    await click(products, 'Kill')
    await told(page, `${leader} is killed`)
    await told(page, /starts an election/)
    await told(page, /gives its only vote/)
    await told(page, /The election is over/)
    await products
      .locator('.headline')
      .getByText(new RegExp(`^(?!${leader}).* leads`))
      .waitFor()
    expect(cluster.process(leader).pid).toBeUndefined()
    await see(page, '0 failed')
    await press(page, 'Keep writing')

    // Not through the many writes since then.
    await press(page, 'Step back')
    // All steps of the moment that is shown are marked, and two can have the same time.
    await page.getByRole('log').locator('[aria-current=step]').first().waitFor()
    await click(
      page
        .getByRole('log')
        .getByRole('listitem')
        .filter({ hasText: `${leader} is killed` }),
      /\d/,
    )
    await products.getByText('An election is due').first().waitFor()
    await click(
      page.getByRole('log').getByRole('listitem').filter({ hasText: 'starts an election' }).first(),
      /\d/,
    )
    await products.getByRole('button', { name: 'candidate' }).first().waitFor()
    await press(page, '1/10')
    await products.locator('.headline').getByText(/leads/).waitFor()
    await press(page, 'Live')
    await look(page, 'cluster-election')

    const opened = page.waitForEvent('popup')
    await page
      .getByRole('listitem')
      .filter({ hasText: 'The election is over' })
      .getByRole('link')
      .first()
      .click()
    const rules = await opened
    expect(await rules.locator(new URL(rules.url()).hash).textContent()).toBe(
      'How a leader is elected',
    )
    await look(rules, 'cluster-rules')
    await click(products, 'Bring back')
    await told(page, `${leader} is back`)
  })

  it('cuts off, slows down and pauses members, and brings them back', async () => {
    const page = await open()
    const [products, customers] = [panel(page, 'Products'), panel(page, 'Customers')]
    const leader = await findLeader(products)
    await click(products, 'Cut off')
    await told(page, `${leader} steps down`)
    await products
      .locator('.headline')
      .getByText(new RegExp(`^(?!${leader}).* leads`))
      .waitFor()
    await click(products, 'Bring back')
    await told(page, `${leader} is back`)

    await click(customers, /^customers- ?2 /)
    await click(customers, 'Pause')
    await told(page, 'A view change begins')
    await told(page, /The view change is over.*members 0 and 1 take turns/)
    await click(customers, 'Bring back')
    await customers.getByText('3 take turns').first().waitFor()

    // Servers prefer this one, so every write waits for its messages.
    await click(customers, /^customers- ?0 /)
    await click(customers, 'Slow down')
    await told(page, 'now take 100 ms longer')
    const tookMs = async () => {
      await click(customers, 'Send a write')
      const text =
        (await customers
          .getByText(/answers the server after/)
          .first()
          .textContent()) ?? ''
      return Number(/after (\d+) ms/.exec(text)?.[1] ?? 0)
    }
    await expect.poll(tookMs, seldom).toBeGreaterThan(200)
    await click(customers, 'Bring back')
    await told(page, 'customers-0 is back')
  })

  it('has no buttons without its key, and none for a real cluster', async () => {
    const { origin, hash } = new URL(cluster.report.clusterPage)
    const kill = (url: string, key: string) => {
      const headers = { 'Content-Type': 'application/json', Authorization: `Bearer ${key}` }
      return send({
        url: `${url}/v1/actions`,
        method: 'POST',
        headers,
        body: '{"process":"payment","action":"kill"}',
      })
    }
    expect((await kill(origin, 'A'.repeat(16))).status).toBe(403)
    expect(
      (await send({ url: `${origin}/v1/events`, method: 'GET', headers: { Host: 'evil.example' } }))
        .status,
    ).toBe(403)
    await see(await windows.open(origin), 'To get buttons')

    // The port after that of the page is the office's.
    const address = `127.0.0.1:${Number(new URL(origin).port) + 2}`
    const CLUSTER_SECRET = secretFor('monitoring', cluster.directory.secret())
    const words = [
      assetPath('dist/launcher/main.js'),
      'cluster-page',
      '--data-dir',
      cluster.report.dataDir,
      '--listen',
      address,
    ]
    const server = spawn(process.execPath, words, { env: { ...process.env, CLUSTER_SECRET } })
    const ended = once(server, 'exit')
    try {
      await once(server.stderr, 'data')
      const page = await windows.open(`http://${address}/${hash}`)
      await see(page, 'leads in term')
      expect(await page.getByRole('button', { name: /Kill|Send a write/ }).count()).toBe(0)
      expect((await kill(`http://${address}`, hash.slice('#key='.length))).status).toBe(404)
      server.kill()
      await see(page, 'The server of this page does not answer')
      await look(page, 'cluster-error')
    } finally {
      server.kill()
      await ended
    }
  })

  describe('an outage', () => outageTests(() => ({ cluster, windows })))
})
