/** What an operator does in the office about sellers' money. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { password, usd } from '../../../operations/demo/people.ts'
import type { OfficeClient } from '../../../office/api/client.ts'
import type { RunDetailBody } from '../../../office/api/money/bodies.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, look, press, see, type Visit } from './browser.ts'
import {
  confirm,
  dollars,
  downloaded,
  giveBankAccount,
  loseAnswer,
  officeClient,
  openOffice,
  search,
  username,
} from './office-steps.ts'
import { newUsername } from './shopping.ts'

/** This marketplace has dollars, so the answers for euros are made up. */
async function fetchSepa(page: Page, detail: RunDetailBody): Promise<void> {
  const { id } = detail.run
  const euros = (payouts: number) => ({
    payouts,
    amount: { amount: payouts * 1_000, currency: 'EUR' },
  })
  const run = { ...detail.run, total: euros(3), counts: { ...detail.run.counts, open: euros(3) } }
  const reasons = [{ payoutId: `${id}-7`, why: 'outside_sepa' }]
  let json: object = { ...detail, run, unfiled: { ...euros(3), reasons } }
  await page.route(`**/v1/payout-runs/${id}`, (route) => route.fulfill({ json }))
  await page.reload()
  await press(page, 'Download bank file')
  await page.getByLabel('IBAN that pays').fill('DF89 3704 0044 0532 0130 00')
  await page.getByLabel('Its holder').fill('Riverside')
  await page.getByRole('dialog').getByRole('button', { name: 'Download bank file' }).click()
  await see(page, 'This is not a valid IBAN')
  await look(page, 'office-run-sepa')

  const name = `payouts-${id}.xml`
  const fetches = [{ serial: 1, at: run.madeAt, operator: null, files: [name] }]
  const files = [{ name, total: euros(2), open: euros(2) }]
  const requests: object[] = []
  await page.route(/\/(file|paid)$/, (route) => {
    requests.push(route.request().postDataJSON())
    json = { ...json, fetches, files, unfiled: { ...euros(1), reasons } }
    return route.fulfill({
      json: { name, text: '<Document/>', ...euros(2), rest: null, marked: 2 },
    })
  })
  expect((await downloaded(page, () => confirm(page, 'Download bank file'))).name).toBe(name)
  await page.reload()
  await see(page, 'The account is in a country outside SEPA.')
  await look(page, 'office-run-sepa-rest')
  await press(page, /^Mark this file as paid/)
  await see(page, 'That leaves 1 payout of this run open.')
  await page.getByLabel('Bank reference').fill('Batch 3')
  await confirm(page, /^Mark .* as paid$/)
  await press(page, 'Download bank file')
  await downloaded(page, () => confirm(page, 'Download bank file'))
  expect(requests).toMatchObject([{ withoutRest: true }, { files: [name] }, { lastFetch: 1 }])
  expect(requests[2]).not.toHaveProperty('sepa')
  await page.unrouteAll()
  await page.reload()
}

