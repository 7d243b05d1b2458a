/** Turns HTML into plain text with paragraphs, and leaves text that is not HTML as it is. */
import { Parser } from 'htmlparser2'

const set = (names: string): ReadonlySet<string> => new Set(names.split(' '))
const unseen = set('script style title template iframe object svg noscript select')
const paragraphs = set(
  'p h1 h2 h3 h4 h5 h6 ul ol dl table blockquote pre hr section article figure',
)
const lines = set('div li tr dt dd caption center address header footer')

/** An end tag, a tag that has none, or one with an attribute. `a < b` and `<3` have neither. */
const signOfHtml =
  /<\/[a-z][a-z\d:]*\s*>|<(?:br|hr|p|li)\s*\/?>|<[a-z][a-z\d]*\s+[a-z-]+=["']|<(?:img|a|script)\s+\w+=|<!--/i

export function plainTextOf(text: string): string {
  return signOfHtml.test(text) ? htmlToText(text) : withoutEntities(text)
}

/** Only whole ones: the `&copy=1` of an address stays. */
export function withoutEntities(text: string): string {
  return text.replace(/&(?:[a-z][a-z\d]{1,30}|#\d{1,7}|#x[\da-f]{1,6});/gi, (entity) => {
    let decoded = ''
    new Parser({ ontext: (part) => (decoded += part) }).end(entity)
    return decoded.length > 2 ? entity : decoded
  })
}

function htmlToText(html: string): string {
  const parts: string[] = []
  /** Line breaks that the next text must follow. */
  let breaks = 0
  let bullet = ''
  const depth = { unseen: 0, block: 0, pre: 0 }
  const cross = (tag: string, step: 1 | -1): void => {
    if (unseen.has(tag)) depth.unseen += step
    if (tag === 'pre') depth.pre += step
    if (!paragraphs.has(tag) && !lines.has(tag)) return
    depth.block += step
    if (bullet === '') breaks = Math.max(breaks, paragraphs.has(tag) ? 2 : 1)
  }
  const parser = new Parser({
    onopentagname(tag) {
      cross(tag, 1)
      if (tag === 'br') breaks += 1
      if (tag === 'li') bullet = '- '
      if (tag === 'td' || tag === 'th') parts.push(' ')
    },
    onclosetag(tag) {
      if (tag === 'li') bullet = ''
      cross(tag, -1)
    },
    ontext(text) {
      if (depth.unseen > 0 || (breaks > 0 && text.trim() === '')) return
      // Editors such as WordPress's write paragraphs without tags, as empty lines.
      const keepsLines = depth.block === 0 || depth.pre > 0
      const words = keepsLines ? text : text.replace(/\s+/g, ' ')
      parts.push('\n'.repeat(breaks), bullet, breaks > 0 ? words.trimStart() : words)
      breaks = 0
      bullet = ''
    },
  })
  parser.end(html)
  return parts.join('')
}
