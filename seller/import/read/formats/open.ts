/** Opens a file of any format as sheets of rows. Its first bytes tell the format, not its name. */
import { joined } from '../../../../common/bytes.ts'
import { type UnicodeForm, unicodeFormOf } from '../../../../common/encoding.ts'
import { type CatalogueFile, FILE_BYTES_MAX, UnreadableFile } from '../catalogue.ts'
import type { Report } from '../report.ts'
import { type CountKnownColumns, delimitedSheet } from './delimited.ts'
import type { Sheet } from './sheet.ts'
import { WORKBOOK_BYTES_MAX, type WorkbookLimits, workbookSheets } from './workbook.ts'

/** Pieces are this small, so that a wrong header is found before much is parsed. */
const PIECE_BYTES_MAX = 2 ** 16
const SIGNATURE_BYTES = 512

const otherFormats: readonly (readonly [RegExp, string])[] = [
  [/^\xd0\xcf.\xe0/, 'an old Excel workbook (.xls), or one with a password'],
  [/^PK.*opendocument/s, 'an OpenDocument file (.ods)'],
  [/^%PDF-/, 'a PDF file'],
  [/^(\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF....WEBP)/s, 'a picture'],
  [/^(.\x8b[\b]|7z\xbc\xaf|Rar!)/s, 'a compressed archive'],
  [/^(\xef\xbb\xbf)?\s*<(\?xml|!doctype|html|table|rss)/i, 'XML or HTML'],
  [/^(\xef\xbb\xbf)?\s*(\[\s*)?\{\s*"/, 'JSON'],
]

const windowsNote =
  'not UTF-8, so it was read as Windows-1252. If letters look wrong, save it as "CSV UTF-8"'

const lenientUtf8 = new TextDecoder('utf-8', { ignoreBOM: true })

type OpenOptions = {
  readonly countKnown: CountKnownColumns
  readonly report: Report
  readonly workbookLimits?: WorkbookLimits
}

/** Hands the sheets to `read`, and closes the file afterwards. Text is read only as far as needed. */
export async function withSheets<Result>(
  file: CatalogueFile,
  { countKnown, report, workbookLimits }: OpenOptions,
  read: (sheets: readonly Sheet[]) => Promise<Result>,
): Promise<Result> {
  requireSize(file.size ?? 0, FILE_BYTES_MAX)
  const rest = piecesOf(file)
  try {
    const start = await take(rest, SIGNATURE_BYTES)
    const signature = String.fromCharCode(...start.subarray(0, SIGNATURE_BYTES))
    const other = otherFormats.find(([pattern]) => pattern.test(signature))?.[1]
    if (other !== undefined) throw notATable(other)
    if (signature.startsWith('PK\x03\x04')) {
      requireSize(file.size ?? 0, WORKBOOK_BYTES_MAX)
      const bytes = await take(following(start, rest), WORKBOOK_BYTES_MAX + 1)
      requireSize(bytes.length, WORKBOOK_BYTES_MAX)
      return await read(await workbookSheets(bytes, workbookLimits))
    }
    const form = unicodeFormOf(start.subarray(0, SIGNATURE_BYTES))
    const utf16 = form === 'UTF-8' ? undefined : form
    if (utf16 === undefined && isBinary(signature)) throw notATable('binary, not text')
    const text = decode(following(start, rest), utf16, report)
    return await read([await delimitedSheet(text, countKnown)])
  } finally {
    await rest.return(undefined)
  }
}

/** Text may have a stray control character, but not many. */
function isBinary(signature: string): boolean {
  const controls = [...signature].filter((one) => one < ' ' && !/\s/.test(one)).length
  return controls > 2 + signature.length / 50
}

function notATable(what: string): UnreadableFile {
  return new UnreadableFile(`This file is ${what}. Save the table as "CSV UTF-8" or as .xlsx.`)
}

function requireSize(bytes: number, bytesMax: number): void {
  if (bytes <= bytesMax) return
  const what = bytesMax === FILE_BYTES_MAX ? 'A file' : 'A workbook'
  const advice = bytesMax === FILE_BYTES_MAX ? 'Split it' : 'Save it as "CSV UTF-8", or split it'
  throw new UnreadableFile(`${what} may have at most ${bytesMax / 2 ** 20} MiB. ${advice}.`)
}

async function* piecesOf(file: CatalogueFile): AsyncGenerator<Uint8Array> {
  const stream = file.stream()
  let bytes = 0
  for await (const chunk of 'getReader' in stream ? chunksOf(stream) : stream) {
    bytes += chunk.length
    requireSize(bytes, FILE_BYTES_MAX)
    for (let at = 0; at < chunk.length; at += PIECE_BYTES_MAX) {
      yield chunk.subarray(at, at + PIECE_BYTES_MAX)
    }
  }
}

/** Safari cannot iterate over a stream. */
async function* chunksOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = stream.getReader()
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value
  } finally {
    await reader.cancel()
  }
}

/** At least `bytesMin` bytes, or all that are left. */
async function take(pieces: AsyncIterator<Uint8Array>, bytesMin: number): Promise<Uint8Array> {
  const taken: Uint8Array[] = []
  let length = 0
  while (length < bytesMin) {
    const next = await pieces.next()
    if (next.done) break
    taken.push(next.value)
    length += next.value.length
  }
  return joined(taken)
}

async function* following(
  start: Uint8Array,
  rest: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  yield start
  yield* rest
}

/**
 * Turns bytes into text in one pass: UTF-8, UTF-16 or Windows-1252. Lines end with U+000A. `utf16`:
 * its form, if the start of the file shows that it is in UTF-16.
 */
async function* decode(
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
