/** Checks a CSV file line by line, by the same rules as the command line and the servers. */
import './without-eval.ts'
import { itemLimits as widestLimits } from '../../common/listings.ts'
import { itemRequest } from '../../seller/items/requests.ts'
import { columnOf, type Line, type Problem, readItems } from '../../seller/import/csv.ts'
import { settings } from '../kit/market.ts'

export type CheckedFile = {
  /** Those that can be put up. */
  readonly lines: readonly Line[]
  /** A line may have several. */
  readonly problems: readonly Problem[]
}

/** Some 300,000 items. A seller may not have as many by default. */
const fileMaxBytes = 20 * 2 ** 20

/** Rejects if nothing of the file can be read. */
export async function checkFile(file: File, skipOtherColumns: boolean): Promise<CheckedFile> {
  const { currency, itemLimits = widestLimits } = settings
  const rules = itemRequest({ currency, itemLimits })
  const { lines, problems } = readItems(await textOf(file), { currency, skipOtherColumns })
  const valid = lines.filter(({ line, item }) => {
    const { issues = [] } = rules.safeParse(item).error ?? {}
    for (const { path, message } of issues) {
      problems.push({ line, message: `${columnOf(path.join('.'), item)} ${message}` })
    }
    return issues.length === 0
  })
  return { lines: valid, problems: problems.sort((a, b) => a.line - b.line) }
}

/** UTF-8, or UTF-16 with a byte order mark, as Windows saves it. */
async function textOf(file: File): Promise<string> {
  if (file.size > fileMaxBytes) throw new Error('This file has more than 20 MiB. Split it.')
  const bytes = new Uint8Array(await file.arrayBuffer())
  const encoding = bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8'
  const text = new TextDecoder(encoding).decode(bytes)
  if (/[\0\uFFFD]/.test(text)) throw new Error('This is not text in UTF-8. Save it as “CSV UTF-8”.')
  return text.replace(/\r\n?/g, '\n')
}
