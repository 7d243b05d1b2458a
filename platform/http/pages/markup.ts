/** Writes HTML and XML in which text can only be text. */

/** Only `markup` and `jsonScript` make one. */
class Markup {
  readonly source: string

  constructor(source: string) {
    this.source = source
  }
}

export type { Markup }

/** False and undefined give nothing. */
type Part = Markup | string | number | false | undefined | readonly Part[]

/**
 * A tag for templates. It escapes each value that is not Markup, so that it can stand between tags
 * or in an attribute with quotes. It drops the template's line breaks with their indentation.
 */
export function markup(template: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  const pieces = template.map((piece, at) => piece.replace(/\n\s*/g, '') + sourceOf(parts[at]))
  return new Markup(pieces.join(''))
}

function sourceOf(part: Part): string {
  if (part === undefined || part === false) return ''
  if (part instanceof Markup) return part.source
  if (typeof part === 'object') return part.map(sourceOf).join('')
  return String(part).replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
}

/**
 * An element with data, which no browser runs. Entities mean nothing in it. So JSON's own escapes
 * keep a text from ending the element, or a line for those who read it as JavaScript.
 */
export function jsonScript(attributes: Markup, value: object): Markup {
  const json = JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
  return new Markup(`<script ${attributes.source}>${json}</script>`)
}
