/** Gives the HTML of a site the head of one of its pages. */
import { DEFAULT_SHOP_NAME } from '../../../common/office/settings.ts'
import { jsonScript, markup } from './markup.ts'

/** All of it may be the text of strangers. */
export type Head = {
  /** The front page has none of its own. */
  readonly title?: string
  /** Default: DEFAULT_SHOP_NAME. */
  readonly siteName?: string
  readonly description: string
  /** An absolute address. */
  readonly picture?: string | undefined
  /** The absolute address under which search engines may list the page. Without one, they may not. */
  readonly canonical?: string | undefined
  /** JSON-LD. */
  readonly linkedData?: object
}

/** The name of the site follows the title of the page, as in web/kit/frame.tsx. */
export function withHead(html: string, head: Head): string {
  const { title, siteName = DEFAULT_SHOP_NAME, description, picture, canonical, linkedData } = head
  // See https://ogp.me.
  const openGraph = Object.entries({
    type: 'website',
    site_name: siteName,
    title: title ?? siteName,
    description,
    image: picture,
  }).map(([name, text]) => text && markup`<meta property="og:${name}" content="${text}">`)
  const tags = markup`
    <meta name="description" content="${description}">
    ${openGraph}
    ${canonical && markup`<link rel="canonical" href="${canonical}">`}
    ${linkedData && jsonScript(markup`type="application/ld+json"`, linkedData)}
    <title>${title === undefined ? siteName : `${title} · ${siteName}`}`
  // With a function, because `$&` and the like have a meaning in a replacement that is a string.
  return html
    .replace(/<meta name="description"[^>]*>/, '')
    .replace(/<title>[^<]*/, () => tags.source)
}
