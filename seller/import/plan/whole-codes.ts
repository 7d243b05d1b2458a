/**
 * Pairs the lines of a file with the seller's items, and gives them back the values that a
 * spreadsheet has spoilt. So a spoilt copy neither replaces the whole value nor makes a second item.
 */
import { detailNames, sharedDetails } from '../../../common/item-details.ts'
import { isSpoiltCopy } from '../../../common/spreadsheet.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { Catalogue, Field, CatalogueItem as Line, Note } from '../read/catalogue.ts'
import { SKU_REPEATED } from '../read/listings/identities.ts'
import { excerpt, Report } from '../read/report.ts'
import { listingNameOf } from './compare.ts'
import { codeIn, isScientific, whyUnclear } from './spoilt-codes.ts'
import { type Matches, matchLines } from './match.ts'

const resemblance = 'only a spreadsheet may have made its code differ from that of another item'
const addedAsDraft = `added as a draft, because ${resemblance}. If it is new, publish it`

/** `matches` refers to the lines of the file that is returned. Unclear lines have become problems. */
export function matchFile(
  file: Catalogue,
  own: readonly OwnItem[],
): { readonly file: Catalogue; readonly matches: Matches } {
  const report = new Report()
  const { suspected, ...found } = matchLines(file.items, own)
  const hasSpoiltSkus = [...found.itemOf].some(([line, { sku = '' }]) =>
    isSpoiltCopy(codeIn(line, 'sku'), sku),
  )
  const chooseSku = skuChooser(file.items, own, report)
  const items: Line[] = []
  const itemOf = new Map<Line, OwnItem>()
  const ambiguous = new Map<Line, readonly OwnItem[]>()
  for (const line of file.items) {
    const [item, alike] = [found.itemOf.get(line), found.ambiguous.get(line)]
    const findings = suspected.get(line) ?? []
    const unclear = findings.find(
      ({ key, fitting, isDistrusted }) =>
        fitting.length > 0 || isDistrusted || key === 'id' || hasSpoiltSkus,
    )
    if (unclear) {
      report.refuse(line.line, whyUnclear(unclear))
      continue
    }
    // Nothing but the code is alike, and a shop may well have both `417` and `00417`.
    const [finding] = findings
    if (finding) {
      const value = `${finding.code} beside ${finding.suspects[0]?.name}`
      report.tellAbout(line.line)('decide', finding.key, addedAsDraft, value)
    }
    const model = item ?? found.listings.get(line.handle ?? '')?.[0]
    const whole = {
      ...(model ? withWholeValues(line, model, !item, report.notes) : line),
      ...(finding && { isDraft: true }),
      sku: chooseSku(line, item),
    }
    items.push(whole)
    if (item) itemOf.set(whole, item)
    if (alike) ambiguous.set(whole, alike)
  }
  const withoutSku = new Set(items.flatMap(({ line, sku }) => (sku ? [] : line)))
  const notes = file.notes
    .filter(({ line = 0, message }) => message !== SKU_REPEATED || withoutSku.has(line))
    .concat(report.notes)
  return {
    file: { ...file, items, notes, problems: file.problems.concat(report.problems) },
    matches: { ...found, itemOf, ambiguous },
  }
}

/** Lines that a spreadsheet has given one SKU cannot all have it. */
function skuChooser(lines: readonly Line[], own: readonly OwnItem[], report: Report) {
  const taken = new Set(own.map(({ sku }) => sku))
  const repeated = new Set(lines.map(({ repeatedSku }) => repeatedSku))
  return (line: Line, item: OwnItem | undefined): string | undefined => {
    const code = codeIn(line, 'sku')
    if (code === '') return line.sku
    if (keeper(line.line, report.notes)('sku', code, item?.sku) === item?.sku) return item.sku
    const isLost = isScientific(code)
      ? taken.has(code) || item !== undefined
      : taken.has(code) && repeated.has(code)
    if (!isLost) taken.add(code)
    else if (line.sku) {
      const message = 'SKU not taken: it is rounded, or it belongs to another item'
      report.tellAbout(line.line)('changed', 'sku', message, code)
    }
    return isLost ? undefined : code
  }
}

/** `model` is the line's item. For a new variant it is another one of its listing. */
function withWholeValues(line: Line, model: OwnItem, isNew: boolean, notes: Note[]): Line {
  const keep = keeper(line.line, notes)
  const details = { ...line.details }
  for (const name of isNew ? sharedDetails : detailNames) {
    if (details[name]) details[name] = keep(name, details[name], model[name])
  }
  const options = line.options.map(({ name, value }) => {
    const whole = model.options?.find((option) => option.name === name)?.value
    return { name, value: isNew ? value : keep('option', value, whole) }
  })
  const keywords = line.keywords?.map((word) => {
    const others = model.keywords.includes(word) ? [] : model.keywords
    const whole = others.find((one) => isSpoiltCopy(word, one) && !line.keywords?.includes(one))
    return keep('keywords', word, whole)
  })
  const id = isNew ? line.id : keep('id', line.id, model.id)
  const handle = keep('handle', line.handle, model.handle)
  const name = keep('name', line.name, listingNameOf(model))
  return { ...line, id, handle, name, options, keywords, details }
}

/** Returns a function that replaces `seen` with `whole` if it is a spoilt copy, and notes that. */
export function keeper(line: number, notes: { push(note: Note): void }) {
  return <Seen extends string | undefined>(field: Field, seen: Seen, whole = ''): Seen | string => {
    if (!seen || !whole || seen === whole || !isSpoiltCopy(seen, whole)) return seen
    // Either can come of the other, but a size is more likely to end in `.0` than a long code is.
    if (field !== 'option' && /^\d{3,}$/.test(seen) && whole === `${seen}.0`) return seen
    const message = `${field} looks changed by a spreadsheet, so the item keeps its own. If you meant to change it, edit the item`
    notes.push({ kind: 'changed', field, line, message, value: excerpt(`${seen} means ${whole}`) })
    return whole
  }
}
