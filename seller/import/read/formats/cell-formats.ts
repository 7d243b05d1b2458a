/**
 * Finds what read-excel-file does not tell about a workbook: how far its sheets reach, and which
 * numbers are shown with a currency or with leading zeros.
 */
import { withoutEntities } from '../values/html.ts'

export type NumberFormat = { readonly currency?: string; readonly digitsMin?: number }
/** By `row:place`. Rows begin at 1, and places at 0. */
export type CellFormats = ReadonlyMap<string, NumberFormat>

type Survey = { readonly name: string; readonly area: number; readonly formats: CellFormats }

/** `partAt` gives the XML of a part, or nothing. */
export function surveySheets(partAt: (path: string) => string): Survey[] {
  const styles = stylesOf(partAt('xl/styles.xml'))
  const relations = [...tags(partAt('xl/_rels/workbook.xml.rels'), 'Relationship')]
  return [...tags(partAt('xl/workbook.xml'), 'sheet')].map((sheet) => {
    const relation = relations.find((one) => attribute(one, 'Id') === attribute(sheet, 'id'))
    const path = attribute(relation ?? '', 'Target').replace(/^\/?(xl\/)?/, 'xl/')
    return { name: attribute(sheet, 'name'), ...surveyCells(partAt(path), styles) }
  })
}

function surveyCells(xml: string, styles: readonly (NumberFormat | undefined)[]) {
  const formats = new Map<string, NumberFormat>()
  let [height, width] = [0, 1]
  for (const row of tags(xml, 'row')) height = Math.max(height, Number(attribute(row, 'r')) || 0)
  for (const cell of tags(xml, 'c')) {
    if (cell.endsWith('/>')) continue
    const [, letters = '', row = '0'] = /^([A-Z]+)(\d+)$/.exec(attribute(cell, 'r')) ?? []
    const column = [...letters].reduce((sum, letter) => 26 * sum + letter.charCodeAt(0) - 64, 0)
    height = Math.max(height, Number(row))
    width = Math.max(width, column)
    const format = styles[Number(attribute(cell, 's'))]
    if (format !== undefined) formats.set(`${row}:${column - 1}`, format)
  }
  return { area: height * width, formats }
}

function stylesOf(xml: string): (NumberFormat | undefined)[] {
  const codes = new Map(
    [...tags(xml, 'numFmt')].map((one) => [
      attribute(one, 'numFmtId'),
      attribute(one, 'formatCode'),
    ]),
  )
  const ofCells = xml.split(/<\/?(?:\w+:)?cellXfs\b/)[1] ?? ''
  return [...tags(ofCells, 'xf')].map((one) =>
    formatOf(codes.get(attribute(one, 'numFmtId')) ?? ''),
  )
}

/** `[$€-407]`, `"$"#,##0.00`, `0.00 "CHF"`, `00000`. `[$-409]` only names a language. */
function formatOf(code: string): NumberFormat | undefined {
  if (/^0{2,20}$/.test(code)) return { digitsMin: code.length }
  const found = /\[\$([^\]-]+)|"\s*([A-Z]{3}|[A-Z]{0,2}\p{Sc})\s*"|(?<![[_])(\p{Sc})/u.exec(code)
  const currency = found?.slice(1).find(Boolean)
  return currency === undefined ? undefined : { currency }
}

function* tags(xml: string, name: string): Iterable<string> {
  for (const [tag] of xml.matchAll(new RegExp(`<(?:\\w+:)?${name}\\s[^<>]*>`, 'g'))) yield tag
}

function attribute(tag: string, name: string): string {
  for (const [, key, , value = ''] of tag.matchAll(/[\s:](\w+)\s*=\s*(["'])(.*?)\2/g)) {
    if (key === name) return withoutEntities(value)
  }
  return ''
}
