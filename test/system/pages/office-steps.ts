/** Steps that the tests of the office begin with. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import type { Page, Route } from 'playwright-core'
import { expect } from 'vitest'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { createOfficeClient, type OfficeClient } from '../../../office/api/client.ts'
import { assetPath } from '../../../platform/assets.ts'

import type { SellerClient } from '../../../seller/api.ts'
import { logIn, password, type Visit, type Windows } from './browser.ts'

/** The operator of all these tests. */
export const username = 'olivia'

const withOperator = new Set<string>()

/** As people make the first one: on the command line. */
export function ensureOperator({ dataDir }: ReadyReport): void {
  if (withOperator.has(dataDir)) return
  const argv = [assetPath('dist/launcher/main.js'), 'operators', 'add', username]
  const options = { env: { ...process.env, DATA_DIR: dataDir }, input: `${password}\n` }
  const { status, stderr } = spawnSync(process.execPath, [...argv, '--password-file', '-'], options)
  expect(status, String(stderr)).toBe(0)
  withOperator.add(dataDir)
}

type Where = { readonly cluster: { readonly report: ReadyReport }; readonly windows: Windows }

/** A window in which the operator has logged in. */
export async function openOffice(
  { cluster: { report }, windows }: Where,
  path = '',
): Promise<Page> {
  ensureOperator(report)
  const page = await windows.open(report.office + path)
  await logIn(page, username)
  return page
}

/** With a session of its own. */
export async function officeClient({ cluster: { report } }: Visit): Promise<OfficeClient> {
  ensureOperator(report)
  const client = createOfficeClient({ servers: [report.office], giveUpAfterMs: 60_000 })
  await client.login({ username, password })
  return client
}

export async function search(page: Page, text: string): Promise<void> {
  await page.getByRole('searchbox').fill(text)
  await page.getByRole('searchbox').press('Enter')
}

/** Presses the button of the open dialog, and waits until that has closed. */
export async function confirm(page: Page, verb: string | RegExp): Promise<void> {
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('button', { name: verb, exact: true }).click()
  await dialog.waitFor({ state: 'detached' })
}

/** The office gets the next request to this path, and the page gets an error that settles nothing. */
export async function loseAnswer(page: Page, path: string): Promise<void> {
  const lose = async (route: Route): Promise<void> => {
    await route.fetch()
    await route.fulfill({ status: 500, json: { code: 'INTERNAL', detail: 'The answer is lost' } })
  }
  await page.route(path, lose, { times: 1 })
}

/** The file that the page saves because of `step`. */
export async function downloaded(
  page: Page,
  step: () => Promise<void>,
): Promise<{ readonly name: string; readonly text: string }> {
  const [download] = await Promise.all([page.waitForEvent('download'), step()])
  return { name: download.suggestedFilename(), text: readFileSync(await download.path(), 'utf8') }
}

export async function giveBankAccount(seller: SellerClient): Promise<void> {
  const account = {
    holder: 'Ada Lovelace',
    number: 'DE89370400440532013000',
    bankCode: 'COBADEFFXXX',
  }
  await seller.setBankAccount({ ...account, password })
}

export const dollars = (cents: number): string =>
  (cents / 100).toLocaleString('en-US', { style: 'currency', currency: 'USD' })
