/** Opens a file of any format as sheets of rows. Its first bytes tell the format, not its name. */
import { joined } from '../../../../common/bytes.ts'
import { unicodeFormOf } from '../../../../common/encoding.ts'
import { type CatalogueFile, FILE_BYTES_MAX, UnreadableFile } from '../catalogue.ts'
import type { Report } from '../report.ts'
import { type CountKnownColumns, delimitedSheet } from './delimited.ts'
import { decode } from './encoding.ts'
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
