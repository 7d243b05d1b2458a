/** Rules of pictures, of removing items, and of what sells (docs/reference/rules.md). */
import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import { PICTURE_MAX_BYTES } from '../../../common/pictures.ts'
import { send } from '../../rest/http.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { buyCart, png, newBuyer, newSeller, uniqueName } from '../people.ts'
import { codeOf, putUp } from './asking.ts'

export function pictureRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const get = (path = '', server = report().buyers[0]) =>
    send({ url: `${server}${path}`, method: 'GET' })

  it('a picture of up to 256 KiB is served by every server, under its hash [I14]', async () => {
    const seller = await newSeller(report())
    const { id } = await putUp(seller)
    const file = Buffer.from(png('teal', PICTURE_MAX_BYTES), 'base64')
    const headers = { Authorization: `Bearer ${seller.token}`, 'Content-Type': 'image/jpeg' }
    const url = `${report().sellers[0]}/v1/items/${id}/picture`
    const { picture } = JSON.parse((await send({ url, method: 'PUT', headers, body: file })).text)
    expect(picture).toBe(`/pictures/${createHash('sha256').update(file).digest('hex')}`)
    for (const server of [...report().buyers, ...report().sellers]) {
      const answer = await get(picture, server)
      expect(answer.text).toBe(file.toString())
      expect(answer.headers['content-type']).toBe('image/png')
      expect(answer.headers['cache-control']).toBe('public, max-age=86400, s-maxage=60, immutable')
    }
    expect(await codeOf(seller.setPicture(id, png('teal', PICTURE_MAX_BYTES + 1)))).toBe(
      'BODY_TOO_LARGE',
    )
    expect(await codeOf(seller.setPicture(id, btoa('<script>alert(1)</script>')))).toBe(
      'INVALID_ARGUMENT',
    )
    expect((await (await newBuyer(report())).getItem(id)).picture).toBe(picture)
    const missing = await get(`/pictures/${'0'.repeat(64)}`)
    expect([missing.status, missing.headers['cache-control']]).toEqual([404, 'no-store'])
  })

  it('a picture stays as long as any item has it, and a seller’s room is limited [I15]', async () => {
    const [seller, other] = [await newSeller(report()), await newSeller(report())]
    const shared = png('plum', PICTURE_MAX_BYTES)
    const ids: string[] = []
    for (let count = 0; count < 5; count += 1) ids.push((await putUp(seller)).id)
    const [first = '', , , , last = ''] = ids
    for (const id of ids.slice(0, 4)) await seller.setPicture(id, shared)
    expect(await codeOf(seller.setPicture(last, png('red')))).toBe('QUANTITY_LIMIT')
    await seller.setPicture(first, png('blue'))
    await seller.setPicture(last, png('red'))
    // It is refused after the present one was let go, which must be undone.
    expect(await codeOf(seller.setPicture(last, shared))).toBe('QUANTITY_LIMIT')
    expect((await get((await seller.getItem(last)).item.picture)).status).toBe(200)
    const { item } = await other.setPicture((await putUp(other)).id, shared)
    await seller.removeItems(ids)
    expect((await get(item.picture)).status).toBe(200)
    await other.setPicture(item.id, undefined)
    await until(async () => (await get(item.picture)).status === 404, 'the picture is deleted')
  })
}

export function shelfRules(cluster: () => TestCluster): void {
  const report = () => cluster().report

  it('a removed item is gone for its seller, and sold out for buyers [I16]', async () => {
    const [seller, other, buyer] = [
      await newSeller(report()),
      await newSeller(report()),
      await newBuyer(report()),
    ]
    const named = { ...lamp, name: uniqueName('gone').replace('-', ''), sku: 'A' }
    const [created] = await seller.createItems([named])
    const id = created?.status === 'created' ? created.id : ''
    await buyer.addToCart(id, 1)
    await buyCart(buyer)
    await buyer.addToCart(id, 1)
    const { cursor } = await seller.listChanges({ cursor: 'now' })
    expect(await other.removeItems([id])).toBe(0)
    expect(await seller.removeItems([id, id])).toBe(1)
    expect((await seller.listChanges({ cursor })).items).toMatchObject([{ op: 'DELETE', key: id }])
    expect((await seller.listItems()).items).toEqual([])
    for (const call of [
      seller.getItem(id),
      seller.changeUnits(id, 1),
      seller.changePrice(id, usd(1)),
    ].map(codeOf)) {
      expect(await call).toBe('ITEM_NOT_FOUND')
    }
    expect((await buyer.search({ keywords: [named.name] })).items).toEqual([])
    expect((await buyer.cart()).problems).toMatchObject([{ code: 'SOLD_OUT' }])
    expect((await seller.listSales()).items).toHaveLength(1)
    expect(await seller.createItems([named])).toEqual([
      { status: 'created', id: expect.not.stringMatching(`^${id}$`) },
    ])
  })

  it('what has sold most comes first, while it is for sale; buyers see their votes [Q11, F4]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const ids: string[] = []
    for (const units of [700, 900, 1_000]) {
      ids.push((await putUp(seller, { quantity: 1_000 })).id)
      await buyer.addToCart(ids.at(-1) ?? '', units)
    }
    const [second = '', first = ''] = ids
    expect(await codeOf(buyer.ownVote(first))).toBe('NOT_PURCHASED')
    await buyCart(buyer)
    expect((await buyer.bestsellers({ limit: 2 })).map(({ id }) => id)).toEqual([first, second])
    await buyer.giveFeedback(first, 'down')
    expect([await buyer.ownVote(first), await buyer.ownVote(second)]).toEqual(['down', null])
  })
}
