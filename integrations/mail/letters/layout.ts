/**
 * Lays out a mail as plain text and as HTML. The HTML has tables and inline styles, because many
 * mail programs know nothing else. It loads nothing, so it cannot tell that it was opened.
 */
import { unreachable } from '../../../common/assert.ts'
import { type Block, type Content, oneLine, type Row } from './content.ts'

/** The accent of web/kit/style.css. */
export const USUAL_COLOUR = '#0b6b5d'

type Link = { readonly label: string; readonly url: string }

export type Page = Omit<Content, 'link' | 'footer'> & {
  readonly market: string
  /** `#rrggbb` */
  readonly colour: string
  readonly link: Link | undefined
  readonly footer: string
}

/** Stands for the address in a mail that is stored, and after the address is erased. */
export const NO_ADDRESS = '(The address of this order is not shown.)'

export function asText({ heading, blocks, link, footer, market }: Page): string {
  const paragraphs = [
    [heading],
    ...blocks.map(linesOf),
    ...(link ? [[`${link.label}:`, link.url]] : []),
    [market, footer],
  ]
  return `${paragraphs.map((lines) => lines.map(oneLine).join('\n')).join('\n\n')}\n`
}

function linesOf(block: Block): string[] {
  switch (block.kind) {
    case 'text':
      return [block.text]
    case 'address':
      return [`${block.title}:`, NO_ADDRESS]
    case 'quote':
      return [`${block.title}:`, `> ${block.text}`]
    case 'rows': {
      const rows = block.rows.flatMap(({ label, value, url, isTotal }) => [
        `${isTotal ? '' : '- '}${label}${value ? `: ${value}` : ''}`,
        ...(url ? [url] : []),
      ])
      return block.title === undefined ? rows : [block.title, ...rows]
    }
    default:
      return unreachable(block)
  }
}

/** Those of web/kit/style.css. */
const colours = { page: '#faf8f4', line: '#e3ded4', ink: '#1f1d1a', muted: '#5f5a52' } as const
const font = "font-family:system-ui,-apple-system,'Segoe UI',Roboto,Helvetica,Arial,sans-serif"
const small = `font-size:13px;color:${colours.muted}`
const layout = 'role="presentation" cellpadding="0" cellspacing="0"'

const escaped = (text: string): string =>
  oneLine(text).replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`)

const filledWith = (colour: string): string =>
  `background:${escaped(colour)};color:${inkOn(colour)};font-weight:600`

export function asHtml({ subject, market, colour, heading, blocks, link, footer }: Page): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(subject)}</title>
</head>
<body style="margin:0;padding:24px 12px;background:${colours.page}">
<table ${layout} align="center" width="100%" style="max-width:560px;table-layout:fixed;${font};font-size:16px;line-height:1.5;color:${colours.ink};overflow-wrap:anywhere">
<tr><td style="padding:16px 24px;border-radius:10px 10px 0 0;font-size:18px;${filledWith(colour)}">${escaped(market)}</td></tr>
<tr><td style="padding:24px;background:#ffffff;border:1px solid ${colours.line};border-top:0;border-radius:0 0 10px 10px">
<h1 style="margin:0 0 16px;font-size:22px;line-height:1.25">${escaped(heading)}</h1>
${blocks.map(htmlOf).join('\n')}
${link ? buttonOf(link, colour) : ''}
</td></tr>
<tr><td style="padding:16px 24px;${small}">${escaped(footer)}</td></tr>
</table>
</body>
</html>
`
}

function buttonOf(link: Link, colour: string): string {
  const url = escaped(link.url)
  return `<table ${layout} style="margin:24px 0 16px"><tr><td style="border-radius:8px;${filledWith(colour)}"><a href="${url}" style="display:inline-block;padding:12px 20px;color:${inkOn(colour)};text-decoration:none">${escaped(link.label)}</a></td></tr></table>
<p style="margin:0;${small}">Or open <span style="word-break:break-all">${url}</span></p>`
}

const titleOf = (title: string): string =>
  `<p style="margin:0 0 4px;font-weight:600;${small}">${escaped(title)}</p>`

export const addressHtml = (lines: readonly string[]): string =>
  `<p style="margin:0 0 16px">${lines.map(escaped).join('<br>')}</p>`

function htmlOf(block: Block): string {
  switch (block.kind) {
    case 'text':
      return `<p style="margin:0 0 16px">${escaped(block.text)}</p>`
    case 'address':
      return `${titleOf(block.title)}${addressHtml([NO_ADDRESS])}`
    case 'quote': {
      const style = `margin:0 0 16px;padding:8px 12px;background:${colours.page};border-left:3px solid ${colours.line}`
      return `${titleOf(block.title)}<blockquote style="${style}">${escaped(block.text)}</blockquote>`
    }
    case 'rows': {
      const rows = block.rows.map(rowOf).join('\n')
      const title = block.title === undefined ? '' : titleOf(block.title)
      return `${title}<table ${layout} width="100%" style="margin:0 0 16px">\n${rows}\n</table>`
    }
    default:
      return unreachable(block)
  }
}

/** Up to this length, a value such as an amount stays on one line. */
const UNBROKEN_MAX = 22

function rowOf({ label, value = '', url, isTotal }: Row): string {
  const cell = `border-top:1px solid ${colours.line}${isTotal ? ';font-weight:700' : ''}`
  const wrap = value.length > UNBROKEN_MAX ? '' : ';white-space:nowrap'
  const shown = url ? `<a href="${escaped(url)}">${escaped(value)}</a>` : escaped(value)
  return (
    `<tr valign="top"><td style="padding:8px 0;min-width:5em;${cell}">${escaped(label)}</td>` +
    `<td align="right" style="padding:8px 0 8px 16px;${cell}${wrap}">${shown}</td></tr>`
  )
}

/** Black or white, whichever has more contrast (WCAG 2, relative luminance). */
function inkOn(colour: string): string {
  const luminance = [0.2126, 0.7152, 0.0722].reduce((sum, weight, place) => {
    const value = Number.parseInt(colour.slice(1 + 2 * place, 3 + 2 * place), 16) / 255
    return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4)
  }, 0)
  return luminance > 0.179 ? '#000000' : '#ffffff'
}
