/** Makes one line of text fit a width, which is counted in cells of the terminal. */
import stringWidth from 'string-width'

/** Returns lines that are at most `width` wide. */
export type Fit = (text: string, width: number) => readonly string[]

let graphemes: Intl.Segmenter | undefined

/** The longest beginning that fits. It ends between characters as people see them. */
function beginningOf(text: string, width: number): string {
  let kept = ''
  let keptWidth = 0
  graphemes ??= new Intl.Segmenter()
  for (const { segment } of graphemes.segment(text)) {
    keptWidth += stringWidth(segment)
    if (keptWidth > width && kept !== '') break
    kept += segment
  }
  return kept
}

/** `Linen Shirt with…` */
export function cut(text: string, width: number): string {
  return stringWidth(text) <= width ? text : `${beginningOf(text, width - 1)}…`
}

/** Breaks at spaces, and inside a word only if that is wider than a line. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = []
  let rest = text
  for (let line = beginningOf(rest, width); line !== rest; line = beginningOf(rest, width)) {
    const space = rest.lastIndexOf(' ', line.length)
    const end = space > 0 ? space : line.length
    lines.push(rest.slice(0, end))
    rest = rest.slice(end).trimStart()
  }
  return [...lines, rest]
}

/** Less than this does not tell what the thing is. */
const BEGINNING_MIN_CELLS = 14

/**
 * `Linen Shirt wi…, M / Blue`: keeps what follows the last comma, which tells the variants of a
 * thing apart. If there is no room for it, it goes to the next line.
 */
export function cutBeforeEnding(text: string, width: number): string[] {
  const comma = text.lastIndexOf(', ')
  if (comma < 1 || stringWidth(text) <= width) return [cut(text, width)]
  const [beginning, ending] = [text.slice(0, comma), text.slice(comma)]
  const room = width - stringWidth(ending)
  if (room >= BEGINNING_MIN_CELLS) return [cut(beginning, room) + ending]
  return [`${cut(beginning, width - 1)},`, ...wrap(ending.slice(2), width)]
}

/** Fits each text. Different texts that would then look the same are shown whole. */
export function fitApart(
  texts: readonly string[],
  width: number,
  fitOne: Fit,
): (readonly string[])[] {
  const fitted = texts.map((text) => ({ text, lines: fitOne(text, width) }))
  const textsByLook = new Map<string, Set<string>>()
  for (const { text, lines } of fitted) {
    const look = lines.join('\n')
    textsByLook.set(look, (textsByLook.get(look) ?? new Set<string>()).add(text))
  }
  return fitted.map(({ text, lines }) =>
    textsByLook.get(lines.join('\n'))?.size === 1 ? lines : wrap(text, width),
  )
}
