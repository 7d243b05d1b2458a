/** Reads the items and units of a row in a file of orders. There, a name also stands for an item. */
import { AppError, type ErrorCode } from '../../common/errors.ts'
import { parseItemId } from '../../common/ids.ts'
import { originalsFinder } from '../../common/spreadsheet.ts'
import type { Units } from '../../common/stores.ts'
import { foldCase } from '../../common/unicode.ts'
import { type Coded, currentOf, itemsWithCode } from './codes.ts'
import type { FileRow } from './order-file.ts'
import { itemNamed, onlyItem, unitsInWords } from './typed-units.ts'

type Cells = { readonly code: string; readonly quantity: string }

export type AboutLine = { readonly line: number; readonly reason: string }

/** Why the order with this line is not sold. */
export type Refusal = AboutLine & { readonly code: ErrorCode }

export type OrderUnits = {
  readonly lines: readonly Units[]
  /** One for each of its rows that cannot be read. */
  readonly refusals: readonly Refusal[]
  /** The cells that are read as they stand, although a spreadsheet may have changed them. */
  readonly doubts: readonly AboutLine[]
}

const invalid = (message: string): AppError => new AppError('INVALID_ARGUMENT', { message })

/** The result, or why it is refused. */
export function attempt<Value>(work: () => Value): Value | AppError {
  try {
    return work()
  } catch (error) {
    if (error instanceof AppError) return error
    throw error
  }
}

/** Returns a function that reads the rows of one order. `all`: the rows of the whole file. */
export function unitsReader(
  all: readonly FileRow[],
  items: readonly Coded[],
): (rows: readonly FileRow[]) => OrderUnits {
  const check = codeCheck(
    all.flatMap((row) => ('words' in row ? row.words : row.code)),
    items,
  )
  return (rows) => {
    const lines: Units[] = []
    const refusals: Refusal[] = []
    const doubts: AboutLine[] = []
    for (const row of rows) {
      const read = attempt(() => {
        for (const reason of doubtsIn(row, items, check)) doubts.push({ line: row.line, reason })
        return unitsInRow(row, items)
      })
      if (!(read instanceof AppError)) lines.push(...read)
      else refusals.push({ line: row.line, code: read.code, reason: read.message.slice(0, 300) })
    }
    return { lines, refusals, doubts }
  }
}

/** A spreadsheet changes only whole cells. A number after an id or a name always gives units. */
function doubtsIn(row: FileRow, items: readonly Coded[], check: CodeCheck): string[] {
  const doubts: (string | undefined)[] = []
  let open: string | undefined
  for (const cell of 'words' in row ? cellsIn(row.text.trim(), items) : [row.code]) {
    if (open !== undefined && number.test(cell)) {
      if (!parseItemId(open) && isCode(open, items)) doubts.push(check(cell, 'units'))
      open = undefined
    } else {
      doubts.push(check(cell, isItem(cell, items) ? 'item' : 'nothing'))
      open = cell
    }
  }
  return doubts.filter((doubt) => doubt !== undefined)
}

/** ITEM_NOT_FOUND, INVALID_ARGUMENT */
function unitsInRow(row: FileRow, items: readonly Coded[]): Units[] {
  if (!('words' in row)) return [unitsInCells(row, items)]
  // In the words of `sell` a blank ends an item, and in a list it may be part of a name.
  const asWords = attempt(() => unitsInWords(row.words, items, 1))
  const asList = attempt(() => listIn(row.text, items).map((one) => unitsInCells(one, items)))
  if (asWords instanceof AppError) {
    if (!(asList instanceof AppError)) return asList
    throw isCode(row.words[0] ?? '', items) ? asWords : asList
  }
  if (asList instanceof AppError || textOf(asList) === textOf(asWords)) return asWords
  throw invalid(`Is this ${textOf(asWords)}, or ${textOf(asList)}? Write one of these.`)
}

const textOf = (lines: readonly Units[]): string =>
  lines.map(({ itemId, quantity }) => `${itemId}=${quantity}`).join(' ')

const nameIndexes = new WeakMap<readonly Coded[], Map<string, Coded[]>>()

const nameKey = (name: string): string =>
  foldCase(name).replace(/[‘’]/g, "'").replace(/\s+/g, ' ').trim()

/** By the whole name, in any case. */
function itemsWithName(name: string, items: readonly Coded[]): Coded[] {
  const index = nameIndexes.get(items) ?? Map.groupBy(items, (item) => nameKey(item.name))
  nameIndexes.set(items, index)
  return currentOf(index.get(nameKey(name)) ?? [])
}

const isCode = (text: string, items: readonly Coded[]): boolean =>
  itemsWithCode(text, items).length > 0

