/** Rules of the metadata in pictures (docs/reference/rules.md). */
import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { operatorCluster } from '../../../operations/cluster/cluster.ts'
import { withOffice } from '../../../operations/cluster/office/calls.ts'
import { PICTURES_MAX } from '../../../common/listings.ts'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import { commandLineCall } from '../../../office/work/office.ts'
import { changeFrontPage, setLogo } from '../../../office/work/settings.ts'
import { eventually } from '../../../platform/until.ts'
import type { Market } from '../checkout/market.ts'
import { commandsOf, fileWith } from '../office/commands.ts'
import { newSeller, uniqueName } from '../people.ts'
import { photo, secret } from '../../../common/metadata/photo.fixture.ts'
import { cleanPathOf, sendAsItIs } from '../../picture-server.ts'
import { codeOf, putUp } from './asking.ts'

/** The cluster allows each seller 1 MiB of pictures. */
export function metadataRules(market: () => Market): void {
  const { said, json, latest } = commandsOf(market)
  const get = (path = '') => fetch(`${market().report.buyers[0]}${path}`)
  const textAt = async (path = '') => (await get(path)).text()

  it('our clients send no metadata, and the servers keep what a program sends [I14]', async () => {
    const seller = await newSeller(market().report)
    const [{ id }, file] = [await putUp(seller), await photo()]
    for (const upload of [seller.setPicture, seller.addPicture]) {
      const { pictures } = (await upload(id, file.toString('base64'))).item
      expect(pictures).toEqual([cleanPathOf(file)])
    }
    expect(await textAt(cleanPathOf(file))).not.toContain(secret)
    expect(await textAt(await sendAsItIs(market().report, seller, id, file))).toContain(secret)
    await seller.removeItems([id])

    const { logo } = await json('settings', 'logo', fileWith(file))
    expect(logo).toBe(cleanPathOf(file).replace('pictures', 'logos'))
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
      paths.push(await sendAsItIs(market().report, seller, small.id, file))
    }
    const another = seller.addPicture((await putUp(seller)).id, files[0]?.toString('base64') ?? '')
    expect(await codeOf(another)).toBe('QUANTITY_LIMIT')
    const base64 = (await photo()).toString('base64')
    const shopLogo = { type: 'image/jpeg', bytes: await photo({ orientation: 3 }) }
    const { id: sellerId } = (await json('accounts', 'show', 'seller', name)).account
    await said('items', 'hide', small.id, '--reason', 'A forgery.')
    await said('accounts', 'suspend', 'seller', name, '--reason', 'Fraud.')
    await withOffice(operatorCluster(market().directory.path), async (office) => {
      const call = commandLineCall(office)
      await setLogo(call, base64)
      await changeFrontPage(commandLineCall(office), { picture: base64 })
      const context = { requestId: name, fingerprint: '', keepForADay: false }
      await office.customers.setShopLogo({ context, sellerId, logo: shopLogo }, call.withDeadline())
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
    expect((await get(cleanPathOf(shopLogo.bytes).replace('pictures', 'logos'))).status).toBe(200)
    const pictures = files.map(cleanPathOf)
    for (const { id } of [small, large]) {
      expect((await seller.getItem(id)).item).toMatchObject({ pictures, hidden: {} })
    }
    expect((await seller.getItem(large.id)).etag).not.toBe(seen.etag)
    expect(JSON.stringify(await seller.listChanges({ cursor }))).toContain(pictures.at(-1))
    for (const path of [...paths, logo, ofShop]) {
      await eventually(async () => expect((await get(path)).status).toBe(404))
    }
    expect(await said('items', 'clean-pictures')).toBe('No picture has metadata.\n')
    expect(await latest(4)).toMatchObject([
      { action: 'clean pictures', subject: 'shops', note: '1 found', isDone: true },
      { action: 'change front page' },
      { action: 'set logo' },
      { action: 'clean pictures', note: '8 found', isDone: true },
    ])
    await said('settings', 'logo', '--remove')
    await withOffice(operatorCluster(market().directory.path), (office) =>
      changeFrontPage(commandLineCall(office), { picture: '' }),
    )
  })
}
