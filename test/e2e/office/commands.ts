/** The office's actions as commands of `./agora`. They share the exit code, so none is concurrent. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { lamp, password, usd } from '../../../operations/demo/people.ts'
import type { ActionBody } from '../../../office/api/bodies.ts'
import { createOfficeClient } from '../../../office/api/client.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually } from '../../../platform/until.ts'
import { type Market, paymentOf } from '../checkout/market.ts'
import { newShop, placed } from '../checkout/shopping.ts'
import { command } from '../commands.ts'
import { waitInOutbox } from '../mail/mailbox.ts'
import { newBuyer, newSeller, png, uniqueName } from '../people.ts'
import { codeOf } from '../rules/asking.ts'

type Words = Parameters<typeof command> extends [unknown, ...infer Rest] ? Rest : never

export function commandsOf(market: () => Market) {
  const run = (...words: Words) => command(market(), ...words)
  /** Resolves with the standard output of a command that succeeds. */
  const said = async (...words: Words): Promise<string> => {
    const { status, stdout, stderr } = await run(...words)
    expect(status, stderr).toBe(0)
    return stdout
  }
  const json = async (...words: Words) => JSON.parse(await said(...words, '--json'))
  const latest = async (count: number): Promise<ActionBody[]> =>
    (await json('record', '--limit', String(count))).items
  return { run, said, json, latest }
}

export const refused = (status: number, why: string) => ({
  status,
  stderr: expect.stringContaining(why),
})

export function fileWith(content: string | Buffer): string {
  const path = join(temporaryFolder(), 'file')
  writeFileSync(path, content)
  return path
}

export function commandRules(market: () => Market): void {
  moderationCommands(market)
  refundCommands(market)
  marketplaceCommands(market)
}

function moderationCommands(market: () => Market): void {
  const { run, said, json, latest } = commandsOf(market)

  it('items hide takes a reported item off sale, and unhide brings it back [X3, X9]', async () => {
    const [shop, buyer] = await Promise.all([newShop(market()), newBuyer(market().report)])
    const { itemId } = shop
    await buyer.reportItem(itemId, 'It looks odd.')
    expect(await said('items', 'dismiss', itemId)).toBe(`Dismissed 1 report of item ${itemId}.\n`)
    await buyer.reportItem(itemId, 'A fake!')
    expect(await said('items', 'reports', itemId)).toContain('A fake!')
    expect(await said('overview')).toMatch(/reports about items +\d+ +\.\/agora items reports/)
    expect(await run('items', 'hide', itemId)).toMatchObject(refused(2, '--reason'))
    expect(await run('items', 'hide', itemId, '--reason', ' ')).toMatchObject(
      refused(2, '--reason'),
    )
    expect(await run('items', 'hide', '9-999999', '--reason', 'No.')).toMatchObject({ status: 4 })

    expect(await said('items', 'hide', itemId, '--reason', 'Counterfeit.')).toContain('1 report')
    expect(await codeOf(buyer.getItem(itemId))).toBe('ITEM_NOT_FOUND')
    expect((await shop.client.getItem(itemId)).item.hidden?.reason).toBe('Counterfeit.')
    expect(await said('items', 'show', itemId)).toMatch(/hidden +Counterfeit\./)
    expect((await json('items', 'list', '--hidden')).items[0].id).toBe(itemId)

    await said('items', 'unhide', itemId)
    expect((await buyer.getItem(itemId)).quantity).toBe(10)
    const entry = { operator: null, subject: `item ${itemId}`, isDone: true }
    expect(await latest(3)).toMatchObject([
      { ...entry, action: 'unhide item' },
      { ...entry, action: 'hide item', note: 'Counterfeit.' },
      { ...entry, action: 'dismiss reports' },
    ])
  })

  it('accounts suspend stops a seller until reinstate [X4, X9]', async () => {
    const [shop, buyer] = await Promise.all([newShop(market()), newBuyer(market().report)])
    const seller = ['seller', shop.name] as const
    expect(await run('accounts', 'suspend', ...seller)).toMatchObject(refused(2, '--reason'))
    expect(await run('accounts', 'suspend', 'buyer', shop.name, '--reason', 'No.')).toMatchObject(
      refused(4, `There is no buyer ${shop.name}.`),
    )
    await said('accounts', 'suspend', ...seller, '--reason', 'Never ships.')
    expect(await codeOf(buyer.getItem(shop.itemId))).toBe('ITEM_NOT_FOUND')
    expect(await said('accounts', 'show', ...seller)).toMatch(/suspended\nreason +Never ships\./)
    expect(await said('accounts', 'list', 'seller', '--suspended')).toContain(shop.name)

    await said('accounts', 'reinstate', ...seller, '--reason', 'Has shipped.')
    expect((await buyer.getItem(shop.itemId)).quantity).toBe(10)
    const first = await json('record', ...seller, '--limit', '1')
    const rest = await json('record', ...seller, '--cursor', first.cursor)
    expect([...first.items, ...rest.items, rest.cursor]).toMatchObject([
      { action: 'reinstate account', note: 'Has shipped.' },
      { action: 'suspend account', note: 'Never ships.' },
      null,
    ])
  })

  it('accounts approve lets a new seller sell, and delete needs --yes [X6]', async () => {
    const name = uniqueName('s')
    await said('settings', 'set', '--approve-sellers', 'yes')
    const seller = await newSeller(market().report, name)
    await said('settings', 'set', '--approve-sellers', 'no')
    expect(await said('accounts', 'waiting')).toContain(name)
    await said('accounts', 'approve', 'seller', name)
    expect((await seller.createItem(lamp)).item.quantity).toBe(lamp.quantity)

    expect(await run('accounts', 'delete', 'seller', name)).toMatchObject(refused(2, '--yes'))
    expect((await json('accounts', 'find', name)).items).toMatchObject([{ deletion: null }])
    expect((await json('accounts', 'delete', 'seller', name, '--yes')).deletion).not.toBeNull()
  })
}

