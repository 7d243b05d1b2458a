/** Turns bytes into text in one pass: UTF-8, UTF-16 or Windows-1252. Lines end with U+000A. */
import { joined } from '../../../../common/bytes.ts'
import { UnreadableFile } from '../catalogue.ts'
import type { Report } from '../report.ts'

type Utf16 = 'utf-16le' | 'utf-16be'

/** By the byte order mark, or by the zeros that UTF-16 puts beside Latin letters. */
export function utf16Of([a, b, c, d]: Uint8Array): Utf16 | undefined {
  if (a === 0xff && b === 0xfe) return c === 0 && d === 0 ? undefined : 'utf-16le'
  if (a === 0xfe && b === 0xff) return 'utf-16be'
  if (a && b === 0 && c && d === 0) return 'utf-16le'
  return a === 0 && b && c === 0 && d ? 'utf-16be' : undefined
}

export async function* decode(
  pieces: AsyncIterable<Uint8Array>,
  utf16: Utf16 | undefined,
  report: Report,
): AsyncGenerator<string> {
  if (utf16 !== undefined) report.note({ kind: 'file', message: 'read as UTF-16' })
  let endedWithReturn = false
  for await (const text of utf16 ? decodeUtf16(pieces, utf16) : decodeBytes(pieces, report)) {
    if (text === '') continue
    const rest = endedWithReturn && text.startsWith('\n') ? text.slice(1) : text
    endedWithReturn = text.endsWith('\r')
    yield rest.replace(/\r\n?/g, '\n')
  }
}

async function* decodeUtf16(pieces: AsyncIterable<Uint8Array>, utf16: Utf16) {
  const decoder = new TextDecoder(utf16)
  for await (const piece of pieces) yield decoder.decode(piece, { stream: true })
  yield decoder.decode()
}

/** The first character beyond ASCII decides: other encodings are hardly ever valid UTF-8. */
async function* decodeBytes(pieces: AsyncIterable<Uint8Array>, report: Report) {
  const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  const windows = new TextDecoder('windows-1252')
  let encoding: 'ascii' | 'utf-8' | 'windows' = 'ascii'
  for await (const piece of wholeCharacters(pieces)) {
    let text: string | undefined
    try {
      if (encoding !== 'windows') text = utf8.decode(piece)
    } catch {
      requireOneEncoding(piece, encoding === 'utf-8')
      encoding = 'windows'
      report.note({ kind: 'file', message: windowsNote })
    }
    if (text !== undefined && text.length < piece.length) encoding = 'utf-8'
    // Without `stream`, some versions of Node take Windows-1252 for Latin-1, and lose the €.
    yield text ?? windows.decode(piece, { stream: true })
  }
}

const windowsNote =
  'not UTF-8, so it was read as Windows-1252. If letters look wrong, save it as "CSV UTF-8"'

/** Throws if the bytes that are not UTF-8 stand among others that are. */
function requireOneEncoding(piece: Uint8Array, hasSeenUtf8: boolean): void {
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(piece)
  const broken = text.match(/\ufffd/g)?.length ?? 0
  const sound = text.match(/[\u0080-\ufffc]/g)?.length ?? 0
  if (!hasSeenUtf8 && sound < broken) return
  const place = /[ -~]{0,30}\ufffd[ -~]{0,10}/.exec(text)?.[0] ?? ''
  throw new UnreadableFile(
    `This file mixes UTF-8 with another encoding, at "${place}". Save it as "CSV UTF-8".`,
  )
}

/** Moves the last character of a piece to the next one, if it may be cut in two. */
async function* wholeCharacters(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let held: Uint8Array = new Uint8Array()
  for await (const next of pieces) {
    const piece = held.length === 0 ? next : joined([held, next])
    const tail = piece.subarray(-3)
    const lead = tail.findLastIndex((byte) => byte >= 0xc0)
    const end = lead === -1 ? piece.length : piece.length - tail.length + lead
    held = piece.subarray(end)
    yield piece.subarray(0, end)
  }
  yield held
}