const isItem = (text: string, items: readonly Coded[]): boolean =>
  isCode(text, items) || itemsWithName(text, items).length > 0

function unitsInCells({ code, quantity }: Cells, items: readonly Coded[]): Units {
  if (code === '') throw invalid('It names no item.')
  const named = isCode(code, items) ? [] : itemsWithName(code, items)
  const itemId = named.length > 0 ? onlyItem(named, code, 'name') : itemNamed(code, items)
  // Spreadsheets write 3.0 and 3,00. But 3.000 may be three thousand.
  const units = Number(/^\+?(\d{1,7})([.,]00?)?$/.exec(quantity)?.[1] ?? 0)
  if (units > 0) return { itemId, quantity: units }
  throw invalid(`Units are a whole number from 1 on, not "${quantity}".`)
}

const number = /^[-+]?\d{1,7}([.,]\d+)?$/

/** As in `Tea:3;Mug:5` and `red scarf,50`. */
function listIn(text: string, items: readonly Coded[]): Cells[] {
  const list: { code: string; quantity?: string }[] = []
  for (const cell of cellsIn(text.trim(), items)) {
    const last = list.at(-1)
    if (last === undefined || last.quantity !== undefined || !number.test(cell)) {
      list.push(entryIn(cell, items))
    } else if (isCode(cell, items) && isCode(last.code, items)) {
      throw invalid(`Is ${cell} a number of units, or an item? Write ${last.code}:${cell}`)
    } else last.quantity = cell
  }
  // In a spreadsheet's row, an empty cell does not mean one unit.
  const usual = /[,;\t|] *$/.test(text) ? '' : '1'
  return list.map(({ code, quantity = usual }) => ({ code, quantity }))
}

/** Commas separate only where nothing else does, because names and numbers have them, too. */
function cellsIn(text: string, items: readonly Coded[]): string[] {
  const cell = /[;\t|]/.test(text) ? /\s*"((?:[^"]|"")*)"|[^;\t|]+/g : /\s*"((?:[^"]|"")*)"|[^,]+/g
  const cells = [...text.matchAll(cell)]
    .map(([all, quoted]) => (quoted?.replaceAll('""', '"') ?? all).trim())
    .filter(Boolean)
  const { code } = entryIn(text, items)
  return code.includes(',') && itemsWithName(code, items).length > 0 ? [text] : cells
}

/** An item, perhaps with its units. */
function entryIn(cell: string, items: readonly Coded[]): { code: string; quantity?: string } {
  const [, before, quantity] = /^(.+)[:=,\s]([-+]?\d{1,7}(?:\.\d+)?)$/.exec(cell) ?? []
  if (before === undefined || quantity === undefined || isItem(cell, items)) return { code: cell }
  const code = before.trim()
  return { code: isItem(code, items) ? code : code.replace(/\s?[:=,]$/, ''), quantity }
}

// Finds the codes in a file that a spreadsheet may have made of another item's code.

/** Returns a warning if the cell can be read as it stands, and throws ITEM_NOT_FOUND if not. */
type CodeCheck = (cell: string, readAs: 'item' | 'units' | 'nothing') => string | undefined

/** `cells`: all of the file. If one has zeros in front, no spreadsheet has dropped any. */
function codeCheck(cells: readonly string[], items: readonly Coded[]): CodeCheck {
  const codes = items.flatMap((item) =>
    [item.itemId, item.sku, item.barcode].flatMap((code) =>
      code ? { code: code.trim(), item } : [],
    ),
  )
  const owners = Map.groupBy(codes, ({ code }) => code)
  const originalsOf = originalsFinder(owners.keys())
  const hasKeptZeros = cells.some((cell) => /^0\d+$/.test(cell))
  return (cell, readAs) => {
    if (hasKeptZeros && readAs !== 'nothing' && /^\d{1,15}$/.test(cell)) return undefined
    const originals = originalsOf(cell).flatMap((code) => owners.get(code) ?? [])
    if (originals.length === 0) return undefined
    const found = readAs === 'item' ? itemsWithCode(cell, items) : []
    const current = new Set(currentOf([...found, ...originals.map(({ item }) => item)]))
    const others = originals.filter(({ item }) => current.has(item) && !found.includes(item))
    if (others.length === 0) return undefined
    const names = others.slice(0, 3).map(({ code, item }) => `${code} (${item.name})`)
    const made = `what a spreadsheet has made of ${names.join(' or ')}`
    if (readAs !== 'nothing') {
      const reading = readAs === 'item' ? 'the item that it names' : 'a number of units'
      return `${cell} is read as ${reading}, but may also be ${made}.`
    }
    const message = `This store has no item ${cell}. If it is ${made}, write that.`
    throw new AppError('ITEM_NOT_FOUND', { message })
  }
}
