/**
 * Writes to the terminal, as it can show it: colours (Node respects NO_COLOR, NODE_DISABLE_COLORS
 * and FORCE_COLOR), lines that change, and how much fits into a line.
 */
import { randomInt } from 'node:crypto'
import { styleText } from 'node:util'
import { escapeHidden } from '../../common/unicode.ts'
import { hideSecrets } from '../secrets/hide.ts'

export type Style = 'bold' | 'dim' | 'red' | 'green' | 'yellow' | 'cyan'
export type StyledStream = 'stdout' | 'stderr'

/**
 * Tells our colours from those in the name of an item, until the text is written. Random like the
 * boundary of a MIME message, so that nobody can forge it.
 */
const mark = `\u001b[${randomInt(1_000, 10_000)};${randomInt(1_000, 10_000)};`
const ourStyles = new RegExp(`(${mark.replace('[', '\\[')}\\d+m)`)

/** The result must be written with write(). */
export function styled(stream: StyledStream, style: Style, text: string): string {
  const options = { stream: process[stream], validateStream: true }
  const [on = '', off = ''] = styleText(style, '|', options).split('|')
  return `${on.replace('\u001b[', mark)}${text}${off.replace('\u001b[', mark)}`
}

/**
 * Makes text from anywhere one harmless line: what is invisible, controls the terminal or turns
 * text round is shown as \u202e. Our own styles stay.
 */
export function oneLine(text: string): string {
  const parts = text.split(ourStyles)
  return parts.map((part, index) => (index % 2 === 0 ? escapeHidden(part) : part)).join('')
}

/**
 * Commands write all text with this, also JSON, which stays valid. So no server and no seller can
 * control the terminal.
 */
export function write(stream: StyledStream, text: string): void {
  // A result may be a secret that the user has asked for. A message never is.
  process[stream].write(shown(stream === 'stderr' ? hideSecrets(text) : text))
}

/** A part of a file, for standard output. A terminal gets it as harmless text, a pipe as it is. */
export function writeFileContent(text: string): void {
  process.stdout.write(process.stdout.isTTY ? shown(text.replace(/^\ufeff|\r/g, '')) : text)
}

/** Only at a terminal. */
export function ringBell(): void {
  if (process.stderr.isTTY) process.stderr.write('\u0007')
}

/** What write() writes. */
export function shown(text: string): string {
  return text.split('\n').map(oneLine).join('\n').replaceAll(mark, '\u001b[')
}

/** Whether lines can be written again in place. */
export function canRedraw(stream: NodeJS.WriteStream): boolean {
  return stream.isTTY && process.env.TERM !== 'dumb'
}

/** In cells. Undefined: no limit, because the output goes elsewhere, or the terminal has no size. */
export function terminalWidth(): number | undefined {
  return (process.stdout.isTTY && process.stdout.columns) || undefined
}
