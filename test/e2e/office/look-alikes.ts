/** Shops whose names look like another, as sellers and operators meet them. */
import { expect, it, onTestFinished } from 'vitest'
import { eventually } from '../../../platform/until.ts'
import { newSeller, uniqueName } from '../people.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

const fine = { marketplace: null, shop: null }

export function lookAlikeRules(market: () => OfficeMarket): void {
  const { run, said, latest } = commandsOf(market)
  const listed = async (sellerId: number) =>
    (await market().first.call('GET /v1/look-alikes')).items.find(
      ({ shop }) => shop.account.id === sellerId,
    )

  it('a copied name is allowed, warned of, and listed until it is accepted [X10, X9]', async () => {
    const { first, second, report } = market()
    const name = uniqueName('Bakery')
    const [original, copier] = [await newSeller(report, name), await newSeller(report)]
    const copy = name.replace('a', '\u0430')
    const { id: originalId } = await original.me()
    const { id, username } = await copier.me()
    const warning = { marketplace: null, shop: { sellerId: originalId, name } }
    expect([await copier.checkShopName(), await copier.checkShopName(copy)]).toEqual([
      fine,
      warning,
    ])
    expect(await codeOf(copier.checkShopName('x'.repeat(33)))).toBe('INVALID_ARGUMENT')

    const before = (await first.call('GET /v1/overview')).waiting.lookAlikes
    await copier.changeShop({ name: copy })
    expect([await copier.checkShopName(), await original.checkShopName()]).toEqual([warning, fine])
    expect((await first.call('GET /v1/overview')).waiting.lookAlikes).toBe(before + 1)
    expect(await listed(id)).toMatchObject({
      shop: { account: { name: copy }, isRenamed: true, mixedScripts: ['Latin', 'Cyrillic'] },
      other: { account: { id: originalId }, isRenamed: false, mixedScripts: [] },
      marketplace: null,
    })
    expect(await said('overview')).toContain('./agora accounts look-alikes')
    expect(await said('accounts', 'look-alikes')).toContain(username)

    expect(await codeOf(first.call('POST /v1/look-alikes/{id}/accept', id, { name }))).toBe(
      'ILLEGAL_TRANSITION',
    )
    expect(await codeOf(first.call('POST /v1/look-alikes/{id}/accept', 999_999, { name }))).toBe(
      'ACCOUNT_NOT_FOUND',
    )
    expect(await said('accounts', 'accept-name', name)).toContain('is not on the list')
    expect(await said('accounts', 'accept-name', username, '--reason', 'Sisters')).toContain(copy)
    expect(await second.call('POST /v1/look-alikes/{id}/accept', id, { name: copy })).toEqual({
      wasListed: false,
    })
    expect(await latest(1)).toMatchObject([
      { action: 'accept name', account: { id }, note: 'Sisters', isDone: true },
    ])
    expect([await listed(id), await copier.checkShopName()]).toEqual([undefined, fine])
    expect((await run('accounts', 'accept-name', 'nobody-at-all')).stderr).toContain('no seller')
  })

  it('a marketplace that is renamed finds the shops that have its name [X10]', async () => {
    const { first, report } = market()
    const name = uniqueName('Town')
    const seller = await newSeller(report, `${name} Support`)
    const { id } = await seller.me()
    expect(await listed(id)).toBeUndefined()
    onTestFinished(async () => void (await first.call('PATCH /v1/settings', { name: '' })))
    await first.call('PATCH /v1/settings', { name })
    expect(await listed(id)).toMatchObject({ marketplace: name, other: null })
    await eventually(async () => expect((await seller.checkShopName()).marketplace).toBe(name))
    expect(await seller.checkShopName(`${name} Bakery`)).toEqual(fine)
    await first.call('POST /v1/accounts/{role}/{id}/suspend', 'seller', id, {
      reason: 'It is not us.',
    })
    expect(await listed(id)).toBeUndefined()
  })
}