export function payoutTests(visit: () => Visit): void {
  /** A seller with this much available, whatever the holding time is. */
  async function owed(office: OfficeClient, amount: number, { hasBank = true } = {}) {
    const name = newUsername()
    const seller = await newSeller(visit().cluster.report, name)
    if (hasBank) await giveBankAccount(seller)
    const { id } = await seller.me()
    await office.call('POST /v1/balances/{id}/adjustments', id, {
      amount,
      reason: 'Sales of the summer fair',
    })
    return { seller, name, id }
  }

  const about = (name: string, button: string): RegExp => new RegExp(`^${button}: .${name}`)

  it('makes one run although its answer is lost, and marks its payouts [M11, M12]', async () => {
    const office = await officeClient(visit())
    const [paid, bounced, cancelled] = [
      await owed(office, 90_000),
      await owed(office, 80_000),
      await owed(office, 70_000),
    ]
    const [small, bankless] = [
      await owed(office, 100),
      await owed(office, 60_000, { hasBank: false }),
    ]
    const runsBefore = (await office.call('GET /v1/payout-runs')).items
    const page = await openOffice(visit(), '/payouts')
    const leftOut = page.getByRole('region', { name: 'Left out' }).getByRole('listitem')
    await leftOut.filter({ hasText: bankless.name }).getByText('No bank account').waitFor()
    await look(page, 'office-payouts')

    await press(page, 'Pay sellers')
    await see(
      page,
      `Create payouts of ${dollars((await office.call('GET /v1/sums')).payable.amount)}`,
    )
    await page.getByLabel('Minimum payout').fill('much')
    await see(page, 'Enter an amount above 0')
    // It keeps the sellers of other tests out.
    await page.getByLabel('Minimum payout').fill('500')
    await look(page, 'office-make-run')
    await loseAnswer(page, '**/v1/payout-runs')
    // In one task, so that the answer cannot come between the clicks.
    await page.evaluate("for (const _ of [1, 2]) document.querySelector('dialog .primary').click()")
    await see(page, 'has had no answer yet')
    await press(page, 'Cancel')
    await press(page, 'Pay sellers')
    await confirm(page, 'Try again')
    await see(page, 'Check that the bank shows 3 payouts that add up to $2,400.00.')
    const [run, ...older] = (await office.call('GET /v1/payout-runs')).items
    expect(older).toEqual(runsBefore)
    expect(await small.seller.balance()).toMatchObject({ available: usd(100) })
    await look(page, 'office-run')

    await press(page, about(cancelled.name, 'Cancel'))
    await page.getByLabel('Reason').fill('Its new account is in doubt.')
    await confirm(page, 'Cancel the payout')
    await see(page, 'Check that the bank shows 2 payouts')
    await press(page, 'Download bank file')
    const file = await downloaded(page, () => confirm(page, 'Download bank file'))
    expect(file.name).toBe(`payouts-${run?.id}.csv`)
    expect(file.text.trim().split('\r\n').slice(1)).toEqual([
      `${run?.id}-${paid.id},Ada Lovelace,DE89370400440532013000,COBADEFFXXX,900.00,USD`,
      `${run?.id}-${bounced.id},Ada Lovelace,DE89370400440532013000,COBADEFFXXX,800.00,USD`,
    ])

    await press(page, /^Download again: /)
    await page
      .getByRole('dialog')
      .getByText(new RegExp(`was downloaded by .${username}`))
      .waitFor()
    await page.getByRole('dialog').getByRole('button', { name: 'Download again' }).click()
    await look(page, 'office-run-file-again')
    expect((await office.call('GET /v1/payout-runs/{id}', run?.id ?? '')).fetches).toHaveLength(1)
    await page.getByLabel('The bank will get only one copy').check()
    expect(await downloaded(page, () => confirm(page, 'Download again'))).toEqual(file)
    await press(page, /^Replace: /)
    await page.getByLabel('The bank has refused the old file').check()
    await look(page, 'office-run-file-replace')
    const name = `payouts-${run?.id}-file2.csv`
    const replacing = () => confirm(page, 'Download a new file')
    expect(await downloaded(page, replacing)).toEqual({ ...file, name })
    await page.reload()
    await page.getByText(`In ${name}`).nth(1).waitFor()
    await look(page, 'office-run-filed')
    await press(page, about(paid.name, 'Cancel'))
    await see(page, 'the seller is paid twice')
    await look(page, 'office-payout-cancel')
    await confirm(page, 'Keep it')

    await press(page, 'Mark all as paid')
    await page.getByLabel('Bank reference').fill('<b>Batch</b> 12')
    await confirm(page, 'Mark $1,700.00 as paid')
    await see(page, 'reference <b>Batch</b> 12')
    await search(page, `${run?.id}-${bounced.id}`.toLowerCase())
    await see(page, 'Results for')
    await follow(page, `${run?.id}-${bounced.id}`)
    await press(page, about(bounced.name, 'Mark as bounced'))
    await page.getByLabel('Reason').fill('The account is closed.')
    await confirm(page, 'Mark as bounced')
    await follow(page, 'The whole run')
    await see(page, 'Its new account is in doubt.')
    await look(page, 'office-run-marked')
    expect(await paid.seller.balance()).toMatchObject({ available: usd(0), paidOut: usd(90_000) })
    expect(await bounced.seller.balance()).toMatchObject({
      available: usd(80_000),
      paidOut: usd(0),
    })
    expect(await cancelled.seller.balance()).toMatchObject({ available: usd(70_000) })
    await follow(page, 'Payouts')
    await leftOut.filter({ hasText: bounced.name }).getByText('has bounced').waitFor()
    await follow(page, /^Balances/)
    await see(page, '$0.00 pending · $700.00 available')
    await look(page, 'office-balances')
  })

  it('offers to finish an interrupted run, and marks one payout as paid [M11]', async () => {
    const office = await officeClient(visit())
    const { seller, name } = await owed(office, 500_000)
    const { run } = await office.call('POST /v1/payout-runs', { minimum: 500_000 })
    const page = await openOffice(visit())
    await see(page, /\d payouts? open/)
    // With one products group and few sellers, a run is a single command. So only this says so.
    const detail = await office.call('GET /v1/payout-runs/{id}', run.id)
    await page.route(`**/v1/payout-runs/${run.id}`, (route) =>
      route.fulfill({ json: { ...detail, run: { ...run, isComplete: false } } }),
    )
    await follow(page, /\d payouts? open/)
    await follow(page, `Run ${run.id}`)
    await see(page, 'This run was interrupted')
    expect(await page.getByRole('button', { name: 'Download bank file' }).count()).toBe(0)
    await look(page, 'office-run-interrupted')
    await page.unrouteAll()
    await press(page, 'Finish the run')
    await see(page, `Run ${run.id} has 1 payout of $5,000.00.`)
    await fetchSepa(page, detail)

    await press(page, about(name, 'Mark as paid'))
    await see(page, 'Agora knows of no file that has this money.')
    await page.getByLabel('Bank reference').fill('Cheque 7')
    await page.getByLabel('The money was sent all the same').check()
    await confirm(page, 'Mark $5,000.00 as paid')
    expect((await seller.listPayouts()).items).toMatchObject([
      { state: 'paid', reference: 'Cheque 7' },
    ])
  })

  it("shows a seller's ledger, sets its commission, and adjusts it once [M6, M10, M19]", async () => {
    const { report } = visit().cluster
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const page = await openOffice(visit(), `/sellers/${(await seller.me()).id}`)
    await follow(page, 'Finances')
    await press(page, 'Change the commission')
    await page.getByLabel('Percent of item sales').fill('101')
    await see(page, 'Enter a number from 0 to 100')
    await page.getByLabel('Percent of item sales').fill('12,5')
    await confirm(page, 'Save')
    await see(page, '12.5 %, its own rate')
    await buyer.addToCart((await offer(seller, { name: 'Oak Tray', price: usd(4_000) })).id, 1)
    await buyCart(buyer)

    await press(page, 'Adjust the balance')
    await press(page, 'Take money')
    await page.getByLabel('Amount in USD').fill('2.50')
    await page.getByLabel('Reason').fill('=Fee of the bank')
    await see(page, 'Available afterwards: -$2.50.')
    await look(page, 'office-adjust')
    await loseAnswer(page, '**/adjustments')
    await press(page, 'Take $2.50')
    await confirm(page, 'Try again')
    expect(await seller.balance()).toMatchObject({ pending: usd(3_500), available: usd(-250) })
    await see(page, '$5.00 commission')
    await look(page, 'office-seller-money')

    const month = (await seller.listLedger()).items[0]?.at.slice(0, 7) ?? ''
    await page.getByLabel('Month', { exact: true }).selectOption(month)
    const { text } = await downloaded(page, () => press(page, 'Download statement'))
    expect(text).toContain("'=Fee of the bank")
    await press(page, 'Change the commission')
    await page.getByLabel('Percent of item sales').clear()
    await confirm(page, 'Save')
    await see(page, 'the usual rate')

    for (const number of ['11112222', '33334444']) {
      await seller.setBankAccount({ holder: 'Ada', number, password })
    }
    await page.reload()
    await press(page, 'Release the payouts')
    await look(page, 'office-release')
    await confirm(page, 'Release')
    expect((await seller.balance()).payoutObstacle).toBeNull()
  })

  it("saves the marketplace's own legal details [M17]", async () => {
    const page = await openOffice(visit(), '/settings?show=receipts')
    await page.getByLabel('You sell as').selectOption('true')
    await page.getByLabel('Legal name').fill('Riverside Market Ltd')
    await page.getByLabel('Address').fill('1 Mill Lane\nBoulder')
    await page.getByLabel('Tax rate').fill('20')
    await press(page, 'Save legal details')
    await see(page, 'The legal details are saved.')
    await look(page, 'office-legal-details')
    const { legal } = await (await officeClient(visit())).call('GET /v1/legal-details')
    expect(legal).toMatchObject({ addressLines: ['1 Mill Lane', 'Boulder'], taxPercent: 20 })
    await follow(page, 'Payouts')
    await follow(page, 'Own products')
    await see(page, 'Ledger')
    await look(page, 'office-own-items')
    await follow(page, 'Yearly report')
    await see(page, 'Agora files nothing for you.')
    await look(page, 'office-yearly-report')
    const { text } = await downloaded(page, () => press(page, 'Download yearly report'))
    expect(text).toMatch(/year,quarter,seller,username,legal name,.*,closing,/s)
  })
}
