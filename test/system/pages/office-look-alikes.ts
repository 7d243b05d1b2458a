/** A shop takes another's name: what its seller sees at the desk, and the operator in the office. */
import { expect, it } from 'vitest'
import { newSeller, uniqueName } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, type Visit } from './browser.ts'
import { confirm, openOffice } from './office-steps.ts'
import { newUsername } from './shopping.ts'

export function lookAlikeTests(visit: () => Visit): void {
  it('the desk warns of a look-alike name, and the operator accepts or suspends [X10]', async () => {
    const { cluster, windows } = visit()
    const name = uniqueName('Bakery')
    await newSeller(cluster.report, name)
    const [twin, username] = [`The ${name}`, newUsername()]
    await newSeller(cluster.report, twin)
    const copier = await newSeller(cluster.report, username)

    const desk = await windows.open(`${cluster.report.sellers[0]}/shop`)
    await logIn(desk, username)
    await desk.getByLabel('Shop name').fill(name.replace('a', '\u0430'))
    await see(desk, `This name looks like that of another shop, ${name}.`)
    await look(desk, 'desk-look-alike')
    await press(desk, 'Save')
    await see(desk, 'Your shop is saved.')
    await desk.goto(`${cluster.report.sellers[0]}/`)
    await see(desk, `Your shop’s name looks like that of another shop, ${name}.`)
    await look(desk, 'desk-look-alike-banner')

    const page = await openOffice(visit())
    await follow(page, /shops? with a look-alike name/)
    const rowOf = (text: string) => page.getByRole('listitem').filter({ hasText: text })
    await rowOf(username).getByText('Mixes Latin and Cyrillic letters').waitFor()
    await rowOf(twin).getByText('which had the name first').waitFor()
    await look(page, 'office-look-alikes')
    await rowOf(twin).getByRole('button', { name: 'Accept name' }).click()
    await confirm(page, 'Accept name')
    await rowOf(twin).waitFor({ state: 'detached' })
    await rowOf(username).getByRole('button', { name: 'Suspend' }).first().click()
    await page.getByLabel('Reason').fill('It passes for another shop.')
    await confirm(page, 'Suspend')
    await rowOf(username).waitFor({ state: 'detached' })
    expect((await copier.me()).standing?.state).toBe('suspended')
  })
}
