/** Reads the options of a row as the file has them. items.ts makes them valid. */
import type { Option } from '../../../../common/listings.ts'
import { cellAt, type Row, type Table } from '../table.ts'

/** From columns of names and values. Names may stand in `head` alone. A value may be empty. */
export function namedOptions(table: Table, row: Row, head: Row): Option[] {
  const separator = table.layout.optionSeparator
  const parts = (cell: string) => (separator === undefined ? [cell] : cell.split(separator))
  const seen = new Set<string>()
  return table.slots('option value').flatMap((slot) => {
    const nameSlots = table.slots('option name').filter(({ number }) => number === slot.number)
    const nameIn = (one: Row) => nameSlots.map((name) => cellAt(one, name)).find(Boolean)
    const [name = '', value] = [nameIn(row) ?? nameIn(head), cellAt(row, slot)]
    if ((name === '' && value === '') || seen.has(slot.number)) return []
    seen.add(slot.number)
    if (table.layout.noOption?.test(`${name}=${value}`)) return []
    const [names, values] = [parts(name), parts(value)]
    return Array.from({ length: Math.max(names.length, values.length) }, (_, at) => ({
      name: names[at]?.trim() || `Option ${Number(slot.number || 1) + at}`,
      value: values[at]?.trim() ?? '',
    }))
  })
}

/** From columns such as `Size`. They describe single items, too, so only those that vary count. */
export function varyingColumns(table: Table, rows: readonly Row[]): (row: Row) => Option[] {
  const [first] = rows
  const slots = table
    .slots('option')
    .filter((slot) => rows.some((row) => first && cellAt(row, slot) !== cellAt(first, slot)))
  return (row) => slots.map((slot) => ({ name: titleOf(slot.name), value: cellAt(row, slot) }))
}

/** From one cell, by the layout's `optionPattern`. */
export function listedOptions(table: Table, row: Row): Option[] {
  const { optionPattern } = table.layout
  const found = optionPattern
    ? table.cell(row, 'options').slice(0, 2_000).matchAll(optionPattern)
    : []
  return [...found].map(([, name = '', value = '']) => ({ name: name.trim(), value: value.trim() }))
}

/** From `Color=Red|Size=S`. */
export function pairs(text: string, separator: string | RegExp): Option[] {
  return text.split(separator).flatMap((pair) => {
    const at = pair.indexOf('=')
    return at < 1 ? [] : [{ name: pair.slice(0, at).trim(), value: pair.slice(at + 1).trim() }]
  })
}

/** `age_group` becomes `Age group`, and Ecwid's `product_variation_option_{Size}` becomes `Size`. */
export function titleOf(column: string): string {
  const code = column.replace(/^product_variation_option_\{?(.*?)\}?$/, '$1')
  return code.charAt(0).toUpperCase() + code.slice(1).replaceAll('_', ' ')
}
