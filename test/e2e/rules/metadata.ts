/** Rules of the metadata in pictures (docs/reference/rules.md). */
import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { operatorCluster } from '../../../operations/cluster/cluster.ts'
import { newWrite, withDeadline, withOffice } from '../../../operations/cluster/office/calls.ts'
import { PICTURES_MAX } from '../../../common/listings.ts'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import { commandLineCall } from '../../../office/work/office.ts'
import { changeFrontPage, setLogo } from '../../../office/work/front-page.ts'
import { eventually } from '../../../platform/until.ts'
import type { Market } from '../checkout/market.ts'
import { commandsOf, fileWith } from '../office/commands.ts'
import { newSeller, uniqueName } from '../people.ts'
import { photo, secret } from '../../../common/metadata/photo.fixture.ts'
import { send } from '../../rest/http.ts'
import { cleanPathOf, sendAsItIs, storeAsItIs } from '../../picture-server.ts'
import { codeOf, putUp } from './asking.ts'

/** The cluster allows each seller 1 MiB of pictures. */
export function metadataRules(market: () => Market): void {
  const { said, json, latest } = commandsOf(market)
  const get = (path = '') => fetch(`${market().report.buyers[0]}${path}`)
  const textAt = async (path = '') => (await get(path)).text()

  it('no upload keeps its metadata, whatever program sends it [I14]', async () => {
    const seller = await newSeller(market().report)
    const [{ id }, file] = [await putUp(seller), await photo()]
    for (const upload of [seller.setPicture, seller.addPicture]) {
      const { pictures } = (await upload(id, file.toString('base64'))).item
      expect(pictures).toEqual([cleanPathOf(file)])
    }
    expect(await textAt(cleanPathOf(file))).not.toContain(secret)
    expect(await sendAsItIs(market().report, seller, id, file)).toBe(cleanPathOf(file))
    expect((await seller.getItem(id)).item.pictures).toHaveLength(1)
    await seller.removeItems([id])

    const logoPath = cleanPathOf(file).replace('pictures', 'logos')
    const headers = { Authorization: `Bearer ${seller.token}`, 'Content-Type': 'image/jpeg' }
    const url = `${market().report.sellers[0]}/v1/shop/logo`
    const { text } = await send({ url, method: 'PUT', headers, body: file })
    expect(JSON.parse(text).logo).toBe(logoPath)
    await seller.removeShopLogo()

    await withOffice(operatorCluster(market().directory.path), async (office) => {
      const picture = file.toString('base64')
      await setLogo.perform(commandLineCall(office), { base64: picture })
      const settings = await changeFrontPage.perform(commandLineCall(office), { picture })
      expect(settings).toMatchObject({ logo: logoPath, front: { picture: logoPath } })
      await changeFrontPage.perform(commandLineCall(office), { picture: '' })
    })
    expect((await json('settings', 'logo', fileWith(file))).logo).toBe(logoPath)
    await said('settings', 'logo', '--remove')
  })

  it('items clean-pictures replaces stored pictures, wherever they are [I14, X9]', async () => {
    const name = uniqueName('s')
    const seller = await newSeller(market().report, name)
    const variant = (value: string) =>
      putUp(seller, { handle: 'shirt', options: [{ name: 'Size', value }] })
    const [small, large] = [await variant('S'), await variant('L')]
    // Together they use up the allowance.
    const files: Buffer[] = []
    const paths: string[] = []
    for (let place = 0; place < PICTURES_MAX; place += 1) {
      const bare = await photo({ orientation: place + 1 })
      const file = Buffer.concat([bare], PICTURE_MAX_BYTES / 2)
      files.push(file)
      paths.push(await storeAsItIs(market().report, small, file))
    }
    const another = seller.addPicture((await putUp(seller)).id, files[0]?.toString('base64') ?? '')
    expect(await codeOf(another)).toBe('QUANTITY_LIMIT')
    const picture = { type: 'image/jpeg', bytes: await photo() }
    const shopLogo = { type: 'image/jpeg', bytes: await photo({ orientation: 3 }) }
    const { id: sellerId } = (await json('accounts', 'show', 'seller', name)).account
    await said('items', 'hide', small.id, '--reason', 'A forgery.')
    await said('accounts', 'suspend', 'seller', name, '--reason', 'Fraud.')
    await withOffice(operatorCluster(market().directory.path), async ({ customers }) => {
      await customers.setLogo({ context: newWrite(), logo: picture }, withDeadline())
      await customers.changeFrontPage({ context: newWrite(), picture }, withDeadline())
      await customers.setShopLogo({ context: newWrite(), sellerId, logo: shopLogo }, withDeadline())
    })
    const { logo } = await json('settings', 'show')
    const ofShop = `/logos/${createHash('sha256').update(shopLogo.bytes).digest('hex')}`
    const seen = await seller.getItem(large.id)
    const { cursor } = await seller.listChanges({ cursor: 'now' })

    expect(await said('items', 'clean-pictures', '--dry-run')).toContain(
      'Would replace 11 pictures',
    )
    expect(await seller.getItem(large.id)).toEqual(seen)
    expect((await json('items', 'clean-pictures')).pictures).toMatchObject([
      ...paths.map((path) => ({ kind: 'item', path })),
      { kind: 'logo', itemId: null, path: logo },
      { kind: 'frontPage', itemId: null, path: logo },
      { kind: 'shop', itemId: null, sellerId, path: ofShop },
    ])
    const pictures = files.map(cleanPathOf)
    for (const { id } of [small, large]) {
      expect((await seller.getItem(id)).item).toMatchObject({ pictures, hidden: {} })
    }
    expect((await seller.getItem(large.id)).etag).not.toBe(seen.etag)
    expect(JSON.stringify(await seller.listChanges({ cursor }))).toContain(pictures.at(-1))
    // The logo of a suspended seller is not public.
    await said('accounts', 'reinstate', 'seller', name)
    expect((await get(cleanPathOf(shopLogo.bytes).replace('pictures', 'logos'))).status).toBe(200)
    for (const path of [...paths, logo, ofShop]) {
      await eventually(async () => expect((await get(path)).status).toBe(404))
    }
    expect(await said('items', 'clean-pictures')).toBe('No picture has metadata.\n')
    expect(await latest(5)).toMatchObject([
      { action: 'reinstate account' },
      { action: 'clean pictures', subject: 'shops', note: '1 found', isDone: true },
      { action: 'change front page' },
      { action: 'set logo' },
      { action: 'clean pictures', note: '8 found', isDone: true },
    ])
    await said('settings', 'logo', '--remove')
    await withOffice(operatorCluster(market().directory.path), (office) =>
      changeFrontPage.perform(commandLineCall(office), { picture: '' }),
    )
  })
}
