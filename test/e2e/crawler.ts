/** Reads the shop as a crawler does: without a script, and without asking for a type. */
import { DomUtils, parseDocument } from 'htmlparser2'
import { expect } from 'vitest'
import { send } from '../rest/http.ts'

export type CrawledPage = ReturnType<typeof readHtml> & { readonly status: number }

export function readHtml(html: string) {
  const document = parseDocument(html)
  const all = (tag: string) => DomUtils.getElementsByTagName(tag, document)
  const data = all('script').find(({ attribs }) => attribs.type === 'application/ld+json')
  return {
    all,
    /** Of the body. */
    text: DomUtils.textContent(all('body')),
    links: all('a').map(({ attribs }) => attribs.href ?? ''),
    canonical: all('link').find(({ attribs }) => attribs.rel === 'canonical')?.attribs.href,
    linkedData: data && JSON.parse(DomUtils.textContent(data)),
  }
}

export async function openPage(shop: string, path: string): Promise<CrawledPage> {
  const { status, text } = await send({ url: shop + path, method: 'GET' })
  return { status, ...readHtml(text) }
}

/**
 * Follows all links from the front page, each of which must work. It opens the page of an item only
 * if `opensItem`. `paths` are the targets of all links that it has seen.
 */
export async function crawl(shop: string, opensItem: (id: string) => boolean = () => false) {
  const paths = new Set(['/'])
  const pages = new Map<string, CrawledPage>()
  for (const path of paths) {
    if (path.startsWith('/items/') && !opensItem(path.slice('/items/'.length))) continue
    const page = await openPage(shop, path)
    expect(page.status, path).toBe(200)
    pages.set(path, page)
    for (const link of page.links) paths.add(link)
  }
  return { paths: [...paths], pages }
}

export function locationsIn(xml: string): string[] {
  const found = DomUtils.getElementsByTagName('loc', parseDocument(xml, { xmlMode: true }))
  return found.map((element) => DomUtils.textContent(element))
}

/** The paths in all sitemaps to which robots.txt leads. */
export async function inSitemaps(shop: string): Promise<string[]> {
  const pathOf = (url: string): string => new URL(url).pathname
  const read = async (path: string): Promise<string> => {
    const { status, text } = await send({ url: shop + path, method: 'GET' })
    expect(status, path).toBe(200)
    return text
  }
  const [, index = ''] = /^Sitemap: (.*)$/m.exec(await read('/robots.txt')) ?? []
  const sitemaps = locationsIn(await read(pathOf(index))).map(pathOf)
  return (await Promise.all(sitemaps.map(read))).flatMap(locationsIn).map(pathOf)
}
