/** The marketplace's settings and its partners, through the office. */
import { expect, it, onTestFinished } from 'vitest'
import { DEFAULT_HEADLINE, settingLimits } from '../../../common/office/settings.ts'
import { formatPartner } from '../../../integrations/consortium/config.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import { slow } from '../../../office/api/client.ts'
import { goodCard, lamp, usd } from '../../../operations/demo/people.ts'
import { commandLineCall } from '../../../office/work/office.ts'
import { syncSetupRule } from '../../../office/work/setup-rule.ts'
import { eventually } from '../../../platform/until.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { send } from '../../rest/http.ts'
import { newBuyer, newSeller, png } from '../people.ts'
import { ask, codeOf } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

export function settingsRules(market: () => OfficeMarket): void {
  it('name, colour, logo, categories and pages reach the running servers [X8]', async () => {
    const { first, second, report, offices } = market()
    const categories = [{ id: 4, name: 'Lamps' }]
    const twice = first.call('PATCH /v1/settings', {
      categories: [...categories, { id: 5, name: 'LAMPS' }],
    })
    expect(await codeOf(twice)).toBe('INVALID_ARGUMENT')
    await first.call('PATCH /v1/settings', { name: ' Riverside ', colour: '#0B6E4F', categories })
    expect((await first.call('GET /v1/actions')).items[0]?.note).toContain('categories: 4=Lamps')
    const base64 = png('logo', settingLimits.logoBytes)
    const { logo } = await first.call('PUT /v1/settings/logo', { base64 })
    await second.call('PUT /v1/settings/pages/{slug}', 'terms', {
      title: 'Terms',
      text: '# Cafe\u0301\r\n\r\n-\tOne\r\n',
    })
    const longest = '"\n'.repeat(settingLimits.pageBytes / 2)
    await second.call('PUT /v1/settings/pages/{slug}', 'long', { title: 'Long', text: longest })
    await second.call('DELETE /v1/settings/pages/{slug}', 'long')

    const pages = [{ slug: 'terms', title: 'Terms' }]
    const brand = { name: 'Riverside', colour: '#0b6e4f', logo, pages }
    expect(await second.call('GET /v1/settings')).toEqual({
      ...brand,
      categories,
      sellersNeedApproval: false,
      sellersNeedSetup: false,
      front: { headline: DEFAULT_HEADLINE, text: '', sellWithUs: true },
    })
    for (const client of [await newBuyer(report), await newSeller(report)]) {
      await eventually(async () => expect(await client.marketplace()).toEqual(brand))
      expect(await client.categories()).toContainEqual(categories[0])
      expect((await client.legalPage('terms')).text).toBe('# Café\n\n- One')
    }
    const { headers } = await send({ method: 'GET', url: offices[1].url + logo })
    expect(headers['content-type']).toBe('image/png')
    await first.call('DELETE /v1/settings/logo')
    const usual = await first.call('PATCH /v1/settings', { name: '', colour: '', categories: [] })
    expect(usual).toMatchObject({ name: 'Agora', colour: null, logo: null })
    expect(usual.categories).toContainEqual({ id: 1, name: 'Books' })
  })

  it('the front page changes part by part, and keeps a picture that was the logo, too [X8]', async () => {
    const { first, second, report } = market()
    const base64 = png('both', settingLimits.logoBytes)
    const { logo: picture } = await first.call('PUT /v1/settings/logo', { base64 })
    const statusOfPicture = async () =>
      (await send({ method: 'GET', url: `${report.buyers[0]}${picture}` })).status
    await first.call('PATCH /v1/settings/front', { headline: ' Made <here> ', picture: base64 })
    await first.call('DELETE /v1/settings/logo')
    const { front } = await second.call('PATCH /v1/settings/front', {
      text: 'Forty\nshops.',
      sellWithUs: false,
    })
    expect(front).toEqual({
      headline: 'Made <here>',
      text: 'Forty shops.',
      picture,
      sellWithUs: false,
    })
    expect(await statusOfPicture()).toBe(200)
    await expect(first.call('PATCH /v1/settings/front', {})).rejects.toThrow('at least one')
    await expect(first.call('PATCH /v1/settings/front', { picture: btoa('text') })).rejects.toThrow(
      'must be JPEG',
    )
    const usual = { headline: '', text: '', picture: '', sellWithUs: true }
    expect((await first.call('PATCH /v1/settings/front', usual)).front).toEqual({
      headline: DEFAULT_HEADLINE,
      text: '',
      sellWithUs: true,
    })
    await eventually(async () => expect(await statusOfPicture()).toBe(404))
  })

  it('a large import leaves the other shops their places among the new arrivals', async () => {
    const { report } = market()
    const [small, large] = [await newSeller(report), await newSeller(report)]
    const { item } = await small.createItem(lamp)
    for (let count = 0; count < 4; count += 1) await large.createItem(lamp)
    const items = await (await newBuyer(report)).newArrivals({ limit: 3 })
    expect(items[0]?.sellerId).toBe((await large.me()).id)
    expect(items[1]?.id).toBe(item.id)
  })

  it('what is refused says why, and leaves no entry in the record [X9]', async () => {
    const { first } = market()
    const before = await first.call('GET /v1/actions')
    const drawing = btoa('<svg xmlns="http://www.w3.org/2000/svg"><rect width="1"/></svg>')
    for (const base64 of [drawing, btoa('text'), png('large', settingLimits.logoBytes + 1)]) {
      await expect(first.call('PUT /v1/settings/logo', { base64 })).rejects.toThrow(
        'must be JPEG, PNG or WebP, of at most',
      )
    }
    await expect(first.call('PATCH /v1/settings', {})).rejects.toThrow('at least one setting')
    await expect(first.call('PATCH /v1/settings', { colour: 'red' })).rejects.toThrow(
      'such as #0b6e4f',
    )
    await expect(first.call('GET /v1/overview', { timeZone: 'Mars/Olympus' })).rejects.toThrow(
      'a time zone',
    )
    expect(await codeOf(first.call('DELETE /v1/settings/pages/{slug}', 'none'))).toBe(
      'PAGE_NOT_FOUND',
    )
    expect(await codeOf(first.call('PUT /v1/buyers/{id}/tier', 999_999, { tier: 'guest' }))).toBe(
      'ACCOUNT_NOT_FOUND',
    )
    expect(await first.call('GET /v1/actions')).toEqual(before)

    const { next } = await first.call('GET /v1/actions', { limit: 1 })
    expect((await first.nextPage(next ?? '')).items).toEqual([before.items[1]])
  })

  it('a new seller waits in the office until it is approved [X6]', async () => {
    const { first, report } = market()
    await first.call('PATCH /v1/settings', { sellersNeedApproval: true })
    const seller = await newSeller(report)
    await first.call('PATCH /v1/settings', { sellersNeedApproval: false })
    const account = { role: 'seller', id: (await seller.me()).id } as const
    const waiting = async () => [
      (await first.call('GET /v1/overview')).waiting.unapprovedSellers,
      (await first.call('GET /v1/accounts', { role: 'seller', which: 'unapproved' })).items,
    ]
    expect(await waiting()).toMatchObject([1, [account]])
    expect(await codeOf(seller.createItem(lamp))).toBe('ACCOUNT_RESTRICTED')
    expect(
      await codeOf(first.call('POST /v1/accounts/{role}/{id}/reinstate', account.role, account.id)),
    ).toBe('ILLEGAL_TRANSITION')
    await first.call('POST /v1/accounts/{role}/{id}/approve', account.role, account.id)
    expect(await waiting()).toEqual([0, []])
    expect((await seller.createItem(lamp)).item.hidden).toBeUndefined()
  })

  it('a seller sells nothing while required terms or legal details are missing [X6]', async () => {
    const { first, report, office } = market()
    const { json } = commandsOf(market)
    onTestFinished(
      async () => void (await first.call('PATCH /v1/settings', { sellersNeedSetup: false })),
    )
    const [seller, buyer] = await Promise.all([newSeller(report), newBuyer(report)])
    const { id } = (await seller.createItem(lamp)).item
    const cart = await buyer.addToCart(id, 1)
    expect(await seller.setup()).toEqual({
      missing: ['shipping', 'legalDetails'],
      isRequired: false,
    })

    expect((await json('settings', 'set', '--require-setup', 'yes')).sellersNeedSetup).toBe(true)
    expect(await codeOf(buyer.buy(cart, goodCard))).toBe('OUT_OF_STOCK')
    await expect(seller.createItem(lamp)).rejects.toThrow('shipping terms and legal details')
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(0), further: usd(0) }] })
    expect(await seller.setup()).toEqual({ missing: ['legalDetails'], isRequired: true })
    await eventually(async () => expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND'))

    // As a group that is new, or was down.
    const lapse = { context: unkeyedContext(), isRequired: false }
    await office.productGroups[0]?.setSetupRule(lapse, commandLineCall(office).withDeadline())
    expect(await syncSetupRule(commandLineCall(office))).toBe(0)
    expect((await seller.setup()).isRequired).toBe(true)

    await seller.setLegalDetails({ name: 'Ada', addressLines: ['1 Main Street'], taxPercent: 0 })
    expect((await buyer.getItem(id)).quantity).toBe(lamp.quantity)
  })
}

