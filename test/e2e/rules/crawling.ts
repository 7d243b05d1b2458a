/** Rules of the pages for those who run no script (docs/reference/rules.md). */
import { expect, it } from 'vitest'
import { DEFAULT_CATEGORY } from '../../../common/listings.ts'
import { allPages } from '../../../common/pages.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { send } from '../../rest/http.ts'
import { crawl, inSitemaps, openPage } from '../crawler.ts'
import { operatorOf } from '../owners/operator.ts'
import { newBuyer, newSeller } from '../people.ts'
import { putUp } from './asking.ts'

const UNNAMED_CATEGORY = 87

export function crawlingRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const shop = (): string => report().buyers[0] ?? ''

  it('links and sitemaps lead to every item on sale, and to no draft or hidden one [V8]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const cap = (value: string, isDraft = false) =>
      putUp(seller, { name: 'Cap', handle: 'cap', options: [{ name: 'Size', value }], isDraft })
    const [small, large, hiddenCap] = [await cap('S'), await cap('L'), await cap('XL')]
    const odd = await putUp(seller, { category: UNNAMED_CATEGORY })
    const hidden = [hiddenCap, await putUp(seller)]
    const kept = [await cap('M', true), await putUp(seller, { isDraft: true }), ...hidden]
    for (const { id } of hidden) await operatorOf(cluster()).hide(id, 'A fake')
    // They push the others to the third page of each list.
    const many = Array.from({ length: 50 }, (_, n) => ({ ...lamp, name: `Lamp ${n}` }))
    await seller.createItems(many.map((one) => ({ ...one, category: DEFAULT_CATEGORY })))
    const own = (await seller.listCatalogue()).items.filter(
      ({ isDraft, hidden }) => !isDraft && !hidden,
    )
    expect(own).toHaveLength(53)
    const itemsIn = (paths: readonly string[]) =>
      paths.filter((one) => one.startsWith('/items/')).sort()
    await eventually(async () => {
      const all = await allPages(await buyer.search({ limit: 100 }), (next) => buyer.nextPage(next))
      const onSale = all.map(({ id }) => `/items/${id}`).sort()
      expect(onSale).toEqual(expect.arrayContaining(own.map(({ id }) => `/items/${id}`)))
      const { paths, pages } = await crawl(shop(), (id) => id === small.id || id === odd.id)
      const listed = await inSitemaps(shop())
      expect(itemsIn(paths)).toEqual(onSale)
      expect(itemsIn(listed)).toEqual(onSale)
      const shopPath = `/shops/${small.sellerId}`
      expect(listed).toContain(shopPath)
      for (const list of ['/search', shopPath, `/categories/${DEFAULT_CATEGORY}`]) {
        const further = paths.filter((path) => path.startsWith(`${list}?cursor=`))
        expect(further.length, list).toBeGreaterThanOrEqual(2)
      }
      expect(pages.get(`/items/${small.id}`)?.links).toContain(`/items/${large.id}`)
      expect(pages.get(`/categories/${UNNAMED_CATEGORY}`)?.links).toContain(`/items/${odd.id}`)
    })
    for (const { id } of kept) expect((await openPage(shop(), `/items/${id}`)).status).toBe(404)
  })

  it('a page follows the changes of its item and its shop [V4, V6]', async () => {
    const seller = await newSeller(report())
    const { id, sellerId } = await putUp(seller, { price: usd(100) })
    const open = () => openPage(shop(), `/items/${id}`)
    expect((await open()).linkedData.offers.price).toBe('1.00')
    await seller.changePrice(id, usd(250))
    await seller.changeShop({ name: 'Lamps & <Co>', returnPolicy: 'Within 14 days.' })
    await eventually(async () => {
      const { text, linkedData } = await open()
      expect(text).toMatch(/2\.50 USD.*Sold by Lamps & <Co>.*Within 14 days\./)
      expect(linkedData.offers.seller.url).toBe(`${shop()}/shops/${sellerId}`)
    })
    await seller.editItem(id, { isDraft: true })
    await expect.poll(async () => (await open()).status).toBe(404)
  })

  it('what does not exist is 404, and the desk is not for crawlers [V9]', async () => {
    const statusAt = async (url: string) =>
      (await send({ url, method: 'GET', headers: { accept: 'text/html' } })).status
    const desk = report().sellers[0]
    const unknown = ['/shops/999999', '/shops/0', '/shops/x', '/categories/86', '/search?cursor=x']
    const missing = [
      ...[...unknown, '/sitemap-items-7.xml'].map((path) => shop() + path),
      ...[shop(), desk].flatMap((site) => [`${site}/nothing`, `${site}/legal/nothing`]),
    ]
    for (const url of missing) expect(await statusAt(url), url).toBe(404)
    const robots = await send({ url: `${desk}/robots.txt`, method: 'GET' })
    expect(robots.text).toBe('User-agent: *\nDisallow: /\n')
  })
}
