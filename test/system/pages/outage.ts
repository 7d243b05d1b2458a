/** The pages while two of a group's three replicas are dead. */
import type { Page } from 'playwright-core'
import { beforeAll, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { kill, startAgain } from '../../e2e/outages.ts'
import { newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, submitLogin, type Visit } from './browser.ts'
import { openOffice } from './office-steps.ts'
import { atCheckout, newUsername, showsPicture } from './shopping.ts'

const note = (page: Page) => page.getByRole('status').getByText('Ordering is paused.')

export function outageTests(visit: () => Visit): void {
  let shoeId = ''
  beforeAll(async () => {
    expect((await visit().cluster.agoraMeanwhile(['seed'])).status).toBe(0)
    const guest = createBuyerClient({ servers: visit().cluster.report.buyers })
    shoeId = (await guest.search({ keywords: ['trail shoe'] })).items[0]?.id ?? ''
    guest.close()
  })

  const openShop = (path: string) => visit().windows.open(visit().cluster.report.buyers[0] + path)

  async function withoutMajority(group: string, work: () => Promise<void>): Promise<void> {
    const { cluster } = visit()
    const names = [0, 1].map((member) => `${group}-${member}`)
    kill(cluster, ...names)
    try {
      await work()
    } finally {
      await startAgain(cluster, ...names)
    }
  }

  /** Nobody has searched for it, or looked at it. */
  async function findAndRead(page: Page, name: string, seller: string): Promise<void> {
    await page.getByRole('searchbox').fill(name)
    await page.locator('.tiles').getByRole('link', { name }).first().click()
    await see(page, seller)
    await expect.poll(() => showsPicture(page)).toBe(true)
    // In its first seconds an outage looks like an election, so this visitor goes on browsing.
    const hasNote = async (): Promise<boolean> => {
      await follow(page, 'Visit shop')
      await page.goBack()
      return await note(page).isVisible()
    }
    await expect.poll(hasNote, { interval: 1_000 }).toBe(true)
  }

  it('of the products group: people search and read, and buy afterwards [V7]', async () => {
    const { cluster, windows } = visit()
    const paying = await atCheckout(visit(), shoeId)
    await paying.getByLabel('Name on card').fill('Typed Before')
    const page = await openShop('/')
    await see(page, 'New arrivals')
    const sellerName = newUsername()
    await newSeller(cluster.report, sellerName)
    const desk = await windows.open(`${cluster.report.sellers[0]}/shipping`)
    await logIn(desk, sellerName)
    const office = await openOffice(visit())

    await withoutMajority('products', async () => {
      await findAndRead(page, 'Typewriter', 'The Second Attic')
      await see(page, /Prices and stock are from .* or later/)
      await see(page, 'You can add this as soon as the pause is over.')
      await look(page, 'shop-paused-item')
      await page.goto(cluster.report.buyers[0] ?? '')
      await see(page, 'New arrivals')
      await note(page).waitFor()
      await look(page, 'shop-paused-front')

      await paying.getByLabel('Name on card').press('Enter')
      await see(paying, 'You can pay as soon as the pause is over.')
      await look(paying, 'shop-paused-checkout')

      for (const other of [desk, office]) {
        await follow(other, /^Products/)
        await see(other, 'This cannot be shown while part of the marketplace is down.')
      }
      await look(desk, 'desk-paused')
    })

    for (const one of [page, paying]) await note(one).waitFor({ state: 'detached' })
    for (const other of [desk, office]) {
      await other.getByText('This cannot be shown').first().waitFor({ state: 'detached' })
    }
    expect(await paying.getByLabel('Name on card').inputValue()).toBe('Typed Before')
    await press(paying, /^Pay/)
    await see(paying, 'Order confirmed')
  })

  it('of the customers group: a buyer reads, reloads, and is still logged in', async () => {
    const username = newUsername()
    const page = await atCheckout(visit(), shoeId, username)
    const guest = await openShop('/cart')

    await withoutMajority('customers', async () => {
      await findAndRead(page, 'Brass Compass', 'The Second Attic')
      await page.reload()
      await see(page, 'The Second Attic')
      await note(page).waitFor()
      await follow(page, 'Cart')
      await see(page, 'This cannot be shown while part of the marketplace is down.')
      await look(page, 'shop-paused-cart')
      await submitLogin(guest, username)
      await see(guest, 'This is paused')
    })

    await note(page).waitFor({ state: 'detached' })
    await see(page, 'Total (1 item)')
    await guest.getByLabel('Password').press('Enter')
    await see(guest, 'Total (1 item)')
  })
}
