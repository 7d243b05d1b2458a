/**
 * Keeps a code that a spreadsheet has spoilt, such as `417` for `00417`, from doubling its item,
 * from changing another one, and from replacing the whole code. The spoilt one may also be the item's.
 */
import { groupByKnown } from '../../../common/group-by.ts'
import { detailNames } from '../../../common/item-details.ts'
import { variantName } from '../../../common/listings.ts'
import { isSpoiltCopy, originalsFinder, signOfDamage } from '../../../common/spreadsheet.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { Catalogue, CatalogueItem as Line, Update } from '../read/catalogue.ts'
import { excerpt, Report } from '../read/report.ts'
import { listingNameOf } from './compare.ts'
import { type Matches, matchLines } from './match.ts'

/** `matches` refers to the lines of the file that is returned. Unclear lines have become problems. */
export function matchFile(
  file: Catalogue,
  own: readonly OwnItem[],
): { readonly file: Catalogue; readonly matches: Matches } {
  const report = new Report()
  const lines = withOwnCodes(file.items, own, report)
  const updates = withOwnCodes(file.updates, own, report)
  const found = matchLines(lines, own)
  const taken = new Set(found.itemOf.values())
  const suspectOf = lookalikeFinder(
    lines.filter((line) => !found.itemOf.has(line)),
    own.filter((item) => !taken.has(item)),
  )
  const itemOf = new Map<Line, OwnItem>()
  const items = lines.flatMap((line) => {
    const item = found.itemOf.get(line)
    if (item !== undefined) {
      const whole = withWholeValues(line, item, report)
      itemOf.set(whole, item)
      return whole
    }
    const suspect = suspectOf(line)
    if (suspect !== undefined) {
      report.refuse(line.line, whyUnclear('name or option', [suspect]))
      return []
    }
    // A new variant also speaks for what its listing shares.
    const [other] = found.listings.get(line.handle ?? '') ?? []
    return other ? withWholeValues(line, { ...other, options: [], barcode: '' }, report) : line
  })
  const [notes, problems] = [file.notes.concat(report.notes), file.problems.concat(report.problems)]
  return { file: { ...file, items, updates, notes, problems }, matches: { ...found, itemOf } }
}

/** From a text of the file to those of the shop, if one can be a spoilt copy of the other. */
function kinAmong(
  inFile: ReadonlySet<string>,
  inShop: Iterable<string>,
): (text?: string) => string[] {
  // A file that has both `417` and `00417` has not lost its zeros.
  const others = [...inShop].filter((text) => !inFile.has(text))
  if (others.length === 0 || inFile.size === 0) return () => []
  const [originalsInShop, originalsInFile] = [originalsFinder(others), originalsFinder(inFile)]
  const pairs = [
    ...[...inFile].flatMap((text) => originalsInShop(text).map((other) => ({ text, other }))),
    ...others.flatMap((other) => originalsInFile(other).map((text) => ({ text, other }))),
  ]
  const kin = Map.groupBy(pairs, ({ text }) => text)
  return (text = ''): string[] => kin.get(text)?.map(({ other }) => other) ?? []
}

/**
 * A row whose code may be spoilt, or is also that of another row, needs a second proof: the name of
 * the item. With it, the row gets the item's code. Without it, the row is refused.
 */
