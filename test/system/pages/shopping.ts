/** Steps that many tests of the pages begin with. */
import { randomUUID } from 'node:crypto'
import type { Page } from 'playwright-core'
import { createAccount, follow, press, see, type Visit } from './browser.ts'

export const newUsername = (): string => `u${randomUUID().slice(0, 8)}`

/** A new buyer with one unit of the item in the cart, before the click that pays. */
export async function atCheckout(
  { cluster, windows }: Visit,
  itemId: string,
  username = newUsername(),
): Promise<Page> {
  const page = await windows.open(`${cluster.report.buyers[0]}/items/${itemId}`)
  await press(page, 'Add to cart')
  await createAccount(page, username)
  await follow(page, 'Go to cart')
  await follow(page, 'Check out')
  await see(page, 'Test card')
  return page
}

/** Whether the first picture of the page has arrived, and can be shown. */
export function showsPicture(page: Page): Promise<boolean> {
  return page.evaluate("document.querySelector('main img')?.naturalWidth > 0")
}
