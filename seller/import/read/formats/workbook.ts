/** Reads the sheets of an .xlsx file, within bounds that a small, well-packed file cannot escape. */
import { strFromU8, unzipSync, zipSync } from 'fflate'
import readXlsxFile from 'read-excel-file/universal'
import { UnreadableFile } from '../catalogue.ts'
import { hasTwoReadings } from '../values/numbers.ts'
import { type CellFormats, type NumberFormat, surveySheets } from './cell-formats.ts'
import type { Sheet, SheetRow } from './sheet.ts'

export const WORKBOOK_BYTES_MAX = 20 * 2 ** 20
const UNPACKED_BYTES_MAX = 100 * 2 ** 20
/** Of the rectangles that the sheets fill. The library gives each empty cell in them a place. */
const CELLS_MAX = 20_000_000

const advice = 'Save the table as "CSV UTF-8".'

export async function workbookSheets(bytes: Uint8Array): Promise<Sheet[]> {
  try {
    const parts = unpack(bytes)
    const surveys = surveySheets((path) => strFromU8(parts[path] ?? new Uint8Array()))
    if (surveys.reduce((sum, { area }) => sum + area, 0) > CELLS_MAX) {
      throw new UnreadableFile(`This workbook spans more than ${CELLS_MAX} cells. ${advice}`)
    }
    // The library would unpack without a bound, and in workers, which the desk's CSP forbids.
    const stored = new Blob([zipSync(parts, { level: 0 })])
    const sheets = await readXlsxFile(stored, { trim: false })
    return sheets.map(({ sheet: name, data }) => {
      const formats = surveys.find((survey) => survey.name === name)?.formats
      return { name, rows: [data.flatMap((cells, at) => rowOf(cells, at + 1, formats))] }
    })
  } catch (error) {
    if (error instanceof UnreadableFile) throw error
    throw new UnreadableFile(`This workbook is damaged. ${advice}`, { cause: error })
  }
}

/** fflate gives a part no more memory than the archive declares for it. */
function unpack(bytes: Uint8Array): Record<string, Uint8Array> {
  let unpackedBytes = 0
  const parts = unzipSync(bytes, {
    filter: ({ name, size, originalSize }) => {
      if (!/^xl\/.*\.(xml|rels)$/.test(name)) return false
      unpackedBytes += Math.max(size, originalSize)
      if (unpackedBytes <= UNPACKED_BYTES_MAX) return true
      const limit = `${UNPACKED_BYTES_MAX / 2 ** 20} MiB`
      throw new UnreadableFile(`This workbook unpacks to more than ${limit}. ${advice}`)
    },
  })
  if (parts['xl/workbook.xml'] !== undefined) return parts
  throw new UnreadableFile(
    `This file is a ZIP archive, but no .xlsx workbook. If it holds a CSV file, unpack it. Otherwise: ${advice}`,
  )
}

function rowOf(values: readonly unknown[], line: number, formats?: CellFormats): SheetRow[] {
  const numbers = new Map<number, string>()
  const cells = values.map((value, place) => {
    if (value instanceof Date) return value.toISOString().slice(0, 10)
    if (typeof value !== 'number') return String(value ?? '').replace(/\r\n?/g, '\n')
    const format: NumberFormat = formats?.get(`${line}:${place}`) ?? {}
    // As Excel shows it: 0.1 + 0.2 is 0.3.
    const text = String(Number(value.toPrecision(15)))
    const digits = hasTwoReadings(text) ? `${text}0` : text
    numbers.set(place, format.currency ? `${digits} ${format.currency}` : digits)
    return text.padStart(format.digitsMin ?? 0, '0')
  })
  return cells.some((cell) => cell.trim() !== '') ? [{ line, cells, numbers }] : []
}
