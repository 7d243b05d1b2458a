/** The commands for the shop's page, with a server whose answers are prepared. */
import { expect, it } from 'vitest'
import { commandLine } from '../../roles/testing/command-line.ts'
import { runCli } from '../cli.ts'

const shop = { sellerId: 7, name: 'Old Town Bakery', hours: 'Mon 7-14\nTue 8-14', dispatchDays: 0 }

it('sends only what is named, and an empty value removes a field', async () => {
  const { run, sent } = await commandLine('seller', runCli, { 'PATCH /v1/shop': shop })
  const { said } = await run('shop set --place Leeds --dispatch-days 0')
  expect(said).toMatch(/hours +Mon 7-14\n +Tue 8-14\ndispatch days +0\n/)
  await run('shop set --phone= --dispatch-days=')
  for (const wrong of ['shop set', 'shop set --dispatch-days 91', 'shop logo missing.png']) {
    expect((await run(wrong)).code, wrong).not.toBe(0)
  }
  expect(sent.flatMap(({ body }) => body ?? [])).toEqual([
    { place: 'Leeds', dispatchDays: 0 },
    { phone: '', dispatchDays: '' },
  ])
})