function refundCommands(market: () => Market): void {
  const { run, said, json, latest } = commandsOf(market)

  it('refund gives back a part, and nothing twice [X7, X9]', async () => {
    const { shop, shopper, purchaseId: id } = await placed(market())
    const postage = ['--postage', String((await shop.client.me()).id)]
    const units = (count: number) => ['--line', `${shop.itemId}=${count}`]
    const part = await json('refund', id, ...units(2), ...postage, '--note', 'Broken.')
    expect(part.total).toEqual(usd(2_700))
    expect(await said('find', id)).toMatch(new RegExp(`37.00 USD +${units(1).join(' ')}\n`))
    expect(await run('refund', id, ...units(2))).toMatchObject(refused(5, 'Only 1'))
    expect(await run('refund', id, ...postage)).toMatchObject(refused(5, 'refunded already'))
    expect(await run('refund', id, '--line', '2')).toMatchObject(refused(2, 'as in 2-1=3'))

    expect((await json('refund', id)).total).toEqual(usd(1_000))
    await eventually(async () => expect((await paymentOf(market(), id))?.refunded).toBe(3_700))
    expect(await run('refund', id)).toMatchObject(refused(5, 'refunded already'))
    await said('tier', (await shopper.client.me()).username, 'premium')
    expect(await latest(3)).toMatchObject([
      { action: 'set tier', note: 'premium' },
      { action: 'refund', subject: `purchase ${id}`, note: 'all that was left' },
      { action: 'refund', note: `2 units (${shop.itemId}=2) and postage: Broken.` },
    ])
  })
}

