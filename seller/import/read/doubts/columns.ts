/** Asks which column is the price and which the stock, where their names leave that open. */
import type { Doubt, Field } from '../catalogue.ts'
import type { Sheet } from '../formats/sheet.ts'
import { isRepeated } from '../layouts/headings.ts'
import { excerpt } from '../report.ts'
import { cellAt, type Place, type Row, type Slot, type Table } from '../table.ts'
import { isNumber, looksLikeMoney, roughValueOf } from '../values/numbers.ts'
import { isInStock, isMeasure } from '../values/words.ts'

type ChosenField = Doubt['field']

/** Leaves the table one column for each of the two fields, unless a platform or a `map` has chosen. */
export function chooseColumns(table: Table, { isColumnHidden }: Sheet): void {
  // The quantity comes first, because it shows which amount is the total of a row.
  if (isOpen(table, 'quantity')) chooseQuantity(table)
  if (isOpen(table, 'price')) choosePrice(table)
  const isWhole = (row: Row) => /^\d*$/.test(table.cell(row, 'price'))
  const mayHaveCents = table.layout.mayHaveCents && table.rows.every(isWhole)
  for (const field of ['price', 'quantity'] as const) {
    const [slot] = table.slots(field)
    if (slot === undefined || slot.origin === 'map') continue
    // The seller does not see such a column, so it may be out of date.
    if (isColumnHidden?.(slot.place)) ask(table, field, [slot], table.rows, 'is hidden')
    else if (field === 'price' && isMeasure(slot.name) && !slot.hasRemark) {
      ask(table, field, [slot], table.rows, 'may be the price of a weight or measure')
    } else if (field === 'price' && mayHaveCents && !slot.isInCents) {
      ask(table, field, [slot], table.rows, 'may hold cents. If so, it is the "price in cents"')
    }
  }
}

function isOpen(table: Table, field: ChosenField): boolean {
  const slots = table.slots(field)
  return slots.every(
    ({ origin }) => origin === 'usual' || (origin !== 'map' && slots.some(isRepeated)),
  )
}

/** A table whose columns are called like Agora's fields, letter for letter, was written for it. */
function isOwn(table: Table, field: ChosenField): boolean {
  const isExact = (one: Field): boolean => table.slots(one)[0]?.name === one
  const namesItems = (['name', 'sku', 'barcode', 'id'] as const).some(isExact)
  return isExact(field) && namesItems && !table.slots(field).some(isRepeated)
}

/** Whether the other column has a number in this row, and the first has another or none. */
const differsFrom = (first: Place) => (other: Place, row: Row) => {
  const theirs = roughValueOf(cellAt(row, other))
  return !Number.isNaN(theirs) && theirs !== roughValueOf(cellAt(row, first))
}

function choosePrice(table: Table): void {
  const all = table.slots('price')
  const sumOf = (slot: Slot) =>
    table.firstValuesOf(slot).reduce((sum, one) => sum + (roughValueOf(one) || 0), 0)
  const filled = all.filter((slot) =>
    table.firstValuesOf(slot).some((cell) => !isNumber(cell) || /[1-9]/.test(cell)),
  )
  // In a list without names, an empty column means no change.
  const isSure = isOwn(table, 'price') && (filled[0] === all[0] || !table.has('name'))
  // Until the answer, a draft holds the higher amount, which is no cost.
  const [first = all[0], ...others] = isSure
    ? all
    : filled.sort((a, b) => Number(a.hasRemark) - Number(b.hasRemark) || sumOf(b) - sumOf(a))
  table.choose('price', first)
  if (first === undefined || isSure) return
  // A cost or a sale price is lower than the price. A higher amount may be the real price.
  const isHigher = (other: Place, row: Row): boolean => {
    const [ours, theirs] = [roughValueOf(cellAt(row, first)), roughValueOf(cellAt(row, other))]
    const total = ours * Number(table.cell(row, 'quantity'))
    return theirs > ours && !(Math.abs(theirs - total) < 0.005)
  }
  const differs = (other: Place, row: Row): boolean =>
    other.loose === 'saleprice' || other.hasRemark || table.unread.includes(other)
      ? isHigher(other, row)
      : differsFrom(first)(other, row)
  const varies = (one: Place) => new Set(table.rows.map((row) => cellAt(row, one))).size > 1
  const amounts = table.unread
    // A supplier's list has the cost as its unit price, so beside that any number may be the price.
    .filter(
      (one) => first.loose === 'unitprice' || looksLikeMoney(one.name, table.firstValuesOf(one)),
    )
    // One number beside different prices is a rate or a fee.
    .filter((one) => looksLikeMoney(one.name, []) || varies(one) || !varies(first))
    .filter(({ exact }) => !/^(weight|length|width|height|depth|vat|tax)$/.test(exact))
  const rivals = [...others, ...amounts].filter(({ name }) => !isMeasure(name))
  const isAsked = askAmong(table, 'price', [first, ...rivals], differs)
  if (!isAsked && first.hasRemark) ask(table, 'price', [first, ...others], table.rows)
}

