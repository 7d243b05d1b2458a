/** Reads the little markup that a legal page has. Everything else in it is text, also HTML. */

export type Block =
  | { readonly kind: 'heading'; readonly level: 2 | 3; readonly text: string }
  | { readonly kind: 'paragraph' | 'list'; readonly lines: string[] }

/** The page's title is the first level. So `#` is the second, and `##` after it the third. */
export function blocksOf(text: string): Block[] {
  const blocks: Block[] = []
  let open: Extract<Block, { lines: string[] }> | undefined
  let hasHeading = false
  for (const whole of text.split(/\r\n?|\n/)) {
    const line = whole.trim()
    const [start = '', mark] = /^(#+|-)\s+/.exec(line) ?? []
    const rest = line.slice(start.length)
    if (line === '') {
      open = undefined
    } else if (mark?.startsWith('#')) {
      blocks.push({ kind: 'heading', level: mark === '#' || !hasHeading ? 2 : 3, text: rest })
      hasHeading = true
      open = undefined
    } else if (!mark && open?.kind === 'list' && /^\s/.test(whole)) {
      open.lines.push(`${open.lines.pop()} ${line}`)
    } else {
      const kind = mark ? 'list' : 'paragraph'
      if (open?.kind !== kind) {
        open = { kind, lines: [] }
        blocks.push(open)
      }
      open.lines.push(rest)
    }
  }
  return blocks
}

export type Span = { readonly text: string; readonly href?: string }

/** Bounded, so that a long word costs no more than many short ones. */
const address =
  /\b(?:https?:\/\/|www\.)[^\s<>"“”]{1,2000}|(?<![\w.+-])[\w.+-]{1,64}@(?:[a-z\d-]{1,63}\.){1,8}[a-z]{2,63}/gi

/** Cuts a line at its web and mail addresses. A link leads only to http, https or mailto. */
export function spansOf(line: string): Span[] {
  const spans: Span[] = []
  let done = 0
  for (const { 0: found, index } of line.matchAll(address)) {
    const text = withoutPunctuation(found)
    const href = hrefOf(text)
    if (!URL.canParse(href)) continue
    spans.push({ text: line.slice(done, index) }, { text, href })
    done = index + text.length
  }
  return [...spans, { text: line.slice(done) }].filter(({ text }) => text !== '')
}

function hrefOf(text: string): string {
  if (/^https?:/i.test(text)) return text
  return /^www\./i.test(text) ? `https://${text}` : `mailto:${text}`
}

/** What ends the sentence is no part of the address. A bracket is, if the address has opened it. */
function withoutPunctuation(found: string): string {
  const marks = found.includes('(') ? ".,;:!?'’]" : ".,;:!?'’])"
  let end = found.length
  while (marks.includes(found.charAt(end - 1))) end -= 1
  return found.slice(0, end)
}