export function partnerRules(market: () => OfficeMarket): void {
  it('a partner is added and changed in the office, and a repeat undoes nothing [X9]', async () => {
    const { first, offices } = market()
    expect(await first.call('GET /v1/line')).toEqual({ line: null })
    await first.call('POST /v1/name', { name: 'sud' })
    expect((await first.call('GET /v1/line')).line).toMatch(/^sud http/)
    // An office is no partner, so this one never answers as one.
    const [urls, { publicKey }] = [[offices[1].url], identityOf('nord', 'another secret')]
    const line = formatPartner({ name: 'nord', urls, publicKey, unitsMax: 10 })
    const adding = { method: 'post', path: '/v1/partners', idempotencyKey: 'add' } as const
    const addAt = ({ url }: { url: string }) => ask(url, first.token, { ...adding, body: { line } })
    expect((await addAt(offices[0])).status).toBe(200)
    await first.call('POST /v1/partners/{name}/change', 'nord', {
      urls,
      key: publicKey,
      units: '20',
    })
    expect((await addAt(offices[1])).status).toBe(200)
    expect((await first.call('GET /v1/partners', undefined, slow)).partners).toMatchObject([
      { name: 'nord', unitsMax: 20 },
    ])
    expect(await codeOf(first.call('POST /v1/partners/{name}/remove', 'west'))).toBe(
      'INVALID_ARGUMENT',
    )
    expect((await first.call('GET /v1/actions', { limit: 3 })).items).toMatchObject([
      { action: 'change partner', subject: 'partner nord' },
      { action: 'add partner', subject: 'partner nord' },
      { action: 'name marketplace', subject: 'marketplace sud' },
    ])
  })

  it('payments for a statement count once, in both directions [M16]', async () => {
    const { first, second } = market()
    const { run, said } = commandsOf(market)
    const route = 'POST /v1/partners/{name}/statements/{month}/payments'
    const key = { name: 'nord', month: '2025-03' }
    const request = { direction: 'paid', amount: 1_500, reference: 'Transfer 1' } as const
    const repeats = [first, second].map((at) =>
      at.call(route, key.name, key.month, request, { idempotencyKey: 'pay' }),
    )
    const [one, other] = await Promise.all(repeats)
    expect(one).toEqual(other)
    const payment = ['consortium', 'payment', 'nord', '--month', key.month] as const
    const twice = await run(...payment, '--paid', '15', '--reference', request.reference)
    expect(twice).toMatchObject(refused(5, 'recorded already'))
    const future = first.call(route, key.name, '2962-12', request)
    await expect(future).rejects.toThrow('has not begun')
    await said(...payment, '--received', '4.50', '--reference', 'Back')
    expect(await codeOf(first.call(route, 'west', key.month, request))).toBe('INVALID_ARGUMENT')

    const [statement, { stdout }] = await Promise.all([
      first.call(
        'GET /v1/partners/{name}/statements/{month}',
        key.name,
        key.month,
        undefined,
        slow,
      ),
      run('consortium', 'statement', key.name, '--month', key.month),
    ])
    expect(statement).toMatchObject({
      payments: [one, { amount: -450 }],
      paid: 1_050,
      left: -1_050,
    })
    expect(stdout).toContain('We have paid 10.50 USD. That leaves 10.50 USD for nord to pay.')
  })
}
