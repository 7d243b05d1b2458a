/**
 * Windows of a real browser, and what every page must pass. With SCREENSHOTS=folder, look() also
 * saves what it has seen.
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Browser, Locator, Page } from 'playwright-core'
import { afterAll, afterEach, beforeAll, expect } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { startChromium } from '../../../lab/bench/chromium.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

const desktop = { width: 1280, height: 900 }
export const phone = { width: 390, height: 844 }
/** Only for pages that hang. */
const timeoutMs = 120_000

export type Visit = { readonly cluster: TestCluster; readonly windows: Windows }

export type Windows = {
  /** As another person's: it shares no session and no cache with other windows. */
  open(url: string, reducedMotion?: 'reduce' | 'no-preference'): Promise<Page>
}

/**
 * A browser for the tests of this suite. After each, it closes the windows and reports faults.
 * Motion is reduced, because without a GPU a spinner keeps a core busy.
 */
export function useWindows(): Windows {
  let browser: Browser
  const faults: string[] = []
  const refused: string[] = []
  beforeAll(async () => {
    browser = await startChromium()
  })
  afterEach(async ({ task }) => {
    const [error] = task.result?.errors ?? []
    const calls = refused.splice(0).slice(-5).join(', ') || 'none'
    if (error !== undefined) {
      const seen = ` Last refused calls: ${calls}.${await describeWindows(browser)}`
      // The summary of a run has only the first line.
      error.message = error.message.replace(/$/m, () => seen)
    }
    await Promise.all(browser.contexts().map((context) => context.close()))
    expect(faults.splice(0)).toEqual([])
  })
  afterAll(() => browser?.close())
  return {
    async open(url, reducedMotion = 'reduce') {
      const page = await browser.newPage({ viewport: desktop, locale: 'en-US', reducedMotion })
      page.setDefaultTimeout(timeoutMs)
      onFault(page, (fault) => faults.push(fault))
      page.on('response', (response) => {
        if (response.status() >= 400) refused.push(`${response.status()} ${response.url()}`)
      })
      await page.goto(url)
      return page
    },
  }
}

/** A timeout says only what was missing. This says what was there instead. */
async function describeWindows(browser: Browser): Promise<string> {
  const pages = browser.contexts().flatMap((context) => context.pages())
  const texts = pages.map(async (page) => {
    const text = await page.innerText('body', { timeout: 10_000 }).catch(String)
    return ` ${page.url()} shows: ${text.replace(/\s+/g, ' ').slice(0, 1_000)}`
  })
  return (await Promise.all(texts)).join('')
}

/** What must never happen: errors of scripts, broken policies, requests to strangers. */
function onFault(page: Page, note: (fault: string) => void): void {
  page.on('pageerror', (error) => note(error.stack ?? error.message))
  page.on('console', (message) => {
    if (/Content.Security.Policy/i.test(message.text())) note(message.text())
  })
  page.on('request', (request) => {
    const isOwn = /^(blob:)?http:\/\/(127\.0\.0\.1|localhost):/.test(request.url())
    if (!isOwn) note(`a request to ${request.url()}`)
  })
}

/** Waits until the page shows this text. */
export async function see(page: Page, text: string | RegExp): Promise<void> {
  await shown(page, text).waitFor()
}

const shown = (page: Page, text: string | RegExp): Locator =>
  page.getByText(text).filter({ visible: true }).first()

/**
 * Like see(), for what comes only with a timer of the page: moves its clock forward meanwhile. Call
 * `page.clock.install()` before that timer is set.
 */
export async function seeLater(page: Page, text: string | RegExp): Promise<void> {
  const isShown = async (): Promise<boolean> => {
    if (await shown(page, text).isVisible()) return true
    await page.clock.fastForward(3_000)
    return false
  }
  await expect.poll(isShown, { interval: 250, message: `the page shows ${text}` }).toBe(true)
}

export function press(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name, exact: true }).last().click()
}

export function follow(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('link', { name }).first().click()
}

export const password = 'correct horse battery'

export const emailOf = (username: string): string => `${username}@example.com`