function chooseQuantity(table: Table): void {
  const all = table.slots('quantity')
  const filled = all.filter((slot) => table.firstValuesOf(slot).length > 0)
  const counts = filled.filter((slot) => table.firstValuesOf(slot).some(isNumber))
  const isSure = isOwn(table, 'quantity')
  const first: Slot | undefined = isSure ? all[0] : (counts[0] ?? filled[0] ?? all[0])
  table.choose('quantity', first)
  if (first !== undefined && filled.length > 0) {
    const differs = (other: Place, row: Row): boolean =>
      !(isSure && cellAt(row, first) !== '') && differsFrom(first)(other, row)
    const others = counts.filter((one) => one !== first)
    const isAsked = askAmong(table, 'quantity', [first, ...others], differs)
    // `Quantity (sold)` and `Stock (EUR)`, but not Shopify's `Available (not editable)`.
    const hasRemark = (first.hasRemark || first.currency) && !table.layout.isInventory
    if (!isAsked && hasRemark && counts.includes(first)) ask(table, 'quantity', [first], table.rows)
    return
  }
  const unread = table.unread.filter((one) => mayBeCounts(one, table.firstValuesOf(one)))
  if (unread.length > 0) ask(table, 'quantity', unread, table.rows, 'may be the stock')
}

/** Whole numbers that are neither codes, nor money, nor the numbers of the rows. */
function mayBeCounts({ name, exact }: Place, cells: readonly string[]): boolean {
  const counts = cells.filter((cell) => /^-?\d{1,5}([.,]0)?$/.test(cell))
  const words = cells.filter((cell) => isInStock(cell) !== undefined && !isNumber(cell))
  const numbersRows = cells.length > 2 && cells.every((cell, at) => Number(cell) === at + 1)
  const isMostly = counts.length > 0 && 2 * (counts.length + words.length) > cells.length
  return isMostly && exact !== 'id' && !numbersRows && !looksLikeMoney(name, cells)
}

/** Asks about the rows in which another column `differs` from the first. Returns whether any does. */
function askAmong(
  table: Table,
  field: ChosenField,
  [first, ...others]: readonly [Place, ...Place[]],
  differs: (other: Place, row: Row) => boolean,
): boolean {
  const rivals = others.filter((other) => table.rows.some((row) => differs(other, row)))
  const rows = table.rows.filter((row) => rivals.some((other) => differs(other, row)))
  if (rivals.length > 0) ask(table, field, [first, ...rivals], rows)
  return rivals.length > 0
}

function ask(
  table: Table,
  field: ChosenField,
  places: readonly Place[],
  rows: readonly Row[],
  cause = `may not be the ${field}`,
): void {
  const columns = places.map(({ name }) => name)
  const names = columns.map((name) => `"${excerpt(name)}"`).join(' or ')
  const message =
    columns.length === 1
      ? `the column ${names} ${cause}. Choose it as the ${field}, or ignore it`
      : `the ${field === 'price' ? 'price' : 'stock'} may be in the column ${names}. Choose one as the ${field}`
  const mayBeNone = columns.length === 1 || field === 'quantity'
  table.ask(rows, field, { field, message, columns, ignorable: mayBeNone ? columns : [] })
}