function marketplaceCommands(market: () => Market): void {
  const { run, said, json } = commandsOf(market)

  it('settings reach the running servers [X8]', async () => {
    const buyer = await newBuyer(market().report)
    const categories = ['--category', '8=Toys', '--category', '2=']
    await said('settings', 'set', '--name', 'Hillside', '--colour', '#336699', ...categories)
    await said('settings', 'logo', fileWith(Buffer.from(png('hill'), 'base64')))
    const fromWindows = Buffer.from('\ufeff# Café\r\n\r\nAs is.\r\n', 'utf16le')
    await said('settings', 'pages', 'set', 'house-rules', fileWith(fromWindows))
    await eventually(async () =>
      expect(await buyer.marketplace()).toMatchObject({
        name: 'Hillside',
        colour: '#336699',
        logo: expect.any(String),
        pages: expect.arrayContaining([{ slug: 'house-rules', title: 'House rules' }]),
      }),
    )
    expect((await buyer.legalPage('house-rules')).text).toBe('# Café\n\nAs is.')
    const names = (await buyer.categories()).map(({ name }) => name)
    expect(names).toEqual(expect.arrayContaining(['Books', 'Toys']))
    expect(names).not.toContain('Clothing')
    await said('settings', 'pages', 'set', 'house-rules', fileWith('As \u202esi.'))
    expect(await said('settings', 'pages', 'show', 'house-rules')).toBe('As \\u202esi.\n')

    const coloured = fileWith('One\n\u001b[31mTwo')
    expect(await run('settings', 'pages', 'set', 'a', coloured)).toMatchObject(refused(2, 'line 2'))
    expect(await run('settings', 'logo', coloured)).toMatchObject(refused(2, 'JPEG, PNG or WebP'))
    expect(await run('settings', 'logo', `${coloured}.png`)).toMatchObject(refused(2, 'no file'))
    expect(await run('settings', 'set')).toMatchObject(refused(2, 'Say what to change'))
    await said('settings', 'pages', 'remove', 'house-rules')
    await said('settings', 'logo', '--remove')
    const usual = await json('settings', 'set', '--name', '', '--colour', '', '--usual-categories')
    expect(usual).toMatchObject({ name: 'Agora', colour: null, logo: null })
    expect(usual.categories).toContainEqual({ id: 2, name: 'Clothing' })
  })

  it('operators add makes a login for the office that up serves [X9]', async () => {
    const username = uniqueName('o')
    const from = (text: string) => [username, '--password-file', fileWith(`${text}\r\n`)]
    expect(await run('operators', 'add', ...from('short'))).toMatchObject(refused(2, 'password'))
    await said('operators', 'add', ...from(password))
    expect(await run('operators', 'add', ...from(password))).toMatchObject(refused(5, 'already'))
    const office = createOfficeClient({ servers: [market().report.office], giveUpAfterMs: 60_000 })
    await office.login({ username, password })
    expect(await office.call('GET /v1/links')).toEqual({ clusterPage: market().report.clusterPage })
    expect((await office.call('GET /v1/actions')).items[0]?.subject).toBe(`operator ${username}`)

    await said('operators', 'password', ...from('another password'))
    await expect(office.call('GET /v1/me')).rejects.toMatchObject({ status: 401 })
    await said('operators', 'remove', username)
    expect(await said('operators', 'list')).not.toContain(username)
    expect(await run('operators', 'remove', username)).toMatchObject({ status: 4 })
    office.close()
  })

  it('mail show prints a mail that has stayed in the outbox', async () => {
    const email = `${uniqueName('b')}@mail.example`
    await (await newBuyer(market().report)).setEmail({ email, password })
    const { text } = await waitInOutbox(market(), email)
    const row = (await said('mail', 'outbox')).split('\n').find((line) => line.includes(email))
    expect(await said('mail', 'show', row?.split(' ')[0] ?? '')).toContain(text.trim())
    expect(await run('mail', 'show', '-none!')).toMatchObject(refused(4, 'has no email'))
    await eventually(async () => expect((await json('mail', 'due')).items).toEqual([]))
  })
}