/** True if the page has begun with the form for a code, and has left it now. */
async function leaveCodeForm(page: Page): Promise<boolean> {
  const toPassword = page.getByRole('button', { name: 'Log in with a password' })
  await toPassword.or(page.locator('[type=password]')).first().waitFor()
  const hasCodes = await toPassword.isVisible()
  if (hasCodes) await toPassword.click()
  return hasCodes
}

/** With a username. A shop that sends codes does not offer that, so a program creates it there. */
export async function createAccount(page: Page, username: string, name = ''): Promise<void> {
  if (await leaveCodeForm(page)) {
    const servers = [new URL(page.url()).origin]
    await createBuyerClient({ servers }).createAccount({ username, password })
    return await logIn(page, username)
  }
  await press(page, 'Sign up')
  await page.getByRole('button', { name: 'Create account' }).waitFor()
  await page.getByLabel('Username').fill(username)
  if (name !== '') await page.getByLabel('Display name').fill(name)
  await page.getByLabel('Password').fill(password)
  await press(page, 'Create account')
  await page.getByRole('button', { name: 'Log out' }).waitFor()
}

/** It does not wait for the answer. */
export async function submitLogin(page: Page, username: string, given = password): Promise<void> {
  await leaveCodeForm(page)
  await page.getByLabel(/^Username/).fill(username)
  await page.getByLabel('Password').fill(given)
  await page.getByLabel('Password').press('Enter')
}

export async function logIn(page: Page, username: string, given = password): Promise<void> {
  await submitLogin(page, username, given)
  await page.getByRole('button', { name: 'Log out' }).waitFor()
}

const axeSource = readFileSync(
  createRequire(import.meta.url).resolve('axe-core/axe.min.js'),
  'utf8',
)
/** The rules of axe that colours, a narrow screen or a hidden text can break. */
const layoutRules = [
  ...['color-contrast', 'link-in-text-block', 'scrollable-region-focusable', 'empty-table-header'],
  ...['button-name', 'link-name', 'label', 'select-name'],
]
const findings = (runOnly?: readonly string[]): string => `axe
  .run(${JSON.stringify({ resultTypes: ['violations'], preload: false, selectors: false, runOnly })})
  .then(({ violations }) =>
  violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => id + ': ' + html.slice(0, 200))))`
const tooWide = 'document.documentElement.scrollWidth > innerWidth'
const isLoaded = `!document.querySelector('.loading') && [...document.images].every((image) =>
  image.complete || image.getBoundingClientRect().top > innerHeight)`

/** Checks the page as it is now: axe finds nothing, and it fits the screen. */
export async function look(page: Page, name: string): Promise<void> {
  const folder = process.env.SCREENSHOTS
  const usual = [
    ['phone', 'dark'],
    ['desktop', 'light'],
  ] as const
  const others = [
    ['phone', 'light'],
    ['desktop', 'dark'],
  ] as const
  if (await page.evaluate("typeof axe === 'undefined'")) await page.evaluate(axeSource)
  for (const [size, colorScheme] of [...(folder ? others : []), ...usual]) {
    await page.setViewportSize(size === 'phone' ? phone : desktop)
    await page.emulateMedia({ colorScheme })
    await page.evaluate('scrollTo(0, 0)')
    await expect.poll(() => page.evaluate(isLoaded)).toBe(true)
    const where = `${name}-${size}-${colorScheme}`
    if (folder) await page.screenshot({ path: join(folder, `${where}.png`), fullPage: true })
    expect
      .soft(await page.evaluate(findings(size === 'phone' ? layoutRules : undefined)), where)
      .toEqual([])
    expect.soft(await page.evaluate(tooWide), `${where} is too wide`).toBe(false)
  }
}

/** How many sheets the page prints on. With SCREENSHOTS, it saves them under the page's title. */
export async function sheetsOf(page: Page, format: 'A4' | 'Letter'): Promise<number | undefined> {
  const folder = process.env.SCREENSHOTS
  const saved = folder && { path: join(folder, `${await page.title()} ${format}.pdf`) }
  const pdf = await page.pdf({ format, ...saved })
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length
}
