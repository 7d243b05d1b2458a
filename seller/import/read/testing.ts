/** For tests: reads made-up files, and checks every item against the rules of the server. */
import { strToU8, zipSync } from 'fflate'
import { expect } from 'vitest'
import { skuPattern } from '../../../common/ids.ts'
import { detailNames, detailProblem, tidyDetail } from '../../../common/item-details.ts'
import {
  haveSameValues,
  itemLimits,
  OPTION_LENGTH_MAX,
  OPTIONS_MAX,
  PICTURES_MAX,
  VARIANTS_MAX,
  variantName,
} from '../../../common/listings.ts'
import { textProblem, tidyName } from '../../../common/unicode.ts'
import type { Catalogue, CatalogueItem, Note, ReadOptions } from './catalogue.ts'
import { readCatalogue } from './read.ts'

export const usualOptions: ReadOptions = {
  currency: 'USD',
  currencyDecimals: 2,
  categoryNames: { 1: 'Books', 2: 'Clothing', 3: 'Kitchen', 5: 'Garden' },
  limits: itemLimits,
}

export async function read(
  content: string | Uint8Array,
  options: Partial<ReadOptions> = {},
): Promise<Catalogue> {
  const all = { ...usualOptions, ...options }
  const catalogue = await readCatalogue(new File([Buffer.from(content)], 'items'), all)
  for (const item of catalogue.items) expectValid(item, catalogue.items, all)
  return catalogue
}

function expectValid(item: CatalogueItem, all: readonly CatalogueItem[], { limits }: ReadOptions) {
  const { name, options, handle, keywords = [], details } = item
  const textsWithLimits = [
    [name, limits.itemNameMax],
    [variantName(name, options), limits.itemNameMax],
    ...keywords.map((word) => [word, limits.keywordLengthMax] as const),
    ...options.flatMap(Object.values).map((text) => [text, OPTION_LENGTH_MAX] as const),
  ] as const
  for (const [text, lengthMax] of textsWithLimits) {
    expect([text, textProblem(text, 1, lengthMax)]).toEqual([tidyName(text), undefined])
  }
  for (const detail of detailNames) {
    const text = details[detail] ?? ''
    expect([text, detailProblem(detail, text)]).toEqual([tidyDetail(detail, text), undefined])
  }
  if (item.sku) expect(item.sku).toMatch(skuPattern)
  expect(keywords.length).toBeLessThanOrEqual(limits.keywordsMax)
  expect(item.pictures?.length ?? 0).toBeLessThanOrEqual(PICTURES_MAX)
  expect(options.length).toBeLessThanOrEqual(handle === undefined ? 0 : OPTIONS_MAX)
  const others = all.filter((one) => one !== item && handle !== undefined && one.handle === handle)
  expect(others.length).toBeLessThan(VARIANTS_MAX)
  expect(others.some((other) => haveSameValues(other.options, options))).toBe(false)
  expect(new Set([item, ...others].map(sharedPartOf)).size).toBe(1)
}

function sharedPartOf({ name, options, category, keywords, pictures, details }: CatalogueItem) {
  const names = options.map((option) => option.name)
  return JSON.stringify([name, names, category, keywords, pictures, details.description])
}

export const lines = (...all: string[]): string => all.join('\n')

/** Each item as `[name with options, price, quantity]`. */
export function offers({ items }: Catalogue): unknown[] {
  return items.map((item) => [variantName(item.name, item.options), item.price, item.quantity])
}

/** The notes of one kind, as `3: message`. */
export function notes(catalogue: Catalogue, kind: Note['kind']): string[] {
  const wanted = catalogue.notes.filter((note) => note.kind === kind)
  return wanted.map(({ line, message, value }) =>
    kind === 'ignored column' ? `${value}` : line === undefined ? message : `${line}: ${message}`,
  )
}

/** For each item or update, the fields that are in doubt. */
export function doubted({ items, updates }: Catalogue): string[] {
  return [...items, ...updates].map(({ doubts = [] }) =>
    [...new Set(doubts.map(({ field }) => field))].join(),
  )
}

export function problems(catalogue: Catalogue): string[] {
  return catalogue.problems.map(({ line, message }) => `${line}: ${message}`)
}

const styles = ['plain', 'euros', 'zeros', 'percent'] as const

/** A number may name its format. */
type Cell = string | number | readonly [number, (typeof styles)[number]] | undefined

/** `edit` may change the XML of each part. */
export function workbook(
  sheets: Readonly<Record<string, readonly (readonly Cell[])[]>>,
  otherParts: Readonly<Record<string, string>> = {},
  edit: (xml: string) => string = (xml) => xml,
): Uint8Array {
  const entries = Object.entries(sheets)
  const each = (make: (name: string, id: number) => string) =>
    entries.map(([name], at) => make(name, at + 1)).join('')
  const types = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships'
  const parts = {
    'xl/workbook.xml': `<workbook xmlns:r="${types}"><sheets>${each((name, id) => `<sheet name="${name}" sheetId="${id}" r:id="rId${id}"/>`)}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': `<Relationships>${each((_, id) => `<Relationship Id="rId${id}" Type="${types}/worksheet" Target="worksheets/sheet${id}.xml"/>`)}<Relationship Id="rId0" Type="${types}/styles" Target="styles.xml"/></Relationships>`,
    'xl/styles.xml': `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="#,##0.00\\ [$€-407]"/><numFmt numFmtId="165" formatCode="00000"/></numFmts><cellXfs><xf numFmtId="0"/><xf numFmtId="164"/><xf numFmtId="165"/><xf numFmtId="9"/></cellXfs></styleSheet>`,
    ...Object.fromEntries(
      entries.map(([, rows], at) => [`xl/worksheets/sheet${at + 1}.xml`, sheetXml(rows)]),
    ),
    ...otherParts,
  }
  return zipSync(
    Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(edit(xml))])),
  )
}

function sheetXml(rows: readonly (readonly Cell[])[]): string {
  const cellXml = (cell: Cell, at: string): string => {
    if (cell === undefined) return ''
    if (typeof cell === 'string') return `<c r="${at}" t="inlineStr"><is><t>${cell}</t></is></c>`
    if (typeof cell === 'number') return `<c r="${at}"><v>${cell}</v></c>`
    return `<c r="${at}" s="${styles.indexOf(cell[1])}"><v>${cell[0]}</v></c>`
  }
  const xml = rows.map((cells, at) => {
    const all = cells.map((cell, place) => cellXml(cell, `${'ABCDEFGH'[place]}${at + 1}`))
    return `<row r="${at + 1}">${all.join('')}</row>`
  })
  return `<worksheet><sheetData>${xml.join('')}</sheetData></worksheet>`
}
