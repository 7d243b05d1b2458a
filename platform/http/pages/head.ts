/** Gives the HTML of a site the head of one of its pages. */

/** All of it may be the text of strangers. */
export type Head = {
  readonly title: string
  readonly description: string
  /** An absolute address. */
  readonly picture?: string | undefined
}

const escaped = (text: string): string =>
  text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)

/** The title of the site follows that of the page, as in web/kit/frame.tsx. */
export function withHead(html: string, { title, description, picture }: Head): string {
  // See https://ogp.me.
  const openGraph = Object.entries({ type: 'website', title, description, image: picture })
  const tags = [
    `<meta name="description" content="${escaped(description)}">`,
    ...openGraph.flatMap(([name, content]) =>
      content === undefined ? [] : `<meta property="og:${name}" content="${escaped(content)}">`,
    ),
  ]
  // With a function, because `$&` and the like have a meaning in a replacement that is a string.
  return html
    .replace(/<meta name="description"[^>]*>/, '')
    .replace('<title>', (start) => `${tags.join('')}${start}${escaped(title)} · `)
}
