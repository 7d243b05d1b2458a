/** Steps that many tests of the pages begin with. */
import { randomUUID } from 'node:crypto'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import { codeSentTo, type Mailbox } from '../../e2e/mail/mailbox.ts'
import { newBuyer } from '../../e2e/people.ts'
import { createAccount, follow, logIn, press, see, type Visit } from './browser.ts'

export const newUsername = (): string => `u${randomUUID().slice(0, 8)}`

/** A new buyer with one unit of the item in the cart, before the click that pays. */
export async function atCheckout(
  { cluster, windows }: Visit,
  itemId: string,
  username = newUsername(),
): Promise<Page> {
  const page = await windows.open(`${cluster.report.buyers[0]}/items/${itemId}`)
  await press(page, 'Add to cart')
  await follow(page, 'Go to cart')
  await checkOutAsNew(page, username)
  return page
}

/** A new buyer at the cart, which has one unit for each entry. The client has another session. */
export async function withCart(
  { cluster, windows }: Visit,
  items: readonly { readonly id: string }[],
): Promise<{ readonly page: Page; readonly buyer: BuyerClient }> {
  const username = newUsername()
  const buyer = await newBuyer(cluster.report, username)
  for (const { id } of items) await buyer.addToCart(id, 1)
  await buyer.saveCart()
  const page = await windows.open(`${cluster.report.buyers[0]}/cart`)
  await logIn(page, username)
  return { page, buyer }
}

/** From the cart of a buyer who has no address yet, to the click that pays. */
export async function checkOut(page: Page): Promise<void> {
  await follow(page, 'Check out')
  await giveAddress(page)
  await see(page, 'Test card')
}

/** From the cart of somebody who has no account yet, to the click that pays. */
export async function checkOutAsNew(page: Page, username = newUsername()): Promise<void> {
  await follow(page, 'Check out')
  await createAccount(page, username)
  await giveAddress(page)
  await see(page, 'Test card')
}

/**
 * Presses the button that pays. `change` happens before the purchase reaches a server, and too late
 * for the page to notice it first.
 */
export async function payDespite(page: Page, change: () => Promise<unknown>): Promise<void> {
  let changed: Promise<unknown> | undefined
  await page.route('**/v1/purchases', async (route) => {
    if (route.request().method() === 'POST') changed ??= change()
    await changed
    await route.fallback()
  })
  await press(page, /^Pay/)
}

/** In the form that the page shows. */
export async function giveAddress(page: Page, country = 'US'): Promise<void> {
  await page.getByLabel('Full name').fill('Ada Lovelace')
  await page.getByLabel('Street address').fill('12 Main Street')
  await page.getByLabel('City').fill('Boulder')
  await page.locator('[name=region]').fill('CO')
  await page.locator('[name=postalCode]').fill('80302')
  await page.getByLabel('Country').selectOption(country)
  await press(page, 'Use this address')
}

/**
 * The shop shows what others have changed about a second later, and no page reloads by itself. This
 * reloads it until its items are as wanted.
 */
export async function reloadUntil(page: Page, isWanted: () => Promise<boolean>): Promise<void> {
  const reloaded = async (): Promise<boolean> => {
    await page.reload({ waitUntil: 'networkidle' })
    return await isWanted()
  }
  await expect.poll(reloaded).toBe(true)
}

/** Whether the first picture of the page has arrived, and can be shown. */
export function showsPicture(page: Page): Promise<boolean> {
  return page.evaluate("document.querySelector('main img')?.naturalWidth > 0")
}

/** The query of the thumbnail that has arrived: for the link with this name, or the page's first. */
export async function thumbnailShown(page: Page, link?: string): Promise<string | undefined> {
  const around = link ? page.getByRole('link', { name: link }) : page.getByRole('main')
  type Image = { readonly naturalWidth: number; readonly currentSrc: string }
  const queryOf = (image: unknown): string | undefined => {
    const { naturalWidth, currentSrc } = image as Image
    return naturalWidth > 0 ? new URL(currentSrc).search : undefined
  }
  return around.locator('img').first().evaluate(queryOf)
}

export async function askForCode(page: Page, email: string): Promise<void> {
  await page.getByLabel('Email', { exact: true }).fill(email)
  await press(page, 'Email me a code')
  await page.getByLabel('6-digit code').waitFor()
}

export async function enterWithCode(page: Page, mailbox: Mailbox, email: string): Promise<void> {
  await askForCode(page, email)
  await page.getByLabel('6-digit code').fill(await codeSentTo(mailbox, email))
  await press(page, 'Continue')
  await page.getByRole('button', { name: 'Log out' }).waitFor()
}
