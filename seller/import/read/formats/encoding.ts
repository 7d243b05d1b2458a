/** Turns bytes into text in one pass: UTF-8, UTF-16 or Windows-1252. Lines end with U+000A. */
import { joined } from '../../../../common/bytes.ts'
import { type UnicodeForm, unicodeFormOf } from '../../../../common/encoding.ts'
import { UnreadableFile } from '../catalogue.ts'
import type { Report } from '../report.ts'

/** `utf16`: its form, if the start of the file shows that it is in UTF-16. */
export async function* decode(
  pieces: AsyncIterable<Uint8Array>,
  utf16: UnicodeForm | undefined,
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

async function* decodeUtf16(pieces: AsyncIterable<Uint8Array>, utf16: UnicodeForm) {
  const decoder = new TextDecoder(utf16)
  for await (const piece of pieces) yield decoder.decode(piece, { stream: true })
  yield decoder.decode()
}

/** Both encodings agree on ASCII, so the first piece with another character decides. */
async function* decodeBytes(pieces: AsyncIterable<Uint8Array>, report: Report) {
  let decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })
  let isAscii = true
  for await (const piece of wholeCharacters(pieces)) {
    if (isAscii && piece.some((byte) => byte >= 0x80)) {
      isAscii = false
      if (unicodeFormOf(piece) !== 'UTF-8') {
        if (isPartlyUtf8(piece)) throw mixedEncodings(piece)
        decoder = new TextDecoder('windows-1252')
        report.note({ kind: 'file', message: windowsNote })
      }
    }
    let text: string
    try {
      text = decoder.decode(piece)
    } catch {
      throw mixedEncodings(piece)
    }
    yield text
  }
}

const windowsNote =
  'not UTF-8, so it was read as Windows-1252. If letters look wrong, save it as "CSV UTF-8"'

const lenientUtf8 = new TextDecoder('utf-8', { ignoreBOM: true })

/** As Windows-1252, each of its characters in UTF-8 would turn into two or three wrong ones. */
function isPartlyUtf8(piece: Uint8Array): boolean {
  const text = lenientUtf8.decode(piece)
  const broken = text.match(/\ufffd/g)?.length ?? 0
  const sound = text.match(/[\u0080-\ufffc]/g)?.length ?? 0
  return sound >= broken
}

function mixedEncodings(piece: Uint8Array): UnreadableFile {
  const place = /[ -~]{0,30}\ufffd[ -~]{0,10}/.exec(lenientUtf8.decode(piece))?.[0] ?? ''
  return new UnreadableFile(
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