function withOwnCodes<Row extends Update & Pick<Line, 'repeatedSku'>>(
  given: readonly Row[],
  own: readonly OwnItem[],
  report: Report,
): readonly Row[] {
  let rows = given
  for (const key of ['id', 'sku', 'barcode', 'handle'] as const) {
    const byCode = groupByKnown(own, (item) => item[key] || undefined)
    const codeIn = (row: Row) => row[key] || (key === 'sku' && row.repeatedSku) || ''
    const codes = new Set(rows.map(codeIn))
    const kinOf = kinAmong(codes, byCode.keys())
    const repeated = new Set(key === 'sku' ? rows.map((row) => row.repeatedSku) : [])
    const unclear = new Map<string, { suspects: OwnItem[]; byName: Map<string, OwnItem[]> }>()
    for (const code of codes) {
      // In a shop that has both, `417` may mean either, but `00417` means only itself.
      const kin = kinOf(code).filter((other) => !byCode.has(code) || isSpoiltCopy(code, other))
      if (kin.length === 0 && !(repeated.has(code) && byCode.has(code))) continue
      const suspects = [code, ...new Set(kin)].flatMap((one) => byCode.get(one) ?? [])
      const byName: Map<string, OwnItem[]> = Map.groupBy(suspects, ({ name }) => name)
      // A list without names adds no items. There, a code that has kept its digits is proof enough.
      if (![code, ...kin].some(signOfDamage)) byName.set('', suspects)
      unclear.set(code, { suspects, byName })
    }
    if (unclear.size === 0) continue
    rows = rows.flatMap((row) => {
      const code = codeIn(row)
      const { suspects, byName } = unclear.get(code) ?? {}
      const [item, other] =
        byName?.get(row.name ? variantName(row.name, row.options ?? []) : '') ?? []
      if (item && !other) return { ...row, [key]: kept(row, code, item[key] ?? '', report) }
      // Of the rows with one SKU, only the first has given it to its item.
      if (suspects === undefined || (!row[key] && kinOf(code).length === 0)) return row
      report.refuse(
        row.line,
        whyUnclear(`${key === 'sku' ? 'SKU' : key} "${excerpt(code)}"`, suspects),
      )
      return []
    })
  }
  return rows
}

/** For lines that have found no item: one whose name or option is theirs, had it not been spoilt. */
function lookalikeFinder(lines: readonly Line[], free: readonly OwnItem[]) {
  const valuesOf = ({ options = [] }: Line | OwnItem) => options.map(({ value }) => value)
  const ofItem = (item: OwnItem): string[] => [listingNameOf(item), ...valuesOf(item)]
  const ofLine = (line: Line): string[] => [line.name, ...valuesOf(line)]
  const kinOf = kinAmong(
    new Set(lines.flatMap(ofLine)),
    new Set(lines.length > 0 ? free.flatMap(ofItem) : []),
  )
  const byName = Map.groupBy(free, listingNameOf)
  return (line: Line): OwnItem | undefined => {
    const texts = ofLine(line)
    if (!texts.some((text) => kinOf(text).length > 0)) return undefined
    const isAlike = (text: string, at: number) =>
      text === texts[at] || kinOf(texts[at]).includes(text)
    return [line.name, ...kinOf(line.name)]
      .flatMap((name) => byName.get(name) ?? [])
      .find((item) => ofItem(item).every(isAlike))
  }
}

function whyUnclear(what: string, suspects: readonly OwnItem[]): string {
  const which = suspects.slice(0, 3).map(({ name, id }) => `"${excerpt(name)}" (${id})`)
  return `the ${what} may mean your item ${which.join(' or ')}, because a spreadsheet changes such codes. Format the column as text, and enter it as an export of your items has it`
}

/** Where the line has only a spoilt copy of a value, the item keeps its own. */
function withWholeValues(line: Line, item: OwnItem, report: Report): Line {
  const keep = (seen: string, ...wholes: (string | undefined)[]): string => {
    if (wholes.includes(seen)) return seen
    return kept(line, seen, wholes.find((one) => one && isSpoiltCopy(seen, one)) ?? seen, report)
  }
  const details = { ...line.details }
  for (const name of detailNames) if (details[name]) details[name] = keep(details[name], item[name])
  const values = item.options?.map(({ value }) => value) ?? []
  const options = line.options.map(({ name, value }) => ({ name, value: keep(value, ...values) }))
  const keywords = line.keywords?.map((word) => keep(word, ...item.keywords))
  return { ...line, name: keep(line.name, listingNameOf(item)), options, keywords, details }
}

/** Returns the item's value, and notes that it is taken for the file's. */
function kept({ line }: Update, seen: string, own: string, report: Report): string {
  const message = 'looks changed by a spreadsheet, so the item keeps its own value'
  if (seen !== own) report.note({ kind: 'changed', line, message, value: `${seen} means ${own}` })
  return own
}
