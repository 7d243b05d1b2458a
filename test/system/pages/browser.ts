/**
 * Windows of a real browser, and what every page must pass. With SCREENSHOTS=folder, look() also
 * saves what it has seen.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import axe from 'axe-core'
import { type Browser, chromium, type Page } from 'playwright-core'
import { expect } from 'vitest'
import type { TestCluster } from '../../e2e/cluster.ts'
import { need } from '../../needs.ts'

const executablePath = process.env.CHROMIUM ?? '/usr/bin/chromium'
export const browser = need('chromium, or its path in CHROMIUM', existsSync(executablePath))

export const desktop = { width: 1280, height: 900 }
const phone = { width: 390, height: 844 }
/** Only for pages that hang. */
const timeoutMs = 120_000

export type Visit = { readonly cluster: TestCluster; readonly windows: Windows }

export class Windows {
  readonly #browser: Browser
  #faults: string[] = []

  private constructor(browser: Browser) {
    this.#browser = browser
  }

  static async start(): Promise<Windows> {
    return new Windows(await chromium.launch({ executablePath, args: ['--no-proxy-server'] }))
  }

  /** As another person's: it shares no session and no cache with other windows. */
  async open(url: string): Promise<Page> {
    const page = await this.#browser.newPage({ viewport: desktop, locale: 'en-US' })
    page.setDefaultTimeout(timeoutMs)
    page.on('pageerror', (error) => this.#faults.push(error.stack ?? error.message))
    page.on('console', (message) => {
      if (/Content.Security.Policy/i.test(message.text())) this.#faults.push(message.text())
    })
    page.on('request', (request) => {
      const isOwn = /^(blob:)?http:\/\/(127\.0\.0\.1|localhost):/.test(request.url())
      if (!isOwn) this.#faults.push(`a request to ${request.url()}`)
    })
    await page.goto(url)
    return page
  }

  /** Returns what must never happen: errors of scripts, broken policies, requests to strangers. */
  async closeAll(): Promise<string[]> {
    await Promise.all(this.#browser.contexts().map((context) => context.close()))
    return this.#faults.splice(0)
  }

  stop(): Promise<void> {
    return this.#browser.close()
  }
}

/** Waits until the page shows this text. */
export async function see(page: Page, text: string | RegExp): Promise<void> {
  await page.getByText(text).filter({ visible: true }).first().waitFor()
}

export function press(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name, exact: true }).last().click()
}

export function follow(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('link', { name }).first().click()
}

export const password = 'correct horse battery'

/** In the form that the page shows. */
export async function createAccount(page: Page, username: string, name = ''): Promise<void> {
  await press(page, 'I am new here')
  await page.getByLabel('Username').fill(username)
  await page.getByLabel('Password').fill(password)
  await page.getByLabel('Name to show').fill(name)
  await press(page, 'Create account')
  await page.getByRole('button', { name: 'Log out' }).waitFor()
}

export async function logIn(page: Page, username: string): Promise<void> {
  await page.getByLabel('Username').fill(username)
  await page.getByLabel('Password').fill(password)
  await page.getByLabel('Password').press('Enter')
  await page.getByRole('button', { name: 'Log out' }).waitFor()
}

const findings = `axe.run({ resultTypes: ['violations'] }).then(({ violations }) =>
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
  if (await page.evaluate("typeof axe === 'undefined'")) await page.evaluate(axe.source)
  for (const [size, colorScheme] of [...(folder ? others : []), ...usual]) {
    await page.setViewportSize(size === 'phone' ? phone : desktop)
    await page.emulateMedia({ colorScheme })
    await page.evaluate('scrollTo(0, 0)')
    await expect.poll(() => page.evaluate(isLoaded)).toBe(true)
    const where = `${name}-${size}-${colorScheme}`
    if (folder) await page.screenshot({ path: join(folder, `${where}.png`), fullPage: true })
    expect.soft(await page.evaluate(findings), where).toEqual([])
    expect.soft(await page.evaluate(tooWide), `${where} is too wide`).toBe(false)
  }
}
