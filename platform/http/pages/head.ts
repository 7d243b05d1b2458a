/** Gives the HTML of a site the head of one of its pages. */
import { DEFAULT_SHOP_NAME } from '../../../common/office/settings.ts'

/** All of it may be the text of strangers. */
export type Head = {
  /** The front page has none of its own. */
  readonly title?: string
  /** Default: DEFAULT_SHOP_NAME. */
  readonly siteName?: string
  readonly description: string
  /** An absolute address. */
  readonly picture?: string | undefined
}

const escaped = (text: string): string =>
  text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)

/** The name of the site follows the title of the page, as in web/kit/frame.tsx. */
export function withHead(html: string, head: Head): string {
  const { title, siteName = DEFAULT_SHOP_NAME, description, picture } = head
  const wholeTitle = title === undefined ? siteName : `${title} · ${siteName}`
  // See https://ogp.me.
  const openGraph = Object.entries({
    type: 'website',
    site_name: siteName,
    title: title ?? siteName,
    description,
    image: picture,
  })
  const tags = [
    `<meta name="description" content="${escaped(description)}">`,
    ...openGraph.flatMap(([name, content]) =>
      content === undefined ? [] : `<meta property="og:${name}" content="${escaped(content)}">`,
    ),
  ]
  // With a function, because `$&` and the like have a meaning in a replacement that is a string.
  return html
    .replace(/<meta name="description"[^>]*>/, '')
    .replace(/<title>[^<]*/, () => `${tags.join('')}<title>${escaped(wholeTitle)}`)
}
